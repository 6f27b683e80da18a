"""A PO file has checksums, so that a misplaced text is not read as reviewed, and keeps what a translator saved."""

import pytest
from apiglot.i18n.merging.provenance import mark_outdated, read_provenance
from apiglot.i18n.po.entries import (
    FILLER,
    MAYBE_OUTDATED,
    MERGE_GUARD,
    OUTDATED,
    Catalog,
    PoEntry,
)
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


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("Unreviewed draft, model-written. To approve it, clear Needs Work (fuzzy).", "Origin: draft, model-written."),
        ("Unreviewed draft by tiny.", "Origin: draft by tiny."),
        ("Outdated: this was translated from a different source text.", OUTDATED),
        ("Proposed from oven.md; review it before use.", "Proposed from oven.md as a draft."),
        ("Draft from known sentences 0badcafe. Check the fit.", "Origin: known sentences 0badcafe."),
    ],
)
def test_a_draft_of_format_8_gets_one_status_line_and_loses_its_marks(old, new):
    current = store(REVIEWED.as_fuzzy())
    notes = f"{old}\nWritten for English 9c46bdc4; text e6688e49, by a model.\nAsk the baker. Review it."
    earlier = replace(current, notes=notes, references=("added-later", "beside-removed", "gap-1", *current.references))

    migrated = store(interpret_entry(earlier), before=earlier)

    assert migrated == replace(current, notes=f"{new} [model:9c46bdc4:e6688e49]\nAsk the baker. Review it.")


@pytest.mark.parametrize(("old", "new", "remarks"), [(" [", "\n[", ()), ("]", "] Ask the baker.", ("Ask the baker.",))])
def test_provenance_survives_an_edit_of_its_line(old, new, remarks):
    stored = store(OUTDATED_ENTRY)

    found = interpret_entry(replace(stored, notes=stored.notes.replace(old, new)))

    assert (read_provenance(found), found.remarks) == ((OPEN.msgid, "reviewer"), remarks)


def test_a_new_draft_has_only_the_flag_that_editors_keep():
    label = replace(OPEN, flags=("apiglot-format",))

    assert store(label).flags == ("apiglot-format",)
    assert store(replace(label, msgstr=GERMAN).as_fuzzy(), before=store(label)).flags == ("fuzzy",)


def test_the_archive_has_no_checksums():
    assert store(REVIEWED, domain="archive") == REVIEWED


def test_a_text_below_another_msgid_is_outdated():
    found = interpret_entry(replace(store(REVIEWED), msgid=LOCKED.msgid))

    assert (found.msgstr, found.state, found.notes) == (GERMAN, "outdated", MAYBE_OUTDATED)


def test_a_misplaced_text_loses_the_provenance_that_could_restore_its_review():
    assert read_provenance(interpret_entry(replace(store(OUTDATED_ENTRY), msgid="The door stays warm."))) is None


def test_an_empty_entry_below_another_msgid_is_just_untranslated():
    assert interpret_entry(replace(store(OPEN), msgid=LOCKED.msgid)) == LOCKED


FILLER_ENTRY = store(LOCKED).as_source_copy().as_fuzzy().with_notes(FILLER)


@pytest.mark.parametrize("notes", [FILLER, ""])
def test_a_filler_of_format_7_becomes_an_empty_entry(notes):
    filler = replace(FILLER_ENTRY, notes=notes)

    migrated = store(LOCKED, before=filler)

    assert interpret_entry(filler) == LOCKED
    assert migrated == store(LOCKED)


def test_a_deleted_translation_does_not_come_back():
    assert not store(OPEN, before=store(REVIEWED)).has_text


@pytest.mark.parametrize(("flags", "state"), [(("fuzzy",), "outdated"), ((), "translated")])
def test_a_text_that_replaces_a_filler_counts_once_the_flag_is_removed(flags, state):
    found = interpret_entry(replace(FILLER_ENTRY, msgstr=GERMAN, flags=flags))

    assert (found.msgstr, found.state) == (GERMAN, state)
    assert not found.has_note(FILLER)


def test_a_draft_that_repeats_the_english_and_has_a_comment_is_no_filler():
    draft = OPEN.as_source_copy().as_fuzzy().with_notes("The same in German?")

    assert interpret_entry(store(draft)) == draft


def test_a_platforms_copy_of_the_english_is_untranslated_and_stays_in_the_file():
    copy = replace(store(OPEN), msgstr=OPEN.msgid)

    (found,) = interpret_entries(catalog(copy)).entries

    assert found.state == "untranslated"
    assert store(OPEN, before=copy) == copy


DOTS = replace(store(LOCKED), msgstr="...").as_fuzzy().with_notes(MERGE_GUARD)


@pytest.mark.parametrize("change", [{}, {"flags": ()}, {"notes": ""}, {"flags": (), "notes": ""}, {"msgstr": "…"}])
def test_the_dots_are_no_translation_and_stay_while_they_are_fuzzy(change):
    dots = replace(DOTS, **change)

    assert interpret_entry(dots) == LOCKED
    assert store(LOCKED, before=dots).msgstr == ("..." if dots.fuzzy else "")


@pytest.mark.parametrize(("flags", "state"), [(("fuzzy",), "outdated"), ((), "translated")])
def test_a_text_in_place_of_the_dots_counts_once_the_flag_is_removed(flags, state):
    found = interpret_entry(replace(DOTS, msgstr=GERMAN, flags=flags))

    assert (found.state, found.has_note(MERGE_GUARD)) == (state, False)
