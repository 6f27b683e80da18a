"""Conflict markers of every style and size are read."""

import pytest
from apiglot.files.conflicts import find_marker_line, split_sides


@pytest.mark.parametrize("size", [7, 12])
@pytest.mark.parametrize("has_base", [False, True])
@pytest.mark.parametrize("end", ["\n", "\r\n"])
def test_both_sides_are_read(size, has_base, end):
    base = ["|" * size + " base", "old"] * has_base
    lines = ["Title", "=======", "<" * size + " HEAD", "ours", *base, "=" * size, "theirs", ">" * size + " other", ""]
    content = end.join(lines).encode()

    assert find_marker_line(content) == 3
    assert [side.split() for side in split_sides(content)] == [[b"Title", b"=======", x] for x in (b"ours", b"theirs")]
