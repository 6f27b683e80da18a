"""X."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from apiglot.model.text_blocks import Block, CodeBlock, EnumTable, Paragraph, Table
from apiglot.model.text_inline import leaves
from apiglot.writers import markdown

NO_TEXT = '""'
"""The empty string among values."""


class Row(NamedTuple):
    """A line of a description before it is broken into lines of a terminal."""

    first: str
    """What stands before it: indentation and the mark of a list."""
    others: str
    """What stands before the lines that it is broken into."""
    text: str
    literal: bool = False
    """Whether it is code, which is not broken; else code in it stands in backticks."""


def plain_lines(blocks: Iterable[Block]) -> Iterator[str]:
    """The lines of a description as characters."""
    for row in layout_blocks(blocks):
        yield f"{row.first}{row.text if row.literal else plain_text(row.text)}".rstrip()


def plain_text(text: str) -> str:
    """A text as plain characters; an address that a page tells in words stands there itself."""
    return "".join(span.typed or span.text for span in leaves(text))


def layout_blocks(blocks: Iterable[Block], first: str = "", others: str = "") -> Iterator[Row]:
    """The rows of a description: an empty one between two blocks, entries of lists behind their marks."""
    for number, block in enumerate(blocks):
        if number:
            yield Row("", "", "", literal=True)
        for row in _block_rows(block):
            yield row._replace(first=first + row.first, others=others + row.others)
            first = others


def _block_rows(block: Block) -> Iterator[Row]:
    if isinstance(block, Paragraph):
        yield Row("", "", block.text)
    elif isinstance(block, CodeBlock):
        yield from (Row("", "", line, literal=True) for line in block.text.split("\n"))
    elif isinstance(block, Table):
        yield from (Row("", "", " | ".join(cell.text for cell in row)) for row in block.rows)
    elif isinstance(block, EnumTable):
        for value in block.values:
            shown = markdown.code_span(value.value or NO_TEXT)
            # As on a page: a value may begin the sentence that says what it does.
            apart = " " if value.text[:1].islower() else ": "
            yield Row("- ", "  ", f"{shown}{apart}{value.text}" if value.text else shown)
    else:
        for index, item in enumerate(block.items, block.start):
            mark = f"{index}. " if block.ordered else "- "
            inner = (*((Paragraph(text=item.text),) if item.text else ()), *item.blocks)
            yield from layout_blocks(inner, mark, " " * len(mark))
