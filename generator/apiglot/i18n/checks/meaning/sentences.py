"""Align the sentences of a translation with the English, and report those that have no counterpart.

The other checks compare claims passage by passage, so a word in one sentence cannot excuse a mistake in another.
The method follows Gale and Church (1993): find the grouping of sentences whose lengths fit best. Names and numbers
that both texts have serve as anchors.

A passage is one such group. If two sentences were translated as one, the three form a passage of the shape (2, 1). A
dropped sentence is a passage of the shape (1, 0).
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from apiglot.i18n.checks.finding import Hit, hit, shorten_quote
from apiglot.i18n.checks.length import LengthLimits, measure_dropped_subject, weighted_length
from apiglot.i18n.checks.pair import MaskedText, Pair
from apiglot.text.inline import MASK, split_sentences
from apiglot.text.literals import find_literals, mask_literals

_ANCHOR = re.compile(r"[a-z0-9]{3,}|[0-9]+")
"""A Latin word or a number, in lower case: `podspec`, `14`."""
_LINK = re.compile(rf"\[[^][]*\]\({MASK}+\)|{MASK}+")
"""A masked URL, with its label if it has one."""
_LETTER = re.compile(r"[^\W\d_]")
_MISSING_STOP = re.compile(r"(?<=[a-z])(?<!\bthe)(?<!\band) (?=Defaults? (?:to|is) |More info:)")
"""The space at which a comment lacks a full stop: `The speed Defaults to 5`."""
_PAUSE = re.compile(r"[;:；：(（]| [-—–] |(?<=[^.!?]) (?=(?:Defaults?|Note|This|The|If|Must|See|For|When)\b)")
"""A place where a translator may end a sentence, including a full stop that a Go comment lacks."""

_SHAPES = ((1, 1), (1, 0), (0, 1), (2, 1), (1, 2), (3, 1), (1, 3), (2, 2), (1, 4))
"""The numbers of English and translated sentences that a passage may have."""
# Costs act as negative log-likelihoods. test_corruptions.py measures what they find and what they let pass.
_UNMATCHED_COST, _REGROUP_COST, _REGROUP_AT_PAUSE_COST, _ANCHOR_COST = 4.5, 3.5, 1.5, 2.0
_BASE_VARIANCE, _SHORT_TEXT_VARIANCE, _SMOOTHING = 0.008, 0.9, 10
_MAX_LENGTH_COST = 7.0
"""A sentence that is far too long or short is still a counterpart, and is left to `length-unusual`."""
_MAX_DRIFT = 8
"""How many sentences one text may be ahead of the other. This keeps the search linear."""
_MAX_SURPLUS = 40
"""Texts that differ by more sentences have no useful alignment."""
_MIN_LENGTH_SHARE = 0.3
"""How much of an unmatched sentence has to show in the total length."""
_MIN_LETTERS = 8


class SentenceRange(NamedTuple):
    """Consecutive sentences of one text."""

    start: int
    raw: str
    prose: str
    """With code and URLs masked."""
    lower: str

    @property
    def end(self) -> int:
        """The position after the excerpt in the whole text."""
        return self.start + len(self.raw)

    def locate(self, match: re.Match[str]) -> tuple[int, int]:
        """Return the position in the whole text of a match in this excerpt."""
        return self.start + match.start(), self.start + match.end()


class AlignedSentences(NamedTuple):
    """English sentences and their translation. One side is empty if a sentence was dropped or added."""

    english: SentenceRange
    translation: SentenceRange
    is_regrouped: bool = False
    """Whether the sides have different numbers of sentences."""


class _Sentence(NamedTuple):
    start: int
    end: int
    length: float
    anchors: frozenset[str]
    pauses: int
    commas: int
    is_unspaced: bool
    """Whether it is Chinese or Japanese, which often end a sentence where other languages have a comma."""


_Group = tuple[Sequence[_Sentence], Sequence[_Sentence]]


class Alignment(NamedTuple):
    """The part of the comparison that depends on the usual length of the locale's other translations."""

    passages: tuple[AlignedSentences, ...]
    length_hits: tuple[Hit, ...]


def align_pair(pair: Pair, limits: LengthLimits) -> Alignment:
    """Match the sentences of a translation with those of its English, and judge its length."""
    return Alignment(align_sentences(pair, limits.ratio), tuple(limits.check(pair)))


def align_sentences(pair: Pair, ratio: float = 1.0) -> tuple[AlignedSentences, ...]:
    """Split both texts into passages. `ratio` is the usual length of a translation relative to its English."""
    english, parts = _split_english(pair.english), _split_text(pair.translation.raw)
    surplus = len(parts) - len(english)
    if len(english) == len(parts) == 1 or not english or not parts or abs(surplus) > _MAX_SURPLUS:
        return (whole_passage(pair),)
    translated = _measure_sentences(pair.translation, parts)
    english = (_discount_subject(english[0], pair), *english[1:])
    groups = _find_cheapest_grouping(english, translated, ratio)
    if not _is_length_explained(groups, ratio):
        return (whole_passage(pair),)
    return tuple(
        AlignedSentences(_cut(pair.english, ours), _cut(pair.translation, theirs), len(ours) != len(theirs))
        for ours, theirs in groups
    )


def whole_passage(pair: Pair) -> AlignedSentences:
    """Return both texts as one passage."""
    english, translation = (
        SentenceRange(0, text.raw, text.prose, text.lower) for text in (pair.english, pair.translation)
    )
    return AlignedSentences(english, translation)


def _discount_subject(first: _Sentence, pair: Pair) -> _Sentence:
    """Shorten the first sentence by an opening such as "nodeName is", if the translation leaves that out."""
    return first._replace(length=max(first.length - measure_dropped_subject(pair), 1))


def _is_length_explained(groups: Sequence[_Group], ratio: float) -> bool:
    """Return whether unmatched sentences show in the total length. If they do not, they were only moved."""
    if all(english and translated for english, translated in groups):
        return True
    gains = [_length(translated) - ratio * _length(english) for english, translated in groups]
    unmatched = [gain for gain, group in zip(gains, groups, strict=True) if not all(group)]
    return any(sum(gains) / gain >= _MIN_LENGTH_SHARE for gain in unmatched)


def _length(sentences: Sequence[_Sentence]) -> float:
    return sum(each.length for each in sentences)


def check_sentences(passages: Sequence[AlignedSentences]) -> Iterator[Hit]:
    """Report the sentences that only one of the texts has."""
    for english, translation, _ in passages:
        if not translation.raw and _is_prose(english):
            yield hit("sentence-missing", sentence=shorten_quote(english.raw))
        elif not english.raw and _is_prose(translation):
            yield hit("sentence-added", translation.start, translation.end)


def _is_prose(excerpt: SentenceRange) -> bool:
    """Tell a sentence from a stray fragment, such as the number of a list item."""
    return weighted_length("".join(_LETTER.findall(excerpt.prose))) >= _MIN_LETTERS


def _split_text(text: str) -> list[str]:
    return [part for whole in split_sentences(text) for part in _MISSING_STOP.split(whole)]


def _measure_sentences(text: MaskedText, parts: Sequence[str]) -> tuple[_Sentence, ...]:
    sentences, end = [], 0
    for sentence in parts:
        start = text.raw.index(sentence, end)
        end = start + len(sentence)
        prose = text.prose[start:end]
        unlinked = _LINK.sub("", mask_literals(sentence, find_literals(sentence, ("url",))))
        # Code counts in full, because only one of the texts may have it in backticks.
        length = weighted_length(unlinked.replace("`", ""))
        anchors = frozenset(_ANCHOR.findall(sentence.lower()))
        pauses, commas = len(_PAUSE.findall(prose)), prose.count(", ")
        sentences.append(_Sentence(start, end, max(length, 1), anchors, pauses, commas, "。" in prose))
    return tuple(sentences)


@lru_cache(maxsize=65536)
def _split_english(text: MaskedText) -> tuple[_Sentence, ...]:
    return _measure_sentences(text, _split_text(text.raw))


def _cut(text: MaskedText, sentences: Sequence[_Sentence]) -> SentenceRange:
    start, end = (sentences[0].start, sentences[-1].end) if sentences else (0, 0)
    return SentenceRange(start, text.raw[start:end], text.prose[start:end], text.lower[start:end])


def _find_cheapest_grouping(
    english: Sequence[_Sentence], translated: Sequence[_Sentence], ratio: float
) -> list[_Group]:
    """Return the alignment with the lowest total `_price`, by dynamic programming, as for an edit distance."""
    shared = _anchors(english) & _anchors(translated)
    # A shortcut: any other alignment of equally many sentences costs at least two regroupings.
    if len(english) == len(translated):
        one_to_one: list[_Group] = [((ours,), (theirs,)) for ours, theirs in zip(english, translated, strict=True)]
        if sum(_price(group, shared, ratio) for group in one_to_one) <= 2 * _REGROUP_AT_PAUSE_COST:
            return one_to_one

    surplus = len(translated) - len(english)
    # (English sentences used, translated sentences used) -> (cost, the position before the last group)
    best = {(0, 0): (0.0, (0, 0))}
    for i in range(len(english) + 1):
        first, last = i + min(surplus, 0) - _MAX_DRIFT, i + max(surplus, 0) + _MAX_DRIFT
        for j in range(max(first, 0 if i else 1), min(last, len(translated)) + 1):
            origins = [origin for ours, theirs in _SHAPES if (origin := (i - ours, j - theirs)) in best]
            best[i, j] = min(
                (best[a, b][0] + _price((english[a:i], translated[b:j]), shared, ratio), (a, b)) for a, b in origins
            )

    # Trace the cheapest path back from the end.
    groups: list[_Group] = []
    i, j = len(english), len(translated)
    while i or j:
        a, b = best[i, j][1]
        groups.append((english[a:i], translated[b:j]))
        i, j = a, b
    return groups[::-1]


def _anchors(sentences: Sequence[_Sentence]) -> frozenset[str]:
    return sentences[0].anchors.union(*(each.anchors for each in sentences[1:])) if sentences else frozenset()


def _price(group: _Group, shared: frozenset[str], ratio: float) -> float:
    """Return how unlikely it is that the translated sentences of a group say what its English ones say."""
    english, translated = group
    # English uses a name such as `pod` as an ordinary word too, so only the translation's anchors are evidence.
    stray_anchors = len((_anchors(translated) & shared) - _anchors(english))
    cost = _ANCHOR_COST * stray_anchors
    if not english or not translated:
        return cost + _UNMATCHED_COST

    expected, found = ratio * _length(english), _length(translated)
    # The log ratio of lengths is taken to be normally distributed, with a larger variance for short texts.
    deviation = math.log((found + _SMOOTHING) / (expected + _SMOOTHING))
    variance = _BASE_VARIANCE + _SHORT_TEXT_VARIANCE / (expected + _SMOOTHING)
    cost += min(deviation**2 / (2 * variance), _MAX_LENGTH_COST * max(len(english), len(translated)))

    spare_pauses = sum(each.pauses for each in english) - sum(each.pauses for each in translated)
    return cost + _price_breaks(translated, english, spare_pauses) + _price_breaks(english, translated, -spare_pauses)


def _price_breaks(sentences: Sequence[_Sentence], others: Sequence[_Sentence], spare_pauses: int) -> float:
    """Return the cost of ending sentences where the other text has only a pause, a comma or nothing."""
    breaks = len(sentences) - 1
    at_pauses = max(min(breaks, spare_pauses), 0)
    commas = sum(each.commas for each in others) if sentences[0].is_unspaced else 0
    at_commas = min(breaks - at_pauses, commas)
    return _REGROUP_AT_PAUSE_COST * (at_pauses + at_commas) + _REGROUP_COST * (breaks - at_pauses - at_commas)
