"""A term is found in any inflected form, in the language that it belongs to."""

import pytest
from apiglot.i18n.glossary.term_search import TermSearch
from apiglot.i18n.glossary.terms import Glossary
from apiglot.workspace.messages import shipped_catalogs


@pytest.mark.parametrize(
    ("term", "text", "is_found"),
    [
        ("claim", "Lists the resource Claims.", True),
        ("claim", "The claim's name.", True),
        ("claim", "The reclaim policy.", False),
        ("claim", "See `claim` and https://example.org/claim.", False),
        ("policy", "Two policies.", True),
        ("project", "The projected key.", True),
        ("schedule", "While scheduling.", True),
        ("drop", "It is dropped.", True),
        ("Grace period", "The grace-period ends.", True),
        ("grace period", "The period ends.", False),
    ],
)
def test_an_english_term_is_found_in_the_english(term, text, is_found):
    assert TermSearch(term, Glossary(), [text]).matches(text, []) == is_found


@pytest.mark.parametrize(
    ("locale", "term", "text", "is_found"),
    [
        ("uk", "вузол", "На вузлах.", True),
        ("uk", "вузлів", "Один Вузол.", True),
        ("uk", "вузол", "Вузький діапазон.", False),
        ("uk", "под", "Кількість подів.", True),
        ("uk", "под", "Остання подія.", False),
        ("uk", "заявка", "Список заявок.", True),
        ("uk", "заявка", "Твердження токена та PVC.", False),
        ("uk", "заявка на ресурс", "У заявці на ресурс.", True),
        ("uk", "заявка на ресурс", "У заявці на том.", False),
        ("uk", "ім'я", "За іменем.", True),
        ("uk", "імʼя", "Назва поля.", False),
        ("uk", "світильник", "Колір світильників.", True),
        ("uk", "taint", "Позначка taint.", False),
        ("ko", "노드", "워커노드에서 실행한다.", True),
        ("ko", "유예 기간", "유예기간이 끝난다.", True),
        ("de", "Speicherklasse", "Alle Speicherklassen.", True),
        ("de", "Speicherklasse", "Der Speicher.", False),
        ("ja", "ノード", "各ノードの名前。", True),
    ],
)
def test_any_other_term_is_found_in_the_translation(locale, term, text, is_found):
    search = TermSearch(term, shipped_catalogs((locale,)).glossary(locale), ["A lamp."])

    assert search.matches("A lamp.", [text]) == is_found


@pytest.mark.parametrize(
    ("translation", "is_found"),
    [
        ("参见 https://example.org/labels/。标签用于标识货架。", True),
        ("参见 https://example.org/labels/了解货架。", True),
        ("参见[标签](https://example.org/labels/)和货架。", True),
        ("参见 https://example.org/wiki/货架 。", False),
        ("参见 ``货架``。", False),
    ],
)
def test_a_term_is_found_after_a_url_without_a_space(translation, is_found):
    msgid = "See https://example.org/labels/. The label identifies the shelf."

    assert TermSearch("货架", Glossary(), [msgid]).matches(msgid, [translation]) == is_found
