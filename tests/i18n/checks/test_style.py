"""The checks of house style accept what the style of a language asks for."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.formatting import apply_safe_fixes
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.glossary.terms import parse_glossary
from apiglot.i18n.po.entries import PoEntry

GLOSSARY = parse_glossary("en,term,stems,forbidden\ncondition,умова,умов,статус;обставин\nstatus,статус,статус,\n")


def check(locale, english, text):
    context = CheckContext(locale=locale, glossary=GLOSSARY, house_style=True)
    return [finding.check for finding in check_translation(PoEntry(msgid=english, msgstr=text), context)]


@pytest.mark.parametrize(
    ("english", "text"),
    [
        ("The modes are:", "모드는 다음과 같다."),
        ("The modes are (so far):", "모드는 다음과 같다(현재 기준)."),
        ("Choose a mode:", "모드를 선택하세요."),
        ("It heats the water;", "물을 데운다."),
    ],
)
def test_a_korean_sentence_ends_with_a_full_stop_even_before_a_list(english, text):
    assert check("ko", english, text) == []
    assert apply_safe_fixes(PoEntry(msgid=english, msgstr=text), "ko").msgstr == text


@pytest.mark.parametrize(
    ("locale", "english", "text"),
    [("ko", "Modes:", "모드."), ("ko", "Is it hot?", "뜨겁다."), ("uk", "The modes are:", "Є такі режими.")],
)
def test_other_endings_still_have_to_match(locale, english, text):
    assert check(locale, english, text) == ["punctuation-different"]


def test_a_forbidden_word_may_have_its_own_meaning_beside_the_right_term():
    assert check("uk", "The reason for the condition's transition.", "Причина зміни статусу умови.") == []


@pytest.mark.parametrize(
    ("english", "text"),
    [
        ("The reason for the condition's transition.", "Причина зміни статусу."),
        ("One condition replaces another condition.", "Одна умова замінює інший статус."),
        ("The reason for the condition's transition.", "Причина зміни обставин умови."),
    ],
)
def test_a_forbidden_word_in_place_of_the_term_is_reported(english, text):
    assert check("uk", english, text) == ["term-forbidden"]
