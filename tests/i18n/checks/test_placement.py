"""A number keeps its sign, its unit and its meaning, in any word order."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.po.entries import PoEntry

LIMITS = "The minimum is 2. The maximum is 8."
CYCLE = "Heats for 5 minutes and rests for 30 seconds."


def check(locale, english, text):
    findings = check_translation(PoEntry(msgid=english, msgstr=text), CheckContext(locale=locale))
    return [(finding.check, finding.severity) for finding in findings]


@pytest.mark.parametrize(
    ("locale", "english", "text"),
    [
        ("uk", "Defaults to -1.", "Стандартно 1."),
        ("uk", "Defaults to -1.", "Стандартно — 1."),
        ("ko", "Use -20 for the freezer.", "냉동실에는 20을 사용한다."),
        ("de", "From -5 to 5 degrees.", "Von 5 bis 5 Grad."),
        ("de", "The offset is 40.", "Der Versatz ist -40."),
    ],
)
def test_a_changed_sign_gets_a_warning(locale, english, text):
    assert check(locale, english, text) == [("number-different", "warning")]


@pytest.mark.parametrize(
    ("locale", "english", "text"),
    [
        ("uk", LIMITS, "Мінімум — 8. Максимум — 2."),
        ("uk", LIMITS, "Максимум — 2, а мінімум — 8."),
        ("de", LIMITS, "Das Minimum ist 8. Das Maximum ist 2."),
        ("uk", CYCLE, "Гріє 5 секунд і відпочиває 30 хвилин."),
        ("ko", CYCLE, "30분 동안 가열하고 5초 동안 쉰다."),
        ("ja", CYCLE, "5秒加熱し、30分休止します。"),
        ("uk", "UTF-8 takes 100 bytes. UTF-16 takes 200 bytes.", "В UTF-8 200 байтів. В UTF-16 100 байтів."),
        ("ja", CYCLE, "５秒加熱し、３０分休止します。"),
        ("fa", "Wait 5 seconds, at most 2 minutes.", "۲ ثانیه صبر کنید، حداکثر ۵ دقیقه."),
        ("ko", "At least 3 and at most 9 cups.", "9컵 이상 3컵 이하이다."),
        ("uk", "Adds 4 cups in 15s.", "Додає 15 чашок за 4 секунди."),
        ("ko", "Between 1 and 30 seconds.", "30초에서 1초 사이이다."),
        ("uk", "Between 10 and 90 degrees.", "Від 90 до 10 градусів."),
        ("uk", "Sets `low` to 4 and `high` to 7.", "Задає для `low` 7, а для `high` 4."),
        ("de", "It heats to 80 degrees. It cools to 20 degrees.", "Es heizt auf 20 Grad. Es kühlt auf 80 Grad."),
        ("ko", "Between 10 and 90.", "90 이상 10 이하이다."),
        ("uk", "From 10 to 40, or from 60 to 90.", "Від 10 до 90 або від 60 до 40."),
        ("uk", "An RFC 1123 name of 64 letters.", "Назва за RFC 64 з 1123 літер."),
        ("de", "The code matches ^[a-f]{8}-[a-f]{4}$ exactly.", "Der Code passt genau zu ^[a-f]{4}-[a-f]{8}$."),
        ("de", "The rule is size >= 5 && size < 90.", "Die Regel ist size >= 90 && size < 5."),
        ("uk", "Adds 4 cups in 15s.", "За 4 с додає 15 чашок."),
        ("ja", "At least 30 and at most 50,000 cups.", "30杯以下、5万杯以上です。"),
        ("ko", "At least 30 and at most 50000 cups.", "5만 컵 이상 30컵 이하이다."),
        ("uk", "Between 10 and 2,000 cups.", "Від 2 000 до 10 чашок."),
    ],
)
def test_exchanged_numbers_get_a_warning(locale, english, text):
    assert ("number-misplaced", "warning") in check(locale, english, text)


@pytest.mark.parametrize(
    ("locale", "english", "text"),
    [
        ("uk", "Defaults to -1.", "Стандартно — \u22121."),
        ("uk", "Defaults to -1.", "Стандартно — мінус 1."),
        ("ko", "Use -20 for the freezer.", "냉동실에는 `-20`을 사용한다."),
        ("uk", "Takes 3-6 cups.", "Вміщує від 3 до 6 чашок."),
        ("uk", "Takes from 3 to 6 cups.", "Вміщує 3–6 чашок."),
        ("uk", "Follows RFC-3339.", "Відповідає RFC 3339."),
        ("uk", LIMITS, "Максимум — 8, а мінімум — 2."),
        ("uk", CYCLE, "Відпочиває 30 секунд після 5 хвилин нагрівання."),
        ("ko", CYCLE, "30초 쉬기 전에 5분 동안 가열한다."),
        ("ko", "At least 3 and at most 9 cups.", "9컵 이하, 3컵 이상이다."),
        ("ko", "Use 4 for `low` and 7 for `high`.", "`high`에는 7을, `low`에는 4를 사용한다."),
        ("ko", "Between 10 and 90.", "10 이상 90 이하이다."),
        ("uk", "From 10 to 40, or from 60 to 90.", "Від 60 до 90 або від 10 до 40."),
        ("uk", "An RFC 1123 name of 64 letters.", "Назва з 64 літер за RFC 1123."),
        ("uk", "Holds 2^6 cups, or 3 jugs.", "Вміщує 3 глеки або 2^6 чашок."),
        ("uk", "Adds 4 cups in 15s.", "За 15 с додає 4 чашки."),
        ("ja", "At least 30 and at most 50,000 cups.", "30杯以上、5万杯以下です。"),
        ("uk", "Between 10 and 2,000 cups.", "Від 10 до 2 000 чашок."),
        ("fr", "minKey and maxKey are 64-bit FNV-1a hashes.", "minKey et maxKey sont des hachages FNV-1a de 64 bits."),
        ("ja", "oldText and newText have 16-bit UTF-8.", "oldTextとnewTextはUTF-8の16ビット形式です。"),
        ("ko", "Fills 3 of 9 cups.", "9컵 중 3컵을 채운다."),
        ("de", "Heats for 5 minutes. Rests for 30 seconds.", "Ruht 30 Sekunden lang. Heizt 5 Minuten lang."),
    ],
)
def test_another_notation_or_word_order_gets_no_finding(locale, english, text):
    assert check(locale, english, text) == []
