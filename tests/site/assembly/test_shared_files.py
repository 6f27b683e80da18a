"""The preview rebuilds for a file of docs/ that belongs to no language, but never in a loop."""

import os

import pytest
from apiglot.site.assembly.shared_files import SharedFiles

from tests.site.projects import write_files

NOTE = "snippets/note.md"


@pytest.fixture
def shared(tmp_path):
    write_files(tmp_path, {NOTE: "One"})
    return SharedFiles(tmp_path, excluded=[tmp_path / "en"])


@pytest.mark.parametrize("files", [{NOTE: "One"}, {"en/a.md": "A"}, {"snippets/.note.md.swp": "A"}])
def test_other_files_and_the_same_content_need_no_build(tmp_path, shared, files):
    write_files(tmp_path, files)

    assert set() == shared.take_changes()


@pytest.mark.parametrize("folder", ["node_modules", ".venv", "tools/node_modules", "snippets/.git"])
def test_the_folders_of_tools_are_not_listed(tmp_path, shared, monkeypatch, folder):
    write_files(tmp_path, {f"{folder}/lib/a.js": "A", NOTE: "Two"})
    listed, scandir = [], os.scandir
    monkeypatch.setattr(os, "scandir", lambda path: listed.append(str(path)) or scandir(path))

    assert {tmp_path / NOTE} == shared.take_changes()
    assert str(tmp_path / "snippets") in listed
    assert str(tmp_path / folder) not in listed


def test_a_moved_file_needs_one_build(tmp_path, shared):
    (tmp_path / NOTE).rename(tmp_path / "note.md")

    assert {tmp_path / NOTE, tmp_path / "note.md"} == shared.take_changes()
    assert set() == shared.take_changes()


@pytest.mark.parametrize(("name", "repeats"), [("id.txt", 1), ("log-{}.txt", 1), (NOTE, 5)])
def test_changes_during_builds_are_followed_a_limited_number_of_times(tmp_path, shared, name, repeats):
    write_files(tmp_path, {NOTE: "Edited"})
    builds = 0
    while builds < 20 and shared.take_changes():
        builds += 1
        write_files(tmp_path, {name.format(builds): "x" * builds})
        shared.record_build()

    assert 1 + repeats == builds
