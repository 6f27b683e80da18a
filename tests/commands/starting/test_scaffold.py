"""A new project starts with files that fit each other, in any number of locales."""

from pathlib import Path

import pytest
import yaml
from apiglot.commands.starting.scaffold import NewProject, project_files, theme_language, yaml_scalar
from apiglot.config import load_config

from tests.support.git_commands import git

OWN = NewProject(
    locales=("en", "uk", "ko"),
    titles=(("en", "Kubernetes API reference"), ("uk", "Довідник API Kubernetes"), ("ko", "쿠버네티스 API 레퍼런스")),
    custom_dir="templates/theme",
)


def test_the_sample_configuration_comes_from_the_template(root: Path):
    assert dict(project_files(OWN))["mkdocs.yml"] == (root / "tests/specs/sample/mkdocs.yml").read_text(
        encoding="utf-8"
    )


@pytest.mark.parametrize("locales", [("en",), ("uk",), ("en", "pt-BR", "zh_Hant", "xx", "tlh")])
def test_every_locale_has_a_home_page_and_shares_the_configuration(locales: tuple[str, ...]):
    files = dict(project_files(NewProject(locales=locales)))

    assert ["mkdocs.yml"] == [name for name in files if name.startswith("mkdocs")]
    for locale in locales:
        assert files[f"docs/{locale}/index.md"].startswith("---\ntitle: ")
    assert list(locales) == yaml.safe_load(files["apiglot.yml"])["locales"]


def test_home_page_is_in_the_language_of_the_locale():
    files = dict(project_files(NewProject(locales=("en", "uk", "ko"))))

    assert "groups: true" in files["docs/en/index.md"]
    assert "The resources, fields and operations of this API." in files["docs/en/index.md"]
    assert "Ресурси, поля й операції" in files["docs/uk/index.md"]


@pytest.mark.parametrize(
    "title", ["API: a reference", "#1", "yes", 'it\'s "quoted"', "- list", "[x]", "{y}", "a\tb", " "]
)
def test_title_survives_yaml(title: str):
    files = dict(project_files(NewProject(locales=("en",), title=title)))

    assert title == yaml.safe_load(files["mkdocs.yml"])["site_name"]
    assert title == yaml.safe_load(files["apiglot.yml"])["title"]
    assert title == yaml.safe_load(files["docs/en/index.md"].split("---\n")[1])["title"]


@pytest.mark.parametrize("name", [".github/workflows/apiglot.yml", ".pre-commit-config.yaml", "apiglot.yml"])
def test_yaml_file_is_valid(name: str):
    assert yaml.safe_load(dict(project_files(NewProject(locales=("en",))))[name])


@pytest.mark.parametrize(
    ("locale", "language"), [("uk", "uk"), ("pt-BR", "pt-BR"), ("pt_BR", "pt-BR"), ("de-AT", "de"), ("xx", "en")]
)
def test_theme_speaks_the_nearest_language(locale: str, language: str):
    assert language == theme_language(locale)


def test_plain_text_stays_bare():
    assert "Довідник API" == yaml_scalar("Довідник API")


def test_theme_language_ignores_the_case_of_the_region():
    assert "pt-BR" == theme_language("pt-br")


@pytest.mark.parametrize(
    "title", ["1e3", "0o17", "n", "no", "null", "1:30", "2026-13-45", "a: b", "a, b", "=", "a\x85b"]
)
def test_any_title_is_read_back_as_text(tmp_path, apiglot, title):
    assert apiglot("init", tmp_path, "--title", title).exit_code == 0

    assert load_config(tmp_path).title == title


@pytest.mark.parametrize("pattern", ["build/", "/build/trial", "*"])
def test_a_project_that_git_ignores_adds_nothing_to_the_repository(tmp_path, apiglot, pattern):
    git(tmp_path, "init", "-q")
    (tmp_path / ".gitignore").write_text(pattern)

    result = apiglot("init", tmp_path / "build/trial", "--locales", "en")

    assert result.exit_code == 0
    assert {path.name for path in tmp_path.iterdir()} == {".git", ".gitignore", "build"}
    assert "build/trial" not in (tmp_path / "build/trial/.pre-commit-config.yaml").read_text()
    assert "Git ignores this project" in result.stderr
    assert "already exists" not in result.stderr


def test_a_project_that_git_does_not_ignore_gets_its_workflow_at_the_top(tmp_path, apiglot):
    git(tmp_path, "init", "-q")
    (tmp_path / ".gitignore").write_text("build/*\n!build/docs\n")

    result = apiglot("init", tmp_path / "build/docs", "--locales", "en")

    assert (tmp_path / ".github/workflows/apiglot.yml").is_file()
    assert "Git ignores" not in result.stderr


@pytest.mark.parametrize("has_own_catalogs", [False, True])
def test_git_ignores_the_files_that_an_editor_compiles_but_not_those_of_an_application(
    tmp_path, apiglot, has_own_catalogs
):
    git(tmp_path, "init", "-q")
    folder = tmp_path / "locales/uk/LC_MESSAGES"
    if has_own_catalogs:
        folder.mkdir(parents=True)
        (folder / "shop.mo").touch()
    assert apiglot("init", tmp_path, "--locales", "en,uk").exit_code == 0
    folder.mkdir(exist_ok=True)
    (folder / "common.mo").touch()

    untracked = git(tmp_path, "status", "--short", "--untracked-files")

    assert "common.mo" not in untracked
    assert ("shop.mo" in untracked) == has_own_catalogs


def test_git_ignores_npm_packages(tmp_path, apiglot):
    git(tmp_path, "init", "-q")
    assert apiglot("init", tmp_path, "--locales", "en").exit_code == 0
    (tmp_path / "node_modules").mkdir()
    (tmp_path / "node_modules/index.js").touch()

    assert "node_modules" not in git(tmp_path, "status", "--short")
