"""The English decides which signs of a translation are literal, and where its URLs end."""

import pytest
from apiglot.text.inline import iter_nested_spans, list_urls, plain_text
from apiglot.text.translated.reading import read_translation
from apiglot.text.translated.summary import split_summary

BOTH_SYNTAXES = pytest.mark.parametrize("is_markdown", [False, True])
WILDCARD = 'The value "*" admits everyone. Note that "*" does _not_ admit dogs.'


def list_emphasis(text):
    return [plain_text(span.text) for span in iter_nested_spans(text) if span.kind in {"strong", "emphasis"}]


@BOTH_SYNTAXES
@pytest.mark.parametrize("sign", ["*", "_", "**"])
@pytest.mark.parametrize("quotes", ['""', "''", "«»", "()", "「」", "„“"])
def test_a_sign_in_quotes_stays_literal_beside_emphasis(quotes, sign, is_markdown):
    value = sign.join(quotes)
    translation = f"Значення {value} впускає всіх. Зауважте, що {value} _не_ впускає собак."

    shown = read_translation(translation, WILDCARD.replace("*", sign), is_markdown=is_markdown)

    assert plain_text(shown) == translation.replace("_не_", "не")
    assert list_emphasis(shown) == ["не"]


@pytest.mark.parametrize(
    ("english", "translation"),
    [
        ("It matches *prod* or *stage*.", "Відповідає *prod* або *stage*."),
        ("It matches *name*.", "Відповідає *назва*."),
        ("Use * for all verbs or * for all kinds.", "使用*表示所有动词或*表示所有类型。"),
        ("Use * for all.", "*는 전부이고 *만 쓰거나*를 생략한다."),
        ("A **prefix** such as foo* or *bar.", "前缀，例如foo*或*bar。"),
        ("Names _never_ start with _ or end with _.", "이름은 _로 시작하거나_로 끝나지 않는다."),
        ("It is **not** __init__.", "__init__이 아니다."),
        ("# of nodes", "# 노드 수"),
        (r"The pattern ^a\*b, or \d.", r"Шаблон a\*b."),
    ],
)
def test_signs_that_are_literal_in_english_stay_literal(english, translation):
    assert plain_text(read_translation(translation, english)) == translation


@BOTH_SYNTAXES
@pytest.mark.parametrize(
    ("english", "translation", "emphasis"),
    [
        (
            "**Warning:** it deletes all. It **cannot be undone.** For tests *only*.",
            "**警告：**Archiveを削除します。この操作は**元に戻せません。**テスト*専用*です。",
            ["警告：", "元に戻せません。", "専用"],
        ),
        ("**Note:** a. **Important:** b.", "**注意：**`power`优先。**重要：**Lamp需要重启。", ["注意：", "重要："]),
        ("**Note:** a Lamp.", "**참고:**Lamp이다.", ["참고:"]),
        ("__Note:__ a Lamp.", "__注意：__Lampです。", ["注意："]),
        ("A Pod **must** be a Lamp.", "Pod**必须是**Lamp。", ["必须是"]),
        ("Use * for all, *not* some.", "使用*表示全部，*不是*部分。", ["不是"]),
        ("Use * for all; * is **not** a regex.", "使用*表示全部而*也**不是**正则。", ["不是"]),
        ("**Do _not_ set it.**", "**Її _не_ задають.**", ["Її не задають.", "не"]),
        ("Set **`<name>` here**.", "**`<name>`을 여기에** 설정한다.", ["<name>을 여기에"]),
    ],
)
def test_emphasis_lands_on_the_words_between_its_marks(english, translation, emphasis, is_markdown):
    assert list_emphasis(read_translation(translation, english, is_markdown=is_markdown)) == emphasis


def test_an_escape_of_the_english_is_one_in_the_translation():
    shown = read_translation(r"Лише \* (5 $).", r"Only \* (5 dollars).")

    assert plain_text(shown) == "Лише * (5 $)."


@BOTH_SYNTAXES
@pytest.mark.parametrize(
    ("before", "url", "after"),
    [
        ("자세한 내용은 ", "https://ko.wikipedia.org/wiki/루멘", " 문서를 참고한다."),
        ("문서(", "https://ko.wikipedia.org/wiki/루멘_(단위)", ")를 참고한다."),
        ("", "https://ko.wikipedia.org/wiki/Lumen_(단위)", " 참고"),
        ("정보: ", "https://example.com/ko/docs/light#색-온도", ""),
        ("Див. ", "https://uk.wikipedia.org/wiki/Люмен_(одиниця)", "."),
        ("Див. «", "https://example.com/docs/вступ", "», далі."),
        ("Siehe ", "https://münchen.example/Müller.html", ", dort."),
        ("देखें ", "https://hi.wikipedia.org/wiki/प्रकाश", "।"),
        ("详见 ", "https://zh.wikipedia.org/wiki/流明", "。"),
        ("详见 ", "https://example.com/docs/入门", " 。"),
        ("", "https://ja.wikipedia.org/wiki/ルーメン", "を参照してください。"),
        ("", "https://example.com/cron", "を参照"),
        ("", "https://example.com/cron", "(영문)을 참고한다."),
        ("", "https://example.com/other/", "를 참고한다."),
        ("", "https://example.com/ko/docs/", "입니다."),
        ("访问", "https://example.com/zh-cn/docs/", "了解详情。"),
        ("Це ", "https://example.com/docs/light", "-сторінка."),
        ("<", "https://zh.wikipedia.org/wiki/Pod网络", ">了解详情。"),
    ],
)
def test_a_url_keeps_its_letters_and_leaves_the_next_word(before, url, after, is_markdown):
    english = "Posts to https://example.com/docs/ or https://example.com/docs/light."

    shown = read_translation(before + url + after, english, is_markdown=is_markdown)

    assert list_urls(shown) == [url]
    assert plain_text(shown) == before.strip("<") + url + after.strip(">")


@pytest.mark.parametrize(
    ("text", "summary"),
    [
        ("See [part 1. Lids](https://a.io/b) first. Then boil.", "See [part 1. Lids](https://a.io/b) first."),
        ("Run <code>a. B</code> first. Then boil.", "Run <code>a. B</code> first."),
        ("<i>Stop. Wait</i> first. Then boil.", "<i>Stop. Wait</i> first."),
        ("<div>Wait first. Then boil.</div>", "Wait first."),
        ("It matches *prod*. So does *stage*.", "It matches *prod*. So does *stage*."),
    ],
)
def test_a_summary_ends_where_both_parts_read_as_in_the_whole(text, summary):
    assert split_summary(text)[0] == summary
