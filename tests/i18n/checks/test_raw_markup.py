"""Markup that a page would show as typed gets a warning."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.po.entries import PoEntry


def is_reported(english, text):
    findings = check_translation(PoEntry(msgid=english, msgstr=text), CheckContext(locale="ko"))
    return "markup-raw" in [finding.check for finding in findings]


@pytest.mark.parametrize(
    ("english", "text"),
    [
        ("See the **guide**.", "**안내서를 참고한다."),
        ("See the **guide**.", "** 안내서 **를 참고한다."),
        ("See the _guide_.", "_안내서를 참고한다."),
        ("See the *guide*.", "*안내서_를 참고한다."),
        ("See the guide.", "_안내서_를 참고한다."),
        ("Set the `floor`.", "`floor를 설정한다."),
        ("See the <b>guide</b>.", "<b>안내서<b>를 참고한다."),
        ("See the [guide](https://example.com/a).", "[안내서] (https://example.com/a) 문서를 참고한다."),
    ],
)
def test_broken_markup_is_reported(english, text):
    assert is_reported(english, text)


@pytest.mark.parametrize(
    ("english", "text"),
    [
        ("The **`floor`** is optional.", "**`floor`**는 선택 사항이다."),
        ("See the _guide_.", "_안내서_를 참고한다."),
        ("Use * for all, as in *.example.com.", "모두 선택하려면 *.example.com처럼 *를 사용한다."),
        ("Letters, - and _ are valid.", "문자, -와 _를 사용할 수 있다."),
        ("Set max_size.", "max_size를 설정한다."),
    ],
)
def test_working_markup_and_literal_signs_are_not(english, text):
    assert not is_reported(english, text)
