"""The revision of an original is found by its checksum."""

import shlex
import subprocess
from pathlib import Path

import pytest
from apiglot.listing.translated_pages import compute_checksum
from apiglot.workspace.original_history import MAX_REVISIONS, find_diff_commands

from tests.support.git_commands import git

NAME = "docs/it's $5 [ціна].md"


@pytest.fixture
def original(tmp_path: Path) -> Path:
    """A page whose revisions say "Day 0" to "Day 50"."""
    repository = tmp_path / "my api"
    git(tmp_path, "init", "-b", "main", str(repository))
    commit = "commit refs/heads/main\ncommitter A <a@example.org> 1 +0000\ndata 0\n"
    history = (f"{commit}M 644 inline {NAME}\ndata <<END\nDay {day}\nEND\n" for day in range(MAX_REVISIONS + 1))
    subprocess.run(["git", "fast-import", "--quiet"], cwd=repository, input="".join(history).encode(), check=True)
    git(repository, "reset", "--hard")
    return repository / NAME


def show_changes(original: Path, *texts: str) -> list[list[str]]:
    """Return the last two lines of the diff since each text that is found."""
    commands = find_diff_commands((original, compute_checksum(text.encode())) for text in texts)
    return [git(Path.cwd(), *shlex.split(command)[1:]).splitlines()[-2:] for command in commands.values()]


@pytest.mark.parametrize("folder", [".", "my api", "my api/site", "elsewhere"])
def test_each_of_the_last_revisions_gets_a_command_that_works_here(original, tmp_path, monkeypatch, folder: str):
    (tmp_path / folder).mkdir(exist_ok=True)
    monkeypatch.chdir(tmp_path / folder)

    changes = show_changes(original, "Day 49", "Day 1", "Day 0", "Never committed")

    assert [["-Day 49", "+Day 50"], ["-Day 1", "+Day 50"]] == changes


def test_a_revision_that_a_merge_made_is_found_through_a_symbolic_link(original: Path):
    folder = original.parent
    original.write_bytes(b"Merged\n")
    git(folder, "add", "-A")
    merge = git(folder, "commit-tree", git(folder, "write-tree").strip(), "-p", "HEAD", "-p", "HEAD~2", "-m", "Merge")
    git(folder, "reset", merge.strip())
    original.write_bytes(b"Edited\n")
    (folder / "link.md").symlink_to(original)

    assert [["-Merged", "+Edited"]] == show_changes(folder / "link.md", "Merged")


def test_without_git_there_is_no_command(original: Path, monkeypatch):
    monkeypatch.setenv("PATH", "")

    assert [] == show_changes(original, "Day 49")
