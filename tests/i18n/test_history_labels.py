"""A field's history can follow "default `false`", and must not seem to say that the field is switched on."""

import polib
import pytest
from apiglot import Project
from apiglot.document import phrases
from apiglot.i18n.built_in.labels import load_built_in_labels

from tests.i18n.projects import make_project, po_file, run

LABELS = [label.msgid for label in (phrases.HISTORY_ON, phrases.HISTORY_ADDED_ON, phrases.HISTORY_ADDED_ON_STABLE)]
AVAILABLE = {
    "de": "verfügbar",
    "es": "disponible",
    "fr": "disponible",
    "ja": "利用可能",
    "ko-KR": "사용 가능",
    "pt-BR": "disponível",
    "uk-UA": "доступне",
    "zh-CN": "可用",
}
FORMER_TRANSLATIONS = {
    "In Kubernetes: on by default from {on}": "dalla {on}",
    "In Kubernetes: added in {added}, on by default from {on}": "{added}, dalla {on}",
    "In Kubernetes: added in {added}, on by default from {on}, stable from {stable}": "{added}, dalla {on}, {stable}",
}


@pytest.mark.parametrize(("locale", "word"), AVAILABLE.items())
@pytest.mark.parametrize("label", LABELS)
def test_a_field_whose_gate_is_on_is_called_available(label, locale, word):
    entry = load_built_in_labels(locale).by_key["", label]

    assert "available by default" in label
    assert entry.translated
    assert word in entry.msgstr


@pytest.mark.slow
def test_translations_of_the_former_wordings_stay_translated(tmp_path):
    project = make_project(tmp_path, "en,it")
    catalog = polib.pofile(str(po_file(project, "it", "ui")))
    # The release that wrote the former wordings did not have today's.
    catalog[:] = [entry for entry in catalog if entry.msgid not in LABELS]
    catalog.extend(polib.POEntry(msgid=msgid, msgstr=msgstr) for msgid, msgstr in FORMER_TRANSLATIONS.items())
    catalog.save()

    def show_labels():
        translations = Project.load(project).languages.translations("it")
        return [translations.ui(label, added="1.1", on="1.2", stable="1.3") for label in LABELS]

    expected = ["dalla 1.2", "1.1, dalla 1.2", "1.1, dalla 1.2, 1.3"]
    assert expected == show_labels()
    run(project, "update")
    assert expected == show_labels()
