"""The validator proves a value valid or wrong, or says that it does not know."""

import random

import pytest
from apiglot.model.types import Ref
from apiglot.schema.conversion import Converter
from apiglot.schema.validation import ExampleBudget, RestValidator
from jsonschema import Draft202012Validator

from tests.rest.bodies import STRING, ref, requiring
from tests.sources.build import api, document

INTEGER = {"type": "integer"}
LOOKAHEAD = {"pattern": "^(?!x)"}
"""RE2 has no lookahead, so this cannot be checked."""
SCHEMAS = {"A": {"properties": {"a": STRING}}, "B": requiring(b=INTEGER)}


def convert(schema, side=None, **schemas):
    model = api(document({"openapi": "3.1.0", "components": {"schemas": {"T": schema, **SCHEMAS, **schemas}}}))
    return Converter({each.name: each for each in model.definitions()}, side).refer(Ref("T"))


def judge(schema, value, side=None, **schemas):
    verdict = RestValidator().check(convert(schema, side, **schemas), value)
    if verdict.violation:
        return f"{verdict.violation.location}: {verdict.violation.rule}"
    return "valid" if verdict.is_certain else "undecided"


@pytest.mark.parametrize(
    ("schema", "value", "expected"),
    [
        (requiring(a={"items": requiring(b=STRING)}), {"a": [{}]}, "$.a[0]: required: b"),
        ({"additionalProperties": False}, {"a b": 1}, '$["a b"]: additionalProperties: false'),
        ({"multipleOf": 0.01}, 0.07, "valid"),
        ({"type": "string", "format": "date"}, "2026-02-30", "$: format: date"),
        ({"type": "string", "format": "uri"}, "example", "undecided"),
        ({"allOf": [ref("B")], "nullable": True}, None, "valid"),
        ({"not": {"minimum": 1, "exclusiveMinimum": True}}, 1, "valid"),
        ({"oneOf": [ref("A"), ref("B")]}, {"b": 1}, "$: oneOf"),
        ({"oneOf": [STRING, ref("B")]}, {"b": "1"}, "$.b: type: integer"),
        (LOOKAHEAD, "x", "undecided"),
        ({"not": LOOKAHEAD}, "x", "undecided"),
        ({"oneOf": [STRING | LOOKAHEAD, STRING]}, "x", "undecided"),
        (requiring(a=LOOKAHEAD, b=STRING), {"a": "x", "b": 1}, "$.b: type: string"),
        ({"not": {"$ref": "https://schemas.invalid/a.json"}}, 1, "undecided"),
        ({"not": {"minLength": "three"}}, "a", "undecided"),
        ({"anyOf": [ref("T"), STRING]}, 1, "undecided"),
    ],
)
def test_a_verdict_names_the_place_and_the_rule(schema, value, expected):
    assert expected == judge(schema, value)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ({"kind": "b", "b": 1}, "valid"),
        ({"kind": "b"}, "$: required: b"),
        ({"kind": "c"}, '$.kind: enum: ["a", "b"]'),
    ],
)
def test_a_discriminator_selects_the_alternative_to_check(value, expected):
    discriminator = {"propertyName": "kind", "mapping": {"a": "A", "b": "B"}}

    assert expected == judge({"oneOf": [ref("A"), ref("B")], "discriminator": discriminator}, value)


def test_a_required_field_of_the_other_side_may_be_missing():
    schema = {"allOf": [ref("B"), {"properties": {"b": {"readOnly": True}}}]}

    assert ["valid", "$: required: b"] == [judge(schema, {}, side) for side in ("request", "response")]


def test_a_spent_budget_leaves_a_value_undecided():
    verdict = RestValidator(steps=5).check(convert({"items": INTEGER}), [*range(10), "a"])

    assert (None, False) == verdict


def draw_value(draw, depth=0):
    kind = draw.randrange(4 if depth > 1 else 7)
    if kind < 4:
        return [draw.choice(["", "a", "xy"]), draw.randrange(3), True, 1.5][kind]
    if kind == 4:
        return [draw_value(draw, depth + 1) for _ in range(draw.randrange(4))]
    return {name: draw_value(draw, depth + 1) for name in draw.sample(["a", "b", "x1"], draw.randrange(4))}


@pytest.mark.cel
@pytest.mark.parametrize(
    "schema",
    [
        {"allOf": [ref("A"), ref("B")], "unevaluatedProperties": False},
        {"anyOf": [ref("A"), ref("B")], "unevaluatedProperties": INTEGER},
        {"if": {"required": ["a"]}, "then": ref("A"), "else": ref("B"), "unevaluatedProperties": False},
        {"prefixItems": [STRING], "contains": INTEGER, "unevaluatedItems": False},
        {"prefixItems": [STRING], "items": INTEGER, "uniqueItems": True},
        {"properties": {"a": STRING}, "patternProperties": {"^x": INTEGER}, "additionalProperties": False},
        {"dependentRequired": {"a": ["b"]}, "dependentSchemas": {"b": ref("A")}, "propertyNames": {"maxLength": 1}},
        {"oneOf": [{"required": ["a"]}, {"required": ["b"]}], "not": {"required": ["x1"]}},
        {"oneOf": [ref("A"), ref("B")]},
    ],
)
def test_verdicts_on_objects_and_lists_agree_with_plain_jsonschema(schema):
    schema = {"type": "array" if "prefixItems" in schema else "object", **schema}
    reference = Draft202012Validator(schema | {"components": {"schemas": SCHEMAS}})
    converted, draw = convert(schema), random.Random(0)
    values = [value for _ in range(600) if isinstance(value := draw_value(draw), dict | list)]

    values += [{"b": 1}, ["a", 1]]

    verdicts = [RestValidator().check(converted, value).is_valid for value in values]

    assert list(map(reference.is_valid, values)) == verdicts
    assert {True, False} == set(verdicts)


@pytest.mark.parametrize(
    ("items", "is_unique"),
    [
        ([{"id": number} for number in range(2000)], True),
        ([{"id": number % 1999} for number in range(2000)], False),
        ([{"a": 1, "b": [2]}, {"b": [2.0], "a": 1}], False),
        ([1, True, "1", [1], [True], {"1": 1}, {}, [], None, 0, False], True),
    ],
)
def test_unique_items_are_compared_as_json_values(items, is_unique):
    verdict = judge({"type": "array", "uniqueItems": True}, items)

    assert verdict == ("valid" if is_unique else "$: uniqueItems: true")


def test_long_lists_count_towards_the_budget():
    codes = [f"code-{number}" for number in range(2000)]

    assert judge({"type": "array", "items": {"enum": codes}}, codes) == "undecided"


@pytest.mark.slow
def test_costly_examples_share_a_budget_and_leave_ordinary_ones_decided():
    alternatives = {f"A{number}": requiring(**{f"field{number}": STRING}) for number in range(200)}
    costly, ordinary = convert({"oneOf": list(map(ref, alternatives))}, **alternatives), convert(requiring(a=STRING))
    budget = ExampleBudget()

    violations = [budget.find_violation(costly, {"other": number}) for number in range(200)]

    assert violations[0].keyword == "oneOf"
    assert violations[-1] is None
    assert budget.find_violation(ordinary, {"a": 1}).keyword == "type"


@pytest.mark.parametrize(
    ("bound", "inside"),
    [
        ({"minimum": 2, "exclusiveMinimum": True}, [3]),
        ({"minimum": 2, "exclusiveMinimum": False}, [2, 3]),
        ({"maximum": 2, "exclusiveMaximum": True}, [1]),
        ({"maximum": 2, "exclusiveMaximum": False}, [1, 2]),
    ],
    ids=str,
)
def test_a_flag_makes_the_bound_of_a_raw_schema_exclusive(bound, inside):
    verdicts = {value: judge({"not": bound}, value) for value in (1, 2, 3)}

    assert verdicts == {value: "$: not" if value in inside else "valid" for value in (1, 2, 3)}


@pytest.mark.parametrize(
    ("choice", "counts"),
    [
        ({"oneOf": [{"required": ["a"]}, {"required": ["b"]}]}, [1]),
        ({"anyOf": [{"required": ["a"]}, {"required": ["b"]}]}, [1, 2]),
        ({"not": {"required": ["a", "b"]}}, [0, 1]),
    ],
    ids=["exactly-one", "at-least-one", "at-most-one"],
)
def test_a_choice_accepts_the_right_numbers_of_fields(choice, counts):
    schema = {"properties": {"a": INTEGER, "b": INTEGER}, **choice}
    values = [{}, {"a": 1}, {"a": 1, "b": 1}]

    assert [len(value) for value in values if judge(schema, value) == "valid"] == counts
