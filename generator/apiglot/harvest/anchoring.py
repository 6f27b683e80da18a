"""Pair the whole blocks of a description and its translation, in time proportional to their number.

The pairs that are certain divide a long description into short runs, which alignment.py can afford to cut by sentences.

This follows the Gale-Church algorithm, within a band around the diagonal. An alignment is a path through a grid whose
rows are source blocks and whose columns are translated ones. If the source has A, B, C and the translation has A, X, B,
C, the cheapest path skips X, and the pairs are (0, 0), (1, 2) and (2, 3).
"""

import math
from collections.abc import Iterator, Sequence
from statistics import fmean
from typing import NamedTuple

_MIN_BAND, _MAX_BAND = 4, 40
"""How far a pair can be from the diagonal, in blocks."""
_SMOOTHING = 25
"""Characters added to both lengths, because short texts vary a lot."""
_FEW_BLOCKS = 8

_LENGTH_COST = 12.0  # times the squared deviation in length
_NAME_COST = 2.5  # for each name that one side lacks
_MAX_NAMES = 3
_SENTENCE_COST = 0.7  # for each sentence too many or too few
_KIND_COST = 2.0  # for pairing a heading, a list item or a cell with something else
_JOIN_COST = 2.0  # for pairing one block with two, and again if one of those has enough sentences alone
_SKIP_COST = 2.5  # for a block without a counterpart
_MIN_MARGIN = 1.5
"""A pair is certain if every alignment without it costs this much more."""

_STEPS = ((1, 1), (1, 0), (0, 1), (1, 2), (2, 1))
"""How many blocks of each side go together."""

_Cell = tuple[int, int]
"""The numbers of blocks that are used up on both sides."""


class BlockShape(NamedTuple):
    """What can be compared of a block in any language."""

    kind: str
    length: float
    sentences: int
    words: frozenset[str]
    """All its ASCII words and numbers."""
    names: frozenset[str]
    """Those of them that a translation keeps, and that the other side has somewhere."""


class AlignedPair(NamedTuple):
    """The positions of two blocks that the cheapest alignment puts together."""

    source: int
    translation: int
    is_certain: bool


class _Option(NamedTuple):
    """A move, with the cost of the cheapest whole alignment that has it."""

    total_cost: float
    start: _Cell
    target: _Cell


def pair_blocks(sources: Sequence[BlockShape], translations: Sequence[BlockShape]) -> list[AlignedPair]:
    """Return the blocks that translate each other one to one, in order. Neither side may be empty."""
    moves = list(_iter_moves(sources, translations))
    end = (len(sources), len(translations))

    # The lowest cost from the start to each cell, and then from each cell to the end.
    before: dict[_Cell, float] = {(0, 0): 0.0}
    for start, target, cost in moves:
        before[target] = min(before.get(target, math.inf), before.get(start, math.inf) + cost)
    after: dict[_Cell, float] = {end: 0.0}
    for start, target, cost in reversed(moves):
        after[start] = min(after.get(start, math.inf), cost + after.get(target, math.inf))

    # Every alignment has exactly one move that uses up a given block of the source.
    # A block's options are its moves in the alignments that are within the margin of the cheapest.
    options: list[list[_Option]] = [[] for _ in sources]
    lowest_total = after.get((0, 0), math.inf)
    for start, target, cost in moves:
        total = before.get(start, math.inf) + cost + after.get(target, math.inf)
        if total < lowest_total + _MIN_MARGIN:
            start_row, _ = start
            target_row, _ = target
            for row in range(start_row, target_row):
                options[row].append(_Option(total, start, target))

    pairs: list[AlignedPair] = []
    for block_options in filter(None, options):
        best = min(block_options)
        row, column = best.start
        is_one_to_one = best.target == (row + 1, column + 1)
        # With tied costs, two blocks can choose different paths.
        is_in_order = not pairs or column > pairs[-1].translation
        if is_one_to_one and is_in_order:
            pairs.append(AlignedPair(row, column, is_certain=len(block_options) == 1))
    return pairs


def _iter_moves(
    sources: Sequence[BlockShape], translations: Sequence[BlockShape]
) -> Iterator[tuple[_Cell, _Cell, float]]:
    """Yield each step from a cell near the diagonal with its cost. A cell comes after all that lead to it."""
    rows, columns = len(sources), len(translations)
    columns_per_row = columns // rows
    band = min(_MIN_BAND + abs(rows - columns), _MAX_BAND) + columns_per_row
    scale = _estimate_scale(sources, translations)
    for row in range(rows + 1):
        middle = row * columns // rows
        for column in range(max(middle - band, 0), min(middle + band, columns) + 1):
            for down, right in _STEPS:
                if row + down <= rows and column + right <= columns:
                    cost = _price(sources[row : row + down], translations[column : column + right], scale)
                    yield (row, column), (row + down, column + right), cost


def _estimate_scale(sources: Sequence[BlockShape], translations: Sequence[BlockShape]) -> float:
    """Return how much longer the source's average block is. Few blocks say little, so they give a value near 1."""
    source_length = fmean(shape.length for shape in sources) + 1
    translated_length = fmean(shape.length for shape in translations) + 1
    count = min(len(sources), len(translations))
    return math.pow(source_length / translated_length, count / (count + _FEW_BLOCKS))


def _price(source: Sequence[BlockShape], translation: Sequence[BlockShape], scale: float) -> float:
    """Return the cost of one move, which has up to two blocks on each side."""
    if not source or not translation:
        return _SKIP_COST
    original, translated = _join(source), _join(translation)
    deviation = math.log((translated.length * scale + _SMOOTHING) / (original.length + _SMOOTHING))
    missing_names = len(original.names - translated.words) + len(translated.names - original.words)
    cost = _LENGTH_COST * deviation**2 + _NAME_COST * min(missing_names, _MAX_NAMES)
    kind_cost = 0.0 if original.kind == translated.kind else _KIND_COST
    cost += _SENTENCE_COST * abs(original.sentences - translated.sentences) + kind_cost
    if len(source) > 1:
        cost += _price_join(source, translated)
    if len(translation) > 1:
        cost += _price_join(translation, original)
    return cost


def _price_join(parts: Sequence[BlockShape], counterpart: BlockShape) -> float:
    """Return the extra cost of pairing two blocks with one in the other language."""
    is_one_part_enough = any(part.sentences >= counterpart.sentences for part in parts)
    return 2 * _JOIN_COST if is_one_part_enough else _JOIN_COST


def _join(shapes: Sequence[BlockShape]) -> BlockShape:
    first, last = shapes[0], shapes[-1]
    if len(shapes) == 1:
        return first
    words, names = first.words | last.words, first.names | last.names
    return BlockShape(first.kind, first.length + last.length, first.sentences + last.sentences, words, names)
