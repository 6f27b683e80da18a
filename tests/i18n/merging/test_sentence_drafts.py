"""Sentences that are already translated start the draft of another message."""

import polib
import pytest
from apiglot.i18n.built_in.sentences import join_sentences, pair_sentences

from tests.i18n.projects import configure, edit_entry, make_project, po_file, read_entries, render_page, run, write_crd

KNOWN = {"colour": "The colour of the bulb. It can be changed at any time.", "watts": "The power of the bulb"}
GERMAN = {"colour": "Die Farbe der Lampe. Sie lässt sich jederzeit ändern.", "watts": "Die Leistung der Lampe"}
COMPLETE = "The power of the bulb. It can be changed at any time."
COMPLETE_DE = "Die Leistung der Lampe. Sie lässt sich jederzeit ändern."
PARTIAL = "The shade of the lamp. It can be changed at any time."
PARTIAL_DE = "The shade of the lamp. Sie lässt sich jederzeit ändern."


@pytest.fixture
def project(tmp_path):
    project = make_project(tmp_path, "en,de", KNOWN | {"power": COMPLETE, "shade": PARTIAL})
    for field, text in GERMAN.items():
        edit_entry(project, "de", KNOWN[field], msgstr=text)
    return project


def test_known_sentences_give_a_complete_or_an_incomplete_draft(project):
    assert "2 messages drafted from known sentences" in run(project, "update")

    entries = read_entries(project, "de")
    assert (entries[COMPLETE].msgstr, entries[COMPLETE].state) == (COMPLETE_DE, "draft")
    assert (entries[PARTIAL].msgstr, entries[PARTIAL].state) == (PARTIAL_DE, "incomplete")
    assert ": up to date" in run(project, "update")
    assert COMPLETE_DE not in render_page(project, "de")


def test_a_translators_file_passes_the_check_before_and_after_the_drafts(project):
    for _ in range(2):
        report = run(project, "check", "--only", "catalogs")
        assert "catalog-stale" not in report
        assert "0 warnings" in report
        run(project, "update")


def test_an_incomplete_draft_is_neither_accepted_in_bulk_nor_published(project):
    configure(project, translations={"publish_drafts": True})
    run(project, "update")
    page = render_page(project, "de")

    assert "not translated" in run(project, "update", "--accept", "de", "--doubtful", "--unverified")

    assert COMPLETE_DE in page
    assert PARTIAL_DE not in page
    entries = read_entries(project, "de")
    assert (entries[COMPLETE].state, entries[COMPLETE].notes) == ("translated", "")
    assert entries[PARTIAL].state == "incomplete"


def test_an_unedited_draft_follows_a_correction_and_an_edited_one_stays(project):
    run(project, "update")
    edit_entry(project, "de", PARTIAL, msgstr="Der Schirm.")
    edit_entry(project, "de", KNOWN["colour"], msgstr="Die Farbe der Lampe. Sie ist jederzeit änderbar.")

    run(project, "update")

    entries = read_entries(project, "de")
    assert entries[COMPLETE].msgstr == "Die Leistung der Lampe. Sie ist jederzeit änderbar."
    assert entries[PARTIAL].msgstr == "Der Schirm."


def test_a_deleted_draft_does_not_come_back(project):
    run(project, "update")
    edit_entry(project, "de", PARTIAL, msgstr="", flags=())

    for _ in range(2):
        run(project, "update")
        assert read_entries(project, "de")[PARTIAL].msgstr == ""


def test_an_unedited_draft_is_not_kept_when_its_english_changes(project):
    run(project, "update")

    run(project, "import", write_crd(project, KNOWN | {"shade": "The shade of the lamp."}), "--update")

    assert read_entries(project, "de")["The shade of the lamp."].notes == ""
    assert po_file(project, "de", "archive").read_text(encoding="utf-8").count("msgid ") == 1, "only the header"


def test_a_draft_is_not_a_source_of_sentences(project):
    edit_entry(project, "de", KNOWN["colour"], flags=("fuzzy",))

    run(project, "update")

    assert read_entries(project, "de")[PARTIAL].msgstr == ""


def test_an_outdated_entry_shows_the_known_sentence_that_it_gained(project):
    longer = "The power of the bulb in watts. It can be changed at any time."

    run(project, "import", write_crd(project, KNOWN | {"watts": longer}), "--update")

    entry = read_entries(project, "de")[longer]
    assert (entry.state, entry.msgstr) == ("outdated", GERMAN["watts"])
    assert "It can be changed at any time. → Sie lässt sich jederzeit ändern." in entry.comment


@pytest.mark.parametrize("built_in", [True, False])
def test_built_in_sentences_are_reused_from_the_middle_of_a_passage(tmp_path, built_in):
    english = "The wicks of the lamp. The terms are ORed."
    project = make_project(tmp_path, "en,uk", {})
    configure(project, translations={"built_in": built_in})

    run(project, "import", write_crd(project, {"wicks": english}), "--update")

    entry = read_entries(project, "uk")[english]
    assert entry.state == ("incomplete" if built_in else "untranslated")
    assert ("model-written" in entry.notes) == built_in
    assert "ORed" not in entry.msgstr


def test_sentences_without_spaces_between_them_are_paired_and_joined():
    pairs = pair_sentences("The lamp is lit. It is hot.", "灯亮着。它很热。")

    assert pairs == [("The lamp is lit.", "灯亮着。"), ("It is hot.", "它很热。")]
    assert join_sentences(["灯亮着。", "It is hot.", "它很热。"]) == "灯亮着。It is hot. 它很热。"


def test_an_editor_that_wraps_comments_turns_no_status_line_into_a_remark(tmp_path):
    english = "Cannot be updated. The shade is green."
    project = make_project(tmp_path, "en,uk", {"shade": english})
    saved = polib.pofile(str(po_file(project, "uk")), wrapwidth=76)
    assert saved.find(english).fuzzy
    saved.find(english).flags.remove("fuzzy")
    saved.save()

    run(project, "update")

    assert read_entries(project, "uk")[english].remarks == ()


def test_a_draft_that_equals_a_label_on_the_page_is_not_reported_as_published(tmp_path):
    project = make_project(
        tmp_path, "en,uk", {"colour": "The colour. It is nice. Its methods:", "shade": "Its methods:"}
    )
    edit_entry(project, "uk", "The colour. It is nice. Its methods:", msgstr="Колір. Він гарний. Операція:")

    run(project, "update")
    run(project, "generate")

    assert read_entries(project, "uk")["Its methods:"].state == "draft"
    assert "fuzzy-published" not in run(project, "check", "--only", "catalogs")
