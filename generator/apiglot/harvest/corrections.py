"""Match the blocks of an edited description, which may have gained or lost some, to those that Apiglot wrote.

This is a diff with fuzzy matching: equal blocks are paired first, then similar ones, and then those between the pairs.

>>> edited = [Block("paragraph", "Neu!"), Block("paragraph", "Die Leistung.")]
>>> match_corrections([Block("paragraph", "Die Leistnug.")], edited)
[Aligned(text='Die Leistung.', doubt='')]
"""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher

from apiglot.harvest.alignment import align
from apiglot.harvest.blocks import Aligned, Block, join_sentences

_MIN_SIMILARITY = 0.6
_MIN_CERTAINTY = 0.9
_REGROUPED = "paragraphs were added, split or joined around it"


def match_corrections(written: Sequence[Block], edited: Sequence[Block]) -> list[Aligned]:
    """Return the new text of each written block, which is empty if it was removed. Added blocks are left out."""
    aligned: list[Aligned] = []
    old_start = new_start = 0
    for old_index, new_index in _find_pairs(written, edited):
        aligned += _match_unpaired(written[old_start:old_index], edited[new_start:new_index])
        aligned.append(Aligned(edited[new_index].text))
        old_start, new_start = old_index + 1, new_index + 1
    return aligned + _match_unpaired(written[old_start:], edited[new_start:])


def _match_unpaired(written: Sequence[Block], edited: Sequence[Block]) -> list[Aligned]:
    """Match the blocks between two pairs: by position if both sides have equally many."""
    if len(written) == len(edited):
        return [Aligned(block.text) for block in edited]

    # Blocks were split or joined. Only a text that is nearly the same needs no review.
    aligned = []
    for block, result in zip(written, align(written, edited), strict=True):
        is_certain = not result.text or _similarity(block.text, result.text) >= _MIN_CERTAINTY
        aligned.append(Aligned(result.text, "" if is_certain else _REGROUPED))
    return aligned


def _find_pairs(written: Sequence[Block], edited: Sequence[Block]) -> Iterator[tuple[int, int]]:
    """Yield the positions of the blocks that are unchanged or only corrected, in order."""
    old, new = [block.text for block in written], [block.text for block in edited]
    for tag, old_start, old_end, start, end in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        if tag == "equal":
            yield from zip(range(old_start, old_end), range(start, end), strict=True)
        else:
            similar = _pair_similar(old[old_start:old_end], new[start:end])
            yield from ((old_start + old_index, start + new_index) for old_index, new_index in similar)


def _pair_similar(old: Sequence[str], new: Sequence[str]) -> list[tuple[int, int]]:
    """Return the most similar pairs that do not cross."""
    ranked = []
    for old_index, before in enumerate(old):
        ranked += [(_similarity(before, after), old_index, new_index) for new_index, after in enumerate(new)]

    pairs: list[tuple[int, int]] = []
    for similarity, old_index, new_index in sorted(ranked, reverse=True):
        if similarity < _MIN_SIMILARITY or not all(_keeps_order(old_index, new_index, pair) for pair in pairs):
            continue
        # A part of a block that was split or joined is similar to the whole, but less so than with its neighbour.
        when_joined = [_similarity(old[old_index], text) for text in _join_neighbors(new, new_index)]
        when_joined += [_similarity(text, new[new_index]) for text in _join_neighbors(old, old_index)]
        if similarity >= max(when_joined, default=0):
            pairs.append((old_index, new_index))
    return sorted(pairs)


def _keeps_order(old_index: int, new_index: int, pair: tuple[int, int]) -> bool:
    """Return whether two blocks are both before a pair, or both after it."""
    paired_old, paired_new = pair
    is_before = old_index < paired_old and new_index < paired_new
    is_after = old_index > paired_old and new_index > paired_new
    return is_before or is_after


def _join_neighbors(texts: Sequence[str], index: int) -> list[str]:
    """Return a text joined with the one before it, and with the one after it."""
    starts = [start for start in (index - 1, index) if 0 <= start < len(texts) - 1]
    return [join_sentences(texts[start : start + 2]) for start in starts]


def _similarity(old: str, new: str) -> float:
    return SequenceMatcher(None, old, new, autojunk=False).ratio()
