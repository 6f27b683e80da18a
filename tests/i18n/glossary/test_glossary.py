"""A glossary states terms, their stems and forms."""

from pathlib import Path

import pytest
from apiglot.errors import CatalogError
from apiglot.i18n.glossary.tbx import export_tbx
from apiglot.i18n.glossary.terms import Term, compile_stems, parse_glossary
from lxml import etree

FILES = Path(__file__).with_name("glossaries")
HEAD = "en,pos,term,stems,forbidden,unless,forms,note\n"


def test_a_row_is_a_term():
    found = parse_glossary(HEAD + "node,noun,вузол,вузол|вузл,нод,,nom=вузол;gen=вузла,a note\n")

    assert (
        Term(
            en="node",
            pos="noun",
            terms=("вузол",),
            stems="вузол|вузл",
            forbidden=("нод",),
            forms=(("nom", "вузол"), ("gen", "вузла")),
            note="a note",
            lineno=2,
        ),
    ) == found.terms


@pytest.mark.parametrize("word", ["вузол", "Вузла", "вузлами"])
def test_a_stem_finds_inflected_words(word: str):
    assert compile_stems("вузол|вузл").search(f"Цей {word}.")


def test_a_stem_opens_a_word():
    assert not compile_stems("том").search("автомат")


def test_words_of_a_term_stand_together():
    pattern = compile_stems("клас сховищ")

    assert pattern.search("клас\u00a0сховища")
    assert not pattern.search("клас цього сховища")


@pytest.mark.parametrize(
    ("text", "where", "words"),
    [
        ("en;pos\n", "g.csv", "lacks the column 'term'"),
        ("en,term,Term\n", "g.csv:1", "appears twice"),
        ("en,term\nbulb,????\n", "g.csv:2", "question marks"),
        ('en,term\na,"b\nc,"d"\n', "g.csv:2", "never closed"),
        ('en,term\na,b\nc,"d', "g.csv:3", "never closed"),
        (HEAD + 'a,noun,b,,,,,"open\nc,noun,d,,,,,5"\n', "g.csv:2", "never closed"),
        (b"PK\x03\x04", "g.csv", "workbook"),
        ((FILES / "glossary-open-quote.csv").read_bytes(), "g.csv:2", "never closed"),
        ((FILES / "glossary-cp1251.csv").read_bytes(), "g.csv:2", "not UTF-8"),
        ((FILES / "glossary-cp949.csv").read_bytes(), "g.csv:2", "not UTF-8"),
        (HEAD + "a,b,c,d,e,f,g,h,i\n", "g.csv:2", "too many cells"),
        (HEAD + "a,noun,b,(,,,,\n", "g.csv:2", "not a valid regular expression"),
        (HEAD + "a,noun,b,b,,,genitive,\n", "g.csv:2", "write case=form"),
        ("", "g.csv", "lacks the column"),
    ],
)
def test_a_broken_glossary_is_an_error(text: str, where: str, words: str):
    with pytest.raises(CatalogError) as caught:
        parse_glossary(text, "g.csv")

    assert where == caught.value.where
    assert words in str(caught.value)


def test_a_project_adds_its_rows_to_those_that_ship():
    columns = "en,pos,term,stems,forbidden,unless,forms,note\n"
    own = parse_glossary(f"{columns}node,noun,вузлик,вузлик,,,,\n,phrase,,,сам собою,,,\n", "own.csv")
    shipped = parse_glossary(f"{columns}node,noun,вузол,вузол,,,,\npod,noun,под,под,,,,\n", "shipped.csv")

    both = own.over(shipped)

    assert ("own.csv", {"node": ("вузлик",), "pod": ("под",)}) == (
        both.where,
        {row.en: row.terms for row in both.terms},
    )
    assert own.phrases == both.phrases


def test_semicolons_give_the_same_rows_as_commas():
    commas, semicolons = (
        parse_glossary((FILES / f"glossary-{name}.csv").read_bytes()) for name in ("good", "semicolons")
    )

    assert commas == semicolons
    assert [("цибулин", "бульб"), ("фарб",), ("місц",)] == [row.forbidden for row in commas.terms]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-32"])
@pytest.mark.parametrize(
    "text",
    [
        "en\tterm\r\nbulb\tлампочка\r\n",
        "sep=:\nen:term\nbulb:лампочка",
        "Terms, 2nd edition;;\n;;\n;Term ;EN\n;лампочка;bulb;;\n;;\n",
        'en,term,note\rbulb, лампочка,"two\rlines"\r',
        'en,term,note\nbulb,лампочка,"lamp" is wrong\n',
    ],
)
def test_spreadsheet_dialects_are_read(text, encoding):
    assert [("bulb", ("лампочка",))] == [(row.en, row.terms) for row in parse_glossary(text.encode(encoding)).terms]


def test_stems_are_derived_if_their_column_is_absent():
    (bulb,) = parse_glossary((FILES / "glossary-two-columns.csv").read_bytes()).terms
    (node,) = parse_glossary("en,term\nnode,节点\n").terms

    assert compile_stems(bulb.stems).search("у лампочці")
    assert not compile_stems(bulb.stems).search("у цибулині")
    assert compile_stems(node.stems).search("这个节点的名称")


@pytest.mark.parametrize("column", ["said", "search_synonyms", "Search synonyms"])
def test_search_synonyms_keep_their_released_column_name(column):
    assert ("нода",) == parse_glossary(f"en,term,{column}\nnode,вузол,нода\n").terms[0].search_synonyms


def test_the_export_has_one_entry_per_translation():
    root = etree.fromstring(export_tbx(parse_glossary("en,term,note\nR&D,а;б,<x>\nempty,,\n"), "uk").encode())

    assert ["R&D", "R&D"] == root.xpath("//langSet[@xml:lang='en']//term/text()")
    assert ["а", "б"] == root.xpath("//langSet[@xml:lang='uk']//term/text()")
    assert "<x>" == root.findtext(".//descrip")


def test_a_term_keeps_its_id_in_the_export_when_a_row_is_added():
    def export_ids(rows):
        root = etree.fromstring(export_tbx(parse_glossary(f"en,term\n{rows}"), "uk").encode())
        return {entry.get("id"): entry.xpath(".//term/text()") for entry in root.iter("termEntry")}

    before, after = export_ids("node,вузол;нода\n"), export_ids("kiln,піч\nnode,вузол;нода\n")

    assert (len(before), len(after)) == (2, 3)
    assert before.items() <= after.items()
