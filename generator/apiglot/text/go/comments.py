"""Parse the Go comments of Kubernetes and CRDs: prose in which only unambiguous markup counts as markup."""

import re

from apiglot.text.blocks import Block, EnumTable, Paragraph
from apiglot.text.go.parser import Parser, join_lines
from apiglot.text.lines import Markup, convert_markup, split_joined_lists

_COMPLEX = ("\n", "- ", "* ", "• ", "1. ", "1) ", "0. ", "0) ", "```", "~~~")
"""A description without any of these is a single paragraph."""
# `Custom values may be allowed`, but not `no other values are allowed`.
_OPEN = re.compile(
    r"(?<!no )\b(?:custom|other|arbitrary) values (?:(?:are|may be|can be) )?(?:also )?(?:allowed|accepted)\b",
    re.IGNORECASE,
)


def parse_go_comment(text: str) -> tuple[tuple[Block, ...], tuple[str, ...]]:
    """Return the blocks of a normalized description, and the syntax that they consumed."""
    # If the conversion of HTML lists would show a marker that the author never wrote, parse the text as it is.
    return _parse_blocks(convert_markup(text)) or _parse_blocks(Markup(text)) or ((), ())


def parse_lines(text: str) -> tuple[Block, ...]:
    """Return the blocks of a normalized text whose HTML stays as it is."""
    blocks, _ = _parse_blocks(Markup(text)) or ((), ())
    return blocks


def _parse_blocks(markup: Markup) -> tuple[tuple[Block, ...], tuple[str, ...]] | None:
    """Return the blocks and the consumed syntax; None if a list marker that replaced a tag would be shown as text."""
    if not any(mark in markup.text for mark in _COMPLEX):
        return (Paragraph(text=join_lines([markup.text])),), markup.consumed
    consumed: list[str] = []
    lines = list(split_joined_lists(markup.text.split("\n")))
    blocks = _mark_open_enums(Parser(lines, consumed).parse())
    # These markers replaced `<li>` tags, so the parser must have consumed each.
    for mark in markup.added_markers:
        if mark not in consumed:
            return None
        consumed.remove(mark)
    return blocks, (*markup.consumed, *consumed)


def _mark_open_enums(blocks: tuple[Block, ...]) -> tuple[Block, ...]:
    """Mark enum tables as open if a paragraph allows other values."""
    if not any(isinstance(block, Paragraph) and _OPEN.search(block.text) for block in blocks):
        return blocks
    return tuple(
        EnumTable(values=block.values, open=True) if isinstance(block, EnumTable) else block for block in blocks
    )
