"""The diff knows the URLs that each language publishes, with `page_fallback` and with its own settings."""

import re
from pathlib import Path

import pytest

from tests.commands.comparing.pages.lamps import commit, configure, read_diff, run, substitute, write

pytestmark = pytest.mark.slow


@pytest.fixture
def project(lamps: Path) -> Path:
    for locale in ("en", "uk"):
        write(lamps, f"docs/{locale}/paging.md", "# Paging\n")
    configure(lamps, "page_fallback: true")
    commit(lamps)
    return lamps


def list_removed(project: Path) -> list[tuple[str, list[str]]]:
    problems = read_diff(project)["problems"]
    return [(each["path"], each["locales"]) for each in problems if each["rule"] == "url-removed"]


def test_a_deleted_translation_keeps_its_url(project: Path):
    (project / "docs/uk/paging.md").unlink()

    assert list_removed(project) == []


def test_a_deleted_source_page_is_gone_from_the_languages_that_borrowed_it(project: Path):
    (project / "docs/en/paging.md").unlink()

    assert list_removed(project) == [("paging/", ["en", "ko"])]


@pytest.mark.parametrize("locale", ["uk", "ko"])
def test_the_exclusions_of_one_language_count(project: Path, locale: str):
    write(project, f"mkdocs.{locale}.yml", "exclude_docs: paging.md\n")

    assert list_removed(project) == [("paging/", [locale])]


def test_turning_the_setting_off_removes_urls(project: Path):
    substitute(project, "apiglot.yml", "page_fallback: true", "page_fallback: false")

    assert list_removed(project) == [("paging/", ["ko"])]


REDIRECTS = "plugins: [search, apiglot, redirects: {redirect_maps: {%s: paging.md}}]\n"


def test_a_redirect_of_one_language_keeps_only_its_url(project: Path):
    for locale in ("en", "uk"):
        (project / f"docs/{locale}/paging.md").rename(project / f"docs/{locale}/pages.md")
    write(project, "mkdocs.uk.yml", "plugins:\n  redirects: {redirect_maps: {paging.md: pages.md}}\n")

    assert list_removed(project) == [("paging/", ["en", "ko"])]


@pytest.mark.parametrize(
    ("settings", "removed"),
    [
        ("plugins: [search, apiglot]", [("old/", ["uk"])]),
        ("docs_dir: docs/uk", [("old/", ["uk"])]),
        ("INHERIT: base.yml", [("old/", ["uk"])]),
        ("INHERIT: mkdocs.yml", []),
    ],
)
def test_a_language_can_lose_the_shared_redirects(project: Path, settings: str, removed: list):
    write(project, "base.yml", "site_name: Lights\n")
    write(project, "mkdocs.yml", REDIRECTS % "old.md")
    commit(project)
    write(project, "mkdocs.uk.yml", settings)

    assert list_removed(project) == removed


def test_a_redirect_counts_in_a_file_that_one_language_inherits(project: Path):
    write(project, "base.yml", REDIRECTS % "old.md")
    write(project, "mkdocs.uk.yml", "INHERIT: base.yml\n")
    commit(project)
    write(project, "base.yml", REDIRECTS % "older.md")

    assert list_removed(project) == [("old/", ["uk"])]


def test_the_html_report_links_to_the_files_of_a_language_without_directory_urls(project: Path):
    write(project, "mkdocs.yml", "site_url: https://example.org/\nuse_directory_urls: false\n")
    write(project, "mkdocs.uk.yml", "use_directory_urls: true\n")
    substitute(project, "model/lights/lamp-v1.yaml", "A Lamp lights one room.", "A Lamp lights a hall.")

    report = run(project, "diff", "HEAD", "--format", "html").stdout

    links = set(re.findall(r'href="https://example.org/([^"#]*)', report))
    assert {"en/reference/lights/lamp-v1.html", "en/index.html", "uk/reference/lights/lamp-v1/"} <= links
    assert all(link.endswith("/" if link.startswith("uk/") else ".html") for link in links)
