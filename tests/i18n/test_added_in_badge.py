"""The badge with a field's first release follows "beta", "alpha" or "deprecated", and must not seem to date them."""

import pytest
from apiglot import Project
from apiglot.document import phrases
from apiglot.i18n.built_in.labels import load_built_in_labels

from tests.i18n.projects import make_project, po_file, run

ADDED = {
    "de": "hinzugefügt",
    "es": "añadido",
    "fr": "ajouté",
    "ja": "追加",
    "ko-KR": "추가",
    "pt-BR": "adicionado",
    "uk-UA": "додано",
    "zh-CN": "新增",
}


@pytest.mark.parametrize(("locale", "word"), ADDED.items())
def test_the_badge_says_what_happened_in_that_release(locale, word):
    assert word in load_built_in_labels(locale).by_key["", phrases.SINCE.msgid].msgstr


@pytest.mark.slow
def test_a_translation_of_the_former_wording_stays_translated(tmp_path):
    project = make_project(tmp_path, "en,it")
    with po_file(project, "it", "ui").open("a", encoding="utf-8") as catalog:
        catalog.write('\nmsgid "since {release}"\nmsgstr "dalla {release}"\n')

    def show_badge():
        return Project.load(project).languages.translations("it").ui(phrases.SINCE.msgid, release="1.2")

    assert show_badge() == "dalla 1.2"
    run(project, "update")
    assert show_badge() == "dalla 1.2"
