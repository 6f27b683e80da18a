"""Turn a CommonMark description into blocks, and record where each of their texts is in the source.

Markdown and HTML open the same containers, so one can hold the other. A run of text between two of their borders is
taken from the source as typed, because it is a msgid.

>>> blocks, positions = parse_commonmark("Modes:<ul><li>**On**</li></ul>")
>>> [node.text for _, node in iter_translatable(blocks)], positions
(['Modes:', '**On**'], ((0, 6), (14, 20)))

The reader follows the parser's events. An inline event extends the current run of text. A block event ends the run,
and can open or close a container. builder.py turns the runs and containers into blocks.
"""

import re
from typing import Any

from apiglot.text.blocks import Block, CodeBlock, Divider, iter_translatable
from apiglot.text.commonmark.boxes import Box, Kind, Position, TextRanges
from apiglot.text.commonmark.builder import LOOKBEHIND, MAX_DEPTH, PARENTS, BlockBuilder
from apiglot.text.commonmark.events import iter_events
from apiglot.text.commonmark.repairs import Repaired, looks_like_prose, repair, restore_protected
from apiglot.text.commonmark.tags import (
    BLOCK_ELEMENTS,
    HEADINGS,
    TAG,
    HtmlTag,
    list_closed_elements,
    parse_tag,
    read_code,
)
from apiglot.text.go.code import join_code_lines

_MARKDOWN_BOXES: dict[str, Kind] = {
    "BlockQuote": "quote", "List": "list", "Item": "item",
    "Table": "table", "TableHead": "row", "TableRow": "row", "TableCell": "cell",
}  # fmt: skip
_HTML_BOXES: dict[str, Kind] = {
    "blockquote": "quote", "ul": "list", "ol": "list", "li": "item", "table": "table", "tr": "row", "td": "cell",
    "th": "cell", "details": "fold", "summary": "summary", **dict.fromkeys(HEADINGS, "heading"),
}  # fmt: skip
_IMPLIED_TAGS: dict[Kind, str] = {"list": "ul", "table": "table", "row": "tr"}
"""The parents that are opened if they are missing, as for an `<li>` outside a list."""
_INLINE_CONTAINERS = frozenset({"Emphasis", "Strong", "Link", "Image"})
_FORMATTING = frozenset({"a", "b", "code", "em", "font", "i", "span", "strong"})
# The end of `It is hot.`, `(or cold.)` or a bold title such as `**Note**`.
_SENTENCE_END = re.compile(r"(?:[.!?:;。！？：；][)\"'”’）」*_]*|</(?:b|strong)>|\*\*)\s*\Z")  # noqa: RUF001
_ABBREVIATION = re.compile(r"\b(?:e\.g|i\.e)\.\s*\Z")
_AFTER_BREAK = re.compile(r"\s*(?:<br\s*/?>|[-*+•・] |\d{1,2}[.)] |\Z)", re.IGNORECASE)
"""What makes a line break end a text, whatever precedes it."""


def parse_commonmark(description: str) -> tuple[tuple[Block, ...], tuple[Position, ...]]:
    """Return the blocks of a description, and the range in it of each text that `iter_texts` yields."""
    positions = TextRanges()
    blocks = tuple(_Reader(repair(description), positions).read())
    return blocks, tuple(positions[node] for _, node in iter_translatable(blocks))


class _Reader:
    """Reads one repaired text."""

    def __init__(self, source: Repaired, positions: TextRanges, depth: int = 0) -> None:
        self._source = source
        self._text = source.text
        self._positions = positions
        self._depth = depth
        self._closed_tags = list_closed_elements(source.text)
        self._builder = BlockBuilder(source, positions)
        self._inline_depth = 0
        """The number of open Markdown links and emphases, inside which no tag ends the text."""
        self._read_until = 0
        """The events before this position have been read with their block."""

    def read(self) -> list[Block]:
        for name, value, start, end in iter_events(self._text):
            if name == "End":
                self._end(value, start)
            elif end > self._read_until:
                self._read_event(name, value, max(start, self._read_until), end)
        self._builder.close_down_to(1, len(self._text))
        return self._builder.boxes[0].blocks

    def _extend(self, start: int, end: int) -> None:
        """Add a range to the current run of text, or start a run with it."""
        if self._builder.run:
            run_start, run_end = self._builder.run
            self._builder.run = (run_start, max(end, run_end))
        elif start < end:
            # The event of an escaped character starts after its backslash.
            if start > self._read_until and self._text[start - 1] == "\\":
                start -= 1
            self._builder.run = (start, end)

    # Markdown

    def _read_event(self, name: str, value: Any, start: int, end: int) -> None:
        if name == "InlineHtml":
            self._read_tag(start, end)
        elif name in _INLINE_CONTAINERS:
            self._inline_depth += 1
            self._extend(start, end)
        elif name in ("Text", "Code", "SoftBreak", "HardBreak"):
            self._extend(start, end)
        else:
            self._builder.end_run()
            self._read_block(name, value, start, end)

    def _read_block(self, name: str, value: Any, start: int, end: int) -> None:
        if name != "HtmlBlock":
            self._builder.boxes[-1].has_markdown_blocks = True
        if name in _MARKDOWN_BOXES:
            # The value of a list is its first number, or None for bullets.
            attributes = {"start": str(value)} if name == "List" and value is not None else {}
            self._builder.boxes.append(Box(_MARKDOWN_BOXES[name], start, attributes=attributes))
        elif name == "Rule":
            self._builder.add_block(Divider())
        elif name == "Heading":
            self._read_heading(int(value["level"].removeprefix("H")), start, end)
        elif name == "CodeBlock":
            self._read_code(value, start, end)
        elif name == "HtmlBlock":
            self._read_html(start, end)

    def _end(self, name: str, start: int) -> None:
        """Close the Markdown element that began at `start`, with any HTML that is still open inside it."""
        if name in _INLINE_CONTAINERS:
            self._inline_depth = max(0, self._inline_depth - 1)
            return
        self._builder.end_run()
        if name not in _MARKDOWN_BOXES:
            return
        for index in reversed(range(1, len(self._builder.boxes))):
            box = self._builder.boxes[index]
            if box.is_markdown(_MARKDOWN_BOXES[name]) and box.start == start:
                self._builder.close_down_to(index, start)
                return

    def _read_heading(self, level: int, start: int, end: int) -> None:
        """Add a heading as a paragraph that starts with `#`, even if the source underlines it."""
        lines = self._builder.mask_markers(start, end).rstrip()
        is_underlined = "\n" in lines
        title = lines.rpartition("\n")[0] if is_underlined else lines
        if title.strip("# "):
            marker = "#" * level + " " if is_underlined else ""
            self._builder.add_text(marker + title, start, start + len(title.rstrip()))
        # This box swallows the events of the title.
        self._builder.boxes.append(Box("heading", end))

    def _read_code(self, value: Any, start: int, end: int) -> None:
        """Add a code block, unless it is only indented HTML or indented prose."""
        kind, content = value  # The kind is "Indented", or {"Fenced": "yaml title"}.
        self._read_until = end
        lines = restore_protected(content).split("\n")
        if kind == "Indented" and content.strip():
            is_in_html = any(box.is_html for box in self._builder.boxes)
            if is_in_html and TAG.match(content.lstrip()):
                self._read_until = start  # `_read_html` would skip a range that counts as read.
                self._read_html(start, end)
                return
            first_paragraph = content.strip().partition("\n\n")[0]
            is_prose = looks_like_prose(first_paragraph.split("\n"), after=self._builder.get_text_before(start))
            if self._depth < MAX_DEPTH and (is_in_html or is_prose):
                self._read_indented_prose(start, end)
                return
        language = kind["Fenced"].partition(" ")[0] if isinstance(kind, dict) else ""
        if code := join_code_lines(lines):
            self._builder.add_block(CodeBlock(text=code, language=language))

    def _read_indented_prose(self, start: int, end: int) -> None:
        """Parse a range again without its indentation."""
        text = self._builder.mask_markers(start, end)
        leading_spaces = len(text) - len(text.lstrip(" "))
        margin = max(1, self._builder.get_column(start) + leading_spaces)
        indentations = re.finditer(rf"^ {{1,{margin}}}", text, re.MULTILINE)
        deletions = [(match.start(), match.end(), "") for match in indentations]
        dedented = Repaired(text, self._source.offsets[start:end]).apply(deletions)
        self._builder.boxes[-1].blocks += _Reader(dedented, self._positions, self._depth + 1).read()

    # HTML

    def _read_html(self, start: int, end: int) -> None:
        """Read the tags and texts of an HTML block, which the parser leaves whole. A tag in backticks is text."""
        without_code = re.sub(r"`[^`\n]+`", lambda code: " " * len(code[0]), self._text[start:end])
        for match in TAG.finditer(without_code):
            tag_start, tag_end = start + match.start(), start + match.end()
            # The tags inside `<pre>` have been read as its code.
            if tag_start >= self._read_until:
                self._extend(max(start, self._read_until), tag_start)
                self._read_until = tag_end
                self._read_tag(tag_start, tag_end)
        self._extend(max(start, self._read_until), end)
        self._read_until = max(end, self._read_until)
        self._builder.end_run()

    def _read_tag(self, start: int, end: int) -> None:
        tag = parse_tag(self._text[start:end])
        if tag and tag.name in _FORMATTING & self._closed_tags:
            change = -1 if tag.is_closing else 1
            self._builder.formatting_depth = max(0, self._builder.formatting_depth + change)
        is_in_link_or_emphasis = self._inline_depth > 0
        if tag is None or is_in_link_or_emphasis or not self._ends_text(tag, start, end):
            self._extend(start, end)
            return

        self._builder.end_run()
        if tag.name == "hr":
            self._builder.add_block(Divider())
        elif tag.name == "pre" and not tag.is_closing:
            self._read_preformatted(end)
        elif tag.name in _HTML_BOXES and tag.is_closing:
            if index := self._builder.find_open(_HTML_BOXES[tag.name]):
                self._builder.close_down_to(index, start)
        elif tag.name in _HTML_BOXES:
            self._open(tag, start, end)

    def _ends_text(self, tag: HtmlTag, start: int, end: int) -> bool:
        """Return whether a tag ends the current message, instead of being a part of it."""
        if tag.name not in BLOCK_ELEMENTS:
            return False
        box = self._builder.boxes[-1]
        # These are one line, so they cannot hold blocks.
        if box.is_markdown("cell") or box.is_markdown("heading"):
            return False
        before = ""
        if self._builder.run:
            run_start, _ = self._builder.run
            before = self._text[max(run_start, start - LOOKBEHIND) : start]
        if tag.name == "br":
            return self._break_ends_text(before, end)
        return tag.is_markup(self._closed_tags) or (tag.name == "p" and _can_precede_paragraph(before))

    def _break_ends_text(self, before: str, end: int) -> bool:
        """`Hot.<br>Wait.` is two messages. `Hot,<br>or off.` is one, because a sentence is translated whole."""
        if self._builder.formatting_depth or self._builder.boxes[-1].kind in ("cell", "summary"):
            return False
        if _AFTER_BREAK.match(self._text, end):
            return True
        return _is_between_sentences(before) and not _ABBREVIATION.search(before)

    def _read_preformatted(self, start: int) -> None:
        closing = re.compile(r"</pre\s*>|\Z", re.IGNORECASE).search(self._text, start)
        assert closing
        self._read_until = closing.end()
        markup = self._builder.mask_markers(start, closing.start())
        # The `yaml` of `<code class="language-yaml">`.
        language = re.match(r"""\s*<code[^<>]*class=["']?lang(?:uage)?-([\w+-]+)""", markup)
        if code := join_code_lines(read_code(markup).split("\n")):
            self._builder.add_block(CodeBlock(text=code, language=language[1] if language else ""))

    def _open(self, tag: HtmlTag, start: int, end: int) -> None:
        """Open an element. As in HTML, it ends the previous item, row or cell, and implies a missing parent."""
        kind = _HTML_BOXES[tag.name]
        if parent := PARENTS.get(kind):
            if index := self._builder.find_open(parent):
                self._builder.close_down_to(index + 1, start)
            elif parent in _IMPLIED_TAGS:
                self._open(HtmlTag(_IMPLIED_TAGS[parent], is_closing=False, attributes={}), start, end)
        self._builder.boxes.append(Box(kind, end, tag.name, tag.attributes))


def _is_between_sentences(before: str) -> bool:
    return not before.strip() or bool(_SENTENCE_END.search(before))


def _can_precede_paragraph(before: str) -> bool:
    """Return whether an unclosed `<p>` after a text is a tag. In `<host>:<p>`, it is a port."""
    if before.endswith("\n"):
        return True
    return _is_between_sentences(before) and not before.endswith(":")
