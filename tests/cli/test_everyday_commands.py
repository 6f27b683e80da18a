"""A small project in two languages goes through `init`, `sync`, `build`, `check` and `diff`."""

import shutil

import pytest

from tests.i18n.projects import DESCRIPTIONS, edit_entry, invoke, run, write_crd
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

pytestmark = pytest.mark.everyday

ENGLISH = DESCRIPTIONS["watts"]
UKRAINIAN = "Потужність лампочки."


@pytest.fixture(scope="module")
def committed(tmp_path_factory):
    project = tmp_path_factory.mktemp("lamps")
    invoke("init", project, write_crd(project, DESCRIPTIONS), "--locales", "en,uk")
    edit_entry(project, "uk", ENGLISH, msgstr=UKRAINIAN)
    run(project, "sync")
    git(project, "init", "-q", "-b", "main")
    git(project, "add", "-A")
    git(project, "commit", "-qm", "Start")
    return project


@pytest.fixture
def project(committed, tmp_path):
    return shutil.copytree(committed, tmp_path / "lamps")


def test_each_language_is_built_with_its_own_text(project):
    run(project, "build", "--strict")

    page = "reference/light/lamp-v1/index.html"
    assert ENGLISH in (project / "site/en" / page).read_text(encoding="utf-8")
    assert UKRAINIAN in (project / "site/uk" / page).read_text(encoding="utf-8")
    assert run(project, "check").endswith("no errors\n")


def test_a_reworded_description_outdates_its_translation_and_passes(project):
    write_crd(project, DESCRIPTIONS | {"watts": "The power of all bulbs."})
    run(project, "sync")

    assert "uk: 1 outdated" in run_apiglot("diff", "main...", cwd=project).output


def test_a_removed_field_fails_the_diff(project):
    write_crd(project, {"watts": ENGLISH})
    run(project, "sync")

    assert "Lamp.spec.colour was removed" in run_apiglot("diff", "main...", cwd=project, exit_code=1).output
