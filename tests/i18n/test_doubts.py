"""A reviewer's `Doubtful:` comment keeps a text off the pages, and only a person ends it."""

import re
import shutil
import subprocess
from contextlib import suppress

import pytest
from apiglot.fragments.theme_strings import load_ui_translations
from apiglot.i18n.merging.provenance import record_machine_draft
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.stored_entries import interpret_notes
from apiglot.i18n.po.three_way import merge_entry, merge_versions
from apiglot.i18n.review.built_in_review import make_copy
from msgspec.structs import replace

from tests.i18n.projects import configure
from tests.i18n.reviewer import BELL, BELL_UK, DOUBT, KNOWN, KNOWN_UK, PAGE, Hall
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
OTHER_UK = "Дзвінок лунає двічі."
BELL_WITH_OPENING = f"bell is {BELL[0].lower()}{BELL[1:]}"


@pytest.fixture(scope="module")
def template(tmp_path_factory):
    return Hall(tmp_path_factory.mktemp("template") / "hall").release(bell=BELL, volume=KNOWN)


@pytest.fixture
def hall(template, tmp_path):
    return template.copy(tmp_path / "hall")


def prepare(hall, source):
    """Give a message a text from one source. Return the msgid and that text."""
    if source == "own":
        hall.approve(BELL, BELL_UK)
        return BELL, BELL_UK
    if source != "empty entry":
        hall.run("update", "--review", KNOWN)
    if source == "approved copy":
        hall.run("update", "--locale", "uk", "--accept", KNOWN)
    if source == "model-written":
        with hall.edit(KNOWN) as entry:
            entry.tcomment = "Origin: draft, model-written."
    return KNOWN, KNOWN_UK


SOURCES = ["own", "empty entry", "copy", "approved copy", "model-written"]


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.parametrize("comment", [DOUBT, "Doubtful:", "doubtful", "# Doubtful - wrong"])
@pytest.mark.parametrize("on_top", [False, True])
@pytest.mark.ci_each_value
def test_a_doubt_hides_the_text_until_someone_deletes_it(hall, source, comment, on_top):
    configure(hall.root, translations={"publish_drafts": True})
    msgid, text = prepare(hall, source)
    assert text in hall.read_page()

    hall.doubt(msgid, comment=comment, on_top=on_top)
    hall.run("update", "--review", "Door", "--accept", "Door")
    hall.harvest("--accept", bell=(BELL, OTHER_UK), volume=(KNOWN, "Том, що його слід приєднати."))

    assert msgid in hall.read_page()
    hall.run("check")
    hall.end_doubt(msgid)
    assert text in hall.read_page()


@pytest.mark.parametrize("source", SOURCES)
@pytest.mark.parametrize(
    "steps",
    ["removed back", "reworded back", "respelled", "respelled back", "respelled removed back"],
)
@pytest.mark.ci_each_value
def test_a_doubt_follows_its_english(hall, source, steps):
    msgid, text = prepare(hall, source)
    name = "bell" if msgid == BELL else "volume"
    versions = {"reworded": f"{msgid} It is loud.", "respelled": msgid.rstrip("."), "back": msgid}
    hall.doubt(msgid)

    for step in steps.split():
        hall.release(**{name: versions[step]} if step in versions else {})

    assert text.rstrip(".") not in hall.read_page()
    assert DOUBT in hall.file().read_text(encoding="utf-8")


@pytest.mark.parametrize(
    "meanwhile", [None, {}, {"bell": "The bell is silent."}], ids=["undone", "removed", "reworded"]
)
def test_a_doubt_covers_the_earlier_spelling(hall, meanwhile):
    hall.approve(BELL, BELL_UK)
    hall.release(bell=BELL[:-1]).doubt(BELL[:-1])
    if meanwhile is not None:
        hall.release(**meanwhile)

    assert BELL in hall.release(bell=BELL).read_page()


def test_older_releases_and_other_projects_do_not_show_the_earlier_spelling(hall, tmp_path):
    hall.approve(BELL, BELL_UK)
    hall.release(bell=BELL[:-1]).doubt(BELL[:-1])
    hall.run("sync")

    assert BELL in Hall(tmp_path / "other", shared=["../hall"]).release(bell=BELL).read_page()
    hall.describe(bell=BELL)
    hall.run("generate")
    assert BELL in (hall.root / "docs/uk" / PAGE).read_text(encoding="utf-8")


@pytest.mark.parametrize("msgstr", [BELL_UK, OTHER_UK], ids=["approved", "corrected"])
def test_a_doubt_that_ended_under_another_spelling_does_not_return(hall, msgstr):
    hall.approve(BELL, BELL_UK)
    hall.doubt(BELL)
    hall.release(bell=BELL[:-1]).approve(BELL[:-1], msgstr)

    assert msgstr in hall.release(bell=BELL).read_page()


@pytest.mark.parametrize("is_doubted", [False, True], ids=["approved", "doubted"])
def test_a_corrected_text_does_not_return_when_the_english_loses_its_opening(hall, is_doubted):
    hall.approve(BELL, BELL_UK)
    hall.release(bell=BELL_WITH_OPENING).approve(BELL_WITH_OPENING, OTHER_UK)
    if is_doubted:
        hall.doubt(BELL_WITH_OPENING)

    assert BELL in hall.release(bell=BELL).read_page()
    entry = hall.find(BELL)
    assert (entry.msgstr, entry.fuzzy) == (OTHER_UK, True)


def test_an_uncorrected_text_returns_when_the_english_loses_its_opening(hall):
    hall.approve(BELL, BELL_UK)
    assert BELL_UK in hall.release(bell=BELL_WITH_OPENING).read_page()

    assert BELL_UK in hall.release(bell=BELL).read_page()


def test_an_empty_entry_under_another_spelling_does_not_end_a_doubt(hall):
    hall.doubt(KNOWN)

    hall.release().release(volume=KNOWN[:-1]).release(volume=KNOWN)

    assert KNOWN in hall.read_page()
    assert DOUBT in hall.find(KNOWN).tcomment


@pytest.mark.parametrize("source", ["own", "copy", "approved copy", "model-written"])
def test_a_doubt_that_was_deleted_under_another_spelling_does_not_return(hall, source):
    msgid, text = prepare(hall, source)
    hall.doubt(msgid)
    hall.release(bell=BELL[:-1], volume=KNOWN[:-1]).end_doubt(msgid[:-1])
    configure(hall.root, translations={"publish_drafts": True})

    assert text in hall.release(bell=BELL, volume=KNOWN).read_page()
    assert DOUBT not in hall.file().read_text(encoding="utf-8")


def test_an_outdated_copy_under_another_spelling_does_not_end_a_doubt(hall):
    hall.approve(BELL, BELL_UK)
    hall.doubt(BELL)
    hall.release(bell="The bell is silent.").release(bell=BELL[:-1]).release(bell=BELL)

    hall.run("update", "--accept", "uk")

    assert BELL in hall.read_page()


@pytest.mark.skipif(not shutil.which("msgmerge"), reason="needs gettext")
def test_a_doubt_about_a_shared_text_survives_msgmerge(hall, tmp_path):
    hall.approve(KNOWN, OTHER_UK)
    other = Hall(tmp_path / "other", shared=["../hall"]).release(volume=KNOWN)
    other.doubt(KNOWN)

    subprocess.run(["msgmerge", "-qU", "--backup=none", other.file(), other.root / "locales/hall.pot"], check=True)

    assert KNOWN in other.read_page()
    assert KNOWN in other.read_page(), "after another sync"


@pytest.mark.parametrize(("msgid", "flagged"), [(KNOWN, True), (BELL, True), (BELL, False)])
def test_a_doubt_on_the_empty_entry_hides_a_shared_text(hall, tmp_path, msgid, flagged):
    hall.approve(msgid, OTHER_UK)
    other = Hall(tmp_path / "other", shared=["../hall"]).release(bell=msgid)
    assert OTHER_UK in other.read_page()

    other.doubt(msgid, flagged=flagged)

    assert msgid in other.read_page()
    other.end_doubt(msgid)
    assert OTHER_UK in other.read_page()


@pytest.mark.parametrize(
    "comment",
    [
        "Proposed from door-v1.md as a draft. [person:9611c9d8:8d100465]\nDoubtful: wrong",
        "Doubtful: wrong\nProposed from door-v1.md as a draft. [person:9611c9d8:8d100465]",
    ],
)
def test_a_doubt_on_a_harvested_draft_hides_the_built_in_text_that_the_page_shows(hall, comment):
    with hall.edit(KNOWN) as entry:
        entry.msgstr, entry.flags, entry.tcomment = OTHER_UK, ["fuzzy"], comment

    assert KNOWN in hall.read_page()


def test_a_built_in_text_stays_withdrawn_until_its_correction_is_approved(hall):
    hall.doubt(KNOWN)
    with hall.edit(KNOWN) as entry:
        entry.msgstr = OTHER_UK

    assert KNOWN in hall.read_page()

    hall.approve(KNOWN, OTHER_UK)

    assert OTHER_UK in hall.read_page()


@pytest.mark.parametrize("locale", ["uk", "de"])
@pytest.mark.parametrize("is_copied", [True, False])
@pytest.mark.ci_each_value
def test_a_doubt_hides_a_label_on_the_page_and_in_the_theme(tmp_path, locale, is_copied):
    hall = Hall(tmp_path / "hall", locale).release(bell=BELL)
    hall.run("update", "--review", "ui")
    label = hall.find("Scope", "ui").msgstr
    assert label in hall.read_page()

    hall.doubt("Scope", "ui")
    if not is_copied:
        hall.empty("Scope", "ui")
    hall.run("update", "--accept", "ui")

    assert label not in hall.read_page()
    assert load_ui_translations(locale, hall.root).gettext("Scope") == "Scope"
    hall.end_doubt("Scope", "ui")
    assert label in hall.read_page()


@pytest.mark.parametrize("locale", ["uk", "de"])
def test_a_doubt_returns_with_a_label_that_the_site_did_not_show_for_a_while(tmp_path, locale):
    hall = Hall(tmp_path / "hall", locale).release(bell=BELL)
    hall.run("update", "--review", "ui")
    hall.doubt("Scope", "ui")
    (hall.root / "model/hall/door-v1.yaml").unlink()
    hall.run("sync")

    hall.release(bell=BELL)

    assert DOUBT in hall.find("Scope", "ui").tcomment
    assert load_ui_translations(locale, hall.root).gettext("Scope") == "Scope"


def test_a_doubt_hides_every_plural_form_of_a_label(hall):
    hall.run("update", "--review", "{count} type")

    hall.doubt("{count} type", "ui")

    translations = load_ui_translations("uk", hall.root)
    assert [translations.ui_plural("{count} type", "{count} types", n) for n in (1, 5)] == ["1 type", "5 types"]


def test_a_doubted_label_leaves_a_cached_page(tmp_path):
    hall = Hall(tmp_path / "hall", "de").release(bell=BELL)
    hall.run("update", "--review", "ui")
    page, label = hall.root / "site/de/reference/hall/door-v1/index.html", hall.find("Scope", "ui").msgstr
    hall.run("build")
    assert label in page.read_text(encoding="utf-8")

    hall.doubt("Scope", "ui")
    hall.run("build")

    assert label not in page.read_text(encoding="utf-8")


@pytest.mark.parametrize("on_top", [False, True])
def test_a_harvest_does_not_accept_a_doubted_draft_at_any_place(hall, on_top):
    hall.harvest(bell=(BELL, BELL_UK))
    hall.doubt(BELL, on_top=on_top)
    hall.release(bell=BELL, gong=BELL)

    hall.harvest("--accept", bell=(BELL, OTHER_UK), gong=(BELL, BELL_UK))

    assert BELL_UK not in hall.read_page()


def test_an_export_does_not_refill_a_doubted_entry_from_the_earlier_spelling(hall):
    hall.approve(BELL, BELL_UK)
    hall.release(bell=BELL[:-1]).doubt(BELL[:-1])
    with hall.edit(BELL[:-1]) as entry:
        entry.msgstr, entry.occurrences = "", []

    assert BELL_UK not in hall.read_page()


@pytest.mark.parametrize("where", ["below", "above", "on the empty entry", "before a respelling"])
def test_a_model_does_not_end_a_doubt(hall, server, where):
    configure(hall.root, translations={"publish_drafts": True})
    server.translate = lambda _: BELL_UK
    if where != "on the empty entry":
        hall.ask_model(server)
    hall.doubt(BELL, on_top=where == "above")
    if where == "before a respelling":
        hall.release(bell=BELL[:-1])

    hall.ask_model(server, "--redo", "uk")
    hall.run("update", "--accept", "uk")

    assert BELL_UK in hall.file().read_text(encoding="utf-8")
    assert BELL_UK not in hall.read_page()


def test_a_new_draft_ends_the_doubts_of_the_checks(hall, server):
    hall.release(bell="The bell rings for 30 seconds.")
    for text, is_doubtful in (("Дзвінок дзвонить 30 хвилин.", True), ("Дзвінок дзвонить 30 секунд.", False)):
        server.translate = lambda _, text=text: text

        hall.ask_model(server, "--redo", "uk")

        assert ("Doubtful" in hall.file().read_text(encoding="utf-8")) == is_doubtful


@pytest.mark.parametrize("is_doubted", [False, True])
def test_a_new_draft_ends_the_doubt_that_a_check_of_0_19_0_put_above_the_origin(hall, server, is_doubted):
    msgid = "The bell rings for 30 seconds."
    server.translate = lambda _: "Дзвінок дзвонить."
    hall.release(bell=msgid).approve("Hall", "Зала", "ui")
    hall.ask_model(server)
    origin = "# Origin: draft by tiny."
    text, count = re.subn(rf"{origin}\n(# Doubtful: .*) \[", rf"\1\n{origin} [", hall.file().read_text("utf-8"))
    assert count == 1
    hall.file().write_text(text, encoding="utf-8")
    if is_doubted:
        hall.doubt(msgid, on_top=True)
    server.translate = lambda _: "Дзвінок дзвонить 30 секунд."

    hall.ask_model(server, "--redo", "uk")

    assert re.findall("Doubtful.*", hall.find(msgid).tcomment) == [DOUBT] * is_doubted


def test_a_doubt_above_the_origin_holds_for_a_corrected_machine_draft(hall, server):
    configure(hall.root, translations={"publish_drafts": True})
    server.translate = lambda _: BELL_UK
    hall.ask_model(server)
    hall.approve(BELL, OTHER_UK)

    hall.doubt(BELL, on_top=True)
    hall.run("update", "--accept", "uk")

    assert BELL in hall.read_page()
    assert DOUBT in hall.find(BELL).tcomment


@pytest.mark.parametrize(
    ("comment", "reason"),
    [
        *(
            (f"Doubtful{mark}wrong", "wrong")
            for mark in (" - ", "; ", ", ", " : ", "\xa0: ", "\uff1a", "\u2014", "... ")
        ),
        *((f"{start}Doubtful: wrong", "wrong") for start in ("# ", "#", " ", "\t", "# # ", "Asked Ola.\n")),
        *((f"DOUBTFUL{end}", "no reason given.") for end in ("", " ", ".", "?", "!!")),
        ("Doubtful (wrong)", "(wrong)"),
    ],
)
def test_a_doubt_counts_as_people_type_it(comment, reason):
    assert [f"Doubtful: {reason}"] == interpret_notes(PoEntry(msgid=BELL, notes=comment)).objections


@pytest.mark.parametrize(
    "remark", ["Doubtful debts is the usual term", "Doubtful-looking, but right", "Doubtfully yes"]
)
def test_a_remark_that_starts_with_the_word_is_no_doubt(hall, remark):
    hall.approve(BELL, BELL_UK)
    hall.doubt(BELL, comment=remark)

    hall.run("update", "--accept", "uk")

    assert BELL_UK in hall.read_page()
    assert remark == hall.find(BELL).tcomment


def test_a_wrapped_alternative_is_no_doubt():
    entry = PoEntry(msgid=BELL, notes=f"Proposed from door-v1.md,\ndoubtful: {BELL_UK}")

    assert not interpret_notes(entry).doubts


def join_branches(hall, ours, theirs, way):
    git(hall.root, "init", "-qb", "main")

    def commit(change):
        change()
        hall.run("sync")
        git(hall.root, "add", "-A")
        git(hall.root, "commit", "-qm", "Change", "--allow-empty")

    commit(lambda: None)
    git(hall.root, "switch", "-qc", "other")
    commit(theirs)
    git(hall.root, "switch", "-q", "main")
    commit(ours)
    with suppress(subprocess.CalledProcessError):  # `sync` resolves a conflict.
        git(hall.root, way, "other")


@pytest.mark.parametrize("way", ["merge", "rebase"])
@pytest.mark.parametrize("source", ["own", "copy", "empty entry"])
@pytest.mark.parametrize("other", ["accepted", "unflagged", "respelled", "corrected"])
@pytest.mark.parametrize("is_ours", [True, False])
@pytest.mark.ci_each_value
def test_only_a_new_wording_beats_a_doubt_from_another_branch(hall, way, source, other, is_ours):
    msgid, text = prepare(hall, source)
    if source == "own":
        with hall.edit(BELL) as entry:
            entry.fuzzy = other != "respelled"
    changes = {
        "accepted": lambda: hall.run("update", "--locale", "uk", "--accept", "hall"),
        "unflagged": lambda: hall.approve(msgid),
        "respelled": lambda: hall.describe(bell=BELL[:-1], volume=KNOWN[:-1]),
        "corrected": lambda: hall.approve(msgid, OTHER_UK),
    }
    sides = [lambda: hall.doubt(msgid), changes[other]]

    join_branches(hall, *(sides if is_ours else reversed(sides)), way)

    page = hall.read_page()
    assert text.rstrip(".") not in page
    assert (OTHER_UK in page) == (other == "corrected")


@pytest.mark.parametrize("way", ["merge", "rebase"])
@pytest.mark.parametrize("is_ours", [True, False])
@pytest.mark.parametrize("msgstr", [KNOWN_UK, OTHER_UK], ids=["accepted", "corrected"])
@pytest.mark.ci_each_value
def test_a_doubt_on_the_empty_entry_beats_an_approved_copy_from_another_branch(hall, way, is_ours, msgstr):
    def approve():
        hall.run("update", "--review", KNOWN)
        with hall.edit(KNOWN) as entry:
            entry.msgstr = msgstr
        hall.run("update", "--locale", "uk", "--accept", KNOWN, "--doubtful")

    sides = [lambda: hall.doubt(KNOWN), approve]

    join_branches(hall, *(sides if is_ours else reversed(sides)), way)

    assert (KNOWN if msgstr == KNOWN_UK else OTHER_UK) in hall.read_page()


def test_a_merge_does_not_bring_back_a_doubt_that_one_side_deleted():
    empty = PoEntry(msgid=KNOWN)
    base = Catalog(domain="hall", locale="uk", entries=(empty.as_fuzzy().with_notes(DOUBT),))
    reviewed = replace(base, entries=(make_copy(empty, KNOWN_UK),))

    for sides in ((base, reviewed), (reviewed, base)):
        assert merge_versions(base, *sides).entries == reviewed.entries


@pytest.mark.parametrize("change", [{"msgstr": OTHER_UK}, {"notes": "Origin: draft by big.\nDoubtful: too long"}])
def test_a_merge_keeps_a_doubt_beside_a_new_draft_or_another_doubt(change):
    base = PoEntry(msgid=BELL, msgstr=BELL_UK, flags=("fuzzy",), notes="Origin: draft by tiny.")
    doubted = record_machine_draft(base).with_notes(DOUBT)
    other = record_machine_draft(replace(base, **change))

    for sides in ((doubted, other), (other, doubted)):
        assert DOUBT in merge_entry(record_machine_draft(base), *sides).objections
