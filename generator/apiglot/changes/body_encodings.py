"""Compare how the bodies of a REST operation are written: the names in XML, and the encoding of a form's fields.

`xml` and `encoding` matter only in some media types, so they are compared for each body, and not with its schema.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.changes.media_types import find_successor, match_media_types
from apiglot.changes.models import Index, ModelPair
from apiglot.changes.nodes import Node
from apiglot.model.api import Body, Encoding, MediaType, Operation, Response, Xml
from apiglot.model.resolution import merge_xml
from apiglot.model.types import AnyType, Array, Map, Object, OneOf

_RULE = "serialization-changed"
_FORM_KEYWORDS = frozenset({"encoding", "collectionFormat"})


def compare_body_encodings(
    base: Operation, revision: Operation, request: Location, response: Location, models: ModelPair
) -> Iterator[Change]:
    """Yield the changes to the XML and the forms of an operation. The locations carry the two directions."""
    unknown = _list_unknown_keywords(base, models.base) | _list_unknown_keywords(revision, models.revision)

    for old, new, place in _pair_payloads(base, revision, request, response):
        for old_media, new_media in match_media_types(old, new):
            syntax = old_media.name.partition(";")[0].strip().lower()
            is_xml = syntax.endswith(("/xml", "+xml"))
            is_form = syntax.startswith("multipart/") or syntax.endswith("/x-www-form-urlencoded")
            if not (is_xml or is_form):
                continue

            schemas = _resolve(old, old_media, models.base), _resolve(new, new_media, models.revision)
            location = place.extend(f" ({old_media.name})").with_schemas(*schemas)
            if is_xml and "xml" not in unknown:
                yield from _compare_xml_roots(old_media.xml_root, new_media.xml_root, location)
                yield from _compare_xml_contents(location)
            elif is_form and unknown.isdisjoint(_FORM_KEYWORDS) and isinstance(old, Body) and isinstance(new, Body):
                yield from _compare_forms(_index_encodings(old, old_media), _index_encodings(new, new_media), location)


def _list_unknown_keywords(operation: Operation, index: Index) -> set[str]:
    """Return the keywords that the import left out, as those before model format 4 did with `xml` and `encoding`."""
    source = index.sources.get(operation.source)
    if source is None:
        return set()
    keywords = {omission.what for omission in source.left_out}

    # Format 4 has an encoding for each list in a Swagger form, even if the document states none.
    if source.format == "openapi-v2" and operation.body and not operation.body.encoding:
        keywords.add("collectionFormat")
    return keywords


def _pair_payloads(
    base: Operation, revision: Operation, request: Location, response: Location
) -> Iterator[tuple[Body | Response, Body | Response, Location]]:
    if base.body and revision.body:
        yield base.body, revision.body, request.extend(" body")
    new_responses = {new.code: new for new in revision.responses}
    for old in base.responses:
        if old.code in new_responses:
            yield old, new_responses[old.code], response.extend(f" response {old.code}")


def _resolve(payload: Body | Response, media: MediaType, index: Index) -> Node:
    owner = media if media.type else payload
    return Node(owner.type or AnyType(), owner.facts, index.definitions)


def _enter_shared_fields(owner: Location) -> Iterator[Location]:
    old, new = owner.context.old, owner.context.new
    for name in sorted(old.fields.keys() & new.fields.keys()):
        yield owner.enter_field(name, old.get_child(name), new.get_child(name))


def _compare_xml_roots(old_type_name: str, new_type_name: str, location: Location) -> Iterator[Change]:
    """Compare the root elements. One that states no name has that of its type, or none that is known."""
    old, new = location.context.old, location.context.new
    old_stated, new_stated = merge_xml(old.layers).name, merge_xml(new.layers).name
    if not ((old_stated or old_type_name) and (new_stated or new_type_name)):
        return

    before, after = _format_xml_path(old, old_type_name), _format_xml_path(new, new_type_name)
    # A type may have been renamed in the document alone.
    is_renamed_type = old_type_name != new_type_name and not (old_stated or new_stated)
    if before != after:
        yield location.create_change(_RULE, before, after, adjustment="undecided" if is_renamed_type else "")


def _compare_xml_contents(root: Location) -> Iterator[Change]:
    """Compare the elements and attributes below the root. Each pair of types is entered once, by its shortest path."""
    pending = deque([root])
    entered = set()
    while pending:
        location = pending.popleft()
        old, new = location.context.old, location.context.new
        key = (old.declared_type, new.declared_type, location.direction, location.is_unused)
        if key in entered:
            continue
        entered.add(key)

        for field in _enter_shared_fields(location):
            before = _format_xml_path(field.context.old, field.field)
            after = _format_xml_path(field.context.new, field.field)
            if before != after:
                yield field.create_change(_RULE, before, after)
            pending.append(field)

        if isinstance(old.type, Array | Map) and isinstance(new.type, Array | Map):
            pending.append(location.enter_items())
        elif isinstance(old.type, OneOf) and isinstance(new.type, OneOf):
            for option in filter(new.type.options.__contains__, old.type.options):
                schemas = Node(option, None, old.definitions), Node(option, None, new.definitions)
                pending.append(location.with_schemas(*schemas))


def _format_xml_path(node: Node, name: str) -> str:
    """Return where XML has a value: `title`, `@id` for an attribute, or `tags/tag` for the items of a wrapped list."""
    steps = []
    lists = set()  # A list can be its own item.
    while isinstance(node.type, Array) and node.type not in lists:
        lists.add(node.type)
        hints = merge_xml(node.layers)
        if hints.wrapped:
            name = hints.name or name
            steps.append(_qualify(name, hints))
        node = node.item

    hints = merge_xml(node.layers)
    marker = "@" if hints.attribute else ""
    return "/".join((*steps, marker + _qualify(hints.name or name, hints)))


def _qualify(name: str, hints: Xml) -> str:
    """Return a name with its namespace. A prefix counts only if it alone identifies the namespace."""
    if hints.namespace:
        return f"{{{hints.namespace}}}{name}"
    return f"{hints.prefix}:{name}" if hints.prefix else name


def _index_encodings(body: Body, media: MediaType) -> dict[str, Encoding]:
    return {encoding.field: encoding for encoding in body.encoding if encoding.media_type in (media.name, "")}


def _compare_forms(base: dict[str, Encoding], revision: dict[str, Encoding], form: Location) -> Iterator[Change]:
    for location in _enter_shared_fields(form):
        unstated = Encoding(field=location.field)
        old, new = base.get(location.field, unstated), revision.get(location.field, unstated)
        if old == new:
            continue

        old_node, new_node = location.context.old, location.context.new
        old_style, new_style = _format_style(old, old_node), _format_style(new, new_node)
        old_types, new_types = _list_content_types(old, old_node), _list_content_types(new, new_node)
        sent, accepted = (new_types, old_types) if location.direction == "response" else (old_types, new_types)
        if old_style != new_style:
            before, after = old_style or ", ".join(old_types), new_style or ", ".join(new_types)
            yield location.create_change(_RULE, before, after)
        elif not all(find_successor(name, accepted) for name in sent):
            # Many servers ignore the content type of a part.
            yield location.create_change(_RULE, ", ".join(old_types), ", ".join(new_types), adjustment="undecided")


def _format_style(encoding: Encoding, node: Node) -> str:
    """Return the style of a form's field, or "" if it is sent as one value in its content type."""
    has_style = encoding.style or encoding.explode is not None or encoding.allow_reserved
    is_object = isinstance(node.type, Map | Object)
    if not (isinstance(node.type, Array) or (is_object and has_style)):
        return ""

    style = encoding.style or "form"
    is_exploded = style in ("form", "deepObject") if encoding.explode is None else encoding.explode
    return f"{style}, exploded" if is_exploded else style


def _list_content_types(encoding: Encoding, node: Node) -> list[str]:
    """Return the content types of a form's field, or the one that OpenAPI assumes."""
    if encoding.content_type:
        return [name.strip() for name in encoding.content_type.split(",")]
    value = node.item if isinstance(node.type, Array) else node
    if isinstance(value.type, Array | Map | Object):
        return ["application/json"]
    is_binary = value.format == "binary" or value.type == AnyType()
    return ["application/octet-stream" if is_binary else "text/plain"]
