"""Run the tutorial that writes a model by hand: its commands, its files and the outputs that it shows."""

from pathlib import Path

import pytest

from tests.support.guide_runner import Reader, blocks

# An untranslated label would change the counts in the outputs.
pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("all_labels")]

GUIDE = "first-model"


@pytest.fixture(autouse=True)
def git_identity(monkeypatch: pytest.MonkeyPatch) -> None:
    """Give git the name and address that a reader has configured."""
    for role in ("AUTHOR", "COMMITTER"):
        monkeypatch.setenv(f"GIT_{role}_NAME", "A")
        monkeypatch.setenv(f"GIT_{role}_EMAIL", "a@example.org")


def follow_tutorial(folder: Path, locale: str) -> str:
    """Follow the tutorial in an empty folder, and return the translated page of the operations."""
    reader = Reader(folder, in_process=True)
    for block in blocks(GUIDE, locale):
        reader.follow(block)
    (translated,) = (reader.folder / "locales").glob("*/LC_MESSAGES")
    page = reader.folder / "site" / translated.parent.name / "reference/operations/books/index.html"
    return page.read_text(encoding="utf-8")


def test_the_tutorial_ends_with_a_translated_site(tmp_path: Path):
    page = follow_tutorial(tmp_path, "en")

    assert page.count("Найбільша кількість книжок у відповіді.") == 2
    assert "Зверніться до бібліотекаря." in page
    assert "pageCount" not in page


@pytest.mark.release
def test_the_ukrainian_page_has_the_same_code():
    assert blocks(GUIDE) == blocks(GUIDE, "uk")


@pytest.mark.exhaustive
def test_the_korean_page_ends_with_a_korean_site(tmp_path: Path):
    assert follow_tutorial(tmp_path, "ko").count("반환할 책의 최대 개수이다.") == 2
