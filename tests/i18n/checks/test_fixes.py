import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.formatting import apply_safe_fixes
from apiglot.i18n.po.entries import PoEntry
from hypothesis import example, given, settings
from hypothesis import strategies as st

from tests.i18n.checks.examples import EXAMPLES, GOOD, entry_findings


@pytest.mark.parametrize(
    ("english", "before", "after"),
    [
        ("The name of the object.", "Ім'я об’єкта.", "Імʼя обʼєкта."),
        ("An object `a'b` and a name.", "Об`єкт `a'b` та ім`я.", "Обʼєкт `a'b` та імʼя."),
        ("The client.", "Клiєнт.", "Клієнт."),
        ("Pods and volumes.", "Поди i томи.", "Поди і томи."),
        ("The kubectl plugin.", "Втулок kubесtl.", "Втулок kubectl."),
        ("The image.", "О́браз.", "Образ."),
        ("Time of creation.", " Час  створення ", "Час створення."),
        ("The size of `spec`.", "Розмір `spec`", "Розмір `spec`."),
        ("The image.", "Образ.\n", "Образ."),
        ("The image.\n", "\nОбраз.", "Образ.\n"),
        ("See https://example.com/об'єкт for it.", "Див. https://example.com/об'єкт.", "Див. https://example.com/об'єкт."),
    ],
)  # fmt: skip
def test_what_is_certain_is_mended_in_ukrainian(english: str, before: str, after: str):
    assert after == apply_safe_fixes(PoEntry(msgid=english, msgstr=before), "uk").msgstr


@pytest.mark.parametrize(
    ("english", "before", "after"),
    [
        ("Time of creation.", "생성\u200b 시간 ", "생성 시간."),
        ("The value.", "값이다", "값이다."),
    ],
)
def test_what_is_certain_is_mended_in_korean(english: str, before: str, after: str):
    assert after == apply_safe_fixes(PoEntry(msgid=english, msgstr=before), "ko").msgstr


@pytest.mark.parametrize(
    ("locale", "msgstr", "stop"),
    [
        ("hi", "बल्ब का पावर", ""),
        ("hi", "मान `spec`", ""),
        ("bn", "বাল্বের ওয়াট", ""),
        ("hy", "Լամպի հզորությունը", ""),
        ("am", "የአምፖሉ ኃይል", ""),
        ("ur", "بلب کی طاقت", ""),
        ("th", "กำลังของหลอดไฟ", ""),
        ("ar", "قدرة المصباح", "."),
        ("el", "Η ισχύς", "."),
        ("ko", "전구의 電力", "."),
        ("ja", "電球の電力", "。"),
        ("zh-tw", "燈泡的功率", "。"),
    ],
)
def test_a_full_stop_is_added_only_in_a_script_that_uses_it(locale: str, msgstr: str, stop: str):
    assert msgstr + stop == apply_safe_fixes(PoEntry(msgid="The power.", msgstr=msgstr), locale).msgstr


@pytest.mark.parametrize(("locale", "msgstr"), [("th", "กำลังของหลอดไฟ"), ("am", "የአምፖሉ ኃይል።")])
def test_the_sentence_ending_of_a_script_needs_no_fix(locale: str, msgstr: str):
    context = CheckContext(locale=locale, house_style=True)

    assert not list(entry_findings(PoEntry(msgid="The power of the bulb.", msgstr=msgstr), context))


@pytest.mark.parametrize(
    ("english", "msgstr"),
    [
        ("Of a Pod.", "Для Podа."),
        ("The level i of it.", "Рівень i його."),
        ("A list: a, b.", "Список:"),
        ("Values etc.", "Значення тощо"),
        ("", "Ім'я" * 0),
    ],
)
def test_what_is_not_certain_stays(english: str, msgstr: str):
    entry = PoEntry(msgid=english, msgstr=msgstr)

    assert entry is apply_safe_fixes(entry, "uk")


def test_an_apostrophe_is_mended_in_a_fuzzy_translation_too_and_stays_fuzzy():
    assert PoEntry(msgid="Name", msgstr="Імʼя", flags=("fuzzy",)) == apply_safe_fixes(
        PoEntry(msgid="Name", msgstr="Ім'я", flags=("fuzzy",)), "uk"
    )


def test_an_apostrophe_is_nobodys_business_in_another_language():
    entry = PoEntry(msgid="Name", msgstr="Ім'я")

    assert entry is apply_safe_fixes(entry, "be")


def test_a_mend_takes_its_finding_away():
    context = CheckContext(locale="uk", house_style=True)
    entry = PoEntry(msgid="The name of the object.", msgstr="Ім'я обєкта  з Oдеси ")

    before = {finding.check for finding in entry_findings(entry, context)}
    after = {finding.check for finding in entry_findings(apply_safe_fixes(entry, "uk"), context)}

    assert {"apostrophe-wrong", "script-mixed", "space-stray", "punctuation-different"} == before
    assert set() == after


def test_a_good_translation_is_not_touched():
    entries = [(example.entry(example.good), example.locale) for example in EXAMPLES]
    entries += [(PoEntry(msgid=english, msgstr=msgstr), locale) for locale, english, msgstr in GOOD]

    assert [] == [entry.msgstr for entry, locale in entries if apply_safe_fixes(entry, locale) is not entry]


@example("'`  а`а'", "Names.")
@given(st.text(alphabet="абіїo'`’ \u00a0.Podiс-", max_size=30), st.sampled_from(["Names.", "A `b` i"]))
@settings(deadline=None)
def test_mending_twice_changes_nothing(msgstr: str, english: str):
    once = apply_safe_fixes(PoEntry(msgid=english, msgstr=msgstr), "uk")

    assert once == apply_safe_fixes(once, "uk")
