"""The checks judge the code, links and marks that a reader gets."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.po.entries import PoEntry

LUMEN = "See https://en.wikipedia.org/wiki/Lumen_(unit) for details."


def list_advice(english, translation, check, locale="ko", *, is_markdown=False):
    context = CheckContext(locale=locale, commonmark=frozenset([english] if is_markdown else []))
    findings = check_translation(PoEntry(msgid=english, msgstr=translation), context)
    return [finding.advice for finding in findings if finding.check == check]


@pytest.mark.parametrize(
    ("locale", "translation"),
    [
        ("ko", "https://ko.wikipedia.org/wiki/루멘 문서를 참고한다."),
        ("ko", "<https://ko.wikipedia.org/wiki/마을>을 참고한다."),
        ("ja", "https://ja.wikipedia.org/wiki/ルーメンを参照してください。"),
        ("zh", "详见[流明](https://zh.wikipedia.org/wiki/流明)。"),
        ("uk", "Див. https://uk.wikipedia.org/wiki/Люмен."),
    ],
)
def test_a_whole_link_to_wikipedia_is_accepted(locale, translation):
    assert list_advice(LUMEN, translation, "link-different", locale) == []
    assert list_advice(LUMEN, translation, "tag-different", locale) == []


@pytest.mark.parametrize(
    ("locale", "translation", "url"),
    [
        ("ko", "https://ko.wikipedia.org/wiki/루멘을 참고한다.", "wiki/루멘을,"),
        ("zh", "详见 https://zh.wikipedia.org/wiki/Pod网络 。", "wiki/Pod,"),
        ("zh", "访问https://zh.wikipedia.org/wiki/流明了解详情。", "wiki/流明了解详情,"),
    ],
)
def test_a_link_with_an_unclear_end_is_reported_as_the_page_has_it(locale, translation, url):
    (advice,) = list_advice(LUMEN, translation, "link-different", locale)

    assert f"{url} but its end is unclear" in advice


def test_a_changed_anchor_is_reported_in_full():
    (advice,) = list_advice("See https://a.io/b#hue", "정보: https://a.io/ko/b#색-온도", "link-different")

    assert "https://a.io/ko/b#색-온도" in advice


def test_bold_before_a_latin_name_is_not_raw_markup():
    assert list_advice("**Note:** a. **Hint:** b.", "**注意：**Lampです。**重要：**Podです。", "markup-raw", "ja") == []


def test_code_in_tags_is_compared():
    (advice,) = list_advice("Set <code>floor</code>.", "<code>door</code>를 설정한다.", "code-different")

    assert "`floor` became `door`" in advice


def test_a_relative_link_of_a_markdown_text_is_compared():
    english = "See [lids](#tag/lids)."

    assert list_advice(english, "[뚜껑](#tag/lids) 참고.", "link-different", is_markdown=True) == []
    (advice,) = list_advice(english, "[뚜껑](#tag/뚜껑) 참고.", "link-different", is_markdown=True)
    assert advice.startswith("#tag/lids is missing, and the English has no #tag/뚜껑")


def test_marks_are_raw_only_if_the_page_shows_them():
    english, translation = "It is *(not)* set.", "*(안)* 설정한다."

    assert list_advice(english, translation, "markup-raw", is_markdown=True) == []
    assert list_advice(english, "*안 설정한다.", "markup-raw", is_markdown=True) != []


def test_an_asterisk_that_may_be_a_value_or_a_mark_is_reported():
    english = "Use * for all; * is *not* a regex."

    assert (
        "put the literal one in quotes" in list_advice(english, "用*表示全部，*也*不是*正则。", "markup-raw", "zh")[0]
    )
    assert list_advice(english, "用“*”表示全部，“*”也*不是*正则。", "markup-raw", "zh") == []


def test_a_translation_need_not_break_its_lines_where_the_english_does():
    english = "Lists the hot kilns,<br/>but no <name>."

    assert list_advice(english, "Listet heiße Öfen, aber kein <name>.", "tag-different", "de") == []
    assert list_advice(english, "Listet heiße<br>Öfen,<br />aber kein <name>.", "tag-different", "de") == []
    assert list_advice(english, "Listet heiße Öfen,<br/>aber kein.", "tag-different", "de") != []
    assert list_advice("Lists the kilns.", "Listet die<br/>Öfen.", "tag-different", "de") != []
