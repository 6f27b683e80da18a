"""The shared catalogs, reviewed built-in translations and adopted page of a 0.3.0 project survive an upgrade.

Built-in translations are reworded between releases, so the expected texts come from the frozen files.
"""

import polib
import pytest
from apiglot.model.views.corrections import correct_paragraph

from tests.compat.archives import unpack
from tests.compat.freeze import CORRECTED, SHARED
from tests.compat.upgrading import run

FROZEN = "0.3.0/project"
COMMON = "locales/uk/LC_MESSAGES/common.po"


@pytest.fixture(scope="module")
def frozen(tmp_path_factory):
    return unpack(FROZEN, tmp_path_factory.mktemp("frozen"))


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory):
    project = unpack(FROZEN, tmp_path_factory.mktemp("upgraded") / "project")
    for command in ("update", "generate"):
        run(project, command)
    return project


def read_pages(folder):
    return "".join(path.read_text(encoding="utf-8") for path in folder.rglob("*.md"))


@pytest.mark.slow
def test_reviewed_copies_of_built_in_translations_stay_as_they_were_approved(frozen, upgraded):
    approved, corrected = polib.pofile(str(frozen / COMMON)).translated_entries()
    catalog = polib.pofile(str(upgraded / COMMON))

    assert corrected.msgstr.startswith(CORRECTED)
    for entry in (approved, corrected):
        assert catalog.find(entry.msgid).translated()
        assert catalog.find(entry.msgid).msgstr == entry.msgstr
        assert entry.msgstr.rpartition(". ")[2] in read_pages(upgraded / "docs/uk")


@pytest.mark.slow
def test_unedited_copies_stay_drafts(frozen, upgraded):
    copies = {correct_paragraph(entry.msgid) for entry in polib.pofile(str(frozen / COMMON)).fuzzy_entries()}

    assert copies
    assert copies == {entry.msgid for entry in polib.pofile(str(upgraded / COMMON)).fuzzy_entries()}


@pytest.mark.slow
@pytest.mark.parametrize("folder", ["docs/uk", "exports/hugo/uk"])
def test_shared_translations_and_adopted_descriptions_are_shown(frozen, upgraded, folder):
    pages = read_pages(upgraded / folder)

    for entry in polib.pofile(str(frozen / SHARED)).translated_entries():
        assert entry.msgstr.partition(". ")[0] in pages
    assert "Wattage" in pages
    assert (upgraded / SHARED).read_bytes() == (frozen / SHARED).read_bytes()


@pytest.mark.slow
def test_the_hugo_export_keeps_its_files(frozen, upgraded):
    for path in (frozen / "exports/hugo").rglob("*.md"):
        assert (upgraded / path.relative_to(frozen)).is_file()
