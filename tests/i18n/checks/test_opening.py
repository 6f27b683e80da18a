"""A translation may drop the opening that only repeats the name of its own field or type."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.pair import Names
from apiglot.i18n.checks.schemas import FieldSchema
from apiglot.i18n.extraction.messages import PLACEHOLDER_FLAG
from apiglot.i18n.glossary.terms import parse_glossary
from apiglot.i18n.po.entries import PoEntry

NAMES = Names(
    kinds=frozenset({"KettleSpec", "ObjectMeta", "TeaPot"}),
    fields=frozenset({"dnsPolicy", "teaPot", "selector", "lid"}),
)
GLOSSARY = parse_glossary("en,term,stems\nselector,селектор,селектор\n")


def check(english, text, *paths, flags=(), values=()):
    places = {("", english): tuple(f"example.v1.{path}:1" for path in paths)}
    schemas = {("", english): FieldSchema(values=frozenset(values))}
    context = CheckContext(locale="uk", names=NAMES, glossary=GLOSSARY, paths=places, schemas=schemas, house_style=True)
    return [finding.check for finding in check_translation(PoEntry(msgid=english, msgstr=text, flags=flags), context)]


@pytest.mark.parametrize(
    ("opening", "paths"),
    [
        ("KettleSpec describes", ["KettleSpec"]),
        ("A KettleSpec is", ["KettleSpec"]),
        ("DNSPolicy is", ["Kettle/dnsPolicy"]),
        ("`dnsPolicy` selects", ["Kettle/dnsPolicy"]),
        ("TeaPot is", ["Kettle/lid", "Tray/teaPot"]),
        ("Selector is", ["Kettle/selector"]),
        ("LidInGo is", ["Kettle/lid"]),
        ("teaPot is Optional: TeaPot is", ["Tray/teaPot"]),
        ("ObjectMeta describes", ["Kettle/metadata"]),
    ],
)
def test_the_own_name_may_be_dropped(opening, paths):
    assert check(f"{opening} the way to heat water.", "Спосіб нагрівання води.", *paths) == []


@pytest.mark.parametrize(
    ("english", "text", "path"),
    [
        ("`lid` is the cover: https://example.com/#lid", "Кришка: https://example.com/#lid", "Kettle/lid"),
        ("`teaPot` must name a TeaPot.", "Має називати TeaPot.", "Tray/teaPot"),
        ("`teaPot` matches TeaPots.", "Зіставлення з TeaPot.", "Tray/teaPot"),
        ("`teaPot` must name a TeaPot.", "Поле `teaPot` має називати чайник.", "Tray/teaPot"),
    ],
)
def test_the_own_name_may_recur_later_in_the_text(english, text, path):
    assert "code-different" not in check(english, text, path)


def test_a_value_of_the_field_is_not_taken_for_its_name_in_go():
    assert check("SlowBoil is the default.", "Стандартне значення.", "Kettle/lid", values=["SlowBoil"]) != []


def test_the_name_of_something_else_has_to_stay():
    assert check("TeaPot is the way to heat water.", "Спосіб нагрівання води.", "Kettle/lid") == ["identifier-missing"]


def test_the_rest_of_the_sentence_is_still_checked():
    assert check("TeaPot is not for 5 cups.", "Для 5 чашок.", "TeaPot") == ["negation-missing"]
    assert check("TeaPot has a KettleSpec.", "Має опис.", "TeaPot") == ["identifier-missing"]


def test_a_pattern_may_drop_its_own_name_but_not_that_of_its_items():
    english = "{kind} is a list of {item} objects."

    assert check(english, "Список обʼєктів {item}.", flags=(PLACEHOLDER_FLAG,)) == []
    assert check(english, "{kind} — це список обʼєктів {item}.", flags=(PLACEHOLDER_FLAG,)) == []
    assert check(english, "Список обʼєктів.", flags=(PLACEHOLDER_FLAG,)) == ["placeholder-missing"]


@pytest.mark.parametrize("name", ["{вид}", "{ kind }", "{Kind}", "{kind"])
def test_a_misspelled_placeholder_is_not_taken_for_a_dropped_opening(name):
    found = check("The {kind} objects in the list.", f"Обʼєкти {name} у списку.", flags=(PLACEHOLDER_FLAG,))

    assert found == ["placeholder-missing"]


@pytest.mark.parametrize(
    ("english", "text", "expected"),
    [
        ("A kiln fires pots.", "Горно випалює горщики.", ["term-forbidden"]),
        ("Kiln is the kiln in use.", "Горно, яке працює.", ["term-forbidden"]),
        ("A kiln fires pots.", "Піч випалює горщики.", []),
        ("A kiln fires pots.", "Випалює горщики.", []),
    ],
)
def test_a_forbidden_translation_of_the_opening_is_reported_once(english, text, expected):
    glossary = parse_glossary("en,term,forbidden\nkiln,піч,горн\n")
    context = CheckContext(locale="uk", glossary=glossary, paths={("", english): ("example.v1.Kiln:1",)})

    assert expected == [finding.check for finding in check_translation(PoEntry(msgid=english, msgstr=text), context)]
