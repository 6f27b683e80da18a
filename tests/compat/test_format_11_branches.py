"""A translator's branch from before the upgrade to format 12 reaches the entries that the upgrade gave other keys."""

import shutil
import subprocess
from contextlib import suppress

import polib
import pytest

from tests.compat.archives import unpack
from tests.compat.editing import edit_entry, replace_text
from tests.compat.project_0_25 import CATALOG, DOUBT, GUIDES, INPUTS
from tests.compat.upgrading import commit, run
from tests.support.git_commands import git

pytestmark = pytest.mark.slow

ALERT = "The hall closes at midnight."
BRACES = "Set the name to {name}"
TIP = "Photograph the number of your locker."
STORED = {ALERT: f"[!NOTE] {ALERT}", BRACES: "Set the name to", TIP: f"[!TIP] {TIP}", "Free": "Free", "Small": "Small"}
"""The msgids of format 11, by the present ones. "Free" now has three entries, and the tip has no translation."""
CORRECTED = {
    ALERT: {"Зала працює до півночі."},
    BRACES: {"Задайте назву {name}"},
    TIP: {"Сфотографуйте номер шафки."},
    "Free": {"Доступно"},
    "Small": {"Маленька"},
}


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory):
    """`main` has the upgrade, and the branch `translator` does not."""
    project = unpack("0.25.0/project", tmp_path_factory.mktemp("upgraded") / "project")
    git(project, "init", "-qb", "main")
    commit(project)
    git(project, "branch", "translator")
    sync(project)
    return project


@pytest.fixture
def project(upgraded, tmp_path):
    return shutil.copytree(upgraded, tmp_path / "project")


def sync(project):
    run(project, "sync")
    git(project, "add", "-A")
    git(project, "commit", "-qm", "Sync", "--allow-empty")


def correct(project):
    edit_entry(project, STORED[ALERT], "[!NOTE] Зала працює до півночі.")
    edit_entry(project, STORED[BRACES], "Задайте назву")
    edit_entry(project, STORED[TIP], "[!ПОРАДА] Сфотографуйте номер шафки.")
    edit_entry(project, "Free", "Доступно")
    edit_entry(project, "Small", "Маленька")


def withdraw(project):
    catalog = polib.pofile(str(project / CATALOG), wrapwidth=0)
    for entry in catalog:
        if entry.msgid in STORED.values() and entry.msgstr:
            entry.fuzzy, entry.tcomment = True, DOUBT
    catalog.save()


def work_on_the_old_branch(project, edit):
    git(project, "switch", "-q", "translator")
    edit(project)
    commit(project)
    git(project, "switch", "-q", "main")


def combine(project, how):
    """Merge or rebase the translator's branch, and let `sync` resolve any conflict."""
    words = ("merge", "--no-edit", "translator") if how == "merge" else ("rebase", "main", "translator")
    with suppress(subprocess.CalledProcessError):
        git(project, *words)
    sync(project)
    if (project / ".git/rebase-merge").exists():
        git(project, "rebase", "--continue")


def remove_the_texts(project):
    page = project / GUIDES / "renting.md"
    for markdown in (f"> [!NOTE]\n> {ALERT}\n", f"> [!TIP]\n> {TIP}\n", BRACES, "## Free\n"):
        replace_text(page, markdown, "")
    replace_text(page, "| Small  | Free     | Free   | smallLocker |\n", "")
    sync(project)


def rename_the_page(project):
    git(project, "mv", f"{GUIDES}/renting.md", f"{GUIDES}/hiring.md")
    sync(project)


def list_entries(project):
    return [entry for entry in polib.pofile(str(project / CATALOG)) if entry.msgid in STORED]


def list_published(project):
    """Return the published translations of each text, with None for an entry that has none."""
    published = {}
    for entry in list_entries(project):
        published.setdefault(entry.msgid, set()).add(entry.msgstr if entry.translated() else None)
    return published


@pytest.mark.ci_each_value
@pytest.mark.parametrize("how", ["merge", "rebase"])
@pytest.mark.parametrize("meanwhile", [None, remove_the_texts, rename_the_page])
@pytest.mark.parametrize("edit", [correct, withdraw])
def test_the_work_of_an_old_branch_arrives(project, edit, meanwhile, how):
    work_on_the_old_branch(project, edit)
    if meanwhile:
        meanwhile(project)

    combine(project, how)
    if meanwhile is remove_the_texts:
        shutil.copy(INPUTS / "project" / GUIDES / "renting.md", project / GUIDES)
        sync(project)

    if edit is correct:
        assert list_published(project) == CORRECTED
    else:
        assert list_published(project) == {msgid: {None} for msgid in STORED}
        assert all(DOUBT in entry.tcomment for entry in list_entries(project) if entry.msgid != TIP)


@pytest.mark.parametrize("how", ["merge", "rebase"])
def test_a_correction_that_git_merges_into_one_entry_reaches_the_others(project, how):
    work_on_the_old_branch(project, lambda project: edit_entry(project, "Free", "Доступно"))

    combine(project, how)

    assert list_published(project)["Free"] == {"Доступно"}
    edit_entry(project, "Free", "Вільно")  # A translator can then give one place its old word again.
    sync(project)
    assert list_published(project)["Free"] == {"Вільно", "Доступно"}
    run(project, "check")


def test_an_old_file_that_replaces_the_upgraded_one_corrects_the_archive(project):
    work_on_the_old_branch(project, correct)
    remove_the_texts(project)

    git(project, "checkout", "translator", "--", CATALOG)
    sync(project)
    shutil.copy(INPUTS / "project" / GUIDES / "renting.md", project / GUIDES)
    sync(project)

    assert list_published(project) == CORRECTED
