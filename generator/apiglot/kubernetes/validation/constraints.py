"""Check one value against the OpenAPI keywords of its schema, without descending into it."""

import json
import math
import re
from collections.abc import Iterator
from fractions import Fraction
from typing import Any

from msgspec import UNSET

from apiglot.kubernetes.schema import QUANTITY, Schema
from apiglot.kubernetes.validation.problem import Problem
from apiglot.kubernetes.validation.raw_schemas import check_name_rules, check_raw_schema
from apiglot.model.api import Keywords, RequiredSet
from apiglot.model.types import Array, IntOrString, Json, Map, Object, Scalar
from apiglot.schema.cel_support import find_library_fault
from apiglot.schema.formats import matches_format, parse_quantity
from apiglot.schema.patterns import Matcher, load_re2

_OPTIONAL_FORMATS = frozenset({"int32", "k8s-long-name", "k8s-short-name"})
"""Kubernetes 1.34 does not enforce these in custom resources. Later versions may."""
_JSON_TYPES = {bool: "boolean", int: "integer", float: "number", str: "string", list: "array", dict: "object"}


def check_type(schema: Schema, value: Any) -> Problem | None:
    """Return the problem if a value has the wrong JSON type."""
    allowed = _allowed_types(schema)
    actual = "integer" if isinstance(value, float) and value.is_integer() else _JSON_TYPES.get(type(value))
    allows_any_type = not allowed
    counts_as_number = actual == "integer" and "number" in allowed
    if allows_any_type or actual in allowed or counts_as_number:
        return None
    shown = "null" if value is None else repr(value)
    return Problem(keyword="type", message=f"{shown} is not of type {' or '.join(map(repr, allowed))}")


def _allowed_types(schema: Schema) -> tuple[str, ...]:
    match schema.type:
        case Scalar(name):
            return ("string", "number") if QUANTITY in schema.names else (name,)
        case IntOrString():
            return ("integer", "string")
        case Array():
            return ("array",)
        case Map() | Object():
            return ("object",)
    return ()


def check_constraints(schema: Schema, value: Any) -> Iterator[Problem]:
    """Yield the problems of a value that has the right type. Their paths are relative to the value."""
    yield from _check_format(schema, value)
    if isinstance(value, dict):
        for name, field in schema.fields.items():
            if field.required and name not in value:
                yield Problem(keyword="required", message=f"{name!r} is a required property", missing=(name,))
    # Built-in kinds declare list keys for merging, but many accept duplicates, as in a container's `env`.
    if isinstance(value, list) and schema.list_type in {"set", "map"} and not schema.built_in:
        yield from _check_unique(list(map(schema.item_key, value)), "x-kubernetes-list-type")
    for keywords in schema.layers:
        # Go cannot tell an empty string from an unset field.
        if keywords.enum and not (schema.built_in and value == ""):
            yield from _check_enum(keywords, value)
        yield from _check_bounds(keywords, value, schema.matcher)
        for rule in keywords.other_rules:
            yield from check_raw_schema(rule, value, schema.matcher)
            yield from check_name_rules(rule, value)


def same_value(left: Any, right: Any) -> bool:
    """Compare JSON values: 1 equals 1.0, but not true."""
    return right is not UNSET and left == right and isinstance(left, bool) == isinstance(right, bool)


def _check_enum(keywords: Keywords, value: Any) -> Iterator[Problem]:
    # The diff validates many manifests against one enum, which can have thousands of values. For speed, they are
    # parsed in one call, and `==` picks the few that need the stricter `same_value`.
    allowed = json.loads(f"[{','.join([member.text for member in keywords.enum])}]")
    if not any(same_value(value, member) for member in allowed if member == value):
        yield Problem(keyword="enum", message=f"{value!r} is not one of {allowed!r}")


def _check_format(schema: Schema, value: Any) -> Iterator[Problem]:
    name, is_valid = _test_format(schema, value)
    if is_valid:
        return
    if name in _OPTIONAL_FORMATS and not schema.built_in:
        message = f"{value!r} is not a valid {name}, but not every Kubernetes version enforces this format"
        yield Problem(keyword="format", rule=name, message=message, unchecked=True)
    elif is_valid is None:
        yield Problem(keyword="format", rule=name, message=f"the format {name} was not checked", unchecked=True)
    else:
        yield Problem(keyword="format", rule=name, message=f"{value!r} is not a valid {name}")


def _test_format(schema: Schema, value: Any) -> tuple[str, bool | None]:
    """Return the format that applies to a value, and whether the value has it; None if that is not certain."""
    name = schema.type.format if isinstance(schema.type, Scalar) else ""
    if isinstance(value, str):
        if QUANTITY in schema.names:
            return "quantity", parse_quantity(value.strip()) is not None
        if schema.built_in and name == "byte":
            # Go's decoder skips line breaks and accepts an empty string.
            return name, not value or matches_format(name, re.sub(r"[\r\n]", "", value))
        if name:
            return name, matches_format(name, value)
    elif isinstance(schema.type, Scalar) and schema.type.type == "integer" and name in {"", "int32", "int64"}:
        limit = 2**31 if name == "int32" else 2**63
        return name or "int64", -limit <= value < limit
    return name, True


def _check_bounds(keywords: Keywords, value: Any, matcher: Matcher) -> Iterator[Problem]:
    match value:
        case str():
            yield from _check_size(len(value), keywords.min_length, keywords.max_length, "Length", "characters")
            if keywords.pattern:
                yield from _check_pattern(keywords.pattern, value, matcher)
        case list():
            yield from _check_size(len(value), keywords.min_items, keywords.max_items, "Items", "items")
            if keywords.unique_items:
                yield from _check_unique(value, "uniqueItems")
        case dict():
            low, high = keywords.min_properties, keywords.max_properties
            yield from _check_size(len(value), low, high, "Properties", "properties")
            for choice in keywords.required_sets:
                yield from _check_required_set(choice, value)
        case int() | float() if not isinstance(value, bool):
            yield from _check_number(keywords, value)


def _check_pattern(pattern: str, text: str, matcher: Matcher) -> Iterator[Problem]:
    result = matcher(pattern, text)
    if result is None:
        reason = "it is not valid RE2"
        if not load_re2() and find_library_fault():
            reason = find_library_fault()
        message = f"the pattern {pattern} was not checked: {reason}"
        yield Problem(keyword="pattern", rule=pattern, message=message, unchecked=True)
    elif not result:
        yield Problem(keyword="pattern", rule=pattern, message=f"{text!r} does not match {pattern}")


def _check_size(size: int, low: int | None, high: int | None, keyword: str, unit: str) -> Iterator[Problem]:
    if low is not None and size < low:
        yield Problem(keyword=f"min{keyword}", message=f"too few {unit}: {size}, the minimum is {low}")
    if high is not None and size > high:
        yield Problem(keyword=f"max{keyword}", message=f"too many {unit}: {size}, the maximum is {high}")


def _check_number(keywords: Keywords, value: float) -> Iterator[Problem]:
    low, high, step = keywords.minimum, keywords.maximum, keywords.multiple_of
    if low is not None and (value < low or (keywords.exclusive_minimum and value == low)):
        relation = "greater than" if keywords.exclusive_minimum else "at least"
        yield Problem(keyword="minimum", message=f"{value} must be {relation} {low}")
    if high is not None and (value > high or (keywords.exclusive_maximum and value == high)):
        relation = "less than" if keywords.exclusive_maximum else "at most"
        yield Problem(keyword="maximum", message=f"{value} must be {relation} {high}")
    # As floats, 0.3 is not a multiple of 0.1. Fractions are exact, but cannot hold infinity.
    can_divide = step and abs(value) < math.inf and abs(step) < math.inf
    if can_divide and Fraction(str(value)) % Fraction(str(step)):
        yield Problem(keyword="multipleOf", message=f"{value} is not a multiple of {step}")


def _check_unique(keys: list[Any], keyword: str) -> Iterator[Problem]:
    seen = set()
    for index, key in enumerate(map(Json, keys)):
        if key in seen:
            yield Problem(path=(index,), keyword=keyword, message=f"duplicate value {key}")
        seen.add(key)


def _check_required_set(choice: RequiredSet, value: dict[str, Any]) -> Iterator[Problem]:
    present_members = [member for member in choice.members if set(member) <= value.keys()]
    count = len(present_members)
    valid, keyword, message = {
        "exactly-one": (count == 1, "oneOf", "exactly one of {} has to be set"),
        "at-least-one": (count >= 1, "anyOf", "at least one of {} has to be set"),
        "at-most-one": (count <= 1, "not", "at most one of {} may be set"),
        "none": (count == 0, "not", "none of {} may be set"),
    }[choice.rule]
    if not valid:
        members = ", ".join(" + ".join(member) for member in choice.members)
        yield Problem(keyword=keyword, message=message.format(members))
