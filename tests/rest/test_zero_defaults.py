"""A REST default of `false` or `0` is a fact, and finding it after an upgrade is no change of the API."""

import json

import pytest
from apiglot.changes.diff import find_changes
from apiglot.model.import_gaps import ZERO_DEFAULTS, ImportGaps
from msgspec import UNSET
from msgspec.structs import replace

from tests.rest.pages import OK, describe_api, json_body, ref, render, text_of
from tests.sources.build import api, definition, document

BOOLEAN, INTEGER = {"type": "boolean"}, {"type": "integer"}


def describe(field, item=INTEGER):
    """An API with a required field, and with lists in a type, an unused type, a parameter and a response."""
    levels = {"type": "array", "items": item}
    firing = {"type": "object", "required": ["glazed"], "properties": {"glazed": field, "levels": levels}}
    operation = {
        "tags": ["Firings"],
        "parameters": [{"name": "shelves", "in": "query", "schema": levels}],
        "requestBody": json_body(ref("Firing")),
        "responses": OK | {"202": {"description": "Queued.", **json_body(levels)}},
    }
    return describe_api({"/firings": {"post": operation}}, {"Firing": firing, "Unused": firing})


def take_in(field, item=INTEGER):
    return api(document(describe(field, item)))


def as_old_import(model):
    return replace(model, sources=tuple(replace(source, keeps_zero_defaults=False) for source in model.sources))


def list_rules(base, revision):
    return {change.rule for change in find_changes(base, revision)}


@pytest.mark.parametrize("field", [BOOLEAN | {"default": False}, INTEGER | {"default": 0, "minimum": 0}])
def test_a_required_field_shows_its_default_and_stays_required(field):
    page = text_of(render(describe(field), "definitions/firing"))

    assert f"glazed required Default: {json.dumps(field['default'])}" in page.replace(f" {field['type']}", "")


@pytest.mark.parametrize(
    "field",
    [
        INTEGER | {"default": 0, "minimum": 1},
        INTEGER | {"default": 0, "minimum": 0, "exclusiveMinimum": True},
        INTEGER | {"default": 0, "maximum": -1},
        INTEGER | {"default": 0, "enum": [1, 2]},
        BOOLEAN | {"default": False, "enum": [True]},
    ],
)
def test_a_default_that_its_own_constraints_reject_is_dropped(field):
    assert definition(take_in(field), "Firing").fields[0].default is UNSET


def test_the_diff_compares_such_a_default():
    without, false, true = (take_in(BOOLEAN | stated) for stated in ({}, {"default": False}, {"default": True}))

    assert list_rules(false, true) == {"default-changed"}
    assert list_rules(without, false) == {"default-added"}


def test_defaults_that_an_old_import_dropped_are_not_compared():
    old = as_old_import(take_in(BOOLEAN))
    new = take_in(BOOLEAN | {"default": False}, INTEGER | {"default": 0})

    assert list_rules(old, new) == list_rules(new, old) == set()
    assert [omission.what for omission in ImportGaps(old).list_unrecorded(new)] == [ZERO_DEFAULTS]


def test_an_old_import_hides_no_other_default():
    old = as_old_import(take_in(BOOLEAN))
    new = take_in(BOOLEAN | {"default": True})

    assert list_rules(old, new) == {"default-added"}
    assert list(ImportGaps(old).list_unrecorded(new)) == []
