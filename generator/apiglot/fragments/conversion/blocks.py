"""The block structure of generated Markdown.

CommonMark has no `???` and `!!!` containers, and it decides differently which list items and definitions get
paragraphs. Generated pages nest by four spaces and separate blocks by blank lines, so this module splits them by
indentation and passes the text to inline.py. Any other layout raises UnsupportedSyntaxError, and the caller then
gives the whole page to Python-Markdown. So each check here means "Python-Markdown might read this differently".

A field is one item of a definition list. Its first line becomes a `<dt>`, and the indented rest a `<dd>`:

    `socket` `string` {#LampSpec-socket}
    :   The socket of the bulb.
"""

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

_FENCE = (
    r"(?P<fence>`{3,})(?P<language>[A-Za-z0-9+-]*)\n"  # The opening line, such as ```yaml.
    r"(?P<code>(?:(?! *(?P=fence)).*\n)+)"  # Lines that do not start with that fence.
    r"(?P=fence)(?=\n\n|\n?\Z)"  # The closing fence, before a blank line or the end.
)
_TEXT_BLOCK = r".+(?:\n.+|\n\n+ .+)*"
"""Consecutive lines. A blank line ends them, unless the next line is indented, as in a list item of two paragraphs."""
_BLOCK = re.compile(f"{_FENCE}|{_TEXT_BLOCK}")
_HEADING = re.compile(r"(#{1,6}) (\S.*)")
_CONTAINER = re.compile(
    r"(\?\?\?\+?|!!!) "  # The marker.
    r"([a-z][a-z0-9-]*(?: [a-z][a-z0-9-]*)*) "  # One or more classes.
    r'"([^\s#](?:.*\S)?|)"'  # The title, which may be empty. It has no outer spaces and no leading `#`.
    r"(?=\n\n|\Z)"  # A blank line follows, or the end.
)
"""The first line of an admonition, `!!! note "Title"`, or of a collapsible section, `??? more "Title"`."""
_LIST_MARKER = re.compile(r"(?:-|[0-9]+\.) (?=\S)")
_BREAK_BEFORE_ITEM = re.compile(r"\n(?=\S)")
_BREAK_BEFORE_NESTED_LIST = re.compile(rf"\n(?={_LIST_MARKER.pattern})")
_NOT_INDENTED = re.compile(r"\n(?! {4}|\n)")
_BLOCK_SYNTAX = re.compile(
    r"[\s#>|:]"  # Indented code, a heading, a quotation, a table or a definition.
    r"|<(?!https?://|span |del>|ins>|em>|strong>)"  # HTML, apart from autolinks and these inline tags.
    r"|[-+*](?: |$)|\d+\.(?: |$)"  # A list item.
    r"|[-*_= ]+$"  # A rule, or the underline of a heading.
    r"|```|~~~|!!!|\?\?\?|===|///"  # A code block, an admonition, a tab or another container.
    r"|\*?\[[^\]]*\] ?:"  # The definition of a link, a footnote or an abbreviation.
    r"|\[TOC\]"
)
"""The start of a line that Python-Markdown or one of its extensions may read as more than text."""
_CONTINUATION = re.compile(r"\[|\*?[^\W\d_]")
"""A safe start for a further line of a paragraph: a link, or a letter that may be emphasized."""
_TABLE_RULE = re.compile(r"\|(?:---\|)+")
_CELL_PIECE = (
    r"[^\\`|]"  # A plain character.
    r"|\\[^`]"  # An escape, such as `\|`.
    r"|`[^`\\]+`(?!`)"  # A code span without backslashes.
)
_TABLE_CELL = re.compile(rf"((?:{_CELL_PIECE})*)\|")
"""A cell with its closing bar. A bar that is escaped or in a code span does not close it."""
_COMMENT = "<!-- -->"
_DEFINITION = ":   "


def convert_blocks(text: str) -> str:
    """Return the HTML for a sequence of blocks.

    Raises:
        UnsupportedSyntaxError: The text uses syntax that the built-in templates do not emit.
    """
    blocks = []
    for block in _BLOCK.finditer(text):
        if block["fence"]:
            blocks.append(("other", _highlight(block["code"], block["language"])))
        else:
            blocks.append(_convert_block(block[0]))

    # Neighbouring definitions share one <dl>, and neighbouring list items one <ul> or <ol>.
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
    """Return the kind of a block and its HTML. The kind is "definition", "list" or "other".

    A list stays Markdown, because its HTML depends on the items around it. Results are cached: shared parameters and
    embedded types repeat on many pages.
    """
    first, _, rest = block.partition("\n")
    if rest.startswith(_DEFINITION):
        term = _convert_line("dt", _require_text(first))
        return "definition", f"{term}\n{_convert_definition(rest)}"
    if _LIST_MARKER.match(first):
        return "list", block

    if heading := _HEADING.fullmatch(block):
        html = _convert_heading(heading)
    elif container := _CONTAINER.match(block):
        body = _dedent(block[container.end() :])
        html = _convert_container(container, body)
    elif first.startswith("|"):
        html = _convert_table(block)
    elif block == _COMMENT:
        html = block
    else:
        html = _convert_paragraph("p", block)
    return "other", html


def _convert_heading(heading: re.Match[str]) -> str:
    hashes, line = heading.groups()
    title, _ = split_attributes(line, " ")
    # Python-Markdown drops closing hashes, and has its own rule for a final backslash.
    if title.endswith(("#", "\\")):
        raise UnsupportedSyntaxError(heading[0])
    return _convert_line(f"h{len(hashes)}", line)


def _convert_line(tag: str, line: str) -> str:
    """Convert a heading, term or cell, whose attribute list is at the end of the line: `Title {#id}`."""
    text, attributes = split_attributes(line, " ")
    html = convert_inline(text)
    if text != text.strip():
        raise UnsupportedSyntaxError(line)
    if " {" in text:
        # Python-Markdown may take other braces, before the first element or after the last, for the attribute list.
        before_elements = html.partition("<")[0]
        after_elements = html.rpartition(">")[2]
        if " {" in before_elements + after_elements:
            raise UnsupportedSyntaxError(line)
    return f"<{tag}{attributes}>{html}</{tag}>"


def _convert_paragraph(tag: str, block: str, children: str = "") -> str:
    """Convert lines of text, whose attribute list is on a line below them. `children` is HTML to follow the text."""
    text, attributes = split_attributes(block, "\n")
    first, *others = text.split("\n")
    _require_text(first)
    for line in others:
        _require_text(line)
        if not _CONTINUATION.match(line):
            raise UnsupportedSyntaxError(block)
    return f"<{tag}{attributes}>{convert_inline(text)}{children}</{tag}>"


@lru_cache(maxsize=8192)
def _convert_definition(definition: str) -> str:
    """Return the `<dd>` of a definition. As in Python-Markdown, a single paragraph gets no `<p>`."""
    body = _dedent(definition.removeprefix(_DEFINITION))
    if body == _COMMENT:
        return f"<dd>{body}</dd>"
    starts_with_text = not _LIST_MARKER.match(body) and not body.startswith(("???", "|", _COMMENT))
    if starts_with_text:
        if "\n\n" not in body:
            return _convert_paragraph("dd", body)
        first_line = body.partition("\n")[0]
        _require_text(first_line)
    return f"<dd>\n{convert_blocks(body)}\n</dd>"


def _convert_container(header: re.Match[str], body: str) -> str:
    """Convert an admonition (`!!!`), or a collapsible section that is closed (`???`) or open (`???+`)."""
    marker, classes, title_source = header.groups()
    title = convert_inline(title_source)
    content = convert_blocks(body)
    if marker == "!!!":
        heading = f'<p class="admonition-title">{title}</p>\n' if title else ""
        return f'<div class="admonition {classes}">\n{heading}{content}\n</div>'
    if not title:
        raise UnsupportedSyntaxError(header[0])
    open_attribute = ' open="open"' if marker.endswith("+") else ""
    return f'<details class="{classes}"{open_attribute}>\n<summary>{title}</summary>\n{content}\n</details>'


@lru_cache(maxsize=1024)
def _convert_list(source: str) -> str:
    """Convert a list that has blank lines between all its items (a loose list) or between none."""
    items = _BREAK_BEFORE_ITEM.split(source)
    is_loose = "\n\n" in source
    if f"    {_DEFINITION}" in source:
        # Python-Markdown loses track of the indentation in a definition inside a list.
        raise UnsupportedSyntaxError(source)
    if is_loose and not all(item.endswith("\n") for item in items[:-1]):
        # Only some of the items have a blank line between them.
        raise UnsupportedSyntaxError(source)

    html = []
    for item in items:
        marker = _LIST_MARKER.match(item)
        if marker is None:
            raise UnsupportedSyntaxError(item)
        body = _dedent(item[marker.end() :].rstrip("\n"))
        if is_loose:
            text, _, rest = body.partition("\n\n")
            paragraph = _convert_paragraph("p", text)
            html.append(f"<li>\n{paragraph}\n{convert_blocks(rest)}</li>")
        else:
            # Without blank lines, only a nested list can follow the item's text.
            text, *nested = _BREAK_BEFORE_NESTED_LIST.split(body, maxsplit=1)
            nested_html = _convert_list(nested[0]) if nested else ""
            html.append(_convert_paragraph("li", text, nested_html))
    tag = "ul" if source.startswith("-") else "ol"
    return "\n".join((f"<{tag}>", *html, f"</{tag}>"))


def _convert_table(block: str) -> str:
    """Convert a table that has a header, a rule without alignments, and at least one row."""
    header, _, rest = block.partition("\n")
    rule, *rows = rest.split("\n")
    if not rows or not _TABLE_RULE.fullmatch(rule):
        raise UnsupportedSyntaxError(block)
    columns = rule.count("---")
    body = "".join(_convert_row("td", row, columns) for row in rows)
    head = _convert_row("th", header, columns)
    return f"<table>\n<thead>\n{head}</thead>\n<tbody>\n{body}</tbody>\n</table>"


def _convert_row(tag: str, line: str, columns: int) -> str:
    cells = []
    position = 1  # After the opening bar.
    while cell := _TABLE_CELL.match(line, position):
        cells.append(_convert_line(tag, cell[1].strip(" ")))
        position = cell.end()
    if not line.startswith("|") or position != len(line) or len(cells) != columns:
        raise UnsupportedSyntaxError(line)
    return "\n".join(("<tr>", *cells, "</tr>\n"))


def _require_text(line: str) -> str:
    """Return a line if it can only be read as text, and otherwise raise UnsupportedSyntaxError."""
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
    """Return a code block with the markup that pymdownx.highlight gives it."""
    lexer = _find_lexer(language)
    code = code.strip("\n") + "\n"
    html = pygments.highlight(code, lexer, _formatter()) if lexer else escape(code, quote=False)
    return f'<div class="highlight"><pre><span></span><code>{html}</code></pre></div>'


@cache
def _find_lexer(language: str) -> Lexer | None:
    if language in {"", "text"}:
        return None
    try:
        return get_lexer_by_name(language)
    except ClassNotFound:
        return None


@cache
def _formatter() -> HtmlFormatter[str]:
    return HtmlFormatter(nowrap=True)
