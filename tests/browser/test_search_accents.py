"""Words in Latin script are found with or without their accents."""

import pytest
from apiglot.indexes.records import SearchEntry, SearchPage

from tests.browser.search_worker import open_search

WORDS = {
    "transação": "transacao",
    "usuários": "usuarios",
    "paramètres": "parametres",
    "Übersicht": "ubersicht",
    "Größe": "grosse",
    "płatność": "platnosc",
    "kullanıcı": "kullanici",
    "İşlem": "islem",
    "uređaj": "uredaj",
    "đường": "duong",
    "nœud": "noeud",
}
VIETNAMESE = ["Xóa tệp", "Xóa thẻ", "Xóa số"]
HOMOGRAPHS = {"bàn": "Tạo bàn", "bạn": "Tạo bạn", "bán": "Tạo đơn bán"}
TITLES = [*HOMOGRAPHS.values(), *(f"Ver {word}" for word in WORDS), *VIETNAMESE, "Cancel an order", "Buy a ticket"]
DESK = "reference/operations/desk/"


def locate(title):
    return f"{DESK}#post-{TITLES.index(title)}"


@pytest.fixture(scope="module")
def search(browser, tmp_path_factory):
    operations = tuple(
        SearchEntry(kind="operation", name=title, anchor=f"post-{number}", text=f"POST /p{number}", inputs=())
        for number, title in enumerate(TITLES)
    )
    pages = [SearchPage(name="Desk", url=DESK, entries=operations)]
    glossary = "en,term\norder,Bestellung\ncancel,stornieren\nticket,Fährschein\n"
    with open_search(browser, tmp_path_factory.mktemp("accents"), pages, glossary) as ask:
        yield ask


@pytest.mark.parametrize(("word", "typed"), WORDS.items())
def test_a_word_is_found_and_marked_in_both_spellings(search, word, typed):
    for query in (word, typed):
        answer = search(query)

        assert answer.url == locate(f"Ver {word}")
        assert answer.rows[0].marked == [word]


@pytest.mark.parametrize("title", VIETNAMESE)
def test_a_word_does_not_become_an_english_filler_word(search, title):
    assert search(f"cách {title}").url == locate(title)


@pytest.mark.parametrize(
    ("query", "title"),
    [
        ("eine Bestellung stornieren", "Cancel an order"),
        ("einen Fährschein kaufen", "Buy a ticket"),
        ("Fahrscheinen", "Buy a ticket"),
    ],
)
def test_the_glossary_translates_words_in_latin_script(search, query, title):
    assert search(query).url == locate(title)


@pytest.mark.parametrize(("word", "title"), HOMOGRAPHS.items())
def test_typed_accents_choose_between_words_that_differ_only_in_them(search, word, title):
    assert search(word).url == search(f"tạo {word}").url == locate(title)
