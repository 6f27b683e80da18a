"""Collect the rules on a whole object that a subtype inherits.

If `Parcel` needs exactly one of `street` and `locker`, so does its subtype `Letter`. Stored models and OpenAPI
documents get no such copies, because they refer to the parent.
"""

import re
from collections.abc import Iterable, Sequence
from functools import reduce

from msgspec.structs import replace

from apiglot.model.api import Definition, Validation
from apiglot.model.inheritance import get_withheld_fields
from apiglot.model.types import Json
from apiglot.model.views.hiding import remove_fields
from apiglot.model.views.narrowing import narrow_parent

_RAW_RULES = frozenset(
    {"not", "allOf", "anyOf", "oneOf", "dependentRequired", "dependentSchemas", "dependencies", "propertyNames"}
)
"""The keywords that mean the same in a subtype. `additionalProperties` does not: it depends on the fields beside it."""
_CONDITION = ("if", "then", "else")


def inherit_object_rules(child: Definition, ancestors: Sequence[Definition], hidden: Iterable[str] = ()) -> Definition:
    """Return a type with the rules of some ancestors after its own, except those that name a withheld field.

    `hidden` has the names of the hidden and internal fields of these types.
    """
    withheld = frozenset(hidden).union(*map(get_withheld_fields, (child, *ancestors)))
    # `extend_type` has copied some rules of `bases` already.
    unwanted = [rule for ancestor in ancestors for rule in ancestor.validations if _names_any(rule, withheld)]
    child = replace(
        child,
        validations=tuple(rule for rule in child.validations if rule not in unwanted),
        required_sets=remove_fields(child, withheld).required_sets,
    )
    return reduce(_add_rules, (_select_rules(ancestor, withheld) for ancestor in ancestors), child)


def _select_rules(parent: Definition, withheld: frozenset[str]) -> Definition:
    rules = [rule for rule in parent.other_rules if _is_inherited(rule)]
    # The model has a rule for each keyword of a condition. Apart, they would mix with those of the subtype's own.
    condition: dict[str, object] = {}
    for rule in parent.other_rules:
        if isinstance(rule.value, dict):
            condition.update((key, rule.value[key]) for key in _CONDITION if key in rule.value)
    if condition:
        rules.append(Json(condition, keep_order=True))
    selected = replace(
        parent,
        other_rules=tuple(rules),
        unions=tuple(union for union in parent.unions if union.discriminator not in withheld),
        validations=tuple(rule for rule in parent.validations if not _names_any(rule, withheld)),
    )
    return narrow_parent(selected, withheld)


def _is_inherited(rule: Json) -> bool:
    """A choice between named types is no such rule: pages show it as alternatives, which can include the subtype."""
    if not isinstance(rule.value, dict) or not rule.value.keys() <= _RAW_RULES:
        return False
    is_choice = "oneOf" in rule.value or "anyOf" in rule.value
    return not (is_choice and '"$ref"' in rule.text)


def _names_any(rule: Validation, fields: frozenset[str]) -> bool:
    text = f"{rule.rule} {rule.message} {rule.message_expression} {rule.field_path}"
    # CEL writes a reserved word as `__namespace__`.
    return any(re.search(rf"(?<!\w)(__)?{_spell_field(name)}(__)?(?!\w)", text) for name in fields)


def _spell_field(name: str) -> str:
    """Return a pattern for a field's name, also as CEL escapes it: `max-age` and `max__dash__age`."""
    return "(__[a-z]+__|__|[-./])".join(map(re.escape, re.split(r"__|[-./]", name)))


def _add_rules(child: Definition, parent: Definition) -> Definition:
    minimums = [owner.min_properties for owner in (child, parent) if owner.min_properties is not None]
    maximums = [owner.max_properties for owner in (child, parent) if owner.max_properties is not None]
    return replace(
        child,
        min_properties=max(minimums, default=None),
        max_properties=min(maximums, default=None),
        preserve_unknown_fields=child.preserve_unknown_fields or parent.preserve_unknown_fields,
        required_sets=tuple(dict.fromkeys(child.required_sets + parent.required_sets)),
        unions=tuple(dict.fromkeys(child.unions + parent.unions)),
        validations=tuple(dict.fromkeys(child.validations + parent.validations)),
        other_rules=tuple(dict.fromkeys(child.other_rules + parent.other_rules)),
    )
