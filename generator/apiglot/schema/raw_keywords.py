"""Rewrite the JSON Schema that the model keeps verbatim, in any dialect of OpenAPI, as JSON Schema 2020-12.

>>> rewrite_raw_schema({"minimum": 0, "exclusiveMinimum": True, "title": "Watts"}, None, frozenset(), None)
{'exclusiveMinimum': 0}
"""

from collections.abc import Callable
from typing import Any
from urllib.parse import unquote

JsonSchema = dict[str, Any]

UNCHECKED: JsonSchema = {"x-unchecked": True}
"""Stands for a schema that cannot be evaluated, such as a malformed one or a reference to an unknown type."""

_Refer = Callable[[str, frozenset[str]], Any]

# The subschemas of these keywords constrain the same object as their parent, and so inherit its exempt fields.
_SAME_VALUE = frozenset({"allOf", "anyOf", "oneOf", "then", "else", "dependentSchemas", "dependencies"})
_ONE_SCHEMA = frozenset(
    {"not", "if", "then", "else", "items", "contains", "propertyNames", "additionalProperties",
     "unevaluatedProperties", "unevaluatedItems"}
)  # fmt: skip
_SCHEMA_LISTS = frozenset({"allOf", "anyOf", "oneOf", "prefixItems"})
_SCHEMA_MAPS = frozenset({"properties", "patternProperties", "dependentSchemas", "dependencies"})
_NUMBERS = (
    "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf", "minLength", "maxLength", "minItems",
    "maxItems", "minProperties", "maxProperties", "minContains", "maxContains",
)  # fmt: skip
_PLAIN_KEYWORDS: dict[str, tuple[type, ...]] = {
    **dict.fromkeys(_NUMBERS, (int, float)),
    **dict.fromkeys(("pattern", "format"), (str,)),
    **dict.fromkeys(("uniqueItems", "nullable"), (bool,)),
    "enum": (list,),
}
"""The keywords without subschemas, and the types of their values."""
_TYPES = ("string", "integer", "number", "boolean", "null", "array", "object")
_UNSUPPORTED = frozenset({"$dynamicRef", "$recursiveRef"})


class _MalformedError(Exception):
    """A keyword has a value that JSON Schema does not allow."""


def rewrite_raw_schema(schema: Any, refer: _Refer, exempt: frozenset[str], side: str | None) -> Any:
    """Return a schema without annotations and with resolved references. A malformed part becomes `UNCHECKED`.

    Args:
        schema: The schema as the author wrote it.
        refer: Returns the value of `$ref` for the name of a type and the fields that it need not have.
        exempt: The required fields that the value need not have.
        side: `request` or `response`, to exempt the fields of the other side.
    """
    if isinstance(schema, bool):
        return schema
    if not isinstance(schema, dict):
        return UNCHECKED
    exempt |= _list_absent_fields(schema, side)

    def rewrite_inner(keyword: str, inner: Any) -> Any:
        return rewrite_raw_schema(inner, refer, exempt if keyword in _SAME_VALUE else frozenset(), side)

    result: JsonSchema = {}
    for keyword, content in _upgrade(schema).items():
        try:
            if keyword in _ONE_SCHEMA:
                result[keyword] = rewrite_inner(keyword, content)
            elif keyword in _SCHEMA_LISTS:
                result[keyword] = [rewrite_inner(keyword, inner) for inner in _require(content, list)]
            elif keyword in _SCHEMA_MAPS:
                named = _require(content, dict)
                result[keyword] = {name: rewrite_inner(keyword, inner) for name, inner in named.items()}
            elif keyword == "$ref":
                result[keyword] = refer(name_reference(_require(content, str)), exempt)
            else:
                result |= _rewrite_plain_keyword(keyword, content, exempt)
        except _MalformedError:
            result |= UNCHECKED
    return result


def _rewrite_plain_keyword(keyword: str, content: Any, exempt: frozenset[str]) -> JsonSchema:
    if keyword in _UNSUPPORTED or (keyword == "multipleOf" and not content):
        raise _MalformedError
    if keyword in _PLAIN_KEYWORDS:
        return {keyword: _require(content, *_PLAIN_KEYWORDS[keyword])}
    match keyword:
        case "required":
            return {keyword: [name for name in _require_names(content) if name not in exempt]}
        case "dependentRequired":
            return {keyword: {name: _require_names(names) for name, names in _require(content, dict).items()}}
        case "type":
            names = content if isinstance(content, list) else [content]
            if any(name not in _TYPES for name in names):
                raise _MalformedError
            return {keyword: content}
        case "const":
            return {keyword: content}
    return {}


def _upgrade(schema: JsonSchema) -> JsonSchema:
    """Replace the keywords of earlier drafts."""
    schema = dict(schema)
    # In draft 4 and OpenAPI 3.0, these are flags beside the bound. Now they hold the bound.
    for flag, bound in (("exclusiveMinimum", "minimum"), ("exclusiveMaximum", "maximum")):
        if isinstance(schema.get(flag), bool):
            is_exclusive = schema.pop(flag)
            if is_exclusive and bound in schema:
                schema[flag] = schema.pop(bound)
    # Before 2020-12, a list in `items` described a tuple.
    if isinstance(schema.get("items"), list):
        schema["prefixItems"] = schema["items"]
        schema["items"] = schema.get("additionalItems", True)
    # A dependency can be a list of required names instead of a schema.
    dependencies = schema.get("dependencies")
    if isinstance(dependencies, dict):
        schema["dependencies"] = {
            name: {"required": needed} if isinstance(needed, list) else needed for name, needed in dependencies.items()
        }
    # Swagger 2.0 has `nullable` only as an extension.
    if schema.get("x-nullable") is True:
        schema["nullable"] = True
    return schema


def _list_absent_fields(schema: JsonSchema, side: str | None) -> set[str]:
    fields = schema.get("properties")
    if side is None or not isinstance(fields, dict):
        return set()
    flag = "readOnly" if side == "request" else "writeOnly"
    return {name for name, field in fields.items() if isinstance(field, dict) and field.get(flag) is True}


def name_reference(reference: str) -> str:
    """Return `Lamp` for `#/definitions/Lamp`, and "" for a pointer into a type: `#/definitions/Lamp/properties/id`."""
    steps = reference.partition("#")[2].split("/")[1:]
    if steps[:-1] not in (["components", "schemas"], ["definitions"]):
        return ""
    return unquote(steps[-1]).replace("~1", "/").replace("~0", "~")


def _require(content: Any, *types: type) -> Any:
    if type(content) not in types:
        raise _MalformedError
    return content


def _require_names(content: Any) -> list[str]:
    return [_require(name, str) for name in _require(content, list)]
