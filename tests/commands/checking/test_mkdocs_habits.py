"""`check` warns about the habits of MkDocs users that lose pages here, and is silent if nothing is lost."""

from pathlib import Path

import pytest
from apiglot import Project

from tests.commands.checking.site_inputs import BASE, HOOK, HOOKS, PAGE_HOOK, PROJECT, check
from tests.support.git_commands import git
from tests.support.small_sources import write

ABOUT = {"docs/about.md": "# About us\n"}
IGNORING = {
    "apiglot.yml": "locales: [en, uk]\npage_fallback: true\ncommit_pages: false\n",
    ".gitignore": "/docs/*/reference/\n",
}
CLI = {"docs/en/reference/cli.md": "# The command line\n"}
THEMED = BASE.replace("name: material", "name: material, custom_dir: theme")


def with_plugin(plugin: str) -> str:
    return BASE.replace("apiglot]", f"apiglot, {plugin}]")


def list_checks(folder: Path, files: dict[str, str]) -> list[str]:
    return [name for _, name, *_ in check(folder, files)]


@pytest.mark.parametrize(
    "files",
    [
        {},
        {"mkdocs.yml": with_plugin("awesome-nav")},
        {"mkdocs.yml": f"{BASE}nav: [about.md, reference/index.md]\n"},
        {"docs/en/a.md": 'See about.md.\n\n--8<-- "en/about.md"\n', "docs/en/about.md": ""},
    ],
)
def test_a_page_directly_in_docs_is_reported_once(tmp_path: Path, files: dict[str, str]):
    findings = [finding for finding in check(tmp_path, ABOUT | files) if finding[1] == "page-unpublished"]

    [(severity, _, where, advice)] = findings
    assert (severity, where) == ("warning", "docs/about.md:0")
    assert ("merge it into docs/en/about.md" if "docs/en/about.md" in files else "move it to docs/en/") in advice
    assert "Move an existing MkDocs site" in advice


def test_a_hook_that_may_publish_the_page_is_named(tmp_path: Path):
    [(*_, advice)] = check(tmp_path, ABOUT | {"mkdocs.yml": BASE + HOOKS, "hook.py": HOOK})

    assert "unless the hook hook.py adds it" in advice


@pytest.mark.parametrize(
    "files",
    [
        {"mkdocs.yml": f"{BASE}exclude_docs: /about.md\n"},
        {"mkdocs.yml": f"{BASE}draft_docs: ab*\n"},
        {"mkdocs.yml": f"{BASE}exclude_docs: !ENV HIDDEN\n"},
        {"docs/uk/a.md": '--8<-- "about.md:1:2"\n'},
        {"docs/en/a.md": "--8<--\ndocs/about.md\n--8<--\n"},
        {"docs/en/a.md": '--8<-- "parts/b.md"\n', "docs/parts/b.md": "--8<-- 'about.md'\n"},
        {"docs/en/a.md": '{%\n  include-markdown "../about.md"\n%}\n'},
        {"mkdocs.yml": f"{BASE}markdown_extensions: [pymdownx.snippets: {{auto_append: [docs/about.md]}}]\n"},
        {"mkdocs.yml": BASE.replace("apiglot]", "apiglot: {project: .}]")},
    ],
)
def test_excluded_files_snippets_and_the_pages_of_a_host_are_not_reported(tmp_path: Path, files: dict[str, str]):
    assert "page-unpublished" not in list_checks(tmp_path, ABOUT | files)


def test_a_readme_and_the_target_of_a_symbolic_link_are_not_reported(tmp_path: Path):
    write(tmp_path, PROJECT | ABOUT)
    (tmp_path / "docs/en/us.md").symlink_to("../about.md")

    assert check(tmp_path, {"docs/README.md": "", "docs/.notes.md": "", "docs/CNAME": ""}) == []


def test_an_ignored_page_in_the_reference_is_reported_until_git_tracks_it(tmp_path: Path):
    project = tmp_path / "api"
    assert check(project, IGNORING | CLI) == []  # There is no repository yet.
    git(tmp_path, "init")
    Project.load(project).generate()

    assert [each[:3] for each in check(project, IGNORING)] == [("warning", "page-ignored", f"{min(CLI)}:0")]
    assert check(project, IGNORING | {"mkdocs.yml": f"{BASE}exclude_docs: cli.md\n"}) == []
    assert check(project, IGNORING | {".gitignore": ""}) == []
    assert check(project, IGNORING | {".gitignore": "*\n"}) == []
    git(project, "add", "--force", *CLI)
    assert check(project, IGNORING) == []


def test_git_is_asked_only_if_the_reference_has_an_own_page(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    git(tmp_path, "init")
    monkeypatch.setenv("GIT_TRACE", str(tmp_path / "trace"))

    check(tmp_path, IGNORING | ABOUT)
    assert not (tmp_path / "trace").exists()
    check(tmp_path, IGNORING | CLI | {"docs/uk/reference/cli.md": ""})
    assert len((tmp_path / "trace").read_text().splitlines()) == 1


@pytest.mark.parametrize(
    ("settings", "hook", "warnings"),
    [
        (f"{BASE}nav: [index.md]", "", 1),
        (f"{BASE}nav: [index.md, reference/cli.md, Go: 'https://go.example/reference/']", "", 1),
        (f"{BASE}nav: [index.md, API: [./reference/index.md]]", "", 0),
        (f"{BASE}nav: [index.md, API: /en/reference/]", "", 0),
        (f"{BASE}nav: [index.md, !ENV PAGE]", "", 0),
        (f"{BASE}nav: !ENV NAV", "", 0),
        (f"{BASE}nav: [index.md]\nnot_in_nav: /reference/", "", 0),
        (f"{BASE}nav: [index.md]\nexclude_docs: /reference/", "", 0),
        (f"{BASE}{HOOKS}nav: [index.md]", PAGE_HOOK, 1),
        (f"{BASE}{HOOKS}nav: [index.md]", "def on_config(config): config.copyright = 'Ferry'", 1),
        (f"{BASE}{HOOKS}nav: [index.md]", "def on_config(config): config.nav += ['reference/index.md']", 0),
        (f"{BASE}{HOOKS}nav: [index.md]", "from shared import on_config", 0),
        (f"{BASE}{HOOKS}nav: [index.md]", "def on_nav(nav, **_): ...", 0),
        (f"{with_plugin('macros, gen-files, blog')}nav: [index.md]", "", 1),
        (f"{with_plugin('awesome-pages')}nav: [index.md]", "", 1),
        (f"{with_plugin('awesome-pages')}nav: [index.md, '... | **/*.md']", "", 0),
        (f"{with_plugin('awesome-nav')}nav: [index.md]", "", 0),
        (f"{with_plugin('literate-nav')}nav: [index.md, '*']", "", 0),
        (BASE.replace("apiglot]", "apiglot: {project: .}]") + "nav: [index.md]", "", 0),
    ],
)
def test_a_nav_without_the_reference_is_reported_once(tmp_path: Path, settings: str, hook: str, warnings: int):
    files = IGNORING | CLI | {"mkdocs.yml": settings, "hook.py": hook}

    assert list_checks(tmp_path, files).count("nav-without-reference") == warnings


def test_the_nav_of_one_language_is_reported_with_a_page_to_add(tmp_path: Path):
    [(*finding, advice)] = check(tmp_path, IGNORING | {"mkdocs.uk.yml": "site_name: Пошта\nnav:\n- index.md\n"})

    assert finding == ["warning", "nav-without-reference", "mkdocs.uk.yml:2"]
    assert "add reference/index.md" in advice


@pytest.mark.parametrize(
    ("name", "checks"),
    [
        ("img/map.svg", []),
        ("old/map.svg", ["link-excluded"]),
        *((name, ["link-broken"]) for name in ("main.html", "b.md", "img/.map.svg", "README.txt", "locales/a.po")),
    ],
)
def test_a_link_may_lead_to_a_file_that_mkdocs_copies_from_custom_dir(tmp_path: Path, name: str, checks: list[str]):
    files = {"mkdocs.yml": f"{THEMED}exclude_docs: old/", f"theme/{name}": "", "docs/uk/a/b.md": f"[a](../{name})"}

    assert list_checks(tmp_path, files) == checks


@pytest.mark.slow
def test_a_strict_build_passes_with_all_these_habits(tmp_path: Path):
    files = {
        "mkdocs.yml": f"{THEMED}nav: [index.md]\n",
        "theme/img/map.svg": "",
        "docs/en/a.md": "![Map](img/map.svg) ![Icon](assets/favicon.svg)",
    }
    git(tmp_path, "init")

    checks = list_checks(tmp_path, IGNORING | ABOUT | CLI | files)
    report = Project.load(tmp_path).build(strict=True)

    assert sorted(checks) == ["nav-without-reference", "page-ignored", "page-unpublished"]
    assert report.published
    assert (tmp_path / "site/uk/img/map.svg").is_file()
