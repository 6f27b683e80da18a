import re

import pytest
from apiglot.diagnostics.registry import CATEGORIES, CHECKS
from apiglot.i18n.po.entries import PoEntry

from tests.i18n.checks.examples import EXAMPLES, GOOD, Example, context, entry_findings
from tools.checks_page import render_checks_guide

FILES = ("Model", "Catalogs", "Pages", "Links and site settings")
WHOLE_LOCALE = {check for title in FILES for check in CATEGORIES[title]} | {
    "reading-missing", "term-unlisted", "translation-inconsistent", "translation-ambiguous", "translation-repeated",
    "label-different", "ignore-wrong", "ignore-unused", "glossary-ignored",
}  # fmt: skip
"""Checks that look at more than one message; tests/commands/checking/test_every_check.py plants a fault for each."""


def name(example: Example) -> str:
    return f"{example.check}-{example.locale}-{example.english[:24]}"


def found(example: Example, msgstr: str) -> list[str]:
    entry = example.entry(msgstr)
    return [finding.check for finding in entry_findings(entry, context(example.locale), ui=example.ui)]


@pytest.mark.parametrize("example", EXAMPLES, ids=name)
def test_a_bad_translation_is_found(example: Example):
    assert example.check in found(example, example.bad)


@pytest.mark.parametrize("example", EXAMPLES, ids=name)
def test_a_good_translation_gives_no_finding(example: Example):
    assert [] == found(example, example.good)


@pytest.mark.parametrize(("locale", "english", "msgstr"), GOOD, ids=[english for _, english, _ in GOOD])
def test_what_is_right_gives_no_finding(locale: str, english: str, msgstr: str):
    entry = PoEntry(msgid=english, msgstr=msgstr)

    assert [] == [finding.advice for finding in entry_findings(entry, context(locale))]


@pytest.mark.parametrize("check", sorted(CHECKS.keys() - WHOLE_LOCALE))
def test_each_check_has_an_example_in_each_language_that_it_is_for(check: str):
    languages = {example.locale for example in EXAMPLES if example.check == check}

    assert ({CHECKS[check].language} if CHECKS[check].language else {"uk", "ko"}) == languages


def test_ids_are_unique_and_hyphenated():
    assert len(CHECKS) == sum(map(len, CATEGORIES.values()))
    assert all(re.fullmatch(r"[a-z]+(-[a-z]+)+", check) for check in CHECKS)


def test_each_check_has_a_trigger_and_a_fix():
    assert [] == [
        name for name, check in CHECKS.items() if not check.trigger.endswith(".") or not check.fix.endswith(".")
    ]
    assert [] == [name for name, check in CHECKS.items() if check.message.endswith(".")]


def test_the_docs_page_has_an_anchor_and_a_severity_for_each_check():
    page = render_checks_guide()

    for id_, check in CHECKS.items():
        heading = f"{check.name} {{#{id_}}}" if check.name else id_
        assert f"### {heading}\n\n{check.severity.capitalize()}" in page


def test_the_docs_page_says_when_a_check_runs():
    page = render_checks_guide()

    assert "### term-unlisted\n\nNotice, English source, house style.\n" in page
    assert "{#gender-guessed}\n\nWarning, Ukrainian only. Id: `gender-guessed`.\n" in page


def test_no_text_ends_inside_code():
    """In YAML without quotes, the ` #` of `{ #anchor }` starts a comment."""
    texts = [text for check in CHECKS.values() for text in (check.message, check.trigger, check.fix)]

    assert [] == [text for text in texts if text.count("`") % 2]
