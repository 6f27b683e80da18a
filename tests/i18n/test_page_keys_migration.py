"""The entries of format 11 under today's keys. tests/compat has a whole project of that format."""

import pytest
from apiglot.commands.merging.catalog_sides import align_pages
from apiglot.i18n.merging.accepted_copies import make_link
from apiglot.i18n.merging.provenance import (
    is_unedited_machine_draft,
    mark_outdated,
    record_machine_draft,
    restore_original,
)
from apiglot.i18n.po.entries import Catalog, PoEntry
from msgspec.structs import replace

from tests.i18n.synced_guide import DOUBT, SyncedGuide, list_shown

LONG = "Set the name of the lamp to"
CASES = [
    pytest.param("- Free\n\n## Free", "Free", "Вільно", ["Вільно", "Вільно"], id="places"),
    pytest.param("> [!NOTE]\n> Call us.", "[!NOTE] Call us.", "[!NOTE] Дзвоніть.", ["Дзвоніть."], id="alert"),
    pytest.param("> [!tip]-\n> Free", "[!tip]- Free", "[!ПОРАДА] Вільно", ["Вільно"], id="short alert"),
    pytest.param("> [!NOTE]\n> Call us.", "[!NOTE] Call us.", "Дзвоніть.", ["Дзвоніть."], id="no marker"),
    pytest.param("[!NOTE] Call us.", "[!NOTE] Call us.", "[!NOTE] Дзвоніть.", ["[!NOTE] Дзвоніть."], id="no alert"),
    pytest.param("Name it {name}", "Name it", "Назва:", ["Назва: {name}"], id="braces"),
    pytest.param("Name it\xa0{name}", "Name it", "Назва:", ["Назва:\xa0{name}"], id="no-break space"),
    pytest.param("Name it {name}", "Name it", "Хай {name} буде", ["Хай {name} буде"], id="translated braces"),
    pytest.param(f"{LONG} {{a}}\n\n{LONG}\n\n- {LONG} {{b}}", LONG, "Назва:", ["Назва: {a}", "Назва:", "Назва: {b}"]),
    pytest.param("> [!NOTE]\n> Name it {name}", "[!NOTE] Name it", "[!NOTE] Назва:", ["Назва: {name}"], id="both"),
]


def create_entry(msgid, msgstr, **fields):
    return PoEntry(msgctxt="page: a.md", msgid=msgid, msgstr=msgstr, **fields)


def store(*entries, domain="own_pages"):
    return Catalog(domain=domain, locale="uk", entries=entries)


@pytest.mark.parametrize(("markdown", "msgid", "msgstr", "shown"), CASES)
def test_a_translation_stays_published_before_and_after_an_update(markdown, msgid, msgstr, shown):
    old = store(create_entry(msgid, msgstr))

    guide = SyncedGuide(markdown, [old])
    migrated = guide.catalogs
    guide.sync(markdown)

    assert list_shown([old], markdown) == shown
    assert guide.shown == shown
    assert guide.catalogs == migrated


@pytest.mark.parametrize(("markdown", "msgid", "msgstr", "shown"), CASES)
def test_an_archived_translation_returns_long_after_the_upgrade(markdown, msgid, msgstr, shown):
    guide = SyncedGuide("# Help", [store(create_entry(msgid, msgstr), domain="archive")])

    guide.sync(markdown)

    assert guide.shown == shown


@pytest.mark.parametrize("domain", ["own_pages", "archive"])
@pytest.mark.parametrize(("markdown", "msgid", "msgstr", "shown"), CASES)
def test_a_doubt_and_a_comment_stay(markdown, msgid, msgstr, shown, domain):
    old = store(create_entry(msgid, msgstr, flags=("fuzzy",), notes=f"Ask Olha.\n{DOUBT}"), domain=domain)

    guide = SyncedGuide(markdown, [old])

    assert list_shown([old], markdown) == []
    assert [entry.msgstr for entry in guide.entries if entry.is_withdrawn and "Ask Olha." in entry.notes] == shown


@pytest.mark.parametrize(("markdown", "msgid", "msgstr", "shown"), CASES)
def test_a_draft_keeps_its_author_and_is_published_on_request(markdown, msgid, msgstr, shown):
    draft = record_machine_draft(create_entry(msgid, msgstr).as_fuzzy().with_notes("Origin: draft by tiny."))

    guide = SyncedGuide(markdown, [store(draft)])

    assert list_shown([store(draft)], markdown, drafts=[draft.key]) == shown
    assert [entry.msgstr for entry in guide.entries if is_unedited_machine_draft(entry)] == shown


def test_an_outdated_alert_still_names_its_original():
    outdated = mark_outdated(create_entry("[!NOTE] Call us.", "[!NOTE] Дзвоніть."))
    old = replace(outdated, msgid="[!NOTE] Write us.")

    original = restore_original(SyncedGuide("> [!NOTE]\n> Write us.", [store(old)]).find("Write us."))

    assert (original.msgid, original.msgstr, original.translated) == ("Call us.", "Дзвоніть.", True)


def test_of_two_alerts_with_one_text_the_translated_one_counts():
    old = store(create_entry("[!NOTE] Call us.", ""), create_entry("[!TIP] Call us.", "[!TIP] Дзвоніть."))
    markdown = "> [!NOTE]\n> Call us.\n\nAnd:\n\n> [!TIP]\n> Call us."

    assert list_shown([old], markdown) == SyncedGuide(markdown, [old]).shown == ["Дзвоніть."]


def test_the_correction_of_an_accepted_copy_still_reaches_its_original():
    original, copy = create_entry("Fre locker", "Шафа"), create_entry("Free locker", "Шафа")
    guide = SyncedGuide("- Free locker", [store(copy), store(original, make_link(original, copy), domain="archive")])

    guide.translate("Free locker", "Вільна шафка")
    guide.sync("- Fre locker")

    assert guide.shown == []


def test_a_file_with_both_keys_does_not_end_a_doubt():
    guide = SyncedGuide("- Free")
    guide.translate("Free", "Вільно")
    guide.withdraw("Free")

    assert SyncedGuide("- Free", [store(*guide.entries, create_entry("Free", "Вільно"))]).shown == []


@pytest.mark.parametrize("is_ours_upgraded", [True, False])
def test_a_page_that_an_old_branch_renamed_keeps_each_place_of_a_text(is_ours_upgraded):
    base = store(create_entry("Free", "Вільно"), create_entry("Call us.", "Дзвоніть."))
    renamed = base.mapped(lambda entry: replace(entry, msgctxt="page: b.md"))
    heading, item, sentence = SyncedGuide("## Free\n\n- Free\n\nCall us.", [base]).entries
    upgraded = store(heading, replace(item, msgstr="Безкоштовно"), sentence)

    sides = align_pages([base, upgraded, renamed] if is_ours_upgraded else [base, renamed, upgraded], ())

    contexts = ["page: b.md, heading", "page: b.md, list item", "page: b.md"]
    for side in sides:
        assert [entry.msgctxt for entry in side.entries if entry.is_published] == contexts


def test_braces_that_a_writer_adds_after_the_upgrade_make_a_translation_outdated():
    guide = SyncedGuide("Come in.")
    guide.translate("Come in.", "Заходьте.")

    for _ in range(2):
        guide.sync("Come in. {staff only}")
        assert [entry.state for entry in guide.entries] == ["outdated"]
