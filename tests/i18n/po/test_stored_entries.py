"""A PO file guards its entries, so that a text that a merge has misplaced is not read as reviewed."""

import pytest
from apiglot.i18n.merging.provenance import mark_outdated, read_provenance
from apiglot.i18n.po.entries import (
    MAYBE_OUTDATED,
    MERGE_GUARD,
    OUTDATED,
    STAND_IN,
    Catalog,
    PoEntry,
)
from apiglot.i18n.po.files import format_entry
from apiglot.i18n.po.formats import FORMAT_HEADER
from apiglot.i18n.po.stored_entries import interpret_entries, interpret_entry, prepare_entries
from msgspec.structs import replace

OPEN = PoEntry(msgid="The door stays open.", references=("model/oven.yaml",))
LOCKED = replace(OPEN, msgid="The door stays locked.")
GERMAN = "Die Tür bleibt offen."
REVIEWED = replace(OPEN, msgstr=GERMAN)
OUTDATED_ENTRY = replace(mark_outdated(REVIEWED), msgid=LOCKED.msgid)


def catalog(*entries, domain="oven", source="en"):
    return Catalog(domain=domain, locale="de", header=(("X-Source-Language", source), FORMAT_HEADER), entries=entries)


def store(entry, before=None, **options):
    """Return an entry as it is written to a file that had the stored entry `before`."""
    (stored,) = prepare_entries(catalog(entry, **options), before and catalog(before, **options)).entries
    return stored


@pytest.mark.parametrize("source", ["en", "ja"])
@pytest.mark.parametrize("entry", [OPEN, REVIEWED, REVIEWED.as_fuzzy(), OUTDATED_ENTRY.with_notes("Ask the baker.")])
def test_an_entry_is_read_as_it_was_written(entry, source):
    assert interpret_entries(catalog(store(entry, source=source))).entries == (entry,)


def test_notes_name_english_only_if_it_is_the_source_language():
    assert OUTDATED in store(OUTDATED_ENTRY).notes
    assert "English" not in store(OUTDATED_ENTRY, source="ja").notes


def test_the_archive_has_no_guards():
    assert store(REVIEWED, domain="archive") == REVIEWED


def test_a_text_below_another_msgid_is_outdated():
    found = interpret_entry(replace(store(REVIEWED), msgid=LOCKED.msgid))

    assert (found.msgstr, found.state, found.notes) == (GERMAN, "outdated", MAYBE_OUTDATED)


def test_a_misplaced_text_loses_the_record_that_could_restore_its_review():
    assert read_provenance(interpret_entry(replace(store(OUTDATED_ENTRY), msgid="The door stays warm."))) is None


def test_an_empty_entry_below_another_msgid_is_just_untranslated():
    assert interpret_entry(replace(store(OPEN), msgid=LOCKED.msgid)) == LOCKED


def test_an_entry_that_takes_the_place_of_another_is_empty_and_guarded_until_it_is_translated():
    guarded = store(LOCKED, before=store(OPEN))

    assert format_entry(guarded).endswith('locked."\nmsgstr  ""\n""\n')
    assert (guarded.flags, guarded.notes, interpret_entry(guarded)) == ((), "", LOCKED)
    assert store(LOCKED, before=guarded) == guarded
    assert not store(replace(LOCKED, msgstr=GERMAN), before=guarded).padding


def test_each_successor_has_another_number_of_lines():
    stored, numbers = store(OPEN), []
    for number in range(4):
        stored = store(replace(OPEN, msgid=f"Door {number}."), before=stored)
        numbers.append(stored.padding)

    assert numbers == [1, 2, 3, 1]


def test_the_lines_return_after_an_editor_dropped_them():
    guarded = store(OPEN, before=store(LOCKED, before=store(OPEN)))

    assert store(OPEN, before=replace(guarded, padding=0)) == guarded


STAND_IN_ENTRY = store(LOCKED).with_english().as_fuzzy().with_notes(STAND_IN)


@pytest.mark.parametrize("notes", [STAND_IN, ""])
def test_a_stand_in_of_format_7_becomes_an_empty_entry_with_a_guard(notes):
    stand_in = replace(STAND_IN_ENTRY, notes=notes)

    migrated = store(LOCKED, before=stand_in)

    assert interpret_entry(stand_in) == LOCKED
    assert (migrated.msgstr, migrated.fuzzy, migrated.padding) == ("", False, 1)


def test_an_entry_that_stays_in_its_place_gets_no_guard():
    assert not store(OPEN, before=store(OPEN)).padding


def test_a_deleted_translation_does_not_come_back():
    assert not store(OPEN, before=store(REVIEWED)).has_text


@pytest.mark.parametrize(("flags", "state"), [(("fuzzy",), "outdated"), ((), "translated")])
def test_a_text_that_replaces_a_stand_in_counts_once_the_flag_is_removed(flags, state):
    found = interpret_entry(replace(STAND_IN_ENTRY, msgstr=GERMAN, flags=flags))

    assert (found.msgstr, found.state) == (GERMAN, state)
    assert not found.has_note(STAND_IN)


def test_a_draft_that_repeats_the_english_and_has_a_comment_is_no_stand_in():
    draft = OPEN.with_english().as_fuzzy().with_notes("The same in German?")

    assert interpret_entry(store(draft)) == draft


def test_a_platforms_copy_of_the_english_is_untranslated_and_stays_in_the_file():
    copy = replace(store(OPEN), msgstr=OPEN.msgid)

    (found,) = interpret_entries(catalog(copy)).entries

    assert found.state == "untranslated"
    assert store(OPEN, before=copy) == copy


DOTS = replace(store(LOCKED), msgstr="...").as_fuzzy().with_notes(MERGE_GUARD)


@pytest.mark.parametrize("change", [{}, {"flags": ()}, {"notes": ""}, {"flags": (), "notes": ""}, {"msgstr": "…"}])
def test_the_dots_of_format_6_are_no_translation_and_are_not_written_again(change):
    dots = replace(DOTS, **change)

    assert interpret_entry(dots) == LOCKED
    assert store(LOCKED, before=dots) == store(LOCKED)


@pytest.mark.parametrize(("flags", "state"), [(("fuzzy",), "outdated"), ((), "translated")])
def test_a_text_in_place_of_the_dots_counts_once_the_flag_is_removed(flags, state):
    found = interpret_entry(replace(DOTS, msgstr=GERMAN, flags=flags))

    assert (found.state, found.has_note(MERGE_GUARD)) == (state, False)
