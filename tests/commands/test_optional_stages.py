"""A project can do without its own site, committed pages and catalogs, and `check` respects each choice."""

import pytest
from apiglot import Project

from tests.commands.projects import edited
from tests.site.projects import contents, write_files
from tests.support.git_commands import git
from tests.support.installed_commands import LANTERNS


@pytest.fixture
def start(tmp_path, apiglot):
    def create(*options):
        assert 0 == apiglot("init", tmp_path, "--locales", "en", *options).exit_code
        Project.load(tmp_path).import_sources(LANTERNS)
        return Project.load(tmp_path)

    return create


def errors(folder):
    return {each.check for each in Project.load(folder).check() if each.severity == "error"}


def test_project_without_a_site_writes_and_checks_only_its_exports(start, tmp_path, apiglot):
    write_files(tmp_path, {"docs/en/theirs.md": "[x](gone.md)"})
    start("--no-site")
    settings = tmp_path / "apiglot.yml"
    settings.write_text(settings.read_text().replace("# outputs", "outputs").replace("#   -", "  -"))
    before = contents(tmp_path)
    assert {"page-missing"} == errors(tmp_path)

    Project.load(tmp_path).generate()

    assert all(path.startswith(("docs/api/", ".apiglot/cache/")) for path in contents(tmp_path).keys() - before.keys())
    assert set() == errors(tmp_path)
    assert "mkdocs.yml" not in before
    assert b"apiglot build" not in before[".github/workflows/apiglot.yml"]
    assert "`site` is false" in apiglot("build", "--project", tmp_path).stderr


def test_single_export_creates_no_home_page(start, tmp_path, apiglot):
    start()
    (tmp_path / "docs/en/index.md").unlink()

    assert 0 == apiglot("generate", "--project", tmp_path, "--format", "markdown", "--output", "out").exit_code

    assert {} == contents(tmp_path / "docs")


def test_uncommitted_pages_may_be_missing_or_stale(start, tmp_path):
    project = start("--no-commit-pages")
    assert set() == errors(tmp_path)

    project.generate()
    edited(tmp_path)

    assert set() == errors(tmp_path)
    git(tmp_path, "init")
    assert ["docs/en/index.md"] == git(tmp_path, "ls-files", "--others", "--exclude-standard", "docs").split()


@pytest.mark.parametrize(("field", "expected"), [("oil", set()), ("wax", {"link-broken"})])
def test_links_to_uncommitted_pages_are_checked(start, tmp_path, field, expected):
    start("--no-commit-pages")
    write_files(tmp_path, {"docs/en/guide.md": f"[x](reference/light/lantern-v1.md#LanternSpec-{field})"})

    assert expected == errors(tmp_path)


def test_catalogs_are_needed_from_the_first_translation(start, tmp_path, apiglot):
    start().generate()
    apiglot("update", "--if-translated", "--project", tmp_path)
    assert (set(), []) == (errors(tmp_path), list(tmp_path.rglob("*.pot")))

    write_files(tmp_path, {"apiglot.yml": "locales: [en, uk]"})
    assert "catalog-missing" in errors(tmp_path)

    apiglot("update", "--if-translated", "--project", tmp_path)
    assert "catalog-missing" not in errors(tmp_path)


def test_pot_files_of_an_english_project_are_still_checked(start, tmp_path):
    start().update_catalogs()
    edited(tmp_path)

    assert "catalog-stale" in errors(tmp_path)
