"""References in places where OpenAPI allows none."""

import json

import pytest
from apiglot.errors import SourceError
from apiglot.model.storage.limits import Limits
from apiglot.sources import InputFile

from tests.sources.build import definition, result

PARTS = {
    "text": "A lamp gives light.",
    "again": {"$ref": "#/text"},
    "fields": {"watts": {"type": "integer", "description": {"$ref": "#/text"}}},
    "names": ["watts"],
    "colours": ["red", "blue"],
    "sample": {"watts": 60},
    "info": {"title": "Lamps", "version": "2"},
    "tag": {"name": "Lamps", "description": {"$ref": "intro.md"}},
    "responses": {"200": {"description": "The lamps."}},
    "parameters": [{"name": "q", "in": "query"}],
    "description": {"type": "string", "maxLength": 9},
}


def part(name):
    return {"$ref": f"parts.json#/{name}"}


@pytest.fixture
def import_split(tmp_path):
    (tmp_path / "parts.json").write_text(json.dumps(PARTS))
    (tmp_path / "intro.md").write_text("Start: *here*.\n")

    def run(lamp, top=None, **options):
        data = {"openapi": "3.0.3", "paths": {}, "components": {"schemas": {"Lamp": lamp}}, **(top or {})}
        path = tmp_path / "api.json"
        path.write_text(json.dumps(data))
        return result(InputFile(name=str(path), source="test", data=path.read_bytes(), path=path), **options)

    return run


def test_the_keywords_of_a_schema_can_be_references(import_split):
    found = import_split(
        {
            "description": part("again"),
            "properties": part("fields"),
            "required": part("names"),
            "example": part("sample"),
        }
    )

    lamp = definition(found.api, "Lamp")
    assert ("A lamp gives light.", {"watts": 60}, ()) == (lamp.description, lamp.example.value, found.left_out)
    assert [("watts", True, "A lamp gives light.")] == [(f.name, f.required, f.description) for f in lamp.fields]


def test_the_parts_of_a_document_can_be_references(import_split):
    operation = {
        "tags": ["Lamps"],
        "summary": part("text"),
        "responses": part("responses"),
        "parameters": part("parameters"),
    }
    top = {"info": part("info"), "tags": [part("tag")], "paths": {"/lamps": {"get": operation}}}

    model = import_split({"enum": part("colours")}, top).api

    (source,), (found,) = model.sources, model.standalone_operations
    assert ("Lamps", "2", "Start: *here*.") == (source.title, source.version, source.tags[0].description)
    assert ("A lamp gives light.", ("q",), "200") == (found.summary, found.parameters, found.responses[0].code)
    assert ["red", "blue"] == [each.value for each in definition(model, "Lamp").enum]


def test_a_field_that_is_named_like_a_keyword_stays_a_reference(import_split):
    model = import_split({"properties": {"description": part("description")}}).api

    assert ['ref("Description")'] == [str(field.type) for field in definition(model, "Lamp").fields]


def test_an_example_that_is_a_schema_stays_as_written(import_split):
    example = {"$ref": "#/components/schemas/Lamp"}

    assert example == definition(import_split({"example": example}).api, "Lamp").example.value


@pytest.mark.parametrize(
    "inner", [{"description": part("missing")}, {"properties": {"$ref": "#/components/schemas/Lamp/properties"}}]
)
def test_a_missing_or_circular_target_is_left_out_and_named(import_split, inner):
    lamp = {"properties": {"inner": inner}}

    assert ["dangling-ref"] == [each.reason for each in import_split(lamp).left_out]
    with pytest.raises(SourceError):
        import_split(lamp, strict=True)


def test_copies_count_against_the_limit(import_split):
    with pytest.raises(SourceError, match=r"limits\.aliases"):
        import_split({"properties": part("fields")}, limits=Limits(aliases=2))
