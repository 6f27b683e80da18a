"""The checksum of an original, and the state of its translations."""

from pathlib import Path

import pytest
from apiglot.config import parse_config
from apiglot.listing.translated_pages import (
    compare_translations,
    compute_checksum,
    read_checksum,
    read_front_matter,
)
from apiglot.workspace.locale_files import read_folder

from tests.site.projects import write_files

ORIGINAL = "---\ntitle: Loans\n---\n\n# Loans\n\n    days: 10\n"
CHECKSUM = "vb0322562"


@pytest.mark.parametrize(
    "page",
    [
        ORIGINAL,
        ORIGINAL.replace("\n", "\r\n"),
        ORIGINAL.replace("\n", "\r"),
        ORIGINAL.replace("\n", " \n"),
        ORIGINAL.rstrip(),
        f"\ufeff{ORIGINAL}\n\n",
        ORIGINAL.replace("title: Loans", 'redirect_from: [old.md]\ntitle: "Loans"'),
    ],
)
def test_the_stored_checksum_holds_however_the_original_is_saved(page: str):
    assert CHECKSUM == compute_checksum(page.encode())


@pytest.mark.parametrize(
    ("old", "new"), [("10", "30"), ("title: Loans", "title: Fees"), ("title:", "description:"), ("    days", "days")]
)
def test_a_change_that_readers_see_changes_the_checksum(old: str, new: str):
    assert CHECKSUM != compute_checksum(ORIGINAL.replace(old, new).encode())


@pytest.mark.parametrize(
    ("translation", "expected"),
    [
        ("---\ntranslated_from: v01234567\n---\n", "v01234567"),
        ("\ufeff---\r\ntranslated_from: 'v1234e567'  # checked\r\n---", "v1234e567"),
        ('---\ntranslated_from: " V1A2B3C4D"\n---\n', "v1a2b3c4d"),
        ("translated_from: v1a2b3c4d\n\n# Title\n", "v1a2b3c4d"),
        ("---\ntranslated_from: 01234567\n---\n", ""),
        ("---\ntranslated_from: [English]\n---\n", ""),
        ("# Title\n\ntranslated_from: v1a2b3c4d\n", ""),
    ],
)
def test_a_checksum_is_read_as_people_type_it(translation: str, expected: str):
    assert expected == read_checksum(read_front_matter(translation.encode()))


def test_each_published_original_has_a_state_unless_its_translation_is_a_link(tmp_path: Path):
    translations = {
        "a.md": f"translated_from: {CHECKSUM}\n",
        "b.md": "translated_from: v00000000\n",
        "c.md": "# Позики\n",
    }
    write_files(
        tmp_path / "docs/en", dict.fromkeys((*translations, "d.md", "link.md", "draft.md", "en-only.md"), ORIGINAL)
    )
    write_files(tmp_path / "docs/uk", {**translations, "uk-only.md": "# Лише тут\n"})
    write_files(tmp_path, {"mkdocs.yml": "draft_docs: draft.md\n", "mkdocs.uk.yml": "exclude_docs: en-only.md\n"})
    (tmp_path / "docs/uk/link.md").symlink_to("../en/link.md")
    config = parse_config("locales: [en, uk]\npage_fallback: true\n")

    pages = compare_translations(tmp_path, config, lambda code: read_folder(tmp_path, config, code))["uk"]

    states = {page.src_uri: page.state for page in pages}
    assert {"a.md": "current", "b.md": "behind", "c.md": "unknown", "d.md": "untranslated"} == states
