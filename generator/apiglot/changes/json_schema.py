"""Turn a REST schema back into JSON Schema, and validate values with it.

In the result, a `$ref` is the `Node` that it refers to, so nothing is ever fetched and recursive types stay finite.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache, lru_cache
from typing import Any

from apiglot.changes.nodes import Node
from apiglot.kubernetes.formats import matches_format
from apiglot.kubernetes.patterns import matches
from apiglot.model.api import RequiredSet
from apiglot.model.types import Array, IntOrString, Json, Map, Object, OneOf, Ref, Scalar

JsonSchema = dict[str, Any]

SIBLINGS = (
    frozenset({"if", "then", "else"}),
    frozenset({"prefixItems", "items"}),
    frozenset({"patternProperties", "additionalProperties"}),
    frozenset({"contains", "minContains", "maxContains"}),
)
"""Keywords whose meaning depends on each other."""
_LIMITS = {
    "multiple_of": "multipleOf", "pattern": "pattern", "min_length": "minLength", "max_length": "maxLength",
    "min_items": "minItems", "max_items": "maxItems", "min_properties": "minProperties",
    "max_properties": "maxProperties",
}  # fmt: skip
_UNSUPPORTED = ('"$schema":', '"$dynamicRef":', '"unevaluatedProperties":', '"unevaluatedItems":')


class UndecidedError(Exception):
    """A schema cannot be evaluated."""


@lru_cache(maxsize=1024)
def convert_node(node: Node) -> JsonSchema:
    """Return the JSON Schema of a value. Raises UndecidedError if one of its raw rules is unsupported."""
    schema = _convert_type(node) | _convert_limits(node)
    combined = list(map(_convert_required_set, node.facts.required_sets))
    for rule in (convert_rule(each, node) for each in node.facts.other_rules):
        if isinstance(rule, dict) and schema.keys().isdisjoint(rule) and "allOf" not in rule:
            schema |= rule
        else:
            combined.append(rule)
    return schema | ({"allOf": combined} if combined else {})


def _convert_type(node: Node) -> JsonSchema:
    schema: JsonSchema = {}
    match node.type:
        case Scalar(name, format_):
            schema = {"type": [name], "format": format_}
        case IntOrString():
            schema = {"type": ["integer", "string"]}
        case Array():
            has_own_items = any(each.text.startswith('{"items":') for each in node.facts.other_rules)
            schema = {"type": ["array"]} | ({} if has_own_items else {"items": {"$ref": node.item}})
        case Map():
            schema = {"type": ["object"], "additionalProperties": {"$ref": node.item}}
        case Object():
            schema = {"type": ["object"]}
        case OneOf(options):
            schema = {"anyOf": [{"$ref": Node(each, None, node.definitions)} for each in options]}
    if node.facts.nullable:
        schema.get("type", []).append("null")
        schema.get("anyOf", []).append({"type": "null"})
    if node.fields:
        schema["properties"] = {name: {"$ref": node.get_child(name)} for name in node.fields}
        schema["required"] = [name for name, field in node.fields.items() if field.required]
    return schema


def _convert_limits(node: Node) -> JsonSchema:
    facts = node.facts
    schema = {keyword: getattr(facts, name) for name, keyword in _LIMITS.items()}
    schema["exclusiveMinimum" if facts.exclusive_minimum else "minimum"] = facts.minimum
    schema["exclusiveMaximum" if facts.exclusive_maximum else "maximum"] = facts.maximum
    schema["uniqueItems"] = facts.unique_items or None
    schema["enum"] = [each.value for each in facts.enum] or None
    return {keyword: value for keyword, value in schema.items() if value is not None}


def _convert_required_set(choice: RequiredSet) -> JsonSchema:
    members = [{"required": list(member)} for member in choice.members]
    none = {"not": {"anyOf": members}}
    forms: dict[str, JsonSchema] = {
        "exactly-one": {"oneOf": members},
        "at-least-one": {"anyOf": members},
        "at-most-one": {"oneOf": [*members, none]},
    }
    return forms.get(choice.rule, none)


def convert_rule(rule: Json, node: Node) -> Any:
    """Return one of a node's raw rules with its references resolved. Raises UndecidedError if it is unsupported."""
    if any(keyword in rule.text for keyword in _UNSUPPORTED) or not _is_valid_schema(rule):
        raise UndecidedError
    return _resolve_references(rule.value, node)


def _resolve_references(value: Any, node: Node) -> Any:
    if isinstance(value, list):
        return [_resolve_references(each, node) for each in value]
    if not isinstance(value, dict):
        return value
    result = {key: _resolve_references(each, node) for key, each in value.items()}
    if isinstance(reference := value.get("$ref"), str):
        if (name := reference.rpartition("/")[2]) not in node.definitions:
            raise UndecidedError
        result["$ref"] = Node(Ref(name), None, node.definitions)
    if value.get("nullable") is True and isinstance(value.get("type"), str):
        result["type"] = [value["type"], "null"]
    return result


@lru_cache(maxsize=1024)
def _is_valid_schema(rule: Json) -> bool:
    from jsonschema import Draft202012Validator  # noqa: PLC0415 - slow to import, and few comparisons need it

    return bool(Draft202012Validator(Draft202012Validator.META_SCHEMA).is_valid(rule.value))


def iter_errors(schema: Any, value: Any) -> Iterator[Any]:
    """Yield the `jsonschema.ValidationError`s of a value. Raises UndecidedError if they are unknown."""
    yield from _create_validator_class()(schema).iter_errors(value)


def is_valid(schema: Any, value: Any) -> bool:
    """Return whether a schema accepts a value. Raises UndecidedError if that is unknown."""
    return next(iter_errors(schema, value), None) is None


def list_property_schemas(schema: JsonSchema, name: str) -> list[Any]:
    """Return the schemas that apply to one property of an object."""
    found = [each for pattern, each in schema.get("patternProperties", {}).items() if _decide(matches(pattern, name))]
    if name in schema.get("properties", {}):
        return [schema["properties"][name], *found]
    return found or [schema.get("additionalProperties", True)]


def _decide(result: bool | None) -> bool:  # noqa: FBT001 - a verdict
    if result is None:
        raise UndecidedError
    return result


@cache
def _create_validator_class() -> Any:
    """Replace the keywords that would fetch a URL or run a pattern with Python's backtracking engine."""
    from jsonschema import Draft7Validator, Draft202012Validator, ValidationError, validators  # noqa: PLC0415

    def follow(validator: Any, node: Node, value: Any, _schema: JsonSchema) -> Iterator[Any]:
        yield from validator.descend(value, convert_node(node))

    def check_pattern(_validator: Any, pattern: str, value: Any, _schema: JsonSchema) -> Iterator[Any]:
        if isinstance(value, str) and not _decide(matches(pattern, value)):
            yield ValidationError(f"{value!r} does not match {pattern}")

    def check_format(_validator: Any, name: str, value: Any, _schema: JsonSchema) -> Iterator[Any]:
        if name and isinstance(value, str) and not _decide(matches_format(name, value)):
            yield ValidationError(f"{value!r} is not a valid {name}")

    def check_unlisted(validator: Any, _expected: Any, value: Any, schema: JsonSchema) -> Iterator[Any]:
        for name in value if isinstance(value, dict) else ():
            for each in list_property_schemas(schema, name)[name in schema.get("properties", {}) :]:
                yield from validator.descend(value[name], each, path=name)

    keywords = {
        "$ref": follow,
        "pattern": check_pattern,
        "format": check_format,
        "patternProperties": check_unlisted,
        "additionalProperties": check_unlisted,
        "dependencies": Draft7Validator.VALIDATORS["dependencies"],
    }
    return validators.extend(Draft202012Validator, keywords)  # type: ignore[no-untyped-call]
