"""One schema counts as stricter than another only if a real validator agrees."""

from itertools import chain, product

import pytest
from apiglot.changes.verdicts.strictness import is_stricter
from jsonschema import Draft202012Validator

ONE, ONE_OR_TWO = {"const": 1}, {"enum": [1, 2]}
STRICT_AND_LOOSE = [
    (ONE, ONE_OR_TWO),
    ({"type": "integer"}, {"type": "number"}),
    ({"minimum": 2}, {"minimum": 1}),
    ({"maxLength": 1}, {"maxLength": 2}),
    ({"required": ["a", "b"]}, {"required": ["a"]}),
    ({"dependentRequired": {"a": ["b"]}}, {"dependentRequired": {"a": []}}),
    ({"not": ONE_OR_TWO}, {"not": ONE}),
    ({"anyOf": [ONE]}, {"anyOf": [ONE, {"type": "string"}]}),
    ({"allOf": [ONE_OR_TWO, {"minimum": 2}]}, {"allOf": [ONE_OR_TWO]}),
    ({"items": ONE}, {"items": ONE_OR_TWO}),
    ({"prefixItems": [ONE, ONE]}, {"prefixItems": [ONE]}),
    ({"properties": {"a": ONE}}, {"properties": {"a": ONE_OR_TWO}}),
]
WITH_SIBLINGS = [
    {"prefixItems": [True], "items": ONE},
    {"additionalProperties": False},
    {"properties": {"a": True}, "additionalProperties": False},
    {"if": ONE, "then": False},
    {"if": ONE_OR_TWO, "then": False},
]
VALUES = [None, 1, 1.5, 2, 3, "a", "ab", [1], [2], [1, 2], {}, {"a": 1}, {"a": 2}, {"a": 1, "b": 1}]


@pytest.mark.parametrize(("strict", "loose"), STRICT_AND_LOOSE, ids=str)
def test_a_narrower_keyword_is_stricter_and_a_wider_one_is_not(strict, loose):
    assert is_stricter(strict, loose)
    assert not is_stricter(loose, strict)


def test_a_stricter_schema_accepts_no_value_that_the_other_refuses():
    for first, second in product(chain(*STRICT_AND_LOOSE, WITH_SIBLINGS), repeat=2):
        if is_stricter(first, second):
            for value in filter(Draft202012Validator(first).is_valid, VALUES):
                assert Draft202012Validator(second).is_valid(value), (first, second)
