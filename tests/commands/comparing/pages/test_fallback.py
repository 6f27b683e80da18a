"""The diff knows the URLs that each language publishes, with `page_fallback` and with its own exclusions."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.commands.comparing.pages.lamps import commit, configure, read_diff, substitute, write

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
