"""Join the list items that are inside a run of text to the list around that text.

CommonMark sees one item in `- All: each - None: no one`, which YAML has folded into a line, and in `- One<br>- Two`.
`boxes` is always the stack of open containers, with the innermost last.
"""

import re

from msgspec.structs import replace

from apiglot.text.blocks import Block, ListBlock, Paragraph
from apiglot.text.commonmark.boxes import Box, TextRanges
from apiglot.text.go.comments import parse_lines
from apiglot.text.lines import MARKER, split_joined_lists


def has_folded_items(marker: str, lines: str) -> bool:
    """Return whether the first line of an item, which follows `marker`, holds further items."""
    first_line = marker + lines.partition("\n")[0]
    return bool(MARKER.match(first_line)) and len(list(split_joined_lists([first_line]))) > 1


def parse_after_break(lines: str) -> tuple[Block, ...]:
    """Parse the text after a `<br>`, where `2. Fire` is an item although the line parser starts no list at 2."""
    number = re.match(r"\d{1,2}(?=[.)] )", lines)
    if number and int(number[0]) > 1 and "\n" not in lines:
        match parse_lines("1" + lines[number.end() :]):
            case [ListBlock() as numbered]:
                return (replace(numbered, start=int(number[0])),)
    return parse_lines(lines)


def continue_list(boxes: list[Box], new: ListBlock, positions: TextRanges) -> bool:
    """Add items that follow a `<br>` to the list before it. Return whether there is such a list."""
    box = boxes[-1]
    if not box.blocks:
        return False
    previous = box.blocks[-1]
    if isinstance(previous, ListBlock):
        if not _is_continuation(previous, new):
            return False
        box.blocks[-1] = replace(previous, items=previous.items + new.items)
        return True

    # `- One<br>- Two` continues the open Markdown list, but `- Clays:<br>- Red` starts a nested one.
    starts_nested_list = isinstance(previous, Paragraph) and previous.text.endswith(":")
    if not box.is_markdown("item") or starts_nested_list:
        return False
    open_list = boxes[-2]
    is_numbered = "start" in open_list.attributes
    if new.ordered != is_numbered:
        return False
    _start_next_item(boxes)
    add_siblings(boxes, new, positions)
    return True


def _is_continuation(previous: ListBlock, new: ListBlock) -> bool:
    if previous.ordered != new.ordered:
        return False
    return not new.ordered or new.start == previous.start + len(previous.items)


def add_siblings(boxes: list[Box], new: ListBlock, positions: TextRanges) -> None:
    """Fill the open item with the first of some items, and add the others after it. The last one stays open."""
    open_item = boxes[-1]
    for index, item in enumerate(new.items):
        if index > 0:
            _start_next_item(boxes)
        open_item.blocks = list(item.blocks)
        if item.text:
            paragraph = Paragraph(text=item.text)
            positions[paragraph] = positions[item]
            open_item.blocks.insert(0, paragraph)


def _start_next_item(boxes: list[Box]) -> None:
    """Move the content of the open item to its list. The box stays open, since the parser will end it only once."""
    open_list, open_item = boxes[-2:]
    open_list.parts.append(Box("item", open_item.start, blocks=open_item.blocks))
    open_item.blocks = []
