"""Tell Kubernetes' own changes to the types that a CRD embeds from the changes of the CRD's author.

A generator copies types such as PodSpec into a CRD, so a dependency bump changes them. An author can patch the copy
too. A change therefore counts as Kubernetes' only if Kubernetes has the field, and has it as the result does.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from msgspec.structs import replace

from apiglot.changes.change import Change, fingerprint_changes
from apiglot.changes.verdicts.copies import Copy, find_copies
from apiglot.kubernetes.stages.tables import KnownType, load_tables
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


def mark_embedded_changes(changes: Sequence[Change], base: Api, revision: Api) -> list[Change]:
    """Return the changes. Those that Kubernetes made name the embedded type, and share a fingerprint for each type."""
    if not any(change.gvk and change.type for change in changes):
        return list(changes)
    old, new = find_copies(base), find_copies(revision)
    groups: defaultdict[str, list[Change]] = defaultdict(list)
    owners = []
    for change in changes:
        owner = _find_owner(change, old.get(change.type), new.get(change.type))
        owner = owner or _find_atomic_type(change, new.get(f"{change.type}.{change.field}"))
        groups[owner].append(change)
        owners.append(owner)

    fingerprints = {owner: fingerprint_changes(members) for owner, members in groups.items() if owner}
    marked = []
    for change, owner in zip(changes, owners, strict=True):
        marked.append(replace(change, embedded=owner, group=fingerprints[owner]) if owner else change)
    return marked


def _find_owner(change: Change, old: Copy | None, new: Copy | None) -> str:
    """Return the embedded type that a change belongs to, or "" if the CRD's author answers for it."""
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
    if new.is_certain and change.effect == "compatible":
        return new.outermost
    is_from_go = change.rule in (_MARKERS if new.is_certain else _IN_ANY_COPY)
    return new.outermost if is_from_go and _has_marker(new.original, change) else ""


def _has_marker(original: KnownType, change: Change) -> bool:
    """Return whether Kubernetes' type states what a copy states after a change."""
    markers, marker = load_tables().markers, _MARKERS[change.rule]
    if marker == "map-type":
        places = [(original.name, change.field), (original.targets.get(change.field, ""), "")]
        is_atomic = any((*place, marker, "atomic") in markers for place in places)
        return is_atomic == (change.revision == "atomic")
    value = f"map ({change.revision})" if change.rule == "map-keys-changed" else change.revision
    return (original.name, change.field, marker, "" if marker == "required" else value) in markers


def _find_atomic_type(change: Change, target: Copy | None) -> str:
    """Kubernetes makes its selectors and references atomic, and a generator states that at the field that has one."""
    if target is None or (change.rule, change.revision) != ("map-type-changed", "atomic"):
        return ""
    # The markers decide inside a copy, but they do not describe the type that this one replaced.
    has_predecessor = target.original.lifetime.first_at_path < target.original.lifetime.first
    if target.is_nested and not has_predecessor:
        return ""
    return target.outermost if target.original.name.endswith(("Reference", "Selector")) else ""
