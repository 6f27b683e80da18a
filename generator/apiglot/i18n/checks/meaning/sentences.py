"""Align the sentences of a translation with the source, and report those that have no counterpart.

The other checks compare claims passage by passage, so a word in one sentence cannot excuse a mistake in another.
The method follows Gale and Church (1993): find the grouping of sentences whose lengths fit best. Names and numbers
that both texts have serve as anchors.

A passage is one such group. If two sentences were translated as one, the three form a passage of the shape (2, 1). A
dropped sentence is a passage of the shape (1, 0).
"""

import math
import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import NamedTuple

from apiglot.i18n.checks.hits import Hit, hit, shorten_quote
from apiglot.i18n.checks.length import LengthLimits, measure_dropped_subject, weighted_length
from apiglot.i18n.checks.pair import MaskedText, Pair
from apiglot.text.inline import MASK
from apiglot.text.literals import find_literals, mask_literals
from apiglot.text.sentences import split_sentences

_ANCHOR = re.compile(r"[a-z0-9]{3,}|[0-9]+")
"""A Latin word or a number, in lower case: `podspec`, `14`."""
_LINK = re.compile(rf"\[[^][]*\]\({MASK}+\)|{MASK}+")
"""A masked URL, with its label if it has one."""
_LETTER = re.compile(r"[^\W\d_]")
_MISSING_STOP = re.compile(r" (?<=[a-z] )(?<!\bthe )(?<!\band )(?=Defaults? (?:to|is) |More info:)")
"""The space at which a comment lacks a full stop: `The speed Defaults to 5`, but not `the Default is`."""
_PAUSE = re.compile(
    r"[;:；：(（]| [-—–] "  # a semicolon, colon, parenthesis or dash
    r"| (?<=[^.!?] )(?=(?:Defaults?|Note|This|The|If|Must|See|For|When)\b)"  # no full stop: `The speed Must be set`
)
"""A place where a translator may end a sentence."""

_SHAPES = ((1, 1), (1, 0), (0, 1), (2, 1), (1, 2), (3, 1), (1, 3), (2, 2), (1, 4))
"""The numbers of source and translated sentences that a passage may have."""
# Costs act as negative log-likelihoods. test_corruptions.py measures what they find and what they let pass.
_UNMATCHED_COST = 4.5
"""For a sentence that was dropped or added."""
_REGROUP_COST = 3.5
"""For each sentence end that only one of the texts has."""
_REGROUP_AT_PAUSE_COST = 1.5
"""The same, if the other text has a pause, such as a semicolon."""
_ANCHOR_COST = 2.0
"""For a name or number that the source has only in another passage."""
_BASE_VARIANCE = 0.008
_SHORT_TEXT_VARIANCE = 0.9
_SMOOTHING = 10
"""The characters that are added to both lengths, so that a short sentence may differ more."""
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
    """Source sentences and their translation. One side is empty if a sentence was dropped or added."""

    source: SentenceRange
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
"""The source sentences of a passage, and the translated ones."""


class Alignment(NamedTuple):
    """The part of the comparison that depends on the usual length of the locale's other translations."""

    passages: tuple[AlignedSentences, ...]
    length_hits: tuple[Hit, ...]


def align_pair(pair: Pair, limits: LengthLimits) -> Alignment:
    """Match the sentences of a translation with those of its source, and judge its length."""
    return Alignment(align_sentences(pair, limits.ratio), tuple(limits.check(pair)))


def align_sentences(pair: Pair, ratio: float = 1.0) -> tuple[AlignedSentences, ...]:
    """Split both texts into passages. `ratio` is the usual length of a translation relative to its source."""
    source = _split_source(pair.source)
    translated_texts = _split_text(pair.translation.raw)
    is_trivial = not source or not translated_texts or len(source) == len(translated_texts) == 1
    if is_trivial or abs(len(translated_texts) - len(source)) > _MAX_SURPLUS:
        return (whole_passage(pair),)
    translated = _measure_sentences(pair.translation, translated_texts)
    without_subject = (_discount_subject(source[0], pair), *source[1:])
    groups = _find_cheapest_grouping(without_subject, translated, ratio)
    if not _is_length_explained(groups, ratio):
        return (whole_passage(pair),)
    return tuple(_make_passage(pair, group) for group in groups)


def _make_passage(pair: Pair, group: _Group) -> AlignedSentences:
    source, translated = group
    is_regrouped = len(source) != len(translated)
    return AlignedSentences(_cut(pair.source, source), _cut(pair.translation, translated), is_regrouped)


def whole_passage(pair: Pair) -> AlignedSentences:
    """Return both texts as one passage."""
    source, translation = pair.source, pair.translation
    return AlignedSentences(
        SentenceRange(0, source.raw, source.prose, source.lower),
        SentenceRange(0, translation.raw, translation.prose, translation.lower),
    )


def _discount_subject(first: _Sentence, pair: Pair) -> _Sentence:
    """Shorten the first sentence by an opening such as "nodeName is", if the translation leaves that out."""
    return first._replace(length=max(first.length - measure_dropped_subject(pair), 1))


def _is_length_explained(groups: Sequence[_Group], ratio: float) -> bool:
    """Return whether unmatched sentences show in the total length. If they do not, they were only moved."""
    if all(source and translated for source, translated in groups):
        return True
    # A gain is how much longer a translation is than expected. That of a dropped sentence is negative.
    gains = []
    unmatched_gains = []
    for source, translated in groups:
        gain = _length(translated) - ratio * _length(source)
        gains.append(gain)
        if not source or not translated:
            unmatched_gains.append(gain)
    # If a sentence of 50 characters is dropped and the whole text is 40 too short, the share is -40 / -50.
    total_gain = sum(gains)
    return any(total_gain / gain >= _MIN_LENGTH_SHARE for gain in unmatched_gains)


def _length(sentences: Sequence[_Sentence]) -> float:
    return sum(sentence.length for sentence in sentences)


def check_sentences(passages: Sequence[AlignedSentences]) -> Iterator[Hit]:
    """Report the sentences that only one of the texts has."""
    for source, translation, _ in passages:
        if not translation.raw and _is_prose(source):
            yield hit("sentence-missing", sentence=shorten_quote(source.raw))
        elif not source.raw and _is_prose(translation):
            yield hit("sentence-added", translation.start, translation.end)


def _is_prose(excerpt: SentenceRange) -> bool:
    """Tell a sentence from a stray fragment, such as the number of a list item."""
    return weighted_length("".join(_LETTER.findall(excerpt.prose))) >= _MIN_LETTERS


def _split_text(text: str) -> list[str]:
    return [part for whole in split_sentences(text) for part in _MISSING_STOP.split(whole)]


def _measure_sentences(text: MaskedText, parts: Sequence[str]) -> tuple[_Sentence, ...]:
    sentences = []
    end = 0
    for sentence in parts:
        start = text.raw.index(sentence, end)
        end = start + len(sentence)
        prose = text.prose[start:end]
        masked = mask_literals(sentence, find_literals(sentence, ("url",))) if "://" in sentence else sentence
        unlinked = _LINK.sub("", masked) if MASK in masked else masked
        # Code counts in full, because only one of the texts may have it in backticks.
        length = weighted_length(unlinked.replace("`", ""))
        anchors = frozenset(_ANCHOR.findall(sentence.lower()))
        pauses = len(_PAUSE.findall(prose))
        commas = prose.count(", ")
        sentences.append(_Sentence(start, end, max(length, 1), anchors, pauses, commas, is_unspaced="。" in prose))
    return tuple(sentences)


@lru_cache(maxsize=65536)
def _split_source(text: MaskedText) -> tuple[_Sentence, ...]:
    return _measure_sentences(text, _split_text(text.raw))


def _cut(text: MaskedText, sentences: Sequence[_Sentence]) -> SentenceRange:
    start, end = (sentences[0].start, sentences[-1].end) if sentences else (0, 0)
    return SentenceRange(start, text.raw[start:end], text.prose[start:end], text.lower[start:end])


def _find_cheapest_grouping(source: Sequence[_Sentence], translated: Sequence[_Sentence], ratio: float) -> list[_Group]:
    """Return the alignment with the lowest total `_price`."""
    shared_anchors = _anchors(source) & _anchors(translated)
    # A shortcut: any other alignment of equally many sentences costs at least two regroupings.
    if len(source) == len(translated):
        one_to_one: list[_Group] = [(source[i : i + 1], translated[i : i + 1]) for i in range(len(source))]
        if sum(_price(group, shared_anchors, ratio) for group in one_to_one) <= 2 * _REGROUP_AT_PAUSE_COST:
            return one_to_one
    return _search_groupings(source, translated, shared_anchors, ratio)


def _search_groupings(
    source: Sequence[_Sentence], translated: Sequence[_Sentence], shared_anchors: frozenset[str], ratio: float
) -> list[_Group]:
    """Find the cheapest sequence of `_SHAPES` by dynamic programming, as for an edit distance."""
    surplus = len(translated) - len(source)
    # The position (i, j) is after i source sentences and j translated ones.
    lowest_cost = {(0, 0): 0.0}
    last_group_start: dict[tuple[int, int], tuple[int, int]] = {}
    for i in range(len(source) + 1):
        # j stays near i: the band is widened on one side by the sentences that one text has more than the other.
        band_start = i + min(surplus, 0) - _MAX_DRIFT
        band_end = i + max(surplus, 0) + _MAX_DRIFT
        for j in range(max(band_start, 0), min(band_end, len(translated)) + 1):
            if i == j == 0:
                continue
            options = []
            for source_count, translated_count in _SHAPES:
                start = (i - source_count, j - translated_count)
                if start in lowest_cost:
                    group = (source[i - source_count : i], translated[j - translated_count : j])
                    options.append((lowest_cost[start] + _price(group, shared_anchors, ratio), start))
            lowest_cost[i, j], last_group_start[i, j] = min(options)

    # Trace the cheapest path back from the end.
    groups: list[_Group] = []
    i, j = len(source), len(translated)
    while i or j:
        start_i, start_j = last_group_start[i, j]
        groups.append((source[start_i:i], translated[start_j:j]))
        i, j = start_i, start_j
    return groups[::-1]


def _anchors(sentences: Sequence[_Sentence]) -> frozenset[str]:
    if not sentences:
        return frozenset()
    return sentences[0].anchors.union(*(sentence.anchors for sentence in sentences[1:]))


def _price(group: _Group, shared_anchors: frozenset[str], ratio: float) -> float:
    """Return how unlikely it is that the translated sentences of a group say what its source ones say."""
    source, translated = group
    # English uses a name such as `pod` as an ordinary word too, so only the translation's anchors are evidence.
    stray_anchors = len((_anchors(translated) & shared_anchors) - _anchors(source))
    cost = _ANCHOR_COST * stray_anchors
    if not source or not translated:
        return cost + _UNMATCHED_COST

    expected, actual = ratio * _length(source), _length(translated)
    # The log ratio of lengths is taken to be normally distributed, with a larger variance for short texts.
    deviation = math.log((actual + _SMOOTHING) / (expected + _SMOOTHING))
    variance = _BASE_VARIANCE + _SHORT_TEXT_VARIANCE / (expected + _SMOOTHING)
    length_cost = deviation**2 / (2 * variance)
    sentence_count = max(len(source), len(translated))
    cost += min(length_cost, _MAX_LENGTH_COST * sentence_count)

    # A pause that only one text has can be where the other one ends a sentence.
    spare_pauses = sum(sentence.pauses for sentence in source) - sum(sentence.pauses for sentence in translated)
    splitting_cost = _price_breaks(translated, source, spare_pauses)
    joining_cost = _price_breaks(source, translated, -spare_pauses)
    return cost + splitting_cost + joining_cost


def _price_breaks(sentences: Sequence[_Sentence], others: Sequence[_Sentence], spare_pauses: int) -> float:
    """Return the cost of ending sentences where the other text has only a pause, a comma or nothing.

    `spare_pauses` is how many more pauses `others` have than `sentences`. It is negative if they have fewer.
    """
    breaks = len(sentences) - 1
    at_pauses = max(min(breaks, spare_pauses), 0)
    commas = sum(sentence.commas for sentence in others) if sentences[0].is_unspaced else 0
    at_commas = min(breaks - at_pauses, commas)
    return _REGROUP_AT_PAUSE_COST * (at_pauses + at_commas) + _REGROUP_COST * (breaks - at_pauses - at_commas)
