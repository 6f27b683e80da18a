"""Copy the fields of parent types into their children, so that each type lists all of its fields.

If Pet has `name` with `maxLength: 50`, and Cat extends Pet with `required: [name]`, Cat gets a required `name` with
that limit. If both declare a field, the tighter limits win.

An import stores the copies. A hand-written subtype gets them when it is rendered; see views/handwritten.py.
schema/refinements.py removes the values that the combined keys exclude, and changes/schemas/inherited.py compares the
result.
"""

from collections.abc import Callable, Mapping

from msgspec.structs import asdict, replace

from apiglot.model.api import Definition, Field
from apiglot.model.types import AnyType, Json, Ref
from apiglot.text.origins import copy_origins

_UNSPECIFIED = asdict(Field(name="", type=AnyType()))
_CUMULATIVE = ("validations", "unions", "required_sets", "other_rules")
_TIGHTEST = {
    "min_length": max,
    "min_items": max,
    "min_properties": max,
    "max_length": min,
    "max_items": min,
    "max_properties": min,
}
LIMITS = ("minimum", "maximum", "multiple_of", *_TIGHTEST)
"""The numeric constraints that a subtype can only tighten."""

Refine = Callable[[Field, Field], Field]
"""Combines an inherited field with a later declaration of it."""


class NarrowedType(Definition, frozen=True, kw_only=True):
    """A subtype that has lost fields to `hide` or `internal`. Only views have this record, so no file can state it."""

    withheld_fields: frozenset[str] = frozenset()
    """The fields that its ancestors still publish. Code that follows its `type` or `bases` must leave them out."""


def get_withheld_fields(schema: object) -> frozenset[str]:
    """Return the names of the fields that a type must not get from its ancestors."""
    return schema.withheld_fields if isinstance(schema, NarrowedType) else frozenset()


def list_parents(child: Definition) -> tuple[str, ...]:
    """Return the names of the types that a type directly extends or stands for."""
    return (child.type.name, *child.bases) if isinstance(child.type, Ref) else child.bases


def list_ancestors(definition: Definition, definitions: Mapping[str, Definition]) -> list[Definition]:
    """Return the types that a type extends or stands for, the nearest first."""
    family = [definition]
    seen = {definition.name}
    for child in family:  # The list grows during the loop.
        for name in list_parents(child):
            if name in definitions and name not in seen:
                seen.add(name)
                family.append(definitions[name])
    return family[1:]


def collect_field_names(definition: Definition, definitions: Mapping[str, Definition]) -> set[str]:
    """Return the names of the fields that a type lists or inherits."""
    owners = (definition, *list_ancestors(definition, definitions))
    return {field.name for owner in owners for field in owner.documented_fields}


def is_subtype(definition: Definition) -> bool:
    """Return whether a type extends another one, and is not just another name for it."""
    adds_something = definition.fields or definition.bases or definition.other_rules
    return bool(list_parents(definition)) and (bool(adds_something) or isinstance(definition, NarrowedType))


def resolve_inheritance(
    definitions: Mapping[str, Definition], extend: Callable[[Definition, list[Definition]], Definition]
) -> dict[str, Definition]:
    """Return the definitions after `extend` has combined each subtype with its parents. An alias stays an alias."""
    done: dict[str, Definition] = {}

    def resolve(name: str) -> Definition:
        if name not in done:
            child = definitions[name]
            done[name] = child  # This also ends a cycle.
            if parents := [resolve(parent) for parent in list_parents(child) if parent in definitions]:
                done[name] = extend(child, parents)
        return done[name]

    return {name: resolve(name) if is_subtype(definition) else definition for name, definition in definitions.items()}


def extend_type(child: Definition, parents: list[Definition], refine: Refine | None = None) -> Definition:
    """Return a type with the fields of its parents, which must have their own inherited fields already."""
    refine = refine or combine_fields
    fields: dict[str, Field] = {}
    required: set[str] = set()
    for owner in (*parents, child):
        for rule in owner.other_rules:
            required.update(_required_names(rule))
        for field in owner.fields:
            fields[field.name] = refine(fields[field.name], field) if field.name in fields else field
    rules = [rule for rule in child.other_rules if not _required_names(rule)]
    if unlisted := sorted(required - fields.keys()):
        rules.append(Json({"required": unlisted}))
    patterns = {field.name: field for owner in (*parents, child) for field in owner.pattern_fields}
    # Readers of the model follow `type`, but not `bases`, to find rules.
    required_sets = child.required_sets
    validations = child.validations
    for parent in parents:
        if parent.name in child.bases:
            required_sets += parent.required_sets
            validations += parent.validations
    return replace(
        child,
        fields=tuple(replace(field, required=field.required or name in required) for name, field in fields.items()),
        pattern_fields=tuple(patterns.values()),
        other_rules=tuple(rules),
        required_sets=tuple(dict.fromkeys(required_sets)),
        validations=tuple(dict.fromkeys(validations)),
    )


def _required_names(rule: Json) -> list[str]:
    """Return the names in a raw `required` rule, which is how a type requires a field that it does not declare."""
    match rule.value:
        case {"required": list(names), **rest} if not rest:
            return list(map(str, names))
    return []


def combine_fields(inherited: Field, declared: Field) -> Field:
    """Combine two declarations of a field. A value has to satisfy both."""
    base = asdict(inherited)
    changes = {key: value for key, value in asdict(declared).items() if value != _UNSPECIFIED[key]}
    for key in _CUMULATIVE:
        if key in changes:
            changes[key] = tuple(dict.fromkeys(base[key] + changes[key]))
    for key, pick_tighter in _TIGHTEST.items():
        if key in changes and base[key] is not None:
            changes[key] = pick_tighter(base[key], changes[key])
    for bound, sign in (("minimum", 1), ("maximum", -1)):
        flag = f"exclusive_{bound}"
        if bound in changes and base[bound] is not None:
            # The sign lets `max` pick the tighter of either bound. At the same number, an exclusive one wins.
            parent_limit = (sign * base[bound], base[flag])
            child_limit = (sign * changes[bound], changes.get(flag, False))
            number, is_exclusive = max(parent_limit, child_limit)
            changes[bound] = sign * number
            changes[flag] = is_exclusive
    if shared := tuple(value for value in declared.enum if value in inherited.enum):
        changes["enum"] = shared
    if inherited.meanings and not declared.meanings:  # Mere names of values must not replace their descriptions.
        changes.pop("values", None)
    # A field has one `pattern`, so the parent's is kept as a raw rule.
    if inherited.pattern and declared.pattern and inherited.pattern != declared.pattern:
        rules = changes.get("other_rules", inherited.other_rules)
        changes["other_rules"] = (*rules, Json({"allOf": [{"pattern": inherited.pattern}]}))
    changes["name"] = copy_origins(declared.name, declared.name, inherited.name)
    return replace(inherited, **changes)
