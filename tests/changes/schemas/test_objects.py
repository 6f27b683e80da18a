"""An object that gains its first field, or loses its last: that field is the change, and nothing else is."""

from typing import Any

import pytest
from apiglot.changes.diff import find_changes
from apiglot.model.api import Api

from tests.sources.build import api, crd, v2

STATED = {
    "description": "Anything.",
    "minProperties": 1,
    "x-kubernetes-preserve-unknown-fields": True,
    "x-kubernetes-validations": [{"rule": "self.size() > 0", "message": "not empty"}],
}


def held(shape: str, schema: dict[str, Any]) -> dict[str, Any]:
    """The schema of a field that holds an object, or lists or maps of it."""
    for word in reversed(shape.split()):
        schema = {
            "object": schema,
            "list": {"type": "array", "description": "Several.", "items": schema},
            "map": {"type": "object", "maxProperties": 9, "additionalProperties": schema},
        }[word]
    return schema


def shown(base: Api, revision: Api) -> list[tuple[str, str]]:
    return [(change.rule, change.label) for change in find_changes(base, revision) if change.level != "hidden"]


@pytest.mark.parametrize("shape", ["object", "list", "map", "list list", "map list", "list map"])
@pytest.mark.parametrize("facts", [{}, STATED], ids=["bare", "stated"])
def test_the_first_field_of_an_object_is_the_only_change(shape: str, facts: dict[str, Any]):
    bare = {"type": "object"} | facts
    before = api(crd({"cloud": held(shape, bare)}))
    after = api(crd({"cloud": held(shape, bare | {"properties": {"region": {"type": "string"}}})}))

    assert [("field-added", "Widget.spec.cloud.region")] == shown(before, after)
    assert [("field-removed", "Widget.spec.cloud.region")] == shown(after, before)


@pytest.mark.parametrize("shape", ["object", "list", "map"])
def test_what_else_changed_of_the_object_is_said(shape: str):
    before = api(crd({"cloud": held(shape, {"type": "object", "minProperties": 1})}))
    after = {"type": "object", "minProperties": 2, "properties": {"region": {"type": "string"}}}

    found = shown(before, api(crd({"cloud": held(shape, after)})))

    assert [
        ("bound-tightened", "Widget.spec.cloud"),
        ("field-added", "Widget.spec.cloud.region"),
    ] == found


def test_an_object_that_extends_a_type_keeps_that_type():
    ref = {"allOf": [{"$ref": "#/definitions/a.b.Plot"}]}
    owner = {"type": "object", "properties": {"plot": ref}}
    extended = {"type": "object", "properties": {"plot": ref | {"properties": {"size": {"type": "string"}}}}}
    plot = {"a.b.Plot": {"type": "object"}}

    assert [("field-added", "Garden.plot.size")] == shown(
        api(v2({"a.b.Garden": owner} | plot)), api(v2({"a.b.Garden": extended} | plot))
    )


def test_a_type_with_a_name_of_its_own_is_another_type():
    plain = {"type": "object", "properties": {"plot": {"type": "object"}}}
    named = {"type": "object", "properties": {"plot": {"$ref": "#/definitions/a.b.Plot"}}}
    plot = {"a.b.Plot": {"type": "object", "properties": {"size": {"type": "string"}}}}

    assert [("type-changed", "Garden.plot"), ("field-added", "Garden.plot.size")] == shown(
        api(v2({"a.b.Garden": plain})), api(v2({"a.b.Garden": named} | plot))
    )
