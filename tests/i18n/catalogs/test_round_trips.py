"""Catalogs go through real gettext tools, and through imitations of the exports of translation platforms."""

import shutil
import subprocess
from functools import partial

import polib
import pytest
from apiglot import Project
from apiglot.i18n.catalogs.round_trips import interpret_catalogs
from apiglot.i18n.merging.provenance import record_model_written
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.formats import FORMAT_HEADER
from apiglot.i18n.po.plurals import plural_forms
from babel.messages.frontend import CommandLineInterface

from tests.i18n.ferry import BERTH, CHILD_FARE, DECK, FARE, FIELDS, GERMAN, PETS, import_ferry, make_ferry
from tests.i18n.projects import configure, edit_entry, po_file, read_entries, run
from tests.support.small_sources import snapshot


@pytest.fixture(scope="module")
def pristine(tmp_path_factory):
    project = make_ferry(tmp_path_factory.mktemp("round-trips") / "ferry", "en,de,uk")
    configure(project, translations={"publish_drafts": True})
    for english in FIELDS.values():
        edit_entry(project, "de", english, "common", msgstr=GERMAN[english])
    run(project, "update")
    return project


@pytest.fixture
def ferry(pristine, tmp_path):
    return shutil.copytree(pristine, tmp_path / "ferry")


def msgmerge(pot, file, _locale):
    if file.exists():
        subprocess.run(["msgmerge", "--quiet", "--force-po", "--output-file", file, file, pot], check=True)


def pybabel(pot, file, locale):
    if file.exists():
        CommandLineInterface().run(["pybabel", "-q", "update", "-i", str(pot), "-o", str(file), "-l", locale])


def export(pot, file, locale, *, keeps_fuzzy=True, keeps_keys=False):
    """Fill a POT file with the known texts: sorted, with another header and without comments."""
    known = {(each.msgctxt, each.msgid): each for each in polib.pofile(str(file))} if file.exists() else {}
    current = {(each.msgctxt, each.msgid): each for each in polib.pofile(str(pot))}
    result = polib.POFile()
    result.metadata = {"Content-Type": "text/plain; charset=UTF-8", "Plural-Forms": plural_forms(locale)}
    for key, entry in sorted((current | known).items(), key=lambda item: item[1].msgid):
        if key in current or keeps_keys:
            bare = polib.POEntry(msgctxt=entry.msgctxt, msgid=entry.msgid, msgid_plural=entry.msgid_plural)
            bare.msgstr_plural = entry.msgstr_plural
            if keeps_fuzzy or not entry.fuzzy:
                bare.msgstr, bare.flags = entry.msgstr, ["fuzzy"] * entry.fuzzy
            result.append(bare)
    result.save(str(file))


def sync(project, tool):
    for pot in project.glob("locales/*.pot"):
        for locale in ("de", "uk"):
            tool(pot, po_file(project, locale, pot.stem), locale)


def show(project, *texts):
    translations = Project.load(project).languages.translations("de")
    return [translations.lookup(text).text for text in texts]


def assert_settled(project):
    before = snapshot(project / "locales")
    assert "msgid-unknown" not in run(project, "check", "--only", "catalogs")
    run(project, "update")
    assert snapshot(project / "locales") == before


@pytest.mark.slow
@pytest.mark.parametrize(
    "tool",
    [pytest.param(msgmerge, marks=pytest.mark.gettext), pybabel, export, partial(export, keeps_fuzzy=False)],
    ids=["msgmerge", "pybabel", "no comments", "only reviewed texts"],
)
def test_three_rounds_lose_nothing_approve_nothing_and_rewrite_nothing(ferry, tool):
    fields = dict(FIELDS)
    for change in ({"fare": CHILD_FARE}, {"pets": "Pets are forbidden.", "meal": "The meal."}, {"meal": "The menu."}):
        fields |= change
        import_ferry(ferry, fields)
        sync(ferry, tool)
        downloaded = po_file(ferry, "de", "common").read_bytes()

        run(ferry, "check", "--only", "catalogs")
        run(ferry, "update", "--accept", "de")

        assert po_file(ferry, "de", "common").read_bytes() == downloaded
        expected = [GERMAN[text] if text in FIELDS.values() else text for text in fields.values()]
        assert show(ferry, *fields.values()) == expected
    sync(ferry, tool)
    assert_settled(ferry)

    import_ferry(ferry)
    assert show(ferry, *FIELDS.values()) == [GERMAN[text] for text in FIELDS.values()]


def test_an_outdated_translation_stays_outdated_without_its_comments(ferry):
    import_ferry(ferry, FIELDS | {"fare": CHILD_FARE})
    sync(ferry, export)

    run(ferry, "update", "--accept", "de", "--doubtful")

    entry = Project.load(ferry).languages.translations("de").entry(CHILD_FARE)
    assert (entry.state, entry.previous) == ("outdated", FARE)


def test_any_other_fuzzy_text_without_its_comments_waits_for_a_decision(ferry):
    edit_entry(ferry, "de", DECK, "common", flags=("fuzzy",))
    assert show(ferry, DECK) == [GERMAN[DECK]]
    sync(ferry, export)

    assert "--doubtful" in run(ferry, "update", "--accept", "de")
    assert show(ferry, DECK) == [DECK]

    run(ferry, "update", "--accept", "de", "--doubtful")
    assert show(ferry, DECK) == [GERMAN[DECK]]


def test_only_a_person_approves_a_model_written_entry(ferry):
    def list_model_written():
        catalogs = Project.load(ferry).languages.catalogs.of("de")
        return {entry.msgid for catalog in catalogs for entry in catalog.entries if entry.is_published_draft}

    entries = read_entries(ferry, "de", "common")
    for english in (BERTH, DECK, FARE, PETS):
        draft = record_model_written(entries[english])
        edit_entry(ferry, "de", english, "common", notes=draft.notes, flags=draft.flags)
    run(ferry, "update")
    edit_entry(ferry, "de", PETS, "common", flags=())
    run(ferry, "check", "--only", "catalogs")
    run(ferry, "update")

    sync(ferry, export)
    assert_settled(ferry)
    assert list_model_written() == {BERTH, DECK, FARE}
    assert show(ferry, BERTH, PETS) == [GERMAN[BERTH], GERMAN[PETS]]

    edit_entry(ferry, "de", BERTH, "common", msgstr=f"Hier: {GERMAN[BERTH]}", flags=())
    run(ferry, "check", "--only", "catalogs")
    run(ferry, "update", "--locale", "de", "--accept", DECK)
    sync(ferry, export)
    assert list_model_written() == {FARE}


def download_after_change(project, fields, tool):
    """Only the POT files are uploaded, so the platform still has the earlier translations."""
    file = po_file(project, "de", "common")
    on_platform = file.read_bytes()
    import_ferry(project, fields)
    file.write_bytes(on_platform)
    sync(project, tool)


@pytest.mark.parametrize("changed", [DECK[:-1], f"deck is {DECK[0].lower()}{DECK[1:]}"], ids=["stop", "opening"])
def test_a_download_keeps_the_translation_of_a_cosmetically_changed_text(ferry, changed):
    download_after_change(ferry, FIELDS | {"deck": changed}, export)

    assert_settled(ferry)
    assert Project.load(ferry).languages.translations("de").entry(changed).translated


def test_an_export_with_mostly_removed_keys_is_read_and_left_alone(ferry):
    import_ferry(ferry, FIELDS | {f"gate{number}": f"Gate number {number}." for number in range(20)})

    download_after_change(ferry, {"berth": BERTH}, partial(export, keeps_keys=True))

    assert PETS in po_file(ferry, "de", "common").read_text("utf-8")
    assert show(ferry, BERTH) == [GERMAN[BERTH]]
    assert_settled(ferry)


@pytest.mark.parametrize("command", ["generate", "build", "explain Crossing --locale de"])
def test_an_unusable_catalog_stops_a_command_that_would_show_english(ferry, command):
    run(ferry, "generate")
    po_file(ferry, "de", "common").write_text('msgid "crossing.berth"\nmsgstr "Der Liegeplatz."\n')

    assert "common.po: does not have the messages of locales/common.pot" in run(ferry, *command.split(), code=3)


@pytest.mark.parametrize("command", ["generate", "update"])
def test_the_empty_file_of_a_failed_download_stops_a_command(ferry, command):
    po_file(ferry, "de", "common").write_bytes(b"")

    assert "common.po: is empty" in run(ferry, command, code=3)


@pytest.mark.parametrize(
    ("mark", "expected"),
    [(PoEntry.as_reviewed, "Die Tür."), (PoEntry.as_fuzzy, ""), (record_model_written, "")],
    ids=["reviewed", "draft", "model-written"],
)
def test_only_a_reviewed_text_from_the_archive_fills_an_export_after_a_cosmetic_change(mark, expected):
    entries = (PoEntry(msgid="The door."),)
    pot = Catalog(domain="house", header=(FORMAT_HEADER,), entries=entries)
    exported = Catalog(domain="house", locale="de", entries=entries)
    archive = Catalog(domain="archive", locale="de", entries=(mark(PoEntry(msgid="the door.", msgstr="Die Tür.")),))

    restored, _ = interpret_catalogs([pot, exported, archive])

    assert [entry.msgstr for entry in restored.entries] == [expected]
