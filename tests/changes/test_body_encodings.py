"""Changes to how a body is written: the names in XML, and the encoding of a form's fields."""

import pytest
from apiglot.changes.diff import find_changes
from apiglot.model.api import Omission
from msgspec.structs import replace

from tests.changes.test_verdicts import parse_table, schema, worst_effect
from tests.sources.build import api, v2, v3

FORM = schema("properties: {name: STR, tags: {type: array, items: STR}, size: {properties: {width: INT}}}")


def import_pet(pet, *, media_type="application/xml", name="Pet", in_response=False):
    types = schema(
        f"{name}: {{{pet}}}, Tag: {{type: string, xml: {{name: tag}}}}".replace("@", "#/components/schemas/")
    )
    message = {"content": {media_type: {"schema": {"$ref": f"#/components/schemas/{name}"}}}}
    operation = {"responses": {"200": message}} if in_response else {"requestBody": message}
    return api(v3(types, {"/pets": {"post": operation}}))


def import_field(field, **options):
    return import_pet(f"properties: {{id: {{{field}}}, parent: {{$ref: '@Pet'}}}}", **options)


def import_form(encoding):
    content = {"multipart/form-data": {"schema": FORM, "encoding": schema(encoding)}}
    return api(v3({}, {"/pets": {"post": {"requestBody": {"content": content}}}}))


def list_encodings(base, revision):
    changes = find_changes(base, revision)
    return [(change.base, change.revision) for change in changes if change.rule == "serialization-changed"]


XML_CHANGES = """
xml: {name: a} | xml: {name: b} | a | b
type: string | type: string, xml: {name: b} | id | b
type: string | type: string, xml: {attribute: true} | id | @id
xml: {namespace: 'urn:a'} | xml: {namespace: 'urn:b'} | {urn:a}id | {urn:b}id
type: array, items: STR | type: array, items: STR, xml: {wrapped: true} | id | id/id
type: array, items: STR | type: array, items: {$ref: '@Tag'} | id | tag
properties: {a: STR} | properties: {a: {type: string, xml: {name: b}}} | a | b
oneOf: [{properties: {a: STR}}, INT] | oneOf: [{properties: {a: {type: string, xml: {name: b}}}}, INT] | a | b
"""
SAME_XML = """
type: string | type: string, xml: {name: id}
type: array, items: STR | type: array, items: STR, xml: {name: unwrapped}
xml: {namespace: 'urn:a', prefix: a} | xml: {namespace: 'urn:a', prefix: b}
type: string, xml: {name: tag} | $ref: '@Tag'
"""


@pytest.mark.parametrize("in_response", [False, True])
@pytest.mark.parametrize(("old", "new", "old_name", "new_name"), parse_table(XML_CHANGES))
def test_another_name_in_xml_is_breaking(old, new, old_name, new_name, in_response):
    models = [import_field(field, in_response=in_response) for field in (old, new)]

    assert list_encodings(*models) == [(old_name, new_name)]
    assert worst_effect(find_changes(*models)) == "breaking"


@pytest.mark.parametrize(("old", "new"), parse_table(SAME_XML))
def test_another_spelling_of_the_same_xml_is_no_change(old, new):
    assert list_encodings(import_field(old), import_field(new)) == []


def test_xml_names_do_not_matter_in_json():
    models = [import_field(f"xml: {{name: {name}}}", media_type="application/json") for name in "ab"]

    assert list(find_changes(*models)) == []


@pytest.mark.parametrize(
    ("old", "new", "effect"),
    [
        ("xml: {name: pet}", "xml: {name: animal}", "breaking"),
        ("", "xml: {name: Pet}", "compatible"),
        ("", "", "may-break"),
    ],
)
def test_the_root_element_has_the_name_of_its_type_unless_it_states_one(old, new, effect):
    base, revision = import_pet(f"type: object, {old}"), import_pet(f"type: object, {new}", name="Animal")

    assert worst_effect(find_changes(base, revision)) == effect


FORM_CHANGES = """
- | tags: {explode: false} | breaking
tags: {style: pipeDelimited} | tags: {style: spaceDelimited} | breaking
size: {style: deepObject, explode: true} | - | breaking
name: {contentType: text/csv} | name: {contentType: text/html} | may-break
- | size: {contentType: application/xml} | may-break
name: {contentType: image/png} | name: {contentType: 'text/csv, image/*'} | compatible
- | tags: {style: form, explode: true}, name: {explode: false} | compatible
- | size: {contentType: application/json}, name: {contentType: text/plain} | compatible
"""


@pytest.mark.parametrize(("old", "new", "effect"), parse_table(FORM_CHANGES))
def test_the_encoding_of_a_form_field_is_compared_with_its_defaults(old, new, effect):
    assert worst_effect(find_changes(import_form(old), import_form(new))) == effect


def import_swagger(collection):
    field = {"in": "formData", "name": "ids", "type": "array", "items": {"type": "string"}}
    operation = {"consumes": ["multipart/form-data"], "parameters": [field | {"collectionFormat": collection}]}
    return api(v2({}, {"/pets": {"post": operation}}))


@pytest.mark.parametrize(("collection", "shown"), [("pipes", "pipeDelimited"), ("multi", "form, exploded")])
def test_the_collection_format_of_a_swagger_form_is_compared(collection, shown):
    assert list_encodings(import_swagger("csv"), import_swagger(collection)) == [("form", shown)]


def test_the_default_collection_format_that_an_earlier_import_did_not_store_is_no_change():
    current = import_swagger("csv")
    (operation,) = current.discovery
    earlier = replace(current, discovery=(replace(operation, body=replace(operation.body, encoding=())),))

    assert list_encodings(earlier, current) == list_encodings(current, earlier) == []


@pytest.mark.parametrize("keyword", ["xml", "encoding", "collectionFormat"])
def test_a_keyword_that_an_earlier_import_left_out_is_no_change(keyword):
    earlier, current = import_form("-"), import_form("tags: {explode: false}")
    if keyword == "xml":
        earlier, current = import_field("type: string"), import_field("type: string, xml: {name: b}")
    omission = Omission(reason="annotation", what=keyword, explanation="not supported")
    earlier = replace(earlier, sources=(replace(earlier.sources[0], left_out=(omission,)),))

    assert list_encodings(earlier, current) == list_encodings(current, earlier) == []
