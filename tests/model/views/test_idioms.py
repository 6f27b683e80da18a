"""The idioms of REST schemas: null alternatives, constants, discriminators, and the labels of alternatives."""

import pytest
from apiglot.model.api import Discriminator
from apiglot.model.types import Json
from apiglot.model.views.idioms import resolve_idioms

from tests.sources.build import api, crd, definition, document

FUEL = {"$ref": "#/components/schemas/Fuel"}


def resolve(schema, version="3.0.3", paths=None):
    schemas = {"Fuel": {"type": "string", "enum": ["diesel"]}, "Engine": {"properties": {"fuel": schema}}}
    return resolve_idioms(api(document({"openapi": version, "paths": paths or {}, "components": {"schemas": schemas}})))


def labels(model):
    return [each.display_name for each in model.definitions() if each.heading]


@pytest.mark.parametrize("keyword", ["anyOf", "oneOf"])
@pytest.mark.parametrize(
    "null", [{"nullable": True}, {"type": "null"}, {"enum": [None]}, {"const": None}, {"type": ["null"]}]
)
def test_every_spelling_of_null_makes_the_field_nullable(keyword, null):
    model = resolve({keyword: [FUEL, null]})

    (field,) = definition(model, "Engine").fields
    assert ('ref("Fuel")', True, []) == (str(field.type), field.nullable, labels(model))


def test_the_description_of_null_is_kept():
    (field,) = definition(resolve({"oneOf": [FUEL, {"type": "null", "description": "Sails."}]}), "Engine").fields

    assert [(Json(None), "Sails.")] == [(each.value, each.description) for each in field.values]


def test_the_only_alternative_besides_null_gives_the_field_its_constraints():
    model = resolve({"type": "array", "items": {"anyOf": [{"type": "integer", "minimum": 1}, {"nullable": True}]}})

    engine = definition(model, "Engine")
    (field,) = engine.fields
    assert ("[]integer", 1, True) == (str(field.type), field.items.minimum, field.items.nullable)
    assert {"Engine.fuel.option1", "Engine.fuel.option2"} == set(engine.former_headings)


@pytest.mark.parametrize("version", ["3.0.3", "3.1.0"])
def test_titled_constants_are_documented_values(version):
    options = [{"const": 1, "title": "Inland", "description": "Rivers."}, {"const": 2, "title": "Open sea: any"}]

    (field,) = definition(resolve({"oneOf": options}, version), "Engine").fields

    assert ("integer", [1, 2]) == (str(field.type), [each.value for each in field.enum])
    assert [("Inland", "Rivers."), ("Open sea: any", "")] == [(each.title, each.description) for each in field.values]


@pytest.mark.parametrize("extension", [{"x-enumDescriptions": {"b": "Bee."}}, {"x-enum-descriptions": ["", "Bee."]}])
def test_enum_descriptions_are_documented_values(extension):
    (field,) = definition(resolve({"type": "string", "enum": ["a", "b"], **extension}), "Engine").fields

    assert [("b", "Bee.")] == [(each.value.value, each.description) for each in field.values]


def test_parameters_and_bodies_are_resolved_too():
    schema = {"anyOf": [FUEL, {"nullable": True}]}
    operation = {
        "parameters": [{"name": "q", "in": "query", "schema": schema}],
        "responses": {"200": {"content": {"application/json": {"schema": schema}}}},
    }

    model = resolve({}, paths={"/a": {"get": operation}})

    (response,) = model.standalone_operations[0].responses
    assert ('ref("Fuel")', True) == (str(response.type), response.facts.nullable)
    assert ('ref("Fuel")', True) == (str(model.parameters[0].type), model.parameters[0].nullable)


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ([{"type": "integer", "minimum": 0}, {"type": "string", "maxLength": 9}], ["(integer)", "(string)"]),
        ([{"properties": {"by": {"const": name}}} for name in ("card", "cash")], ["(card)", "(cash)"]),
        ([{"properties": {"id": {}, name: {"type": "string"}}} for name in ("a", "b")], ["(a)", "(b)"]),
        ([{"title": "Gift card", "properties": {"a": {}}}, FUEL], ["(Gift card)"]),
        ([{"title": "Pay when it arrives, in cash", "properties": {"till": {}}}, FUEL], ["(till)"]),
    ],
)
def test_an_alternative_is_labelled_by_what_sets_it_apart(options, expected):
    assert [f"Engine.fuel {each}" for each in expected] == labels(resolve({"oneOf": options}, "3.1.0"))


def test_a_type_inside_the_only_alternative_is_labelled_by_its_field_path():
    tank = {"type": "object", "properties": {"tank": {"properties": {"litres": {"type": "integer"}}}}}

    assert ["Engine.fuel", "Engine.fuel.tank"] == labels(resolve({"anyOf": [tank, {"nullable": True}]}))


def test_a_discriminator_maps_values_to_types():
    stated = {"propertyName": "by", "mapping": {"f": FUEL["$ref"], "e": "Engine"}}

    (field,) = definition(resolve({"oneOf": [FUEL], "discriminator": stated}), "Engine").fields

    assert Discriminator(field="by", mapping=(("e", "Engine"), ("f", "Fuel"))) == field.discriminator


def test_resolving_twice_changes_nothing():
    model = resolve({"anyOf": [{"properties": {"a": {"type": "string"}}}, FUEL, {"nullable": True}]})

    assert model == resolve_idioms(model)


def test_custom_resources_are_left_alone():
    model = api(crd({"port": {"anyOf": [{"type": "integer"}, {"type": "string"}], "nullable": True}}))

    assert model is resolve_idioms(model)
