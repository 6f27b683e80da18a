"""The author's structure in the model: media types, and the order of fields, tags and operations."""

from apiglot.model.storage.files import load_model

from tests.model.apis import dump_model
from tests.sources.build import api, definition, document, v2, v3

STRING = {"type": "string"}


def content_of(operation, payload):
    return [(each.name, str(each.type)) for each in operation.list_content(payload)]


def test_each_response_keeps_its_media_types_and_their_schemas():
    listed = {"type": "array", "items": STRING, "maxItems": 3}
    responses = {
        "200": {"content": {"application/json": {"schema": listed}, "text/csv": {"schema": STRING}, "image/png": {}}},
        "204": {"description": "Empty"},
        "400": {"content": {"application/problem+json": {"schema": STRING}}},
    }

    (operation,) = api(v3({}, {"/a": {"get": {"responses": responses}}})).standalone_operations

    assert [
        [("application/json", "[]string"), ("image/png", "any"), ("text/csv", "string")],
        [],
        [("application/problem+json", "string")],
    ] == [content_of(operation, each) for each in operation.responses]
    assert 3 == operation.responses[0].content[0].facts.max_items


def test_swagger_media_types_apply_to_payloads_with_a_schema():
    stated = {
        "parameters": [{"in": "body", "name": "b", "schema": STRING}],
        "responses": {"200": {"schema": STRING}, "204": {}},
    }

    (operation,) = api(
        v2({}, {"/a": {"put": stated}}, consumes=["text/plain"], produces=["text/csv"])
    ).standalone_operations

    assert [["text/plain"], ["text/csv"], []] == [
        [each.name for each in payload.content] for payload in (operation.body, *operation.responses)
    ]


def test_fields_keep_their_order_through_inheritance_and_model_files():
    base = {"properties": {"z": STRING, "b": STRING}}
    child = {"allOf": [{"$ref": "#/components/schemas/Base"}, {"properties": {"y": STRING}}, {"properties": {"a": {}}}]}

    stored = load_model(dict(dump_model(api(v3({"Base": base, "Child": child})))))

    assert ["z", "b", "y", "a"] == [field.name for field in definition(stored, "Child").fields]


def test_tags_and_their_operations_keep_their_order():
    paths = {
        "/z": {"post": {"tags": ["b"]}, "get": {"tags": ["b"]}},
        "/y": {"get": {"tags": ["undeclared"]}},
        "/a": {"get": {"tags": ["b"]}, "put": {"tags": ["c"]}},
    }
    top = {
        "tags": [{"name": "c", "x-displayName": "Sea"}, {"name": "b"}],
        "x-tagGroups": [{"name": "All", "tags": ["b"]}],
    }

    (source,) = api(document({"openapi": "3.0.0", "paths": paths, **top})).sources

    assert [
        ("c", "Sea", ("PUT /a",)),
        ("b", "", ("POST /z", "GET /z", "GET /a")),
        ("undeclared", "", ("GET /y",)),
    ] == [(tag.name, tag.title, tag.operations) for tag in source.tags]
    assert [("All", ("b",))] == [(group.name, group.tags) for group in source.tag_groups]
