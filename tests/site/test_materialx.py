"""Own sites with the fork MaterialX in Material's place, and with a plugin that dates pages."""

import json
import shutil
from importlib.metadata import distribution

import pytest
import yaml
from apiglot.site.themes import find_theme_folder

from tests.guest.hosts import CRDS, find_with_materialx, read_page, run, write_files
from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.materialx
LAMP = "uk/reference/lights/lamp-v1"


@pytest.fixture
def project(once, tmp_path):
    folder, _ = once(
        "lights-project", lambda root: run_apiglot("init", ".", CRDS, "--locales", "en,uk", cwd=root).stdout
    )
    return shutil.copytree(folder, tmp_path / "project")


def configure(project, theme="materialx", **plugins):
    settings = yaml.safe_load((project / "mkdocs.yml").read_text(encoding="utf-8"))
    settings["theme"]["name"] = theme
    settings["plugins"] |= plugins
    write_files(project, {"mkdocs.yml": yaml.safe_dump(settings)})


def read_search_settings(site):
    return json.loads(read_page(site, LAMP).get_element_by_id("__config").text)["search"]


def test_mkdocs_builds_the_site_with_apiglots_search(project):
    configure(project, search={})

    run(project, find_with_materialx("mkdocs"), "build", "--strict")

    assert read_search_settings(project / "site")["options"]["workerUrl"].endswith("assets/search/worker.js")
    assert read_page(project / "site", LAMP).xpath("//*[@role='treeitem'][@data-path='spec.tls']")
    assert [] == [*project.glob("site/*/assets/javascripts/workers/*"), *project.glob("site/*/search/pagefind*")]


def test_a_site_that_chooses_pagefind_keeps_it(project):
    configure(project, search={"provider": "pagefind"})

    run(project, find_with_materialx("apiglot"), "build", "--strict")

    assert "pagefind" == read_search_settings(project / "site")["provider"]
    assert (project / "site/uk/search/pagefind.js").is_file()


def test_uncommitted_pages_pass_a_strict_build_with_git_dates(project):
    configure(project, **{"git-revision-date-localized": {}})
    write_files(project, {"docs/en/faq.md": "# FAQ\n\nUpdated {{ git_revision_date_localized }}\n"})
    for command in (("init",), ("add", "--all"), ("commit", "--message", "Start")):
        run(project, "git", *command)

    run(project, find_with_materialx("apiglot"), "build", "--strict")

    assert "reference/lights" not in run(project, "git", "ls-files").stdout
    assert read_page(project / "site", "en/faq").find_class("git-revision-date-localized-plugin")


@pytest.fixture
def overwritten(tmp_path, monkeypatch):
    """Put Material before the fork, as installing it afterwards does."""
    installed = distribution("mkdocs-material")
    (tmp_path / "packages").mkdir()
    for folder in (find_theme_folder().parent, installed.locate_file(f"mkdocs_material-{installed.version}.dist-info")):
        (tmp_path / "packages" / folder.name).symlink_to(folder)
    monkeypatch.setenv("PYTHONPATH", str(tmp_path / "packages"))


@pytest.mark.usefixtures("overwritten")
@pytest.mark.parametrize("options", [{}, {"project": "."}], ids=["owner", "guest"])
def test_a_site_is_not_silently_built_by_the_material_that_overwrote_the_fork(project, options):
    configure(project, search={}, apiglot=options)

    result = run(project, find_with_materialx("mkdocs"), "build", "--strict", check=False)

    assert result.returncode
    assert 1 == result.stderr.count("then `pip install --force-reinstall --no-deps mkdocs-materialx`")
    assert "Traceback" not in result.stderr


def test_a_fork_that_lost_its_files_is_named(project, tmp_path, monkeypatch):
    write_files(tmp_path, {"packages/material/__init__.py": ""})
    monkeypatch.setenv("PYTHONPATH", str(tmp_path / "packages"))

    result = run(project, find_with_materialx("apiglot"), "build", check=False)

    assert result.returncode
    assert result.stderr.endswith("run `pip install --force-reinstall --no-deps mkdocs-materialx`\n")
