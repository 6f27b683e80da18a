"""Plural messages in catalogs, merges and lookups."""

import pytest
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.files import format_po, read_po
from apiglot.i18n.po.headers import header_problems
from apiglot.i18n.po.plurals import parse_plural_forms, plural_rule
from apiglot.i18n.translations import Translations
from babel import Locale
from msgspec.structs import replace

from tests.i18n.builders import entry, message, started, updated

CHANGES = replace(message("{count} change"), msgid_plural="{count} changes")
FORMS = ("{count} зміна", "{count} зміни", "{count} змін")


def fill(forms=FORMS, **changes):
    state = started(CHANGES)
    catalog = state.catalogs[0].mapped(lambda each: replace(each, msgstr=forms[0], plurals=forms[1:]))
    saved = format_po(replace(catalog, **changes)).encode()
    return replace(state, catalogs=(read_po(saved, catalog.where, catalog.domain, "uk"),))


def look_up(state, count):
    return Translations("uk", state.catalogs).ui_plural(CHANGES.msgid, CHANGES.msgid_plural, count)


def test_the_count_selects_the_form():
    assert [look_up(fill(), count) for count in (1, 3, 11, 21)] == ["1 зміна", "3 зміни", "11 змін", "21 зміна"]


def test_the_catalogs_own_rule_is_used_and_kept():
    state = fill((*FORMS, "без змін"), header=(("Plural-Forms", "nplurals=4; plural=n == 0 ? 3 : 2;"),))

    assert look_up(updated(state, CHANGES), 0) == "без змін"


def test_an_incomplete_translation_is_kept_but_not_shown():
    state = updated(fill(("", FORMS[1], "")), CHANGES)

    assert entry(state, CHANGES.msgid).forms == ("", FORMS[1], "")
    assert [look_up(state, count) for count in (1, 2)] == ["1 change", "2 changes"]


def test_every_form_returns_from_the_archive():
    assert entry(updated(updated(fill()), CHANGES), CHANGES.msgid).forms == FORMS


def test_a_changed_english_plural_needs_review():
    assert entry(updated(fill(), replace(CHANGES, msgid_plural="{count} edits")), CHANGES.msgid).state == "outdated"


@pytest.mark.parametrize("rule", ["n", "1/n", "open('x')", "(n", ""])
def test_an_invalid_rule_is_rejected(rule):
    assert parse_plural_forms(f"nplurals=2; plural={rule};") is None


@pytest.mark.parametrize("locale", ["fr", "es", "it", "pt-BR", "tr", "he", "id"])
@pytest.mark.parametrize("rule", ["1; plural=0", "2; plural=(n > 1)", "3; plural=n < 2 ? 0 : n % 1000000 ? 2 : 1"])
def test_the_rules_of_any_babel_release_are_accepted(locale, rule):
    assert not list(
        header_problems(Catalog(domain="a", locale=locale, header=(("Plural-Forms", f"nplurals={rule};"),)))
    )


@pytest.mark.parametrize(
    "language", ["ar", "cs", "cy", "de", "fa", "fr", "ga", "gd", "is", "ko", "lt", "pl", "ro", "sl", "uk"]
)
def test_a_default_rule_groups_counts_as_cldr_does(language):
    rule, cldr = plural_rule(language), Locale(language).plural_form

    assert len({(rule.select(count), cldr(count)) for count in range(101)}) == rule.size
