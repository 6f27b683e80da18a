"""Read the parts of a value that the model keeps as raw JSON Schema: the items of a tuple, and the names of keys.

The results only guide the choice of candidates. The validator checks those against the raw rules themselves.

For example, `{"prefixItems": [{"type": "integer", "minimum": 1}]}` gives one position: the type `integer`, and
`Keywords` with that minimum.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from apiglot.model.api import Definition, Field, Keywords
from apiglot.model.types import AnyType, Array, Json, Object, Ref, Scalar, Type

RawPart = tuple[Type, Keywords]

_SCALARS = ("string", "integer", "number", "boolean")
_LIMITS: dict[str, tuple[str, tuple[type, ...]]] = {
    "minimum": ("minimum", (int, float)),
    "maximum": ("maximum", (int, float)),
    "multipleOf": ("multiple_of", (int, float)),
    "minLength": ("min_length", (int,)),
    "maxLength": ("max_length", (int,)),
    "minItems": ("min_items", (int,)),
    "maxItems": ("max_items", (int,)),
    "pattern": ("pattern", (str,)),
}
"""The attribute for each keyword, and the types that its value may have."""


def read_positions(layers: Iterable[Keywords]) -> tuple[RawPart, ...]:
    """Return the type of each position of a tuple. Any other list has none."""
    for rule in _iter_raw_rules(layers):
        match rule:
            case {"prefixItems": list(schemas)} | {"items": list(schemas)}:
                return tuple(map(_read_schema, schemas))
    return ()


def read_rule(layers: Iterable[Keywords], keyword: str) -> RawPart | None:
    """Return the type and limits of the schema under a raw JSON Schema keyword, or None if no layer has one.

    For `propertyNames: {type: string, maxLength: 8}`, that is a string of at most eight characters.
    """
    for rule in _iter_raw_rules(layers):
        if isinstance(rule, dict) and isinstance(rule.get(keyword), dict):
            return _read_schema(rule[keyword])
    return None


def _iter_raw_rules(layers: Iterable[Keywords]) -> Iterator[Any]:
    for layer in layers:
        for rule in layer.other_rules:
            yield rule.value


def _read_schema(schema: Any) -> RawPart:
    if not isinstance(schema, dict):
        return AnyType(), Keywords()
    keywords = _read_keywords(schema)
    match schema:
        case {"$ref": str(reference)}:
            return Ref(reference.rpartition("/")[2]), Keywords(**keywords)
        case {"properties": dict(properties)}:
            fields = tuple(_read_field(name, inner) for name, inner in properties.items())
            return Object(), Definition(name="", fields=fields, **keywords)
    return _read_type(schema), Keywords(**keywords)


def _read_field(name: str, schema: Any) -> Field:
    if not isinstance(schema, dict):
        return Field(name=name, type=AnyType())
    type_, _ = _read_schema(schema)
    return Field(name=name, type=type_, **_read_keywords(schema))


def _read_type(schema: dict[str, Any]) -> Type:
    stated = schema.get("type")
    names = stated if isinstance(stated, list) else [stated]
    for name in names:
        if name in _SCALARS:
            return Scalar(name, str(schema.get("format", "")))
        if name == "array":
            item_type, _ = _read_schema(schema.get("items"))
            return Array(item_type)
        if name == "object":
            return Object()
    return AnyType()


def _read_exclusive_bounds(schema: dict[str, Any]) -> dict[str, Any]:
    keywords: dict[str, Any] = {}
    for keyword, bound in (("exclusiveMinimum", "minimum"), ("exclusiveMaximum", "maximum")):
        # Since draft 6, these are numbers. Before, they were flags of the bound.
        limit = schema.get(keyword)
        if type(limit) in (int, float):
            keywords |= {bound: limit, f"exclusive_{bound}": True}
        elif limit is True:
            keywords[f"exclusive_{bound}"] = True
    return keywords


def _read_keywords(schema: dict[str, Any]) -> dict[str, Any]:
    keywords: dict[str, Any] = {"other_rules": (Json(schema),)}
    for keyword, (attribute, types) in _LIMITS.items():
        if type(schema.get(keyword)) in types:
            keywords[attribute] = schema[keyword]
    keywords |= _read_exclusive_bounds(schema)
    for keyword in ("example", "default"):
        if keyword in schema:
            keywords[keyword] = Json(schema[keyword])
    match schema:
        case {"const": constant}:
            keywords["enum"] = (Json(constant),)
        case {"enum": list(members)}:
            keywords["enum"] = tuple(map(Json, members))
        case {"examples": [first, *_]}:
            keywords["example"] = Json(first)
    return keywords
