"""A counterexample with many items is short, and can still be copied."""

import pytest
import yaml
from apiglot.changes.change import Counterexample
from apiglot.changes.reports.counterexample import format_counterexample
from apiglot.model.types import Json


def format_spec(spec):
    return format_counterexample(Counterexample(manifest=Json({"spec": spec}), outcome="refused"))


@pytest.mark.parametrize(
    "spec",
    [[{}] * 101, ["y", "a, b: c"] * 50, [{"id": n} for n in range(99)], {f"key{n}": "a" for n in range(101)}],
    ids=["empty objects", "strings", "objects", "map"],
)
def test_many_items_share_a_few_lines(spec):
    lines = format_spec(spec)

    assert len(lines) < 15
    assert max(map(len, lines)) < 130
    assert yaml.safe_load("\n".join(lines)) == {"spec": spec}


def test_a_short_list_has_one_line_for_each_item():
    sentence = "a word " * 30

    assert format_spec([1, sentence])[1:] == ["spec:", "- 1", f'- "{sentence}"']


def test_a_thousand_items_are_left_to_the_json_report():
    assert "too long to show" in format_spec({"cows": [{}] * 1001})[-1]
