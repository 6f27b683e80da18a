"""Tell Kubernetes' own changes to the types that a CRD embeds from the changes of the CRD's author.

A generator copies types such as PodSpec into a CRD, so a dependency bump changes them. An author can patch the copy
too. A change therefore counts as Kubernetes' only if the tables show that an update brought it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from msgspec.structs import replace

from apiglot.changes.change import Change, fingerprint_changes
from apiglot.changes.rules import TEXT_RULES
from apiglot.changes.verdicts.marker_history import Embedding, came_with_update
from apiglot.kubernetes.stages.tables import KnownType, Marker, load_tables
from apiglot.model.api import Api

_MARKERS = {
    "default-added": "default",
    "field-became-required": "required",
    "list-type-changed": "list-type",
    "list-type-stated": "list-type",
    "map-keys-changed": "list-type",
    "map-type-changed": "map-type",
}
"""What a generator takes from Kubernetes' Go types, by rule. New limits, enums and CEL rules come from patches."""
_IN_ANY_COPY = frozenset({"default-added", "map-type-changed"})
"""Those that count also in a type that the author may have written or trimmed."""
_ROUTINE = frozenset({"field-added", *TEXT_RULES})
"""The compatible changes that every update brings."""


def mark_embedded_changes(changes: Sequence[Change], base: Api, revision: Api) -> list[Change]:
    """Return the changes. Those that Kubernetes made name the embedded type, and share a fingerprint for each type."""
    if not any(change.gvk and change.type for change in changes):
        return list(changes)
    old, new = Embedding(base), Embedding(revision)
    groups: defaultdict[str, list[Change]] = defaultdict(list)
    owners = []
    for change in changes:
        owner = _find_owner(change, old, new) or _find_atomic_type(change, old, new)
        groups[owner].append(change)
        owners.append(owner)

    fingerprints = {owner: fingerprint_changes(members) for owner, members in groups.items() if owner}
    marked = []
    for change, owner in zip(changes, owners, strict=True):
        marked.append(replace(change, embedded=owner, group=fingerprints[owner]) if owner else change)
    return marked


def _find_owner(change: Change, base: Embedding, revision: Embedding) -> str:
    """Return the embedded type that a change belongs to, or "" if the CRD's author answers for it."""
    old, new = base.copies.get(change.type), revision.copies.get(change.type)
    if change.cause or old is None or new is None:
        return ""
    if not change.field:
        # What is stated beside the outermost type, such as a default, is stated by the author.
        is_kubernetes = new.is_nested
    elif change.rule == "field-removed":
        is_dropped = change.field not in new.original.list_fields(load_tables().releases[-1])
        return new.outermost if change.field in old.original.fields and is_dropped and new.is_certain else ""
    else:
        is_kubernetes = change.field in new.original.fields

    if not is_kubernetes:
        return ""
    is_routine = change.rule in _ROUTINE or change.adjustment == "equivalent"
    if new.is_certain and change.effect == "compatible" and is_routine:
        return new.outermost
    if change.rule not in (_MARKERS if new.is_certain else _IN_ANY_COPY):
        return ""
    markers = _list_gained_markers(new.original, change)
    return new.outermost if any(came_with_update(marker, base, revision) for marker in markers) else ""


def _list_gained_markers(original: KnownType, change: Change) -> list[Marker]:
    """Return the markers of Kubernetes that would each explain a change."""
    kind = _MARKERS[change.rule]
    if kind == "map-type":
        places = [(original.name, change.field), (original.targets.get(change.field, ""), "")]
        return [Marker(*place, kind, "atomic") for place in places if _becomes_atomic(change)]
    value = f"map ({change.revision})" if change.rule == "map-keys-changed" else change.revision
    return [Marker(original.name, change.field, kind, "" if kind == "required" else value)]


def _becomes_atomic(change: Change) -> bool:
    """A stated `granular` was the author's choice."""
    return (change.rule, change.base, change.revision) == ("map-type-changed", "", "atomic")


def _find_atomic_type(change: Change, base: Embedding, revision: Embedding) -> str:
    """Kubernetes makes its selectors and references atomic, and a generator states that at the field that has one."""
    target = revision.copies.get(f"{change.type}.{change.field}")
    if target is None or not _becomes_atomic(change):
        return ""
    marker = Marker(target.original.name, "", "map-type", "atomic")
    return target.outermost if came_with_update(marker, base, revision) else ""
