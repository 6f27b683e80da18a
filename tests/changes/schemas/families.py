"""Small models in which `Child` extends `Parent`, hand-written and imported."""

import json

from apiglot.changes.diff import find_changes
from apiglot.model.storage.files import load_model
from apiglot.sources.importing import InputFile, import_documents

SHAPES = ("type", "grandparent", "bases", "parent of a base")


def field(name, **keys):
    return {"name": name, "type": "string"} | keys


def define(name, *fields, **keys):
    return {"name": name, "fields": list(fields)} | keys


def family(inherited, declared=None, shape="type", **rules):
    """Return types with the keys of `Parent.x` and `Child.x`. None omits the field; `rules` are those of `Parent`."""
    parent = define("Parent", *_list_x(inherited), **rules)
    if shape != "only field":
        parent["fields"].append(field("p"))
    child = define("Child", *_list_x(declared), field("c"), type="Parent")
    first, middle = define("First", field("f")), define("Middle", field("m"), type="Parent")
    return {
        "grandparent": [child | {"type": "Middle"}, parent, middle],
        "bases": [child | {"type": "First", "bases": ["Parent"]}, parent, first],
        "parent of a base": [child | {"type": "First", "bases": ["Middle"]}, parent, first, middle],
    }.get(shape, [child, parent])


def _list_x(keys):
    return [] if keys is None else [field("x", **keys)]


def write_model(types, request=None, response=None, files=None, **keys):
    """Return a hand-written model with one operation, which has the further `keys`."""
    operation = {"tag": "T", "method": "POST", "path": "/t", "responses": [{"code": 200, "description": "OK"}]} | keys
    if request:
        operation["body"] = {"type": request}
    if response:
        operation["responses"][0]["type"] = response
    stem = types[0]["name"].rpartition(".")[2].lower()
    files = {f"definitions/{stem}.yaml": {"definitions": types}} | (files or {})
    if request or response:
        files["discovery.yaml"] = {"title": "T", "operations": [operation]}
    return load_model({name: json.dumps(content) for name, content in files.items()})


def ref(name):
    return {"$ref": f"#/components/schemas/{name}"}


def import_model(schemas, request=None, response=None, *, webhook=False):
    data = write_document(schemas, request, response, webhook=webhook).encode()
    return import_documents([InputFile(name="t.json", source="t", data=data)]).api


def write_document(schemas, request=None, response=None, *, webhook=False):
    """Return an OpenAPI document with one operation. Its bodies are schemas, or their names."""

    def describe(body):
        return {"content": {"application/json": {"schema": ref(body) if isinstance(body, str) else body}}}

    operation = {"responses": {"200": {"description": "OK"} | (describe(response) if response else {})}}
    if request:
        operation["requestBody"] = describe(request)
    document = {
        "openapi": "3.1.0" if webhook else "3.0.3",
        "info": {"title": "T", "version": "1"},
        "webhooks" if webhook else "paths": {"/t": {"post": operation}},
        "components": {"schemas": schemas},
    }
    return json.dumps(document)


def list_findings(base, revision):
    return [change for change in find_changes(base, revision) if change.level != "hidden"]
