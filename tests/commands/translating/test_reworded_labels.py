"""A reworded string of a template, or title of a group, keeps its translation as outdated, and the diff counts it."""

import shutil

import pytest

from tests.i18n.projects import configure, edit_entry, make_project, po_file, read_entries, run
from tests.support.git_commands import git
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

TRANSLATION = "Освітлення"


def set_title(project, text):
    configure(project, groups=[{"name": "light.example.com", "title": text}])


def set_string(project, text):
    template = "{% extends 'resource.md.j2' %}{% block footer %}{{ _('TEXT') }}{% endblock %}"
    write(project, {"templates/resource.md.j2": template.replace("TEXT", text)})


def commit_translation(folder, set_text, text):
    project = make_project(folder, "en,uk")
    set_text(project, text)
    run(project, "sync")
    edit_entry(project, "uk", text, "ui", msgstr=TRANSLATION)
    run(project, "sync")
    git(project, "init")
    git(project, "add", "--all")
    git(project, "commit", "--message", "Translate")
    return project


REWORDINGS = [(set_title, "Lighting", "Lamps and bulbs"), (set_string, "Ask the team.", "Ask the lighting team.")]


@pytest.mark.parametrize(("set_text", "old", "new"), REWORDINGS)
def test_the_translation_becomes_outdated(tmp_path, set_text, old, new):
    project = commit_translation(tmp_path, set_text, old)

    set_text(project, new)
    run(project, "sync")

    entry = read_entries(project, "uk", "ui")[new]
    assert ("outdated", TRANSLATION, old) == (entry.state, entry.msgstr, entry.previous)
    assert "uk: 1 outdated, 1 (" in run(project, "diff", "HEAD")


@pytest.mark.parametrize(("set_text", "old", "new"), REWORDINGS)
def test_a_file_that_is_returned_late_gives_an_outdated_translation(tmp_path, set_text, old, new):
    project = commit_translation(tmp_path, set_text, old)
    late = shutil.copy(po_file(project, "uk", "ui"), tmp_path)
    edit_entry(project, "uk", old, "ui", msgstr="")
    set_text(project, new)
    run(project, "sync")

    shutil.copy(late, po_file(project, "uk", "ui"))
    run(project, "sync")

    entry = read_entries(project, "uk", "ui")[new]
    assert ("outdated", TRANSLATION) == (entry.state, entry.msgstr)


def test_final_punctuation_keeps_the_translation(tmp_path):
    project = commit_translation(tmp_path, set_string, "Ask the team.")

    set_string(project, "Ask the team!")
    run(project, "sync")

    assert read_entries(project, "uk", "ui")["Ask the team!"].is_published


@pytest.mark.parametrize(("title", "is_counted"), [("Lamps and bulbs", True), ("Storage", False)])
def test_the_diff_counts_a_new_title_unless_it_has_a_built_in_translation(tmp_path, title, is_counted):
    project = commit_translation(tmp_path, set_string, "Ask the team.")

    set_title(project, title)

    assert is_counted == ("uk: 1 (3 words) to translate" in run(project, "diff", "HEAD"))
