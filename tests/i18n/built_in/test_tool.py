"""What a document lacks goes to a PO file, and its translations come back as built-in ones."""

import polib
import pytest
from apiglot.i18n.built_in.passage_files import PassageFolder
from apiglot.i18n.built_in.passages import find_translation
from click.testing import CliRunner

from tests.i18n.projects import DESCRIPTIONS, write_crd
from tools.built_in import main


def run_tool(*words, code=0):
    result = CliRunner().invoke(main, list(map(str, words)), catch_exceptions=False)
    assert result.exit_code == code, result.output
    return result.output


def translate(file, texts, fuzzy=()):
    catalog = polib.pofile(str(file))
    for field, text in texts.items():
        entry = catalog.find(DESCRIPTIONS[field])
        entry.msgstr, entry.flags = text, ["fuzzy"] if field in fuzzy else []
    catalog.save()


@pytest.fixture
def exported(tmp_path):
    run_tool("export", write_crd(tmp_path, DESCRIPTIONS), tmp_path / "po")
    return tmp_path / "po"


def test_export_lists_only_what_has_no_built_in_translation(exported):
    for language in ("uk", "ko"):
        assert {entry.msgid for entry in polib.pofile(str(exported / f"{language}.po"))} == set(DESCRIPTIONS.values())


def test_export_never_overwrites_a_translators_file(exported):
    assert "may hold translations" in run_tool("export", exported.parent / "lamp.yaml", exported, code=1)


def test_import_stores_the_reviewed_entries_by_group(exported, tmp_path):
    translate(exported / "uk.po", {"colour": "Колір лампи.", "watts": "Потужність лампи."}, fuzzy=["watts"])

    run_tool("import", exported, "--store", tmp_path / "store")

    passages = PassageFolder(tmp_path / "store/uk")
    assert find_translation(DESCRIPTIONS["colour"], passages.find) == "Колір лампи."
    assert find_translation(DESCRIPTIONS["watts"], passages.find) == ""
    assert [file.stem for file in (tmp_path / "store/uk").iterdir()] == ["light"]


def test_import_stores_nothing_if_a_translation_has_an_error(exported, tmp_path):
    translate(exported / "ko.po", {"colour": "전구의 색이다."})
    translate(exported / "uk.po", {"delay": "Вузол чекає 60 секунд."})

    assert "uk.po:" in run_tool("import", exported, "--store", tmp_path / "store", code=1)
    assert not (tmp_path / "store").exists()
