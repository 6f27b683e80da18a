"""Check that a translation has the numbers, units and versions of the English, in any local notation."""

from __future__ import annotations

import math
import re
import unicodedata
from collections.abc import Iterator
from typing import NamedTuple

from apiglot.i18n.checks.finding import Context, Hit, hit
from apiglot.i18n.checks.pair import Pair
from apiglot.i18n.checks.vocabulary import NUMBER_WORDS

_DIGIT = re.compile(r"\d")
_NUMBER = re.compile(
    # Digits in a name (IPv4, v1beta1) are not a number, but the second part of 1h30m is.
    r"(?:(?<![A-Za-z0-9_])(?<![0-9]\.)|(?<=[0-9][hms]))"
    r"(?P<digits>[0-9]{1,3}(?:[ \u00a0\u202f'][0-9]{3})++(?![0-9])|[0-9]++(?:[.,][0-9]++)*+)"
    r"(?P<unit>%|(?:[KMGTPE]i?B?|ms|us|ns|[smhdkn])(?![A-Za-z]))?"
)
_GROUPED = re.compile(r"[1-9][0-9]{0,2}(?:[^0-9][0-9]{3})+")
_VERSION = re.compile(r"(?<![A-Za-z0-9_])v\d+(?:\.\d+)*(?:(?:alpha|beta)\d+)?(?![A-Za-z0-9_])")
_MYRIAD = re.compile(r" ?[十百千万萬亿億십백천만억]")
_DECIMAL = re.compile(r"[0-9]+(?:\.[0-9]+)?")
_TIME_UNIT = re.compile(r"[ -](millisecond|second|minute|hour|day|week)s?\b")
_MILLISECONDS = {
    "ms": 1, "millisecond": 1, "s": 1000, "second": 1000, "m": 60_000, "minute": 60_000,
    "h": 3_600_000, "hour": 3_600_000, "d": 86_400_000, "day": 86_400_000, "week": 604_800_000,
}  # fmt: skip
_SEPARATORS = str.maketrans("\u066b\u066c", ".,")
_OFTEN_WORDS = frozenset("012")
"""Many languages express these as an article, a dual form, or a word such as "positive"."""
_SMALL = (
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
    "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
)  # fmt: skip
_TENS = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
_NUMBER_WORDS = {
    **{word: value for value, word in enumerate(_SMALL)},
    **{word: 10 * tens for tens, word in enumerate(_TENS, 2)},
    **{f"{word}-{_SMALL[ones]}": 10 * tens + ones for tens, word in enumerate(_TENS, 2) for ones in range(1, 10)},
    "positive": 0, "negative": 0, "nonzero": 0, "a": 1, "an": 1, "first": 1, "single": 1, "once": 1, "second": 2,
    "twice": 2, "both": 2, "double": 2, "binary": 2, "third": 3, "triple": 3, "fourth": 4, "fifth": 5, "octal": 8,
    "decimal": 10, "hexadecimal": 16, "hex": 16, "hundred": 100, "thousand": 1000,
}  # fmt: skip


class _Number(NamedTuple):
    digits: str
    unit: str
    span: tuple[int, int]

    def __str__(self) -> str:
        return self.digits + self.unit

    @property
    def readings(self) -> set[str]:
        """The possible values: depending on the language, 1,500 is 1500 or 1.5."""
        grouped = {re.sub(r"\D", "", self.digits)} if _GROUPED.fullmatch(self.digits) else set()
        return {self.digits.replace(",", "."), *grouped}

    def equals(self, other: _Number) -> bool:
        """Compare values, and units if both have one: `30s` may be translated as "30 seconds"."""
        units = {self.unit.removesuffix("B"), other.unit.removesuffix("B")} - {""}
        return len(units) <= 1 and not self.readings.isdisjoint(other.readings)


def check_numbers(pair: Pair, context: Context) -> Iterator[Hit]:
    """Report a replaced number as an error, and a missing or added number or version as a warning."""
    if not _DIGIT.search(pair.english.prose) and not _DIGIT.search(pair.translation.prose):
        return
    msgid, msgstr = pair.entry.msgid, _to_ascii_digits(pair.entry.msgstr)
    missing = _find_unmatched(pair.english.prose, msgstr)
    added = _find_unmatched(_to_ascii_digits(pair.translation.prose), msgid)
    words = re.findall(r"[a-z]+-[a-z]+", msgid.lower()) + re.findall(r"[a-z]+", msgid.lower()) if added else []
    spelled = {str(_NUMBER_WORDS[word]) for word in words if word in _NUMBER_WORDS}
    added = [number for number in added if number.digits not in spelled]
    if missing and added:
        what = f"{_join(missing)} became {_join(added)}; use the number that the English has"
        replaced = hit("number-different", *added[0].span, what=what)
        is_certain = len(missing) == len(added) and not any(_MYRIAD.match(msgstr, each.span[1]) for each in added)
        is_certain = is_certain and not all(any(_is_converted(old, new, msgid) for old in missing) for new in added)
        yield replaced if is_certain else replaced.as_warning()
    elif added and not pair.implies_count:
        what = f"the English has no {_join(added)}; check the number"
        yield hit("number-different", *added[0].span, what=what).as_warning()
    elif missing := [number for number in missing if not _may_be_spelled(number, pair, context.language)]:
        yield hit("number-different", what=f"{_join(missing)} is missing; add it").as_warning()
    for version in sorted(set(_VERSION.findall(pair.english.prose))):
        if not re.search(rf"(?<![0-9.]){re.escape(version[1:])}(?![0-9])", msgstr):
            yield hit("version-missing", version=version)


def _may_be_spelled(number: _Number, pair: Pair, language: str) -> bool:
    """Return whether a translation may have a number in words."""
    word = NUMBER_WORDS.get(language, {}).get(number.digits)
    return number.digits in _OFTEN_WORDS or bool(word and re.search(rf"\b(?:{word})\b", pair.translation.lower))


def _is_converted(english: _Number, translated: _Number, msgid: str) -> bool:
    """Return whether a number could be the same duration in another unit, as with 60 seconds and 1 minute."""
    word = _TIME_UNIT.match(msgid, english.span[1])
    unit = english.unit or (word[1] if word else "")
    if unit not in _MILLISECONDS:
        return False
    factors = [_MILLISECONDS.get(translated.unit, 0)] if translated.unit else _MILLISECONDS.values()
    old, new = (
        [float(each) for each in number.readings if _DECIMAL.fullmatch(each)] for number in (english, translated)
    )
    return any(math.isclose(a * _MILLISECONDS[unit], b * factor) for a in old for b in new for factor in factors)


def _to_ascii_digits(text: str) -> str:
    return _DIGIT.sub(lambda match: str(unicodedata.digit(match[0])), text).translate(_SEPARATORS)


def _find_numbers(text: str) -> list[_Number]:
    return list({m[0]: _Number(m["digits"], m["unit"] or "", m.span()) for m in _NUMBER.finditer(text)}.values())


def _find_unmatched(prose: str, other_text: str) -> list[_Number]:
    """Return the numbers in some prose that appear nowhere in the other text, not even in code or a name."""
    # "RFC3339" matches "RFC 3339", "v1.33" matches "1.33", and the range "[0,100]" matches "[0, 100]".
    other_text = re.sub(r"(?<=[A-Za-z_])(?=[0-9])", " ", other_text)
    others: dict[str, list[_Number]] = {}
    for other in _find_numbers(other_text) + _find_numbers(re.sub(r",(?!000)", ", ", other_text)):
        for reading in other.readings:
            others.setdefault(reading, []).append(other)
    return [
        number
        for number in _find_numbers(prose)
        if not any(number.equals(other) for reading in number.readings for other in others.get(reading, ()))
        and not ("," in number.digits and all(part in others for part in number.digits.split(",")))
    ]


def _join(numbers: list[_Number]) -> str:
    return ", ".join(map(str, numbers))
