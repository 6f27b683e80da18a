"""A correction or a doubt reaches each copy that `--accept` has made of a translation, and nothing else."""

import pytest
from apiglot.commands.translating.restoring import link_restored_copies
from apiglot.i18n.merging.archive import withdraw_other_spellings
from apiglot.i18n.po.entries import PoEntry
from msgspec.structs import replace

from tests.i18n.builders import entry, message, started, texts, translated, updated

FIRST, SECOND, THIRD = "The door stays opn.", "The door stays open.", "The door remains open."
LOCKED = "The door stays locked."
MISTAKE, CORRECTION = "Дверцята зачинені.", "Дверцята відчинені."


def change(state, text):
    return updated(state, message(text, "x.A/door:1"))


def accept(state, text, *others):
    outdated = updated(state, message(text, "x.A/door:1"), *others)
    approved = translated(outdated, {text: entry(outdated, text).msgstr})
    return replace(approved, catalogs=link_restored_copies(outdated.catalogs, approved.catalogs))


def doubt(state, text):
    def withdraw(old):
        return old.as_fuzzy().with_notes("Doubtful: the opposite") if old.msgid == text else old

    return replace(state, catalogs=tuple(catalog.mapped(withdraw) for catalog in state.catalogs))


def publish(state, text):
    found = entry(state, text, "storage")
    return found.msgstr if found.is_published else None


@pytest.fixture
def accepted():
    return accept(translated(started(message(FIRST, "x.A/door:1")), {FIRST: MISTAKE}), SECOND)


def test_an_untouched_translation_returns_under_each_wording(accepted):
    state = translated(change(accept(accepted, THIRD), LOCKED), {LOCKED: "Дверцята замкнені."})

    for text in (FIRST, THIRD, SECOND):
        state = change(state, text)
        assert publish(state, text) == MISTAKE


@pytest.mark.parametrize("detour", [(), (LOCKED,), (THIRD, LOCKED)])
def test_a_corrected_translation_does_not_return(accepted, detour):
    state = translated(accepted, {SECOND: CORRECTION})
    for text in (*detour, FIRST):
        state = change(state, text)

    assert (entry(state, FIRST).state, entry(state, FIRST).msgstr) == ("outdated", CORRECTION)
    assert texts(change(state, FIRST)) == texts(state)


def test_a_correction_of_the_original_reaches_the_copy_and_its_copy(accepted):
    corrected = translated(change(accept(accepted, THIRD), FIRST), {FIRST: CORRECTION})

    assert [publish(change(corrected, text), text) for text in (SECOND, THIRD)] == [None, None]


def test_a_correction_follows_cosmetic_changes_before_and_after_the_acceptance():
    earlier, later = FIRST.rstrip("."), SECOND.rstrip(".")
    state = change(translated(started(message(earlier, "x.A/door:1")), {earlier: MISTAKE}), FIRST)
    state = translated(change(accept(state, SECOND), later), {later: CORRECTION})

    assert [publish(change(state, text), text) for text in (earlier, FIRST)] == [None, None]


def test_a_translators_edit_alone_needs_no_update(accepted):
    corrected = translated(change(accepted, SECOND), {SECOND: CORRECTION})

    assert texts(change(corrected, SECOND)) == texts(corrected)


@pytest.mark.parametrize("reject", [doubt, lambda state, text: translated(state, {text: CORRECTION})])
def test_a_translator_can_approve_the_text_again(accepted, reject):
    returned = change(reject(accepted, SECOND), FIRST)

    approved = change(translated(returned, {FIRST: MISTAKE}), FIRST)

    assert publish(approved, FIRST) == MISTAKE
    assert publish(change(accept(approved, THIRD), THIRD), THIRD) == MISTAKE


def test_a_copy_that_another_branch_made_of_a_copy_finds_the_correction_that_was_merged_before(accepted):
    def merge(ours, theirs, *late):
        """Join the archives, and take their catalog."""
        catalog, archive = theirs.catalogs
        entries = (
            *ours.catalogs[1].entries,
            *(new for new in archive.entries if new not in accepted.catalogs[1].entries),
        )
        joined = (replace(catalog, entries=(*catalog.entries, *late)), replace(archive, entries=entries))
        return replace(theirs, catalogs=joined)

    taken_back = change(merge(accepted, accepted, PoEntry(msgid=FIRST, msgstr=CORRECTION)), SECOND)

    state = change(merge(change(taken_back, LOCKED), accept(accepted, THIRD)), THIRD)

    assert [publish(change(state, text), text) for text in (THIRD, SECOND)] == [None, None]


def test_a_correction_in_a_file_that_comes_back_late_takes_the_copy_back(accepted):
    catalog, archive = accepted.catalogs
    late = replace(catalog, entries=(*catalog.entries, PoEntry(msgid=FIRST, msgstr=CORRECTION)))

    state = change(replace(accepted, catalogs=(late, archive)), SECOND)

    assert (entry(state, SECOND).previous, entry(state, SECOND).msgstr) == (FIRST, CORRECTION)
    assert entry(state, FIRST, "archive").msgstr == CORRECTION


def test_a_text_that_another_field_still_uses_stays_a_message_of_its_own():
    gate = message(FIRST, "x.A/gate:1")
    shared = translated(started(message(FIRST, "x.A/door:1", "x.A/gate:1")), {FIRST: MISTAKE})
    corrected = translated(accept(shared, SECOND, gate), {SECOND: CORRECTION})

    state = updated(corrected, message(THIRD, "x.A/door:1"), gate)

    assert publish(state, FIRST) == MISTAKE


def test_older_releases_lose_a_withdrawn_translation_but_keep_a_corrected_one(accepted):
    def is_in_older_release(state):
        return withdraw_other_spellings(state.catalogs)[-1].by_key["", FIRST].is_published

    assert not is_in_older_release(doubt(accepted, SECOND))
    assert is_in_older_release(translated(accepted, {SECOND: CORRECTION}))
