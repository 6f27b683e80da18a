"""Select the part of a Document that a directive shows, as a page of its own.

For `::: apiglot Lamp.spec.tls`, `ExcerptBuilder.build` starts at the section of Lamp and follows the two fields. The
types of the last one are the "roots". It collects the sections that the roots lead to, and `_move_to_page` puts them
on one page with unique anchors.
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import cached_property
from typing import Any, NamedTuple

from msgspec.structs import replace

from apiglot.document.anchors import claim_anchor
from apiglot.document.briefs import build_briefs
from apiglot.document.localize import Document
from apiglot.document.nodes import DefinitionPage, Entry, Link, Page, ResourcePage, Section
from apiglot.document.query import Reference, build_reference, resolve_query
from apiglot.document.structure.sitemap import find_parent
from apiglot.errors import QueryError, UnknownKindError
from apiglot.hosting.directive import PAGE_PREFIX, Options, page_target
from apiglot.model.api import Api
from apiglot.output import format_list
from apiglot.record import Record

_TEMPLATE = "excerpt.md.j2"
"""The template of a field or a type. A whole kind keeps the template of its page."""
_MAX_LISTED = 20
_SUFFIXES = {"": "", "list": "[]", "map": "{}"}


class PageAnchor(NamedTuple):
    """The location of a section or a field in the Document."""

    src_uri: str
    anchor: str


class Excerpt(Record, frozen=True, kw_only=True):
    """What one directive shows."""

    page: Page
    is_whole_page: bool = False
    field: Entry | None = None
    """The field that the directive names. The page's first section, if any, is then its type."""
    path: tuple[str, ...] = ()
    """The path of that field: `("spec", "containers[]")`."""
    linked: tuple[tuple[PageAnchor, Section], ...] | None = None
    """The types on other pages that its field tree can open. None for all that the page links to."""


class ExcerptBuilder:
    """Resolves the targets of directives in one Document."""

    def __init__(self, document: Document, api: Api) -> None:
        self._document = document
        self._api = api
        self._pages = {page_target(page.src_uri): page for page in document.pages}
        for redirect in document.outline.redirects:  # A stub keeps working after its page has moved.
            self._pages.setdefault(page_target(redirect.uri.rstrip("/")), document.page(redirect.target))
        for parent in set(map(find_parent, document.pages)) - {""}:  # Up to 0.20.0, a split kind was an index page.
            self._pages.setdefault(f"{page_target(parent)}/index", document.page(parent))
        self._sections: dict[PageAnchor, Section] = {}
        for page in document.pages:
            for section in getattr(page, "sections", ()):
                self._sections[PageAnchor(page.src_uri, section.anchor)] = section
        self._locations = {section.definition: location for location, section in self._sections.items()}

    def build(self, target: str, options: Options, *, standalone: bool) -> Excerpt:
        """Return the excerpt for a target. A `standalone` one includes the types that other pages would describe.

        Raises:
            QueryError: The target is unknown or ambiguous.
        """
        if target.startswith(PAGE_PREFIX):
            return self._build_whole_page(target, options)
        definition, field_names = self._resolve(target)
        page = self._prepare_page(definition, options, is_field=bool(field_names))

        field, path, roots = self._follow_fields(definition, field_names)
        if field:
            page = replace(page, template=_TEMPLATE, title=".".join((page.title, *field_names)))
            field = _apply_path_constraints(field, field_names, page, with_notes=True)
        elif isinstance(page, ResourcePage) and page.operations:
            # Operations return the kind's List type, which no field leads to.
            roots += [PageAnchor(page.src_uri, section.anchor) for section in page.sections if section.is_list]

        reached = self._limit_depth(roots, options.depth) if options.depth else dict(self.iter_types(roots))
        # Types on other pages stay links, unless the site lacks those pages.
        shown_pages = {page.src_uri} | {root.src_uri for root in roots}
        shown = {}
        linked = []
        for location, section in reached.items():
            if standalone or location.src_uri in shown_pages:
                shown[location] = section
            else:
                linked.append((location, section))
        if field:
            for root in roots:
                shown[root] = _show_at_path(shown[root], field_names, page)
        if prefix := self._sections[self._locations[definition]].name_prefix:
            page = replace(page, source_title=page.title.removeprefix(prefix))
        excerpt = Excerpt(page=page, field=field, path=path, linked=tuple(linked) if options.depth else None)
        return _move_to_page(excerpt, shown)

    def _follow_fields(
        self, definition: str, names: Iterable[str]
    ) -> tuple[Entry | None, tuple[str, ...], list[PageAnchor]]:
        """Return the last of a chain of fields, its path and its types. Without fields, the type is the definition."""
        types = [self._locations[definition]]
        field = None
        path = []
        for name in names:
            field = self._find_field(types, name)
            path.append(name + _SUFFIXES[field.shape])
            types = self._locate_types(field)
        return field, tuple(path), types

    def _build_whole_page(self, target: str, options: Options) -> Excerpt:
        if target not in self._pages:
            raise QueryError(f"The reference has no {target!r}. Correct the name, or run `apiglot stubs`.")
        if options.depth:
            raise QueryError("`depth` does not apply to a whole page. Name a kind or a field instead.")
        return Excerpt(page=self._pages[target], is_whole_page=True)

    def _prepare_page(self, definition: str, options: Options, *, is_field: bool) -> Page:
        """Return a kind's page without the parts that the directive omits, or an empty page for any other type."""
        location = self._locations[definition]
        page = self._document.page(location.src_uri)
        if isinstance(page, ResourcePage) and page.sections[0].definition == definition:
            operations = page.operations if options.operations else ()
            example = page.example if options.example and not is_field else None
            return replace(page, moved=(), operations=operations, example=example)
        return DefinitionPage(src_uri=page.src_uri, template=_TEMPLATE, title=self._sections[location].title)

    def _find_field(self, roots: list[PageAnchor], name: str) -> Entry:
        """Return the first field of a name in or below some types. `_resolve` has checked the name."""
        fields = (field for _, section in self.iter_types(roots) for field in section.fields)
        return next(field for field in fields if field.name == name)

    def iter_types(self, roots: Iterable[PageAnchor]) -> Iterator[tuple[PageAnchor, Section]]:
        """Yield some types and all that they contain, depth first and each once."""
        stack = list(roots)
        stack.reverse()
        seen = set()
        while stack:
            location = stack.pop()
            if location in seen:
                continue
            seen.add(location)
            section = self._sections[location]
            yield location, section
            stack += reversed(self._locate_used_types(section))

    def _limit_depth(self, roots: list[PageAnchor], depth: int) -> dict[PageAnchor, Section]:
        """Return the types within a number of levels, in the order of `iter_types`. The tree opens no others."""
        # A breadth-first search, in which the roots are the first level.
        kept = set(roots)
        level = set(roots)
        for _ in range(depth - 1):
            used: set[PageAnchor] = set()
            for location in level:
                used.update(self._locate_used_types(self._sections[location]))
            level = used - kept
            if not level:
                break
            kept |= level

        def drop_deep_targets(field: Entry) -> Entry:
            """Keep the tree from expanding a field whose type is too deep."""
            targets = tuple(link for link in field.type.targets if PageAnchor(link.src_uri, link.anchor) in kept)
            return replace(field, type=replace(field.type, targets=targets))

        return {
            location: replace(section, fields=tuple(map(drop_deep_targets, section.fields)))
            for location, section in self.iter_types(roots)
            if location in kept
        }

    def iter_linked_types(self, excerpt: Excerpt) -> Iterator[tuple[PageAnchor, Section]]:
        """Yield the types that an excerpt's field tree reaches through links to other pages."""
        if excerpt.linked is not None:
            return iter(excerpt.linked)
        used: list[PageAnchor] = []
        for section in getattr(excerpt.page, "sections", ()):
            used += self._locate_used_types(section)
        return self.iter_types(location for location in used if location.src_uri != excerpt.page.src_uri)

    def _locate_used_types(self, section: Section) -> list[PageAnchor]:
        """Return the sections of a type's underlying type, and of the types of its fields."""
        locations = self._locate_types(section)
        for field in section.fields:
            locations += self._locate_types(field)
        return locations

    def _locate_types(self, node: Section | Entry) -> list[PageAnchor]:
        """Return the sections that the `type` of a node links to: that of Container for `[]Container`."""
        if not node.type:
            return []
        locations = (PageAnchor(link.src_uri, link.anchor) for link in node.type.parts)
        return [location for location in locations if location in self._sections]

    @cached_property
    def _reference(self) -> Reference:
        return build_reference(self._api, build_briefs(self._document), self._document.locale.translations)

    def _resolve(self, target: str) -> tuple[str, tuple[str, ...]]:
        """Return the full name of the kind or type that a target starts with, and the field names after it."""
        try:
            answer = resolve_query(self._reference, target)
        except UnknownKindError as error:
            # `apiglot explain` needs a project, which a site with `sources` does not have.
            kinds = dict.fromkeys(kind.kind for kind in self._reference.kinds)
            names = format_list(kinds or [section.title for section in self._sections.values()], _MAX_LISTED)
            raise UnknownKindError(f"Use one of: {names}", where=error.where) from None
        if answer.kind:
            return answer.kind.definition, answer.path
        matches = [name for name, brief in self._reference.types.items() if brief.itself.name == answer.start]
        # Types can share a short name. Take the one with the longest full name that the target starts with.
        spelled_out = [name for name in matches if target.lower().startswith(name.lower())]
        return max(spelled_out, key=len, default=matches[0]), answer.path


def _show_at_path(section: Section, path: tuple[str, ...], page: Page) -> Section:
    """Give the fields of a type the badges and constraints that they have below one path of a kind."""
    fields = tuple(_apply_path_constraints(field, (*path, field.name), page) for field in section.fields)
    return replace(section, fields=fields)


def _apply_path_constraints(field: Entry, path: tuple[str, ...], page: Page, *, with_notes: bool = False) -> Entry:
    """Give a field the badges and constraints that it has at one path of a kind.

    Only the field that the directive names needs `with_notes`. The rows of the tree add the notes of the others.
    """
    if not isinstance(page, ResourcePage):
        return field
    for override in page.path_facts:
        if override.path == path:
            notes = override.notes if with_notes else ()
            details = replace(field.details, badges=override.badges, constraints=(*override.constraints, *notes))
            return replace(field, details=details)
    return field


def _move_to_page(excerpt: Excerpt, sections: Mapping[PageAnchor, Section]) -> Excerpt:
    """Move sections to an excerpt's page. Their anchors are unique only on the pages that they come from."""
    page = excerpt.page
    is_whole_kind = page.template != _TEMPLATE
    new_anchors: dict[PageAnchor, str] = {}
    taken: set[str] = set()

    def claim(src_uri: str, anchor: str) -> str:
        """Return a unique anchor, and record it in `new_anchors`."""
        return new_anchors.setdefault(PageAnchor(src_uri, anchor), claim_anchor(taken, anchor))

    moved = []
    for (src_uri, anchor), section in sections.items():
        fields = tuple(replace(field, anchor=claim(src_uri, field.anchor)) for field in section.fields)
        under = new_anchors.get(PageAnchor(src_uri, section.under), "")
        # Paths and back references describe the whole reference, and mostly lead out of a partial excerpt.
        paths = section.paths if is_whole_kind and src_uri == page.src_uri else None
        moved.append(replace(section, anchor=claim(src_uri, anchor), fields=fields, under=under, paths=paths, uses=()))

    named_field = excerpt.field
    if named_field:
        named_field = replace(named_field, anchor=claim_anchor(taken, named_field.anchor))
    excerpt = replace(excerpt, field=named_field, page=replace(page, sections=tuple(moved)))
    relinked: Excerpt = _relink(excerpt, page.src_uri, new_anchors)
    return relinked


def _relink(node: Any, src_uri: str, new_anchors: Mapping[PageAnchor, str]) -> Any:
    """Copy a tree of records, and point each link to a moved section or field at its anchor on the page `src_uri`."""
    if isinstance(node, Link):
        anchor = new_anchors.get(PageAnchor(node.src_uri, node.anchor))
        return replace(node, src_uri=src_uri, anchor=anchor) if anchor else node
    if type(node) is tuple:
        return tuple(_relink(item, src_uri, new_anchors) for item in node)
    if isinstance(node, Record):
        values = {name: _relink(getattr(node, name), src_uri, new_anchors) for name in node.__struct_fields__}
        return replace(node, **values)
    return node
