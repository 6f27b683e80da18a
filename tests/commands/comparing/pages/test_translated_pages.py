"""The diff names the translations that did not change with their original."""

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


def list_translations(project: Path) -> dict[str, str]:
    skipped = read_diff(project)["not_compared"]
    return {item["what"]: item["explanation"] for item in skipped if item["reason"] == "copy-unchanged"}


def test_an_unchanged_translation_makes_a_comment_due_and_fails_nothing(project):
    substitute(project, "docs/en/paging.md", "10 minutes", "30 seconds")
    substitute(project, "docs/ko/paging.md", "10분", "30초")

    result = run(project, "diff", "HEAD", "--format", "markdown", "--fail-on", "warning")

    assert 0 == result.exit_code
    assert "- `docs/uk/paging.md`: `did not change with docs/en/paging.md; update the translation`" in result.stdout
    assert NO_NEWS not in result.stdout


def record_checksum(project: Path, locale: str) -> str:
    line = f"translated_from: {compute_checksum((project / 'docs/en/paging.md').read_bytes())}"
    write(project, f"docs/{locale}/paging.md", f"---\n{line}\n---\n{PAGES[locale]}")
    return line


def test_a_translation_with_a_checksum_gets_the_new_line_and_is_settled_by_it(project):
    record_checksum(project, "uk")
    commit(project)
    substitute(project, "docs/en/paging.md", "10 minutes", "ten minutes")

    advice = list_translations(project)
    line = record_checksum(project, "uk")

    assert advice["docs/uk/paging.md"].endswith(line)
    assert line not in advice["docs/ko/paging.md"]
    assert ["docs/ko/paging.md"] == list(list_translations(project))


def test_a_typo_does_not_settle_a_translation_that_was_already_behind(project):
    record_checksum(project, "ko")
    substitute(project, "docs/en/paging.md", "10 minutes", "2 huors")
    record_checksum(project, "uk")
    commit(project)
    substitute(project, "docs/en/paging.md", "huors", "hours")

    advice = list_translations(project)
    line = record_checksum(project, "ko")

    assert advice["docs/uk/paging.md"].endswith(line)
    assert advice["docs/ko/paging.md"].startswith("was already behind docs/en/paging.md")
    assert "translated_from" not in advice["docs/ko/paging.md"]
    assert "only its checksum changed" in list_translations(project)["docs/ko/paging.md"]


@pytest.mark.parametrize("is_reworded", [False, True])
def test_a_move_names_the_translation_that_stayed_and_the_one_that_only_moved(project, is_reworded):
    for locale in ("en", "ko"):
        (project / f"docs/{locale}/paging.md").unlink()
        write(project, f"docs/{locale}/lists.md", f"---\nredirect_from: [paging.md]\n---\n{PAGES[locale]}")
    expected = {
        "docs/uk/paging.md": "docs/en/paging.md was moved, deleted or excluded; do the same with the translation"
    }
    if is_reworded:
        substitute(project, "docs/en/lists.md", "10 minutes", "30 seconds")
        expected["docs/ko/lists.md"] = "did not change with docs/en/lists.md; update the translation"

    assert expected == list_translations(project)


def test_line_ends_drafts_links_and_starters_are_no_news(project):
    for locale, text in PAGES.items():
        write(project, f"docs/{locale}/soon.md", text)
    write(project, "docs/en/license.md", "# License\n")
    (project / "docs/uk/license.md").symlink_to("../en/license.md")
    substitute(project, "mkdocs.yml", "theme:", "draft_docs: soon.md\ntheme:")
    commit(project)
    (project / "docs/en/paging.md").write_bytes(PAGES["en"].replace("\n", "\r\n").encode())
    for name in ("soon.md", "license.md", "index.md"):
        substitute(project, f"docs/en/{name}", "# ", "# New ")

    assert {} == list_translations(project)
