"""A translation may drop the opening that only repeats the name of its own field or type."""

import pytest
from apiglot.i18n.checks.finding import Context
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.pair import Names
from apiglot.i18n.entries import Entry
from apiglot.i18n.glossary import parse_glossary
from apiglot.i18n.messages import FLAG

NAMES = Names(kinds=frozenset({"KettleSpec", "TeaPot"}), fields=frozenset({"dnsPolicy", "teaPot", "selector", "lid"}))
GLOSSARY = parse_glossary("en,term,stems\nselector,селектор,селектор\n")


def check(english, text, *paths, flags=()):
    places = {("", english): tuple(f"example.v1.{path}:1" for path in paths)}
    context = Context(locale="uk", names=NAMES, glossary=GLOSSARY, paths=places, house_style=True)
    return [finding.check for finding in check_translation(Entry(msgid=english, msgstr=text, flags=flags), context)]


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
    ],
)
def test_the_own_name_may_be_dropped(opening, paths):
    assert check(f"{opening} the way to heat water.", "Спосіб нагрівання води.", *paths) == []


def test_the_name_of_something_else_has_to_stay():
    assert check("TeaPot is the way to heat water.", "Спосіб нагрівання води.", "Kettle/lid") == ["identifier-missing"]


def test_the_rest_of_the_sentence_is_still_checked():
    assert check("TeaPot is not for 5 cups.", "Для 5 чашок.", "TeaPot") == ["negation-missing"]
    assert check("TeaPot has a KettleSpec.", "Має опис.", "TeaPot") == ["identifier-missing"]


def test_a_pattern_may_drop_its_own_name_but_not_that_of_its_items():
    english = "{kind} is a list of {item} objects."

    assert check(english, "Список обʼєктів {item}.", flags=(FLAG,)) == []
    assert check(english, "{kind} — це список обʼєктів {item}.", flags=(FLAG,)) == []
    assert check(english, "Список обʼєктів.", flags=(FLAG,)) == ["placeholder-missing"]
