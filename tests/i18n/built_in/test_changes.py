"""Built-in translations follow a change of the English like a project's own, without an earlier `--review`."""

import pytest

from tests.i18n.projects import configure, edit_entry, make_project, po_file, read_entries, render_page, run, write_crd

KEY = "The label key that the selector applies to."
CHANGED = "The label key that the selector never applies to."


def change_english(project, english):
    return run(project, "import", write_crd(project, {"key": english}), "--update")


@pytest.fixture
def project(tmp_path):
    return make_project(tmp_path, "en,uk", {"key": KEY})


@pytest.fixture
def built_in(tmp_path):
    reviewed = make_project(tmp_path / "reviewed", "en,uk", {"key": KEY})
    run(reviewed, "update", "--review", "uk")
    return read_entries(reviewed, "uk")[KEY].msgstr


@pytest.mark.parametrize("english", [KEY.lower(), KEY.replace("label key", "Label  Key"), KEY[:-1]])
def test_a_cosmetic_change_keeps_the_built_in_translation(project, built_in, english):
    assert "uk: 99% translated; 1 message to translate in" in change_english(project, english)

    assert built_in in render_page(project, "uk")


def test_another_change_gives_an_outdated_entry_that_is_never_published(project, built_in):
    configure(project, translations={"publish_drafts": True})

    assert "1 outdated" in change_english(project, CHANGED)
    run(project, "update", "--accept", "uk", "--doubtful", "--unverified")

    entry = read_entries(project, "uk")[CHANGED]
    assert (entry.state, entry.previous, entry.msgstr) == ("outdated", KEY, built_in)
    assert "model-written" in entry.notes
    assert built_in not in render_page(project, "uk")
    assert ": up to date" in run(project, "update")


def test_the_old_translation_outlasts_a_second_change_and_is_not_archived(project, built_in):
    change_english(project, CHANGED)
    change_english(project, "The key that it never applies to.")
    assert read_entries(project, "uk")["The key that it never applies to."].previous == KEY

    change_english(project, KEY)

    assert not read_entries(project, "uk")[KEY].translated
    assert built_in in render_page(project, "uk")
    assert not read_entries(project, "uk", "archive")


def test_a_corrected_entry_is_published(project):
    change_english(project, CHANGED)

    edit_entry(project, "uk", CHANGED, msgstr="Ключ, до якого селектор ніколи не застосовується.", flags=())

    assert "селектор ніколи не" in render_page(project, "uk")


def test_a_project_that_never_had_catalogs_gets_the_old_translation_too(project, built_in):
    for file in (project / "locales").rglob("*.po*"):
        file.unlink()

    change_english(project, CHANGED)

    assert read_entries(project, "uk")[CHANGED].msgstr == built_in


def test_no_entry_is_filled_if_the_new_english_has_a_built_in_translation(project):
    other = "Required. A list of node selector terms. The terms are ORed."

    change_english(project, other)

    assert not read_entries(project, "uk")[other].has_text


def test_no_entry_is_filled_if_built_in_translations_are_off(project):
    configure(project, translations={"built_in": False})

    change_english(project, CHANGED)

    assert not read_entries(project, "uk")[CHANGED].has_text


def test_the_old_translation_outlasts_a_file_that_is_returned_late(project, built_in):
    stale = po_file(project, "uk").read_bytes()
    change_english(project, CHANGED)

    po_file(project, "uk").write_bytes(stale)
    run(project, "update")

    entry = read_entries(project, "uk")[CHANGED]
    assert (entry.state, entry.previous, entry.msgstr) == ("outdated", KEY, built_in)
