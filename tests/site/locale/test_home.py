"""A new project's home page lists its groups, and two kinds of one name have titles of their own."""

import re
from pathlib import Path

import pytest
from apiglot.site.assembly.build import build_site

from tests.site.projects import new_project

KIND = "---\ntitle: {kind}\ngenerated_by: apiglot\napi_version: {version}\n---\n\n# {kind}\n"
PAGES = {
    "reference/index.md": "# API groups\n",
    "reference/core/index.md": "# Core\n",
    "reference/core/event-v1.md": KIND.format(kind="Event", version="v1"),
    "reference/core/pod-v1.md": KIND.format(kind="Pod", version="v1"),
    "reference/events/index.md": "# Events\n",
    "reference/events/event-v1.md": KIND.format(kind="Event", version="events.k8s.io/v1"),
}


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    project = new_project(tmp_path_factory.mktemp("home") / "project", PAGES, ("en",))
    build_site(project)
    return project.site_dir / "en"


def title(page: Path) -> str:
    found = re.search("<title>(.*?) - ", (page / "index.html").read_text(encoding="utf-8"))
    return found[1] if found else ""


def test_titles_tell_kinds_of_one_name_apart(site: Path):
    assert "Event (v1)" == title(site / "reference/core/event-v1")
    assert "Event (events.k8s.io/v1)" == title(site / "reference/events/event-v1")
    assert "Pod" == title(site / "reference/core/pod-v1")


def test_home_lists_the_groups_with_their_kinds(site: Path):
    home = (site / "index.html").read_text(encoding="utf-8")

    assert ["Core", "Events"] == re.findall(r'<h2><a href="reference/\w+/">(\w+)</a></h2>', home)
    assert '<a href="reference/core/event-v1/">Event</a>, <a href="reference/core/pod-v1/">Pod</a>' in home
    assert "apiglot import" not in home


def test_home_without_a_reference_says_how_to_make_one(tmp_path: Path):
    project = new_project(tmp_path / "project", {}, ("en",))
    build_site(project)

    assert "apiglot import DOCUMENT" in (project.site_dir / "en" / "index.html").read_text(encoding="utf-8")
