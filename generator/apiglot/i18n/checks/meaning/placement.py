"""Check that each number keeps its sign and its place. `numbers.py` checks which numbers there are.

A number is identified by its labels: its unit, its bound ("at least", "default"), the name beside it, and its place
in a range or formula. Two numbers are reported only if each has the other's label, so a translation is free to state
them in another order. With the English "Wait 5 seconds, at most 2 minutes":

    The translation says                   Unit of 5    Unit of 2    Result
    "At most 2 minutes, wait 5 seconds"    second       minute       correct
    "Wait 2 seconds, at most 5 minutes"    minute       second       reported
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import combinations
from typing import NamedTuple

from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.checks.hits import Hit, hit
from apiglot.i18n.checks.meaning.number_words import read_numeral
from apiglot.i18n.checks.meaning.quantities import find_unit_after
from apiglot.i18n.checks.meaning.sentences import AlignedSentences, SentenceRange, whole_passage
from apiglot.i18n.checks.meaning.vocabulary import COMPARISONS, MINUS_WORDS, RANGES, WORDS
from apiglot.i18n.checks.pair import Pair

_GROUPED = r"[1-9][0-9]{0,2}(?:[., \u00a0\u202f][0-9]{3})+(?![.,]?[0-9])"
"""Digits in groups of three: `50,000`, `1 000 000`. No digits may follow, so `1.2345` and `1,000.5` do not match."""
_UNGROUPED = r"[0-9]+(?:[.,][0-9]+)*(?: ?[万萬亿億]|[만억])?"
"""Any other digits, with an East Asian multiplier if they have one: `15`, `0,5`, `1.2.3`, `5万`."""
_NOT_INSIDE_WORD = r"(?<![A-Za-z0-9_.,/])"
"""Rules out the digits of `int32`, `v1.2` and the second number of `1/2`."""
_NUMBER = re.compile(rf"{_NOT_INSIDE_WORD}(?:{_GROUPED}|{_UNGROUPED})")
_NAME_WITH_DIGITS = re.compile(r"\b[A-Z]{2,}-[0-9]+", re.ASCII)
"""The digits of UTF-8 and FNV-1a stay with their name, wherever it stands."""

_WHERE_SIGN_CAN_START = r"(?<![^\s(\[=:<>\"'`«“\u3000-\u9fff\uff08\uff0c\uff1a])"
"""At the start of the text, or after a space, an opening mark, an operator or a Chinese or Japanese character.

The double negation, "not after any other character", is what admits the start of the text.
"""
_NEGATIVE = re.compile(rf"{_WHERE_SIGN_CAN_START}[-\u2212\uff0d]([0-9]+)")
"""The digits of a negative number: `-1`, `(-1)`, `为-1`. In `1-5` and `UTF-8`, the dash is no sign."""
_DASH = "[-\u2010-\u2013\u2212\uff0d]"
_ANY_MINUS_WORD = "|".join(("minus", "negative", *MINUS_WORDS.values()))

_DOT_INSIDE_WORD = r"(?<=\S)\.(?=\S)"
_CLAUSE = re.compile(rf"(?:[^.;!?。]|{_DOT_INSIDE_WORD})+")
"""The text up to the end of a sentence or a semicolon. The dots in `1.5` and `spec.name` end nothing."""
_NAME_IN_BACKTICKS = r"(?<=`)[A-Za-z][\w.]*(?=`)"
_CAMEL_CASE_NAME = r"(?<![A-Za-z])[a-z]+(?:[A-Z][a-z]+)+"
_NAME = re.compile(f"{_NAME_IN_BACKTICKS}|{_CAMEL_CASE_NAME}", re.ASCII)
"""The name of a field: `spec.replicas` if it is in backticks, and `maxSurge` even if it is not."""
_NOTATION = re.compile(r"(?:\b[A-Z]{3,} |[<>]=? )?[!-~]+")
"""What a translation copies together with a number: `RFC 1123`, `>= 0`, `2^63-1`, a regular expression.

This is any run of ASCII without spaces, with the acronym or comparison sign before it.
"""
_FORMULA_SIGNS = frozenset(" ^{}[]*+=<>")
_RANGES_IN_SYMBOLS = (f"#(?:{_DASH}| ?[~\uff5e] ?)#", r"# ?<=? ?\w+ ?<=? ?#")
"""Patterns for `1-5`, `1 ~ 5` and `1 <= x < 5`, which any language may use. Each # is a number."""
_MAX_NUMBERS = 40
"""Every two numbers are compared, which is too slow for a table of values."""

_Labels = dict[str, set[str]]
"""The labels of one sort that each number has in a text."""
_Labeller = Callable[[SentenceRange, str], _Labels]
"""Finds the labels of one sort, given a text and its language."""


class _LabelComparison(NamedTuple):
    """The labels of one sort, such as units, in the English and in the translation.

    >>> english = {"5": {"second"}, "2": {"minute"}}
    >>> _LabelComparison(english, translated={"2": {"second"}, "5": {"minute"}}).are_exchanged("2", "5")
    True
    >>> one_wrong_unit = _LabelComparison(english, translated={"5": {"second"}, "2": {"hour"}})
    >>> one_wrong_unit.are_exchanged("2", "5"), one_wrong_unit.is_kept("5"), one_wrong_unit.is_kept("2")
    (False, True, False)
    """

    source: _Labels
    translated: _Labels

    def are_exchanged(self, first: str, second: str) -> bool:
        """Return whether two numbers have different labels, and each has the other's in the translation."""
        first_labels = self.source.get(first)
        second_labels = self.source.get(second)
        if first_labels is None or second_labels is None or first_labels == second_labels:
            return False
        return self.translated.get(second) == first_labels and self.translated.get(first) == second_labels

    def is_kept(self, number: str) -> bool:
        """Return whether a number has the same label in both texts, and no other number has it in the English."""
        labels = self.source.get(number)
        if labels is None or labels != self.translated.get(number):
            return False
        return list(self.source.values()).count(labels) == 1


def check_placement(pair: Pair, passages: Sequence[AlignedSentences], context: CheckContext) -> Iterator[Hit]:
    """Report a lost or added minus sign, and two numbers that changed places."""
    whole = whole_passage(pair)
    english, translation = whole.source, whole.translation
    # `raw` has the numbers in code spans, and `prose` has local digits as ASCII ones.
    if not _NUMBER.search(english.raw + english.prose):
        return
    yield from _check_lost_signs(english, translation, context.language)
    yield from _check_added_signs(english, translation)

    exchanged = _find_exchanged(whole, passages, context.language)
    if exchanged:
        first, second = exchanged
        matches = _find_numbers(translation)
        earliest = next(match for match in matches if _normalize_number(match[0]) in exchanged)
        yield hit("number-misplaced", *earliest.span(), first=first, second=second)


def _check_lost_signs(english: SentenceRange, translation: SentenceRange, language: str) -> Iterator[Hit]:
    """Report each negative number that the translation has only without a minus sign or a word for it."""
    minus_word = MINUS_WORDS.get(language, "minus|negative")
    minus = rf"(?:{_DASH}|(?:{minus_word}) ?)"
    for digits in dict.fromkeys(_NEGATIVE.findall(english.prose)):
        # 1 is not found in `v1`, `0.1` or `10`.
        number = re.search(rf"(?<![A-Za-z0-9.]){digits}(?![0-9])", translation.prose)
        if not number:
            continue
        # `lower` has the words in lower case, and `raw` adds the code spans.
        has_sign = re.search(rf"{minus}{digits}(?![0-9])", translation.lower + translation.raw)
        if not has_sign:
            what = f"-{digits} became {digits}; restore the minus sign"
            yield hit("number-different", *number.span(), what=what).as_warning()


def _check_added_signs(english: SentenceRange, translation: SentenceRange) -> Iterator[Hit]:
    """Report each negative number of the translation that the English has only as a positive one."""
    for signed in _NEGATIVE.finditer(translation.prose):
        digits = signed[1]
        is_negative = re.search(rf"(?:{_DASH}|{_ANY_MINUS_WORD}) ?{digits}(?![0-9])", english.lower + english.raw)
        if not is_negative and digits in _NUMBER.findall(english.prose):
            what = f"{digits} became -{digits}; remove the minus sign"
            yield hit("number-different", *signed.span(), what=what).as_warning()


def _find_exchanged(
    whole: AlignedSentences, passages: Sequence[AlignedSentences], language: str
) -> tuple[str, str] | None:
    """Return the first two numbers that have each other's labels in the translation, or None.

    Args:
        whole: The English text and its translation.
        passages: The same texts, sentence by sentence.
        language: The language of the translation.
    """
    shared_numbers = sorted(_collect_numbers(whole.source) & _collect_numbers(whole.translation))
    if len(shared_numbers) <= 1:
        return None

    def compare(label: _Labeller) -> _LabelComparison:
        return _LabelComparison(source=label(whole.source, "en"), translated=label(whole.translation, language))

    by_words = [compare(_label_units), compare(_label_bounds), compare(_label_names), compare(_label_notations)]
    by_ranges = [compare(_label_range_ends), compare(_label_other_ends)]
    by_sentence = _LabelComparison(
        source=_label_passages(passage.source for passage in passages),
        translated=_label_passages(passage.translation for passage in passages),
    )

    for first, second in combinations(shared_numbers[:_MAX_NUMBERS], 2):
        if any(labels.are_exchanged(first, second) for labels in by_words + by_ranges):
            return first, second
        if by_sentence.are_exchanged(first, second):
            # If a label moved with its number, it is the sentences that changed places.
            has_moved_label = any(labels.is_kept(first) or labels.is_kept(second) for labels in by_words)
            if not has_moved_label:
                return first, second
    return None


def _label_units(text: SentenceRange, language: str) -> _Labels:
    """Label each number with the unit after it.

    >>> prose = "4 pods in 15s, or 20%"
    >>> _label_units(SentenceRange(0, prose, prose, prose), "en")
    {'4': {''}, '15': {'second'}, '20': {'percent'}}
    """
    labels: _Labels = {}
    for number in _NUMBER.finditer(text.lower):
        is_percent = text.lower.startswith(("%", " %", "\u00a0%"), number.end())
        # Having no unit is a label too: in "4 pods in 15s", the seconds cannot go to the 4.
        unit = "percent" if is_percent else find_unit_after(text.lower, number.end(), language)
        labels.setdefault(_normalize_number(number[0]), set()).add(unit)
    return labels


def _label_bounds(text: SentenceRange, language: str) -> _Labels:
    """Label each number with its comparison, such as "at least", or as the default."""
    # Many languages have the Latin words for minimum and maximum.
    comparisons = COMPARISONS.get(language, COMPARISONS["en"])
    default_word = WORDS[language].default if language in WORDS else "default"
    bounds = [(match.start(), comparisons.relation(match)) for match in comparisons.pattern.finditer(text.lower)]
    bounds += [(match.start(), "default") for match in re.finditer(default_word, text.lower)]
    return _pair_in_order(text, sorted(bounds))


def _label_names(text: SentenceRange, _language: str) -> _Labels:
    """Label each number with the field name that goes with it.

    The second clause here has two numbers for one name, so they get no label:

    >>> prose = "maxSurge is 1.5 and 3 is the `limit`; minReady is 7 or 8."
    >>> _label_names(SentenceRange(0, prose, prose, prose.lower()), "en")
    {'1.5': {'maxSurge'}, '3': {'limit'}}
    """
    names = [(match.start(), match[0]) for match in _NAME.finditer(text.raw)]
    return _pair_in_order(text, names)


def _pair_in_order(text: SentenceRange, words: list[tuple[int, str]]) -> _Labels:
    """Label the first number of a clause with its first word, and so on, if it has as many words as numbers.

    `words` are (position, word) in the order of the text. A word may precede or follow its number.
    """
    if not words:
        return {}
    labels: _Labels = {}
    for clause in _CLAUSE.finditer(text.prose):
        start, end = clause.span()
        numbers = _NUMBER.findall(text.prose, start, end)
        clause_words = [word for position, word in words if start <= position < end]
        if len(numbers) == len(clause_words):
            for number, word in zip(numbers, clause_words, strict=True):
                labels.setdefault(_normalize_number(number), set()).add(word)
    return labels


def _label_notations(text: SentenceRange, _language: str) -> _Labels:
    """Label each number with the shape of its formula and its position there. Other numbers get an empty label.

    >>> prose = "7 values below 2^63, see RFC 1123."
    >>> _label_notations(SentenceRange(0, prose, prose, prose.lower()), "en")
    {'7': {''}, '2': {'#^# 0'}, '63': {'#^# 1'}, '1123': {'RFC # 0'}}
    """
    labels: _Labels = {}
    for match in _NOTATION.finditer(text.prose):
        notation = match[0].strip("\"'().,:;")
        shape = _NUMBER.sub("#", notation)
        for position, number in enumerate(_NUMBER.findall(notation)):
            is_formula = not _FORMULA_SIGNS.isdisjoint(shape)
            label = f"{shape} {position}" if is_formula else ""
            labels.setdefault(_normalize_number(number), set()).add(label)
    return labels


def _label_range_ends(text: SentenceRange, language: str) -> _Labels:
    """Label each number as the start or the end of its range, which shows that "1 to 5" became "5 to 1"."""
    labels: _Labels = {}
    for start, end in _iter_ranges(text, language):
        labels.setdefault(start, set()).add("from")
        labels.setdefault(end, set()).add("to")
    return labels


def _label_other_ends(text: SentenceRange, language: str) -> _Labels:
    """Label each number with the other end of its range, which shows that "1-5 or 2-9" became "1-9 or 2-5"."""
    labels: _Labels = {}
    for start, end in _iter_ranges(text, language):
        labels.setdefault(start, set()).add(end)
        labels.setdefault(end, set()).add(start)
    return labels


def _iter_ranges(text: SentenceRange, language: str) -> Iterator[tuple[str, str]]:
    """Yield the start and the end of each range, whether it is written in symbols or in words."""
    for wording in (*_RANGES_IN_SYMBOLS, *RANGES.get(language, ())):
        pattern = wording.replace("#", f"({_NUMBER.pattern})")
        for start, end in re.findall(pattern, text.lower):
            yield _normalize_number(start), _normalize_number(end)


def _label_passages(excerpts: Iterable[SentenceRange]) -> _Labels:
    """Label each number with the positions of the passages that have it."""
    labels: _Labels = {}
    for position, excerpt in enumerate(excerpts):
        for number in _collect_numbers(excerpt):
            labels.setdefault(number, set()).add(str(position))
    return labels


def _collect_numbers(text: SentenceRange) -> set[str]:
    """Return the numbers of a text, without the digits that are part of a name.

    >>> prose = "An int32 in UTF-8, from 0.5 to 50,000"
    >>> sorted(_collect_numbers(SentenceRange(0, prose, prose, prose.lower())))
    ['0.5', '50000']
    """
    return {_normalize_number(match[0]) for match in _find_numbers(text)}


def _find_numbers(text: SentenceRange) -> Iterator[re.Match[str]]:
    """Yield each number with its position. Names are blanked out first, or `UTF-8 200` would have the number 8200."""
    without_names = _NAME_WITH_DIGITS.sub(lambda name: " " * len(name[0]), text.prose)
    return _NUMBER.finditer(without_names)


def _normalize_number(number: str) -> str:
    """Return one spelling for all the ways to write a number.

    >>> [_normalize_number(number) for number in ("50,000", "50 000", "5万", "0,5")]
    ['50000', '50000', '50000', '0.5']
    """
    if re.fullmatch(_GROUPED, number):
        return re.sub("[^0-9]", "", number)
    if number.isascii():
        return number.replace(",", ".")
    return read_numeral(number)
