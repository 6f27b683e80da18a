"""Operations with every shape of a request: each style of a parameter, and each encoding of a body."""

import copy
from typing import NamedTuple

from tests.rest.bodies import STRING, requiring
from tests.rest.operations import JSON
from tests.rest.pages import OK, describe_api

FORM = "application/x-www-form-urlencoded"
PARTS = "multipart/form-data"


class Value(NamedTuple):
    schema: dict
    example: object = None


def describe_object(prefix):
    """The fields of an exploded object share the query with those of others."""
    return Value(requiring(**{f"{prefix}X": STRING, f"{prefix}Y": STRING}), {f"{prefix}X": "1", f"{prefix}Y": "2"})


TEXT = Value(STRING, "a b&c+d")
WORD = Value(STRING, "a")
LIST = Value({"type": "array", "items": STRING}, ["a", "b"])
OBJECT = describe_object("o")
OBJECTS = Value({"type": "array", "items": OBJECT.schema}, [OBJECT.example])
NESTED = Value(requiring(sort=LIST.schema), {"sort": LIST.example})
COMPOSED = Value({"anyOf": [{"allOf": [{"$ref": "#/components/schemas/Words"}]}, {"type": "null"}]}, LIST.example)
WORD_OR_MORE = Value({"anyOf": [STRING, NESTED.schema, OBJECTS.schema]}, "a")
FILE = Value(STRING | {"format": "binary"})
PICTURE = Value(STRING | {"contentMediaType": "image/png"})
JOINED, EXPLODED, AS_JSON = {"explode": False}, {"explode": True}, {"contentType": JSON}
DEEP = {"style": "deepObject", "explode": True}


def list_parameters(place, **shapes):
    """Each shape is a value and its settings."""
    parameters = []
    for name, (value, settings) in shapes.items():
        described = {"content": {JSON: value._asdict()}} if settings is AS_JSON else value._asdict() | settings
        parameters.append({"name": name, "in": place, "required": True, **described})
    return {"parameters": parameters}


def describe_body(content):
    return {"requestBody": {"required": True, "content": content}}


def describe_form(media_type, first=None, **shapes):
    shapes = {"note": (WORD, {}), **shapes}
    media = {
        "schema": requiring(**{name: value.schema for name, (value, _) in shapes.items()}),
        "example": {name: value.example for name, (value, _) in shapes.items() if value.example},
        "encoding": {name: settings for name, (_, settings) in shapes.items() if settings},
    }
    return describe_body({**(first or {}), media_type: media})


def list_swagger_lists(place, *formats):
    lists = [{"name": name, "collectionFormat": name, **LIST.schema, "default": LIST.example} for name in formats]
    return [{"in": place, "required": True, **each} for each in lists]


def describe_swagger_form(media_type, *fields):
    note = {"name": "note", "in": "formData", "required": True, "type": "string", "default": "a"}
    return {"consumes": [media_type], "parameters": [note, *fields]}


SIMPLE = {
    "x-word": (WORD, {}),
    "x-list": (LIST, {}),
    "x-items": (LIST, EXPLODED),
    "x-object": (OBJECT, {}),
    "x-fields": (OBJECT, EXPLODED),
}
STRUCTURES_AS_JSON = {"jsonList": (LIST, AS_JSON), "jsonObject": (OBJECT, AS_JSON), "jsonObjects": (OBJECTS, AS_JSON)}
STYLED_FIELDS = {"commas": (LIST, JOINED), "deep": (OBJECT, DEEP), "rows": (OBJECTS, DEEP), "quoted": (WORD, AS_JSON)}
OPTIONS = {"type": "object", "properties": {"overwrite": {"type": "boolean"}}}
FILE_OR_URL = {
    "type": "object",
    "properties": {"file": FILE.schema, "url": STRING},
    "anyOf": [{"required": ["file"]}, {"required": ["url"]}],
}
VALUES = {
    "query": list_parameters(
        "query",
        text=(TEXT, {}),
        word=(WORD, JOINED),
        list=(LIST, {}),
        composed=(COMPOSED, {}),
        commas=(LIST, JOINED),
        pipes=(LIST, {"style": "pipeDelimited"} | JOINED),
        spaces=(LIST, {"style": "spaceDelimited"} | JOINED),
        object=(describe_object("spread"), {}),
        pairs=(describe_object("pair"), JOINED),
        deep=(describe_object("deep"), DEEP),
        bareDeep=(describe_object("bare"), {"style": "deepObject"}),
        deepList=(LIST, DEEP),
        jsonObject=(OBJECT, AS_JSON),
        jsonNested=(NESTED, AS_JSON),
        either=(WORD_OR_MORE, {}),
        reserved=(Value(STRING, "a/b?c"), {"allowReserved": True}),
    ),
    "otherQuery": list_parameters(
        "query",
        pipes=(LIST, {"style": "pipeDelimited"} | EXPLODED),
        spaces=(OBJECT, {"style": "spaceDelimited"}),
        joinedDeep=(OBJECT, DEEP | JOINED),
        objects=(OBJECTS, {}),
        nested=(NESTED, {}),
        nestedDeep=(NESTED, DEEP),
        quoted=(WORD, AS_JSON),
        jsonList=(LIST, AS_JSON),
    ),
    "header": list_parameters("header", **SIMPLE),
    "otherHeader": list_parameters("header", json=(OBJECT, AS_JSON), nested=(NESTED, {})),
    "form": describe_form(FORM, text=(TEXT, {}), styled=(WORD, JOINED), object=(OBJECT, {}), **STRUCTURES_AS_JSON),
    "eitherForm": describe_form(FORM, either=(WORD_OR_MORE, {})),
    "otherEitherForm": describe_form(
        FORM,
        rows=(WORD_OR_MORE._replace(example=OBJECTS.example), {}),
        deep=(WORD_OR_MORE._replace(example=NESTED.example), DEEP),
    ),
    "otherForm": describe_form(FORM, list=(LIST, {}), items=(LIST, EXPLODED), composed=(COMPOSED, {}), **STYLED_FIELDS),
    "charset": describe_form(f"{FORM}; charset=utf-8"),
    "parts": describe_form(
        PARTS,
        list=(LIST, {}),
        items=(LIST, EXPLODED),
        objects=(OBJECTS._replace(example=[OBJECT.example, {"oX": "3", "oY": "4"}]), {}),
        table=(WORD, {"contentType": "text/csv"}),
        jsonList=(LIST, AS_JSON),
        jsonObjects=(OBJECTS, AS_JSON),
    ),
    "objectParts": describe_form(PARTS, object=(OBJECT, {}), jsonObject=(OBJECT, AS_JSON)),
    "otherParts": describe_form(PARTS, xml=(OBJECT, {"contentType": "application/xml"}), **STYLED_FIELDS),
    "mixed": describe_form("multipart/mixed"),
}
"""The operations that also have a twin, in which every value is optional and has no example."""
OTHERS = {
    "path": list_parameters("path", **SIMPLE),
    "otherPath": list_parameters("path", label=(WORD, {"style": "label"}), matrix=(LIST, {"style": "matrix"})),
    "date": list_parameters("header", Date=(WORD, {})),
    "cookie": list_parameters("cookie", deck=(WORD, {})),
    "json": describe_body({JSON: OBJECT._asdict()}),
    "xml": describe_body({"application/xml": OBJECT._asdict() | {"schema": OBJECT.schema | {"xml": {"name": "r"}}}}),
    "text": describe_body({"text/plain": TEXT._asdict()}),
    "anyType": describe_body({"*/*": OBJECT._asdict()}),
    "files": describe_form(
        PARTS,
        first={JSON: {"schema": requiring(url=STRING)}},
        file=(FILE, {}),
        files=(Value({"type": "array", "items": FILE.schema}), {}),
        filePicture=(PICTURE, {}),
        fileUntyped=(Value({}), {"contentType": "image/png"}),
    ),
    "picture": describe_body({"image/png": {"schema": FILE.schema}}),
    "bytes": describe_body({"application/octet-stream": {}}),
    "optionalFile": describe_body({PARTS: {"schema": FILE_OR_URL, "example": {"url": "a"}}}),
    "textOrFile": describe_body(
        {PARTS: {"schema": {"oneOf": [requiring(url=STRING), requiring(url=FILE.schema)]}, "example": {"url": "a"}}}
    ),
    "readOnlyFile": describe_body(
        {PARTS: {"schema": requiring(url=STRING, scan=FILE.schema | {"readOnly": True}), "example": {"url": "a"}}}
    ),
    "optionalObject": describe_body(
        {PARTS: {"schema": {"required": ["file"], "properties": {"file": FILE.schema, "options": OPTIONS}}}}
    ),
    "bodyOfGet": describe_body({JSON: OBJECT._asdict()}),
    "optionalBodyOfGet": {"requestBody": {"content": {JSON: OBJECT._asdict()}}},
}
SWAGGER = {
    "oldQuery": {"parameters": list_swagger_lists("query", "csv", "multi", "ssv", "pipes", "tsv")},
    "oldHeader": {"parameters": list_swagger_lists("header", "ssv")},
    "oldForm": describe_swagger_form(FORM, *list_swagger_lists("formData", "csv", "multi")),
    "oldParts": describe_swagger_form(
        PARTS,
        *list_swagger_lists("formData", "multi", "csv", "pipes"),
        {"name": "file", "in": "formData", "required": True, "type": "file"},
    ),
    "oldBodyOfGet": {"parameters": [{"name": "body", "in": "body", "schema": OBJECT.schema}]},
}


def make_optional(operation):
    """Return an operation whose sample has none of the values, except a form's `note`."""
    twin = copy.deepcopy(operation)
    for parameter in twin.get("parameters", ()):
        parameter["required"] = False
    for media in twin.get("requestBody", {}).get("content", {}).values():
        media["schema"]["required"] = ["note"]
        media["example"] = {"note": "a"}
    return twin


def describe_paths(operations, tag):
    paths = {}
    for name, operation in operations.items():
        segments = [f"/{{{each['name']}}}" for each in operation.get("parameters", ()) if each["in"] == "path"]
        method = "get" if name.endswith("OfGet") else "post"
        labels = {"summary": f"Shape {name}", "tags": [tag], "responses": OK}
        paths[f"/{tag}/{name}{''.join(segments)}"] = {method: labels | operation}
    return paths


def describe_shapes():
    """Return the documents by their file names. The tag `twins` has the optional values."""
    twins = {name: make_optional(operation) for name, operation in VALUES.items()}
    paths = describe_paths(VALUES, "values") | describe_paths(twins, "twins") | describe_paths(OTHERS, "others")
    new = describe_api(paths, {"Words": LIST.schema})
    old = {"swagger": "2.0", "info": {"title": "Old", "version": "1"}, "paths": describe_paths(SWAGGER, "old")}
    return {"new.json": new, "old.json": old}
