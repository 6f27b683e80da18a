"""With the default settings, correct translations pass and only certain mistakes are errors."""

import json
from pathlib import Path

import pytest
from apiglot.diagnostics.finding import create_finding
from apiglot.diagnostics.report import format_github, format_json, format_text
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_locale_catalogs, check_translation
from apiglot.i18n.glossary.terms import Glossary, parse_glossary
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.files import read_po

from tests.i18n.checks.examples import GLOSSARIES, NAMES


def check(locale, msgid, msgstr, **fields):
    findings = check_translation(
        PoEntry(msgid=msgid, msgstr=msgstr, **fields), CheckContext(locale=locale, names=NAMES)
    )
    return [f"{finding.severity} {finding.check}" for finding in findings]


def check_all(entries, locale="uk", **settings):
    po = Catalog(domain="a", locale=locale, entries=tuple(entries))
    return [
        each
        for each in check_locale_catalogs([po], CheckContext(locale=locale, **settings))
        if each.severity != "notice"
    ]


@pytest.mark.parametrize("locale", ["ar", "de", "fa", "ja", "zh-cn"])
def test_only_the_reversed_german_kettle_sentence_is_reported(locale):
    content = (Path(__file__).with_name("kettle") / f"kettle-{locale}.po").read_bytes()
    findings = check_all(read_po(content, "kitchen.po", "kitchen", locale).entries, locale)

    assert (["negation-missing"] if locale == "de" else []) == [finding.check for finding in findings]


@pytest.mark.parametrize(
    ("locale", "msgid", "msgstr"),
    [
        ("pt-br", "Every 30s.", "A cada 30 segundos."),
        ("de", "Up to 10,000 or 0.5.", "Bis 10.000 oder 0,5."),
        ("uk", "In alphabetical order.", "За абеткою."),
        ("uk", "a.b['size'] = 1", "a.b['size'] = 1"),
        ("uk", "Use <the signer name>.", "Вживайте <the signer name>."),
        ("uk", "`spec` has NodeName.", "Містить `nodeName`."),
        ("hi", "Up to 100.", "१०० तक।"),
        ("uk", "In v1.33+, as RFC3339, in [0,100].", "У версії 1.33+, як RFC 3339, у [0, 100]."),
        ("uk", "Pods of this StorageClass", "Pod'и цього класу зберігання."),
        ("uk", "The daemon sets.", "Об'єкти DaemonSet."),
        ("uk", "A VolumeAtachment.", "Це VolumeAttachment."),
        ("uk", "Use `<main request>/x`.", "Вживайте `<основний запит>/x`."),
        ("uk", "Set `spec` to Never.", "Задайте spec як `Never`."),
        ("uk", "See https://en.wikipedia.org/wiki/Cron", "Див. https://uk.wikipedia.org/wiki/Крон"),
        ("uk", "Verbs: get, list, watch, create.", "Дієслова: get, list, watch, create."),
    ],
)
def test_correct_translations_pass(locale, msgid, msgstr):
    assert [] == check(locale, msgid, msgstr)


@pytest.mark.parametrize(
    ("msgid", "msgstr", "expected"),
    [
        ("Every 30s.", "Alle 30m.", "error number-different"),
        ("Up to 100.", "Bis ۲۰۰.", "error number-different"),
        ("Up to 10,000.", "Bis 10.", "error number-different"),
        ("A field.", "Ein Alpha-Feld.", "warning stage-different"),
        ('Use "ValueRequired".', 'Nimm "Valuenötig".', "warning identifier-missing"),
        ("Waits for 60 seconds.", "Wartet 1 Minute.", "warning number-different"),
        ("Every `x` is kept for 24h.", "Jedes `x` bleibt 1 Tag erhalten.", "warning number-different"),
        ("Waits for 60 seconds.", "Wartet 6 Sekunden.", "error number-different"),
        ("The name must not be empty.", "Der Name muss leer sein.", "warning negation-missing"),
        ("Up to 7.", "Bis sieben.", "warning number-different"),
        ("Use `Warm`.", "Nimm `Heiß`.", "error code-different"),
        ("The `spec`.", "Die Spezifikation.", "warning code-different"),
        ("Set nodeName.", "Setze den Namen.", "warning identifier-missing"),
        ("Defaults to true.", "Standard ist false.", "warning meaning-reversed"),
    ],
)
def test_only_a_replaced_value_is_an_error(msgid, msgstr, expected):
    assert [expected] == check("de", msgid, msgstr)


@pytest.mark.parametrize("count", ["{count}", "%(num)s"])
def test_a_plural_form_may_omit_the_count_only_if_it_has_one_number(count):
    def check_forms(locale, first, *rest):
        return check(locale, "One change", first, msgid_plural=f"{count} changes", plurals=rest)

    assert [] == check_forms("de", "Eine Änderung", f"{count} Änderungen")
    assert [] == check_forms("uk", f"{count} зміна", f"{count} зміни", f"{count} змін")
    assert ["error placeholder-missing"] == check_forms("uk", "Одна зміна", f"{count} зміни", f"{count} змін")
    assert ["error placeholder-missing"] == check_forms("de", f"{count} Änderung", "Änderungen")


@pytest.mark.parametrize(
    "fields",
    [
        {"notes": "Hi\napiglot-ignore: tag-left, number-different (same)"},
        {"notes": "# apiglot-ignore: number-different"},
        {"flags": ("ignore-number-different",)},
    ],
)
def test_an_entry_dismisses_only_the_checks_that_it_names(fields):
    assert ["warning space-stray"] == check("de", "For 60 seconds.", "Für  1 Minute.", **fields)


def test_a_misspelled_dismissal_is_reported():
    (finding,) = check_all([PoEntry(msgid="Size.", msgstr="Розмір.", notes="apiglot-ignore: lenght-unusual")])

    assert "did you mean 'length-unusual'" in finding.advice


@pytest.mark.parametrize(("published", "severity"), [(False, "warning"), (True, "error")])
def test_a_draft_fails_the_run_only_if_it_is_published(published, severity):
    draft = PoEntry(msgid="Up to 5.", msgstr="До 6.", flags=("fuzzy",))

    assert [severity] == [finding.severity for finding in check_all([draft], publish_drafts=published)]


def test_the_built_in_glossary_is_house_style():
    entries, glossary = [PoEntry(msgid="The node.", msgstr="Нода.")], Glossary().over(GLOSSARIES["uk"])

    assert [] == check_all(entries, glossary=glossary)
    assert ["term-missing"] == [each.check for each in check_all(entries, glossary=glossary, house_style=True)]


def test_length_limits_follow_the_catalog():
    entries = [PoEntry(msgid=f"{'word ' * 20}{n}", msgstr=f"{'я' * (38 + n % 5)} {n}") for n in range(40)]
    padded = PoEntry(msgid="text " * 20, msgstr="ю" * 100)

    assert [padded.msgid] == [finding.msgid for finding in check_all([*entries, padded])]


def test_reports_put_meaning_first_and_give_each_term_one_line():
    entries = [PoEntry(msgid=f"Node {n} and nodes.", msgstr=f"Нода {n}.") for n in range(30)]
    entries.append(PoEntry(msgid="Not set.", msgstr="Задано."))
    findings = check_all(entries, glossary=parse_glossary("en,term\nnode,вузол\n"))

    for report in (format_text(findings), format_github(findings)):
        assert report.index("negation-missing") < report.index("term-missing")
        assert 1 == report.count("«вузол»") == report.count("also in 29 other messages")
    assert 31 == len(json.loads(format_json(findings))["findings"])


def test_json_keeps_the_released_id_and_adds_the_name():
    (finding,) = json.loads(format_json([create_finding("settings-apart", "mkdocs.yml", "x")]))["findings"]

    assert ("settings-apart", "locale-config-mismatch") == (finding["check"], finding["name"])
