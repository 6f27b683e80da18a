"""The pages that take the place of another generator's, and send each of their anchors to the reference."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from apiglot.document.nodes import Link, Outline, ResourcePage
from apiglot.document.sitemap import INDEX, folder_uri
from apiglot.errors import ConfigError
from apiglot.model import adoption
from apiglot.model.api import Api
from apiglot.model.field_paths import FieldPathResolver, parse_field_path
from apiglot.record import Record


class ForwardingPage(Record, frozen=True, kw_only=True):
    """One old page."""

    src_uri: str
    """Its path in the docs folder, which is usually outside the reference."""
    links: tuple[Link, ...]
    """The new place of each old anchor. The text of a link is that anchor."""
    missing: tuple[str, ...]
    """The old anchors that have no counterpart."""


def build_forwarding_pages(adopted: adoption.Adoption, api: Api, outline: Outline) -> tuple[ForwardingPage, ...]:
    """Return a page for each adopted one. The anchor of a removed or hidden field leads to its closest parent."""
    if not adopted.pages:
        return ()
    resolver = FieldPathResolver(api)
    locations = _index_locations(outline)

    def locate(target: str | None) -> tuple[str, str] | None:
        if target == adoption.INDEX:
            return INDEX, ""
        path = parse_field_path(target or "")
        place = resolver.resolve_nearest(path) if path else None
        if not place:
            return None
        if place.field and not place.target:
            return locations[place.owner.name, place.field.name]
        return locations[(place.target or place.owner).name, ""]

    def build(src_uri: str, anchors: Mapping[str, str | None]) -> ForwardingPage:
        found = {anchor: locate(target) for anchor, target in anchors.items()}
        return ForwardingPage(
            src_uri=src_uri,
            links=tuple(Link(text=old, src_uri=new[0], anchor=new[1]) for old, new in found.items() if new),
            missing=tuple(old for old, new in found.items() if not new),
        )

    return tuple(build(src_uri, anchors) for src_uri, anchors in adopted.pages.items())


def _index_locations(outline: Outline) -> dict[tuple[str, str], tuple[str, str]]:
    """Map (type, field or "") to its page and anchor. A kind has no anchor, so that its page opens at the top."""
    locations = {}
    for page in outline.pages:
        for section in getattr(page, "sections", ()):
            is_kind = isinstance(page, ResourcePage) and section is page.sections[0]
            locations[section.definition, ""] = (page.src_uri, "" if is_kind else section.anchor)
            locations |= {(section.definition, each.name): (page.src_uri, each.anchor) for each in section.fields}
    return locations


def refuse_shared_urls(pages: Iterable[ForwardingPage], taken: Iterable[str], advice: str) -> None:
    """Raise a ConfigError if an old page has the URL of one of the pages in `taken`."""
    urls = set(map(folder_uri, taken))
    for page in pages:
        if folder_uri(page.src_uri) in urls:
            raise ConfigError(
                f"the adopted page has the same URL as a page of the reference; {advice}", where=page.src_uri
            )
