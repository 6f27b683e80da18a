"""Without a doubt, a translated page stays translated: an empty entry withdraws nothing, and neither does a copy."""

import json
import re
import shutil
import subprocess

import pytest
from apiglot.i18n.merging.proposals import add_proposal, proposal_note
from apiglot.i18n.merging.provenance import shorten_provenance
from apiglot.i18n.po.entries import PoEntry

from tests.i18n.changing_api import describe_openapi
from tests.i18n.projects import configure
from tests.i18n.reviewer import BELL, BELL_UK, KNOWN, KNOWN_UK, Hall
from tests.support.command_line import run_line
from tests.support.small_sources import write

pytestmark = pytest.mark.slow
OTHER_UK = "Дзвінок лунає двічі."
LOUD = "The bell rings twice, and loudly."
BUILT_IN = {
    "volume": KNOWN,
    "time": "The time at which the error occurred.",
    "key": "The label key that the selector applies to.",
}


@pytest.fixture(scope="module")
def template(tmp_path_factory):
    return Hall(tmp_path_factory.mktemp("template") / "hall").release(bell=BELL, **BUILT_IN)


@pytest.fixture
def hall(template, tmp_path):
    return template.copy(tmp_path / "hall")


def test_emptied_copies_show_the_built_in_texts(hall):
    before = hall.read_page()
    hall.run("update", "--review", "Door")
    for msgid in BUILT_IN.values():
        hall.empty(msgid)

    assert hall.read_page() == before


@pytest.mark.skipif(not shutil.which("msgattrib"), reason="needs gettext")
def test_gettext_can_empty_all_drafts(hall):
    before = hall.read_page()
    hall.run("update", "--review", "Door")
    subprocess.run(["msgattrib", "--clear-fuzzy", "--empty", "-o", hall.file(), hall.file()], check=True)

    assert hall.read_page() == before


def test_emptied_label_drafts_show_the_built_in_labels(hall):
    before = hall.read_page()
    hall.run("update", "--review", "ui")
    first, rest = hall.file("ui").read_text(encoding="utf-8").split('\nmsgid "Scope"')
    rest = re.sub(r'(?m)^(msgstr(\[\d\])?) .*(\n".*)*', r'\1 ""', rest)
    header, first_draft, others = first.split("\n\n", 2)
    others = re.sub(r'(?m)^(msgstr(\[\d\])?) .*(\n".*)*', r'\1 ""', others)
    hall.file("ui").write_text(f'{header}\n\n{first_draft}\n\n{others}\nmsgid "Scope"{rest}', encoding="utf-8")

    assert hall.read_page() == before


def test_an_emptied_correction_gives_the_built_in_text_back(hall):
    hall.run("update", "--review", KNOWN)
    hall.approve(KNOWN, OTHER_UK)
    assert OTHER_UK in hall.read_page()

    hall.empty(KNOWN)

    assert KNOWN_UK in hall.read_page()


@pytest.mark.parametrize(
    "comment",
    [
        "Origin: built-in translation 9c46bdc4, model-written.",
        "Draft deleted. Remove this comment to get a new one.",
        "Doubtful: 30 is missing; add it\nOrigin: draft by tiny. [model:9c46bdc4:e6688e49]",
        "Proposed from door-v1.md as a draft.\nDoubtful: a number is missing [person:9c46bdc4:e6688e49]",
    ],
)
def test_an_entry_that_was_emptied_under_an_earlier_release_shows_the_built_in_text(hall, comment):
    with hall.edit(KNOWN) as entry:
        entry.tcomment = comment

    assert KNOWN_UK in hall.read_page()


@pytest.mark.parametrize(
    "comment",
    [
        "Proposed from door-v1.md as a draft.\nDoubtful: the page lacks a neighboring paragraph",
        "Doubtful: 30 is missing; add it\nOrigin: draft by tiny.",
        "Doubtful: 30 is missing; add it\nOrigin: draft by tiny. [model:9611c9d8:8d100465]",
        "Proposed from door-v1.md as a draft.\nDoubtful: a number is missing [person:9611c9d8:8d100465]",
    ],
)
def test_a_draft_that_a_check_of_an_earlier_release_doubted_shows_the_built_in_text(hall, comment):
    with hall.edit(KNOWN) as entry:
        entry.msgstr, entry.flags, entry.tcomment = OTHER_UK, ["fuzzy"], comment

    assert KNOWN_UK in hall.read_page()


@pytest.mark.parametrize("is_synced_first", [False, True])
def test_a_platform_that_gets_only_pot_files_loses_no_respelled_text(hall, is_synced_first):
    hall.approve(BELL, BELL_UK)
    hall.release(bell=BELL[:-1])
    if is_synced_first:
        hall.release(bell=BELL[:-1], volume=KNOWN)

    for _ in range(2):
        with hall.edit(BELL[:-1]) as entry:
            entry.msgstr, entry.occurrences, entry.comment = "", [], ""
        assert BELL_UK in hall.read_page()


def test_the_earlier_spelling_stays_approved_in_the_archive_for_earlier_releases(hall):
    hall.approve(BELL, BELL_UK)
    hall.release(bell=BELL[:-1])

    archived = hall.find(BELL, "archive")
    assert (archived.msgstr, archived.flags, archived.previous_msgid) == (BELL_UK, [], None)


@pytest.mark.parametrize(("msgstr", "shown"), [("", BELL_UK), (OTHER_UK, OTHER_UK)], ids=["emptied", "corrected"])
def test_undoing_a_respelling_shows_the_last_approved_text(hall, msgstr, shown):
    hall.approve(BELL, BELL_UK)
    hall.release(bell=BELL[:-1]).approve(BELL[:-1], msgstr)

    assert shown in hall.release(bell=BELL).read_page()


def test_undoing_a_respelling_keeps_the_correction_of_a_model_written_text(hall):
    with hall.edit(BELL) as entry:
        entry.msgstr, entry.tcomment, entry.fuzzy = BELL_UK, "Origin: draft, model-written.", True
    with hall.release(bell=BELL[:-1]).edit(BELL[:-1]) as entry:
        entry.msgstr = OTHER_UK

    assert OTHER_UK in hall.release(bell=BELL).read_page()


def test_a_spelling_that_stays_in_use_does_not_overrule_the_archive(hall):
    hall.release(bell=BELL, gong=BELL[:-1]).approve(BELL, BELL_UK)
    hall.approve(BELL[:-1], OTHER_UK)
    hall.release(bell=BELL[:-1], gong=BELL[:-1])

    assert BELL_UK in hall.release(bell=BELL, gong=BELL[:-1]).read_page()


@pytest.mark.parametrize("is_emptied", [False, True], ids=["now", "by 0.19.0"])
def test_a_shared_text_replaces_a_doubted_copy(hall, tmp_path, is_emptied):
    Hall(tmp_path / "team").release(volume=KNOWN).approve(KNOWN, OTHER_UK)
    if not is_emptied:
        hall.run("update", "--review", KNOWN)
    hall.doubt(KNOWN, flagged=not is_emptied)

    configure(hall.root, translations={"shared": ["../team"]})

    assert OTHER_UK in hall.read_page()


@pytest.mark.parametrize(
    ("old", "new", "is_kept"),
    [("id", "ID", True), ("url", "URL", True), ("Gbps", "GBps", False), ("bps", "Bps", False), ("mW", "MW", False)],
)
def test_the_case_of_a_unit_matters_and_that_of_an_abbreviation_does_not(hall, old, new, is_kept):
    hall.release(bell=f"The bell in {old}.").approve(f"The bell in {old}.", BELL_UK)

    assert (BELL_UK in hall.release(bell=f"The bell in {new}.").read_page()) == is_kept


@pytest.mark.parametrize("comment", ["", "Ask the porter."])
def test_a_rewording_that_lands_again_suggests_the_corrected_text(hall, comment):
    hall.release(bell=BELL, gong=BELL).approve(BELL, BELL_UK)
    hall.release(bell=LOUD, gong=BELL).approve(BELL, OTHER_UK)
    with hall.edit(LOUD) as entry:
        entry.tcomment = f"{entry.tcomment}\n{comment}".strip()

    hall.release(bell=BELL, gong=BELL).release(bell=LOUD, gong=BELL)
    hall.run("update", "--accept", LOUD)

    assert hall.read_page().count(OTHER_UK) == 2
    assert comment in hall.find(LOUD).tcomment


def test_an_outdated_copy_restores_its_original_only_if_the_archive_is_lost(hall):
    hall.approve(BELL, BELL_UK)
    hall.release(bell=LOUD)
    with hall.edit(BELL, "archive") as entry:
        entry.msgstr = ""
    assert BELL_UK not in hall.release(bell=BELL).read_page()

    hall.approve(BELL, BELL_UK)
    hall.release(bell=LOUD).file("archive").unlink()
    assert BELL_UK in hall.release(bell=BELL).read_page()


def test_a_repeated_harvest_leaves_an_approved_text_on_a_newer_field(hall):
    hall.harvest("--accept", bell=(BELL, BELL_UK))
    hall.release(bell=BELL, gong=BELL)

    hall.harvest("--accept", bell=(BELL, BELL_UK))

    assert hall.read_page().count(BELL_UK) == 2


@pytest.mark.parametrize("is_doubted", [False, True])
def test_emptying_an_unverified_draft_ends_only_the_doubt_of_its_checks(hall, is_doubted):
    notes = [proposal_note("door-v1.md"), *["Doubtful: a number is missing"] * (not is_doubted)]
    with hall.edit(KNOWN) as entry:
        entry.tcomment = shorten_provenance(add_proposal(PoEntry(msgid=KNOWN), OTHER_UK, "", notes).notes)
    if is_doubted:
        hall.doubt(KNOWN)

    assert (KNOWN in hall.read_page()) == is_doubted


def test_a_harvest_skips_the_hidden_type_of_a_document(tmp_path):
    for folder, text in (("source", BELL), ("team", BELL_UK)):
        types = {(kind, "v1"): {"bell": {"type": "string", "description": text}} for kind in ("Door", "Gate")}
        write(tmp_path, {f"{folder}/hall.json": json.dumps(describe_openapi(types, [])["boats.yaml"])})
    run_line("init . source --locales en,uk", cwd=tmp_path)
    configure(tmp_path, hide=["*Gate*"])
    run_line("sync", cwd=tmp_path)

    result = run_line("harvest --locale uk team --source-pages source --accept", cwd=tmp_path)

    assert "1 message accepted" in result.output
