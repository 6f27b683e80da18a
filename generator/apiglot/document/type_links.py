"""Read the links to types in Go comments: `[Kiln]`, `[*Kiln]`, `[v1.Kiln]` and `[Kiln.Burners]`.

Brackets are a link only around a type of this API, so `[Beta]` and `map[Kiln]string` stay as they are. The source text
decides, and the brackets are replaced after the lookup, which leaves the msgids unchanged.
"""

import re
from collections.abc import Iterator, Mapping

from apiglot.document.nodes import Link, TypeLink
from apiglot.document.structure.sitemap import SiteMap
from apiglot.i18n.extraction.texts import iter_descriptions
from apiglot.model.api import Api
from apiglot.text.blocks import iter_texts
from apiglot.text.commonmark import CommonMark
from apiglot.text.description import parse_description
from apiglot.text.inline import mask_code_and_urls, page_target

_HINT = re.compile(r"\[\*?[\w.]*[A-Z][\w.]*\]")
_LINK = re.compile(
    r"(?<![A-Za-z0-9_\]\\/=])"  # Not an index, an escape or a part of a path. Korean and Chinese may touch it.
    r"\[\*?(?P<label>(?:(?P<package>[a-z][a-z0-9]*)\.)?(?P<type>[A-Z][A-Za-z0-9]*)(?:\.[A-Za-z][A-Za-z0-9]*)*)\]"
    r"(?![A-Za-z0-9_(\[])(?![^\[\]]*\]\()"  # Neither a Markdown link nor a part of its label.
)
# `Defaults to [Kiln]` and `kinds: [Kiln]` show a list in YAML.
_BEFORE_LIST = re.compile(r"(?:\b[Dd]efaults?(?: value)?(?: to| is|:)|\b[a-z]+[A-Z]\w*:|\bkinds:) \Z")


def find_type_links(api: Api, sitemap: SiteMap) -> tuple[TypeLink, ...]:
    """Return the links to types in all Go comments of an API, sorted."""
    targets: dict[tuple[str, str], str] = {}
    places: dict[str, list[Link]] | None = None
    for described in iter_descriptions(api):
        # In a REST description, `[Kiln]` often means an array.
        if isinstance(described.text, CommonMark) or not _HINT.search(described.text):
            continue
        places = places or _index_types(api, sitemap)
        own_name = described.path.owner.rpartition(".")[2]
        own_page = page_target(sitemap.link(described.path.owner).src_uri, "")
        for text in iter_texts(parse_description(described.text).blocks):
            for match in _find_brackets(text):
                if match["type"] not in places or _BEFORE_LIST.search(text, 0, match.start()):
                    continue
                key = (text, match[0])
                target = _choose_target(places[match["type"]])
                is_here = match["type"] == own_name or target == own_page
                # Another package can have a type of the same name.
                if is_here or match["package"]:
                    targets[key] = ""
                else:
                    targets.setdefault(key, target)
    return tuple(TypeLink(msgid=text, written=written, target=to) for (text, written), to in sorted(targets.items()))


def _index_types(api: Api, sitemap: SiteMap) -> dict[str, list[Link]]:
    """Return the places of each type name. The name of a kind leads to the page of its preferred version."""
    kinds: dict[str, list[Link]] = {}
    for preferred, *_ in sitemap.families:
        page = Link(text=preferred.kind, src_uri=sitemap.page(preferred))
        kinds.setdefault(preferred.kind, []).append(page)
    types: dict[str, list[Link]] = {}
    for definition in api.definitions():
        types.setdefault(definition.short_name, []).append(sitemap.link(definition.name))
    return types | kinds


def _choose_target(places: list[Link]) -> str:
    """Return the target of a link, or "" if several types have the name."""
    place, *others = places
    if others or not place.src_uri:
        return ""
    return page_target(place.src_uri, place.anchor)


def _find_brackets(text: str) -> Iterator[re.Match[str]]:
    """Yield the possible links outside code and URLs."""
    return _LINK.finditer(mask_code_and_urls(text))


def replace_type_links(text: str, targets: Mapping[str, str]) -> str:
    """Replace the brackets in a source text or its translation, given the target of each, such as `[Kiln]`."""
    for match in reversed(list(_find_brackets(text))):
        if match[0] in targets:
            target = targets[match[0]]
            shown = f"[{match['label']}]({target})" if target else match["label"]
            text = text[: match.start()] + shown + text[match.end() :]
    return text
