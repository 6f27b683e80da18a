"""Write the rest of a page in one style, so that two files with the same structure have the same lines.

An underlined heading becomes `# ␣`, `* ␣` becomes `- ␣`, and `␣ | 5` becomes `|␣|5|`. Lines of code stay as they are.
"""

import re
from collections.abc import Sequence
from itertools import groupby
from typing import Literal, NamedTuple

from apiglot.harvest.guides.texts import BLOCK, Line
from apiglot.text.literals import find_fenced_blocks

Role = Literal["code", "row", "table rule", "other"]

_CODE_INDENT = 4
_MARGIN = re.compile(r"[\s>]*")
"""The indentation of a line, with the marks of its quotations."""
_TABLE_RULE = re.compile(r"(?=.*-)[\s:-]*\|[\s|:-]*")
"""`| --- | :-: |`"""
_UNDERLINE = re.compile(r"=+|-+")
_HEADING = re.compile(r"(#+)\s*(.*?)[\s#]*")
"""`## ␣ ##`"""
_SEPARATOR = re.compile(r"([-*_])(?: *\1){2,}")
"""`* * *`"""
_BULLET = re.compile(r"\A[-*+]\s+")
_NUMBER = re.compile(r"\A\d+\.\s+")


class PlainLine(NamedTuple):
    """A line in the common style."""

    written: Line
    margin: str
    content: str
    role: Role

    @property
    def comparable(self) -> str:
        """What must be equal in two files. Spaces around a block are layout, but in code each can matter."""
        text = self.margin + self.content
        is_markdown = BLOCK in text or self.role in {"row", "table rule"}
        return "".join(text.split()) if is_markdown else text


def remove_layout(rest: Sequence[Line]) -> list[PlainLine]:
    """Return the lines in the common style, without underlines and the empty lines of quotations."""
    code = _restyle_fenced_blocks(rest)
    rows = _find_rows([line for line in rest if line not in code])
    lines: list[PlainLine] = []
    for line in rest:
        margin, content = _split_margin(line.text)
        if line in code:
            lines.append(PlainLine(line, margin, code[line], "code"))
        elif line in rows:
            role: Role = "table rule" if _TABLE_RULE.fullmatch(content) else "row"
            lines.append(PlainLine(line, margin, _restyle_row(content), role))
        elif lines and _is_underlined(lines[-1], line):
            marks = "#" if content.startswith("=") else "##"
            lines[-1] = lines[-1]._replace(content=f"{marks} {lines[-1].content}")
        elif BLOCK not in content and len(margin.rpartition(">")[2]) >= _CODE_INDENT:
            lines.append(PlainLine(line, margin, content, "other"))  # It may be indented code.
        elif content:
            lines.append(PlainLine(line, margin, _restyle_marks(content), "other"))
    return lines


def _split_margin(text: str) -> tuple[str, str]:
    margin = _MARGIN.findall(text)[0]
    return margin.expandtabs(4), text.removeprefix(margin)


def _restyle_fenced_blocks(rest: Sequence[Line]) -> dict[Line, str]:
    """Return the content of each line of the fenced blocks, with one style of fence."""
    page = "\n".join(line.text for line in rest)
    contents: dict[Line, str] = {}
    for block in find_fenced_blocks(page):
        first = page.count("\n", 0, block.start)
        opening, *inside, closing = rest[first : first + block.text.count("\n") + 1]
        contents |= {line: _split_margin(line.text)[1] for line in inside}
        for fence in (opening, closing):
            options = _split_margin(fence.text)[1].lstrip("`~ \t")
            contents[fence] = f"fence {options}"
    return contents


def _find_rows(lines: Sequence[Line]) -> set[Line]:
    """Return the lines of the tables. Without outer bars, only the rule nearby shows that `1 | 2` is a row."""
    with_bars = [line for line in lines if "|" in line.text]
    rows = set()
    # Consecutive lines have the same difference between their number and their index.
    for _, numbered in groupby(enumerate(with_bars), key=lambda item: item[1].number - item[0]):
        run = [line for _, line in numbered]
        contents = [_split_margin(line.text)[1] for line in run]
        # A line such as `{% if beta %}` can cut rows off from their rule.
        if any(map(_TABLE_RULE.fullmatch, contents)) or contents[0].startswith("|"):
            rows.update(run)
    return rows


def _restyle_row(content: str) -> str:
    if _TABLE_RULE.fullmatch(content):
        content = re.sub(r"-+", "-", content)
    return f"|{content.removeprefix('|').removesuffix('|')}|"


def _is_underlined(above: PlainLine, line: Line) -> bool:
    is_text = above.role == "other" and above.content[0] not in "#-" and above.written.number == line.number - 1
    return is_text and _UNDERLINE.fullmatch(_split_margin(line.text)[1]) is not None


def _restyle_marks(content: str) -> str:
    if heading := _HEADING.fullmatch(content):
        return f"{heading[1]} {heading[2]}"
    if _SEPARATOR.fullmatch(content):
        return "---"
    return _NUMBER.sub("1. ", _BULLET.sub("- ", content))
