"""Every language has a home page: its own, a starter, or the one that the owner wrote in the source language."""

import shutil
from pathlib import Path

import pytest

from tests.site.projects import write_files
from tests.support.command_line import Apiglot

WRITTEN = "---\ngroups: true\n---\n\n# Library\n\nGet a card first.\n"


def list_untranslated(project: Path, apiglot: Apiglot) -> list[str]:
    """Return the pages that `stats` names for each language."""
    lines = apiglot("--project", project, "stats").output.splitlines()
    return [line.partition(": ")[2] for line in lines if line.startswith("Your own pages")]


def sync(project: Path, apiglot: Apiglot) -> list[str]:
    """Return the lines about pages."""
    result = apiglot("--project", project, "sync")
    assert 0 == result.exit_code, result.output
    return [line for line in result.output.splitlines() if "behind" in line or "starter" in line]


@pytest.mark.parametrize(
    "files",
    [
        {"apiglot.yml": "locales: [en, uk]\n"},
        {"mkdocs.en.yml": "exclude_docs: /index.md\n"},
        {"mkdocs.en.yml": "draft_docs: !ENV DRAFTS\n"},
        {"mkdocs.en.yml": "hooks: [withhold.py]\n"},
        {"docs/en/index.md": "# Library\n\nEvery group of the API, with its kinds.\n{ .summary }\n"},
    ],
    ids=["no fallback", "excluded", "perhaps a draft", "fallback-off", "an old starter"],
)
def test_a_language_that_cannot_borrow_a_written_home_page_gets_a_starter(project, apiglot, files):
    write_files(project, {"docs/en/index.md": WRITTEN} | files)
    (project / "docs/uk/index.md").unlink()

    assert [] == sync(project, apiglot)
    assert "Ресурси, поля й операції" in (project / "docs/uk/index.md").read_text("utf-8")


@pytest.mark.parametrize("name", ["index.md", "README.md"])
def test_a_starter_is_kept_and_counts_as_untranslated(project: Path, apiglot: Apiglot, name: str):
    starter = (project / "docs/uk/index.md").read_bytes()
    (project / "docs/en/index.md").unlink()
    write_files(project, {f"docs/en/{name}": WRITTEN})

    assert [
        f"uk: docs/uk/index.md is still the starter page; translate it, or delete it to show docs/en/{name}",
    ] == sync(project, apiglot)
    assert [f"docs/en/{name}"] == list_untranslated(project, apiglot)
    assert starter == (project / "docs/uk/index.md").read_bytes()


def test_a_language_without_a_docs_folder_borrows_the_home_page_and_is_not_new(project: Path, apiglot: Apiglot):
    write_files(project, {"docs/en/index.md": WRITTEN, "apiglot.yml": "locales: [en, uk, ko]\npage_fallback: true\n"})
    shutil.rmtree(project / "docs/uk")
    (project / "locales/uk/glossary.csv").unlink()

    assert [] == sync(project, apiglot)
    assert ["docs/en/index.md"] * 2 == list_untranslated(project, apiglot)
    assert [project / "docs/en/index.md"] == list(project.glob("docs/*/index.md"))
    assert [project / "locales/ko/glossary.csv"] == list(project.glob("locales/*/glossary.csv"))
    assert 0 == apiglot("--project", project, "check", "--only", "links").exit_code


def test_a_typo_in_the_settings_does_not_bring_the_starter_back(project: Path, apiglot: Apiglot):
    write_files(project, {"docs/en/index.md": WRITTEN, "mkdocs.yml": "theme: [\n"})
    (project / "docs/uk/index.md").unlink()

    sync(project, apiglot)

    assert not (project / "docs/uk/index.md").exists()
