"""Translators see, correct and approve built-in translations in their own PO files."""

import pytest
from apiglot import Project
from apiglot.i18n.built_in_review import copy_built_in
from apiglot.i18n.entries import Catalog, Entry
from apiglot.workspace.documents import build_document

from tests.i18n.projects import configure, edit_entry, read_entries, read_stats, render_page, run

LIST = "A list of {kind} objects."
BUILT_IN = "Список обʼєктів {kind}."


def find_list_text(project):
    document = build_document(Project.load(project), "uk")
    texts = document.iter_texts(document.page("reference/light/lamp-v1.md"))
    return next(text for text in texts if text.msgid == "A list of Lamp objects.")


@pytest.mark.parametrize("selector", ["Lamp", "light", "uk", "locales/uk/LC_MESSAGES/light.po", "*"])
def test_review_copies_built_in_text_as_drafts_while_the_page_stays_translated(lamps, selector):
    before = render_page(lamps, "uk")

    run(lamps, "update", "--review", selector)

    entry = read_entries(lamps, "uk")[LIST]
    assert (entry.msgstr, entry.state) == (BUILT_IN, "draft")
    assert "model-written" in entry.notes
    assert render_page(lamps, "uk") == before
    assert "0 changed" in run(lamps, "update")


def test_review_leaves_other_domains_alone(lamps):
    run(lamps, "update", "--review", "Lamp")

    assert not any(entry.has_text for entry in read_entries(lamps, "uk", "common").values())


def test_an_unknown_selector_is_refused_with_a_suggestion(lamps):
    assert "Did you mean 'Lamp'?" in run(lamps, "update", "--review", "Lamps", code=3)


def test_an_approved_copy_becomes_the_projects_own_translation(lamps):
    run(lamps, "update", "--review", "Lamp")
    assert find_list_text(lamps).origin == "built-in"

    run(lamps, "update", "--accept", "light")

    assert find_list_text(lamps).origin == "project"
    assert read_entries(lamps, "uk")[LIST].notes == ""
    assert read_stats(lamps, "uk")["domains"]["light"]["built_in"] == 0


def test_a_corrected_copy_is_never_overwritten(lamps):
    run(lamps, "update", "--review", "Lamp")
    edit_entry(lamps, "uk", LIST, msgstr="Перелік {kind}.")

    run(lamps, "update", "--review", "Lamp")

    entry = read_entries(lamps, "uk")[LIST]
    assert entry.msgstr == "Перелік {kind}."
    assert BUILT_IN in entry.comment


def test_an_unedited_copy_follows_the_built_in_translation():
    key = ("", "The lamp.")
    empty = Catalog(domain="light", entries=(Entry(msgid=key[1]),))
    copied = copy_built_in(empty, {key: "Лампа."}, {key})

    (entry,) = copy_built_in(copied, {key: "Світильник."}, ()).entries

    assert entry == copy_built_in(empty, {key: "Світильник."}, {key}).entries[0]
    assert entry.msgstr == "Світильник."


def test_a_published_draft_wins_unless_it_is_an_unedited_copy(lamps):
    configure(lamps, translations={"publish_drafts": True})
    run(lamps, "update", "--review", "Lamp")
    assert find_list_text(lamps).state == "translated"

    edit_entry(lamps, "uk", LIST, msgstr="Перелік {kind}.")

    assert (find_list_text(lamps).text, find_list_text(lamps).state) == ("Перелік Lamp.", "draft")


def test_readers_get_the_built_in_text_when_the_projects_own_is_outdated(lamps):
    edit_entry(lamps, "uk", LIST, msgstr="Старий текст {kind}.", flags=("fuzzy",), previous="An old {kind}.")

    run(lamps, "update", "--review", "Lamp")

    assert read_entries(lamps, "uk")[LIST].msgstr == "Старий текст {kind}."
    assert find_list_text(lamps).text == "Список обʼєктів Lamp."
