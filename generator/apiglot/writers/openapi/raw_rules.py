"""Convert the JSON Schema in `other_rules`, which can be in any dialect of OpenAPI, to that of OpenAPI 3.1.

`{"type": "number", "nullable": true, "minimum": 0, "exclusiveMinimum": true}` becomes
`{"type": ["number", "null"], "exclusiveMinimum": 0}`. Unlike `schema/raw_keywords.py`, this keeps the annotations.
"""

from collections.abc import Callable
from typing import Any
from urllib.parse import unquote

from apiglot.sources.prose.places import LIST, MAP, find_child_kind
from apiglot.sources.prose.public_keys import remove_notes
from apiglot.writers.openapi.output import JsonObject

_IDENTIFIERS = ("$id", "$anchor", "$schema")
"""These would change the targets of the references below them."""


def convert_rule(rule: Any, refer: Callable[[str], JsonObject]) -> JsonObject | None:
    """Return a rule without its comments, or None if it is no valid schema. `refer` gives the schema for a type."""
    if not isinstance(rule, dict):
        return None
    if rule == {"writeOnly": True}:
        return rule  # The commonest rule need not wait for the import below.
    from jsonschema import Draft202012Validator  # noqa: PLC0415 - slow to import, and few models have such rules

    schema = _convert(remove_notes(rule), refer)
    return schema if Draft202012Validator(Draft202012Validator.META_SCHEMA).is_valid(schema) else None


def _convert(value: Any, refer: Callable[[str], JsonObject]) -> Any:
    if not isinstance(value, dict):
        return value
    schema = {key: _convert_member(key, member, refer) for key, member in value.items() if key not in _IDENTIFIERS}
    if isinstance(schema.get("$ref"), str):
        name = unquote(schema.pop("$ref").rpartition("/")[2]).replace("~1", "/").replace("~0", "~")
        schema = refer(name) | schema
    if isinstance(schema.get("items"), list):
        schema["prefixItems"] = schema.pop("items")
        if "additionalItems" in schema:
            schema["items"] = schema.pop("additionalItems")
    if schema.get("type") == "file":
        schema |= {"type": "string", "format": "binary"}
    for bound, flag in (("minimum", "exclusiveMinimum"), ("maximum", "exclusiveMaximum")):
        if isinstance(schema.get(flag), bool) and schema.pop(flag) and bound in schema:
            schema[flag] = schema.pop(bound)
    flags = [schema.pop(key, False) for key in ("nullable", "x-nullable")]
    return allow_null(schema) if any(flags) else schema


def _convert_member(key: str, member: Any, refer: Callable[[str], JsonObject]) -> Any:
    kind = find_child_kind("schema", key)
    if kind == MAP + "schema" and isinstance(member, dict):
        return {name: _convert(inner, refer) for name, inner in member.items()}
    if kind in ("schema", LIST + "schema"):
        return [_convert(inner, refer) for inner in member] if isinstance(member, list) else _convert(member, refer)
    return member


def allow_null(schema: JsonObject) -> JsonObject:
    """Return a schema that also accepts null. OpenAPI 3.1 has no `nullable`."""
    null = {"type": "null"}
    restricting = [key for key in ("$ref", "allOf", "oneOf", "anyOf", "not", "const", "if") if key in schema]
    schema = dict(schema)
    if "type" in schema:
        types = schema["type"] if isinstance(schema["type"], list) else [schema["type"]]
        schema["type"] = types if "null" in types else [*types, "null"]
    if isinstance(schema.get("enum"), list) and None not in schema["enum"]:
        schema["enum"] = [*schema["enum"], None]
    if restricting in (["oneOf"], ["anyOf"]) and isinstance(schema[restricting[0]], list):
        schema[restricting[0]] = [*schema[restricting[0]], null]
    elif restricting:
        # The other keywords ignore null, so they stay outside, where readers and generators look for them.
        inner = {key: schema.pop(key) for key in (*restricting, "then", "else") if key in schema}
        schema = {"anyOf": [inner, null]} | schema
    return schema
