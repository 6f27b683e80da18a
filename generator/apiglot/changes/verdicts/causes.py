"""Hide changes that follow from another one, such as the types and operations of a removed kind.

Removing the kind Lamp also removes the type LampSpec and the operation that lists lamps. Reports show only
`kind-removed`. The others are found in a table of causes, by a key such as `("definition-removed", "v1.LampSpec")`.
"""

from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.changes.change import Change, change_order
from apiglot.changes.models import ComparisonHalf, Index, ModelPair, parse_group_version
from apiglot.model.order import claim_reachable
from apiglot.model.types import iter_references, parse_type

_KIND_RULES = {
    "removed": ("kind-removed", "version-removed", "version-unserved"),
    "added": ("kind-added", "version-added", "version-served"),
}
_FIELD_RULES = ("type-changed", "body-removed", "body-added", "field-removed", "field-added")

_Causes = dict[tuple[str, str], Change]
"""The cause of each implied change, by the implied change's rule and subject."""


def hide_as_implied(change: Change, cause: Change) -> Change:
    """Hide a change that follows from another one."""
    return replace(change, level="hidden", cause=cause.fingerprint)


def hide_implied_changes(changes: Iterable[Change], models: ModelPair) -> Iterator[Change]:
    """Yield all changes. Implied ones are hidden and carry the fingerprint of their cause."""
    ordered = sorted(changes, key=change_order)
    causes: _Causes = {}
    for side in models.sides:
        kind_changes = [change for change in ordered if change.rule in _KIND_RULES[side.verb]]
        causes |= _find_causes_of_types(kind_changes, ordered, side)
        causes |= _find_causes_of_operations(kind_changes, side)
        causes |= _find_causes_by_group_version(kind_changes, side)
    for change in ordered:
        cause = causes.get((change.rule, _get_subject(change)))
        yield hide_as_implied(change, cause) if cause else change
        if cause and cause.rule == "field-removed":
            yield from _iter_nested_fields(change, cause, models.base)
        if cause and cause.rule == "field-added":
            yield from _iter_nested_fields(change, cause, models.revision)


def _get_subject(change: Change) -> str:
    """Return the type, the operation or else the value, such as a GVK, that a change adds or removes."""
    if change.rule.startswith("definition-"):
        return change.type
    if change.rule.startswith("operation-"):
        return change.path
    return change.base or change.revision


def _iter_nested_fields(change: Change, cause: Change, index: Index) -> Iterator[Change]:
    """Yield a hidden change for each field of an inline object that was added or removed as a whole."""
    # An inline object is named after its field: `Lamp.spec.shade`.
    is_inline = change.type == cause.path or change.type.startswith(f"{cause.path}.")
    if not is_inline:
        return
    for field in index.definitions[change.type].fields:
        field_change = replace(
            change,
            rule=cause.rule,
            field=field.name,
            path=f"{change.path}.{field.name}",
            label=f"{change.label}.{field.name}",
            base=str(field.type) if cause.base else "",
            revision=str(field.type) if cause.revision else "",
        )
        yield hide_as_implied(field_change, cause)


def _find_causes_of_types(kind_changes: list[Change], changes: list[Change], side: ComparisonHalf) -> _Causes:
    """A type that only one model has follows from the first kind or field that leads to it through such types."""
    verb, index, other = side
    unmatched = {name: index.definitions[name] for name in sorted(index.definitions.keys() - other.definitions.keys())}
    used_types = [(change, _iter_kind_types(change, index)) for change in kind_changes]
    used_types += [(change, _iter_field_types(change, verb)) for change in changes]
    causes: _Causes = {}
    for change, names in used_types:
        direct = unmatched.keys() & set(names)
        nested = claim_reachable(direct, unmatched, set(direct))
        for name in (*direct, *nested):
            causes.setdefault((f"definition-{verb}", name), change)
    return causes


def _find_causes_of_operations(kind_changes: list[Change], side: ComparisonHalf) -> _Causes:
    causes: _Causes = {}
    for change in kind_changes:
        if change.gvk:
            for operation in side.model.resources[change.gvk].operations:
                causes.setdefault((f"operation-{side.verb}", operation.request), change)
    return causes


def _iter_kind_types(change: Change, index: Index) -> Iterator[str]:
    """Yield the types on a kind's page and those that its operations use."""
    if change.gvk:
        resource = index.resources[change.gvk]
        yield from (definition.name for definition in resource.definitions)
        for operation in resource.operations:
            yield from operation.used_types()


def _iter_field_types(change: Change, verb: str) -> Iterator[str]:
    """Yield the types that a changed field or body refers to."""
    operand = change.base if verb == "removed" else change.revision
    if change.rule in _FIELD_RULES and operand:
        yield from iter_references(parse_type(operand))


def _find_causes_by_group_version(kind_changes: list[Change], side: ComparisonHalf) -> _Causes:
    """Find the discovery operations and type registrations that come or go with a group version."""
    verb, index, other = side
    other_versions = {(gvk.group, gvk.version) for gvk in other.resources}
    other_groups = {gvk.group for gvk in other.resources}
    # The first change of each group version, and of each group, that the other model lacks.
    by_version: dict[tuple[str, str], Change] = {}
    by_group_path: dict[str, Change] = {}
    for change in kind_changes:
        if change.gvk and (change.gvk.group, change.gvk.version) not in other_versions:
            by_version.setdefault((change.gvk.group, change.gvk.version), change)
            if change.gvk.group not in other_groups:
                by_group_path.setdefault(f"/apis/{change.gvk.group}", change)

    causes: _Causes = {}
    for operation in index.standalone_operations:
        cause = by_version.get(parse_group_version(operation)) or by_group_path.get(operation.path.rstrip("/"))
        if cause:
            causes[f"operation-{verb}", operation.request] = cause
    for definition in index.definitions.values():
        for gvk in definition.kinds:
            if cause := by_version.get((gvk.group, gvk.version)):
                causes[f"gvk-{verb}", str(gvk)] = cause
    return causes
