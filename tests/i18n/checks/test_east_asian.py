"""The checks know Chinese, Japanese and Korean, in the translation and in the source."""

import pytest
from apiglot.i18n.checks.code import check_code, check_markup
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.checks.meaning.number_words import read_numeral
from apiglot.i18n.checks.meaning.numbers import check_numbers
from apiglot.i18n.checks.meaning.placement import check_placement
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.po.entries import PoEntry


def check(locale, english, text, **context):
    findings = check_translation(PoEntry(msgid=english, msgstr=text), CheckContext(locale=locale, **context))
    return [finding.check for finding in findings]


def compare(locale, source, text):
    """Run the checks that need no English, and return each hit's id and severity."""
    pair, context = Pair(PoEntry(msgid=source, msgstr=text)), CheckContext(locale=locale)
    hits = [*check_placement(pair, (), context)]
    for function in (check_numbers, check_code, check_markup):
        hits += function(pair, context)
    return [(each.check, each.severity) for each in hits]


@pytest.mark.parametrize(
    ("numeral", "digits"),
    [
        ("5万", "50000"),
        ("1.5만", "15000"),
        ("1万5,000", "15000"),
        ("1억 2천만", "120000000"),
        ("二十五", "25"),
        ("十", "10"),
        ("一百零八", "108"),
        ("二〇二四", "2024"),
    ],
)
def test_a_numeral_is_read(numeral, digits):
    assert read_numeral(numeral) == digits


@pytest.mark.parametrize(
    ("locale", "english", "text"),
    [
        ("zh", "Up to 50000 items.", "最多5万项。"),
        ("zh", "Up to 50,000 items.", "最多五万项。"),
        ("zh-TW", "Up to 2 million items.", "最多 200 萬項。"),
        ("zh", "Up to 64 kilobytes.", "最多 64 千字节。"),
        ("zh", "Retries 3 times.", "重试三次。"),
        ("zh", "It is -1 if unknown.", "未知时为-1。"),
        ("ja", "Up to 15000 items.", "最大1万5000件です。"),
        ("ja", "Up to 10k items.", "最大1万件です。"),
        ("ja", "From 1,000 to 2.5%.", "１，０００から２．５％です。"),
        ("ja", "Items per page, up to 100.", "1 ページあたりの件数で、最大 100 です。"),
        ("ja", "Ends on April 30, 2026.", "2026年4月30日に終了します。"),
        ("ja", "Has `id: null`.", "`id` は `null` です。"),
        ("ja", "Use <name>.", "<名前>を使います。"),
        ("ja", "See https://example.com/en/a", "詳細 https://example.com/ja/a"),
        ("ja", "See https://en.wikipedia.org/wiki/A", "詳細 https://ja.wikipedia.org/wiki/B"),
        ("ko", "Up to 25000 items.", "최대 2만 5천 개이다."),
        ("ko", "Only port 443.", "포트 443만 쓴다."),
        ("ko", "Has 7 keys.", "키가 일곱 개 있다."),
        ("uk", "Up to 50000 items.", "До 50 тисяч елементів."),
        ("uk", "Retries 3 times.", "Повторює тричі."),
    ],
)
def test_another_notation_is_accepted_in_both_directions(locale, english, text):
    assert compare(locale, english, text) == []
    assert compare("en", text, english) == []


@pytest.mark.parametrize(
    ("locale", "english", "text", "expected", "severity"),
    [
        ("zh", "Up to 50000 items.", "最多50万项。", "number-different", "error"),
        ("zh", "Up to 5 items.", "最多5万项。", "number-different", "error"),
        ("ko", "Up to 50000 items.", "최대 6만 개이다.", "number-different", "error"),
        ("ja", "Up to 30 items.", "最大６０件です。", "number-different", "error"),
        ("ja", "Waits 60 seconds.", "1分待ちます。", "number-different", "warning"),
        ("zh", "Retries three times.", "重试五次。", "number-different", "warning"),
        ("zh", "It is -1.", "其值为1。", "number-different", "warning"),
        ("uk", "Retries three times.", "Повторює чотири рази.", "number-different", "warning"),
        ("ja", "Set `name`.", "`title`を指定します。", "code-different", "error"),
        ("ja", "Has `id: null`.", "`id` は `0` です。", "code-different", "error"),
        ("ja", "Use a name.", "<名前>を使います。", "tag-different", "warning"),
        ("ja", "See https://example.com/en/a", "詳細 https://example.com/ja/b", "link-different", "warning"),
    ],
)
def test_a_difference_is_found_in_both_directions(locale, english, text, expected, severity):
    assert compare(locale, english, text) == [(expected, severity)]
    assert compare("en", text, english) == [(expected, severity)]


MISTAKES = [
    ("zh", "The field is immutable.", "此字段不可变更。", "此字段可以变更。", "negation-missing"),
    ("ja", "The field is immutable.", "変更できません。", "変更できます。", "negation-missing"),
    ("zh", "It must be in that namespace.", "它必须位于该命名空间。", "它不能位于该命名空间。", "negation-added"),
    ("ja", "It must be there.", "そこになければなりません。", "そこにあってはいけません。", "negation-added"),
    ("ko", "It must be there.", "거기에 있어야 한다.", "거기에 있어서는 안 된다.", "negation-added"),
    ("zh", "It has no namespace.", "它没有命名空间。", "它有命名空间。", "negation-missing"),
    ("zh", "If not set, UTC is used.", "默认使用 UTC。", "如果设置，则使用 UTC。", "negation-missing"),
    ("ja", "It is off unless set.", "設定した場合に限り有効です。", "設定すると有効です。", "negation-missing"),
    ("ja", "Must not exceed 90.", "90以下にしてください。", "90を超える値にしてください。", "negation-missing"),
    ("ja", "It cannot be less than 5.", "5以上の値です。", "5の値です。", "negation-missing"),
    ("ko", "Must not be longer than 63.", "63 이하여야 한다.", "63 이상이어야 한다.", "negation-missing"),
    ("zh", "Must not exceed 90.", "最多为 90。", "必须超过 90。", "negation-missing"),
    ("zh", "The maximum must not exceed 90.", "最大值至多为 90。", "最大值必须超过 90。", "negation-missing"),
    ("zh", "The token becomes invalid.", "令牌会失效。", "令牌会生效。", "negation-missing"),
    (
        "ja",
        "If unset, not earlier than noon.",
        "未設定なら正午以降です。",
        "設定すれば正午以降です。",
        "negation-missing",
    ),
    ("ja", "The token becomes invalid.", "トークンは失効します。", "トークンは有効になります。", "negation-missing"),
    ("zh", "The largest size.", "大小的上限。", "大小的下限。", "meaning-reversed"),
    ("ja", "The minimum size.", "最小サイズです。", "最大サイズです。", "meaning-reversed"),
    ("zh", "Must be at least 5.", "不得小于 5。", "最多为 5。", "comparison-different"),
    ("ja", "Rejects values above 5.", "5を超える値は拒否します。", "5未満の値は拒否します。", "comparison-different"),
    ("zh", "Waits 600 seconds.", "等待600秒。", "等待600分钟。", "unit-different"),
    ("ja", "The age in seconds.", "経過時間（秒）です。", "経過時間（分）です。", "unit-different"),
    ("ja", "An alpha field.", "アルファ版のフィールドです。", "ベータ版のフィールドです。", "stage-different"),
    ("ja", "Sorted by name.", "名前のアルファベット順です。", "アルファ版の名前順です。", "stage-different"),
    ("zh", "It must be short.", "必须简短。", "建议简短。", "strength-different"),
    (
        "zh",
        "Must be Gzip or Zstd. Defaults to Zstd.",
        "必须是Gzip或Zstd，默认为Zstd。",
        "必须是Gzip或Zstd，默认为Gzip。",
        "default-different",
    ),
    (
        "ja",
        "Answer content, used in Q&A mode documents.",
        "回答コンテンツです。Q&A モードのドキュメントで使用されます。",
        "Q&A モードのドキュメントの回答コンテンツです。サーバーは毎晩バックアップを作成します。",
        "sentence-added",
    ),
]


@pytest.mark.parametrize(("locale", "english", "right", "wrong", "expected"), MISTAKES)
def test_a_mistake_is_told_from_an_idiom(locale, english, right, wrong, expected):
    assert check(locale, english, right) == []
    assert expected in check(locale, english, wrong)


def test_a_translation_may_name_its_own_field():
    english, text = "Takes priority over `text`.", "`message_id` 优先于 `text`。"

    assert check("zh", english, text, paths={("", english): ("Speech/message_id:1",)}) == []
    assert check("zh", english, text, paths={("", english): ("Speech/voice:1",)}) == ["code-different"]


def test_a_stop_inside_full_width_brackets_ends_the_text():
    assert check("ja", "The mode. (Pick one.)", "モードです。（どちらかを選びます。）") == []


def test_a_list_of_capitalized_values_is_not_english_prose():
    assert (
        check("ko", "The mode: None, Read Only, Read Write.", "모드는 None, Read Only, Read Write 중 하나이다.") == []
    )
