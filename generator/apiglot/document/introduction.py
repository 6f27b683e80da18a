"""Divide the description at the top of a page, so that a very long one does not bury the fields."""

from itertools import accumulate
from math import ceil

from apiglot.text.blocks import Block, CodeBlock, Paragraph, iter_translatable, split_first_sentence

_LINE_LENGTH = 100
"""The characters in a line of a wide screen."""
_SHOWN_LINES = 20
"""About one screen of a laptop."""
_MIN_FOLDED_LINES = 10
"""Readers overlook collapsed text, so it must save them real scrolling."""


def split_introduction(blocks: tuple[Block, ...]) -> tuple[tuple[Block, ...], tuple[Block, ...]]:
    """Return the blocks after the first sentence: those that are always shown, and those that are collapsed.

    Lengths are those of the source language, so every translation is divided at the same paragraph.
    """
    _, rest = split_first_sentence(blocks)
    heights = [_count_lines(block) for block in blocks]
    if sum(heights) < _SHOWN_LINES + _MIN_FOLDED_LINES:
        return rest, ()

    fitting = len([total for total in accumulate(heights) if total <= _SHOWN_LINES])
    # A list or a code block stays with the paragraph that introduces it.
    while 0 < fitting < len(blocks) and not isinstance(blocks[fitting], Paragraph):
        fitting -= 1
    # Count from the end, because `rest` lacks the first block if that is a single sentence.
    collapsed_count = len(blocks) - fitting
    start = max(len(rest) - collapsed_count, 0)
    return rest[:start], rest[start:]


def _count_lines(block: Block) -> int:
    if isinstance(block, CodeBlock):
        return len(block.text.splitlines())
    lengths = (len(text.msgid or text.text) for _, text in iter_translatable((block,)))
    return sum(ceil(length / _LINE_LENGTH) for length in lengths)
