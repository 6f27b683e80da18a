"""Check that each number keeps its sign and its place. `numbers.py` checks which numbers there are.

A number is identified by its labels: its unit, its bound ("at least", "default"), the name beside it, and its place
in a range or formula. Two numbers are reported only if each has the other's label, so a translation is free to state
them in another order.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from itertools import combinations

from apiglot.i18n.checks.finding import CheckContext, Hit, hit
from apiglot.i18n.checks.meaning.number_words import read_numeral
from apiglot.i18n.checks.meaning.quantities import find_unit_after
from apiglot.i18n.checks.meaning.sentences import AlignedSentences, SentenceRange, whole_passage
from apiglot.i18n.checks.meaning.vocabulary import COMPARISONS, MINUS_WORDS, RANGES, WORDS
from apiglot.i18n.checks.pair import Pair

_GROUPED = r"[1-9][0-9]{0,2}(?:[., \u00a0\u202f][0-9]{3})+(?![.,]?[0-9])"
_NUMBER = re.compile(rf"(?<![A-Za-z0-9_.,/])(?:{_GROUPED}|[0-9]+(?:[.,][0-9]+)*(?: ?[万萬亿億]|[만억])?)")
_NAME_WITH_DIGITS = re.compile(r"\b[A-Z]{2,}-[0-9]+", re.ASCII)
"""The digits of UTF-8 and FNV-1a stay with their name, wherever it stands."""
_NEGATIVE = re.compile(r"(?<![^\s(\[=:<>\"'`«“\u3000-\u9fff\uff08\uff0c\uff1a])[-\u2212\uff0d]([0-9]+)")
_DASH = "[-\u2010-\u2013\u2212\uff0d]"
_ANY_MINUS_WORD = "|".join(("minus", "negative", *MINUS_WORDS.values()))
_CLAUSE = re.compile(r"(?:[^.;!?。]|(?<=\S)\.(?=\S))+")
_NAME = re.compile(r"(?<=`)[A-Za-z][\w.]*(?=`)|(?<![A-Za-z])[a-z]+(?:[A-Z][a-z]+)+", re.ASCII)
_NOTATION = re.compile(r"(?:\b[A-Z]{3,} |[<>]=? )?[!-~]+")
"""What a translation copies together with a number: `RFC 1123`, `>= 0`, `2^63-1`, a regular expression."""
_FORMULA_SIGNS = frozenset(" ^{}[]*+=<>")
_MAX_NUMBERS = 40
"""Every two numbers are compared, which is too slow for a table of values."""

_Labels = dict[str, set[str]]
"""The labels of one sort that each number has in a text."""


def check_placement(pair: Pair, passages: Sequence[AlignedSentences], context: CheckContext) -> Iterator[Hit]:
    """Report a lost or added minus sign, and two numbers that changed places."""
    english, translation, _ = whole_passage(pair)
    if not _NUMBER.search(english.raw + english.prose):
        return
    yield from _check_signs(english, translation, context.language)

    numbers = sorted(_list_numbers(english) & _list_numbers(translation))
    if len(numbers) > 1 and (exchanged := _find_exchanged(numbers, pair, passages, context.language)):
        first, second = exchanged
        place = next(match for match in _NUMBER.finditer(translation.raw) if _read(match[0]) in exchanged)
        yield hit("number-misplaced", *place.span(), first=first, second=second)


def _check_signs(english: SentenceRange, translation: SentenceRange, language: str) -> Iterator[Hit]:
    minus = rf"(?:{_DASH}|(?:{MINUS_WORDS.get(language, 'minus|negative')}) ?)"
    for digits in dict.fromkeys(_NEGATIVE.findall(english.prose)):
        unsigned = re.search(rf"(?<![A-Za-z0-9.]){digits}(?![0-9])", translation.prose)
        if unsigned and not re.search(rf"{minus}{digits}(?![0-9])", translation.lower + translation.raw):
            what = f"-{digits} became {digits}; restore the minus sign"
            yield hit("number-different", *unsigned.span(), what=what).as_warning()

    for signed in _NEGATIVE.finditer(translation.prose):
        digits = signed[1]
        is_negative = re.search(rf"(?:{_DASH}|{_ANY_MINUS_WORD}) ?{digits}(?![0-9])", english.lower + english.raw)
        if not is_negative and digits in _NUMBER.findall(english.prose):
            what = f"{digits} became -{digits}; remove the minus sign"
            yield hit("number-different", *signed.span(), what=what).as_warning()


def _find_exchanged(
    numbers: list[str], pair: Pair, passages: Sequence[AlignedSentences], language: str
) -> tuple[str, str] | None:
    english, translation, _ = whole_passage(pair)
    labelled = [
        (label(english, "en"), label(translation, language))
        for label in (_label_units, _label_bounds, _label_names, _label_notations)
    ]
    ranges = [(label(english, "en"), label(translation, language)) for label in (_label_range_ends, _label_other_ends)]
    sentences = (
        _label_passages(each.english for each in passages),
        _label_passages(each.translation for each in passages),
    )

    for first, second in combinations(numbers[:_MAX_NUMBERS], 2):
        if any(_are_exchanged(first, second, *labels) for labels in (*labelled, *ranges)):
            return first, second
        # If a label moved with its number, it is the sentences that changed places.
        has_moved_label = any(_is_kept(number, *labels) for labels in labelled for number in (first, second))
        if _are_exchanged(first, second, *sentences) and not has_moved_label:
            return first, second
    return None


def _are_exchanged(first: str, second: str, english: _Labels, translated: _Labels) -> bool:
    if not all(number in labels for number in (first, second) for labels in (english, translated)):
        return False
    differ = english[first] != english[second]
    return differ and english[first] == translated[second] and english[second] == translated[first]


def _is_kept(number: str, english: _Labels, translated: _Labels) -> bool:
    """Return whether a number has the same label in both texts, and no other number has it."""
    own = english.get(number)
    return own is not None and own == translated.get(number) and list(english.values()).count(own) == 1


def _label_units(text: SentenceRange, language: str) -> _Labels:
    labels: _Labels = {}
    for number in _NUMBER.finditer(text.lower):
        is_percent = text.lower.startswith(("%", " %", "\u00a0%"), number.end())
        # Having no unit is a label too: in "4 pods in 15s", the seconds cannot go to the 4.
        unit = "percent" if is_percent else find_unit_after(text.lower, number.end(), language)
        labels.setdefault(_read(number[0]), set()).add(unit)
    return labels


def _label_bounds(text: SentenceRange, language: str) -> _Labels:
    # Many languages have the Latin words for minimum and maximum.
    comparisons = COMPARISONS.get(language, COMPARISONS["en"])
    default = WORDS[language].default if language in WORDS else "default"
    bounds = [(match.start(), comparisons.relation(match)) for match in comparisons.pattern.finditer(text.lower)]
    bounds += [(match.start(), "default") for match in re.finditer(default, text.lower)]
    return _pair_in_order(text, sorted(bounds))


def _label_names(text: SentenceRange, _language: str) -> _Labels:
    return _pair_in_order(text, [(match.start(), match[0]) for match in _NAME.finditer(text.raw)])


def _pair_in_order(text: SentenceRange, words: list[tuple[int, str]]) -> _Labels:
    """Pair the numbers of each sentence with its words, which may precede or follow them, if there are as many."""
    labels: _Labels = {}
    for clause in _CLAUSE.finditer(text.prose) if words else ():
        numbers = _NUMBER.findall(text.prose, *clause.span())
        own_words = [word for position, word in words if clause.start() <= position < clause.end()]
        if len(numbers) == len(own_words):
            for number, word in zip(numbers, own_words, strict=True):
                labels.setdefault(_read(number), set()).add(word)
    return labels


def _label_notations(text: SentenceRange, _language: str) -> _Labels:
    labels: _Labels = {}
    for match in _NOTATION.finditer(text.prose):
        notation = match[0].strip("\"'().,:;")
        shape = _NUMBER.sub("#", notation)
        for position, number in enumerate(_NUMBER.findall(notation)):
            label = "" if _FORMULA_SIGNS.isdisjoint(shape) else f"{shape} {position}"
            labels.setdefault(_read(number), set()).add(label)
    return labels


def _label_range_ends(text: SentenceRange, language: str) -> _Labels:
    labels: _Labels = {}
    for start, end in _iter_ranges(text, language):
        labels.setdefault(start, set()).add("from")
        labels.setdefault(end, set()).add("to")
    return labels


def _label_other_ends(text: SentenceRange, language: str) -> _Labels:
    labels: _Labels = {}
    for start, end in _iter_ranges(text, language):
        labels.setdefault(start, set()).add(end)
        labels.setdefault(end, set()).add(start)
    return labels


def _iter_ranges(text: SentenceRange, language: str) -> Iterator[tuple[str, str]]:
    for wording in (f"#(?:{_DASH}| ?[~\uff5e] ?)#", r"# ?<=? ?\w+ ?<=? ?#", *RANGES.get(language, ())):
        for start, end in re.findall(wording.replace("#", f"({_NUMBER.pattern})"), text.lower):
            yield _read(start), _read(end)


def _label_passages(excerpts: Iterable[SentenceRange]) -> _Labels:
    labels: _Labels = {}
    for position, excerpt in enumerate(excerpts):
        for number in _list_numbers(excerpt):
            labels.setdefault(number, set()).add(str(position))
    return labels


def _list_numbers(text: SentenceRange) -> set[str]:
    return set(map(_read, _NUMBER.findall(_NAME_WITH_DIGITS.sub(" ", text.prose))))


def _read(number: str) -> str:
    """Return one spelling for 50,000, 50 000 and 5万."""
    if re.fullmatch(_GROUPED, number):
        return re.sub("[^0-9]", "", number)
    return number.replace(",", ".") if number.isascii() else read_numeral(number)
