"""Parse a description into paragraphs, lists, tables, code and enum tables. No sentence is dropped or changed."""

from __future__ import annotations

import re
from functools import lru_cache

from apiglot.record import Record
from apiglot.text.blocks import Block, EnumTable, Paragraph
from apiglot.text.lines import Markup, convert_markup, normalize_text, split_internal_lines, split_joined_lists
from apiglot.text.parser import Parser, join_lines

_COMPLEX = ("\n", "- ", "* ", "• ", "1. ", "1) ", "0. ", "0) ", "```", "~~~")
"""A description without any of these is a single paragraph."""
# A line `---`, `+kubebuilder:validation:Required` or `TODO: rename`.
_INTERNAL = re.compile(r"^[ \t]*(?:---|\+[a-z]|TODO\b)", re.MULTILINE)
# `Custom values may be allowed`, but not `no other values are allowed`.
_OPEN = re.compile(
    r"(?<!no )\b(?:custom|other|arbitrary) values (?:(?:are|may be|can be) )?(?:also )?(?:allowed|accepted)\b",
    re.IGNORECASE,
)


class Description(Record, frozen=True, kw_only=True):
    """A parsed description."""

    blocks: tuple[Block, ...] = ()
    consumed: tuple[str, ...] = ()
    """The syntax that the parser consumed, in reading order: list markers, fences, the quotes of enum values."""


def strip_internal_notes(description: str) -> str:
    """Remove notes for the API's own developers: text after `---`, generator markers and TODO lines."""
    text = normalize_text(description).strip(" \n")
    return "\n".join(split_internal_lines(text.split("\n"))[0]) if _INTERNAL.search(text) else description


@lru_cache(maxsize=32_768)
def parse_description(description: str) -> Description:
    """Return the blocks of a description. The text of each block is a msgid."""
    text = normalize_text(description).strip(" \n")
    if not text:
        return Description()
    blocks, consumed = _parse_blocks(convert_markup(text)) or _parse_blocks(Markup(text)) or ((), ())
    return Description(blocks=blocks, consumed=consumed)


def _parse_blocks(markup: Markup) -> tuple[tuple[Block, ...], tuple[str, ...]] | None:
    """Return the blocks and the consumed syntax; None if a list marker that replaced a tag would be shown as text."""
    if not any(mark in markup.text for mark in _COMPLEX):
        return (Paragraph(text=join_lines([markup.text])),), markup.consumed
    consumed: list[str] = []
    blocks = _mark_open_enums(Parser(list(split_joined_lists(markup.text.split("\n"))), consumed).parse())
    for mark in markup.given:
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
