"""Find the translatable blocks of a hand-written page, each with its position in the page's Markdown.

In `- [ ] Retry **once**.`, the block is `Retry **once**.` The bullet and the box keep their bytes.

Python-Markdown decides what is a paragraph, but records no positions. Its block parser leaves the Markdown of each
block as it was written, so each is then searched for in the page. Code and HTML are blanked out first, so that a
sentence is never found in a sample of itself.
"""

import re
from collections.abc import Iterator
from functools import cache
from html import unescape
from typing import Literal
from xml.etree.ElementTree import Element

from markdown import Markdown
from markdown.util import HTML_PLACEHOLDER_RE

from apiglot.record import Record

BlockKind = Literal["paragraph", "heading", "list item", "cell", "term", "title", "label"]
"""A title is that of an admonition or tab. A label is the text of an image or link that is alone in its block."""

_KINDS: dict[str, BlockKind] = {"p": "paragraph", "dd": "paragraph", "li": "list item", "dt": "term"}
_KINDS |= dict.fromkeys(("td", "th"), "cell") | {f"h{level}": "heading" for level in range(1, 7)}
_EXTENSIONS = ("abbr", "admonition", "def_list", "md_in_html", "tables", "pymdownx.details", "pymdownx.tabbed")

_NOT_PROSE = re.compile(
    r"^(?P<indent>[ \t>]*)(?P<fence>`{3,}(?=[^`\n]*$)|~{3,})(?s:.*?)^(?P=indent)(?P=fence)[ \t]*$"  # A code fence.
    r"|^[ \t>]*-+8<-+[ \t]*$(?s:.*?)^[ \t>]*-+8<-+[ \t]*$"  # A block of snippets' names.
    r"|^[ \t>]*;*-+8<-+ .*"  # `--8<-- "fees.md"`
    r"|^[ \t]*\{(?P<sign>[%*!#])(?<!\{\#)(?s:(?:(?!(?P=sign)\}).)*)(?P=sign)\}[ \t]*$"  # `{% if beta %}`, `{! a.md !}`
    r"|^[ \t]*\{#\s(?s:(?:(?!#\}).)*)#\}[ \t]*$"  # A comment of mkdocs-macros.
    r"|^[ \t]*:::[ \t].*(?:\n[ \t]+\S.*)*"  # A plugin's directive, with its options.
    r"|^[ \t]*(?:\$\$|\\\[)[ \t]*$(?s:.*?)^[ \t]*(?:\$\$|\\\])[ \t]*$"  # A formula.
    r"|^[ \t]*\[(?:TOC|TAGS)\][ \t]*$",
    re.MULTILINE,
)
_SLASHES = re.compile(
    r"^(?P<indent>[ \t]*)/{3,}.*(?:\n(?P=indent) {4}[\w-]+:.*(?:\n(?P=indent) {5,}\S.*)*)*", re.MULTILINE
)
"""`/// note | Fees` of pymdownx.blocks with its options, or the `///` that ends the block."""
_TITLES = re.compile(
    r"^[ \t>]*(?:[-*+] +|\d+\. +|: +)?(?:!!!|\?\?\?\+?|===[+!]*)"
    r' *(?P<type>[\w-]+)?(?: +[\w-]+)*(?: *"(?P<quoted>.*)")?(?= *$)'
    r"|^[ \t]*/{3,} *(?P<name>[\w-]+)(?: *\| *(?P<bare>.*\S))?(?= *$)",
    re.MULTILINE,
)
"""`!!! tip "Fees"`, `=== "Linux"`, `/// note | Fees`, or one of these without a title."""
_TITLED_BLOCKS = re.compile(
    r"abstract|attention|bug|caution|danger|error|example|failure|hint|important|info|note|question|quote|success|tip|warning"
)
"""The types of pymdownx.blocks that show their name as a title."""
_UNTITLED_BLOCKS = re.compile(r"html|.*caption")
"""Those whose argument is no title, as in `/// html | div.result`."""
_FOOTNOTE = re.compile(r"^ {0,3}\[\^[^\]]*\]:\s*", re.MULTILINE)

_LINE_END = re.compile(rf" {{2,}}\n|(?:\A|\n)[ \t]*{HTML_PLACEHOLDER_RE.pattern.replace('(', '(?:')}[ \t]*(?=\n|\Z)")
"""A hard line break, or the place of an HTML block. Either ends a block's message."""
_ATTRIBUTES = r"\{[^{}%\n][^{}\n]*\}"
_PARTS = re.compile(rf"(?:\[[ xX]\] +)?(?P<text>.*?)(?:\s+(?P<attributes>{_ATTRIBUTES}))?", re.DOTALL)
"""`[x] Done { #done }`"""
_ALONE = re.compile(
    rf"(?:\[(?=!))?!?\[(?P<text>[^\[\]]+)\](?:\([^()]*\)|\[[^\[\]]+\])(?:{_ATTRIBUTES})?(?:\]\([^()]*\))?"
)
"""`![A lamp](lamp.png){ width=50 }`, `[Fees](fees.md)`, or such an image inside a link."""
_CODE = r"(?P<code>(?<![`\\])(?P<ticks>`+)(?!`).+?(?<!`)(?P=ticks)(?!`))"
_COMMENT = re.compile(rf"{_CODE}|<!--.*?-->")
_SPACES = re.compile(rf"{_CODE}|[ \t]+")
_REFERENCE = re.compile(
    rf"{_CODE}|(?<!\\)\[(?P<text>(?:[^\[\]`]|`[^`]*`|\[[^\[\]]*\])+)\]"
    r"(?: ?\[(?!\^)(?P<id>[^\[\]]*)\]|(?!\(|\[[^^]))"
)
"""`[the fees][fees]`, `[fees][]` or `[fees]`. The text can have an image: `[![a map]][a map]`."""
_NOT_WORDS = re.compile(rf"{_CODE}|\]\([^()]*\)|<[^<>]*>|\{{[^{{}}]*\}}+|:[a-z][\w+-]*:|&#?\w+;|\w+://\S+")
"""Code, a link's target, a tag, a macro or attribute list, an icon, an entity or a URL."""
_SCRIPT = re.compile(rf"{_CODE}|<(?P<script>script|style)\b", re.IGNORECASE)


class PageBlock(Record, frozen=True, kw_only=True):
    """A text of a page. A translation replaces the characters from `start` to `end`."""

    msgid: str
    """Its Markdown on one line. Links have their URL in it, since a translated `[fees]` would find no definition."""
    kind: BlockKind
    start: int
    end: int
    template: str = "{}"
    """What to write there. A title that the page leaves implicit, as in `!!! note`, needs quotes."""
    attributes: str = ""
    """A heading's attribute list, which is before `end`."""

    @property
    def is_implicit(self) -> bool:
        """Whether this is a title that the page does not spell out."""
        return self.start == self.end


def find_page_blocks(markdown: str) -> list[PageBlock]:
    """Return the blocks that have words, in page order. `markdown` is as MkDocs has read it."""
    finder = _BlockFinder(markdown)
    return sorted(finder.find_all(), key=lambda block: block.start)


def has_prose(text: str) -> bool:
    """Return whether inline Markdown has a letter that readers see as text, and no script."""
    if any(match["script"] for match in _SCRIPT.finditer(text)):
        return False
    return any(map(str.isalpha, _NOT_WORDS.sub("", text)))


@cache
def _create_parser() -> Markdown:
    return Markdown(extensions=_EXTENSIONS, extension_configs={"pymdownx.tabbed": {"alternate_style": True}})


def _blank(match: re.Match[str]) -> str:
    return re.sub(r".", " ", match[0])


class _BlockFinder:
    """Follows the parser's tree through the page."""

    def __init__(self, markdown: str) -> None:
        self._parser = _create_parser().reset()
        self._page = _NOT_PROSE.sub(_blank, markdown)
        """The page, in which spaces replace whatever is known not to be prose."""
        self._position = 0

    def find_all(self) -> Iterator[PageBlock]:
        # The extension would move footnotes to the end. They are written like list items, so they are read as such.
        lines = _FOOTNOTE.sub("\n* ", _SLASHES.sub(_blank, self._page)).split("\n")
        for preprocessor in self._parser.preprocessors:
            lines = preprocessor.run(lines)
        yield from self._walk(self._parser.parser.parseDocument(lines).getroot())
        # Only now are indented code and HTML blank, which can have samples of admonitions.
        yield from self._find_titles()

    def _walk(self, element: Element) -> Iterator[PageBlock]:
        if element.tag == "code":
            self._skip(unescape(element.text or ""))
            return
        if element.tag in {"summary", "label"} or element.get("class") == "admonition-title":
            return
        kind = _KINDS.get(element.tag, "paragraph")
        yield from self._read(element.text or "", kind)
        for child in element:
            yield from self._walk(child)
            yield from self._read(child.tail or "", kind)

    def _read(self, text: str, kind: BlockKind) -> Iterator[PageBlock]:
        for index in HTML_PLACEHOLDER_RE.findall(text):
            self._skip(str(self._parser.htmlStash.rawHtmlBlocks[int(index)]))
        for written in _LINE_END.split(text):
            if match := self._search(written):
                self._position = match.end()
                if block := self._create_block(written.strip(), kind, match):
                    yield block

    def _skip(self, text: str) -> None:
        if match := self._search(text, gap=r"[\s>]+"):
            self._page = self._page[: match.start()] + _blank(match) + self._page[match.end() :]

    def _search(self, text: str, gap: str = r"(?:[ \t]*\n[ \t>]*|[ \t]+)") -> re.Match[str] | None:
        """Find the next place where a text is a whole block, however it is indented or quoted."""
        words = re.findall(r"[^ \t\n]+", text)
        if not words:
            return None
        start = self._position
        while (start := self._page.find(words[0], start)) >= 0:
            end = _match_words(self._page, start, words, gap)
            line_start = self._page.rfind("\n", 0, start) + 1
            if end and _BEFORE.search(self._page[line_start:start]) and _AFTER.match(self._page, end):
                return _ANYTHING.match(self._page, start, end)
            start += 1
        return None

    def _create_block(self, written: str, kind: BlockKind, match: re.Match[str]) -> PageBlock | None:
        parts = _PARTS.fullmatch(written)
        placed = _PARTS.fullmatch(self._page, match.start(), match.end())
        if parts is None or placed is None:
            return None
        text, (start, end) = parts["text"], placed.span("text")
        attributes = ""
        if kind == "heading":
            attributes, end = parts["attributes"] or "", match.end()
            if "{{" in text and "#" not in attributes:
                return None  # Its anchor depends on the macro's value, so a translation would break links.
        elif (label := _ALONE.fullmatch(text)) and (placed_label := _ALONE.fullmatch(self._page, start, end)):
            kind, text, (start, end) = "label", label["text"], placed_label.span("text")
        msgid = self._create_msgid(text)
        return PageBlock(msgid=msgid, kind=kind, start=start, end=end, attributes=attributes) if msgid else None

    def _find_titles(self) -> Iterator[PageBlock]:
        for match in _TITLES.finditer(self._page):
            name = match["name"] or ""
            if _UNTITLED_BLOCKS.fullmatch(name):
                continue
            group = "bare" if match["bare"] else "quoted"
            if match[group] is not None:
                if msgid := self._create_msgid(match[group]):
                    yield PageBlock(msgid=msgid, kind="title", start=match.start(group), end=match.end(group))
            elif match["type"] or _TITLED_BLOCKS.fullmatch(name):
                template = ' "{}"' if match["type"] else " | {}"
                msgid = (match["type"] or name).capitalize()
                yield PageBlock(msgid=msgid, kind="title", start=match.end(), end=match.end(), template=template)

    def _create_msgid(self, text: str) -> str:
        """Return a block on one line, or "" if it has nothing to translate."""
        line = re.sub(r"[ \t]*\n[ \t]*", " ", text)
        line = _COMMENT.sub(lambda match: match["code"] or "", line)
        if "{%" in line or "{# " in line:
            return ""  # A translation could move text out of a condition or comment.
        line = _SPACES.sub(lambda match: match["code"] or " ", line).strip(" ")
        line = _REFERENCE.sub(self._inline_link, line)
        return line if has_prose(line) else ""

    def _inline_link(self, match: re.Match[str]) -> str:
        name = (match["id"] or match["text"] or "").lower()
        if name not in self._parser.references:
            return match[0]
        text = _REFERENCE.sub(self._inline_link, match["text"])
        url, title = self._parser.references[name]
        target = f"<{url}>" if re.search(r"[()'\"]", url) else url
        return f'[{text}]({target} "{title}")' if title else f"[{text}]({target})"


_ANYTHING = re.compile(r".*", re.DOTALL)
_BEFORE = re.compile(r"(?:\A(?:[ \t>#]|[-*+:] |\d+\. |\[\^[^\]]*\]:)*|\A(?![ \t]*///).*(?:\||<\w+[^<>]*>)[ \t]*)\Z")
"""What can precede a block on its line: the marks of its containers, a cell's border, or `<p markdown>`."""
_AFTER = re.compile(r"[ \t#]*(?:$|\||</)", re.MULTILINE)


def _match_words(page: str, position: int, words: list[str], gap: str) -> int:
    """Return where some words end that start at a position, or 0. Compiling a pattern for each block is slower."""
    for index, word in enumerate(words):
        if index:
            space = re.compile(gap).match(page, position)
            if space is None:
                return 0
            # The mark of a quotation can also start a word, as in `>= 2`.
            position = page.find(word, position, space.end() + len(word))
        if position < 0 or not page.startswith(word, position):
            return 0
        position += len(word)
    return position
