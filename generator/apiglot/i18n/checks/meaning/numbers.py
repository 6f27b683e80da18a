"""Check that a translation has the numbers, units and versions of its source, in any local notation.

Both texts are read in the same way, so the source may be in any language.

    Source          Translation     Result
    10,000          10.000          none: the same number
    60 seconds      1 Minute        a warning: probably converted
    60 seconds      6 Sekunden      an error
"""

import math
import re
from collections import Counter
from collections.abc import Iterator
from decimal import Decimal
from functools import lru_cache
from itertools import product
from typing import NamedTuple

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.meaning.number_words import (
    MULTIPLIER,
    count_number_words,
    find_implied_numbers,
    find_scale_after,
    format_decimal,
    read_numeral,
)
from apiglot.i18n.checks.meaning.quantities import find_unit_after
from apiglot.i18n.checks.meaning.vocabulary import WORDS
from apiglot.i18n.checks.pair import MaskedText, Pair, to_ascii_digits
from apiglot.text.inline import MASK

_DIGIT = re.compile("[0-9]")
_OUTSIDE_NAME = r"(?<![A-Za-z0-9_])(?<![0-9]\.)"  # not the digits of `IPv4` or `v1.33`
_INSIDE_DURATION = r"(?<=[0-9][hms])"  # before the 30 of `1h30m`
_SPACED_DIGITS = r"[0-9]{1,3}(?>(?:[ \u00a0\u202f'][0-9]{3})+)(?![0-9])"  # `1 000 000`, `1'000`
_PUNCTUATED_DIGITS = r"[0-9]++(?>(?:[.,][0-9]++)*)"  # `15`, `1,000.5`
_MYRIADS = (
    rf" ?{MULTIPLIER}+"  # the 万 of `5万`
    rf"(?: ?[0-9]{{1,4}}{MULTIPLIER}+)*"  # the 2천만 of `1억 2천만`
    r"(?: ?[0-9],?[0-9]{3}(?![0-9])|[0-9]{1,3})?"  # the 5000 of `1万5000`, or the 50 of `1万50`
)
_UNIT = r"%|(?:[KMGTPE]i?B?|ms|us|ns|[smhdkn])(?![A-Za-z])"  # of `5%`, `10Gi` or `30s`
_NUMBER = re.compile(
    f"(?:{_OUTSIDE_NAME}|{_INSIDE_DURATION})"
    f"(?P<digits>{_SPACED_DIGITS}|{_PUNCTUATED_DIGITS})"
    f"(?P<myriads>{_MYRIADS})?(?P<unit>{_UNIT})?"
)
_CERTAIN_MULTIPLIER = re.compile("[万萬亿億억]|[십백천]만")
"""The others may start a word, as in 千字节 (kilobyte), or be a particle, as in 443만 (only 443)."""
_GROUPED = re.compile(r"[1-9][0-9]{0,2}(?:[^0-9][0-9]{3})+")
"""Digits in groups of three: `1,000,000`, `1 000`."""
_JAPANESE_PER_NOUN = r"[^\W\d]{1,8} ?(?:あたり|当たり|ごと|につき|ずつ)"
_KOREAN_PER_NOUN = "[가-힣]{1,4}당"
_ARTICLE = re.compile(f"(?<![0-9.,])1(?= ?(?:つ|{_JAPANESE_PER_NOUN}|{_KOREAN_PER_NOUN}))")
"""A 1 that is grammar, not a quantity: 1つ is "a", and 1 ページあたり and 1페이지당 are "per page"."""
_VERSION = re.compile(r"(?<![A-Za-z0-9_])v\d+(?:\.\d+)*(?:(?:alpha|beta)\d+)?(?![A-Za-z0-9_])")
"""Matches `v1.33` and `v2beta1`."""
_DECIMAL = re.compile(r"[0-9]+(?:\.[0-9]+)?")
_MILLISECONDS = {
    "ms": 1, "millisecond": 1, "s": 1000, "second": 1000, "m": 60_000, "minute": 60_000,
    "h": 3_600_000, "hour": 3_600_000, "d": 86_400_000, "day": 86_400_000, "week": 604_800_000,
    "month": 2_628_000_000, "quarter": 7_884_000_000, "year": 31_536_000_000,
}  # fmt: skip
_INEXACT_UNITS = frozenset({"month", "quarter", "year"})
"""A month is also 4 weeks, or 31 days."""
_CALENDAR_UNIT = re.compile(r"(?:\W(?!(?:per|a|each|every)\b)\w+){0,2}?[ -](month|quarter|year)s?\b")
"""Matches after the 6 of `6 to 18 months` and `6 calendar months`, but not of `6 requests per month`."""
_AFTER_HOUR = re.compile(r"(?:\W{1,3}(?:\w+ )?[0-9]+){0,3}?(?::[0-9]{2}|\s?[APap]\.?[Mm]\b|[時时시](?![間간]))")
"""Matches after the 2 of `2:30`, `2 to 4 p.m.` and `2시`, but not of `2시간` (2 hours)."""
_AM = re.compile(r"(?::[0-9]{2})?\s?(?:AM|A\.M|a\.m)\b|(?::[0-9]{2})?am\b")
"""Matches after the 3 of `3 AM` and `3:30am`, but not of `15:00 am Montag`, which is German."""
_OFTEN_WORDS = frozenset("012")
"""Many languages express these as an article, a dual form, or a word such as "positive"."""


class _Number(NamedTuple):
    digits: str
    """As written, with separators and multipliers."""
    unit: str
    start: int
    end: int
    readings: frozenset[str]
    """The possible values: depending on the language, 1,500 is 1500 or 1.5."""
    parts: tuple[str, ...] = ()
    """The separate numbers that it may also be: `1,2,3` may be a list."""

    def __str__(self) -> str:
        return self.digits + self.unit

    @property
    def values(self) -> list[float]:
        """The readings that are decimal numbers. `1.2.3` has none."""
        return [float(reading) for reading in self.readings if _DECIMAL.fullmatch(reading)]

    def equals(self, other: _Number) -> bool:
        """Compare values, and units if both have one: `30s` may be translated as "30 seconds"."""
        # `10Gi` and `10GiB` have the same unit.
        units = {self.unit.removesuffix("B"), other.unit.removesuffix("B")} - {""}
        return len(units) <= 1 and not self.readings.isdisjoint(other.readings)


class _Side(NamedTuple):
    """The source or the translation, with ASCII digits."""

    text: str
    prose: str
    spelled: Counter[str]
    """The numbers that the text spells out: 3 for "three"."""
    spelled_or_implied: set[str]
    """Also the numbers that other words imply: 2 for "twice"."""


def check_numbers(pair: Pair, context: CheckContext) -> Iterator[Hit]:
    """Report a replaced number as an error, and a missing or added number or version as a warning."""
    source = _read_source(pair.source)
    has_digits = _DIGIT.search(pair.source.prose) or _DIGIT.search(pair.translation.prose)
    if not has_digits and source.spelled.keys() <= _OFTEN_WORDS:
        return
    translation = _read_side(pair.translation, may_be_english=context.language == "en")
    missing = _find_unmatched(source.prose, translation.text, translation.spelled_or_implied - _OFTEN_WORDS)
    added = _find_unmatched(translation.prose, source.text, source.spelled_or_implied)
    certainly_missing = [number for number in missing if number.digits not in _OFTEN_WORDS]
    can_read_number_words = context.language == "en" or context.language in WORDS

    if missing and added:
        what = f"{_join(missing)} became {_join(added)}; use the number that the English has"
        replaced = hit("number-different", added[0].start, added[0].end, what=what)
        is_certain = _is_certainly_replaced(missing, added, source.text, translation.text, context.language)
        yield replaced if is_certain else replaced.as_warning()
    elif added and not pair.implies_count:
        what = f"the English has no {_join(added)}; check the number"
        yield hit("number-different", added[0].start, added[0].end, what=what).as_warning()
    elif certainly_missing:
        yield hit("number-different", what=f"{_join(certainly_missing)} is missing; add it").as_warning()
    elif can_read_number_words:
        yield from _check_number_words(source, translation)
    yield from _check_versions(source.prose, translation.text)


def _read_side(text: MaskedText, *, may_be_english: bool) -> _Side:
    words = count_number_words(text.raw, may_be_english=may_be_english)
    implied = find_implied_numbers(text.raw) if may_be_english else set()
    prose = text.prose if text.prose.isascii() else _ARTICLE.sub(MASK, text.prose)
    return _Side(to_ascii_digits(text.raw), prose, words, implied.union(words))


@lru_cache(maxsize=65536)
def _read_source(text: MaskedText) -> _Side:
    """Read a msgid. The result is shared by all locales."""
    return _read_side(text, may_be_english=True)


def _check_number_words(source: _Side, translation: _Side) -> Iterator[Hit]:
    """Report a number in words that gave way to another. One that is only dropped may have counted a list."""
    in_source, in_translation = _count_numbers(source), _count_numbers(translation)
    lost = source.spelled.keys() - _OFTEN_WORDS - in_translation.keys() - translation.spelled_or_implied
    gained = (in_translation - in_source).keys() - _OFTEN_WORDS
    if lost and gained:
        what = f"{min(lost)}, in words, became {min(gained)}; check the number"
        yield hit("number-different", what=what).as_warning()


def _count_numbers(side: _Side) -> Counter[str]:
    numbers = side.spelled.copy()
    for match in _NUMBER.finditer(side.text):
        numbers.update(_read_number(match).readings)
    return numbers


def _check_versions(source: str, translation: str) -> Iterator[Hit]:
    """Report versions such as `v1.33` that a translation has neither with nor without the `v`."""
    for version in sorted(set(_VERSION.findall(source))):
        digits = re.escape(version.removeprefix("v"))
        if not re.search(rf"(?<![0-9.]){digits}(?![0-9])", translation):
            yield hit("version-missing", version=version)


def _is_certainly_replaced(
    missing: list[_Number], added: list[_Number], source: str, translation: str, language: str
) -> bool:
    """Return whether the added numbers cannot be the missing ones in another notation or unit."""

    def may_restate(original: _Number, translated: _Number) -> bool:
        is_hour = _AFTER_HOUR.match(source, original.end) or _AFTER_HOUR.match(translation, translated.end)
        is_morning = bool(_AM.match(source, original.end) or _AM.match(translation, translated.end))
        if _has_equal_value(original, translated) or (is_hour and _is_same_hour(original, translated, is_morning)):
            return True
        new_unit = translated.unit or find_unit_after(translation.lower(), translated.end, language)
        return _is_converted(original, _read_unit(original, source.lower()), translated, new_unit)

    if len(missing) != len(added):
        return False
    return not all(any(may_restate(original, translated) for original in missing) for translated in added)


def _has_equal_value(original: _Number, translated: _Number) -> bool:
    """Return whether only zeros differ, as in 06 and 6. That is still a warning: 1.30 and 1.3 are two releases."""
    # A number with two readings is left as it is, or 10,000 would equal 10.
    short_forms = [
        number._replace(readings=frozenset(format_decimal(Decimal(reading)) for reading in number.readings))
        for number in (original, translated)
        if len(number.readings) == len(number.values) == 1
    ]
    return len(short_forms) > 1 and short_forms[0].equals(short_forms[1])


def _is_same_hour(original: _Number, translated: _Number, is_morning: bool) -> bool:  # noqa: FBT001
    """Return whether two numbers are one hour on the 12-hour and the 24-hour clock, as 11 and 23 are."""
    hours = (0, 12) if is_morning else range(13)  # 12 AM is 0 or 24 o'clock.
    return any({hour, hour + 12} <= {*original.values, *translated.values} for hour in hours)


def _is_converted(original: _Number, unit: str, translated: _Number, new_unit: str) -> bool:
    """Return whether a number could be a duration in another unit, as with 1 minute and 60 seconds."""
    # A unit that was not recognized could be any.
    new_units = _MILLISECONDS.keys() & {new_unit} if new_unit else _MILLISECONDS
    for old, new in product(_MILLISECONDS.keys() & {unit}, new_units):
        tolerance = 1e-9 if old == new or _INEXACT_UNITS.isdisjoint((old, new)) else 0.1
        for value, new_value in product(original.values, translated.values):
            if math.isclose(value * _MILLISECONDS[old], new_value * _MILLISECONDS[new], rel_tol=tolerance):
                return True
    return False


def _read_unit(number: _Number, text: str) -> str:
    """Return the symbol or the English name of a number's unit in lower-case text, or an empty string."""
    for language in ("en",) if text.isascii() else ("en", *WORDS):
        if unit := number.unit or find_unit_after(text, number.end, language):
            return unit
    calendar_unit = _CALENDAR_UNIT.match(text, number.end)
    return calendar_unit[1] if calendar_unit else ""


def _find_numbers(text: str) -> list[_Number]:
    """Return the distinct numbers of a text. A repeated one has the position of its last occurrence."""
    numbers = {}
    for match in _NUMBER.finditer(text):
        number = _read_number(match)
        numbers[str(number), number.readings] = number
    return list(numbers.values())


def _read_number(match: re.Match[str]) -> _Number:
    if match["myriads"]:
        return _read_myriads(match)
    digits, unit = match["digits"], match["unit"] or ""
    readings = {digits.replace(",", ".")}
    if _GROUPED.fullmatch(digits):
        readings.add(re.sub(r"\D", "", digits))
    scale = 1000 if unit in {"k", "K"} else find_scale_after(match.string, match.end())
    if scale > 1:
        readings |= {format_decimal(Decimal(reading) * scale) for reading in readings if _DECIMAL.fullmatch(reading)}
    parts = tuple(digits.split(",")) if "," in digits else ()
    return _Number(digits, unit, *match.span(), frozenset(readings), parts)


def _read_myriads(match: re.Match[str]) -> _Number:
    """Read a number with an East Asian multiplier, such as 5万. If that may be a word, the bare digits count too."""
    numeral = match["digits"] + match["myriads"]
    parts = () if _CERTAIN_MULTIPLIER.search(numeral) else tuple(_DECIMAL.findall(numeral.replace(",", "")))
    return _Number(numeral, match["unit"] or "", *match.span(), frozenset({read_numeral(numeral)}), parts)


def _find_unmatched(prose: str, other_text: str, in_words: set[str]) -> list[_Number]:
    """Return the numbers in some prose that appear nowhere in the other text, not even in code or a name.

    `in_words` are the numbers that the other text has without digits.
    """
    others = _index_by_reading(other_text)
    not_in_digits = [number for number in _find_numbers(prose) if not _is_among(number, others)]
    return [number for number in not_in_digits if number.readings.isdisjoint(in_words)]


def _index_by_reading(text: str) -> dict[str, list[_Number]]:
    """Return the numbers of a text under each value that they can have."""
    # "RFC3339" matches "RFC 3339", "v1.33" matches "1.33", and the range "[0,100]" matches "[0, 100]".
    names_split = re.sub(r"(?<=[A-Za-z_])(?=[0-9])", " ", text)
    commas_split = re.sub(r",(?!000)", ", ", names_split)
    numbers: dict[str, list[_Number]] = {}
    for number in _find_numbers(names_split) + _find_numbers(commas_split):
        # 443만 can be "only 443", so its bare digits are indexed too. A list such as 1,2,3 has been split above.
        readings = number.readings
        if re.search(MULTIPLIER, number.digits):
            readings = readings.union(number.parts)
        for reading in readings:
            numbers.setdefault(reading, []).append(number._replace(readings=readings))
    return numbers


def _is_among(number: _Number, others: dict[str, list[_Number]]) -> bool:
    """Return whether the other text has a number, or else each of its parts, such as the 1 and the 2 of `1,2`."""
    for reading in number.readings:
        if any(map(number.equals, others.get(reading, ()))):
            return True
    return bool(number.parts) and all(part in others for part in number.parts)


def _join(numbers: list[_Number]) -> str:
    return ", ".join(map(str, numbers))
