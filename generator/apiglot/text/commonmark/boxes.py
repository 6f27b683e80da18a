"""The containers that are open while a description is parsed, and the blocks that each becomes.

builder.py keeps them on a stack. `<ul><li>One</li></ul>` gives a "list" box with one "item" box in its `parts`, and
becomes a `ListBlock`. A fold is a `<details>` element.
"""

from dataclasses import dataclass, field
from typing import Literal

from apiglot.text.blocks import Block, Fold, Item, ListBlock, Paragraph, Quote, Table

Kind = Literal["root", "quote", "list", "item", "table", "row", "cell", "fold", "summary", "heading"]
MAX_COLUMNS = 64
Position = tuple[int, int]


class TextRanges:
    """The range in the source of each text. Equal texts can be in several places, so they go by identity."""

    def __init__(self) -> None:
        self._by_id: dict[int, tuple[object, Position]] = {}

    def __getitem__(self, node: object) -> Position:
        return self._by_id[id(node)][1]

    def __setitem__(self, node: object, position: Position) -> None:
        # Holding the node keeps its id from being reused.
        self._by_id[id(node)] = node, position


@dataclass
class Box:
    """An open container."""

    kind: Kind
    start: int
    """Where its content starts, or its marker if it is Markdown."""
    tag: str = ""
    """The element's name; empty for Markdown."""
    attributes: dict[str, str] = field(default_factory=dict)
    blocks: list[Block] = field(default_factory=list)
    """Its content, apart from `parts`."""
    parts: list[Box] = field(default_factory=list)
    """The closed items, rows, cells or summary."""
    has_markdown_blocks: bool = False

    @property
    def is_html(self) -> bool:
        """Whether an HTML tag opened it."""
        return bool(self.tag)

    def is_markdown(self, kind: Kind) -> bool:
        """Return whether it is a container of some kind that Markdown opened, and not HTML."""
        return self.kind == kind and not self.tag

    def read_number(self, attribute: str, default: int, limit: int) -> int:
        """Return a numeric attribute."""
        value = self.attributes.get(attribute, "")
        return min(int(value[:10]), limit) if value.isascii() and value.isdecimal() else default


def convert_box(box: Box, positions: TextRanges) -> list[Block]:
    """Return the blocks of a closed container. Text that is outside its items or cells comes first."""
    match box.kind:
        case "list":
            return [*box.blocks, *_convert_list(box, positions)]
        case "table":
            return [*box.blocks, *_convert_table(box)]
        case "quote":
            return [Quote(blocks=tuple(box.blocks))] if box.blocks else []
        case "fold":
            return _convert_fold(box)
    return box.blocks


def _convert_list(box: Box, positions: TextRanges) -> list[Block]:
    items = []
    for part in box.parts:
        match part.blocks:
            case [Paragraph() as first, *others]:
                items.append(Item(text=first.text, blocks=tuple(others)))
                positions[items[-1]] = positions[first]
            case others:
                items.append(Item(text="", blocks=tuple(others)))
    if not items:
        return []
    # A Markdown list has no tag. It has the attribute `start` if it is numbered.
    is_numbered = box.tag == "ol" or "start" in box.attributes
    if not is_numbered:
        return [ListBlock(items=tuple(items))]
    start = box.read_number("start", default=1, limit=999_999_999)
    letters = box.attributes.get("type") == "a"
    return [ListBlock(ordered=True, start=start, letters=letters, items=tuple(items))]


def _convert_table(box: Box) -> list[Block]:
    rows = [row for row in box.parts if row.parts]
    outside_cells = _list_blocks_of_parts(box)
    if not rows:
        return outside_cells
    if not all(_is_simple(cell) for row in rows for cell in row.parts):
        # A cell of Markdown holds one line, so each row becomes an item.
        items = (Item(text="", blocks=tuple(_list_blocks_of_parts(row))) for row in rows)
        return [*outside_cells, ListBlock(items=tuple(items))]

    grid = _lay_out_cells(rows)
    # The first row of a `Table` is its header. An HTML table whose first row has data gets an empty one.
    first_row_tags = {cell.tag for cell in rows[0].parts}
    if first_row_tags in ({"td"}, {"th", "td"}):
        grid.insert(0, {})
    width = max(max(row, default=0) for row in grid) + 1
    empty = Paragraph(text="")
    padded_rows = []
    for texts in grid:
        padded_rows.append(tuple(texts.get(column, empty) for column in range(width)))
    return [*outside_cells, Table(rows=tuple(padded_rows))]


def _list_blocks_of_parts(box: Box) -> list[Block]:
    return [block for part in box.parts for block in part.blocks]


def _is_simple(cell: Box) -> bool:
    return len(cell.blocks) <= 1 and all(isinstance(block, Paragraph) for block in cell.blocks)


def _lay_out_cells(rows: list[Box]) -> list[dict[int, Paragraph]]:
    """Return the texts of each row by column. A cell that spans others leaves them empty."""
    grid = []
    # For each column, the first row that no `rowspan` from above covers.
    taken_until: dict[int, int] = {}
    for number, row in enumerate(rows):
        texts, column = {}, 0
        for cell in row.parts:
            while taken_until.get(column, 0) > number:
                column += 1
            paragraphs = [block for block in cell.blocks if isinstance(block, Paragraph)]
            texts[column] = paragraphs[0] if paragraphs else Paragraph(text="")
            width = max(1, cell.read_number("colspan", default=1, limit=MAX_COLUMNS - column))
            for spanned in range(column, column + width):
                taken_until[spanned] = number + cell.read_number("rowspan", default=1, limit=len(rows))
            column += width
        grid.append(texts)
    return grid


def _convert_fold(box: Box) -> list[Block]:
    """Return a collapsible block, or plain blocks if there is no summary or nothing to collapse."""
    match _list_blocks_of_parts(box):
        case [Paragraph() as summary, *others] if others or box.blocks:
            return [Fold(summary=summary, blocks=(*others, *box.blocks))]
        case others:
            return [*others, *box.blocks]
