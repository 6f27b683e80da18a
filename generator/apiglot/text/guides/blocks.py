"""Find the translatable blocks of a guide, each with its position in the page's Markdown.

In `- [ ] Retry **once**.`, the block is `Retry **once**.` The bullet and the box keep their bytes.

Python-Markdown decides what is a paragraph, but records no positions. Its block parser leaves the Markdown of each
block as it was written, so each is then searched for in the page. Code and HTML are blanked out first, so that a
sentence is never found in a sample of itself. msgids.py turns the text of a block into its msgid.
"""

import re
from collections.abc import Iterator
from functools import cache, lru_cache
from html import unescape
from typing import Literal, NamedTuple
from xml.etree.ElementTree import Element

from markdown import Markdown
from markdown.util import HTML_PLACEHOLDER_RE
from msgspec.structs import replace

from apiglot.record import Record
from apiglot.text.guides.msgids import create_msgid, has_prose, list_comments
from apiglot.text.literals import CODE_SPAN

BlockKind = Literal["paragraph", "heading", "list item", "cell", "term", "title", "tab", "link", "image", "tooltip"]
"""A title is that of an admonition. A link or an image is alone in its block, and only its text and its tooltip are
translated."""

_HEADINGS = ("h1", "h2", "h3", "h4", "h5", "h6")
_KINDS: dict[str, BlockKind] = {"li": "list item", "dt": "term", "td": "cell", "th": "cell"}
"""By tag. Text in any other element is a heading or a paragraph."""
_EXTENSIONS = ("abbr", "admonition", "def_list", "md_in_html", "tables", "pymdownx.details", "pymdownx.tabbed")

_NOT_PROSE = re.compile(
    r"^(?P<indent>[ \t>]*)(?P<fence>`{3,}(?=[^`\n]*$)|~{3,})(?s:.*?)^(?P=indent)(?P=fence)[ \t]*$"  # A code fence.
    r"|^[ \t>]*-+8<-+[ \t]*$(?s:.*?)^[ \t>]*-+8<-+[ \t]*$"  # A block of snippets' names.
    r"|^[ \t>]*;*-+8<-+ .*"  # `--8<-- "fees.md"`
    r"|^[ \t]*\{(?P<sign>[%*!])(?s:(?:(?!(?P=sign)\}).)*)(?P=sign)\}[ \t]*$"  # `{% if beta %}`, `{! a.md !}`
    # A comment of mkdocs-macros. Without a space, `{#fees}` is an id, and `` `{#` `` is a sample.
    r"|\{#(?:\s|(?![^{}\n]*\}|`))(?s:(?:(?!#\}).)*\n(?:(?!#\}).)*)#\}|^[ \t]*\{#(?:(?!#\}).)*#\}[ \t]*$"
    # `[notes]: https://a.org/{{ version }}`, which has spaces, and so is a definition only once its macro has run.
    r"""|^ {0,3}\[(?!\^)[^\]\n]+\]:[ \t]*(?:[^\s{]*\{\{[^\n}]*\}\}+)++\S*(?:[ \t]+["'(].*)?[ \t]*$"""
    r"|^[ \t]*:::[ \t].*(?:\n[ \t]+\S.*)*"  # A plugin's directive, with its options.
    r"|^[ \t]*(?:\$\$|\\\[)[ \t]*$(?s:.*?)^[ \t]*(?:\$\$|\\\])[ \t]*$"  # A formula.
    r"|^[ \t>]*\$\$.+\$\$[ \t]*$"  # `$$ a + b $$`
    r"|^[ \t>]*\$\$[^$\n]+(?:\n[ \t]*[^$\s][^$\n]*)+\$\$[ \t]*$"  # The same on several lines.
    r"|^[ \t>]*\\\[(?=.*(?:[=^]|\\[a-z])).*\\\][ \t]*$"  # `\[ a = b \]`, but not `\[Deprecated\]`
    r"|^[ \t]*\\begin\{(?P<environment>[a-z]+\*?)\}(?s:.*?)\\end\{(?P=environment)\}[ \t]*$"  # `\begin{align}`
    r"|^[ \t]*\[(?:TOC|TAGS)\][ \t]*$",
    re.MULTILINE,
)
_SLASHES = re.compile(
    r"^(?P<indent>[ \t]*)/{3,}.*(?:\n(?P=indent) {4}[\w-]+:.*(?:\n(?P=indent) {5,}\S.*)*)*", re.MULTILINE
)
"""`/// note | Fees` of pymdownx.blocks with its options, or the `///` that ends the block."""
_FOOTNOTE = re.compile(r"^ {0,3}\[\^[^\]]*\]:\s*", re.MULTILINE)
"""The `[^1]: ` that starts a footnote."""
_CALLOUT_TYPE = r"\[![\w |-]+\][-+]?"
_CALLOUT = re.compile(rf"^(?P<quote>[ \t]*>[ \t>]*){_CALLOUT_TYPE}[ \t]*(?P<title>.*)", re.MULTILINE)
"""`> [!WARNING] Hot glass`, the first line of an alert as GitHub has them."""

_TITLE = re.compile(
    r"^[ \t>]*(?:(?:[-*+:]|\d+\.)[ \t]+)?(?:!!!|\?\?\?\+?|(?P<tab>===)[+!]*)"
    r'[ \t]*(?P<type>[\w-]+)?(?:[ \t]+[\w-]+)*(?:[ \t]*"(?P<quoted>.*)")?(?=[ \t]*$)'
    r"|^[ \t]*/{3,}[ \t]*(?P<name>[\w-]+)(?:[ \t]*\|[ \t]*(?P<bare>.*\S))?(?=[ \t]*$)",
    re.MULTILINE,
)
"""`!!! tip "Fees"`, `=== "Linux"`, `/// note | Fees`, or one of these without a title."""
_TITLED_BLOCKS = frozenset({
    "abstract", "attention", "bug", "caution", "danger", "error", "example", "failure", "hint", "important", "info",
    "note", "question", "quote", "success", "tip", "warning",
})  # fmt: skip
"""The types of pymdownx.blocks that show their name as a title."""
_UNTITLED_BLOCK = re.compile(r"html|.*caption")
"""A type whose argument is no title, as in `/// html | div.result`."""

_BLOCK_END = re.compile(rf" {{2,}}\n|{HTML_PLACEHOLDER_RE.pattern}")
"""A hard line break, or the placeholder of an HTML block, whose number is the only group. Either ends a message."""
_BEFORE = re.compile(
    rf"(?:\A(?:[\s>#]|[-*+:]\s|\d+\.\s|\[\^[^\]]*\]:|{_CALLOUT_TYPE})*|\A(?![ \t]*///).*(?:\||<\w+[^<>]*>)\s*)\Z"
)
"""What can precede a block on its line: the marks of its containers, a cell's border, or `<p markdown>`."""
_AFTER = re.compile(r"(?:[^\S\n]|#)*(?:$|\||</)", re.MULTILINE)
"""What can follow it: the closing `##` of a heading, a cell's border, or `</p>`."""
_WORD = re.compile(r"[^ \t\n]+")
_PROSE_GAP = re.compile(r"[ \t]*\n[ \t>]*|[ \t]+")
"""What separates two words of a block. A new line can be indented or quoted."""
_CODE_GAP = re.compile(r"[\s>]+")
"""The same in code and HTML, which can have empty lines."""

_ATTRIBUTES = r"\{[^{}%\n][^{}\n]*\}"
_PARTS = re.compile(rf"(?:\[[ xX]\] +)?(?P<text>.*?)(?:\s+(?P<attributes>{_ATTRIBUTES}))?", re.DOTALL)
"""`[x] Done { #done }`"""
_PARTS_OF_PARAGRAPH = re.compile(
    rf"(?:\[[ xX]\]\s+)?(?P<text>.*?)(?:[ \t]*\n[ \t>]*(?P<attributes>{_ATTRIBUTES}))?", re.DOTALL
)
"""Outside headings, terms and cells, `attr_list` wants its own line. So `Set it to {name}` is all text."""
_ALONE = re.compile(
    rf"(?:\[(?=!))?(?P<image>!?)\[(?P<text>[^\[\]]+)\](?:\([^()]*\)|\[[^\[\]^][^\[\]]*\])"
    rf"(?:{_ATTRIBUTES})?(?:\]\([^()]*\))?"
)
"""`![A lamp](lamp.png){ width=50 }`, `[Fees](fees.md)`, or such an image inside a link."""
_ROW = re.compile(r"\|.*\|", re.DOTALL)
"""Rows that a line such as `{% if beta -%}` has cut off from their table."""
_NOT_SHOWN = re.compile(
    r"<!--.*?-->|<(script|style|pre|code|svg)\b.*?</\1>|<[^<>]*>|\{%.*?%\}|\A\s*\[[ xX]\]", re.DOTALL | re.IGNORECASE
)
"""What has letters but is no prose: a comment, a script, code, a tag, a statement, or the box of a task."""
_TOOLTIP = re.compile(r"""(?:\[(?=!))?!?\[[^\[\]]*\]\([^\s()]+ +(["'])(?P<text>[^()\n]*)\1 *\)""")
"""`![A lamp](lamp.png "The wiring")`, or the start of a link around it."""


class Cell(NamedTuple):
    """Where a block is in a table. Both labels are Markdown, as the page has it."""

    column: str = ""
    """The heading of its column. Empty for that heading itself."""
    row: str = ""
    """The first cell of its row. Empty for that cell itself."""
    is_heading: bool = False


class GuideBlock(Record, frozen=True, kw_only=True):
    """A text of a page. A translation replaces the characters from `start` to `end`."""

    msgid: str
    """Its Markdown on one line."""
    kind: BlockKind
    start: int
    end: int
    template: str = "{}"
    """What to write there. A title that the page leaves implicit, as in `!!! note`, needs quotes."""
    attributes: str = ""
    """A heading's attribute list, which is before `end`."""
    comments: tuple[str, str] = ("", "")
    """The HTML comments to write before and after a translation. The msgid has none."""
    cell: Cell | None = None

    @property
    def is_implicit(self) -> bool:
        """Whether this is a title that the page does not spell out."""
        return self.start == self.end

    def read(self, markdown: str) -> str:
        """Return the text as the page has it, with its line breaks and comments, but without `attributes`."""
        if self.is_implicit:
            return self.msgid
        return markdown[self.start : self.end].removesuffix(self.attributes).rstrip(" \t")


class Heading(NamedTuple):
    """A heading, which may have no words to translate."""

    start: int
    """As in its `GuideBlock`, if it has one."""
    level: int
    text: str
    """Its Markdown, with any attribute list."""


class GuideParts(NamedTuple):
    """The blocks that have words, and all headings, each in page order."""

    blocks: list[GuideBlock]
    headings: list[Heading]
    unlisted: list[int]
    """The positions of the prose that is in no block, such as `<p>Fees</p>`."""


def find_guide_blocks(markdown: str) -> list[GuideBlock]:
    """Return the blocks that have words, in page order. `markdown` is as MkDocs has read it."""
    return find_guide_parts(markdown).blocks


@lru_cache(maxsize=2048)
def find_guide_parts(markdown: str) -> GuideParts:
    """Return the blocks with the headings, all of which decide the anchor of a repeated heading.

    The result is shared, since each language of a build asks for it.
    """
    finder = _BlockFinder(markdown)
    blocks = sorted(finder.find_blocks(), key=lambda block: block.start)
    return GuideParts(blocks, finder.headings, sorted(finder.unlisted))


@cache
def _create_parser() -> Markdown:
    return Markdown(extensions=_EXTENSIONS, extension_configs={"pymdownx.tabbed": {"alternate_style": True}})


def _blank(text: str) -> str:
    """Return spaces in place of a text, so that every later position stays the same."""
    return "\n".join(" " * len(line) for line in text.split("\n"))


def _blank_match(match: re.Match[str]) -> str:
    return _blank(match[0])


class _BlockFinder:
    """Follows the parser's tree through the page."""

    def __init__(self, markdown: str) -> None:
        self._parser = _create_parser().reset()
        self._markdown = markdown
        self._page = _NOT_PROSE.sub(_blank_match, markdown)
        """The page, in which spaces replace whatever is known not to be prose."""
        self._position = 0
        """The end of the last block that was found."""
        self.headings: list[Heading] = []
        self.unlisted: list[int] = []
        self._cells: dict[Element, Cell] = {}
        self._cut_cells: set[Element] = set()

    def find_blocks(self) -> Iterator[GuideBlock]:
        text = _SLASHES.sub(_blank_match, self._page)
        text = _CALLOUT.sub(r"\g<quote>\g<title>  ", text)  # The line break keeps the title from the body.
        # The extension would move footnotes to the end. They are written like list items, so they are read as such.
        lines = _FOOTNOTE.sub("\n* ", text).split("\n")
        for preprocessor in self._parser.preprocessors:
            lines = preprocessor.run(lines)
        root = Element("div")
        self._parser.parser.parseChunk(root, "\n".join(lines))
        # One blank line makes paragraphs of all items of a list. Their kind is part of a key, so it must not change.
        for opening in root.findall(".//li/p[1]"):
            opening.tag = "li"
        yield from self._walk(root)
        # Only now are indented code and HTML blank, which can have samples of admonitions.
        for match in _TITLE.finditer(self._page):
            if title := self._create_title(match):
                yield title

    def _walk(self, element: Element) -> Iterator[GuideBlock]:
        if element.tag == "code":
            self._skip(unescape(element.text or ""))
            return
        is_title = element.tag in {"summary", "label"} or element.get("class") == "admonition-title"
        if is_title:
            return  # It does not stand alone on its line, so `_TITLE` finds it.
        if element.tag == "table":
            self._cells.update(_iter_cells(element))
        elif element.tag == "tr":
            self._cut_cells.update(_iter_cut_cells(element, self._markdown))
        blocks = self._read(element.text or "", element.tag)
        if element in self._cut_cells:
            self.unlisted += [block.start for block in blocks]
            return
        if cell := self._cells.get(element):
            blocks = (replace(block, cell=cell) for block in blocks)
        yield from blocks
        for child in element:
            yield from self._walk(child)
            yield from self._read(child.tail or "", element.tag)

    def _read(self, content: str, tag: str) -> Iterator[GuideBlock]:
        """Yield the blocks of the text in an element, and blank out the HTML between them."""
        parts = _BLOCK_END.split(content)
        for text, html_number in zip(parts[::2], [*parts[1::2], None], strict=True):
            block = None
            start = self._position
            if span := self._search(text, _PROSE_GAP):
                start, self._position = span
                block = self._create_block(text.strip(), tag, start, self._position)
            if block:
                yield block
            else:
                self._note_unlisted(text, start)
            if span and (tooltip := self._create_tooltip(block, *span)):
                yield tooltip
            if html_number:
                html = str(self._parser.htmlStash.rawHtmlBlocks[int(html_number)])
                self._note_unlisted(html, self._position)
                self._skip(html)

    def _note_unlisted(self, text: str, start: int) -> None:
        shown = _NOT_SHOWN.sub(" ", text)
        if has_prose(shown):
            self.unlisted.append(max(start, self._markdown.find(shown.split()[0], start)))

    def _skip(self, text: str) -> None:
        """Blank out the next occurrence of code or HTML."""
        # Prose can follow HTML on the same line, as in `<!-- new --> Pickups are free.`
        if span := self._search(text, _CODE_GAP, ends_line=False):
            start, end = span
            self._page = self._page[:start] + _blank(self._page[start:end]) + self._page[end:]

    def _search(self, text: str, gap: re.Pattern[str], *, ends_line: bool = True) -> tuple[int, int] | None:
        """Return the next span at which a text is a whole block, however it is indented or quoted."""
        words = _WORD.findall(text)
        if not words:
            return None
        start = self._page.find(words[0], self._position)
        while start >= 0:
            end = _match_words(self._page, start, words, gap)
            if end and (not ends_line or _AFTER.match(self._page, end)):
                line_start = self._page.rfind("\n", 0, start) + 1
                if _BEFORE.search(self._page[line_start:start]):
                    return start, end
            start = self._page.find(words[0], start + 1)
        return None

    def _create_block(self, written: str, tag: str, start: int, end: int) -> GuideBlock | None:
        """Return the block of a text that the page has from `start` to `end`, unless it has nothing to translate."""
        # The parser's text lacks the indentation and the marks of a quotation, so only the page has the positions.
        pattern = _PARTS if tag in {*_HEADINGS, "dt", "td", "th"} else _PARTS_OF_PARAGRAPH
        parts, placed = pattern.fullmatch(written), pattern.fullmatch(self._page, start, end)
        if parts is None or placed is None:
            return None
        if tag in _HEADINGS:
            self.headings.append(Heading(placed.start("text"), _HEADINGS.index(tag) + 1, written))
            attributes = parts["attributes"] or ""
            if "{{" in parts["text"] and "#" not in attributes:
                return None  # Its anchor depends on the macro's value, so a translation would break links.
            return self._place(parts["text"], "heading", (placed.start("text"), end), attributes)

        if tag not in {"td", "th"} and _ROW.fullmatch(written):
            return None  # The site reads several cells here, which a mark or one line would join.
        alone, placed_alone = _ALONE.fullmatch(parts["text"]), _ALONE.fullmatch(self._page, *placed.span("text"))
        if alone and placed_alone:
            return self._place(alone["text"], "image" if alone["image"] else "link", placed_alone.span("text"))
        return self._place(parts["text"], _KINDS.get(tag, "paragraph"), placed.span("text"))

    def _create_tooltip(self, block: GuideBlock | None, start: int, end: int) -> GuideBlock | None:
        """Return the tooltip of a lone link or image, even one without words. Any other is part of its block."""
        if block is None:
            match = _TOOLTIP.match(self._page, start, end)
        else:
            match = _TOOLTIP.search(self._page, start, end) if block.kind in {"image", "link"} else None
        return self._place(match["text"], "tooltip", match.span("text")) if match else None

    def _place(self, text: str, kind: BlockKind, span: tuple[int, int], attributes: str = "") -> GuideBlock | None:
        start, end = span
        if self._page[start:end] != self._markdown[start:end]:
            return None  # It has a blanked comment or directive inside, which a translation would remove.
        msgid = create_msgid(text, self._parser.references)
        if not msgid:
            return None
        comments = list_comments(text)
        return GuideBlock(msgid=msgid, kind=kind, start=start, end=end, attributes=attributes, comments=comments)

    def _create_title(self, match: re.Match[str]) -> GuideBlock | None:
        name = match["name"] or ""
        if _UNTITLED_BLOCK.fullmatch(name):
            return None
        kind: BlockKind = "tab" if match["tab"] or name == "tab" else "title"
        group = "bare" if match["bare"] else "quoted"
        if match[group] is not None:
            return self._place(match[group], kind, match.span(group))
        if match["type"] and not match["tab"]:
            implied, template = match["type"], ' "{}"'
        elif name in _TITLED_BLOCKS:
            implied, template = name, " | {}"
        else:
            return None
        return GuideBlock(msgid=implied.capitalize(), kind=kind, start=match.end(), end=match.end(), template=template)


def _iter_cells(table: Element) -> Iterator[tuple[Element, Cell]]:
    headings = [element.text or "" for element in table.iterfind("thead/tr/th")]
    for element in table.iterfind("thead/tr/th"):
        yield element, Cell(is_heading=True)
    for row in table.iterfind("tbody/tr"):
        for element, heading in zip(row, headings, strict=False):
            first_cell = "" if element is row[0] else row[0].text or ""
            yield element, Cell(heading, first_cell)


def _iter_cut_cells(row: Element, markdown: str) -> Iterator[Element]:
    """Yield the cells that have a part of a macro such as `{{ price | round }}`. The site reads them as one."""
    is_open = False
    for cell in row:
        was_open = is_open
        if braces := re.findall(r"\{\{|\}\}", re.sub(CODE_SPAN, "", cell.text or "")):
            # The row may lack the cell that ends the macro, since the parser drops surplus ones.
            is_open = braces[-1] == "{{" and bool(re.search(re.escape(cell.text or "") + r".*\}\}", markdown))
        if was_open or is_open:
            yield cell


def _match_words(page: str, start: int, words: list[str], gap: re.Pattern[str]) -> int:
    """Return where some words end, the first of which is at `start`, or 0. A pattern for each block is slower."""
    line = " ".join(words)
    if page.startswith(line, start):
        return start + len(line)
    position = start + len(words[0])
    for word in words[1:]:
        space = gap.match(page, position)
        if space is None:
            return 0
        # The mark of a quotation can also start a word, as in `>= 2`.
        position = page.find(word, position, space.end() + len(word))
        if position < 0:
            return 0
        position += len(word)
    return position
