"""A REST project with internal parts, which no output may reveal."""

import yaml
from apiglot.project import Project

from tests.rest.pages import OK, describe_api, json_body, ref

MARK = {"x-internal": True}
STRING = {"type": "string"}
EXAMPLE = {"name": "Pears", "zqField": 1, "trees": [{"age": 3, "zqNested": 2}]}
SCHEMAS = {
    "Plot": {
        "required": ["name", "zqField"],
        "properties": {
            "name": STRING,
            "zqField": MARK | {"description": "zq", "properties": {"a": ref("ZqOfField")}},
            "zqTyped": {"type": "array", "items": ref("ZqMarked")},
            "trees": {"type": "array", "items": ref("Tree")},
            "owner": {
                "oneOf": [ref("Shared"), ref("ZqMarked")],
                "discriminator": {"propertyName": "kind", "mapping": {"zq": ref("ZqMarked")["$ref"]}},
            },
        },
        "example": EXAMPLE,
    },
    "Tree": {"allOf": [{"properties": {"age": {"type": "integer"}}}, MARK | {"properties": {"zqNested": {}}}]},
    "Shared": {"properties": {"kind": STRING}},
    "Standalone": {"properties": {"kept": STRING}},
    "ZqMarked": MARK | {"properties": {"zq": STRING}},
    "ZqOfBody": {"properties": {"zq": STRING}},
    "ZqOfField": {"properties": {"zq": STRING}},
    "ZqOfOperation": {"properties": {"zq": ref("Shared")}},
}
PATHS = {
    "/plots": {
        "post": {
            "summary": "Plant a plot",
            "parameters": [MARK | {"name": "zqFlag", "in": "query", "required": True, "schema": STRING}],
            "requestBody": json_body(ref("Plot"), example=EXAMPLE),
            "responses": {
                "200": {"description": "OK", "headers": {"Zq-Trace": MARK | {"schema": STRING}}},
                "418": MARK | {"description": "zq"},
            },
        },
        "put": MARK
        | {"security": [{"zqOAuth": ["zq"]}, {"password": []}]}
        | {"summary": "zq", "tags": ["Zq"], "requestBody": json_body(ref("ZqOfOperation")), "responses": OK},
    },
    "/rain": {
        "post": {
            "requestBody": MARK | json_body(ref("ZqOfBody")),
            "responses": {"200": json_body(STRING, examples={"a": {"value": "a"}, "zq": MARK | {"value": "zq"}})},
        }
    },
    "/zq-path": MARK | {"get": {"responses": {"200": json_body({"oneOf": [{"properties": {"zq": STRING}}, STRING]})}}},
    "/zq-tagged": {"get": {"tags": ["ZqMarked"], "responses": OK}},
}
DOCUMENT = describe_api(PATHS, SCHEMAS, tags=[{"name": "Zq", "description": "zq"}, MARK | {"name": "ZqMarked"}])
DOCUMENT["servers"] = [MARK | {"url": "https://zq.example"}, {"url": "https://orchard.example"}]
DOCUMENT["security"] = [{"zqKey": []}, {"password": []}]
DOCUMENT["components"]["securitySchemes"] = {
    "zqKey": MARK | {"type": "apiKey", "in": "header", "name": "zq"},
    "password": {"type": "http", "scheme": "basic"},
    "zqOAuth": {
        "type": "oauth2",
        "flows": {"clientCredentials": {"tokenUrl": "https://zq.example/token", "scopes": {"zq": "zq"}}},
    },
}


def create_project(folder, document=DOCUMENT, settings=""):
    folder.mkdir(exist_ok=True)
    (folder / "api.yaml").write_text(f"# zq comment\n{yaml.safe_dump(document, sort_keys=False)}")
    Project.create(folder, folder / "api.yaml", locales=["en", "uk"])
    with (folder / "apiglot.yml").open("a") as file:
        file.write(settings)
    return folder


def read_pages(folder):
    Project.load(folder).generate(locales=["en"])
    return "".join(path.read_text() for path in (folder / "docs/en/reference").rglob("*.md"))
