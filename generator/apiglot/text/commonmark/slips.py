"""Find the markup mistakes for which CommonMark would drop an author's words, or read prose as code.

Each function yields the edits that keep the words. `repairs.py` applies them.
"""

import re
from collections import Counter
from collections.abc import Iterator
from itertools import accumulate

from apiglot.text.commonmark.events import iter_events
from apiglot.text.go.code import find_fenced_code
from apiglot.text.inline import mask_code_and_urls
from apiglot.text.lines import FENCE
from apiglot.text.sentinels import make_literal

Edit = tuple[int, int, str]
"""The start and the end of a range, and its new text."""

_LABEL = re.compile(
    r"""^ {0,3}(\[[^\[\]\n]+\]): *"""  # `[Beta]: `
    r"""[^\s/#:<.]+\.?"""  # A word without the signs of a URL.
    r"""(?: +["'(].*| *)$""",  # An optional title.
    re.MULTILINE,
)
"""`[Beta]: Experimental.` has the form of a link's definition, but its target is a word."""
_BRACKETS = re.compile(r"\[[^\[\]\n]+\]")
_BAR = re.compile(r"(?<!\\)\|")
_CODE_AFTER_FENCE = re.compile(
    r"""( *)(?:`{3,}|~{3,}) *"""  # The indentation and the fence.
    r"""(?:(?:[a-z]+ +)?(?=[{\[]+ *(?:"|$))"""  # An optional language before JSON: `json {"a": 1}`.
    r"""|(?=\w+ +(?:-|/|https?:)))"""  # A command: `curl -X`, `GET /pets`.
)
"""A fence and its language, if JSON or a command follows them on the same line."""


def protect_labels(text: str) -> Iterator[Edit]:
    """Keep `[^1]: Old` and an unreferenced `[Beta]: Experimental.` from vanishing as link definitions."""
    if "]:" not in text:
        return
    uses = Counter(label.casefold() for label in _BRACKETS.findall(text))
    for match in _LABEL.finditer(text):
        is_footnote = match[1].startswith("[^")
        is_unreferenced = uses[match[1].casefold()] == 1
        if is_footnote or is_unreferenced:
            yield match.start(1), match.start(1) + 1, make_literal("[")


def protect_surplus_bars(text: str) -> Iterator[Edit]:
    """Make the extra bars of a table row literal, because the parser drops cells beyond the header's.

    Those in code and URLs go first, then the last ones. In two columns, `sort | up | down` has the cell `up | down`.
    """
    if "|" not in text:
        return
    columns = 0
    for name, value, start, end in iter_events(text):
        if name == "Table":
            columns = len(value)
        elif name == "TableRow":
            for bar in _find_surplus_bars(text[start:end], columns):
                yield start + bar, start + bar + 1, make_literal("|")


def _find_surplus_bars(row: str, columns: int) -> list[int]:
    row = row.rstrip("| \n")
    inner_bars = [bar.start() for bar in _BAR.finditer(row) if bar.start() > 0]
    if len(inner_bars) < columns:
        return []
    prose = mask_code_and_urls(row)
    bars_in_prose = [bar for bar in inner_bars if prose[bar] == "|"]
    cell_borders = set(bars_in_prose[: columns - 1])
    return [bar for bar in inner_bars if bar not in cell_borders]


def close_fences(text: str) -> Iterator[Edit]:
    """Close a fenced block that would swallow the rest of the description.

    It ends at a fence on the same line as its last code, or else before the next paragraph of prose.
    """
    for start, end in _iter_fenced_blocks(text):
        lines = text[start:end].rstrip().split("\n")
        fence = FENCE.match(lines[0])
        if fence and len(lines) > 1 and not lines[-1].lstrip().startswith(fence[1]):
            yield from _close_each_block(lines, start)


def _close_each_block(lines: list[str], start: int) -> Iterator[Edit]:
    """Yield the edits for what the parser took for one unclosed block, and the author may have meant as several."""
    line_starts = list(accumulate((len(line) + 1 for line in lines), initial=start))
    index = 0
    while index < len(lines):
        fence = FENCE.match(lines[index])
        if fence is None:
            index += 1
            continue
        code = find_fenced_code(lines, index)
        if code is None:
            return
        index = code.end
        mark = fence[1]
        last_line = lines[code.end - 1].rstrip()
        before_mark = last_line.rstrip(mark)
        indentation = fence[0][: fence.start(1)]
        if not last_line.endswith(mark):
            # No later block is closed either.
            if index < len(lines):
                yield line_starts[index], line_starts[index], f"{indentation}{mark}\n"
            return
        if before_mark.strip():
            # Move the closing fence to a line of its own.
            position = line_starts[index - 1] + len(before_mark)
            yield position, position, f"\n{indentation}"


def move_code_below_fences(text: str) -> Iterator[Edit]:
    """Break the line between an opening fence and code such as `curl -X POST`, which would be read as a language."""
    for start, end in _iter_fenced_blocks(text):
        if match := _CODE_AFTER_FENCE.match(text[start:end].partition("\n")[0]):
            yield start + match.end(), start + match.end(), f"\n{match[1]}"


def _iter_fenced_blocks(text: str) -> Iterator[tuple[int, int]]:
    """Yield the range of each fenced block, from the start of its first line."""
    if "```" not in text and "~~~" not in text:
        return
    for name, value, start, end in iter_events(text):
        if name != "CodeBlock":
            continue
        kind, _ = value
        if kind != "Indented":
            yield text.rfind("\n", 0, start) + 1, end
