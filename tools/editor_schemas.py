"""Write the JSON Schemas of Apiglot's own files, which ship with it, for completion and validation in editors.

Apiglot copies them to a project's `model/.schema/`, so that editors find them offline. They are committed and compared
by `apiglot check`. That is why this module builds them itself: the output of `msgspec.json.schema` varies by version.

Each record becomes an object in `$defs`, and the docstring of each attribute becomes its `description`.
"""

import ast
import inspect
import json
import sys
from collections.abc import Iterator, Mapping
from functools import cache
from itertools import pairwise
from typing import Any

import msgspec
from apiglot.bundled import bundled_path
from apiglot.config import ConfigFile
from apiglot.diagnostics.registry import IDS_BY_NAME
from apiglot.model.api import Keywords, Resource, Response
from apiglot.model.overlays.overlay import OverlayFile
from apiglot.model.short_forms import write_only
from apiglot.model.short_forms.operation_sets import OperationSet
from apiglot.model.short_forms.rest_api import RestDefaults, RestFile, RestOperation
from apiglot.model.storage.files import SCHEMAS, DiscoveryFile
from apiglot.model.types import Type
from apiglot.record import Record
from msgspec import inspect as info

_SCALARS: dict[type, str] = {
    info.StrType: "string",
    info.IntType: "integer",
    info.FloatType: "number",
    info.BoolType: "boolean",
    info.NoneType: "null",
}
_BOUNDS = {"ge": "minimum", "gt": "exclusiveMinimum", "le": "maximum", "lt": "exclusiveMaximum", "pattern": "pattern"}
_ANY = {"description": "Any JSON value."}
_TYPE = {
    "type": "string",
    "description": "string, integer(int32), []string, map[string]any, int-or-string, or the name of a definition.",
}


def format_schemas() -> dict[str, str]:
    """Return the up-to-date text of each schema, by file name."""
    names: dict[type[Record], str] = {OverlayFile: "overlay", **SCHEMAS}
    names[RestFile] = names.pop(DiscoveryFile)
    schemas = {f"{name}.json": build_schema(record) for record, name in names.items()}
    return schemas | {"apiglot.json": _build_settings_schema()}


def _build_settings_schema() -> str:
    """Return the schema of apiglot.yml, with the keys of `checks.levels`, which the layer of config.py cannot know."""
    schema = json.loads(build_schema(ConfigFile))
    schema["$defs"]["Checks"]["properties"]["levels"]["propertyNames"] = {"enum": sorted(IDS_BY_NAME)}
    return _format_json(schema)


def build_schema(type_: type[Record]) -> str:
    """Return the JSON Schema of a record, in draft 7, which editors support best."""
    record = info.type_info(type_)
    assert isinstance(record, info.StructType)
    records: dict[str, Any] = {}
    _convert(record, records)
    # An overlay has no short forms.
    if record.cls is not OverlayFile:
        _add_write_only(records)
    document = {"$schema": "http://json-schema.org/draft-07/schema#", **records.pop(_name_record(record.cls))}
    if records:
        document["$defs"] = dict(sorted(records.items()))
    return _format_json(document)


def _format_json(document: dict[str, Any]) -> str:
    return json.dumps(document, ensure_ascii=False, indent=2) + "\n"


def _add_write_only(records: dict[str, Any]) -> None:
    """Add the short form `write_only` to each record that has its long form."""
    for schema in records.values():
        if "other_rules" in schema["properties"]:
            schema["properties"][write_only.KEY] = {"type": "boolean", "default": False, "description": write_only.HINT}


def _convert(type_: info.Type, records: dict[str, Any]) -> dict[str, Any]:
    """Return the schema of a type, and add the records that it contains to `records`."""
    schema: dict[str, Any]
    match type_:
        case info.StructType(cls=cls):
            _add_record(type_, records)
            schema = {"$ref": f"#/$defs/{_name_record(cls)}"}
        case info.UnionType(types=options):
            converted = (_convert(option, records) for option in options)
            schema = {"anyOf": sorted(converted, key=_rank_option)}
        case info.LiteralType(values=values):
            schema = {"enum": sorted(values, key=str)}
        case info.CollectionType(item_type=item):
            schema = {"type": "array", "items": _convert(item, records)}
        case info.TupleType(item_types=items):
            listed = [_convert(item, records) for item in items]
            schema = {"type": "array", "minItems": len(items), "items": listed, "additionalItems": False}
        case info.DictType(value_type=value):
            schema = {"type": "object", "additionalProperties": _convert(value, records)}
        case info.CustomType() | info.AnyType():
            schema = _TYPE if getattr(type_, "cls", None) is Type else _ANY
        case _:
            schema = {"type": _SCALARS[type(type_)]}
    bounds = {keyword: getattr(type_, name, None) for name, keyword in _BOUNDS.items()}
    return schema | {keyword: bound for keyword, bound in bounds.items() if bound is not None}


def _name_record(cls: type) -> str:
    """Return a record's name in `$defs`. Projects have committed schemas, in which `Keywords` is called `Facts`."""
    return "Facts" if cls is Keywords else cls.__name__


def _rank_option(option: dict[str, Any]) -> tuple[bool, str]:
    """A sort key that gives the alternatives of a union a fixed order, with null last."""
    return option.get("type") == "null", json.dumps(option)


def _add_record(type_: info.StructType, records: dict[str, Any]) -> None:
    """Add the schema of a record. It is registered before its attributes, because `Keywords` contains itself."""
    name = _name_record(type_.cls)
    if name in records:
        return
    properties: dict[str, Any] = {}
    records[name] = {
        "title": name,
        "description": inspect.cleandoc(type_.cls.__doc__ or ""),
        "type": "object",
        "properties": properties,
        "required": [field.encode_name for field in type_.fields if field.required],
        "additionalProperties": False,
    }
    hints = _read_docstrings(type_.cls)
    for field in type_.fields:
        schema = _convert_field(type_.cls, field, records)
        properties[field.encode_name] = schema
        if field.default is not msgspec.NODEFAULT and field.default is not msgspec.UNSET:
            schema["default"] = msgspec.to_builtins(field.default)
        elif field.default_factory is dict:
            schema["default"] = {}
        if hint := hints.get(field.name):
            schema["description"] = hint


def _convert_field(owner: type, field: info.Field, records: dict[str, Any]) -> dict[str, Any]:
    """Return the schema of an attribute, including its short forms."""
    long_form = _convert(field.type, records)
    # `code: 200`, without quotes.
    if (owner, field.name) == (Response, "code"):
        return {"type": ["string", "integer"]}
    # `operations: standard`, or a mapping with changes to such a set.
    if (owner, field.name) == (Resource, "operations"):
        name = {"type": "string", "examples": ["standard", "none"]}
        return {"anyOf": [name, _convert(info.type_info(OperationSet), records), long_form]}
    # A bare URL for `{url: ...}`.
    if (owner, field.name) == (RestFile, "servers"):
        return {"type": "array", "items": {"anyOf": [{"type": "string"}, long_form["items"]]}}
    # `token`, `[token]` or OpenAPI's `{token: []}`, for `[{scheme: token}]`.
    if owner in (RestDefaults, RestOperation) and field.name == "security":
        credential = {"anyOf": [{"type": "string"}, long_form["items"]["items"]]}
        scopes = {"type": "object", "additionalProperties": {"type": "array", "items": {"type": "string"}}}
        return {"type": "array", "items": {"anyOf": [credential, {"type": "array", "items": credential}, scopes]}}
    return long_form


def _read_docstrings(type_: type) -> Mapping[str, str]:
    """Return the docstring of each attribute of a record, including inherited ones."""
    docstrings: dict[str, str] = {}
    for base in reversed(type_.__mro__):
        if issubclass(base, Record):
            docstrings |= _module_hints(base.__module__).get(base.__name__, {})
    return docstrings


@cache
def _module_hints(module: str) -> Mapping[str, Mapping[str, str]]:
    """Return the docstrings of attributes, by class. Python discards them, so they are read from the source."""
    tree = ast.parse(inspect.getsource(sys.modules[module]))
    return {node.name: dict(_class_hints(node)) for node in tree.body if isinstance(node, ast.ClassDef)}


def _class_hints(node: ast.ClassDef) -> Iterator[tuple[str, str]]:
    for attribute, text in pairwise(node.body):
        match attribute, text:
            case ast.AnnAssign(target=ast.Name(id=name)), ast.Expr(value=ast.Constant(value=str(hint))):
                yield name, " ".join(hint.split())
            case ast.AnnAssign(target=ast.Name(id=name)), _:
                # A redeclared attribute does not inherit the base class's docstring.
                yield name, ""


if __name__ == "__main__":
    for file_name, schema_text in format_schemas().items():
        bundled_path("schemas", file_name).write_bytes(schema_text.encode())
