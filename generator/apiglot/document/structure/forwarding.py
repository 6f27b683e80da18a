"""The pages that take the place of another generator's, and send each of their anchors to the reference.

`apiglot adopt` records the field path behind each anchor of an old page, such as `Lamp.spec.tls` for `#tlsconfig`. This
module finds the page and anchor at which the reference shows that path now.
"""

import posixpath
from collections.abc import Iterable, Iterator, Mapping

from msgspec.structs import replace

from apiglot.config import ConfigFile
from apiglot.document.nodes import GroupPage, Link, Outline, ResourcePage, Section
from apiglot.document.structure.sitemap import INDEX, folder_uri, list_external_urls
from apiglot.errors import ConfigError
from apiglot.kubernetes.stages.tables import load_tables
from apiglot.model.field_paths import FieldPath, FieldPathResolver, parse_field_path
from apiglot.model.overlays import adoption
from apiglot.model.views.hiding import Visible
from apiglot.model.views.repeats import Subset
from apiglot.record import Record


class ForwardingPage(Record, frozen=True, kw_only=True):
    """One old page."""

    src_uri: str
    """Its path in the docs folder, which is usually outside the reference."""
    links: tuple[Link, ...]
    """The new place of each old anchor, which is the link's text. It has a `url` inside a linked Kubernetes type."""
    missing: tuple[str, ...]
    """The old anchors that have no counterpart."""
    subject: str = INDEX
    """The `src_uri` of the only kind or group that the old page described, or else of the index."""
    approximate: tuple[str, ...] = ()
    """The old anchors that lead to a parent, because no page shows their field."""

    @property
    def has_anchors(self) -> bool:
        """Whether it forwards more than its URL. If not, a page of the reference can take that URL."""
        return bool(self.links or self.missing)


class _Place(Record, frozen=True):
    link: Link
    is_exact: bool = True


def build_forwarding_pages(
    adopted: adoption.Adoption, shown: Visible, outline: Outline, config: ConfigFile
) -> tuple[ForwardingPage, ...]:
    """Return a page for each adopted one. The anchor of a removed or hidden field leads to its closest parent."""
    if not adopted.pages:
        return ()
    resolver = FieldPathResolver(shown.api)
    sections = _SectionFinder(outline, shown.subsets, list_external_urls(config))

    def locate(target: str | None, *, ignore_fields: bool = False) -> _Place | None:
        if target == adoption.INDEX:
            return _place(INDEX, "")
        path = parse_field_path(target or "")
        if not path:
            return None
        kind = resolver.find_kind(path.kind)
        if not kind:
            return None
        root = resolver.resolve(FieldPath(kind=kind))
        fields = () if ignore_fields else path.fields
        return sections.locate(root.owner.name, fields) if root else None

    def build(src_uri: str, anchors: Mapping[str, str | None]) -> ForwardingPage:
        places = {anchor: locate(target) for anchor, target in anchors.items()}
        # Without its fields, a path leads to the page of its kind.
        kinds = filter(None, (locate(target, ignore_fields=True) for target in anchors.values()))
        return ForwardingPage(
            src_uri=src_uri,
            links=tuple(replace(place.link, text=old_anchor) for old_anchor, place in places.items() if place),
            missing=tuple(old_anchor for old_anchor, place in places.items() if not place),
            subject=_find_subject({kind.link.src_uri for kind in kinds} - {INDEX}, outline),
            approximate=tuple(old_anchor for old_anchor, place in places.items() if place and not place.is_exact),
        )

    return tuple(build(src_uri, anchors) for src_uri, anchors in adopted.pages.items())


def _place(src_uri: str, anchor: str, *, is_exact: bool = True) -> _Place:
    return _Place(Link(text="", src_uri=src_uri, anchor=anchor), is_exact)


def _find_subject(kinds: set[str], outline: Outline) -> str:
    """Return the narrowest page that covers the pages of some kinds."""
    if len(kinds) == 1:
        return next(iter(kinds))
    folders = {posixpath.dirname(src_uri) for src_uri in kinds}
    for page in outline.pages:
        if isinstance(page, GroupPage) and folders == {posixpath.dirname(page.src_uri)}:
            return page.src_uri
    return INDEX


class _SectionFinder:
    """Follows field paths through the sections of an outline, so it finds a field wherever a layout shows it."""

    def __init__(self, outline: Outline, subsets: Mapping[str, Subset], urls: Mapping[str, str]) -> None:
        self._subsets = subsets
        self._urls = urls
        self._sections: dict[str, dict[str, Section]] = {}
        """The sections of each type, by the page that they are on."""
        self._kind_sections: set[tuple[str, str]] = set()
        """The page and anchor of the first section of each kind."""
        for page in outline.pages:
            for section in getattr(page, "sections", ()):
                self._sections.setdefault(section.definition, {})[page.src_uri] = section
            if isinstance(page, ResourcePage):
                self._kind_sections.add((page.src_uri, page.sections[0].anchor))

    def locate(self, definition: str, fields: tuple[str, ...]) -> _Place | None:
        """Return the place of a path below a type, or else of the closest parent that a page shows."""
        src_uri, section = self._find_section(definition)
        if section is None:
            return None
        is_exact = True
        for depth, name in enumerate(fields, 1):
            # A section that says "Has the same fields as X" lists none itself, so continue in X.
            subset = self._subsets.get(section.definition)
            if subset and name not in subset.without:
                base_uri, base = self._find_section(subset.of, near=src_uri)
                if base:
                    src_uri, section = base_uri, base
            entry = next((field for field in section.fields if field.name == name), None)
            if entry is None:
                is_exact = False
                break
            inner_uri, inner = self._find_section(entry.target, near=src_uri)
            # The field's type has no section: it is a scalar, or another site documents it.
            if inner is None:
                remaining_fields = fields[depth:]
                if url := self._find_url(entry.target, remaining_fields):
                    return _Place(Link(text="", url=url))
                return _place(src_uri, entry.anchor, is_exact=not remaining_fields)
            src_uri, section = inner_uri, inner
        # A kind has no anchor, so that its page opens at the top.
        anchor = "" if (src_uri, section.anchor) in self._kind_sections else section.anchor
        return _place(src_uri, anchor, is_exact=is_exact)

    def _find_url(self, linked: str, fields: tuple[str, ...]) -> str:
        """Return the URL of the type at a path inside a linked Kubernetes type, or "" if there is none."""
        if not fields:
            return ""
        name = linked
        for field in fields:
            known = load_tables().types.get(name)
            name = known.targets.get(field, "") if known else ""
        return self._urls.get(name, "")

    def _find_section(self, definition: str, near: str = "") -> tuple[str, Section | None]:
        """Return the page and section of a type. If several pages have it, prefer the page `near`."""
        by_page = self._sections.get(definition, {})
        src_uri = near if near in by_page else next(iter(by_page), "")
        return src_uri, by_page.get(src_uri)


def select_needed_pages(pages: Iterable[ForwardingPage], taken: Iterable[str], advice: str) -> Iterator[ForwardingPage]:
    """Yield the old pages whose URL is not that of a page in `taken`.

    Raises:
        ConfigError: An old page whose URL is taken has anchors, which would be lost.
    """
    urls = set(map(folder_uri, taken))
    for page in pages:
        if folder_uri(page.src_uri) not in urls:
            yield page
        elif page.has_anchors:
            raise ConfigError(
                f"the adopted page has the same URL as a page of the reference; {advice}", where=page.src_uri
            )
