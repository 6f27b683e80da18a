"""How the types of a kind are spread over pages, where one would be too heavy.

In: a kind. Out: the types that stay on its page, and the parts: pages of what some fields lead to, however deep those
stand. A page gives away its heaviest branches first and keeps the small ones; a part that is too heavy does the same.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping

from apiglot.document.anchors import anchor_id
from apiglot.model.api import Definition, Resource
from apiglot.model.order import in_reading_order, is_list, reached
from apiglot.model.record import Record
from apiglot.model.types import refs

MAX_PAGE_SIZE = 760_000
"""Bytes of HTML, as `weight` estimates them; Kubernetes' Pod has 680,000, which are 75,000 compressed."""
_ONCE_SPLIT = 640_000
"""A kind above it may have had a page for each field of its spec, when pages were split by those alone."""
_SMALL = 8
"""A branch that is lighter than this part of a page shares its page with its neighbours."""
_FRAME, _OPERATION, _TYPE, _FIELD, _LISTED = 40_000, 4_000, 700, 130, 70
_RESERVED_SLUGS = frozenset({"index", "readme", "print"})


class Part(Record, frozen=True, kw_only=True):
    """The types that some fields lead to, on a page of their own."""

    paths: tuple[str, ...]
    """Those fields, as `kubectl explain` names them: `spec.template.containers`."""
    slug: str
    """Its segment in the address; the path, without `spec`."""
    definitions: tuple[Definition, ...]

    @property
    def title(self) -> str:
        """`spec.template`, `spec.a … spec.k`."""
        return " … ".join(dict.fromkeys((self.paths[0], self.paths[-1])))

    def is_below(self, other: Part) -> bool:
        """Whether its fields stand in what another part begins with."""
        return any(self.paths[0].startswith(f"{path}.") for path in other.paths)


class Split(Record, frozen=True, kw_only=True):
    """How the types of a kind are spread over pages."""

    kept: tuple[Definition, ...]
    parts: tuple[Part, ...] = ()
    """In the order in which the fields lead to them; empty when the page is light enough."""
    former: tuple[tuple[str, str], ...] = ()
    """(segment of an address at which a part may have stood, full name of its first type)."""


class _Branch(Record, frozen=True, kw_only=True):
    """What a field leads to and no field before it does."""

    path: str
    heads: tuple[str, ...]
    """The types that the field itself names."""
    names: tuple[str, ...]


def estimate_page_size(resource: Resource) -> int:
    """About how many bytes of HTML the page of a kind takes in a language whose letters take two each."""
    return _FRAME + _OPERATION * len(resource.operations) + sum(map(_weight, resource.definitions))


def _weight(definition: Definition) -> int:
    title = len(definition.short_name)
    fields = (
        # The anchor stands in the term, in its link to itself, and in the list of names.
        3 * (title + len(field.name)) + 2 * (len(field.name) + len(field.description)) + _FIELD
        for field in definition.fields
    )
    return 8 * title + 2 * len(definition.description) + _TYPE + sum(fields)


def _listed(definition: Definition) -> int:
    """What the name of a type takes on the page that gave it away."""
    return 3 * len(definition.short_name) + _LISTED


def split_resource(resource: Resource, heaviest: int = MAX_PAGE_SIZE) -> Split:
    """The types of a kind, spread over pages where one would be too heavy."""
    own = {definition.name: definition for definition in resource.definitions}
    kind = resource.definitions[0]
    heads = {kind.name: ""}
    for field in kind.fields:
        if field.name in {"spec", "status"}:
            heads |= {name: field.name for name in refs(field.type) if name in own and name not in heads}
    heads |= {name: "" for name, definition in own.items() if is_list(definition, kind)}
    whole = estimate_page_size(resource)
    spreading = _Spreading(own, heaviest)
    kept = spreading.kept(heads, own.keys(), whole) if whole > heaviest else own.keys()
    slugs = _slugs(paths[0] for paths, _ in spreading.parts)
    parts = tuple(
        Part(paths=paths, slug=slug, definitions=spreading.ordered(names))
        for (paths, names), slug in zip(spreading.parts, slugs, strict=True)
    )
    former = tuple(_former(heads, own, slugs)) if whole > _ONCE_SPLIT or parts else ()
    return Split(kept=tuple(each for each in own.values() if each.name in kept), parts=parts, former=former)


class _Spreading:
    """Gathers the parts of one kind."""

    def __init__(self, own: Mapping[str, Definition], heaviest: int) -> None:
        self._own = own
        self._heaviest = heaviest
        self.parts: list[tuple[tuple[str, ...], frozenset[str]]] = []
        """(paths, names of the types), a part before those that it gave away."""

    def ordered(self, names: Iterable[str]) -> tuple[Definition, ...]:
        """Types in the order of a page."""
        chosen = frozenset(names)
        return in_reading_order(definition for name, definition in self._own.items() if name in chosen)

    def kept(self, heads: Mapping[str, str], names: Iterable[str], whole: int) -> frozenset[str]:
        """The types that stay on a page of which the heads must; the others become parts. `whole`: its weight."""
        branches = tuple(_branches(heads, {name: self._own[name] for name in names}))
        gone = self._given_away(branches, whole)
        for shared in self._shared(branch for branch in branches if branch in gone):
            place = len(self.parts)
            inner = frozenset(name for branch in shared for name in branch.names)
            weighs = self._weigh(inner)
            if weighs > self._heaviest:
                first = {name: branch.path for branch in shared for name in branch.heads}
                inner = self.kept(first, inner, weighs)
            self.parts.insert(place, (tuple(branch.path for branch in shared), inner))
        return frozenset(names) - {name for branch in gone for name in branch.names}

    def _weigh(self, names: Iterable[str]) -> int:
        return _FRAME + sum(_weight(self._own[name]) for name in names)

    def _given_away(self, branches: tuple[_Branch, ...], whole: int) -> tuple[_Branch, ...]:
        """The branches without which a page is light enough: the heaviest, then small ones from the end."""
        small = self._heaviest // _SMALL
        saved = {
            branch.path: sum(_weight(self._own[name]) - _listed(self._own[name]) for name in branch.names)
            for branch in branches
        }
        heavy = sorted(
            (branch for branch in branches if saved[branch.path] >= small), key=lambda each: -saved[each.path]
        )
        light = [branch for branch in reversed(branches) if branch not in heavy]
        # A few small types are no page of their own: they stay, whatever else is heavy.
        worth = sum(saved[branch.path] for branch in light) >= small
        gone = []
        for branch in (*heavy, *(light if worth else ())):
            if whole <= self._heaviest:
                break
            whole -= saved[branch.path]
            gone.append(branch)
        return tuple(gone)

    def _shared(self, branches: Iterable[_Branch]) -> Iterator[tuple[_Branch, ...]]:
        """The branches by page: small neighbours share one."""
        shared: tuple[_Branch, ...] = ()
        total = 0
        for branch in branches:
            weighs = self._weigh(branch.names) - _FRAME
            is_small = weighs < self._heaviest // _SMALL
            if shared and not (is_small and total + weighs <= self._heaviest - _FRAME):
                yield shared
                shared, total = (), 0
            shared += (branch,)
            total = total + weighs if is_small else self._heaviest
        if shared:
            yield shared


def _branches(heads: Mapping[str, str], own: Mapping[str, Definition]) -> Iterator[_Branch]:
    """What the fields of some types lead to. `heads`: full name -> the path at which the type stands."""
    taken = set(heads)
    for head, path in heads.items():
        for field in own[head].fields:
            first = tuple(name for name in dict.fromkeys(refs(field.type)) if name in own and name not in taken)
            if not first:
                continue
            taken.update(first)
            names = (*first, *reached(first, own, taken))
            yield _Branch(path=f"{path}.{field.name}".lstrip("."), heads=first, names=names)


def _former(heads: Mapping[str, str], own: Mapping[str, Definition], slugs: Iterable[str]) -> Iterator[tuple[str, str]]:
    """The parts that a page had when each field of the spec was one, without the addresses that are parts now."""
    branches = [branch for branch in _branches(heads, own) if branch.path.startswith("spec.")]
    for slug, branch in zip(_slugs(branch.path for branch in branches), branches, strict=True):
        if slug not in slugs:
            yield slug, branch.heads[0]


def _slugs(paths: Iterable[str]) -> tuple[str, ...]:
    """A segment for each path: safe in an address and unique without regard to letter case."""
    slugs = []
    seen: Counter[str] = Counter()
    for path in paths:
        slug = anchor_id(path.removeprefix("spec.")).strip(".") or "~"
        seen[slug.lower()] += 1
        again = seen[slug.lower()]
        slugs.append(f"{slug}~{again if again > 1 else ''}" if again > 1 or slug.lower() in _RESERVED_SLUGS else slug)
    return tuple(slugs)
