"""A second wording of a parameter is shortened only if it continues the first."""

import pytest
from apiglot.document.continuations import find_continuation
from apiglot.text.description import parse_description


@pytest.mark.parametrize(
    ("start", "whole", "added"),
    [
        ("A name.", "A name.\n\nPatches need it.", ["Patches need it."]),
        ("A name.", "A name. Patches need it.\n\nOthers do not.", ["Patches need it.", "Others do not."]),
        ("A name", "A name of a manager", []),
        ("A name.", "The name. Patches need it.", []),
        ("A name.\n\nIt is short.", "A name.", []),
        ("", "A name.", []),
    ],
)
def test_only_whole_sentences_at_the_end_are_an_addition(start, whole, added):
    blocks = find_continuation(parse_description(start).blocks, parse_description(whole).blocks)

    assert added == [block.text for block in blocks]
