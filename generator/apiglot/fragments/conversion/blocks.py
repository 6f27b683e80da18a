"""The block structure of generated Markdown.

CommonMark has no `???` and `!!!` containers, and it decides differently which list items and definitions get
paragraphs. Generated pages nest by four spaces and separate blocks by blank lines, so this module splits them by
indentation and passes the text to inline.py. Any other layout raises UnsupportedSyntaxError.
"""

from __future__ import annotations

import re
from functools import cache, lru_cache
from html import escape
from itertools import groupby
from operator import itemgetter

import pygments
from pygments.formatters.html import HtmlFormatter
from pygments.lexer import Lexer
from pygments.lexers import get_lexer_by_name
from pygments.util import ClassNotFound

from apiglot.fragments.conversion.attributes import UnsupportedSyntaxError, split_attributes
from apiglot.fragments.conversion.inline import convert_inline

_FENCE = r"(?P<fence>`{3,})(?P<language>[A-Za-z0-9+-]*)\n(?P<code>(?:(?! *(?P=fence)).*\n)+)(?P=fence)(?=\n\n|\n?\Z)"
_BLOCK = re.compile(rf"{_FENCE}|.+(?:\n.+|\n\n+ .+)*")
"""A code block, or lines that start at the margin with everything that is indented below them."""
_HEADING = re.compile(r"(#{1,6}) (\S.*)")
_CONTAINER = re.compile(r'(\?\?\?\+?|!!!) ([a-z][a-z0-9-]*(?: [a-z][a-z0-9-]*)*) "([^\s#](?:.*\S)?|)"(?=\n\n|\Z)')
_LIST_MARKER = re.compile(r"(?:-|[0-9]+\.) (?=\S)")
_LIST_ITEM = re.compile(r"\n(?=\S)")
_NESTED_LIST = re.compile(rf"\n(?={_LIST_MARKER.pattern})")
_NOT_INDENTED = re.compile(r"\n(?! {4}|\n)")
_BLOCK_SYNTAX = re.compile(
    r"[\s#>|:]|<(?!https?://|span |del>|ins>|em>|strong>)|[-+*](?: |$)|\d+\.(?: |$)|[-*_= ]+$"
    r"|```|~~~|!!!|\?\?\?|===|///|\*?\[[^\]]*\] ?:|\[TOC\]"
)
"""The start of a line that Python-Markdown or one of its extensions may read as more than text."""
_CONTINUATION = re.compile(r"\[|\*?[^\W\d_]")
_TABLE_RULE = re.compile(r"\|(?:---\|)+")
_TABLE_CELL = re.compile(r"((?:[^\\`|]|\\[^`]|`[^`\\]+`(?!`))*)\|")
_COMMENT = "<!-- -->"
_DEFINITION = ":   "


def convert_blocks(text: str) -> str:
    """Return the HTML for a sequence of blocks.

    Raises:
        UnsupportedSyntaxError: The text uses syntax that the built-in templates do not emit.
    """
    blocks = [
        ("", _highlight(block["code"], block["language"])) if block["fence"] else _convert_block(block[0])
        for block in _BLOCK.finditer(text)
    ]
    html: list[str] = []
    for kind, run in groupby(blocks, itemgetter(0)):
        parts = [part for _, part in run]
        if kind == "definition":
            html += ("<dl>", *parts, "</dl>")
        elif kind == "list":
            html.append(_convert_list("\n\n".join(parts)))
        else:
            html += parts
    return "\n".join(html)


@lru_cache(maxsize=8192)
def _convert_block(block: str) -> tuple[str, str]:
    """Return the kind of a block that merges with its neighbours, and its HTML.

    A list stays Markdown, because its HTML depends on the items around it. Results are cached: shared parameters and
    embedded types repeat on many pages.
    """
    first, _, rest = block.partition("\n")
    if rest.startswith(_DEFINITION):
        return "definition", f"{_convert_line('dt', _require_text(first))}\n{_convert_definition(rest)}"
    if _LIST_MARKER.match(first):
        return "list", block
    if heading := _HEADING.fullmatch(block):
        if split_attributes(heading[2], " ")[0].endswith(("#", "\\")):
            raise UnsupportedSyntaxError(block)
        return "", _convert_line(f"h{len(heading[1])}", heading[2])
    if container := _CONTAINER.match(block):
        return "", _convert_container(container, _dedent(block[container.end() :]))
    if first.startswith("|"):
        return "", _convert_table(block)
    return "", block if block == _COMMENT else _convert_paragraph("p", block)


def _convert_line(tag: str, line: str) -> str:
    text, attributes = split_attributes(line, " ")
    html = convert_inline(text)
    # Python-Markdown may take other braces, before the first element or after the last, for the attribute list.
    if text != text.strip() or (" {" in text and " {" in html.partition("<")[0] + html.rpartition(">")[2]):
        raise UnsupportedSyntaxError(line)
    return f"<{tag}{attributes}>{html}</{tag}>"


def _convert_paragraph(tag: str, block: str, children: str = "") -> str:
    text, attributes = split_attributes(block, "\n")
    first, *others = text.split("\n")
    _require_text(first)
    if not all(_CONTINUATION.match(_require_text(line)) for line in others):
        raise UnsupportedSyntaxError(block)
    return f"<{tag}{attributes}>{convert_inline(text)}{children}</{tag}>"


@lru_cache(maxsize=8192)
def _convert_definition(definition: str) -> str:
    body = _dedent(definition.removeprefix(_DEFINITION))
    if body == _COMMENT:
        return f"<dd>{body}</dd>"
    if not _LIST_MARKER.match(body) and not body.startswith(("???", "|", _COMMENT)):
        if "\n\n" not in body:
            return _convert_paragraph("dd", body)
        _require_text(body.partition("\n")[0])
    return f"<dd>\n{convert_blocks(body)}\n</dd>"


def _convert_container(header: re.Match[str], body: str) -> str:
    marker, classes, title = header.groups()
    title, content = convert_inline(title), convert_blocks(body)
    if marker == "!!!":
        heading = title and f'<p class="admonition-title">{title}</p>\n'
        return f'<div class="admonition {classes}">\n{heading}{content}\n</div>'
    if not title:
        raise UnsupportedSyntaxError(header[0])
    is_open = ' open="open"' if marker.endswith("+") else ""
    return f'<details class="{classes}"{is_open}>\n<summary>{title}</summary>\n{content}\n</details>'


@lru_cache(maxsize=1024)
def _convert_list(source: str) -> str:
    """Convert a list that has blank lines between all its items or between none."""
    items = _LIST_ITEM.split(source)
    is_loose = "\n\n" in source
    if f"    {_DEFINITION}" in source:
        # Python-Markdown loses track of the indentation in a definition inside a list.
        raise UnsupportedSyntaxError(source)
    if is_loose and not all(item.endswith("\n") for item in items[:-1]):
        raise UnsupportedSyntaxError(source)
    html = []
    for item in items:
        marker = _LIST_MARKER.match(item)
        if marker is None:
            raise UnsupportedSyntaxError(item)
        body = _dedent(item[marker.end() :].rstrip("\n"))
        if is_loose:
            text, _, rest = body.partition("\n\n")
            html.append(f"<li>\n{_convert_paragraph('p', text)}\n{convert_blocks(rest)}</li>")
        else:
            text, *nested = _NESTED_LIST.split(body, maxsplit=1)
            html.append(_convert_paragraph("li", text, "".join(map(_convert_list, nested))))
    tag = "ul" if source.startswith("-") else "ol"
    return "\n".join((f"<{tag}>", *html, f"</{tag}>"))


def _convert_table(block: str) -> str:
    head, *lines = block.split("\n")
    if not lines[1:] or not _TABLE_RULE.fullmatch(lines[0]):
        raise UnsupportedSyntaxError(block)
    columns = lines[0].count("---")
    body = "".join(_convert_row("td", line, columns) for line in lines[1:])
    return f"<table>\n<thead>\n{_convert_row('th', head, columns)}</thead>\n<tbody>\n{body}</tbody>\n</table>"


def _convert_row(tag: str, line: str, columns: int) -> str:
    cells, position = [], 1
    while cell := _TABLE_CELL.match(line, position):
        cells.append(_convert_line(tag, cell[1].strip(" ")))
        position = cell.end()
    if not line.startswith("|") or position != len(line) or len(cells) != columns:
        raise UnsupportedSyntaxError(line)
    return "\n".join(("<tr>", *cells, "</tr>\n"))


def _require_text(line: str) -> str:
    if not line or _BLOCK_SYNTAX.match(line) or line[-1].isspace():
        raise UnsupportedSyntaxError(line)
    return line


def _dedent(text: str) -> str:
    """Remove one level of indentation from every line but the first."""
    if _NOT_INDENTED.search(text):
        raise UnsupportedSyntaxError(text)
    return text.replace("\n    ", "\n")


@lru_cache(maxsize=1024)
def _highlight(code: str, language: str) -> str:
    lexer = _find_lexer(language)
    code = code.strip("\n") + "\n"
    html = pygments.highlight(code, lexer, _formatter()) if lexer else escape(code, quote=False)
    return f'<div class="highlight"><pre><span></span><code>{html}</code></pre></div>'


@cache
def _find_lexer(language: str) -> Lexer | None:
    try:
        return None if language in {"", "text"} else get_lexer_by_name(language)
    except ClassNotFound:
        return None


@cache
def _formatter() -> HtmlFormatter[str]:
    return HtmlFormatter(nowrap=True)
