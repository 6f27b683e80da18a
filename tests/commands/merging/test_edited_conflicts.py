"""`sync` merges git's three versions of a catalog, and never guesses what a person did between the markers."""

import re
import subprocess
from contextlib import suppress

import pytest

from tests.commands.merging.team import Team
from tests.support.small_sources import snapshot, write

pytestmark = pytest.mark.slow
CATALOGS = [f"locales/{locale}/LC_MESSAGES/common.po" for locale in ("de", "fr")]
GERMAN = CATALOGS[0]
MODEL = "model/definitions/boat.yaml"
BOAT = """\
definitions:
- name: Boat
  fields:
  - {name: hatch, type: string, description: The hatch is open.}
  - {name: mast, type: string, description: "The mast is tall.\\n\\nIt carries a flag."}
"""
CONFLICT = re.compile(r"<<<<<<<.*?\n(?P<ours>.*?)=======\n(?P<theirs>.*?)>>>>>>>.*?\n", re.DOTALL)


def type_texts(team, *texts):
    """Type a translation into each entry, and delete the fuzzy flag and the previous msgid."""
    for path in CATALOGS:
        header, *entries = re.sub(r"#, fuzzy\n|#\|.*\n", "", team.read(path)).split("\n\n")
        typed = [re.sub('msgstr ".*', f'msgstr "{text}"', entry) for entry, text in zip(entries, texts, strict=True)]
        write(team.folder, {path: "\n\n".join((header, *typed))})


def correct(team):
    type_texts(team, "Die Luke ist zu.", "Dieser Mast ist hoch.", "An ihm weht eine Flagge.")


def rename_field(team):
    team.substitute(MODEL, "name: mast", "name: aftMast")


@pytest.fixture(scope="module")
def boat(tmp_path_factory):
    """A project with an outdated entry. After `rename_field`, `git merge` and `git merge-file` align it differently."""
    team = Team(tmp_path_factory.mktemp("boat"))
    team.git("init -qb main")
    team.run("init . --locales en,de,fr --no-commit-pages")
    write(team.folder, {MODEL: BOAT})
    team.run("sync")
    type_texts(team, "Die Luke ist offen.", "Der Mast ist hoch.", "Er trägt eine Flagge.")
    team.substitute(MODEL, "is open", "is closed")
    team.save()
    return team


@pytest.fixture
def team(boat, tmp_path):
    team = boat.copy(tmp_path / "clone")
    assert team.diverge(lambda: rename_field(team), lambda: correct(team)) == CATALOGS
    return team


def forget_auto_merge(team):
    team.git("update-ref -d AUTO_MERGE")


def assert_corrected(team):
    page = team.read("docs/de/reference/definitions/boat.md")
    assert all(text in page for text in ("Die Luke ist zu.", "Dieser Mast ist hoch.", "An ihm weht eine Flagge."))


def test_a_correction_survives_the_renaming_of_the_next_field(team):
    assert "warning" not in team.finish()

    assert_corrected(team)
    assert snapshot(team.folder / ".apiglot/replaced") == {}


EDITS = {
    "a text is typed": lambda text: text.replace("Dieser Mast", "Jener Mast"),
    "a text is emptied": lambda text: text.replace("Dieser Mast ist hoch.", ""),
    "a text is reused": lambda text: text.replace("Dieser Mast ist hoch.", "Die Luke ist zu."),
    "a flag is set": lambda text: text.replace('msgid "The mast', '#, fuzzy\nmsgid "The mast'),
}


@pytest.mark.parametrize("edit", EDITS)
def test_edited_files_are_named_and_left_alone(team, edit):
    write(team.folder, {path: EDITS[edit](team.read(path)) for path in CATALOGS})
    files = team.read_files()

    (message,) = team.run("sync", status=3).splitlines()

    assert team.read_files() == files
    assert "discards" in message
    command = re.search("`git (.*?)`", message)[1]
    assert command == f"checkout --merge {' '.join(CATALOGS)}"
    team.git(command)
    team.finish()
    assert_corrected(team)


@pytest.mark.parametrize("place", ["an entry", "the base of a conflict"])
def test_a_typed_line_is_noticed_without_a_record_of_the_merge(team, place):
    team.git(f"checkout --conflict=diff3 {GERMAN}")
    forget_auto_merge(team)
    team.substitute(GERMAN, *(("Dieser", "Jener") if place == "an entry" else ("=======", "# Why?\n=======")))

    assert f"`git checkout --merge {GERMAN}`" in team.run("sync", status=3)


@pytest.mark.parametrize("cause", ["a git without AUTO_MERGE", "committed markers"])
def test_a_file_that_cannot_be_proved_untouched_is_merged_and_copied(team, cause):
    content = team.read(GERMAN)
    if cause == "committed markers":
        team.commit()
    else:
        forget_auto_merge(team)

    output = team.finish()

    assert_corrected(team)
    (copy,) = team.folder.glob(f".apiglot/replaced/{GERMAN}.*")
    assert copy.read_text(encoding="utf-8") == content
    assert ".apiglot/replaced" in output


def test_a_conflict_of_an_autostash_is_merged(boat, tmp_path):
    upstream = boat.copy(tmp_path / "upstream")
    team = boat.copy(tmp_path / "clone")
    rename_field(upstream)
    upstream.save()
    correct(team)
    with suppress(subprocess.CalledProcessError):
        team.git(f"pull -q --rebase --autostash {upstream.top} main")
    assert team.list_unmerged() == CATALOGS

    team.finish()

    assert_corrected(team)


@pytest.mark.parametrize("moment", ["during the merge", "after git checkout --merge", "after the commit"])
def test_accepting_our_side_of_every_conflict_prints_a_warning(team, moment):
    if "checkout" in moment:
        team.git(f"checkout --merge {GERMAN}")
    write(team.folder, {GERMAN: CONFLICT.sub(r"\g<ours>", team.read(GERMAN))})
    if "commit" in moment:
        team.commit()

    (warning,) = team.run("--quiet sync").splitlines()

    assert f"{GERMAN} is the version of one side, without " in warning
    team.git(f"checkout --merge {GERMAN}")
    assert "warning" not in team.finish()
    assert_corrected(team)
