"""Attribute the changes in a CRD's embedded types to Kubernetes or to the CRD's author.

A generator copies types such as PodSpec into a CRD, so a dependency bump changes them. An author can patch the copy
too. A change is therefore attributed to Kubernetes only if the built-in tables show that the changed field matches
upstream Kubernetes.

For example, a new default in an embedded PodSpec comes from Kubernetes if Kubernetes added that default in a release
that the update spans (marker_history.py). A new `maxLength` there always comes from the author.
"""

from collections import defaultdict
from collections.abc import Sequence

from msgspec.structs import replace

from apiglot.changes.change import Change, fingerprint_changes
from apiglot.changes.rules import TEXT_RULES
from apiglot.changes.verdicts.copies import Copy
from apiglot.changes.verdicts.marker_history import EmbeddedCopies, list_crossed_releases
from apiglot.kubernetes.stages.tables import Marker, load_tables
from apiglot.model.api import Api

_MARKERS = {
    "default-added": "default",
    "field-became-required": "required",
    "list-type-stated": "list-type",
    "map-type-changed": "map-type",
}
"""For each rule, the marker on Kubernetes' Go types that can cause it, such as `+listType`. New limits, enums and CEL
rules, and markers whose value changes, count as the author's patches."""
_IN_ANY_COPY = frozenset({"default-added", "map-type-changed"})
"""The rules of `_MARKERS` that also apply in a type that the author may have written or trimmed."""
_ROUTINE = frozenset({"field-added", "deprecation-added", *TEXT_RULES})
"""The compatible changes that every update brings."""
_NO_OWNER = ""
"""The group of the changes that may come from a newer CRD generator."""


def mark_embedded_changes(changes: Sequence[Change], base: Api, revision: Api) -> list[Change]:
    """Return the changes, with `embedded` set to the Kubernetes type on those that come from upstream Kubernetes.

    The changes to one embedded type share a fingerprint in `group`. Changes that may come from a newer CRD generator
    share one too, but get no `embedded`, and so keep their level.
    """
    affects_type_of_kind = any(change.gvk and change.type for change in changes)
    if not affects_type_of_kind:
        return list(changes)
    update = _Update(EmbeddedCopies(base), EmbeddedCopies(revision))
    groups: defaultdict[str, list[Change]] = defaultdict(list)
    for change in changes:
        if owner := update.find_owner(change):
            groups[owner].append(change)
        elif update.may_come_from_generator(change):
            groups[_NO_OWNER].append(change)

    marked: dict[Change, Change] = {}
    for owner, members in groups.items():
        # A deprecation only repeats a changed description, and stored fingerprints do not count it.
        fingerprint = fingerprint_changes(change for change in members if change.rule != "deprecation-added")
        marked |= {change: replace(change, embedded=owner, group=fingerprint) for change in members}
    return [marked.get(change, change) for change in changes]


class _Update:
    """The copies of Kubernetes types on both sides of a comparison."""

    def __init__(self, base: EmbeddedCopies, revision: EmbeddedCopies) -> None:
        self._base, self._revision = base, revision
        self._crossed_releases = list_crossed_releases(base, revision)

    def find_owner(self, change: Change) -> str:
        """Return the embedded Kubernetes type that caused a change, or "" if the CRD's author is responsible."""
        if change.cause:  # It follows from another change, and is hidden.
            return ""
        if copy := self._find_enclosing_copy(change):
            is_routine = change.rule in _ROUTINE or change.adjustment == "equivalent"
            is_harmless = change.effect == "compatible" and is_routine
            if copy.is_certain and (is_harmless or self._is_dropped_field(change, copy)):
                return copy.outermost
        for marker, owner in self._list_markers(change):
            first_release = load_tables().markers[marker]
            if first_release in self._crossed_releases:
                return owner
        return ""

    def may_come_from_generator(self, change: Change) -> bool:
        """Return whether a change gives a copy the default, list type or map type that Kubernetes has."""
        if change.cause or change.effect == "compatible" or change.rule == "field-became-required":
            return False
        field_copy = self._find_copy_at_field(change)
        # Losing `atomic` also brings a copy in line with Kubernetes, if the original is not atomic.
        if field_copy and (change.rule, change.base, change.revision) == ("map-type-changed", "atomic", ""):
            return _make_atomic_marker(field_copy.original.name) not in load_tables().markers
        return bool(self._list_markers(change))

    def _find_enclosing_copy(self, change: Change) -> Copy | None:
        """Return the revision's embedded type that contains a change, or None if the author added the changed part."""
        old, new = self._base.copies.get(change.type), self._revision.copies.get(change.type)
        if old is None or new is None:
            return None
        if not change.field:
            # What is stated beside the outermost type, such as a default, is stated by the author.
            return new if new.is_nested else None
        copy_with_field = old if change.rule == "field-removed" else new
        return new if change.field in copy_with_field.original.fields else None

    def _find_copy_at_field(self, change: Change) -> Copy | None:
        """Return the type of the changed field itself, if that is an embedded type in the revision."""
        return self._revision.copies.get(f"{change.type}.{change.field}")

    def _is_dropped_field(self, change: Change, copy: Copy) -> bool:
        """Return whether the update removed a field, or replaced its type by one without it."""
        if change.rule != "field-removed":
            return False
        lifetime = copy.original.fields.get(change.field)
        if lifetime:
            first_release_without_field = lifetime.last + 1
        else:
            first_release_without_field = copy.original.lifetime.first
        return first_release_without_field in self._crossed_releases

    def _list_markers(self, change: Change) -> list[tuple[Marker, str]]:
        """Return the markers of Kubernetes that would each explain a change, with the embedded type that has it."""
        kind = _MARKERS.get(change.rule)
        if kind is None:
            return []
        if kind == "map-type" and (change.base, change.revision) != ("", "atomic"):
            return []  # A stated `granular` was the author's choice.

        candidates = []
        copy = self._find_enclosing_copy(change)
        if copy and (copy.is_certain or change.rule in _IN_ANY_COPY):
            value = "" if kind == "required" else change.revision
            candidates.append((Marker(copy.original.name, change.field, kind, value), copy.outermost))
            if kind == "map-type":
                field_type = copy.original.targets.get(change.field, "")
                candidates.append((_make_atomic_marker(field_type), copy.outermost))
        # Kubernetes makes its selectors and references atomic, and a generator states that at the field that has one.
        field_copy = self._find_copy_at_field(change)
        if kind == "map-type" and field_copy:
            candidates.append((_make_atomic_marker(field_copy.original.name), field_copy.outermost))
        return [(marker, owner) for marker, owner in candidates if marker in load_tables().markers]


def _make_atomic_marker(type_name: str) -> Marker:
    return Marker(type_name, "", "map-type", "atomic")
