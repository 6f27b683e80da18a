"""Every bound and every choice of fields accepts the values up to its limit, and no others."""

import pytest
from apiglot.kubernetes.validation.validator import Validator
from apiglot.model.api import RequiredSet

from tests.changes.builders import of_field


def is_valid(value, type_, **facts):
    manifest = {"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "a"}, "size": value}
    api = of_field(type=type_, **facts)
    return not Validator({each.name: each for each in api.definitions()}).validate(api.resources[0], manifest).errors


@pytest.mark.parametrize(
    ("type_", "facts", "accepted", "rejected"),
    [
        ("integer", {"minimum": 2}, [2, 3], [1]),
        ("integer", {"maximum": 2}, [1, 2], [3]),
        ("integer", {"minimum": 2, "exclusive_minimum": True}, [3], [1, 2]),
        ("integer", {"maximum": 2, "exclusive_maximum": True}, [1], [2, 3]),
        ("integer", {"multiple_of": 2}, [0, 4], [1, 3]),
        ("string", {"min_length": 2}, ["ab", "abc"], ["a"]),
        ("string", {"max_length": 2}, ["a", "ab"], ["abc"]),
        ("[]integer", {"min_items": 1}, [[1], [1, 2]], [[]]),
        ("[]integer", {"max_items": 1}, [[], [1]], [[1, 2]]),
        ("map[string]integer", {"min_properties": 1}, [{"a": 1}, {"a": 1, "b": 1}], [{}]),
        ("map[string]integer", {"max_properties": 1}, [{}, {"a": 1}], [{"a": 1, "b": 1}]),
    ],
    ids=str,
)
def test_a_bound_holds_on_both_sides_of_its_limit(type_, facts, accepted, rejected):
    assert [value for value in (*accepted, *rejected) if is_valid(value, type_, **facts)] == accepted


@pytest.mark.parametrize(
    ("rule", "counts"), [("exactly-one", [1]), ("at-least-one", [1, 2]), ("at-most-one", [0, 1]), ("none", [0])]
)
def test_a_choice_accepts_the_right_numbers_of_fields(rule, counts):
    choice = (RequiredSet(rule=rule, members=(("a",), ("b",))),)
    values = [{}, {"a": 1}, {"a": 1, "b": 1}]

    assert [len(value) for value in values if is_valid(value, "map[string]integer", required_sets=choice)] == counts
