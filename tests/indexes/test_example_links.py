"""The HTML of the example beside the tree."""

import lxml.html
import pytest
from apiglot.indexes.example import link_example


@pytest.mark.parametrize(
    ("text", "paths"),
    [
        ("a: # <b>\n  - {b: 1, 'c d': 2}", ["a", "a.b", "a.c%20d"]),
        ("a: |\n  not: a key\nb: </pre>", ["a", "b"]),
        ("a: чайник 🫖\nb:\nc: 1", ["a", "b", "c"]),
        ("a: &x {b: *x}\nc: *x", ["a", "a.b", "c"]),
        ("a: 1\n---\nb: 2", ["a"]),
        ("a: [<i>", []),
    ],
)
def test_keys_are_linked_and_the_text_is_unchanged(text, paths):
    pre = lxml.html.fromstring(f"<pre>{link_example(text)}</pre>")

    assert pre.text_content() == text
    assert pre.xpath("a/@href") == [f"#path={path}" for path in paths]
    assert [key.strip("'")[-1] for key in pre.xpath("a/text()")] == [path[-1] for path in paths]


def test_fragments_take_values_from_the_first_item_only():
    pre = lxml.html.fromstring(f"<pre>{link_example('a: [{b: 1}, {b: 2, c: 3}]')}</pre>")

    assert [(each.get("data-value"), each.text) for each in pre.xpath("*[@data-value]")] == [("a.b", "1")]
