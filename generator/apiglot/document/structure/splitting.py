"""Split a very large kind or shared type into a main page and subpages.

A subpage has the types below one or more fields. The largest branches move first, and a subpage that is still too large
is split again.

This is a greedy partition of a tree. The "heads" are the types that stay on a page: at first the kind, its spec, its
status and its List. A branch is all types below one of their fields. If the branch `spec.template` moves, it becomes
the subpage `template.md`, whose head is the type of that field.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence

import msgspec

from apiglot.document.anchors import anchor_id
from apiglot.model.api import CommonDefinition, Definition, Keywords, Resource
from apiglot.model.order import claim_reachable, is_list, sort_for_reading
from apiglot.model.types import Json, iter_references
from apiglot.model.views.dotted_names import cut_dotted_name
from apiglot.record import Record

MAX_PAGE_SIZE = 760_000
"""In estimated bytes of HTML. Kubernetes' Pod fits on one page."""
_PREVIOUS_MAX_PAGE_SIZE = 640_000
"""A kind above this size may have been published with one subpage per spec field."""
_SMALL_DIVISOR = 8
"""A branch below this fraction of the maximum size shares a subpage with its neighbours."""
FRAME_SIZE = 40_000
"""The theme around a page's content."""
# The estimated bytes of markup around one element of each kind.
_OPERATION_SIZE = 4_000
_TYPE_SIZE = 700
_FIELD_SIZE = 130
_MOVED_LINK_SIZE = 70
_USES_SIZE = 300
_CONSTRAINTS_SIZE = 100
_VALUE_SIZE = 20
_RESERVED_SLUGS = frozenset({"index", "readme", "print"})
"""MkDocs takes `index.md` and `README.md` for the page of their folder, and print views are at `print/`."""


class Subpage(Record, frozen=True, kw_only=True):
    """A subpage."""

    paths: tuple[str, ...]
    """The fields whose types it contains, such as `spec.template.containers`."""
    slug: str
    """Its URL segment: the path without `spec`."""
    definitions: tuple[Definition, ...]

    @property
    def title(self) -> str:
        """`spec.template`, `spec.a … spec.k`."""
        first, last = self.paths[0], self.paths[-1]
        return first if first == last else f"{first} … {last}"

    def is_below(self, other: Subpage) -> bool:
        """Return whether this subpage's fields are nested in those of another."""
        return any(self.paths[0].startswith(f"{path}.") for path in other.paths)


class PageSplit(Record, frozen=True, kw_only=True):
    """How the types of a kind are spread over pages."""

    kept: tuple[Definition, ...]
    parts: tuple[Subpage, ...] = ()
    """In field order. Empty if the kind fits on one page."""
    former: tuple[tuple[str, str], ...] = ()
    """The slug and first type of each subpage that may have been published before."""


class _Branch(Record, frozen=True, kw_only=True):
    """The types that are first reached through one field."""

    path: str
    heads: tuple[str, ...]
    """The types that the field itself names."""
    names: tuple[str, ...]


def estimate_page_size(resource: Resource) -> int:
    """Estimate the bytes of HTML of a kind's page, in a language with two-byte letters."""
    return FRAME_SIZE + _OPERATION_SIZE * len(resource.operations) + sum(map(_section_size, resource.definitions))


def _section_size(definition: Definition) -> int:
    """Estimate the bytes of HTML of a type. The weights decide which pages are split, so a change can move URLs."""
    title_length = len(definition.short_name)
    size = _TYPE_SIZE + 8 * title_length + 2 * len(definition.description)
    for field in definition.fields:
        # The anchor appears in the term, in its link to itself, and in the list of names.
        size += _FIELD_SIZE + 3 * (title_length + len(field.name))
        size += 2 * (len(field.name) + len(field.description))
    return size


def _read_text(value: Json | str) -> str:
    return value.text if isinstance(value, Json) else str(value)


def _rest_section_size(definition: Definition) -> int:
    """Also count valid values and examples, which can be most of a REST type."""
    size = _section_size(definition) + _USES_SIZE
    # The names of values do not count, so that they move no type to another URL.
    for keywords in map(Keywords.without_value_names, (definition, *definition.fields)):
        size += _CONSTRAINTS_SIZE + _VALUE_SIZE * (len(keywords.enum) + len(keywords.values))
        for shown in (keywords.enum, keywords.values, keywords.examples, keywords.example, keywords.items):
            if shown:
                size += 2 * len(msgspec.json.encode(shown, enc_hook=_read_text))
    return size


def _link_size(definition: Definition) -> int:
    """Estimate the size of the link that a moved type leaves behind."""
    return 3 * len(definition.short_name) + _MOVED_LINK_SIZE


def split_resource(resource: Resource, max_page_size: int = MAX_PAGE_SIZE) -> PageSplit:
    """Distribute a kind's types over as many pages as its size requires."""
    types = {definition.name: definition for definition in resource.definitions}
    heads = _find_heads(resource.definitions[0], types)
    total_size = estimate_page_size(resource)

    kept = tuple(types.values())
    splitter = _Splitter(types, max_page_size)
    if total_size > max_page_size:
        kept_names = splitter.split(heads, types.keys(), total_size)
        kept = tuple(definition for definition in kept if definition.name in kept_names)
    parts = splitter.build_subpages()

    may_have_had_subpages = bool(parts) or total_size > _PREVIOUS_MAX_PAGE_SIZE
    if not may_have_had_subpages:
        return PageSplit(kept=kept)
    slugs = [part.slug for part in parts]
    return PageSplit(kept=kept, parts=parts, former=tuple(_list_previous_subpages(heads, types, slugs)))


def _find_heads(kind: Definition, types: Mapping[str, Definition]) -> dict[str, str]:
    """Return the types that stay on a kind's page, each with its field path. The kind and its List have none."""
    heads = {kind.name: ""}
    for field in kind.fields:
        if field.name in {"spec", "status"}:
            for name in iter_references(field.type):
                if name in types:
                    heads.setdefault(name, field.name)
    for name, definition in types.items():
        if is_list(definition, kind):
            heads[name] = ""
    return heads


def split_shared_type(page: CommonDefinition, max_page_size: int) -> tuple[Subpage, ...]:
    """Return the subpages that a type of a REST API needs for its nested types."""
    total_size = FRAME_SIZE + sum(map(_rest_section_size, page.definitions))
    if total_size <= max_page_size:
        return ()
    types = {definition.name: definition for definition in page.definitions}
    splitter = _Splitter(types, max_page_size, is_rest=True)
    splitter.split({page.definitions[0].name: ""}, types.keys(), total_size)
    return splitter.build_subpages()


def split_type_list(pages: Sequence[CommonDefinition], max_page_size: int) -> tuple[Subpage, ...]:
    """Fill pages with unrelated REST types in order, and return all pages but the first as subpages."""
    batches: list[list[CommonDefinition]] = []
    # The first page also links to all the others' types.
    links_size = sum(_link_size(definition) for page in pages for definition in page.definitions)
    room = 0
    for page in pages:
        size = sum(map(_rest_section_size, page.definitions))
        if size > room:
            room = max_page_size - FRAME_SIZE
            is_first_page = not batches
            if is_first_page:
                room -= links_size
            batches.append([])
        batches[-1].append(page)
        room -= size
    parts: list[Subpage] = []
    for number, batch in enumerate(batches[1:], start=2):
        names = tuple(page.definitions[0].short_name for page in batch)
        definitions = tuple(definition for page in batch for definition in page.definitions)
        parts.append(Subpage(paths=names, slug=f"part-{number}", definitions=definitions))
    return tuple(parts)


class _Splitter:
    """Gathers the parts of one kind or shared type."""

    def __init__(self, types: Mapping[str, Definition], max_page_size: int, *, is_rest: bool = False) -> None:
        self._is_rest = is_rest
        self._measure = _rest_section_size if is_rest else _section_size
        self._types = types
        self._max_page_size = max_page_size
        self.parts: list[tuple[tuple[str, ...], frozenset[str]]] = []
        """The field paths and type names of each subpage. A subpage precedes those that were split from it."""

    def build_subpages(self) -> tuple[Subpage, ...]:
        """Return the parts with their URL segments."""
        slugs = make_slugs(paths[0] for paths, _ in self.parts)
        return tuple(
            Subpage(paths=paths, slug=slug, definitions=self._order(names))
            for (paths, names), slug in zip(self.parts, slugs, strict=True)
        )

    def _order(self, names: Iterable[str]) -> tuple[Definition, ...]:
        """Types in the order of a page."""
        chosen = frozenset(names)
        return sort_for_reading(definition for name, definition in self._types.items() if name in chosen)

    def split(self, heads: Mapping[str, str], names: Iterable[str], total_size: int) -> frozenset[str]:
        """Move branches to `self.parts` and return the types that stay, which always include `heads`."""
        types = {name: self._types[name] for name in names}
        branches = tuple(_list_branches(heads, types, with_alternatives=self._is_rest))
        moved = self._choose_branches_to_move(branches, total_size)
        for page_branches in self._group_by_page(branch for branch in branches if branch in moved):
            # The recursive call adds the subpages that must follow this one.
            position = len(self.parts)
            page_types = frozenset(name for branch in page_branches for name in branch.names)
            size = self._page_size(page_types)
            if size > self._max_page_size:
                page_heads = {name: branch.path for branch in page_branches for name in branch.heads}
                page_types = self.split(page_heads, page_types, size)
            self.parts.insert(position, (tuple(branch.path for branch in page_branches), page_types))
        return frozenset(names) - {name for branch in moved for name in branch.names}

    def _page_size(self, names: Iterable[str]) -> int:
        return FRAME_SIZE + sum(self._measure(self._types[name]) for name in names)

    def _measure_saving(self, branch: _Branch) -> int:
        """Return the bytes that a page loses if links replace the types of a branch."""
        return sum(self._measure(self._types[name]) - _link_size(self._types[name]) for name in branch.names)

    def _choose_branches_to_move(self, branches: tuple[_Branch, ...], total_size: int) -> tuple[_Branch, ...]:
        """Choose branches until the page fits: the largest first, then small ones from the end."""
        small_size = self._max_page_size // _SMALL_DIVISOR
        saved = {branch.path: self._measure_saving(branch) for branch in branches}
        candidates = [branch for branch in branches if saved[branch.path] >= small_size]
        candidates.sort(key=lambda branch: saved[branch.path], reverse=True)
        small_branches = [branch for branch in reversed(branches) if saved[branch.path] < small_size]
        # A few small types are not worth a subpage, even if the page stays too large.
        if sum(saved[branch.path] for branch in small_branches) >= small_size:
            candidates += small_branches

        moved = []
        for branch in candidates:
            if total_size <= self._max_page_size:
                break
            total_size -= saved[branch.path]
            moved.append(branch)
        return tuple(moved)

    def _group_by_page(self, branches: Iterable[_Branch]) -> Iterator[tuple[_Branch, ...]]:
        """The branches by page: small neighbours share one."""
        capacity = self._max_page_size - FRAME_SIZE
        page: list[_Branch] = []
        used = 0
        for branch in branches:
            size = self._page_size(branch.names) - FRAME_SIZE
            is_small = size < self._max_page_size // _SMALL_DIVISOR
            can_join = is_small and used + size <= capacity
            if page and not can_join:
                yield tuple(page)
                page, used = [], 0
            if is_small:
                page.append(branch)
                used += size
            else:
                yield (branch,)
        if page:
            yield tuple(page)


def _list_branches(
    heads: Mapping[str, str], types: Mapping[str, Definition], *, with_alternatives: bool = False
) -> Iterator[_Branch]:
    """Yield a branch for each field of `heads`, which maps type names to their field paths.

    If `with_alternatives` is set, each alternative of those types is a branch too.
    """
    taken = set(heads)
    for head, path in heads.items():
        edges = [(field.name, tuple(iter_references(field.type))) for field in types[head].fields]
        if with_alternatives:
            options = (types[name] for name in iter_references(types[head].type) if name in types)
            edges += [(cut_dotted_name(option.display_name, option), (option.name,)) for option in options]
        for segment, targets in edges:
            new_targets = tuple(name for name in dict.fromkeys(targets) if name in types and name not in taken)
            # A type that several fields use belongs to the first one's branch.
            if not new_targets:
                continue
            taken.update(new_targets)
            # `claim_reachable` also adds its results to `taken`.
            names = (*new_targets, *claim_reachable(new_targets, types, taken))
            yield _Branch(path=f"{path}.{segment}".lstrip("."), heads=new_targets, names=names)


def _list_previous_subpages(
    heads: Mapping[str, str], types: Mapping[str, Definition], slugs: Iterable[str]
) -> Iterator[tuple[str, str]]:
    """Yield the subpages of the one-per-spec-field layout whose slugs are no longer in use."""
    branches = [branch for branch in _list_branches(heads, types) if branch.path.startswith("spec.")]
    for slug, branch in zip(make_slugs(branch.path for branch in branches), branches, strict=True):
        if slug not in slugs:
            yield slug, branch.heads[0]


def make_slugs(paths: Iterable[str]) -> tuple[str, ...]:
    """Return a URL-safe segment for each path, unique even on case-insensitive file systems.

    >>> make_slugs(["spec.Index", "spec.a b", "spec.index"])
    ('Index~', 'a~20b', 'index~2')
    """
    slugs = []
    seen: Counter[str] = Counter()
    for path in paths:
        slug = anchor_id(path.removeprefix("spec.")).strip(".") or "~"
        seen[slug.lower()] += 1
        occurrence = seen[slug.lower()]
        if occurrence > 1:
            slug += f"~{occurrence}"
        elif slug.lower() in _RESERVED_SLUGS:
            slug += "~"
        slugs.append(slug)
    return tuple(slugs)
