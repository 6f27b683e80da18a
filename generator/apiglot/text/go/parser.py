"""Parse normalized lines into paragraphs, lists, tables, code and enum tables.

This is a recursive descent over lines: the lines of each list item get a parser of their own. Go comments have little
markup, so heuristics also recognize lists and code without any:

>>> lead, options = Parser(["Valid options are:", "Local - on the node.", "None - off."], []).parse()
>>> [item.text for item in options.items]
['Local - on the node.', 'None - off.']
"""

import re
from collections.abc import Sequence
from itertools import pairwise

from apiglot.text.blocks import Block, CodeBlock, EnumTable, EnumValue, Item, ListBlock, Paragraph, Table
from apiglot.text.go.code import (
    Code,
    dedent_lines,
    find_diagram,
    find_fenced_code,
    find_indented_code,
    find_json,
    find_yaml,
    is_prose,
    join_code_lines,
    take_paragraph,
)
from apiglot.text.lines import MARKER
from apiglot.text.wrapping import unwrap_cjk

ENUM_TITLE = "Possible enum values:"

# ``  - `"A"` means x``, as upstream's tool writes enum values.
_ENUM = re.compile(r' - `"(.*?)"`(?: |$)(.*)')
# `"A": meaning`, `'A' (default) - meaning`, `` `A` `` alone.
_TERM = re.compile(r"""(?:`[^`]+`|'[^']+'|"[^"]+")(?: \([^)]*\))?(?:: | - |:?$)""")
# `"A"` or `"A":` with its meaning on the lines below.
_BARE_TERM = re.compile(r"(?:`[^`]+`|'[^']+'|\"[^\"]+\"):?$")
# `pods - the number of pods`, `every day:      0 3 * * *`: a name and what it means, in a line of its own.
_DASH_ITEM = re.compile(r"\S+ +(?:-{1,2}|[\u2013\u2014]) \S")
_ALIGNED_ITEM = re.compile(r"[^\s:][^:]{0,60}: {2,}\S")
# `Always: the image is pulled`, where a colon announces a list; `Note: ` and the like are sentences.
_COLON_ITEM = re.compile(
    r"(?!(?:Note|Important|Warning|Default|Deprecated|Example|Examples|TODO):)[A-Z]\w*: \S+ \S+ \S"
)
# `|---|:--:|`: what makes the line above it the head of a table.
_RULER = re.compile(r" *\|?(?: *:?-+:? *\|)+(?: *:?-+:? *)?$")
# A bar between two cells; `\|` is a character.
_BAR = re.compile(r"(?<!\\)\|")
# `## Heading`, `---`, `+kubebuilder:...`, `TODO: x`, `> quote`.
_STANDALONE = re.compile(r"#{1,6} |-{3,}$|={3,}$|\+[a-z][\w.:-]*(?:=|$)|TODO\b|>")
# `> text`, `> > text`.
_QUOTE = re.compile(r"((?:> ?)+)(.*)")
_NOT_QUOTED_PROSE = re.compile(
    r"> ?(?:=|\d++(?![.)] ))"  # The comparisons `>= 5` and `> 0`, but not the list `> 1. Renew`.
    r"|>>>"  # Python's prompt.
    r"|(?:> ?)+(?:$|```|~~~|#{1,6} |\||\[!\w+\]$)"  # A quoted blank line, fence, heading, table row or `[!NOTE]`.
)
# These start a paragraph if the line above lacks a full stop.
_NOTE_LABEL = re.compile(r"D(?:eprecated|EPRECATED)\b|(?:Note|NOTE|Warning|WARNING|Important|IMPORTANT): ")
# `Default:` at the end of a line, whose value was wrapped to the next.
_VALUE_LABEL = re.compile(r"\b(?:default|minimum|maximum)(?: value)?:\Z", re.IGNORECASE)
# White space that a browser would show as one space.
_SPACES = re.compile(r" {2,}")

_MAX_DEPTH = 8
"""Lists are nested no deeper than this; more is text."""
_NESTED_INDENT = 2
"""A line that is indented this much more than a marker belongs to its item."""
_MAX_UNCLOSED = 50
"""Each search for the end of unclosed code scans ahead, so their number is limited."""
_SIBLING_LOOKAHEAD = 20
"""An ambiguous list marker needs a second one within this many lines."""
_CONTINUATION_LOOKAHEAD = 1_000
"""The number of lines searched for the next item of a list."""
_WRAPPED_LENGTH = 60
"""A line of this length was probably wrapped, so the next one continues its sentence."""


class Parser:
    """A line-based parser. Each `read_` method consumes one block and returns False if none starts here."""

    def __init__(self, lines: Sequence[str], consumed: list[str], depth: int = 0) -> None:
        self.lines = lines
        self.consumed = consumed
        """Collects the syntax that is in no block, so that tests can prove that no character is lost."""
        self.depth = depth
        self.index = 0
        self.blocks: list[Block] = []
        self.pending: list[str] = []
        """The lines of the paragraph that is being read."""
        self.follows_blank = True
        """Whether the current line is the first, or follows a blank one."""
        self.in_quoted_code = False
        self.next_number = 1
        """The number that would continue the last numbered list, even after a paragraph."""
        self.searches_left = _MAX_UNCLOSED

    def parse(self) -> tuple[Block, ...]:
        """Return the blocks of all lines."""
        while self.index < len(self.lines):
            line = self.lines[self.index]
            body = line.strip(" ")
            if not body:
                self.end_paragraph()
                self.index += 1
                self.follows_blank = True
                continue
            if not (
                self.read_table(line)
                or self.read_code(line, body)
                or self.read_list(line, body)
                or self.read_standalone_line(body)
            ):
                if _NOTE_LABEL.match(body) and not self.at_sentence_start():
                    self.end_paragraph()
                self.pending.append(body)
                self.index += 1
            self.follows_blank = False
        self.end_paragraph()
        return tuple(self.blocks)

    def end_paragraph(self) -> None:
        """Add the paragraph that is being read."""
        if self.pending:
            self.blocks.append(Paragraph(text=join_lines(self.pending)))
            self.pending = []

    def preceding_text(self) -> str:
        """Return the text before the current line."""
        if self.pending:
            return self.pending[-1]
        last = self.blocks[-1] if self.blocks else None
        return last.text if isinstance(last, Paragraph) else ""

    def read_code(self, line: str, body: str) -> bool:
        """Read code; False if none begins here."""
        code = self.find_code(line, body)
        if code is None:
            return False
        if code.before:
            self.pending.append(code.before)
        self.end_paragraph()
        self.consumed += code.consumed
        is_fenced = bool(code.consumed)
        is_only_indented = line.startswith(" ") and not is_fenced
        # With fewer than four spaces, lines such as `Local - on the node.` are a list.
        if is_only_indented and not line.startswith("    ") and are_definitions(code.lines):
            items = tuple(Item(text=join_lines([entry.strip()])) for entry in code.lines)
            self.blocks.append(ListBlock(items=items))
        elif is_only_indented and is_prose(code.lines):
            self.blocks += Parser(dedent_lines(code.lines), self.consumed, self.depth + 1).parse()
        elif text := join_code_lines(code.lines):
            self.blocks.append(CodeBlock(text=text, language=code.language))
        if code.after:
            self.pending.append(code.after)
        self.index = code.end
        return True

    def find_code(self, line: str, body: str) -> Code | None:
        """Return the code that begins here, if any."""
        code = None
        if line[0] == " ":
            is_top_level = self.depth == 0
            after_colon = is_top_level and self.preceding_text().endswith(":") and not MARKER.match(line)
            if after_colon or self.follows_blank:
                code = find_indented_code(self.lines, self.index, after_colon=after_colon)
        elif body[0] in "|*":
            code = find_diagram(self.lines, self.index)
        # The first line of an entry is its label, however much it looks like a key.
        starts_item = self.depth > 0 and self.index == 0
        if code is None and self.at_sentence_start() and not starts_item:
            code = find_yaml(self.lines, self.index)
        may_open_fence_or_json = body[0] in "`~" or body[-1] in "{["
        if code is None and self.searches_left and may_open_fence_or_json:
            code = find_fenced_code(self.lines, self.index) or find_json(self.lines, self.index)
            if code is None:
                self.searches_left -= 1
        return code

    def read_list(self, line: str, body: str) -> bool:
        """Read a list or an enum table."""
        marker = MARKER.match(line)
        if marker and self.starts_list(marker):
            self.end_paragraph()
            self.blocks.append(self.parse_list(marker))
            return True
        if body == ENUM_TITLE:
            return self.read_enum()
        if body[0] in "`'\"" and self.preceding_text().endswith(":") and self.read_terms(body):
            return True
        return self.read_meanings(body)

    def read_standalone_line(self, body: str) -> bool:
        """Read a line that starts its own paragraph: a heading, a generator marker or a quotation."""
        if not _STANDALONE.match(body):
            return False
        self.index += 1
        if body[0] == ">":
            self.add_quoted_line(body)
        else:
            self.end_paragraph()
            self.blocks.append(Paragraph(text=join_lines([body])))
        return True

    def add_quoted_line(self, body: str) -> None:
        """Add a line of a block quote. A wrapped paragraph keeps only its first marker."""
        marker, text = split_quote(body)
        if self.pending and not self.in_quoted_code and continues_quote(self.pending[0], body):
            self.consumed.append(marker)
            self.pending.append(text)
            return
        self.end_paragraph()
        self.pending.append(body)
        if text.startswith(("```", "~~~")):
            self.in_quoted_code = not self.in_quoted_code

    def read_enum(self) -> bool:
        """Read the enum table that kube-openapi appends to a description. A meaning may span several lines."""
        values: list[tuple[str, list[str]]] = []
        index = self.index + 1
        while index < len(self.lines):
            line = self.lines[index]
            if match := _ENUM.match(line):
                values.append((match[1], [match[2].strip()]))
            elif values and line.startswith(" ") and line.strip():
                _, meaning = values[-1]
                meaning.append(line.strip())
            else:
                break
            index += 1
        if not values:
            return False
        self.end_paragraph()
        table = tuple(EnumValue(value=value, text=join_lines(lines).strip()) for value, lines in values)
        self.blocks.append(EnumTable(values=table))
        self.consumed.append(ENUM_TITLE)
        self.consumed += ['-`""`'] * len(values)  # The bullet and the quotes of each value.
        self.index = index
        return True

    def read_terms(self, body: str) -> bool:
        """Read unmarked list items that start with a quoted term: `"A": meaning`."""
        lines = take_paragraph(self.lines, self.index)
        starts = [i for i, line in enumerate(lines) if _TERM.match(line.strip())]
        if len(starts) <= 1 or starts[0] != 0:
            return False
        if _BARE_TERM.match(body):
            end = next((i for i, line in enumerate(lines) if not _BARE_TERM.match(line.strip())), len(lines))
            # Each line is only a term, and the first other line ends the list.
            starts = list(range(end))
        else:
            end = next((i for i in range(1, len(lines)) if ends_unmarked_list(lines[i - 1], lines[i])), len(lines))
            starts = [start for start in starts if start < end]
        self.add_list(lines, starts, end)
        return True

    def read_meanings(self, body: str) -> bool:
        """Read two or more unmarked list items of the form `A - meaning`."""
        first_item = _DASH_ITEM.match(body) or _ALIGNED_ITEM.match(body) or _COLON_ITEM.match(body)
        if first_item is None:
            return False
        follows_colon = self.preceding_text().endswith(":")
        if not follows_colon and not self.at_sentence_start():
            return False
        shape = first_item.re
        lines = [line.strip() for line in take_paragraph(self.lines, self.index)]
        starts = [i for i, line in enumerate(lines) if shape.match(line)]
        # Without a colon before them, sentences such as `Format: a duration` have to be three in a row.
        may_be_prose = shape is _COLON_ITEM and not follows_colon and starts[:3] != [0, 1, 2]
        if len(starts) == 1 or may_be_prose:
            return False
        sentences = [i for i in range(1, len(lines)) if i not in starts and is_next_sentence(lines[i - 1], lines[i])]
        # A sentence after the last item is not part of it, unless other items have several sentences too.
        end = sentences[0] if sentences and sentences[0] > starts[-1] else len(lines)
        self.add_list(lines, starts, end)
        return True

    def add_list(self, lines: Sequence[str], starts: Sequence[int], end: int) -> None:
        """Add a list whose items start at the given lines, and move past it."""
        self.end_paragraph()
        stripped = [line.strip() for line in lines[:end]]
        items = [Item(text=join_lines(stripped[start:stop])) for start, stop in pairwise([*starts, end])]
        self.blocks.append(ListBlock(items=tuple(items)))
        self.index += end

    def at_sentence_start(self) -> bool:
        """Return whether the current line starts a new sentence."""
        return not self.pending or self.pending[-1][-1] in ".:;"

    def read_table(self, line: str) -> bool:
        """Read a Markdown table: a header, a delimiter row of the same width, and the body."""
        if "|" not in line or self.index + 1 == len(self.lines):
            return False
        ruler = self.lines[self.index + 1]
        if not _RULER.match(ruler) or len(split_cells(line)) != len(split_cells(ruler)):
            return False
        width = len(split_cells(ruler))
        rows = [line]
        for below in take_paragraph(self.lines, self.index)[2:]:
            if "|" not in below or len(split_cells(below)) > width:
                break
            rows.append(below)
        self.end_paragraph()
        self.consumed.append(ruler)
        table = []
        for row in rows:
            cells = split_cells(row)
            cells += [""] * (width - len(cells))
            table.append(tuple(Paragraph(text=cell) for cell in cells))
            # The syntax is the bars between the cells, and the backslash of each escaped one.
            escaped_bars = "".join(cells).count("|")
            self.consumed.append("|" * (row.count("|") - escaped_bars) + "\\" * escaped_bars)
        self.blocks.append(Table(rows=tuple(table)))
        self.index += len(rows) + 1  # The ruler is a line too.
        return True

    def starts_list(self, marker: re.Match[str]) -> bool:
        """Return whether a marker starts a list. A number must start or continue a count; `+` needs a second item."""
        if self.depth >= _MAX_DEPTH:
            return False
        mark = marker["mark"]
        if mark == "+" or mark[0].isalpha():
            return mark in {"+", "a)"} and self.has_second_item(marker)
        if not mark[0].isdigit():
            return True
        # In the middle of a sentence, a wrapped line can start with a number by chance.
        if self.pending and self.continues_sentence(mark):
            return mark[:-1] == "1" and self.has_second_item(marker)
        return int(mark[:-1]) in {0, 1, self.next_number}

    def continues_sentence(self, mark: str) -> bool:
        """Return whether a marker such as `1.` can belong to the sentence of the line above."""
        above = self.pending[-1]
        if above[-1] not in ".:;,)" or _VALUE_LABEL.search(above):
            return True
        # `1)` can be the end of `(e.g. 1)`.
        return mark.endswith(")") and above.rfind("(") > above.rfind(")")

    def has_second_item(self, marker: re.Match[str]) -> bool:
        """Return whether a second item follows within a few lines."""
        following = map(MARKER.match, self.lines[self.index + 1 : self.index + _SIBLING_LOOKAHEAD])
        return any(other and is_sibling(marker, other, number=2) for other in following)

    def parse_list(self, first: re.Match[str]) -> ListBlock:
        """Parse a list up to the first line that belongs to none of its items."""
        start = parse_item_number(first["mark"])
        items: list[Item] = []
        marker: re.Match[str] | None = first
        while marker is not None:
            self.consumed.append(marker["mark"])
            blocks = Parser(self.take_item_lines(marker), self.consumed, self.depth + 1).parse()
            if blocks and isinstance(blocks[0], Paragraph):
                items.append(Item(text=blocks[0].text, blocks=blocks[1:]))
            else:
                items.append(Item(text="", blocks=blocks))
            marker = self.advance_to_sibling(first, (start or 0) + len(items))
        if start is None:
            return ListBlock(items=tuple(items))
        letters = first["mark"][0].isalpha()
        if not letters:
            self.next_number = start + len(items)
        return ListBlock(ordered=True, start=start, letters=letters, items=tuple(items))

    def advance_to_sibling(self, first: re.Match[str], number: int) -> re.Match[str] | None:
        """Skip blank lines to the next item and return its marker; None at the end of the list."""
        index = self.find_nonblank_line()
        marker = MARKER.match(self.lines[index]) if index < len(self.lines) else None
        if marker is None or not is_sibling(first, marker, number):
            return None
        self.index = index
        return marker

    def find_nonblank_line(self) -> int:
        """Return the index of the next line that is not blank."""
        index = self.index
        while index < len(self.lines) and not self.lines[index].strip():
            index += 1
        return index

    def take_item_lines(self, marker: re.Match[str]) -> list[str]:
        """Consume the lines of an item and return them without marker and indentation."""
        lines = [self.lines[self.index][marker.end() :]]
        margin = len(marker["indent"])
        content_column = marker.end()
        self.index += 1
        while self.index < len(self.lines):
            line = self.lines[self.index]
            indent = len(line) - len(line.lstrip(" "))
            if not line.strip():
                # After a blank line, only indented text still belongs to the item.
                following = self.find_nonblank_line()
                nested_indentation = " " * (margin + _NESTED_INDENT)
                if following == len(self.lines) or not self.lines[following].startswith(nested_indentation):
                    break
                lines += [""] * (following - self.index)
                self.index = following
                continue
            if MARKER.match(line) and indent < margin + _NESTED_INDENT:
                break
            if indent <= margin:
                continues_item = lines[-1] and self.is_lazy_continuation(lines[-1], margin, marker["mark"])
                if not continues_item:
                    break
            # `- Always` above `Always pulls the image.` is a term and its explanation, which are two paragraphs.
            if len(lines) == 1 and lines[0].isalnum() and line.strip().startswith(f"{lines[0]} "):
                lines.append("")
            lines.append(line[min(indent, content_column) :])
            self.index += 1
        return lines

    def is_lazy_continuation(self, last: str, margin: int, mark: str) -> bool:
        """Return whether an unindented line continues the item above it.

        It does if it starts in lower case. In a list that is not indented, it also does if another item follows before
        a blank line, or if `last`, the line above, seems to be wrapped in mid-sentence.
        """
        if self.lines[self.index].strip()[0].islower():
            return True
        if margin:
            return False
        for index in range(self.index + 1, min(self.index + _CONTINUATION_LOOKAHEAD, len(self.lines))):
            if not self.lines[index].strip():
                break
            other = MARKER.match(self.lines[index])
            if other and not other["indent"] and other["mark"][-1] == mark[-1]:
                return True
        return last.rstrip()[-1] not in ".:;!?)" and len(last.rstrip()) >= _WRAPPED_LENGTH


def are_definitions(lines: Sequence[str]) -> bool:
    """Return whether all lines have the form `A - meaning`, or all the form `A: meaning`."""
    entries = [line.strip() for line in lines]
    return all(map(_DASH_ITEM.match, entries)) or all(map(_COLON_ITEM.match, entries))


def split_quote(line: str) -> tuple[str, str]:
    """Return the markers of a quoted line without spaces, and its text. Any other line has no markers."""
    match = _QUOTE.match(line)
    return (match[1].replace(" ", ""), match[2].strip()) if match else ("", line)


def continues_quote(first: str, line: str) -> bool:
    """Return whether a quoted line belongs to the paragraph that starts with the line `first`."""
    marker, text = split_quote(line)
    first_marker, _ = split_quote(first)
    if marker != first_marker or _NOT_QUOTED_PROSE.match(first):
        return False
    if not text or MARKER.match(text):
        return False  # A blank line or a list item ends the paragraph.
    # After `> Wait for`, the line `> 30 seconds` is no comparison.
    return text[0].isdigit() or not _NOT_QUOTED_PROSE.match(line)


def ends_unmarked_list(before: str, line: str) -> bool:
    """Return whether a line follows an unmarked list, whose continuation lines are indented."""
    return before.startswith(" ") and not line.startswith(" ") and line[0].isupper()


def is_next_sentence(before: str, line: str) -> bool:
    """Return whether a line starts a sentence instead of continuing the previous line."""
    return line[0].isupper() and (before[-1] in ".!?:" or len(before) < _WRAPPED_LENGTH)


def is_sibling(first: re.Match[str], marker: re.Match[str], number: int) -> bool:
    """Return whether a marker is item `number` of the list that starts with `first`."""
    if abs(len(first["indent"]) - len(marker["indent"])) > 1:
        return False
    first_mark, mark = first["mark"], marker["mark"]
    first_number, actual_number = parse_item_number(first_mark), parse_item_number(mark)
    if first_number is None or actual_number is None:
        return first_mark == mark
    # `1.`, `1)` and `a)` are different styles.
    has_same_style = first_mark[-1] == mark[-1] and first_mark[0].isdigit() == mark[0].isdigit()
    # Markdown lets every item repeat the first number.
    return has_same_style and actual_number in {number, first_number}


def parse_item_number(mark: str) -> int | None:
    """Return 3 for `3.` and `c)`, and None for a bullet."""
    if mark[0].isdigit():
        return int(mark[:-1])
    return ord(mark[0]) - ord("a") + 1 if mark[0].isalpha() else None


def split_cells(line: str) -> list[str]:
    """Return the texts of a table's row."""
    row = line.strip().removeprefix("|")
    if not row.endswith("\\|"):
        row = row.removesuffix("|")
    return [join_lines([cell.strip().replace("\\|", "|")]) for cell in _BAR.split(row)]


def join_lines(lines: Sequence[str]) -> str:
    """Return wrapped lines as one, with single spaces. Chinese and Japanese get none."""
    text = unwrap_cjk("\n".join(lines)).replace("\n", " ")
    return _SPACES.sub(" ", text) if "  " in text else text
