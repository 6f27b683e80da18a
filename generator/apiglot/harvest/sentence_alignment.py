"""Divide the sentences and clauses of a translation among the blocks of its source.

This is length-based sentence alignment by dynamic programming, as in the Gale-Church algorithm. Each source block gets
a run of fragments, at a cost that grows with differences in length, sentence count, structure and untranslated names.
A block is doubtful if another split is almost as cheap.
"""

import math
import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from apiglot.harvest.blocks import (
    ITEM,
    PARAGRAPH,
    Aligned,
    Block,
    count_sentences,
    find_names,
    find_untranslated_names,
    has_latin_script,
    iter_sentences,
    join_sentences,
)
from apiglot.i18n.checks.length import weighted_length

# After a colon or a semicolon, or before a bullet inside a line: `one; two`, `one - two`.
_CLAUSE_END = re.compile(r"(?<=[:;]) +|(?<=[：；])| (?=[-•] )")
_BULLET = re.compile(r"\A(?:[-*•]|\d[.)]) +")
_ITEM_SEPARATORS = tuple(".,:;。，：；")

_MAX_SPANS = 100_000
"""The most pairs of a block and a run of fragments that are priced together."""
_SMOOTHING = 25
"""Characters added to both lengths, because short texts vary a lot."""

_LENGTH_COST = 12.0  # times the squared deviation in length
_NAME_COST = 1.5  # for each name that belongs to another block
_SENTENCE_COST = 0.7  # for each sentence too many or too few
_KIND_COST = 0.5  # for starting in another kind of block
_SPLIT_COST = 1.0  # for cutting the page's block between sentences
_CLAUSE_COST = 2.0  # for cutting it inside a sentence
_JOIN_COST = 2.0  # for joining two of the page's blocks
_MISSING_COST = 6.0  # for leaving a source block without a translation

_MIN_MARGIN = 1.5
"""A block is doubtful unless every alignment that gives it other fragments costs this much more."""
_MAX_DEVIATION = math.log(2)
_MAX_REGROUPED_DEVIATION = math.log(1.45)
"""The stricter limit for a text that was cut out of the page's blocks, or joined from several."""

UNCLEAR = "the page has different paragraphs, and it is unclear where this one starts or ends"

_Span = tuple[int, int]
"""The start and end of a run of fragments, as in a slice. It is empty for a block that the page lacks."""


class _Fragment(NamedTuple):
    """A sentence or clause of the translation."""

    text: str
    kind: str
    split_cost: float
    """The cost of starting a message here; 0 at the start of one of the page's blocks."""

    @property
    def starts_block(self) -> bool:
        return not self.split_cost

    @property
    def starts_sentence(self) -> bool:
        return self.split_cost != _CLAUSE_COST


def align_sentences(source: Sequence[Block], translated: Sequence[Block]) -> list[Aligned] | None:
    """Return the alignment by sentences and clauses, or None if it would take too long."""
    if not source or not translated:
        return [Aligned()] * len(source)
    fragments = list(_split_fragments(translated))
    spans_per_block = len(fragments) ** 2 / 2
    if len(source) * spans_per_block > _MAX_SPANS:
        return None
    return _Aligner(source, fragments).solve()


def _split_fragments(blocks: Sequence[Block]) -> Iterator[_Fragment]:
    """Cut blocks at the ends of sentences and clauses. The fragments of a block add up to its exact text."""
    for kind, text in blocks:
        cost_by_cut = {match.end(): _CLAUSE_COST for match in _CLAUSE_END.finditer(text)}
        sentence_end = 0
        for sentence in iter_sentences(text):
            sentence_start = text.index(sentence, sentence_end)
            sentence_end = sentence_start + len(sentence)
            cost_by_cut[sentence_start] = _SPLIT_COST
        cost_by_cut[0] = 0.0

        cuts = sorted({*cost_by_cut, len(text)})
        for start, end in pairwise(cuts):
            yield _Fragment(text[start:end], kind, cost_by_cut[start])


class _Aligner:
    """Finds the cheapest assignment of consecutive fragments to source blocks."""

    def __init__(self, source: Sequence[Block], fragments: Sequence[_Fragment]) -> None:
        self._source = source
        self._fragments = fragments
        texts = [fragment.text for fragment in fragments]
        self._lengths = [weighted_length(text) for text in texts]

        is_latin = has_latin_script(texts)
        source_names = find_names(" ".join(block.text for block in source))
        self._names = [find_untranslated_names(text, is_latin=is_latin) & source_names for text in texts]

        self._costs: list[dict[_Span, float]] = []
        """For each source block, the cost of each span as its translation."""
        previous_block = None
        for block in source:
            self._costs.append(self._price_spans(block, previous_block))
            previous_block = block

    def solve(self) -> list[Aligned]:
        """Return the text of each block, with a doubt where the alignment is uncertain."""
        prefix_costs = self._price_prefixes()
        suffix_costs = self._price_suffixes()
        spans: list[_Span] = []
        margins = []
        position = 0
        for index, costs in enumerate(self._costs):
            # For each span, the cost of the cheapest whole alignment that gives it to this block.
            totals = {}
            for (start, end), cost in costs.items():
                totals[start, end] = prefix_costs[index][start] + cost + suffix_costs[index + 1][end]
            adjacent_spans = [(start, end) for start, end in totals if start == position]
            best_span = min(adjacent_spans, key=totals.__getitem__)
            best_total = totals.pop(best_span)
            # The margin is how much more the best alignment with another span for this block costs.
            margins.append(min(totals.values()) - best_total)
            spans.append(best_span)
            _, position = best_span

        aligned = []
        for index, (start, end) in enumerate(spans):
            aligned.append(Aligned(self._join(start, end), self._find_doubt(index, spans, margins[index])))
        return aligned

    def _price_spans(self, block: Block, previous_block: Block | None) -> dict[_Span, float]:
        """Return the cost of every span, including the empty ones, as the translation of a block."""
        source_names = find_names(block.text)
        source_sentences = count_sentences(block.text)
        size = len(self._fragments)
        costs = {(start, start): _MISSING_COST for start in range(size + 1)}
        for start in range(size):
            # These three accumulate as the span grows.
            cost = self._price_start(start, block, previous_block)
            length = 0.0
            sentences = 1
            for position in range(start, size):
                fragment = self._fragments[position]
                length += self._lengths[position]
                cost += _NAME_COST * len(self._names[position] - source_names)
                if position > start and fragment.starts_block:
                    cost += _JOIN_COST
                if position > start and fragment.starts_sentence:
                    sentences += 1
                length_cost = _LENGTH_COST * _deviation(length, block) ** 2
                sentence_cost = _SENTENCE_COST * abs(sentences - source_sentences)
                costs[start, position + 1] = cost + (length_cost + sentence_cost)
        return costs

    def _price_start(self, start: int, block: Block, previous_block: Block | None) -> float:
        """Return the cost of starting the translation of a block at a fragment."""
        fragment = self._fragments[start]
        cost = fragment.split_cost
        if fragment.kind != block.kind:
            cost += _KIND_COST
        if fragment.kind == ITEM and block.kind == PARAGRAPH:
            # The end of a list item must not fill in for a paragraph that the page lacks.
            is_end_of_item = not fragment.starts_block and not self._follows_whole_item(start, previous_block)
            cost += 2 * _MISSING_COST if is_end_of_item else _JOIN_COST
        return cost

    def _follows_whole_item(self, start: int, source_item: Block | None) -> bool:
        """Return whether the part of a list item before `start` already has as many sentences as `source_item`."""
        is_cut_between_sentences = self._fragments[start].split_cost == _SPLIT_COST
        if source_item is None or source_item.kind != ITEM or not is_cut_between_sentences:
            return False
        item_start = self._find_block_starts(0, start)[-1]
        return self._count_sentences(item_start, start) >= count_sentences(source_item.text)

    def _price_prefixes(self) -> list[list[float]]:
        """Return a table whose `[b][f]` is the lowest cost of aligning `blocks[:b]` with `fragments[:f]`."""
        table = self._create_table()
        table[0][0] = 0.0
        for index, costs in enumerate(self._costs):
            for (start, end), cost in costs.items():
                table[index + 1][end] = min(table[index + 1][end], table[index][start] + cost)
        return table

    def _price_suffixes(self) -> list[list[float]]:
        """Return a table whose `[b][f]` is the lowest cost of aligning `blocks[b:]` with `fragments[f:]`."""
        table = self._create_table()
        table[-1][-1] = 0.0
        for index in reversed(range(len(self._costs))):
            for (start, end), cost in self._costs[index].items():
                table[index][start] = min(table[index][start], cost + table[index + 1][end])
        return table

    def _create_table(self) -> list[list[float]]:
        columns = len(self._fragments) + 1
        return [[math.inf] * columns for _ in range(len(self._source) + 1)]

    def _join(self, start: int, end: int) -> str:
        """Return the text of a span as one paragraph."""
        parts: list[str] = []  # One for each of the page's blocks.
        for fragment in self._fragments[start:end]:
            if fragment.starts_block:
                # List items that become one paragraph still need a separator.
                if parts and fragment.kind == ITEM and not parts[-1].endswith(_ITEM_SEPARATORS):
                    parts[-1] += ";"
                parts.append(fragment.text)
            elif parts:
                parts[-1] += fragment.text
            else:
                parts.append(_BULLET.sub("", fragment.text))
        return join_sentences(part.strip() for part in parts)

    def _count_sentences(self, start: int, end: int) -> int:
        return count_sentences(self._join(start, end))

    def _measure_deviation(self, start: int, end: int, block: Block) -> float:
        return _deviation(sum(self._lengths[start:end]), block)

    def _find_block_starts(self, start: int, end: int) -> list[int]:
        return [position for position in range(start, end) if self._fragments[position].starts_block]

    def _find_doubt(self, index: int, spans: list[_Span], margin: float) -> str:
        """Return why the span of the block at `index` may be wrong, or an empty string."""
        start, end = spans[index]
        block = self._source[index]
        if start == end:
            return ""
        if margin < _MIN_MARGIN:
            return UNCLEAR

        may_be_merged = block.kind == PARAGRAPH or self._count_sentences(start, end) > count_sentences(block.text)
        if may_be_merged and _has_empty_neighbor(spans, index):
            return "the page lacks a neighboring paragraph or list item, which may be merged into this text"

        return self._doubt_regrouping(index, spans)

    def _doubt_regrouping(self, index: int, spans: list[_Span]) -> str:
        """Return why the sentences or the length of a span do not fit its block, or an empty string."""
        start, end = spans[index]
        block = self._source[index]
        is_joined = bool(self._find_block_starts(start + 1, end))
        if is_joined and self._has_extra_paragraph(start, end, block):
            return "the page seems to have a paragraph that the original lacks"

        is_split = self._is_inside_block(start) or self._is_inside_block(end)
        if is_split and self._has_missing_paragraph(index, spans):
            return "the page seems to lack a paragraph, so this may be part of a neighboring one"

        limit = _MAX_REGROUPED_DEVIATION if is_split or is_joined else _MAX_DEVIATION
        if abs(self._measure_deviation(start, end, block)) > limit:
            return "the page has different paragraphs, and the length of this one does not match the original"
        return ""

    def _is_inside_block(self, position: int) -> bool:
        """Return whether a cut before a fragment divides one of the page's blocks."""
        return position < len(self._fragments) and not self._fragments[position].starts_block

    def _has_missing_paragraph(self, index: int, spans: list[_Span]) -> bool:
        """Return whether a paragraph that several source blocks share has the sentences and length of only one."""
        # Widen the span to whole paragraphs of the page.
        first, last = spans[index]
        start = self._find_block_starts(0, first + 1)[-1]
        end = min(self._find_block_starts(last, len(self._fragments)), default=len(self._fragments))
        sentences = self._count_sentences(start, end)
        for block, (block_start, block_end) in zip(self._source, spans, strict=True):
            has_part_of_paragraph = start <= block_start < block_end <= end
            if not has_part_of_paragraph:
                continue
            assigned_sentences = self._count_sentences(block_start, block_end)
            needs_whole_paragraph = assigned_sentences < sentences <= count_sentences(block.text)
            if needs_whole_paragraph and self._measure_deviation(start, end, block) < _MAX_REGROUPED_DEVIATION:
                return True
        return False

    def _has_extra_paragraph(self, start: int, end: int, block: Block) -> bool:
        """Return whether joined paragraphs would have enough sentences and length without the first or last."""
        source_sentences = count_sentences(block.text)
        if self._count_sentences(start, end) <= source_sentences:
            return False
        breaks = self._find_block_starts(start + 1, end)
        if any(self._fragments[position].kind != PARAGRAPH for position in breaks):
            return False

        without_last, without_first = (start, breaks[-1]), (breaks[0], end)
        for span in (without_last, without_first):
            has_enough_sentences = self._count_sentences(*span) >= source_sentences
            if has_enough_sentences and self._measure_deviation(*span, block) > -_MAX_REGROUPED_DEVIATION:
                return True
        return False


def _has_empty_neighbor(spans: list[_Span], index: int) -> bool:
    neighbors = [spans[other] for other in (index - 1, index + 1) if 0 <= other < len(spans)]
    return any(start == end for start, end in neighbors)


def _deviation(length: float, block: Block) -> float:
    """Return the logarithm of a translation's length relative to the source: 0 if equal, negative if shorter."""
    return math.log((length + _SMOOTHING) / (len(block.text) + _SMOOTHING))
