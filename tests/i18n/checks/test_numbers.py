"""A replaced number is an error only if no other notation or unit explains it."""

import pytest
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.meaning.numbers import check_numbers
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.po.entries import PoEntry


def list_severities(locale, source, text):
    pair = Pair(PoEntry(msgid=source, msgstr=text))
    return [hit.severity for hit in check_numbers(pair, CheckContext(locale=locale))]


@pytest.mark.parametrize(
    ("locale", "source", "text"),
    [
        ("ko", "Ends on 2027-06-30.", "2027년 6월 30일에 끝난다."),
        ("ja", "Ends on 2027/01/05.", "2027年1月5日に終了します。"),
        ("uk", "Runs at 02:00 UTC.", "Працює о 2:00 UTC."),
        ("de", "Runs at 9:15.", "Läuft um 09:15."),
        ("uk", "Between 0.0 and 1.0.", "Від 0 до 1."),
        ("de", "Waits 2.50 seconds.", "Wartet 2,5 Sekunden."),
        ("de", "Since release 1.30.", "Seit Version 1.3."),
        ("ko", "Kept for 12 months.", "1년 동안 보관된다."),
        ("ko", "Kept for 2 years.", "24개월 동안 보관된다."),
        ("uk", "Kept for 18 Months.", "Зберігається 1,5 року."),
        ("uk", "Kept for 12 calendar months.", "Зберігається 1 рік."),
        ("uk", "Kept for 6 to 36 months.", "Зберігається від 0,5 до 3 років."),
        ("uk", "Kept for 365 days.", "Зберігається 1 рік."),
        ("uk", "Kept for 1 year.", "Зберігається 365 діб."),
        ("de", "Kept for 90 days.", "Bleibt 3 Monate."),
        ("de", "Kept for 4 weeks.", "Bleibt 1 Monat."),
        ("ko", "Billed every 3 months.", "1분기마다 청구된다."),
        ("uk", "Runs at 11:30 PM.", "Працює о 23:30."),
        ("uk", "Runs at 12:15 a.m.", "Працює о 00:15."),
        ("de", "Runs at 3 PM on Monday.", "Läuft um 15:00 am Montag."),
        ("de", "Runs at 12 AM.", "Läuft um 24 Uhr."),
        ("de", "Runs from 9 AM to 5 PM.", "Läuft von 9 bis 17 Uhr."),
        ("fr", "Runs from 9 to 11pm.", "Tourne de 21h à 23h."),
        ("de", "Runs at 1, 3 or 5 pm.", "Läuft um 13, 15 oder 17 Uhr."),
        ("ru", "Kept for 12 months.", "Хранится 1 год."),
        ("uk", "Waits 120 minutes.", "Чекає 2 год."),
        ("ko", "Runs at 14:30.", "오후 2시 30분에 실행된다."),
        ("en", "午後3時30分に実行します。", "Runs at 15:30."),
    ],
)
def test_a_number_that_may_be_restated_is_a_warning(locale, source, text):
    assert list_severities(locale, source, text) == ["warning"]


@pytest.mark.parametrize(
    ("locale", "source", "text"),
    [
        ("ko", "Ends on 2027-06-30.", "2027년 7월 30일에 끝난다."),
        ("ko", "Ends on 2027-06-30.", "2028년 6월 30일에 끝난다."),
        ("uk", "Up to 10,000 items.", "До 10 елементів."),
        ("uk", "Up to 100 items.", "До 10 елементів."),
        ("uk", "Up to 10Gi.", "До 10.0Mi."),
        ("uk", "Up to 9223372036854775807.", "До 9223372036854775806."),
        ("uk", "Kept for 12 months.", "Зберігається 13 місяців."),
        ("uk", "Kept for 2 years.", "Зберігається 3 роки."),
        ("uk", "Waits 30 seconds, for 12 months.", "Чекає 300 секунд протягом 1 року."),
        ("uk", "Up to 30 retries in 12 months.", "До 300 спроб за 12 місяців."),
        ("uk", "Waits 60 seconds.", "Чекає 61 секунду."),
        ("uk", "Runs at 11:30 PM.", "Працює о 22:30."),
        ("de", "Runs at 3 AM.", "Läuft um 15 Uhr."),
        ("uk", "Runs at 3:30am.", "Працює о 15:30."),
        ("uk", "Sends 50 mails at 11:30 PM.", "Надсилає 62 листи о 23:30."),
        ("uk", "Retries 3 times.", "Повторює 15 разів."),
        ("uk", "Retries 3 times at 02:30.", "Повторює 15 разів о 02:30."),
        ("uk", "Runs at 14:05.", "Працює о 14:17."),
        ("ko", "Expires after 12 hours.", "24시간 후에 만료된다."),
        ("ja", "Expires after 3 hours.", "15時間後に失効します。"),
        ("uk", "Up to 100 requests per month.", "До 400 запитів на місяць."),
        ("uk", "Up to 10 exports a month.", "До 300 експортів на місяць."),
        ("uk", "The month, from 1 to 12.", "Місяць, від 1 до 4."),
        ("uk", "Kept for 3 months.", "Зберігається 12 місяців."),
        ("de", "Kept for 90 days.", "Bleibt 3 Tage."),
        ("uk", "Kept for 90 days.", "Зберігається 3 тижні."),
        ("ko", "Kept for 30d.", "1일 동안 보관된다."),
    ],
)
def test_a_wrong_number_is_an_error_even_beside_a_restated_one(locale, source, text):
    assert list_severities(locale, source, text) == ["error"]
