"""Search works with every glossary that Apiglot accepts."""

import pytest
from apiglot.commands.starting.glossary_seed import EMPTY_GLOSSARY
from apiglot.indexes.records import SearchEntry, SearchInput, SearchPage

from tests.browser.search_worker import open_search

PAGES = [
    SearchPage(name="Ticket", url="reference/ticket/", text="Admits one passenger."),
    SearchPage(name="Ferry", url="reference/ferry/", text="Crosses the river."),
]
TERMS = [
    "клас сховища",
    "스토리지 시스템",
    "е-квиток",
    "об'єкт",
    "Node.js",
    "I/O",
    "C++",
    "टिकट",
    "ตั๋ว",
    "[квиток",
]
PYTHON_PATTERNS = [r"е\-квит", r"\#квит", r"об\'єкт", "квит.{,4}", r"квиток\Z", "квит]", "квит{", r"[\w-]квит\_"]


@pytest.mark.parametrize("term", TERMS)
def test_a_term_with_spaces_or_punctuation_finds_its_page(tmp_path, term):
    with open_search(tmp_path, PAGES, f"{EMPTY_GLOSSARY}ticket,noun,{term},,\n") as search:
        assert search("ferry").url == "reference/ferry/"
        assert search(term).url == "reference/ticket/"


@pytest.mark.parametrize("column", ["stems", "forbidden"])
def test_patterns_that_only_python_accepts_leave_the_other_rows_working(tmp_path, column):
    rows = "".join(f'ticket,квиток,"{pattern}"\n' for pattern in PYTHON_PATTERNS)

    with open_search(tmp_path, PAGES, f"en,term,{column}\n{rows}ferry,пором,переправ\n") as search:
        assert search("квиток").url == "reference/ticket/"
        assert search("переправою").url == "reference/ferry/"


def test_a_phrase_leaves_the_stems_of_the_other_words_in_its_row(tmp_path):
    glossary = f"{EMPTY_GLOSSARY}ticket,noun,проїзний документ;посвідчення,білет,\n"

    with open_search(tmp_path, PAGES, glossary) as search:
        for query in ("проїзного документа", "посвідченнями", "білети"):
            assert search(query).url == "reference/ticket/", query


def test_rows_without_letters_leave_search_working(tmp_path):
    rows = "%,,відсоток,,\ndash,,—,,\nnote,,(примітка),,\n*,search,*,,\n#,,번호,,\nblank,,,,\n"

    with open_search(tmp_path, PAGES, EMPTY_GLOSSARY + rows) as search:
        for word in ("відсоток", "—", "примітка", "*", "번호"):
            assert search(f"ferry river {word}").url == "reference/ferry/", word


def test_an_english_word_is_no_form_of_a_term_that_starts_like_it(tmp_path):
    fields = {
        "file": "",
        "end": "",
        "order": "",
        "archived": "",
        "done": "Whether it has finished.",
        "n": "Al ordenar.",
    }
    inputs = tuple(SearchInput(name=name, anchor=name, text=text) for name, text in fields.items())
    operations = (
        SearchEntry(kind="operation", name="List documents", anchor="list", text="GET /documents", inputs=()),
        SearchEntry(kind="operation", name="Create from a file", anchor="add", text="POST /documents", inputs=inputs),
    )
    pages = [SearchPage(name="Desk", url="reference/operations/desk/", entries=operations)]
    anchors = {"archived documents": "archived", "finished": "done", "ordenar": "order"}

    with open_search(tmp_path, pages, "en,term\nfile,archivo\nend,fin\norder,orden\n") as search:
        assert {query: search(query).url.partition("#")[2] for query in anchors} == anchors
