"""Collect the runs of text and the containers that structure.py reports, and turn them into blocks.

A finished run goes through the parser for Go comments, to find lists that CommonMark does not see:
`Modes: - All: each one - None: no one`.
"""

import re

from msgspec.structs import replace

from apiglot.text.blocks import Block, ListBlock, Paragraph, iter_translatable
from apiglot.text.commonmark.boxes import Box, Kind, Position, TextRanges, convert_box
from apiglot.text.commonmark.folded_lists import add_siblings, continue_list, has_folded_items, parse_after_break
from apiglot.text.commonmark.repairs import Repaired, restore_protected
from apiglot.text.go.comments import parse_lines
from apiglot.text.go.parser import join_lines
from apiglot.text.lines import mark_fenced_lines
from apiglot.text.translated.positions import search_positions

MAX_DEPTH = 12
"""Deeper containers are flattened."""
_MAX_BOXES = 2 * MAX_DEPTH
"""Each level of a list has two boxes: the list and its item."""
_MAX_SEARCH = 4 * MAX_DEPTH
"""Bounds the searches through open containers and their markers."""
LOOKBEHIND = 40
"""The number of characters that are examined before a position."""
PARENTS: dict[Kind, Kind] = {"item": "list", "row": "table", "cell": "row", "summary": "fold"}

_BREAK = re.compile(r"<br\s*/?>\s*\Z", re.IGNORECASE)
# The first line of one of GitHub's callouts: `[!NOTE]\n`.
_ALERT = re.compile(r"\[!\w+\](?= *\n)")
_QUOTE_MARKERS = re.compile(r"(?:> ?)+\Z")


class BlockBuilder:
    """Builds the blocks of one repaired text. All offsets are in that text."""

    def __init__(self, source: Repaired, positions: TextRanges) -> None:
        self._source = source
        self._text = source.text
        self._positions = positions
        self._quote_markers: dict[int, str] = {}
        """The quotation markers before a paragraph, by its id."""
        self.boxes = [Box("root", 0)]
        """The open containers, with the innermost last."""
        self.run: Position | None = None
        """The range of the text that is being collected."""
        self.formatting_depth = 0
        """The number of elements such as `<b>` that are open in this run."""

    def add_block(self, block: Block) -> None:
        """Add a block to the innermost container."""
        self.boxes[-1].blocks.append(block)

    def get_column(self, position: int) -> int:
        """Return the distance of a position from the start of its line."""
        return position - self._text.rfind("\n", 0, position) - 1

    def get_text_before(self, position: int) -> str:
        """Return the last few characters before a position."""
        return self._text[max(0, position - LOOKBEHIND) : position]

    # Containers

    def find_open(self, kind: Kind) -> int | None:
        """Return the index of the innermost element of a kind, if any. HTML cannot close a container of Markdown."""
        for index in reversed(range(max(1, len(self.boxes) - _MAX_SEARCH), len(self.boxes))):
            box = self.boxes[index]
            # A cell of a nested table does not belong to a row of the outer one.
            if not box.is_html or (kind == "row" and box.kind == "table"):
                break
            if box.kind == kind:
                return index
        return None

    def close_down_to(self, count: int, end: int) -> None:
        """Close the innermost containers until `count` remain, and add each to its parent."""
        self.end_run()
        while len(self.boxes) > count:
            box = self.boxes.pop()
            parent = self.boxes[-1]
            parent.has_markdown_blocks |= box.has_markdown_blocks
            if len(self.boxes) > _MAX_BOXES:
                parent.blocks += box.blocks
            elif parent.kind == PARENTS.get(box.kind):
                self._join_cell(box, end)
                parent.parts.append(box)
            elif box.kind == "heading":
                parent.blocks += self._mark_heading(box)
            elif parent.kind == "list" and parent.parts and parent.is_html:
                # A nested list after its item instead of inside it, as in `<li>a</li><ul>...</ul>`.
                parent.parts[-1].blocks += convert_box(box, self._positions)
            else:
                parent.blocks += self._convert(box)

    def _convert(self, box: Box) -> list[Block]:
        """Return the blocks of a closed container. Only a Markdown quotation needs more than `convert_box`."""
        if box.is_markdown("quote"):
            box.blocks = [self._restore_quote_markers(block) for block in box.blocks]
            is_nested = any(parent.kind == "quote" for parent in self.boxes)
            # One paragraph needs no container: its marker says that it is quoted.
            if _is_one_quoted_paragraph(box.blocks) and not is_nested:
                return box.blocks
        return convert_box(box, self._positions)

    def _restore_quote_markers(self, block: Block) -> Block:
        """The msgid of a quoted paragraph starts with its markers."""
        # A marker before a digit or `=` would later be read as a comparison: `> 0`.
        if not isinstance(block, Paragraph) or re.match(r"[\d=>]", block.text):
            return block
        marked = replace(block, text=f"{self._quote_markers.get(id(block), '> ')}{block.text}")
        self._positions[marked] = self._positions[block]
        return marked

    def _mark_heading(self, box: Box) -> list[Block]:
        """Give the text of an HTML heading its Markdown marker: `### Title` for `<h3>`."""
        match box.blocks:
            case [Paragraph() as title, *others] if box.is_html:
                level = int(box.tag.removeprefix("h"))
                marked = replace(title, text=f"{'#' * level} {title.text}")
                self._positions[marked] = self._positions[title]
                return [marked, *others]
        return box.blocks

    def _join_cell(self, box: Box, end: int) -> None:
        """Make one text of an HTML cell that has several paragraphs or a list."""
        if box.kind != "cell" or not box.is_html or box.has_markdown_blocks:
            return
        markup = self.mask_markers(box.start, end)
        is_one_text = len(box.blocks) == 1 and isinstance(box.blocks[0], Paragraph)
        if not box.blocks or is_one_text:
            return
        needs_blocks = re.search(r"(?i)<(?:pre|table|details)\b", markup)
        if not needs_blocks:
            text, start = _strip(markup, box.start)
            box.blocks = [self._create_paragraph(text, start, start + len(text))]

    # Texts

    def end_run(self) -> None:
        """Add the text that was being collected to the innermost container."""
        run = self.run
        self.run = None
        self.formatting_depth = 0
        box = self.boxes[-1]
        # The reader adds the title of a Markdown heading at its start. This run only repeats the title.
        if box.is_markdown("heading"):
            self.boxes.pop()
            return
        if not run:
            return
        run_start, run_end = run
        text, start = _strip(self.mask_markers(run_start, run_end), run_start)
        if not text:
            return

        if box.is_markdown("cell"):
            self.add_text(text.replace("\\|", "|"), start, start + len(text))
        elif box.kind in ("cell", "summary", "heading"):
            self.add_text(text, start, start + len(text))
        elif box.kind == "quote" and (alert := _ALERT.match(text)):
            self.add_text(alert[0], start, start + alert.end())
            rest, rest_start = _strip(text[alert.end() :], start + alert.end())
            self._split_paragraph(rest, rest_start)
        else:
            self._split_paragraph(text, start)

    def _split_paragraph(self, text: str, start: int) -> None:
        """Add a paragraph, or the lists and code in it that have no markup or that YAML folded into one line."""
        box = self.boxes[-1]
        lines = self._dedent(text, start)
        starts_item = box.is_markdown("item") and not box.blocks
        marker = self._text[box.start : start].lstrip() if starts_item else ""
        has_siblings = bool(marker) and has_folded_items(marker, lines)
        follows_break = bool(_BREAK.search(self.get_text_before(start)))
        if follows_break:
            blocks = parse_after_break(lines)
        elif has_siblings:
            blocks = parse_lines(marker + lines)
        else:
            blocks = parse_lines(lines)

        is_one_paragraph = len(blocks) == 1 and isinstance(blocks[0], Paragraph)
        # A text that starts with `>` keeps the line parser's paragraph, which has lost the markers of further lines.
        if is_one_paragraph and not text.startswith(">"):
            self.add_text(text, start, start + len(text))
            return

        nodes = (node for _, node in iter_translatable(blocks))
        for node, (first, last) in zip(nodes, search_positions(text, blocks), strict=True):
            self._positions[node] = self._source.locate(start + first, start + last)
        if blocks and isinstance(blocks[0], ListBlock):
            leading_list = blocks[0]
            if has_siblings:
                add_siblings(self.boxes, leading_list, self._positions)
                blocks = blocks[1:]
            elif follows_break and continue_list(self.boxes, leading_list, self._positions):
                blocks = blocks[1:]
        box.blocks += blocks

    def _dedent(self, text: str, start: int) -> str:
        """Remove the indentation that the further lines of a text have from its container."""
        if column := self.get_column(start):
            text = re.sub(rf"\n {{1,{column}}}", "\n", text)
        if not self.boxes[-1].is_html:
            return text
        # Inside HTML, indentation does not mean code.
        lines = mark_fenced_lines(text.split("\n"))
        return "\n".join(line if is_fenced else line.lstrip(" ") for line, is_fenced in lines)

    def add_text(self, text: str, start: int, end: int) -> None:
        """Add a paragraph that stands for a range."""
        self.add_block(self._create_paragraph(text, start, end))

    def _create_paragraph(self, text: str, start: int, end: int) -> Paragraph:
        paragraph = Paragraph(text=join_lines(text.strip().split("\n")))
        self._positions[paragraph] = self._source.locate(start, end)
        if markers := _QUOTE_MARKERS.search(self._text[max(0, start - _MAX_SEARCH) : start]):
            self._quote_markers[id(paragraph)] = markers[0]
        return paragraph

    def mask_markers(self, start: int, end: int) -> str:
        """Return a range of the text with spaces in place of the markers of the open quotations."""
        text = self._text[start:end]
        depth = sum(box.is_markdown("quote") for box in self.boxes[:_MAX_SEARCH])
        if depth:
            text = re.sub(rf"(?<=\n)(?: *>){{1,{depth}}}", lambda markers: " " * len(markers[0]), text)
        return restore_protected(text)


def _strip(text: str, start: int) -> tuple[str, int]:
    """Return a text without surrounding white space, and its new start."""
    return text.strip(), start + len(text) - len(text.lstrip())


def _is_one_quoted_paragraph(blocks: list[Block]) -> bool:
    """Return whether blocks are one paragraph with a quotation marker, not counting the `[!NOTE]` of a callout."""
    texts = [block.text for block in blocks if isinstance(block, Paragraph) and block.text.startswith(">")]
    if not texts or len(texts) != len(blocks):
        return False
    if re.fullmatch(r"> ?\[!\w+\]", texts[0]):
        del texts[0]
    return len(texts) == 1
