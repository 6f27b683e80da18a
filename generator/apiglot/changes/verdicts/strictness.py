"""Prove that one raw JSON Schema accepts nothing that another refuses. "Not proven" does not mean the opposite.

This is a subtype check, keyword by keyword. `{"type": "integer", "maximum": 5}` is stricter than `{"type": "number"}`,
because it guarantees each keyword of the latter. As in JSON Schema, `True` accepts everything and `False` nothing.
"""

from itertools import zip_longest
from typing import Any

from apiglot.changes.schemas.nodes import SchemaNode

_TEXTS = frozenset({"description", "title", "example", "examples", "default", "deprecated", "$comment"})
_NEEDS_EQUAL = {
    "then": ("if",),
    "else": ("if",),
    "minContains": ("contains",),
    "maxContains": ("contains",),
    "minimum": ("exclusiveMinimum",),
    "maximum": ("exclusiveMaximum",),
}
"""The siblings that must be the same for a keyword to be comparable."""
_COVERED_BY = {"items": ("prefixItems",), "additionalProperties": ("properties", "patternProperties")}
"""The siblings that exempt some items or properties from a keyword."""
_SUBSCHEMAS = frozenset({"items", "additionalProperties", "propertyNames", "then", "else"})


def is_implied(rule: Any, node: SchemaNode) -> bool:
    """Return whether the raw rules of a schema guarantee another rule."""
    accepts_everything = is_stricter(True, rule)
    return accepts_everything or any(is_stricter(existing.value, rule) for existing in node.keywords.other_rules)


def is_stricter(first: Any, second: Any) -> bool:
    """Return whether the first schema certainly accepts nothing that the second refuses."""
    if first is False or second is True:
        return True
    first = {} if first is True else first
    if not (isinstance(first, dict) and isinstance(second, dict)):
        return bool(first == second)
    first, second = _spell_const_as_enum(first), _spell_const_as_enum(second)
    second_refuses_null = "type" in second and not second.get("nullable")
    if first.get("nullable") and second_refuses_null:
        return False
    return all(_is_guaranteed(key, value, first, second) for key, value in second.items())


def _spell_const_as_enum(schema: dict[str, Any]) -> dict[str, Any]:
    if "const" not in schema or "enum" in schema:
        return schema
    return {key: value for key, value in schema.items() if key != "const"} | {"enum": [schema["const"]]}


def _is_guaranteed(key: str, value: Any, first: dict[str, Any], second: dict[str, Any]) -> bool:
    """Return whether `first` guarantees one keyword of `second`."""
    allows_anything = key in _SUBSCHEMAS and is_stricter(True, value)
    if allows_anything or key in _TEXTS or key == "nullable":  # `is_stricter` has compared `nullable`.
        return True
    if key not in first:
        return False
    for sibling in _NEEDS_EQUAL.get(key, ()):
        if first.get(sibling) != second.get(sibling):
            return False
    for sibling in _COVERED_BY.get(key, ()):
        if _list_covered(first.get(sibling)) != _list_covered(second.get(sibling)):
            return False
    if key in _SUBSCHEMAS:
        return is_stricter(first[key], value)
    return bool(first[key] == value) or _is_stricter_keyword(key, first[key], value)


def _list_covered(value: Any) -> set[Any]:
    """Return the keys of `properties` or `patternProperties`, or the indexes of `prefixItems`."""
    if isinstance(value, dict):
        return set(value)
    if isinstance(value, list):
        return set(range(len(value)))
    return set()


def _is_stricter_keyword(key: str, first: Any, second: Any) -> bool:
    """Return whether one value of a keyword accepts nothing that another value of it refuses."""
    result = False
    match key, first, second:
        case "enum", list(), list():
            result = all(value in second for value in first)
        case "type", str() | list(), str() | list():
            result = _list_types(first) <= _list_types(second)
        case "anyOf", list(), list():
            # Each alternative must fit into some alternative of the second schema.
            result = all(any(is_stricter(option, other) for other in second) for option in first)
        case "allOf" | "required", list(), list():
            # Each demand of the second schema must follow from one of the first.
            result = all(any(is_stricter(given, demand) for given in first) for demand in second)
        case "prefixItems", list(), list():
            result = all(is_stricter(given, demand) for given, demand in zip_longest(first, second, fillvalue=True))
        case "dependentRequired", dict(), dict():
            result = all(_is_stricter_keyword("required", first.get(name, []), second[name]) for name in second)
        case "properties" | "patternProperties" | "dependentSchemas", dict(), dict():
            result = all(is_stricter(first.get(name, True), second[name]) for name in second)
        case "not", _, _:
            result = is_stricter(second, first)
        case _, int() | float(), int() | float() if key.startswith(("min", "max")):
            result = first >= second if key.startswith("min") else first <= second
    return result


def _list_types(stated: str | list[Any]) -> set[str]:
    names = {stated} if isinstance(stated, str) else set(map(str, stated))
    if "number" in names:
        names.add("integer")
    return names
