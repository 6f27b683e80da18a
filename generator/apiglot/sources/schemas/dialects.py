"""Rewrite the schema keywords of Swagger 2 and OpenAPI 3.1 in the form of OpenAPI 3.0, which the model follows.

For example, `type: [string, "null"]` becomes `type: string` with `nullable: true`, and `const: a` becomes `enum: [a]`.
"""

import operator
from typing import Any

_REWRITTEN = frozenset(
    {"const", "exclusiveMinimum", "exclusiveMaximum", "contentMediaType", "contentEncoding", "x-nullable"}
)
_STRUCTURE = {"array": ("items",), "object": ("properties", "required", "additionalProperties")}
_FORMATS = {("contentEncoding", "base64"): "byte", ("contentMediaType", "application/octet-stream"): "binary"}


def normalize_schema(schema: dict[str, Any]) -> dict[str, Any]:
    """Return one level of a schema in OpenAPI 3.0 form. The argument is not modified."""
    type_ = schema.get("type")
    needs_new_type = isinstance(type_, list) or type_ in ("null", "file")
    if not needs_new_type and _REWRITTEN.isdisjoint(schema):
        return schema
    schema = dict(schema)
    if "const" in schema:
        constant = schema.pop("const")
        schema["enum"] = [constant]
        # A constant number has no certain type: 1 is also valid where another branch says `number`.
        if type_ is None and isinstance(constant, str | bool):
            schema["type"] = "string" if isinstance(constant, str) else "boolean"
    if isinstance(schema.get("x-nullable"), bool):
        schema.setdefault("nullable", schema.pop("x-nullable"))
    for (key, value), format_ in _FORMATS.items():
        if schema.get(key) == value and schema.get("format", format_) == format_:
            schema.setdefault("format", format_)
            schema.setdefault("type", "string")
            del schema[key]
    if _is_file(schema):
        schema |= {"type": "string", "format": "binary"}
    _rewrite_bounds(schema)
    if type_ == "file":
        schema |= {"type": "string", "format": "binary"}
    elif type_ == "null" or isinstance(type_, list):
        _rewrite_type_list(schema, type_ if isinstance(type_, list) else [type_])
    return schema


def _is_file(schema: dict[str, Any]) -> bool:
    """OpenAPI 3.1 declares raw bytes by their media type. Text in that media type can be a JSON string as well."""
    media_type = schema.get("contentMediaType")
    if not isinstance(media_type, str) or "contentEncoding" in schema or schema.get("format", "binary") != "binary":
        return False
    is_text = media_type.startswith("text/") or media_type.endswith(("json", "xml", "yaml", "jwt"))
    return "type" not in schema or (schema["type"] == "string" and not is_text)


def _rewrite_bounds(schema: dict[str, Any]) -> None:
    """Turn `exclusiveMinimum: 5` into `minimum: 5` with the boolean flag, unless a stated `minimum` is tighter."""
    for bound, flag, is_tighter in (
        ("minimum", "exclusiveMinimum", operator.gt),
        ("maximum", "exclusiveMaximum", operator.lt),
    ):
        if type(schema.get(flag)) in (int, float):
            limit = schema.pop(flag)
            has_tighter_bound = type(schema.get(bound)) in (int, float) and is_tighter(schema[bound], limit)
            if not has_tighter_bound:
                schema |= {bound: limit, flag: True}


def _rewrite_type_list(schema: dict[str, Any], listed: list[Any]) -> None:
    """Turn a list of types into alternatives, each with its own keywords, such as `items` for an array."""
    del schema["type"]
    types = [str(entry) for entry in listed if entry not in ("null", None)]
    if len(types) < len(listed):
        schema["nullable"] = True
    if len(types) == 1:
        schema["type"] = types[0]
    elif types:
        # The alternatives go under a keyword that the schema does not use yet.
        keyword = "oneOf" if "anyOf" in schema else "anyOf"
        options = []
        for name in types:
            option = {"type": name}
            for key in _STRUCTURE.get(name, ("format",)):
                if key in schema:
                    option[key] = schema.pop(key)
            options.append(option)
        schema.setdefault(keyword, options)
    elif listed:  # The only type is null.
        schema["enum"] = [None]
