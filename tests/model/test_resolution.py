"""Validation and the diff resolve a type in the same way."""

import pytest
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.kubernetes.schema import Schema
from apiglot.model.api import Definition, Field, Keywords
from apiglot.model.types import Json, Object, Ref, Scalar

STRING = Scalar("string")
RULES = (Json({"allOf": [{"$ref": "#/components/schemas/Tagged"}]}), Json({"required": ["name"]}))
DEFINITIONS = {
    each.name: each
    for each in (
        Definition(name="Named", type=Object(), fields=(Field(name="name", type=STRING),)),
        Definition(name="Tagged", type=Object(), fields=(Field(name="tag", type=STRING),)),
        Definition(name="Pet", type=Ref("Named"), other_rules=RULES),
        Definition(name="Alias", type=Ref("Pet")),
        Definition(name="Loop", type=Ref("Loop")),
    )
}


@pytest.mark.parametrize("resolve", [Schema, SchemaNode])
def test_fields_are_inherited_through_aliases_and_every_parent(resolve):
    resolved = resolve(Ref("Alias"), Keywords(), DEFINITIONS)

    assert Object() == resolved.type
    assert {"name": True, "tag": False} == {name: field.required for name, field in resolved.fields.items()}


@pytest.mark.parametrize("resolve", [Schema, SchemaNode])
def test_a_circular_reference_ends(resolve):
    assert ["Loop"] == resolve(Ref("Loop"), Keywords(), DEFINITIONS).names
