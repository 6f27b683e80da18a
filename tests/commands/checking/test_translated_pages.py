"""What `check` and `sync` say about the translated copies of hand-written pages."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from apiglot.listing.translated_pages import compute_checksum

from tests.commands.conftest import Apiglot
from tests.site.projects import write_files

ORIGINAL = "# Loans\n\nA loan lasts 10 days.\n"
LINE = f"translated_from: {compute_checksum(ORIGINAL.encode())}"
BEHIND = "---\ntitle: Позики\ntranslated_from: v00000000\n---\n"
COPY = "docs/uk/loans.md"


def list_findings(project: Path, apiglot: Apiglot, files: dict[str, str]) -> list[dict[str, object]]:
    write_files(project, {"docs/en/loans.md": ORIGINAL, **files})
    result = apiglot("--project", project, "check", "--only", "links", "--format", "json")
    assert 0 == result.exit_code, result.output
    return [finding for finding in json.loads(result.stdout)["findings"] if finding["check"] == "page-behind"]


@pytest.mark.parametrize(
    ("copy", "line", "problem"),
    [
        (BEHIND, 3, "docs/en/loans.md has changed"),
        ("---\ntranslated_from: 12345678\n---\n", 2, "is not a checksum"),
        ("---\ntranslated_from:\n---\n", 2, "is not a checksum"),
        (f"---\ntitle: Позики: строк\n{LINE}\n---\n", 3, "cannot be read"),
        (f"\n---\n{LINE}\n---\n", 3, "cannot be read"),
    ],
)
def test_a_warning_has_the_line_to_paste(project: Path, apiglot: Apiglot, copy: str, line: int, problem: str):
    (finding,) = list_findings(project, apiglot, {COPY: copy})

    assert ("warning", COPY, line) == (finding["severity"], finding["file"], finding["line"])
    assert problem in str(finding)
    assert LINE in str(finding)


def test_a_copy_that_a_move_left_behind_is_reported(project: Path, apiglot: Apiglot):
    (finding,) = list_findings(project, apiglot, {"docs/uk/old.md": BEHIND})

    assert "docs/en/old.md, is missing" in str(finding)


@pytest.mark.parametrize(
    "files",
    [
        {COPY: f"---\n{LINE}\n---\n# Позики\n"},
        {COPY: "# Позики\n"},
        {COPY: "---\ntitle: Позики\n---\n\n```\n---\ntranslated_from: v00000000\n```\n"},
        {COPY: BEHIND, "mkdocs.uk.yml": "draft_docs: loans.md\n"},
    ],
    ids=["current", "no checksum", "an example", "a draft"],
)
def test_other_copies_get_no_finding(project: Path, apiglot: Apiglot, files: dict[str, str]):
    assert [] == list_findings(project, apiglot, files)


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, ["uk: 1 page to translate, 1 page behind the original; see the translation status page"]),
        ({"apiglot.yml": "locales: [en, uk]\n"}, []),
        ({"mkdocs.yml": "theme: [\n"}, []),
    ],
    ids=["with the setting", "without it", "invalid MkDocs settings"],
)
def test_sync_counts_the_pages(project: Path, apiglot: Apiglot, files: dict[str, str], expected: list[str]):
    originals = dict.fromkeys(("docs/en/loans.md", "docs/en/fees.md", "docs/en/cards.md"), ORIGINAL)
    write_files(project, {**originals, COPY: BEHIND, "docs/uk/cards.md": "# Картки\n"})
    write_files(project, {"apiglot.yml": "locales: [en, uk]\npage_fallback: true\n"} | files)

    result = apiglot("--project", project, "sync")

    assert 0 == result.exit_code, result.output
    assert expected == [line for line in result.output.splitlines() if "status page" in line]
