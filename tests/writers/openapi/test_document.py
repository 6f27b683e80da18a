"""The OpenAPI document of a hand-written model is valid, means the same, and names what it lacks."""

import json

import pytest
from apiglot.model.api import Keywords
from apiglot.model.overlays.overlay import apply_overlays
from apiglot.model.rest import list_handwritten_operations
from apiglot.model.storage.files import load_model
from apiglot.model.views.idioms import resolve_idioms
from apiglot.writers.openapi import schemas
from apiglot.writers.openapi.document import write_openapi
from jsonschema import Draft202012Validator
from openapi_spec_validator import validate

SHARED = "all: {tag: Boxes, consumes: [application/json], produces: [application/json]}\n"
TYPES = {
    "definitions/lid.yaml": "definitions: [{name: Lid, fields: [{name: id, type: string, required: true}]}]",
    "definitions/labels.yaml": "definitions: [{name: Labels, type: '[]string'}]",
}
LID = {"$ref": "#/components/schemas/Lid"}
SIZE = "fields: [{name: size, type: integer}]"


def write(operations="{method: GET, path: /boxes}", top=SHARED, hidden=(), **files):
    texts = TYPES | {f"{stem}.yaml": text for stem, text in files.items()}
    api = apply_overlays(load_model(texts | {"discovery.yaml": f"{top}\noperations: [{operations}]\n"}), ())
    api = resolve_idioms(api)
    data, limitations = write_openapi(api, list_handwritten_operations(api), hidden)
    data = json.loads(json.dumps(data, allow_nan=False))
    validate(data)
    return data, "\n".join(limitations)


def write_box(keys, **options):
    return write(**{"definitions/box": f"definitions: [{{name: Box, {keys}}}]"}, **options)


def write_field(keys, **options):
    return write_box(f"fields: [{{name: it, {keys}}}]", **options)


def accepts(data, box):
    return Draft202012Validator(data | {"$ref": "#/components/schemas/Box"}).is_valid(box)


@pytest.mark.parametrize(
    ("keys", "valid", "invalid"),
    [
        ("type: string, nullable: true, enum: [a]", None, "b"),
        ("type: Lid, nullable: true", None, {}),
        ("type: 'oneOf(Lid, string)', nullable: true", None, 1),
        ("type: integer, minimum: 0, exclusive_minimum: true", 1, 0),
        ("type: integer, maximum: 5, exclusive_maximum: true", 4, 5),
        ("type: integer, minimum: 0, exclusive_minimum: true, maximum: 5", 5, 6),
        ("type: '[]oneOf(integer, number)', items: {any_of: true}", [1], ["a"]),
        ("type: '[]string', enum: [a, b]", ["a"], ["c"]),
        ("type: '[]string', enum: [{value: a, description: The first.}]", ["a"], ["c"]),
        ("type: '[]string', enum: [a], items: {enum: [a, b]}", ["a"], ["b"]),
        ("type: Labels, items: {max_length: 1}", ["a"], ["ab"]),
        ("type: 'map[string]integer', items: {maximum: 1}", {"a": 1}, {"a": 2}),
        ("type: int-or-string", "1", True),
        ("type: string, enum: [{value: a, title: The first}, b]", "b", "c"),
        ("type: object, required_sets: [{rule: at-most-one, members: [[a], [b]]}]", {}, {"a": 1, "b": 1}),
        (
            "type: any, other_rules: [{not: {type: number, nullable: true, minimum: 0, exclusiveMinimum: true}}]",
            0,
            None,
        ),
        ("type: any, other_rules: [{not: {$ref: '#/definitions/Lid'}}]", {}, {"id": "a"}),
        ("type: string, badges: {required: true}, max_length: 1", "a", "ab"),
    ],
)
def test_a_schema_accepts_what_the_model_accepts(keys, valid, invalid):
    data, limitations = write_field(keys)

    assert (True, False, "") == (accepts(data, {"it": valid}), accepts(data, {"it": invalid}), limitations)


def test_each_keyword_of_the_model_has_a_place_in_the_writer():
    converted = {
        "title", "description", "default", "example", "examples", "enum", "values", "nullable", "minimum", "maximum",
        "exclusive_minimum", "exclusive_maximum", "list_map_keys", "validations", "unions", "required_sets",
        "discriminator", "any_of", "other_rules", "xml", "badges", "items",
    }  # fmt: skip
    not_about_the_value = {"go_type", "internal"}

    assert set(Keywords.__struct_fields__) == converted | not_about_the_value | set(schemas.PLAIN_KEYWORDS)


def test_a_type_extends_its_parent_and_repeats_none_of_its_fields():
    data, _ = write_box("type: Lid, fields: [{name: id, type: string, required: true}, {name: size, type: integer}]")

    own_part = {"type": "object", "properties": {"size": {"type": "integer"}}}
    assert {"type": "object", "allOf": [LID, own_part]} == data["components"]["schemas"]["Box"]
    assert (True, False) == (accepts(data, {"id": "a", "size": 1}), accepts(data, {"size": 1}))


def test_required_sets_are_inside_all_of():
    data, _ = write_box(f"{SIZE}, required_sets: [{{rule: at-least-one, members: [[size], [id]]}}]")

    box = data["components"]["schemas"]["Box"]
    assert {"type", "properties", "allOf"} == box.keys()
    assert [{"anyOf": [{"required": ["size"]}, {"required": ["id"]}]}] == box["allOf"]


@pytest.mark.parametrize(
    ("keys", "valid", "invalid"),
    [
        ("type: Lid, nullable: true", None, {"size": 1}),
        ("type: Lid, nullable: true", {"id": "a"}, {"id": "a", "size": "big"}),
        ("nullable: true, required_sets: [{rule: exactly-one, members: [[size], [id]]}]", None, {}),
        ("type: Lid, other_rules: [{additionalProperties: false}]", {"id": "a", "size": 1}, {"id": "a", "more": 1}),
    ],
)
def test_a_type_with_all_of_accepts_what_the_model_accepts(keys, valid, invalid):
    data, _ = write_box(f"{SIZE}, {keys}")

    assert (True, False) == (accepts(data, valid), accepts(data, invalid))


def test_an_operation_has_its_scopes_and_says_if_it_needs_no_credentials():
    flow = "{name: clientCredentials, token_url: 'https://a.example', scopes: [{name: read}, {name: write}]}"
    top = f"{SHARED}security_schemes: [{{name: login, type: oauth2, flows: [{flow}]}}]"
    securities = {"/scoped": "[{login: [read]}]", "/open": "[]", "/omitted": "[undefined]"}
    data, _ = write(", ".join(f"{{method: GET, path: {path}, security: {to}}}" for path, to in securities.items()), top)

    written = {path: item["get"].get("security") for path, item in data["paths"].items()}
    assert {"/scoped": [{"login": ["read"]}], "/open": [], "/omitted": None} == written


def test_a_hidden_type_allows_anything_and_is_not_named():
    data, limitations = write_field("type: 'oneOf(Lid, ref(\"Secret\"))'", hidden=["Secret"])

    assert accepts(data, {"it": {"id": "a"}})
    assert "Secret" not in json.dumps(data) + limitations


def test_neither_an_encoding_nor_a_discriminator_names_a_hidden_field():
    body = "{type: Box, encoding: [{field: secret, content_type: text/plain}, {field: it, content_type: image/png}]}"
    upload = f"{{method: PUT, path: /boxes, consumes: [multipart/form-data], body: {body}}}"
    keys = "discriminator: {field: secret}, fields: [{name: it, type: string}]"
    data, _ = write_box(keys, operations=upload, hidden=["Box.secret"])

    assert ("image/png" in json.dumps(data), "secret" in json.dumps(data)) == (True, False)


def test_a_shared_parameter_is_one_component():
    operations = "{method: GET, path: /a, parameters: [a b]}, {method: GET, path: /b, parameters: [a b]}"
    data, _ = write(operations, parameters="parameters: [{key: a b, name: limit, in: query, type: integer}]")

    assert {"a_b": {"name": "limit", "in": "query", "schema": {"type": "integer"}}} == data["components"]["parameters"]
    for item in data["paths"].values():
        assert [{"$ref": "#/components/parameters/a_b"}] == item["get"]["parameters"]


def test_the_overview_becomes_info_and_tags():
    data, limitations = write(
        top=SHARED
        + "title: Shop\nversion: '2'\nlicense: {name: MIT License, identifier: MIT}\n"
        + "contact: {email: a@shop.example, url: 'https://shop.example'}\ntags: [{name: Boxes, title: Cartons}]"
    )

    assert data["info"] == {
        "title": "Shop",
        "version": "2",
        "contact": {"email": "a@shop.example", "url": "https://shop.example"},
        "license": {"name": "MIT License", "identifier": "MIT"},
    }
    assert ([{"name": "Boxes", "x-displayName": "Cartons"}], "") == (data["tags"], limitations)


def test_only_an_id_that_the_author_gave_is_written():
    data, _ = write("{method: PUT, path: /boxes, id: store}, {method: GET, path: /boxes}")

    assert [("put", "store"), ("get", None)] == [
        (key, op.get("operationId")) for key, op in data["paths"]["/boxes"].items()
    ]


def test_a_webhook_gets_neither_the_servers_nor_the_credentials_of_the_api():
    top = "servers: [https://a.example]\nsecurity_schemes: [{name: key, type: http, scheme: basic}]\n"
    top += "all: {tag: Boxes, security: [key]}"
    callback = "{method: POST, path: done (GET /boxes), webhook: true, tag: Boxes, servers: ['{$request.query.url}']}"
    data, _ = write(
        f"{{method: GET, path: /boxes}}, {{method: POST, path: sent, webhook: true, tag: Boxes}}, {callback}", top
    )

    call = data["paths"]["/boxes"]["get"]
    assert ([{"url": "https://a.example"}], [{"key": []}]) == (data["servers"], call["security"])
    assert {"sent": {"post": {"tags": ["Boxes"], "security": []}}} == data["webhooks"]
    assert {"done": {"{$request.query.url}": {"post": {"tags": ["Boxes"], "security": []}}}} == call["callbacks"]
    assert "security" not in data


@pytest.mark.parametrize(
    ("keys", "named"),
    [
        ("type: string, since: '1.2'", "`since`"),
        ("type: string, badges: {stage: beta}", "badge `stage`"),
        ("type: number, maximum: .inf", "a limit"),
        ("type: number, multiple_of: 0", "a limit"),
        ("type: number, example: .nan", "JSON cannot hold"),
        ("type: integer, default: many", "a default"),
        ("type: boolean, default: 'false'", "the quotes"),
        ("type: string, xml: {name: '#text'}", "OpenAPI 3.2"),
        ("type: string, examples: [{value: a, description: The first.}]", "only the `value`"),
        ("type: string, other_rules: [{required: 5}]", "not valid JSON Schema"),
        ("type: Lid, items: {minimum: 1}", "`items`"),
    ],
)
def test_a_fact_of_a_field_that_openapi_lacks_is_named(keys, named):
    _, limitations = write_field(keys)

    assert named in limitations
    assert limitations.endswith(": Box.it")


@pytest.mark.parametrize(
    ("operations", "named"),
    [
        ("{method: QUERY, path: /a}", "method OpenAPI 3.1 lacks: QUERY /a"),
        ("{method: GET, path: a}", "does not start with a slash: GET a"),
        ("{method: GET, path: /a, id: x}, {method: GET, path: /b, id: x}", "another operation has too: GET /b"),
        ("{method: GET, path: /a, responses: [{code: ok}]}", "the response ok of GET /a"),
        ("{method: GET, path: /a, security: [gone]}", "whose scheme it lacks: GET /a"),
        ("{method: GET, path: /a, produces: [image/png]}", "no body has a `type`: GET /a"),
        ("{method: PUT, path: /a, consumes: [], body: {type: Lid}}", "assumes application/json"),
        ("{method: GET, path: '/a/{x}'}, {method: GET, path: '/a/{y}'}", "/a/{x} and /a/{y}"),
        ("{method: GET, path: /a, parameters: [id]}", "id of GET /a"),
        ("{method: GET, path: /a, parameters: [ids]}", "the style tabDelimited"),
        ("{method: GET, path: /a, parameters: [accept]}", "tools ignore"),
        (
            "{method: PUT, path: /a, body: {type: '[]Lid', content: [{name: text/event-stream, stream: true}]}}",
            "a stream",
        ),
    ],
)
def test_a_fact_of_an_operation_that_openapi_lacks_is_named(operations, named):
    parameters = """parameters:
- {key: id, name: id, in: path, type: string}
- {key: ids, name: ids, in: query, type: '[]string', style: tabDelimited}
- {key: accept, name: Accept, in: header, type: string}
"""
    assert named in write(operations, parameters=parameters)[1]


@pytest.mark.parametrize(
    ("keys", "named"),
    [
        ("license: {name: MIT License, identifier: MIT, url: 'https://a.example'}", "`license`, and omits: MIT"),
        ("contact: [Sales, Support]", "`contact`, and omits: Support"),
        ("security_schemes: [{name: sso, type: openIdConnect}]", "`discovery_url`: sso"),
        ("security_schemes: [{name: login, type: oauth2, flows: [{name: implicit}]}]", "implicit of login"),
    ],
)
def test_a_fact_of_the_api_that_openapi_lacks_is_named(keys, named):
    assert named in write(top=SHARED + keys)[1]


def test_a_mapping_keeps_the_types_that_have_their_short_names():
    union = "{name: com.acme.Box, type: 'oneOf(Tin, Lid)', discriminator: {field: id, mapping: [[tin, Tin]]}}"
    tin = "{name: com.acme.Tin, fields: [{name: id, type: string}]}"

    data, limitations = write(**{"definitions/box": f"definitions: [{union}, {tin}]"})

    mapping = data["components"]["schemas"]["com.acme.Box"]["discriminator"].get("mapping")
    assert ({"tin": "#/components/schemas/com.acme.Tin"}, "") == (mapping, limitations)
