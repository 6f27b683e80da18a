"""Copy the fields of `allOf` parents into their children, so that each type lists all of its fields.

This works on finished definitions. Merging the schemas instead would never end for a type that extends its container.

If Pet has `name` with `maxLength: 50`, and Cat extends Pet with `required: [name]`, Cat gets a required `name` with
that limit. If both declare a field, the tighter limits win.
"""

from __future__ import annotations

from collections.abc import Mapping

from msgspec.structs import asdict, replace

from apiglot.errors import SourceError
from apiglot.model.api import Definition, Field
from apiglot.model.storage.limits import Limits, suggest_limit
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


def inherit_fields(definitions: Mapping[str, Definition], limits: Limits) -> dict[str, Definition]:
    """Return the definitions with their inherited fields. A plain alias of another type stays an alias.

    Raises:
        SourceError: Inheritance copies more fields than `limits.aliases` allows.
    """
    done: dict[str, Definition] = {}
    copied = 0

    def resolve(name: str) -> Definition:
        nonlocal copied
        if name not in done:
            child = definitions[name]
            done[name] = child  # This also ends a cycle.
            parent_names = (child.type.name, *child.bases) if isinstance(child.type, Ref) else child.bases
            parents = [resolve(parent) for parent in parent_names if parent in definitions]
            if parents:
                done[name] = _extend(child, parents)
                copied += len(done[name].fields)
            if copied > limits.aliases:
                raise SourceError(
                    f"allOf copies more than {limits.aliases:,} fields; split the API{suggest_limit('aliases')}"
                )
        return done[name]

    result = dict(definitions)
    for name, definition in definitions.items():
        is_more_than_alias = definition.fields or definition.bases or definition.other_rules
        if is_more_than_alias:
            result[name] = resolve(name)
    return result


def _extend(child: Definition, parents: list[Definition]) -> Definition:
    fields: dict[str, Field] = {}
    required: set[str] = set()
    for owner in (*parents, child):
        for rule in owner.other_rules:
            required.update(_required_names(rule))
        for field in owner.fields:
            fields[field.name] = _refine(fields[field.name], field) if field.name in fields else field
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


def _refine(inherited: Field, declared: Field) -> Field:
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
    # A field has one `pattern`, so the parent's is kept as a raw rule.
    if inherited.pattern and declared.pattern and inherited.pattern != declared.pattern:
        rules = changes.get("other_rules", inherited.other_rules)
        changes["other_rules"] = (*rules, Json({"allOf": [{"pattern": inherited.pattern}]}))
    changes["name"] = copy_origins(declared.name, declared.name, inherited.name)
    return replace(inherited, **changes)
