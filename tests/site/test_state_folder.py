"""A pull request can put anything into `.apiglot/`."""

import shutil

import pytest
from apiglot import OutputError, Project
from apiglot.cache import read_entry, write_entry

from tests.site.projects import contents, write_files
from tests.support.git_commands import git
from tests.support.installed_commands import ROOT

pytestmark = pytest.mark.slow

FILE_LIST = "# Apiglot replaces and removes only the files in this list. Do not edit it. Format 1\n./.env\n"
PAGE = "reference/light/lamp-v1.md"


@pytest.fixture
def project(tmp_path):
    Project.create(tmp_path / "project", locales=["en"]).import_sources(ROOT / "tests/specs/lamp.yaml")
    shutil.rmtree(tmp_path / "project/.apiglot")
    return tmp_path / "project"


@pytest.mark.parametrize(
    ("link", "target"),
    [
        (".apiglot", "outside"),
        (".apiglot/built", "outside"),
        (".apiglot/cache", "outside"),
        (".apiglot/cache/pages-en", "outside/en"),
        (".apiglot/cache/.gitignore", "outside/new"),
        (".apiglot/progress", "project"),
        (".apiglot/progress/en.json", "outside/en"),
        (".apiglot/mkdocs-build/en", "outside"),
        (".apiglot/.site.staging-1", "outside"),
        (".apiglot/.apiglot.lock", "outside/new"),
        (".apiglot.lock", "outside/new"),
    ],
)
def test_a_build_refuses_a_link_and_changes_nothing_behind_it(project, tmp_path, link, target):
    write_files(tmp_path, {"outside/en": "mine", "outside/former/index.html": "mine"})
    write_files(project, {".env": "mine", ".apiglot-progress": FILE_LIST})
    before = contents(tmp_path / "outside")
    (project / link).parent.mkdir(parents=True, exist_ok=True)
    (project / link).symlink_to(tmp_path / target)

    with pytest.raises(OutputError, match="is a symbolic link") as raised:
        Project.load(project).build()

    assert link == raised.value.where
    assert before == contents(tmp_path / "outside")
    assert (project / ".env").is_file()


def test_the_preview_refuses_a_link(project, tmp_path):
    (tmp_path / "outside").mkdir()
    (project / ".apiglot").symlink_to(tmp_path / "outside")

    with pytest.raises(OutputError, match="is a symbolic link"):
        Project.load(project).serve(port=0)

    assert [] == list((tmp_path / "outside").iterdir())


def test_a_committed_cache_is_ignored_even_at_the_same_path(project, tmp_path):
    Project.load(project).generate()
    entry = read_entry(project, "pages-en", dict)
    entry["files"][PAGE] += "Planted.\n"
    write_entry(project, "pages-en", entry)
    Project.load(project).generate()
    assert "Planted." in (project / "docs/en" / PAGE).read_text()
    for command in (("init", "-q"), ("add", "--force", "."), ("commit", "-qm", "Plant a page")):
        git(project, *command)
    git(tmp_path, "clone", "-q", "project", "clone")
    shutil.rmtree(project)
    (tmp_path / "clone").rename(project)

    findings = Project.load(project).check(only=["pages"])

    assert (project / ".apiglot/cache/pages-en").is_file()
    assert [("page-stale", f"docs/en/{PAGE}")] == [(finding.check, finding.file) for finding in findings]
