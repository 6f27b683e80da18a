"""A loss is never silent, a reviewer can read what is new, and ordinary work raises no alarm."""

import json
import re
import shutil

import pytest

from tests.commands.merging.team import Team
from tests.commands.merging.texts import DEPTH, GERMAN, LIGHT
from tests.support.small_sources import snapshot, write

pytestmark = pytest.mark.slow
PAGE = "docs/de/reference/sea/buoy-v1.md"
SEA = "locales/de/LC_MESSAGES/sea.po"


def list_warnings(output):
    return [line for line in output.splitlines() if line.startswith("warning")]


def list_annotations(team, rule):
    lines = team.run("diff main --format github").splitlines()
    assert lines[0].startswith("Passed")
    return [line for line in lines if line.startswith(f"::notice title={rule}")]


def test_emptied_translations_get_annotations(team):
    team.git("checkout -qb export")
    team.translate(DEPTH, "")
    team.translate(LIGHT, "")
    team.save()

    lines = team.run("diff main --format github", status=1).splitlines()

    first, second = (line for line in lines if line.startswith("::error title=translation-lost"))

    assert f"file=api/locales/de/LC_MESSAGES/sea.po,line={team.list_entries()[DEPTH].lineno}::" in first
    assert (first.endswith(DEPTH), second.endswith(LIGHT)) == (True, True)


@pytest.mark.parametrize("state", ["uncommitted", "staged", "committed", "committed, in a new clone"])
def test_replacing_an_edited_page_prints_one_line_and_keeps_a_copy(team, state):
    team.git("checkout -qb fix")
    team.substitute(PAGE, GERMAN[DEPTH], "Die Ankertiefe.")
    if state == "staged":
        team.git("add -A")
    if state.startswith("committed"):
        team.commit()
    if state.endswith("clone"):
        shutil.rmtree(team.folder / ".apiglot")
        team.translate(LIGHT, "Die Farbe bei Nacht.")

    (warning,) = list_warnings(team.run("--quiet sync"))

    (copy,) = team.folder.glob(".apiglot/replaced/docs/**/*.md.*")
    assert f"in {PAGE}; your version is {copy.relative_to(team.folder).as_posix()};" in warning
    assert "Die Ankertiefe." in copy.read_text(encoding="utf-8")
    assert list_warnings(team.run("sync")) == []
    if state == "committed":
        (annotation,) = list_annotations(team, "page-edited")
        assert f"file=api/{PAGE}::" in annotation


def test_pages_that_git_brought_get_no_copy_and_no_warning(team, tmp_path):
    team.git(f"clone -q . {tmp_path / 'colleague'}")
    colleague = Team(tmp_path / "colleague", "api")
    colleague.reword(DEPTH, "How deep.")
    colleague.save()
    team.git(f"pull -q {colleague.top} main")

    team.reword("How deep.", DEPTH)
    output = team.run("sync")
    team.git("stash")
    team.reword("How deep.", "How low.")
    output += team.run("sync")
    team.git("checkout -q .")
    team.git("stash pop")
    team.reword(DEPTH, "How far.")
    output += team.run("sync")

    assert list_warnings(output) == []
    assert snapshot(team.folder / ".apiglot/replaced") == {}


def test_restoring_a_deleted_part_of_a_translated_document_prints_one_line(team):
    write(
        team.folder, {"apiglot.yml": team.read("apiglot.yml") + "outputs: [{format: source, folder: 'out/{locale}'}]\n"}
    )
    team.save()
    document = team.read("out/de/buoy.yaml")
    start, end = document.index("              light:"), document.index("              owner:")
    write(team.folder, {"out/de/buoy.yaml": document[:start] + document[end:]})
    team.commit()

    (warning,) = list_warnings(team.run("sync"))

    assert "buoy.yaml lacked " in warning
    assert "properties > light, which is now restored" in warning
    assert team.read("out/de/buoy.yaml") == document


def test_every_report_shows_the_text_of_an_added_page(team):
    team.add_kind("Raft", "sea", logs="The trunks that it is made of.")
    team.run("sync")
    team.translate("The trunks that it is made of.", "Die Stämme.")

    reports = {form: team.run(f"diff main --format {form}") for form in ("text", "markdown", "html", "json")}

    assert "\n  added    Raft v1  " in reports["text"]  # A terminal gets only its title.
    assert "\n    The trunks that it is made of.\n" in reports["markdown"].partition("Added page: <code>Raft")[2]
    assert '<p class="text" dir="auto">The trunks that it is made of.</p>' in reports["html"]
    assert '<p class="text" dir="auto">Die Stämme.</p>' in reports["html"]
    added = json.loads(reports["json"])["page_diff"]["added"]
    assert [page["locale"] for page in added if "Die Stämme." in page["passages"]] == ["de"]


def test_lists_of_uses_come_after_the_other_changes(team):
    field = "{name: holder, type: org.example.Holder}"
    holder = "definitions: [{name: org.example.Holder, fields: [{name: id, type: string}]}]\n"
    write(team.folder, {"model/definitions/holder.yaml": holder})
    team.write_kind("Job", field)
    team.save()
    team.write_kind("Raft", field)
    team.reword(DEPTH, "How deep.")
    team.run("sync")

    passages = team.run("diff main").partition("Changed passages")[2]
    before, _, folded = team.run("diff main --format html").partition("with changes only in lists such as")

    assert passages.index("deep") < passages.index("Raft.holder")
    assert ("Raft.holder" in before, "Raft.holder" in folded) == (False, True)


@pytest.mark.parametrize("side", ["ours", "theirs"])
def test_taking_one_side_of_a_catalog_prints_one_line_that_says_how_to_merge_it(team, side):
    def add_kind(kind):
        team.add_kind(kind, "sea", name=f"The {kind}.")
        team.run("sync")
        team.translate(f"The {kind}.", f"Das {kind}.")

    team.diverge(lambda: add_kind("Raft"), lambda: add_kind("Reef"))
    team.git(f"checkout --{side} api/{SEA}")

    (warning,) = list_warnings(team.run("--quiet sync"))

    assert f"{SEA} is the version of one side, without 1 translation of the other" in warning
    assert f"`git checkout --merge {SEA}`" in warning
    team.git(f"checkout --merge api/{SEA}")
    assert list_warnings(team.finish()) == []
    assert {"Das Raft.", "Das Reef."} <= {entry.msgstr for entry in team.list_entries().values()}


def test_taking_one_side_of_a_disagreement_prints_no_warning(team):
    team.diverge(lambda: team.translate(DEPTH, "Links."), lambda: team.translate(DEPTH, "Rechts."))
    assert "generated again" not in team.run("sync", status=3)
    team.git(f"checkout --theirs api/{SEA}")

    assert list_warnings(team.finish()) == []


def test_choosing_between_two_texts_of_a_moved_message_prints_no_warning(team):
    def move_and_correct():
        team.add_kind("Well", "land", depth=DEPTH)
        team.run("sync")
        team.translate(DEPTH, "Links.")

    team.diverge(move_and_correct, lambda: team.translate(DEPTH, "Rechts."))
    team.run("sync", status=3)
    common = SEA.replace("sea", "common")
    write(team.folder, {common: re.sub(r"(?s)<<<<<<<.*?\n|=======.*>>>>>>>.*?\n", "", team.read(common))})

    assert list_warnings(team.finish()) == []


def test_a_conflict_that_is_left_in_a_hand_written_page_is_named(team):
    def change(word):
        write(team.folder, {"docs/en/index.md": f"# {word}\n"})
        team.add_kind(word, "sea", name=f"The {word}.")

    team.diverge(lambda: change("Raft"), lambda: change("Reef"))

    (warning,) = list_warnings(team.run("--quiet sync"))

    assert "docs/en/index.md:1 still has a merge conflict" in warning
