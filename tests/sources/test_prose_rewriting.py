"""Values change in the text of a file, and everything else stays as it was written."""

from typing import Any

import pytest
from apiglot.model.storage.limits import Limits
from apiglot.sources.prose.files import SourceFile
from apiglot.sources.prose.rewriting import Rewriter
from apiglot.sources.reading.documents import InputFile


def rewrite(text: str, edits: dict[Any, Any], name: str = "api.yaml") -> str:
    file = SourceFile(InputFile(name=name, source="", data=text.encode()), Limits())
    return Rewriter(file).rewrite(edits).decode()


@pytest.mark.parametrize(
    ("before", "value", "after"),
    [
        ("# é😀\na: old # note\nb: 1.10\n", "новий", "# é😀\na: новий # note\nb: 1.10\n"),
        ("a: old\n", "так: ні #1", 'a: "так: ні #1"\n'),
        ("a: old\n", "No", 'a: "No"\n'),
        ("a: old\n  wrapped\nb: 1\n", "x\ny", 'a: "x\\ny"\nb: 1\n'),
        ("a: |-\n    old\n\nb: 1\n", "x\n\n- y", "a: |-\n    x\n\n    - y\n\nb: 1\n"),
        ("a: >\n  old\n  text\nb: 1\n", "x\n", "a: |\n  x\nb: 1\n"),
        ("a: >- # why\n  old\nb: 1\n", "x", "a: |- # why\n  x\nb: 1\n"),
        ("a: |+ # why\n  old\n\nb: 1\n", "x\n\n", 'a: "x\\n\\n" # why\n\nb: 1\n'),
        ("{a: old, b: 1}\n", "x, y", '{a: "x, y", b: 1}\n'),
        ("a: !!str 'old'\r\nb: 1\r\n", "x\u2028", 'a: !!str "x\\u2028"\nb: 1\n'),
    ],
)
def test_a_yaml_string_is_replaced(before: str, value: str, after: str) -> None:
    assert rewrite(before, {(0, "a"): value}) == after


@pytest.mark.parametrize(
    ("before", "edits", "after"),
    [
        ("tags:\n- name: a\n", {(0, "tags", 0, "x"): "1"}, 'tags:\n- name: a\n  x: "1"\n'),
        ("tags:\n- {name: d}\n", {(0, "tags", 0, "x"): "2"}, 'tags:\n- {name: d, "x": "2"}\n'),
        ("tags:\n- name: a\n", {(0, "tags", 1): {"name": "e"}}, 'tags:\n- name: a\n- {"name": "e"}\n'),
        ("tags:\n- name: a\n", {(0, "y"): "3"}, 'tags:\n- name: a\ny: "3"\n'),
    ],
)
def test_a_key_or_an_item_is_added_to_yaml(before: str, edits: dict[Any, Any], after: str) -> None:
    assert rewrite(before, edits) == after


def test_several_additions_to_yaml_keep_their_order() -> None:
    text = "---\n---\ntags:\n- name: a # first\n  b: |\n    c\n- {name: d}\n"
    edits = {(0, "tags", 0, "x"): "1", (0, "tags", 1, "x"): "2", (0, "tags", 2): {"name": "e"}, (0, "y"): "3"}
    assert rewrite(text, edits).split("\n") == [
        "---",
        "---",
        "tags:",
        "- name: a # first",
        "  b: |",
        "    c",
        '  x: "1"',
        '- {name: d, "x": "2"}',
        '- {"name": "e"}',
        'y: "3"',
        "",
    ]


def test_an_alias_stays_if_all_its_uses_change() -> None:
    text = "a: &shared\n  d: old\nb:\n  <<: *shared\n"
    assert rewrite(text, {(0, "a", "d"): "new", (0, "b", "d"): "new"}) == text.replace("old", "new")


@pytest.mark.parametrize(
    ("before", "pointer", "after"),
    [
        ("a: &x old\nb: *x # note\n", ("a",), 'a: &x new\nb: "old" # note\n'),
        ("a: &x old\nb: *x\n", ("b",), 'a: &x old\nb: "new"\n'),
        ("a: &x {d: old}\nb: [*x, *x]\n", ("b", 1, "d"), 'a: &x {d: old}\nb: [*x, {"d": "new"}]\n'),
        ("a: &x {d: old}\nb:\n  <<: *x\n", ("b", "d"), 'a: &x {d: old}\nb:\n  <<: *x\n  d: "new"\n'),
        ("a: &x {d: old}\nb:\n  <<: *x\n", ("a", "d"), 'a: &x {d: "new"}\nb:\n  <<: *x\n  d: "old"\n'),
        ("a: &x 1\nb:\n  c: *x\n", ("b", "d"), 'a: &x 1\nb:\n  c: *x\n  d: "new"\n'),
        (
            "a: &x old\nb: &y [*x]\nc: *y\n",
            ("b", 0),
            'a: &x old\nb: &y ["new"]\nc: ["old"]\n',
        ),
    ],
)
def test_only_the_aliases_that_differ_from_their_anchor_are_expanded(
    before: str, pointer: tuple[Any, ...], after: str
) -> None:
    rest = "# A comment\nversion: 1.10\n"
    assert rewrite(before + rest, {(0, *pointer): "new"}) == after + rest


def test_json_keeps_its_layout_and_numbers() -> None:
    text = '{\n  "a\\"": ["[", {"b": "old"}],\n  "n": 1.0e2,\n  "t": []\n}\n{"b": "old"}'
    edits = {(0, 'a"', 1, "b"): "新", (0, "c"): "x", (0, "t", 0): 1, (0, "t", 1): 2, (1, "b"): "y"}
    expected = '{\n  "a\\"": ["[", {"b": "新"}],\n  "n": 1.0e2,\n  "t": [1, 2],\n  "c": "x"\n}\n{"b": "y"}'
    assert rewrite(text, edits, "api.json") == expected


@pytest.mark.parametrize(
    ("before", "key", "after"),
    [
        ("a: {\n  n: x # why\n  }\n", "d", 'a: {\n  n: x, "d": "new" # why\n  }\n'),
        ("a: {\n  n: x,\n  # why,\n  }\n", "d", 'a: {\n  n: x, "d": "new",\n  # why,\n  }\n'),
        ("a: { # why\n  }\n", "d", 'a: {"d": "new" # why\n  }\n'),
        ("a: [\n  x # why\n  ]\n", 1, 'a: [\n  x, "new" # why\n  ]\n'),
        ("a:\n  d: &x # why\n    old\n", "d", "a:\n  d: &x # why\n    new\n"),
    ],
)
def test_a_comment_beside_the_change_stays(before: str, key: str | int, after: str) -> None:
    assert rewrite(before, {(0, "a", key): "new"}) == after


def test_lost_comments_are_counted() -> None:
    rewriter = Rewriter(SourceFile(InputFile(name="a.yaml", source="", data=b"# one\na: b # two\n"), Limits()))

    assert rewriter.count_lost_comments(rewriter.rewrite({(0, "a"): "c"})) == 0
    assert rewriter.count_lost_comments(b"# A header\na: '# two'\n") == 2
