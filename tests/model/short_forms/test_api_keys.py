"""A hand-written REST API can state what an imported one can, and one run names all of its unknown keys."""

import json

import pytest
from apiglot.errors import ModelError
from apiglot.model.api import Tag, TagGroup
from apiglot.model.storage.files import load_model
from apiglot.model.types import Json
from apiglot.workspace.model_writing import read_editor_schemas

from tests.model.short_forms.lamp import LAMP, PAGE

OPERATIONS = """\
operations:
- {tag: Boxes, method: PUT, path: /boxes}
- {tag: Boxes, method: GET, path: /boxes}
- {tag: Staff, method: GET, path: /staff}
- {tag: Staff, other_tags: [Boxes], method: GET, path: /staff/boxes}
"""
WRITE_ONLY = (Json({"writeOnly": True}),)


def describe(keys):
    return load_model({"discovery.yaml": f"{keys}\n{OPERATIONS}"}).own_source


def load_box(field):
    texts = {"definitions/box.yaml": f"definitions:\n- name: Box\n  fields:\n  - {field}\n"}
    return load_model(texts).common[0].definitions[0].fields[0]


def test_the_version_and_the_terms_are_read():
    source = describe("version: '2.1'\nterms_of_service: https://shop.example/terms")

    assert ("2.1", "https://shop.example/terms") == (source.version, source.terms_of_service)


@pytest.mark.parametrize(
    ("written", "stored"),
    [
        ("MIT", ("MIT",)),
        ("[MIT, https://a.b]", ("MIT", "https://a.b")),
        ("{url: https://a.b, name: MIT}", ("MIT", "https://a.b")),
    ],
)
def test_a_license_and_a_contact_are_stored_as_an_import_stores_them(written, stored):
    source = describe(f"license: {written}\ncontact: {written}")

    assert stored == source.license == source.contact


def test_listed_tags_come_first_and_keep_the_order_of_their_operations():
    source = describe("tags: [{name: Staff, description: People.}]\ntag_groups: [{name: All, tags: [Staff]}]")

    staff = Tag(name="Staff", description="People.", operations=("GET /staff", "GET /staff/boxes"))
    assert (staff, Tag(name="Boxes", operations=("PUT /boxes", "GET /boxes", "GET /staff/boxes"))) == source.tags
    assert (TagGroup(name="All", tags=("Staff",)),) == source.tag_groups


def test_a_tag_can_be_a_name_or_state_its_own_order():
    staff, boxes = describe("tags: [Staff, {name: Boxes, operations: [GET /boxes]}]").tags

    assert ("Staff", ("GET /boxes", "PUT /boxes", "GET /staff/boxes")) == (staff.name, boxes.operations)


def test_a_repeated_tag_is_refused():
    with pytest.raises(ModelError, match="#/tags/1: 'Staff' appears twice"):
        describe("tags: [Staff, {name: Staff}]")


def test_an_operation_is_internal_if_all_of_its_tags_are():
    api = load_model({"discovery.yaml": f"tags: [{{name: Staff, internal: true}}]\n{OPERATIONS}"})

    assert ["GET /staff"] == [operation.request for operation in api.standalone_operations if operation.internal]


def test_write_only_is_the_rule_that_an_import_stores():
    assert load_box("{name: pin, type: string, write_only: true}").other_rules == WRITE_ONLY
    assert load_box("{name: pins, type: '[]string', items: {write_only: true}}").items.other_rules == WRITE_ONLY
    assert load_box("{name: pin, type: string, write_only: false}").other_rules == ()


def test_write_only_in_an_example_is_data():
    assert Json({"write_only": 1}) == load_box("{name: flags, type: object, example: {write_only: 1}}").example


def test_editors_offer_write_only_where_it_is_accepted():
    schemas = {path: json.loads(text) for path, text in read_editor_schemas(has_operation_sets=True).items()}

    assert "write_only" in schemas[".schema/definition.json"]["$defs"]["Field"]["properties"]
    assert "write_only" not in json.dumps(schemas[".schema/overlay.json"])


@pytest.mark.parametrize(
    ("keys", "advice"),
    [
        ("fields: [{name: length, type: integer}]", "its own type: put the fields in an entry of `definitions`"),
        ("items: {properties: {}}", "its own type"),
        ("writeOnly: true", "did you mean write_only"),
        ("write_only: sometimes", "expected true or false"),
        ("format: date", r"string\(date-time\)"),
    ],
)
def test_a_key_of_json_schema_gets_advice(keys, advice):
    with pytest.raises(ModelError, match=advice):
        load_box(f"{{name: size, type: object, {keys}}}")


@pytest.mark.parametrize(
    ("text", "advice"),
    [
        ("operations: [{parameters: [limit, {name: q, in: query}]}]", "0/parameters/1: .* in parameters.yaml"),
        ("all: {parameters: [{name: q}]}\noperations: []", "all/parameters/0: .* in parameters.yaml"),
        ("operations: [{responses: {200: {description: OK}}}]", "0/responses: .*code: 200"),
        ("operations: [{responses: [{status: 200}]}]", "did you mean code"),
    ],
)
def test_an_operation_in_the_form_of_openapi_gets_advice(text, advice):
    with pytest.raises(ModelError, match=advice):
        load_model({"discovery.yaml": text})


def test_one_error_names_the_unknown_keys_of_all_files():
    texts = {
        "discovery.yaml": "license: {name: MIT, link: x}\noperations:\n- operationId: a\n  body: {example: 1}\n",
        "operations.yaml": "parameter_group: {}\n",
        PAGE: LAMP.replace("standard", "{extends: standard, dorp: [list]}") + "colour: red\n",
    }
    with pytest.raises(ModelError) as raised:
        load_model(texts)

    errors = (raised.value, *raised.value.others)
    assert {"link", "operationId", "example", "parameter_group", "dorp", "colour"} == {
        error.pointer.rpartition("/")[2] for error in errors
    }
    assert [f"model/discovery.yaml:{line}" for line in (1, 3, 4)] == [error.where for error in errors[:3]]
