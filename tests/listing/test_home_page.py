"""A starter is told from a home page that someone has written."""

import fnmatch
from pathlib import Path

import pytest
from apiglot.commands.starting.scaffold import NewProject, project_files
from apiglot.listing.home_page import is_starter

from tests.compat.archives import RELEASES, unpack


@pytest.mark.parametrize("locale", ["en", "uk", "ja", "it"])
def test_a_home_page_is_a_starter_until_someone_edits_its_text(locale: str):
    page = dict(project_files(NewProject(locales=(locale,), title="Lamps: API")))[f"docs/{locale}/index.md"]

    assert is_starter("index.md", page.replace("\n", " \r\n").encode("utf-8-sig"), locale)
    assert is_starter("index.md", page.replace("groups:", "hide: [toc]\ngroups:").encode(), locale)
    assert not is_starter("index.md", f"{page}\nWelcome.\n".encode(), locale)
    assert not is_starter("index.md", page.replace("\n{ .", " Welcome.\n{ .").encode(), locale)
    assert not is_starter("index.md", f"---\ntitle: Lamps\n---\n\nWelcome.\n\n{page}".encode(), locale)
    assert not is_starter("guides/index.md", page.encode(), locale)


def test_the_starters_of_earlier_releases_are_recognized(tmp_path: Path):
    for release in fnmatch.filter(RELEASES, "0.[1-9].*"):
        unpack(f"{release}/project/docs", tmp_path / release)
    pages = sorted(tmp_path.glob("*/*/index.md"))

    assert pages
    assert [] == [page for page in pages if not is_starter(page.name, page.read_bytes(), page.parent.name)]
