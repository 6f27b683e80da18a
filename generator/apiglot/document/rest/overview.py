"""Build the overview page of a REST API: its description, servers, authentication and tags."""

import re
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.anchors import anchor_id, claim_anchor
from apiglot.document.nodes import Details, Entry, Link, Phrase, Property, TagPage, Topic, TypeText, Value
from apiglot.document.rest.links import mark_headings
from apiglot.document.structure.sitemap import ROOT
from apiglot.model.api import Api, Operation, SecurityScheme, Source
from apiglot.model.paths import iter_tag_stems, safe_segment
from apiglot.text.blocks import Block
from apiglot.text.description import parse_description

_KEY_LOCATIONS = {"header": phrases.KEY_IN_HEADER, "query": phrases.KEY_IN_QUERY, "cookie": phrases.KEY_IN_COOKIE}


def locate_overviews(api: Api) -> dict[str, str]:
    """Return the `src_uri` of each source's overview page, by source name. A source with nothing to show has none."""
    taken = {stem for operation in api.standalone_operations for stem, _ in iter_tag_stems(operation)}
    pages = {}
    for source in api.sources:
        if _needs_overview(source):
            words = re.findall(r"\w+", source.title.lower())
            stem = "operations/" + safe_segment("-".join(("about", *words)))
            # A tag, or another source with the same title, can have this path.
            while stem in taken:
                stem += "~"
            taken.add(stem)
            pages[source.name] = f"{ROOT}/{stem}.md"
    return pages


def _needs_overview(source: Source) -> bool:
    if source.description or source.servers or source.security_schemes:
        return True
    return any(tag.description for tag in source.tags) or any(_list_properties(source))


def scheme_anchor(name: str) -> str:
    """Return the anchor of a security scheme on the overview."""
    return f"scheme-{anchor_id(name)}"


def describe_tags(api: Api, operations: Iterable[Operation]) -> tuple[Block, ...]:
    """Return the description of the tag that some operations share."""
    used = {(operation.source, operation.tag) for operation in operations}
    descriptions: list[str] = []
    for source in api.sources:
        descriptions += [tag.description for tag in source.tags if (source.name, tag.name) in used]
    blocks: list[Block] = []
    for description in dict.fromkeys(descriptions):
        blocks += parse_description(description).blocks
    return mark_headings(tuple(blocks))


def build_overviews(api: Api) -> Iterator[TagPage]:
    """Yield the overview pages."""
    pages = locate_overviews(api)
    for source in api.sources:
        if source.name not in pages:
            continue
        topics = (
            _describe_servers(source),
            Topic(
                anchor="Authentication",
                title=phrases.AUTHENTICATION,
                entries=tuple(map(_describe_scheme, source.security_schemes)),
            ),
            Topic(anchor="Scopes", title=phrases.SCOPES, entries=tuple(_list_scopes(source))),
            Topic(anchor="Tags", title=phrases.OTHER_TAGS, entries=tuple(_list_other_tags(api, source))),
        )
        properties = list(_list_properties(source))
        if source.version:
            version = Value(text=source.version, style="code")
            properties.insert(0, Property(id="version", label=phrases.API_VERSION, values=(version,)))
        yield TagPage(
            src_uri=pages[source.name],
            template="overview.md.j2",
            title=" ".join(source.title.split()) or source.name,
            blocks=mark_headings(parse_description(source.description).blocks),
            properties=tuple(properties),
            topics=tuple(topic for topic in topics if topic.entries),
            source=source.name,
        )


def _list_other_tags(api: Api, source: Source) -> Iterator[Entry]:
    """Yield the described tags that are no operation's first tag. Those with a page link to it."""
    operations = [operation for operation in api.standalone_operations if operation.source == source.name]
    first_tags = {operation.tag for operation in operations}
    stems = {tag: stem for operation in operations for stem, tag in iter_tag_stems(operation)}
    for tag in source.tags:
        if not tag.description or tag.name in first_tags:
            continue
        entry = _entry(f"tag-{anchor_id(tag.name)}", tag.name, "", tag.description)
        if tag.name in stems:
            page = Link(text=tag.title or tag.name, src_uri=f"{ROOT}/{stems[tag.name]}.md")
            entry = replace(entry, type=TypeText(parts=(page,)))
        yield entry


def _list_properties(source: Source) -> Iterator[Property]:
    for name, label, texts in (
        ("license", phrases.LICENSE, source.license),
        ("contact", phrases.CONTACT, source.contact),
        ("terms", phrases.TERMS_OF_SERVICE, (source.terms_of_service,)),
    ):
        if any(texts):
            yield Property(
                id=name, label=label, values=tuple(Value(text=text, link=_find_link(text)) for text in texts)
            )


def _find_link(text: str) -> Link | None:
    if re.fullmatch(r"[\w.+-]+@[\w-]+(\.[\w-]+)+", text):
        return Link(text=text, url=f"mailto:{text}")
    return Link(text=text, url=text) if re.match(r"https?://", text) else None


def _describe_servers(source: Source) -> Topic:
    entries = []
    variable_anchors = []
    for number, server in enumerate(source.servers, 1):
        entries.append(_entry(f"server-{number}", server.url, "", server.description))
        for variable in server.variables:
            constraints = []
            if variable.default:
                constraints.append(phrases.DEFAULT.filled(value=variable.default))
            if variable.enum:
                constraints.append(phrases.VALID_VALUES.filled(values=variable.enum))
            anchor = f"server-{number}-{anchor_id(variable.name)}"
            entries.append(_entry(anchor, f"{{{variable.name}}}", "string", variable.description, constraints))
            variable_anchors.append(anchor)
    return Topic(anchor="Servers", title=phrases.SERVERS, entries=tuple(entries), variables=tuple(variable_anchors))


def _describe_scheme(scheme: SecurityScheme) -> Entry:
    labelled_values = [
        (_KEY_LOCATIONS.get(scheme.location), scheme.parameter),
        (phrases.TOKEN_FORMAT, scheme.bearer_format),
        (phrases.DISCOVERY_URL, scheme.discovery_url),
    ]
    for flow in scheme.flows:
        labelled_values += [
            (phrases.OAUTH_FLOW, flow.name),
            (phrases.AUTHORIZATION_URL, flow.authorization_url),
            (phrases.TOKEN_URL, flow.token_url),
            (phrases.REFRESH_URL, flow.refresh_url),
        ]
    filled = (phrase.filled(value=value) for phrase, value in labelled_values if phrase and value)
    return _entry(
        scheme_anchor(scheme.name), scheme.name, f"{scheme.type} {scheme.scheme}".strip(), scheme.description, filled
    )


def _list_scopes(source: Source) -> Iterator[Entry]:
    anchors: set[str] = set()
    for scheme in source.security_schemes:
        for scope in dict.fromkeys(scope for flow in scheme.flows for scope in flow.scopes):
            flows = tuple(flow.name for flow in scheme.flows if scope in flow.scopes)
            # Name the flows only if some flow lacks the scope.
            constraints = [phrases.OAUTH_FLOW.filled(value=flows)] if len(flows) < len(scheme.flows) else []
            yield _entry(
                claim_anchor(anchors, f"scope-{anchor_id(scope.name)}"),
                scope.name,
                scheme.name,
                scope.description,
                constraints,
            )


def _entry(anchor: str, name: str, type_: str, description: str, constraints: Iterable[Phrase] = ()) -> Entry:
    details = Details(blocks=parse_description(description).blocks, constraints=tuple(constraints))
    return Entry(anchor=anchor, name=name, type=TypeText(parts=(Link(text=type_),) if type_ else ()), details=details)
