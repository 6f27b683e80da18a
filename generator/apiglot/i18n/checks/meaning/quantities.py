"""Check that quantities keep their units and comparisons. `numbers.py` checks the digits.

Only a contradiction is reported: the English has one unit or comparison, and the translation has another instead.

So "in seconds" translated as "in Minuten" is reported, and so is `<= 900` translated as `< 900`.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from babel import Locale, UnknownLocaleError
from babel.units import format_unit

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.meaning.sentences import AlignedSentences, SentenceRange
from apiglot.i18n.checks.meaning.vocabulary import COMPARISONS, ComparisonWords

_UNITS = (
    *(f"duration-{name}" for name in ("nanosecond", "microsecond", "millisecond", "second", "minute", "hour")),
    *(f"duration-{name}" for name in ("day", "week", "month", "year")),
    *(f"digital-{name}" for name in ("bit", "byte", "kilobyte", "megabyte", "gigabyte")),
)
"""Their names in every language come from the Unicode CLDR."""
_SYMBOLS = {"ns": "nanosecond", "ms": "millisecond", "s": "second", "m": "minute", "h": "hour", "d": "day"}
_SYMBOL = re.compile(rf"(?<=[0-9])(?:{'|'.join(_SYMBOLS)})(?![a-z])")
"""The unit of `30s` or `100ms`."""
_SHORT_UNITS = {"мс": "millisecond", "с": "second", "хв": "minute", "год": "hour"}
"""The Ukrainian abbreviations."""
_SHORT_UNIT = re.compile(rf"(?:{'|'.join(_SHORT_UNITS)})\b")
_ENGLISH_UNIT_NAMES = "|".join(unit.partition("-")[2] for unit in _UNITS)
_ENGLISH_UNIT = re.compile(rf"\b(?<!the )(?!seconds is )({_ENGLISH_UNIT_NAMES})s?\b")
"""The unit in `5 seconds`, but not the ordinal in `the second blade` or the field in `seconds is the delay`."""
_NUMBER_BEFORE = re.compile(r"([0-9]+)\W?\Z")
_HAN_OR_KANA = re.compile("[\u3040-\u30ff\u3400-\u9fff]")
_ALSO_IN_OTHER_WORDS = frozenset({"分", "時間", "日", "天", "周", "週", "月", "年", "位"})
"""分 (minute) also ends 部分 (part), so these have to follow a number or be called a unit."""
_HANGUL = re.compile("[가-힣]")
_MIN_STEM = 5

_SIGN = re.compile(
    r"(?<![-=<>])"  # not the end of an arrow: `a -> 1`
    r"(?:[<>]=|[≤≥]"  # `<= 900`
    r"|[<>](?= ?-?[0-9])"  # before a number: `>0`
    r"|(?<= )[<>](?= ))"  # between spaces: `a < b`, but not `<name>`
)
_ASCII_SIGNS = {"≤": "<=", "≥": ">="}
_NEGATED = {">": "<=", ">=": "<", "<": ">=", "<=": ">"}


def check_quantities(passages: Sequence[AlignedSentences], context: CheckContext) -> Iterator[Hit]:
    """Report units and comparisons that were replaced by others."""
    for english, translation, _ in passages:
        yield from _check_units(english, translation, context.language)
        yield from _check_comparisons(english, translation, context.language)


def _check_units(english: SentenceRange, translation: SentenceRange, language: str) -> Iterator[Hit]:
    english_units = Counter(_ENGLISH_UNIT.findall(english.lower)) + _count_symbols(english)
    if not english_units:
        return
    # The group of each match is named after its unit.
    matches = list(_compile_units(language).finditer(translation.lower))
    translated_units = Counter(match.lastgroup or "" for match in matches) + _count_symbols(translation)
    missing = list(english_units - translated_units)
    if not missing:
        return
    added = translated_units - english_units
    for match in matches:
        number = _NUMBER_BEFORE.search(translation.lower, 0, match.start())
        # 60 seconds may have become 1 minute, which `number-different` reports.
        is_converted = number and number[1] not in re.findall("[0-9]+", english.raw)
        if match.lastgroup in added and not is_converted:
            yield hit("unit-different", *translation.locate(match), wanted=missing[0], found=match[0].strip())
            return


def find_unit_after(text: str, position: int, language: str) -> str:
    """Return the English name of the unit that follows a number in lower-case text, or an empty string."""
    if symbol := _SYMBOL.match(text, position):
        return _SYMBOLS[symbol[0]]
    has_separator = text.startswith((" ", "\u00a0", "-"), position)
    start = position + 1 if has_separator else position
    # Names come first, because год is a year in Russian.
    if unit := _compile_units(language).match(text, start):
        return unit.lastgroup or ""
    short = _SHORT_UNIT.match(text, start)
    return _SHORT_UNITS[short[0]] if short else ""


def _count_symbols(excerpt: SentenceRange) -> Counter[str]:
    return Counter(_SYMBOLS[symbol] for symbol in _SYMBOL.findall(excerpt.raw))


@cache
def _compile_units(language: str) -> re.Pattern[str]:
    """Return a pattern for the names of units in a language, with a group for each unit."""
    try:
        locale = Locale.parse(language)
    except UnknownLocaleError, ValueError:
        # This pattern never matches.
        return re.compile("(?!)")
    groups = []
    for unit in _UNITS:
        # These counts select the different plural forms.
        quantities = [format_unit(count, unit, "long", locale=locale) for count in (1, 2, 5)]
        names = {quantity.lower().strip("125 \u00a0") for quantity in quantities}
        if language == "zh":
            # Prose prefers 秒 to 秒钟, and has Traditional forms too.
            names |= {format_unit(1, unit, "short", locale=code).strip("1 ") for code in ("zh", "zh_Hant")}
            names = {name for name in names if not name.isascii()}
        _, _, english_name = unit.partition("-")
        # In reverse order, a name comes before a shorter one that it starts with: 秒钟 before 秒.
        alternatives = "|".join(_match_inflected(name) for name in sorted(names, reverse=True))
        groups.append(f"(?P<{english_name}>{alternatives})")
    return re.compile("|".join(groups))


def _match_inflected(name: str) -> str:
    """Return a pattern for the name of a unit with any short ending, by the rules of its script."""
    if name in _ALSO_IN_OTHER_WORDS:
        after_number = f"(?<=[0-9]) ?{name}"  # 5分
        before_unit_marker = f"(?<![部区自十]){name}(?=[数數）)]|[为為]?[単单單]位)"  # 分単位, 日数, (分); not 部分
        after_unit_marker = f"(?<=[单單]位[为為是]){name}"  # 单位为分: "the unit is minutes"
        return f"{after_number}|{before_unit_marker}|{after_unit_marker}"
    if _HAN_OR_KANA.match(name):
        return f" ?{re.escape(name)}"
    if _HANGUL.match(name):
        # 초 (second) also starts 초과 (excess), so the name has to follow a number or stand alone. 분기 is a quarter.
        return rf"(?<=[0-9]) ?(?!분기){re.escape(name)}|\b{re.escape(name)}(?=(?:에|[을를]|로)?\b)"
    # The last letter of a long name may be an ending: секунда, секундах.
    stem = name[:-1] if len(name) > _MIN_STEM else name
    return rf"(?<![^\W\d]){re.escape(stem)}\w{{0,3}}\b"


class _Comparison(NamedTuple):
    match: re.Match[str]
    relation: str
    """`<`, `<=`, `>` or `>=`."""
    negations: int = 0
    """The number of negations in its passage, which may or may not apply to it."""

    def agrees_with(self, other: _Comparison) -> bool:
        """Return whether both can mean the same, as "must not exceed" and "at most" do."""
        if self.relation == other.relation:
            return True
        return self.negations != other.negations and _NEGATED[self.relation] == other.relation


def _check_comparisons(english: SentenceRange, translation: SentenceRange, language: str) -> Iterator[Hit]:
    """Cancel out the comparisons that agree, and report a contradiction among the rest."""
    in_english = _find_comparisons(english, COMPARISONS["en"])
    if not in_english:
        return
    in_translation = _find_comparisons(translation, COMPARISONS.get(language))
    missing, added = _cancel_agreeing(in_english, in_translation)

    # Without a number, "more than one" may well become "at least two".
    has_number = bool(re.search(r"\b[0-9]|\bzero\b", english.lower))
    for original in missing:
        for translated in added:
            # The first character of a relation is its direction.
            if has_number or original.relation[0] != translated.relation[0]:
                span = translation.locate(translated.match)
                yield hit("comparison-different", *span, wanted=original.match[0], found=translated.match[0])
                return


def _cancel_agreeing(
    in_english: list[_Comparison], in_translation: list[_Comparison]
) -> tuple[list[_Comparison], list[_Comparison]]:
    """Return the comparisons that only the English has, and those that only the translation has."""
    only_english = []
    only_translated = list(in_translation)
    for comparison in in_english:
        counterpart = next((other for other in only_translated if other.agrees_with(comparison)), None)
        if counterpart:
            only_translated.remove(counterpart)
        else:
            only_english.append(comparison)
    return only_english, only_translated


def _find_comparisons(excerpt: SentenceRange, words: ComparisonWords | None) -> list[_Comparison]:
    relations = [(match, _ASCII_SIGNS.get(match[0], match[0])) for match in _SIGN.finditer(excerpt.lower)]
    if words is None:
        return [_Comparison(match, relation) for match, relation in relations]
    relations += [(match, words.relation(match)) for match in words.pattern.finditer(excerpt.lower)]
    if not relations:
        return []
    # The "no" of "no more than" is part of its comparison.
    other_words = words.pattern.sub(" ", excerpt.lower)
    negations = len(words.negation.findall(other_words))
    return [_Comparison(match, relation, negations) for match, relation in relations]
