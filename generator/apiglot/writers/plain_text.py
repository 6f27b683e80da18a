"""Lay out descriptions as plain text."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from apiglot.text.blocks import Block, CodeBlock, Divider, EnumTable, Fold, Paragraph, Quote, Table, unwrap
from apiglot.text.inline import Span, iter_leaf_spans, plain_text
from apiglot.text.translated.punctuation import ENGLISH_PUNCTUATION, Punctuation
from apiglot.writers import markdown

EMPTY_STRING = '""'
"""How an empty enum value is shown."""


class Row(NamedTuple):
    """One line of a description, before wrapping."""

    first: str
    """The indentation and list marker."""
    others: str
    """The indentation of continuation lines."""
    text: str
    literal: bool = False
    """Whether it is a line of code, which is never wrapped."""


def plain_lines(blocks: Iterable[Block]) -> Iterator[str]:
    """Yield the lines of a description without markup."""
    for row in layout_blocks(blocks):
        text = row.text if row.literal else as_typed(row.text)
        yield f"{row.first}{text}".rstrip()


def as_typed(text: str) -> str:
    """Return a text without markup, but with the full URLs that pages would shorten."""
    return "".join(map(spell_span, iter_leaf_spans(text)))


def spell_span(span: Span) -> str:
    """Return the characters of code, literal text or a link. A link's label is followed by its URL."""
    if span.kind != "link":
        return span.text
    if span.is_bare_url or span.text == span.href:
        return span.href
    label = plain_text(span.text)
    target = span.href.removeprefix("mailto:")
    return label if span.page or label == target else f"{label} ({target})"


def layout_blocks(
    blocks: Iterable[Block], first: str = "", others: str = "", punctuation: Punctuation = ENGLISH_PUNCTUATION
) -> Iterator[Row]:
    """Yield the rows of a description, with an empty row between blocks.

    `first` is the prefix of the first line, and `others` that of all following lines.
    """
    for number, block in enumerate(blocks):
        if number:
            yield Row("", "", "", literal=True)
        for row in _layout_block(block, punctuation):
            yield row._replace(first=first + row.first, others=others + row.others)
            first = others


def _layout_table(table: Table) -> Iterator[Row]:
    """Yield one line for each row that has some text."""
    for cells in table.rows:
        texts = [cell.text for cell in cells]
        if any(texts):
            yield Row("", "", " | ".join(texts))


def _layout_block(block: Block, punctuation: Punctuation) -> Iterator[Row]:
    if isinstance(block, Paragraph):
        yield Row("", "", block.text)
    elif isinstance(block, CodeBlock):
        yield from (Row("", "", line, literal=True) for line in block.text.split("\n"))
    elif isinstance(block, Table):
        yield from _layout_table(block)
    elif isinstance(block, Divider):
        yield Row("", "", "---", literal=True)
    elif isinstance(block, Quote):
        yield from layout_blocks(block.blocks, "> ", "> ", punctuation)
    elif isinstance(block, Fold):
        yield from layout_blocks(unwrap(block), "", "", punctuation)
    elif isinstance(block, EnumTable):
        for value in block.values:
            shown = markdown.code_span(value.label or EMPTY_STRING)
            # A text in lower case continues a sentence that the value starts: `Always` means that ...
            separator = " " if value.text[:1].islower() else punctuation.colon
            yield Row("- ", "  ", f"{shown}{separator}{value.text}" if value.text else shown)
            yield from layout_blocks(value.blocks, "  ", "  ", punctuation)
    else:
        for index, item in enumerate(block.items, block.start):
            mark = f"{index}. " if block.ordered else "- "
            inner = (Paragraph(text=item.text), *item.blocks) if item.text else item.blocks
            yield from layout_blocks(inner, mark, " " * len(mark), punctuation)
