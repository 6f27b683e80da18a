"""The type that each value of a discriminator selects."""

import pytest
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.schemas.selection import map_selected_types
from apiglot.model.api import Discriminator
from apiglot.model.types import Json, OneOf, Ref

from tests.changes.builders import definition, field


@pytest.mark.parametrize(("enum", "more"), [((), {"kitten": "Cat"}), ((Json("cat"),), {})], ids=["allowed", "refused"])
def test_a_value_selects_neither_a_sibling_nor_a_type_that_refuses_it(enum, more):
    mapping = (("cat", "Cat"), ("dog", "Dog"), ("hen", "Hen"), ("kitten", "Cat"))
    types = [
        definition(field("kind"), name="Pet", discriminator=Discriminator(field="kind", mapping=mapping)),
        definition(field("kind", enum=enum), name="Cat", type=Ref("Pet")),
        definition(name="Dog", type=Ref("Pet")),
        definition(name="Hen", type=Ref("Pet")),
    ]
    union = SchemaNode(OneOf((Ref("Cat"), Ref("Dog"))), None, {type_.name: type_ for type_ in types})

    assert {"cat": "Cat", "dog": "Dog"} | more == map_selected_types(union)
