"""The diff names the translated copies that did not change with their original."""

from __future__ import annotations

from pathlib import Path

import pytest
from apiglot.changes.reports.markdown import NO_NEWS
from apiglot.listing.translated_pages import compute_checksum

from tests.commands.comparing.pages.lamps import commit, read_diff, run, substitute, write

pytestmark = pytest.mark.slow
PAGES = {"en": "# Paging\n\nFor 10 minutes.\n", "uk": "# Пагінація\n\n10 хвилин.\n", "ko": "# 페이징\n\n10분.\n"}


@pytest.fixture
def project(lamps: Path) -> Path:
    for locale, text in PAGES.items():
        write(lamps, f"docs/{locale}/paging.md", text)
    commit(lamps)
    return lamps


def list_copies(project: Path) -> dict[str, str]:
    skipped = read_diff(project)["not_compared"]
    return {item["what"]: item["explanation"] for item in skipped if item["reason"] == "copy-unchanged"}


def test_an_unchanged_copy_makes_a_comment_due_and_fails_nothing(project):
    substitute(project, "docs/en/paging.md", "10 minutes", "30 seconds")
    substitute(project, "docs/ko/paging.md", "10분", "30초")

    result = run(project, "diff", "HEAD", "--format", "markdown", "--fail-on", "warning")

    assert 0 == result.exit_code
    assert "- `docs/uk/paging.md`: `did not change with docs/en/paging.md; update the translation`" in result.stdout
    assert NO_NEWS not in result.stdout


def test_a_copy_with_a_checksum_gets_the_new_line_and_is_settled_by_it(project):
    write(project, "docs/uk/paging.md", f"---\ntranslated_from: v00000000\n---\n{PAGES['uk']}")
    commit(project)
    substitute(project, "docs/en/paging.md", "10 minutes", "ten minutes")
    checksum = compute_checksum((project / "docs/en/paging.md").read_bytes())

    assert list_copies(project)["docs/uk/paging.md, docs/ko/paging.md"].endswith(f"translated_from: {checksum}")
    substitute(project, "docs/uk/paging.md", "v00000000", checksum)
    assert ["docs/ko/paging.md"] == list(list_copies(project))


@pytest.mark.parametrize("is_reworded", [False, True])
def test_a_move_names_the_copy_that_stayed_and_the_one_that_only_moved(project, is_reworded):
    for locale in ("en", "ko"):
        (project / f"docs/{locale}/paging.md").unlink()
        write(project, f"docs/{locale}/lists.md", f"---\nredirect_from: [paging.md]\n---\n{PAGES[locale]}")
    expected = {
        "docs/uk/paging.md": "docs/en/paging.md was moved, deleted or excluded; do the same with the translation"
    }
    if is_reworded:
        substitute(project, "docs/en/lists.md", "10 minutes", "30 seconds")
        expected["docs/ko/lists.md"] = "did not change with docs/en/lists.md; update the translation"

    assert expected == list_copies(project)


def test_line_ends_drafts_links_and_starting_home_pages_are_no_news(project):
    for locale, text in PAGES.items():
        write(project, f"docs/{locale}/soon.md", text)
    write(project, "docs/en/license.md", "# License\n")
    (project / "docs/uk/license.md").symlink_to("../en/license.md")
    substitute(project, "mkdocs.yml", "theme:", "draft_docs: soon.md\ntheme:")
    commit(project)
    (project / "docs/en/paging.md").write_bytes(PAGES["en"].replace("\n", "\r\n").encode())
    for name in ("soon.md", "license.md", "index.md"):
        substitute(project, f"docs/en/{name}", "# ", "# New ")

    assert {} == list_copies(project)
