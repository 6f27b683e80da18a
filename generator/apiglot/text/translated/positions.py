r"""Find the texts of some blocks in the lines that they were parsed from. The line parser keeps no positions.

The parser joins wrapped lines, so the search ignores white space:

>>> list(search_positions("  One\n  line.", (Paragraph(text="One line."),)))
[(2, 13)]
"""

import re
from collections.abc import Iterator

from apiglot.text.blocks import Block, CodeBlock, EnumTable, ListBlock, Paragraph, Table, has_words

_IGNORED = re.compile(r"^[ \t]*>[> \t]*|\\(?=\|)|\s", re.MULTILINE)
"""What the parser may drop inside a text: the markers of a wrapped quotation, the escape of a bar, and white space."""


def search_positions(source: str, blocks: tuple[Block, ...]) -> Iterator[tuple[int, int]]:
    """Yield the range of each text that `iter_texts` yields. It is empty if the text was not found."""
    masked = _IGNORED.sub(lambda match: " " * len(match[0]), source)
    positions = [index for index, character in enumerate(masked) if character != " "]
    without_spaces = masked.replace(" ", "")
    cursor = 0
    for text, is_message in _iter_content(blocks):
        wanted = _IGNORED.sub("", text)
        start = without_spaces.find(wanted, cursor) if wanted else -1
        if start >= 0:
            cursor = start + len(wanted)
        if is_message:
            yield (positions[start], positions[cursor - 1] + 1) if start >= 0 else (0, 0)


def _iter_content(blocks: tuple[Block, ...]) -> Iterator[tuple[str, bool]]:
    """Yield all content in reading order, so that a message is not mistaken for the same words in earlier code."""
    for block in blocks:
        match block:
            case Paragraph():
                yield block.text, True
            case CodeBlock():
                yield block.text, False
            case Table():
                yield from ((cell.text, has_words(cell.text)) for row in block.rows for cell in row)
            case ListBlock():
                for item in block.items:
                    yield item.text, bool(item.text)
                    yield from _iter_content(item.blocks)
            case EnumTable():
                for value in block.values:
                    yield f'`"{value.value}"`', False
                    yield value.text, bool(value.text)
                    yield from _iter_content(value.blocks)
