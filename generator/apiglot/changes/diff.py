"""What differs between two models: the entry point of the comparison.

In: base and revision. Out: changes, sorted. Pure; `find_changes(a, a)` is empty, and `find_changes(b, a)` is `find_changes(a, b)` with
each rule's mirror. What another change brought with it (the types and operations of a removed kind, the types that only
a removed field led to) is hidden and names its cause, so that a report shows each cause once.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

import msgspec

from apiglot.changes.change import Change, change_order
from apiglot.changes.facts import definition_changes
from apiglot.changes.models import Index, ModelPair, Side, group_version
from apiglot.changes.operations import operation_changes
from apiglot.changes.resources import explained, kind_changes
from apiglot.model.api import Api
from apiglot.model.order import reached
from apiglot.model.types import parse_type, refs

_KIND_RULES = {
    "removed": ("kind-removed", "version-removed", "version-unserved"),
    "added": ("kind-added", "version-added", "version-served"),
}
_FIELD_RULES = ("type-changed", "body-removed", "body-added", "field-removed", "field-added")


def find_changes(base: Api, revision: Api) -> Iterator[Change]:
    """Every difference between two models, in the order of `change_order`."""
    if base == revision:
        return
    models = ModelPair(base, revision)
    found = [*kind_changes(models), *_definition_changes(models), *operation_changes(models)]
    yield from sorted(with_causes(found, models), key=change_order)


def _definition_changes(models: ModelPair) -> Iterator[Change]:
    for verb, index, other in models.sides:
        for name in sorted(index.definitions.keys() - other.definitions.keys()):
            yield models.definition_place(name).change(f"definition-{verb}")
    for name in sorted(models.base.definitions.keys() & models.revision.definitions.keys()):
        yield from definition_changes(models.base.definitions[name], models.revision.definitions[name], models)


def with_causes(changes: Iterable[Change], models: ModelPair) -> Iterator[Change]:
    """The changes, those hidden that another one explains."""
    found = sorted(changes, key=change_order)
    causes: dict[tuple[str, str], Change] = {}
    for side in models.sides:
        causes |= _causes(found, side)
    for change in found:
        what = change.type if change.rule.startswith("definition-") else change.base or change.revision
        what = change.path if change.rule.startswith("operation-") else what
        cause = causes.get((change.rule, what))
        yield explained(change, cause) if cause else change
        if cause and cause.rule == "field-removed":
            yield from _fields_within(change, cause, models.base)
        if cause and cause.rule == "field-added":
            yield from _fields_within(change, cause, models.revision)


def _fields_within(change: Change, cause: Change, index: Index) -> Iterator[Change]:
    """The fields of a type that was written at the place of the field that led to it, as custom resources do."""
    if not f"{change.type}.".startswith(f"{cause.path}."):
        return
    for field in index.definitions[change.type].fields:
        found = msgspec.structs.replace(
            change,
            rule=cause.rule,
            field=field.name,
            path=f"{change.path}.{field.name}",
            label=f"{change.label}.{field.name}",
            base=str(field.type) if cause.base else "",
            revision=str(field.type) if cause.revision else "",
        )
        yield explained(found, cause)


def _causes(found: list[Change], side: Side) -> dict[tuple[str, str], Change]:
    """Rule, and the type, operation or GVK -> the change that explains it; for what only one model has."""
    verb, index, other = side
    kinds = [change for change in found if change.rule in _KIND_RULES[verb]]
    gone = {name: index.definitions[name] for name in sorted(index.definitions.keys() - other.definitions.keys())}
    seeds = [(change, _kind_seeds(change, index)) for change in kinds]
    seeds += [(change, _operand_refs(change, verb)) for change in found]
    causes: dict[tuple[str, str], Change] = {}
    for change, names in seeds:
        heads = gone.keys() & set(names)
        for name in (*heads, *reached(heads, gone, set(heads))):
            causes.setdefault((f"definition-{verb}", name), change)
    for change in kinds:
        if change.gvk:
            for operation in index.resources[change.gvk].operations:
                causes.setdefault((f"operation-{verb}", operation.request), change)
    return causes | _version_causes(kinds, side)


def _kind_seeds(change: Change, index: Index) -> Iterator[str]:
    """The types that a kind's page holds, and those that its operations take and give."""
    if change.gvk:
        resource = index.resources[change.gvk]
        yield from (definition.name for definition in resource.definitions)
        for operation in resource.operations:
            yield from operation.used_types()


def _operand_refs(change: Change, verb: str) -> Iterator[str]:
    """The types that the operand of a field's or a body's change leads to."""
    operand = change.base if verb == "removed" else change.revision
    if change.rule in _FIELD_RULES and operand:
        yield from refs(parse_type(operand))


def _version_causes(kinds: list[Change], side: Side) -> dict[tuple[str, str], Change]:
    """The discovery operations and the registrations of shared types that go with a whole group version."""
    verb, index, other = side
    others = {(gvk.group, gvk.version) for gvk in other.resources}
    versions: dict[tuple[str, str], Change] = {}
    groups: dict[str, Change] = {}  # by the path that lists the versions of a group, and goes with the last of them
    for change in kinds:
        if change.gvk and (change.gvk.group, change.gvk.version) not in others:
            versions.setdefault((change.gvk.group, change.gvk.version), change)
            if change.gvk.group not in {group for group, _ in others}:
                groups.setdefault(f"/apis/{change.gvk.group}", change)
    causes: dict[tuple[str, str], Change] = {}
    for operation in index.discovery:
        if cause := versions.get(group_version(operation)) or groups.get(operation.path.rstrip("/")):
            causes[f"operation-{verb}", operation.request] = cause
    for definition in index.definitions.values():
        for gvk in definition.kinds:
            if cause := versions.get((gvk.group, gvk.version)):
                causes[f"gvk-{verb}", str(gvk)] = cause
    return causes


changes = find_changes  # TEMP-ALIAS
