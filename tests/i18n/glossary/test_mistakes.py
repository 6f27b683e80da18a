"""No slip in a glossary switches a forbidden word off in silence."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_locale_catalogs
from apiglot.i18n.glossary.terms import Glossary, parse_glossary
from apiglot.i18n.po.entries import Catalog, PoEntry


def check(text):
    glossary = parse_glossary(text, "glossary.csv").over(Glossary())
    catalog = Catalog(domain="clay", locale="uk", entries=(PoEntry(msgid="The node.", msgstr="Нода."),))
    findings = check_locale_catalogs([catalog], CheckContext(locale="uk", glossary=glossary))
    return [(found.check, found.line) for found in findings if found.check in {"glossary-ignored", "term-forbidden"}]


@pytest.mark.parametrize("cell", ["машина;нода", "машина\nнода", "машина;\r\n\r\n нода", "машина|\nнода"])
def test_a_line_break_separates_forbidden_words(cell):
    text = f'en,term,forbidden\nnode,вузол,"{cell}"\n'

    assert parse_glossary(text).terms[0].forbidden == ("машина", "нода")
    assert check(text) == [("term-forbidden", 0)]


def test_a_wrapped_form_or_note_stays_one_value():
    (row,) = parse_glossary(
        'en,term,forms,note\n"storage\nclass",клас,"nom=клас\nсховища\ngen=класу","A\nnote"\n'
    ).terms

    assert (row.en, row.forms, row.note) == ("storage class", (("nom", "клас сховища"), ("gen", "класу")), "A note")


@pytest.mark.parametrize("cell", ["машина, нода", "машина,нода", "машина / нода", "машина | нода", "机器、节点"])
def test_another_separator_is_reported_in_its_row(cell):
    assert ("glossary-ignored", 2) in check(f'en,term,forbidden\nnode,вузол,"{cell}"\n')


@pytest.mark.parametrize("cell", ["нод.{1,2}", "так[,] як", "вводу/виводу", "машина|нода"])
def test_a_pattern_is_no_mistake(cell):
    assert not parse_glossary(f'en,term,forbidden\nnode,вузол,"{cell}"\n').mistakes


@pytest.mark.parametrize(
    "columns", ["forbiden,note", "Forbidden words,note", "forbidden,forbidden", "note,forbidden 2", "forbidden,unles"]
)
def test_a_column_that_would_be_ignored_is_reported_in_the_header(columns):
    assert ("glossary-ignored", 2) in check(f"Our terms\nen,term,{columns}\nnode,вузол,нода,\n")


def test_a_teams_own_columns_are_no_mistake():
    assert not parse_glossary("en,term,forbidden,forbidden since,notes,source,status,said,example,,\n").mistakes
