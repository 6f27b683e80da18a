"""Each type of a kind says at which paths it stands in the kind."""

from apiglot.document.fields.field_paths import path_suffix
from apiglot.document.nodes import FieldPaths, ResourcePage
from apiglot.model.api import Definition
from apiglot.model.types import Array, Map, Scalar

from tests.document.builders import api, definition, field, pages, resource


def paths(*definitions: Definition) -> dict[str, FieldPaths | None]:
    page = next(each for each in pages(api(resource("Tree", *definitions))).values() if isinstance(each, ResourcePage))
    return {section.title: section.paths for section in page.sections}


def shown(found: FieldPaths | None) -> list[str]:
    return [link.text for link in found.paths] if found else []


def test_a_type_stands_at_its_shortest_paths():
    found = paths(
        definition("a.v1.Tree", field("spec", "a.v1.Spec"), field("leaf", "a.v1.Leaf")),
        definition("a.v1.Spec", field("leaves", "[]a.v1.Leaf"), field("named", "map[string]a.v1.Branch")),
        definition("a.v1.Branch", field("leaf", "a.v1.Leaf"), field("last", "a.v1.Leaf")),
        definition("a.v1.Leaf"),
    )

    assert found["Tree"] is None
    assert ["spec"] == shown(found["Spec"])
    assert ["leaf", "spec.leaves", "spec.named{}.leaf"] == shown(found["Leaf"])
    assert found["Leaf"]
    assert 1 == found["Leaf"].more
    assert "Spec-leaves" == found["Leaf"].paths[1].anchor


def test_types_that_hold_each_other_have_an_end():
    found = paths(
        definition("a.v1.Tree", field("spec", "a.v1.Branch")),
        definition("a.v1.Branch", *(field(f"branch{at}", "a.v1.Twig") for at in range(20))),
        definition("a.v1.Twig", *(field(f"twig{at}", "a.v1.Branch") for at in range(20))),
    )

    assert ["spec"] == shown(found["Branch"])
    assert ["spec.branch0", "spec.branch1", "spec.branch2"] == shown(found["Twig"])


def test_lists_and_maps_are_steps_of_a_path():
    assert "" == path_suffix(Scalar("string"))
    assert "[]{}" == path_suffix(Array(Map(Scalar("string"))))
