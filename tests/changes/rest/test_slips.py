"""Correcting a common slip is no break, and other changes to such a value keep their verdicts and fingerprints."""

import pytest
from apiglot.changes.diff import find_changes

from tests.sources.build import api, document

STRING = {"type": "string"}


def list_of(items=STRING, **keywords):
    return {"type": "array", "items": items, **keywords}


def read(schema, name="Filter"):
    reference = {"$ref": f"#/components/schemas/{name}"}
    operation = {
        "parameters": [{"name": "k", "in": "query", "schema": schema}],
        "requestBody": {"content": {"application/json": {"schema": reference}}},
        "responses": {"200": {"description": "OK"}},
    }
    components = {"schemas": {name: {"type": "object", "properties": {"f": schema}}}}
    return api(document({"openapi": "3.0.3", "paths": {"/a": {"post": operation}}, "components": components}))


def list_errors(base, revision):
    return [change for change in find_changes(base, revision) if change.level == "error"]


ON_LIST = list_of(enum=["x", "y"])
ON_ITEMS = list_of(STRING | {"enum": ["x", "y"]})
DESCRIBED = ON_LIST | {"x-enumDescriptions": {"x": "The first."}}


@pytest.mark.parametrize(
    ("base", "revision"),
    [
        (ON_LIST, ON_ITEMS),
        (DESCRIBED, ON_ITEMS),
        (ON_ITEMS, ON_ITEMS | {"enum": ["x", "y"]}),
        (ON_LIST, DESCRIBED),
        (ON_LIST, list_of(enum=["x", "y", None], nullable=True)),
    ],
)
@pytest.mark.parametrize("name", ["Filter", "Renamed"])
def test_an_enum_that_keeps_its_values_breaks_nothing(base, revision, name):
    assert list_errors(read(base), read(revision, name)) == []


@pytest.mark.parametrize(
    ("base", "revision"),
    [(ON_LIST, list_of(STRING | {"enum": ["x"]})), (ON_ITEMS, ON_ITEMS | {"enum": ["x"]}), (list_of(), ON_LIST)],
)
def test_a_lost_value_is_a_break_wherever_the_enum_stands(base, revision):
    assert len(list_errors(read(base), read(revision))) == 2


def list_parameter_errors(base, revision):
    return [change.fingerprint for change in list_errors(read(base), read(revision)) if "query" in change.path]


QUOTED = {"type": "boolean", "default": "false"}


@pytest.mark.parametrize("revision", [QUOTED | {"default": False}, QUOTED | STRING])
def test_a_default_that_is_sent_as_the_same_text_breaks_nothing(revision):
    assert list_parameter_errors(QUOTED, revision) == []


def test_acknowledgements_of_an_earlier_release_still_match():
    """These fingerprints are those of 0.9.0."""
    assert list_parameter_errors(ON_LIST, list_of(enum=["x"])) == ["82ecf826a03a"]
    assert list_parameter_errors(QUOTED, QUOTED | {"default": "true"}) == ["a163feef9d33"]
