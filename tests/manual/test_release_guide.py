"""The guide "Make a release" does what it says, twice: releases that add, remove and hide leave a sound project."""

from collections.abc import Callable
from itertools import takewhile
from pathlib import Path

import pytest

from tests.support.git_commands import git
from tests.support.guide_runner import ROOT, Reader, blocks
from tests.support.programs import run_program

pytestmark = pytest.mark.slow

OWNER = "                owner:\n"


def field(name: str) -> str:
    """A field of the greenhouse's spec, as its definition has it."""
    return (
        f"{OWNER.replace('owner', name)}                  description: Came and went.\n                  type: string\n"
    )


ADDED = field("secretCode") + field("shade")
HIDE = "hide: ['*.Greenhouse.spec.secretCode']\n"


def releasing(reader: Reader, last: str, new: str, document: Callable[[str], str]) -> None:
    """Follows the guide from one release to the next; `document` edits what is imported."""
    path = reader.folder / "greenhouse.yaml"
    path.write_text(document(path.read_text(encoding="utf-8")), encoding="utf-8")
    steps = takewhile(lambda block: "apiglot history" not in block.text, blocks("releasing"))
    commands = [block for block in steps if block.text != "git tag v1.0\n"]
    for block in commands:
        text = block.text.replace("1.1", "NEW").replace("1.0", last).replace("NEW", new)
        reader.follow(block._replace(text=text))


@pytest.fixture(scope="module")
def project(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A project after two releases: 1.1 brought a field and a hidden one, 1.2 took both, and a whole version."""
    reader = Reader(tmp_path_factory.mktemp("releases"), in_process=True)
    reader.run("apiglot init garden --locales en,uk\ncd garden\ngit init --quiet --initial-branch main")
    reader.run("git config user.name A\ngit config user.email a@example.org\ngit config commit.gpgsign false")
    folder = reader.folder
    (folder / "greenhouse.yaml").write_bytes((ROOT / "tests/specs/greenhouse.yaml").read_bytes())
    with (folder / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("sources: {garden: greenhouse.yaml}\n")
    reader.run("apiglot import\napiglot update\napiglot generate")
    reader.run("git add --all\ngit commit -qm Begin\ngit tag v1.0")
    with (folder / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write(HIDE)
    releasing(reader, "1.0", "1.1", lambda text: text.replace(OWNER, ADDED + OWNER, 1))
    served = "- name: v1beta1\n      served: "
    releasing(reader, "1.1", "1.2", lambda text: text.replace(ADDED, "").replace(f"{served}true", f"{served}false"))
    return folder


@pytest.fixture(scope="module")
def page(project: Path) -> str:
    return (project / "docs/en/reference/changes.md").read_text(encoding="utf-8")


def test_a_field_that_came_and_went_is_listed_twice_and_linked_to_what_is_left(page: str):
    newest, older = page.split("## 1.1 ")

    assert "`Greenhouse.spec.shade`](garden/greenhouse-v1.md#Greenhouse.spec) was removed" in newest
    assert "`Greenhouse.spec.shade`](garden/greenhouse-v1.md#Greenhouse.spec) is new" in older


def test_what_is_hidden_is_shown_nowhere_and_its_removal_is_not_recorded(project: Path):
    pages = [path for path in (project / "docs").rglob("*.md") if "secretCode" in path.read_text(encoding="utf-8")]

    assert [] == pages
    assert 1 == (project / "model/changes.yaml").read_text(encoding="utf-8").count("field: secretCode")


def test_a_version_that_is_gone_keeps_its_name(page: str):
    assert "### Greenhouse *garden.example.org/v1beta1* {" in page


def test_a_version_that_is_gone_is_not_reported_as_matching_the_storage_version(page: str):
    assert "no longer conflicts" not in page.partition("## 1.1 ")[0].partition("*garden.example.org/v1beta1*")[2]


def test_the_site_and_the_tags_are_there(project: Path):
    assert ["v1.0", "v1.1", "v1.2"] == git(project, "tag").split()
    assert "" == git(project, "status", "--porcelain")
    assert (project / "site/en/reference/changes/index.html").is_file()


def test_history_from_the_tags_equals_the_recorded_one(project: Path):
    run_program("apiglot", "history", cwd=project)

    assert "" == git(project, "diff")
