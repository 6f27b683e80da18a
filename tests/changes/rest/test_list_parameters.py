"""A query parameter that took one value, and now takes a list."""

import pytest
from apiglot.changes.diff import find_changes

from tests.changes.verdict_cases import parse_table, schema, worst_effect
from tests.sources.build import api, document

COAT = "type: string, enum: [long, short]"
LISTS = """
type: string | uniqueItems: true, items: STR | compatible
type: string | minItems: 1, maxItems: 9, items: STR | compatible
type: string | minItems: 2, items: STR | breaking
type: string | maxItems: 0, items: STR | breaking
type: string | items: {COAT} | breaking
type: string | items: INT | breaking
type: integer, minimum: 1 | uniqueItems: true, items: STR | compatible
type: integer, minimum: 1 | items: {type: number, minimum: 0} | compatible
type: integer, minimum: 1 | items: {type: integer, minimum: 2} | breaking
type: string, maxLength: 5, pattern: ^a | items: {type: string, maxLength: 5, pattern: ^a} | compatible
type: string, maxLength: 5 | items: {type: string, maxLength: 4} | breaking
type: [string, 'null'] | type: [array, 'null'], uniqueItems: true, items: STR | compatible
COAT | items: {COAT} | compatible
COAT | items: {NAMED} | compatible
NAMED | uniqueItems: true, items: {NAMED} | compatible
COAT | items: STR, enum: [long, short] | compatible
COAT | items: STR, enum: [long] | breaking
COAT | items: {type: string, enum: [long, short, curly]} | compatible
COAT | items: {type: string, enum: [long]} | breaking
COAT, default: long | items: {COAT}, default: [long] | compatible
COAT, default: long | items: {COAT}, default: [short] | breaking
"""


def build(keywords, **more):
    keywords = keywords.replace("COAT", COAT).replace("NAMED", "$ref: '#/components/schemas/Coat'")
    parameter = {"name": "coat", "in": "query", "schema": schema(keywords), **more}
    paths = {"/pets": {"get": {"parameters": [parameter]}}}
    return api(document({"openapi": "3.1.0", "paths": paths, "components": {"schemas": {"Coat": schema(COAT)}}}))


def compare(old, new, **more):
    return list(find_changes(build(old), build(f"type: array, {new}", **more)))


@pytest.mark.parametrize(("old", "new", "effect"), parse_table(LISTS))
def test_the_old_value_must_be_a_valid_only_item(old, new, effect):
    assert effect == worst_effect(compare(old, new))


@pytest.mark.parametrize("more", [{"required": True}, {"style": "pipeDelimited", "explode": False}])
def test_another_break_of_the_parameter_still_counts(more):
    assert "breaking" == worst_effect(compare("COAT", "items: {COAT}", **more))


def test_an_enum_that_moves_to_the_items_is_reported_only_where_it_differs():
    changes = compare("COAT", "items: {type: string, enum: [long, short, curly]}")

    assert ["enum-value-added", "type-changed"] == [change.rule for change in changes]


def test_a_header_that_becomes_a_list_is_not_excused():
    old, new = (build(keywords, **{"in": "header"}) for keywords in ("COAT", "type: array, items: {COAT}"))

    assert "breaking" == worst_effect(find_changes(old, new))


EXPLODED = """
oneOf: [INT, {type: array, items: INT}] | query | breaking
type: [string, array], items: STR | query | breaking
anyOf: [{NAMED}, {oneOf: [INT, {type: array, items: {NAMED}}]}] | query | breaking
oneOf: [STR, {properties: {a: STR}}] | header | breaking
oneOf: [STR, {type: array, items: STR}] | header | compatible
oneOf: [INT, {NAMED}] | query | compatible
description: Anything. | query | compatible
"""


@pytest.mark.parametrize(("keywords", "place", "effect"), parse_table(EXPLODED))
def test_explode_matters_if_one_alternative_is_written_differently(keywords, place, effect):
    joined, exploded = (build(keywords, explode=explode, **{"in": place}) for explode in (False, True))

    assert effect == worst_effect(find_changes(joined, exploded)) == worst_effect(find_changes(exploded, joined))
