"""Recognize the Kubernetes types that a CRD embeds. A CRD names its types by path, so their fields must tell.

This is approximate tree matching. A type such as `App.spec.template.spec` is a candidate for PodSpec if it has all the
fields that PodSpec has always had, and few others. Each candidate is scored by the fields that match at any depth. The
best one counts if it has no tie and is convincing: by its size, its descriptions, or a feature gate that it names.
"""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import NamedTuple

from apiglot.kubernetes.stages.maturity import Subject, list_all_gates
from apiglot.kubernetes.stages.release import BUILT_IN_PREFIXES
from apiglot.kubernetes.stages.tables import KnownType, digest_opening, load_tables
from apiglot.model.api import Definition
from apiglot.model.types import iter_references, stability

_CONVINCING_FIELDS = 25
"""With this many matching fields in a type and below it, the descriptions do not matter. APIs imitate smaller types."""
_CONVINCING_TEXTS = 3
_CONVINCING_SHARE = 0.75
"""A smaller type needs that many descriptions, and this share of them, to start as Kubernetes' do."""
_MAX_FOREIGN_SHARE = 0.25
"""The share of fields that an operator, or a release after the tables, may have added."""

_CONDITION_AND_SELECTOR = tuple(
    f"io.k8s.apimachinery.pkg.apis.meta.v1.{name}" for name in ("Condition", "LabelSelector")
)
"""The types of no API group that custom resources embed."""

_Match = list[tuple[Definition, KnownType]]
"""A type with its presumed original, followed by such a pair for each matching type below it."""


class _TextCounts(NamedTuple):
    """How many of the fields that a copy shares with Kubernetes have a description."""

    original: int
    """The number of descriptions that start with Kubernetes' own words."""
    total: int

    @property
    def are_mostly_original(self) -> bool:
        return self.original >= _CONVINCING_SHARE * self.total


def find_embedded_types(definitions: Mapping[str, Definition]) -> dict[str, str]:
    """Return the full name of the Kubernetes type that each definition clearly is a copy of.

    Args:
        definitions: The types of custom resources, each before the types that it contains.
    """
    originals: dict[str, str] = {}
    for definition in definitions.values():
        if definition.name not in originals:
            for copy, original in _find_best_match(definition, definitions):
                originals.setdefault(copy.name, original.name)
    return originals


def find_original(definition: Definition, definitions: Mapping[str, Definition]) -> KnownType | None:
    """Return the Kubernetes type whose documentation can replace a definition, or None if that is in doubt.

    The definition must have Kubernetes' descriptions, or none at all, because a link would lose the author's own text.
    The descriptions also tell types with the same fields apart, such as PodAffinity and PodAntiAffinity.
    """
    names = frozenset(field.name for field in definition.fields)
    shared = [load_tables().types[name] for name in _CONDITION_AND_SELECTOR]
    candidates = [*_list_candidates(names), *(known for known in shared if _fits(names, known))]
    ranked = []
    for known in candidates:
        match = list(_match_subtree(definition, known, definitions, set()))
        texts = _count_texts(match)
        size = _count_matching_fields(match)
        is_large_copy = size >= _CONVINCING_FIELDS and texts.are_mostly_original
        if is_large_copy or _has_original_texts(match):
            # Later groups copied some types of the core group word for word, such as Toleration.
            is_core = ".core.v1." in known.name
            rank = (size, texts.original, is_core)
            ranked.append((rank, known))
    best = max((rank for rank, _ in ranked), default=None)
    winners = [known for rank, known in ranked if rank == best]
    return winners[0] if len(winners) == 1 else None


def _find_best_match(definition: Definition, definitions: Mapping[str, Definition]) -> _Match:
    candidates = _list_candidates(frozenset(field.name for field in definition.fields))
    matches = [list(_match_subtree(definition, known, definitions, set())) for known in candidates]
    matches.sort(key=_count_matching_fields, reverse=True)
    if not matches:
        return []
    size, *other_sizes = map(_count_matching_fields, matches)
    is_tie = size in other_sizes
    if is_tie:
        return []
    best = matches[0]
    _, original = best[0]
    is_convincing = size >= _CONVINCING_FIELDS or _names_own_gate(definition, original) or _has_original_texts(best)
    return best if is_convincing else []


def _match_subtree(
    definition: Definition, known: KnownType, definitions: Mapping[str, Definition], seen: set[str]
) -> Iterator[tuple[Definition, KnownType]]:
    """Yield a definition with its original, and then the types below it that have the shape of theirs."""
    seen.add(definition.name)
    yield definition, known
    for field in definition.fields:
        original = load_tables().types.get(known.targets.get(field.name, ""))
        child = definitions.get(next(iter_references(field.type), ""))
        if not original or not child or child.name in seen:
            continue
        if _fits({member.name for member in child.fields}, original):
            yield from _match_subtree(child, original, definitions, seen)


def _count_matching_fields(match: _Match) -> int:
    return sum(field.name in known.fields for definition, known in match for field in definition.fields)


def _has_original_texts(match: _Match) -> bool:
    """Return whether all descriptions of a type are Kubernetes' own, and most of those below it."""
    at_root = _count_texts(match[:1])
    if at_root.original < at_root.total:
        return False
    overall = _count_texts(match)
    return overall.original >= _CONVINCING_TEXTS and overall.are_mostly_original


def _count_texts(match: _Match) -> _TextCounts:
    original = total = 0
    for definition, known in match:
        for field in definition.fields:
            if field.description and field.name in known.fields:
                total += 1
                if digest_opening(field.description) in known.openings[field.name]:
                    original += 1
    return _TextCounts(original, total)


def _names_own_gate(definition: Definition, known: KnownType) -> bool:
    """Return whether the description of a field names the gate that the field has in Kubernetes."""
    return any(
        gate in field.description
        for field in definition.fields
        for gate in list_all_gates(Subject(known.name, field.name))
    )


def _fits(names: frozenset[str] | set[str], known: KnownType) -> bool:
    """Return whether field names include those that a type has always had, and few that it has never had."""
    is_mostly_known = len(names - known.fields.keys()) <= _MAX_FOREIGN_SHARE * len(names)
    return bool(names) and is_mostly_known and list_constant_fields(known.name) <= names


@cache
def list_constant_fields(type_name: str) -> frozenset[str]:
    """Return the fields that a type has in all of its releases."""
    known = load_tables().types[type_name]
    return frozenset(known.list_fields(known.lifetime.first) & known.list_fields(known.lifetime.last))


@cache
def _list_candidates(names: frozenset[str]) -> tuple[KnownType, ...]:
    index = _index_types()
    candidates: list[KnownType] = []
    for name in sorted(names):
        if name in index:
            candidates += (known for known in index[name] if _fits(names, known))
    return tuple(candidates)


@cache
def _index_types() -> dict[str, list[KnownType]]:
    """List each type of a stable API version under one of its constant fields. Kinds are found by their `spec`."""
    index: dict[str, list[KnownType]] = {}
    for name, known in load_tables().types.items():
        is_kind = {"apiVersion", "kind", "metadata"} <= known.fields.keys()
        if is_kind or not name.startswith(BUILT_IN_PREFIXES):
            continue
        version = name.split(".")[-2]
        is_prerelease = bool(stability(version))
        if is_prerelease:
            continue
        if constant_fields := list_constant_fields(name):
            index.setdefault(min(constant_fields), []).append(known)
    return index


def find_copied_field(name: str, described_gates: str) -> Subject | None:
    """Return the Kubernetes field that has this name and needs the gates that a description names."""
    gates = set(described_gates.split(", "))
    for type_name, field in load_tables().conditions:
        if field == name and gates <= list_all_gates(Subject(type_name, field)):
            return Subject(type_name, field)
    return None
