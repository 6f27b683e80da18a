"""Read numbers that are written in words or with a multiplier: "three", 三, 5万, "2 million".

The languages here have different scripts, so a text can be read without knowing its language.
"""

import re
from collections import Counter
from decimal import Decimal

_SMALL = (
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve",
    "thirteen", "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen",
)  # fmt: skip
_TENS = ("twenty", "thirty", "forty", "fifty", "sixty", "seventy", "eighty", "ninety")
_WORDS_THAT_IMPLY_NUMBERS = {
    "positive": 0, "negative": 0, "nonzero": 0, "a": 1, "an": 1, "first": 1, "single": 1, "once": 1, "second": 2,
    "twice": 2, "both": 2, "double": 2, "binary": 2, "third": 3, "triple": 3, "fourth": 4, "fifth": 5, "octal": 8,
    "decimal": 10, "hexadecimal": 16, "hex": 16, "hundred": 100, "thousand": 1000,
}  # fmt: skip
_MONTHS = (
    "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November",
    "December",
)  # fmt: skip
"""Chinese, Japanese and Korean number their months."""

_INFLECTED = {
    0: r"нул(?:ь|я|ю|ем|і)",
    1: r"один|одн(?:а|е|у|ого|ому|им|ієї|ією|ій)|한|하나\w*",
    2: r"дв[аі]|дво[хм]а?|두|둘",
    3: r"три|трь?[ео][хм]а?|тричі|세|셋",
    4: r"чотир(?:и|ьо[хм]|ма)|네|넷",
    5: r"п.?ят[ьи](?:о[хм]а?)?|다섯",
    6: r"шість|шести|여섯",
    7: r"сім|семи|일곱",
    8: r"вісім|восьми|여덟",
    9: r"дев.?ят[ьи]|아홉",
    10: r"десят[ьи]|열(?= [개번])",
}
"""Ukrainian and Korean."""
_INFLECTED_GROUPS = "|".join(f"(?P<n{value}>{pattern})" for value, pattern in _INFLECTED.items())
_INFLECTED_WORD = re.compile(rf"\b(?:{_INFLECTED_GROUPS})\b")
"""Matches `три` or `셋` in a group that is named after the value: `n3`."""

_HAN_DIGITS = dict(zip("零〇一二两兩三四五六七八九", "0012223456789", strict=True))
_MULTIPLIERS = {
    "十": 10, "십": 10, "百": 100, "백": 100, "千": 1000, "천": 1000,
    "万": 10**4, "萬": 10**4, "만": 10**4, "亿": 10**8, "億": 10**8, "억": 10**8,
}  # fmt: skip
_MYRIAD = 10**4
MULTIPLIER = f"[{''.join(_MULTIPLIERS)}]"
"""A pattern for an East Asian multiplier."""
_HAN_UP_TO_TEN = "".join(_HAN_DIGITS) + "十"
_NOT_AFTER_DIGIT = "(?<![0-9])(?<![0-9] )"
_HAN_NUMERAL = re.compile(f"{_NOT_AFTER_DIGIT}[{_HAN_UP_TO_TEN}][{_HAN_UP_TO_TEN}百千万萬亿億]*")
"""Matches `一万五千`, but not the multiplier of `5万`."""
_NUMERAL_PART = re.compile(rf"[0-9]+(?:\.[0-9]+)?|{MULTIPLIER}")

_SCALES = {
    "thousand": 10**3, "million": 10**6, "billion": 10**9,
    "тис": 10**3, "мільйон": 10**6, "млн": 10**6, "мільярд": 10**9, "млрд": 10**9,
}  # fmt: skip
_SCALE = re.compile(rf"[ \u00a0]({'|'.join(_SCALES)})")


def _spell_numbers_below_100() -> dict[str, int]:
    values = {word: value for value, word in enumerate(_SMALL)}
    for tens, tens_word in enumerate(_TENS, 2):
        values[tens_word] = 10 * tens
        for ones in range(1, 10):
            values[f"{tens_word}-{_SMALL[ones]}"] = 10 * tens + ones
    return values


_ENGLISH_NUMBERS = _spell_numbers_below_100()
_ENGLISH_WORD = re.compile(rf"[a-z]+(?:(?<=ty)-(?:{'|'.join(_SMALL[1:10])})\b)?")
"""Any word, or a compound such as `twenty-one`."""


def count_number_words(text: str, *, may_be_english: bool) -> Counter[str]:
    """Count the numbers that a text spells out, by their digits.

    Args:
        text: Prose in any language.
        may_be_english: Whether to look for English words too. In Polish, "ten" is no number.
    """
    lower = text.lower()
    numbers: Counter[str] = Counter()
    if may_be_english:
        numbers.update(str(_ENGLISH_NUMBERS[word]) for word in _ENGLISH_WORD.findall(lower) if word in _ENGLISH_NUMBERS)
    if not text.isascii():
        numbers.update((match.lastgroup or "").removeprefix("n") for match in _INFLECTED_WORD.finditer(lower))
        numbers.update(map(read_numeral, _HAN_NUMERAL.findall(text)))
    return numbers


def find_implied_numbers(english: str) -> set[str]:
    """Return the numbers that another language may write in digits: `{"2"}` for "retries twice"."""
    words = set(re.findall("[a-z]+", english.lower()))
    numbers = {str(value) for word, value in _WORDS_THAT_IMPLY_NUMBERS.items() if word in words}
    return numbers | {str(number) for number, month in enumerate(_MONTHS, 1) if month in english}


def read_numeral(numeral: str) -> str:
    """Return the digits of an East Asian numeral: `15000` for 1万5千, 1.5만 and 一万五千."""
    digits = "".join(_HAN_DIGITS.get(sign, sign) for sign in numeral.replace(",", ""))
    # These numerals count in groups of 10,000. `group` is the unfinished one, and `pending` awaits its multiplier.
    total = group = pending = Decimal(0)
    for part in _NUMERAL_PART.findall(digits):
        multiplier = _MULTIPLIERS.get(part)
        if multiplier is None:
            pending = Decimal(part)
        elif multiplier < _MYRIAD:
            group += (pending or 1) * multiplier  # 十 alone is 10.
            pending = Decimal(0)
        else:
            total += (group + pending) * multiplier
            group = pending = Decimal(0)
    return format_decimal(total + group + pending)


def find_scale_after(text: str, position: int) -> int:
    """Return the value of a word such as "million" that follows a number, or 1."""
    word = _SCALE.match(text, position)
    return _SCALES[word[1]] if word else 1


def format_decimal(value: Decimal) -> str:
    """Return a number without an exponent or trailing zeros."""
    return f"{value.normalize():f}"
