"""A guide that is no longer true fails its test."""

from pathlib import Path

import pytest

from tests.support.guide_runner import Block, Reader, matches_output


@pytest.mark.parametrize("shown", ["one 1\ntwo 2\n", "...\ntwo 2\n", "one ...\n...\ntwo 2\n"])
def test_dots_leave_out_lines_or_a_part_of_one(shown: str):
    assert matches_output(shown, "one 1\ntwo 2\n")


@pytest.mark.parametrize("shown", ["", "one 1\n", "one ... 2\n", "...\nwo 2\n", "one .\n...\n", "...\ntwo 2\none 1\n"])
def test_everything_else_must_be_printed_as_shown(shown: str):
    assert not matches_output(shown, "one 1\ntwo 2\n")


@pytest.mark.parametrize("session", ["$ false\n", "$ true\n$ echo $?\n1\n", "$ echo one\ntwo\n", "true\n"])
def test_a_session_with_another_result_fails(tmp_path: Path, session: str):
    with pytest.raises(AssertionError):
        Reader(tmp_path).follow(Block("console", "", session))


def test_an_edit_needs_the_lines_that_it_replaces(tmp_path: Path):
    reader, edit = Reader(tmp_path), Block("diff", "list.txt", " one\n-two\n+three\n")
    reader.follow(Block("text", "list.txt", "one\ntwo\n"))

    reader.follow(edit)

    assert "one\nthree\n" == (tmp_path / "list.txt").read_text(encoding="utf-8")
    with pytest.raises(AssertionError, match="does not have"):
        reader.follow(edit)


def test_an_addition_goes_where_its_title_says(tmp_path: Path):
    reader = Reader(tmp_path)
    reader.follow(Block("yaml", "a.yaml", "all:\n  tags:\n  - one\n  size: 1\n"))

    reader.follow(Block("yaml", "Under tags in a.yaml", "  - two\n"))
    reader.follow(Block("yaml", "Add to a.yaml", "title: A\n"))

    assert "all:\n  tags:\n  - one\n  - two\n  size: 1\ntitle: A\n" == (tmp_path / "a.yaml").read_text("utf-8")
    with pytest.raises(AssertionError, match="does not have the key"):
        reader.follow(Block("yaml", "Under fields in a.yaml", "  - three\n"))
