"""Words in Latin script are found with or without their accents."""

import re

import pytest
from apiglot.bundled import bundled_path
from apiglot.indexes.records import SearchEntry, SearchInput, SearchPage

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
FIELDS = {
    "Thêm tài khoản": {"owner": "Chủ sở hữu.", "number": "Số tài khoản ngân hàng."},
    "Xóa thẻ": {},
    "Thêm thẻ": {"expiry": "Ngày hết hạn của thẻ."},
    "Thêm bàn": {"note": "Lời nhắn.", "error": "Mã lỗi.", "friend": "Bạn đi cùng.", "copy": "Bản sao."},
    "Sửa kho": {"user": "Tên người.", "host": "Tên máy.", "pen": "Tên bút."},
    "Hesap oluşturma": {"standing": "Hesap durumu."},
    "İş oluşturma": {"progress": "İş durumu."},
    "Vertrag anlegen": {"payer": "Der Zahler.", "meter": "Der Zähler."},
    "Crear nota": {"origin": "Copia de otra versión.", "version": "The version."},
}
FIELD_QUERIES = {
    "số tài khoản": "number",
    "SỐ TÀI KHOẢN": "number",
    "lỗi": "error",
    "lời": "note",
    "bạn": "friend",
    "bản": "copy",
    "tên máy": "host",
    "ten may": "host",
    "tên bút": "pen",
    "iş durumu": "progress",
    "İŞ DURUMU": "progress",
    "Zähler": "meter",
    "Zahler": "payer",
    "versión": "version",
}


def locate(title):
    return f"{DESK}#post-{TITLES.index(title)}"


@pytest.fixture(scope="module")
def search(tmp_path_factory):
    operations = tuple(
        SearchEntry(kind="operation", name=title, anchor=f"post-{number}", text=f"POST /p{number}", inputs=())
        for number, title in enumerate(TITLES)
    )
    pages = [SearchPage(name="Desk", url=DESK, entries=operations)]
    glossary = "en,term\norder,Bestellung\ncancel,stornieren\nticket,Fährschein\n"
    with open_search(tmp_path_factory.mktemp("accents"), pages, glossary) as ask:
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


@pytest.fixture(scope="module")
def search_operations(tmp_path_factory):
    operations = []
    for title, fields in FIELDS.items():
        inputs = tuple(SearchInput(name=name, anchor=f"Desk-{name}", text=text) for name, text in fields.items())
        operations.append(SearchEntry(kind="operation", name=title, anchor=title, text="POST /desk", inputs=inputs))
    pages = [SearchPage(name="Desk", url=DESK, entries=tuple(operations))]
    with open_search(tmp_path_factory.mktemp("operations"), pages, "en,term\n") as ask:
        yield ask


@pytest.fixture(scope="module")
def search_kind(tmp_path_factory):
    children = []
    for fields in FIELDS.values():
        children += [SearchEntry(kind="field", name=name, anchor=f"Desk-{name}", text=fields[name]) for name in fields]
    desk = SearchEntry(kind="type", name="Desk", anchor="Desk", children=tuple(children))
    pages = [SearchPage(name="Desk", url="reference/desk/", aliases=("desks",), lacks_tree=True, entries=(desk,))]
    with open_search(tmp_path_factory.mktemp("kind"), pages, "en,term\n") as ask:
        yield ask


@pytest.mark.parametrize(("query", "field"), FIELD_QUERIES.items())
def test_accents_choose_the_field(search_operations, search_kind, query, field):
    for answer in (search_operations(query), search_kind(query)):
        assert answer.url.endswith(f"#Desk-{field}")
        assert answer.rows[0].missing == []


@pytest.mark.parametrize(
    ("query", "title"),
    [("xóa thẻ", "Xóa thẻ"), ("thẻ", "thẻ"), ("them the", "Thêm thẻ"), ("iş oluştur", "İş oluşturma")],
)
def test_a_word_that_keeps_its_accents_finds_its_operation(search_operations, query, title):
    answer = search_operations(query)

    assert answer.url.endswith(title)
    assert answer.rows[0].missing == []


def test_the_words_that_keep_their_accents_are_the_short_english_fillers():
    def list_short_words(script, constant):
        source = (bundled_path("templates", "theme") / "assets/search" / script).read_text(encoding="utf-8")
        words = source.partition(f"const {constant} = new Set(")[2].partition(";")[0]
        return set(re.findall(r"\b[a-z]{2,4}\b", words))

    assert list_short_words("words.js", "SKIPPED") == list_short_words("vocabulary.js", "FILLERS") != set()
