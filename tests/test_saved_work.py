"""The shortcuts of `sync` and `check` give the results of the work that they skip."""

import pytest
from apiglot.i18n.built_in import descriptions
from apiglot.i18n.built_in.passage_files import list_group_files


@pytest.mark.parametrize("language", ["uk", "ko"])
def test_the_built_in_models_translations_need_no_repairs(language, monkeypatch):
    repaired = {}
    for catalog in descriptions.read_built_in_catalogs((language,)).catalogs:
        if catalog.domain != "ui":
            repaired |= {entry.msgid: entry.msgstr for entry in catalog.by_key.values() if entry.translated}
    monkeypatch.delattr(descriptions, "read_built_in_catalogs")

    assert descriptions._read_model_wordings(language) == repaired  # noqa: SLF001


@pytest.mark.parametrize("language", ["uk", "ko"])
def test_a_file_of_passages_has_no_digest_on_its_first_line(language):
    files = list_group_files(descriptions.built_in_folder(language))

    assert {file.read_bytes()[:1] for file in files} == {b"#"}
