r"""Markdown syntax and escaping for MkDocs: no character of an API's text may act as markup by accident.

The output targets the extensions that mkdocs.yml enables: attr_list, def_list, tables, admonition, toc, superfences,
details and snippets. A character is escaped only where it would have an effect, with a backslash if Python-Markdown
supports that and as an entity otherwise.

>>> print(inline("1. Use <name> or *.org, not max_size"))
1\. Use &lt;name> or \*.org, not max_size
"""

import re
import string
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Literal, NamedTuple

from msgspec.structs import replace

from apiglot.document.anchors import escape_id
from apiglot.document.mentions import Mentions
from apiglot.document.nodes import Text
from apiglot.model.storage.yaml_writer import needs_quotes, quote
from apiglot.text.blocks import (
    Block,
    CodeBlock,
    Divider,
    EnumTable,
    EnumValue,
    Fold,
    Item,
    ListBlock,
    Paragraph,
    Quote,
    Table,
)
from apiglot.text.inline import Span, parse_spans, plain_text
from apiglot.text.lines import normalize_text
from apiglot.text.translated.emphasis import reads_stars
from apiglot.text.translated.punctuation import ENGLISH_PUNCTUATION, Punctuation
from apiglot.writers.deferred_links import DeferredLink

_BACKTICK_RUNS = re.compile(r"`+")
_FENCES = re.compile(r"^ *(`{3,})", re.MULTILINE)
_TRAILING_HASHES = re.compile(r"#+$")
_SPACE = re.compile(r"[ \t\r\n]+")
_LANGUAGE = re.compile(r"[A-Za-z0-9+-]+")
_SCHEME = re.compile(r"[A-Za-z][A-Za-z0-9+.-]*:")
_UNSAFE_URI = re.compile(r"[\x00-\x20\x7f<>\"`\\^{|}]")
# A part of a URL that could be read as a character reference: `&copy;`, or `&copy` at its end.
_ENTITY = re.compile(r"&(#?\w+)(;|$)")
_LAST_AMPERSAND = re.compile(r"&(?=#?\w+$)")
_PERCENT_ENCODED = [f"%{code:02X}" if chr(code) in string.punctuation else chr(code) for code in range(128)]
_PLAIN_VALUE = re.compile(r"[A-Za-z0-9_.:/-]+")
_PLAIN_YAML = re.compile(r"[A-Za-z][A-Za-z0-9_ .-]*(?<! )")

APART = "<!-- -->"
"""Keeps two lists from merging, and lets a leading code fence start on its own line."""
_MANY_ESCAPES, _MOST_ESCAPES = 4_000, 30_000
"""Python-Markdown copies the whole text for each escape. `_is_mostly_symbols` applies these limits."""
# What can be markup inside a line. The name of the group tells `_escape` what to write.
_INLINE_SYNTAX = re.compile(
    # A backslash that would escape the next sign, or that ends the text.
    r"(?P<backslash>\\(?=[\\`*_{}\[\]()>#+\-.!|]|$))"
    # Harmless, as in `a * b` and `max_size`.
    r"|(?P<kept>(?<=\s)\*+(?=\s)|(?<=[A-Za-z0-9])_+(?=[A-Za-z0-9]))"
    # Code, emphasis, a link, `[TOC]` and an image.
    r"|(?P<escaped>[`*_]|\](?=\()|\[(?=TOC\])|!(?=\[))"
    # A tag, but not a comparison such as `<= 5`.
    r"|(?P<less><(?![\s\d=]))"
    r"|(?P<entity>&(?=#?\w+;))"
)
_SPECIAL = re.compile(r"[\\`*_\[\]!<&]")
_ESCAPE_OR_BRACKET = re.compile(r"(?P<escape>\\.)|[\[\]]")
_MANY_BRACKETS = 40
"""Above this many opening brackets, all are escaped: Python-Markdown scans the rest of the text from each one."""
_SYNTAX_OR_BRACKET = re.compile(rf"(?P<escaped>\[)|{_INLINE_SYNTAX.pattern.replace('escaped', 'escaped_too')}")
"""`_INLINE_SYNTAX`, and every opening bracket. A pattern cannot have two groups of one name."""
# What starts a block.
_BLOCK_START = re.compile(
    r"(?P<escaped>"
    r"[#>]"  # `# a`, `> a`
    r"|[-+](?=\s|$)"  # `- a`
    r"|-(?=[- ]*-[- ]*$)"  # `---`
    r"|!(?=!!)"  # `!!! note`
    r"|\[(?=[^\]]*\]:)"  # `[a]: b`
    r")"
    r"|(?P<number>\d+)\.(?=\s|$)"  # `1. a`
    r"|(?P<entity>:(?=\s|$)|\?(?=\?\?)|~(?=~~))"  # `: a`, `??? a`, `~~~`
)
# pymdownx.snippets reads raw lines, code too: a line that is nothing but its marker, and a section's marker anywhere.
_SNIPPET = re.compile(
    r"(?P<space>[ \t]*)(?=;*(?:"
    r"""-+8<-+[ \t]+(?:"(?:\\"|[^"\n])+?"|'(?:\\'|[^'\n])+?')(?![ \t])"""  # `--8<-- "a.md"`
    r"|-+8<-+(?![ \t])"  # `--8<--`
    r")$)"
)
# `--8<-- [start:name]`
_SNIPPET_SECTION = re.compile(
    r";*-+8<-+[ \t]+\[[ \t]*(?:start|end)[ \t]*:[ \t]*[a-z][-_0-9a-z]*[ \t]*\]", re.IGNORECASE
)
_SECTION_SPACE = re.compile(r"(8<-+)[ \t]+(?=\[)")


class Marks:
    """Writes texts without the marks of their language and state. Pages use the subclass `TemplateMarks`."""

    def block(self, text: Text, *classes: str, **values: str) -> str:  # noqa: ARG002 - for the subclass
        """Return the attribute list of a paragraph or list item, which includes the given attributes."""
        return attr("", classes, **values) if classes or values else ""

    def inline(self, text: Text, markup: str) -> str:  # noqa: ARG002 - for the subclass
        """Return the markup of a text inside a line, with its marks."""
        return markup

    def heading(self, text: Paragraph, markup: str) -> str:
        """Return a heading of a description, given the markup of its title."""
        return f"{'#' * text.level} {markup} {attr(text.anchor)}"

    def link(self, lang: str) -> str:
        """Return the attribute list of a link, whose title can be in another language than the text around it."""
        return attr(lang=lang)


class NoMarks(Marks):
    """Writes no attribute lists, for editors and other readers of plain CommonMark."""

    def block(self, text: Text, *classes: str, **values: str) -> str:  # noqa: ARG002, D102
        return ""

    def heading(self, text: Paragraph, markup: str) -> str:  # noqa: D102
        return f"{'#' * text.level} {markup}"

    def link(self, lang: str) -> str:  # noqa: ARG002, D102
        return ""


class ProseOptions(NamedTuple):
    """Options for writing a description."""

    mentions: Mentions | None = None
    """Finds the kinds to link."""
    url: Callable[[str], str] = str
    """Maps the `src_uri` of a mentioned kind to its URL."""
    link: Callable[[str, str], str | DeferredLink] | None = None
    """Maps the `src_uri` and anchor of a link within the site to its URL, or to "" if there is no such page."""
    marks: Marks = Marks()
    punctuation: Punctuation = ENGLISH_PUNCTUATION


_PROSE = ProseOptions()


@lru_cache(maxsize=65_536)
def inline(text: str) -> str:
    """Return a text on one line, safe at the start of a block or inside it."""
    return escape_line_start(_write_spans(_one_line(text)))


def linked(text: str, prose: ProseOptions) -> str:
    """Return a text like `inline`, with its links to other pages and links to the kinds that it mentions."""
    if "](" in text or (prose.mentions and prose.mentions.may_occur(text)):
        return escape_line_start(_write_spans(_one_line(text), _Context(prose=prose)))
    return inline(text)


def embedded(text: Text, *, in_cell: bool = False, verbatim: bool = False, prose: ProseOptions = _PROSE) -> str:
    """Return a text for use inside another line, marked with its language. `verbatim` shows emphasis as typed."""
    context = (_IN_CELL if in_cell else _IN_LINE)._replace(prose=prose)
    if verbatim:
        context = context._replace(emphasis="typed")
    return _write_embedded(text, context)


def _write_embedded(text: Text, context: _Context) -> str:
    # Emphasis marks an untranslated text, and cannot nest.
    is_untranslated = bool(text.lang)
    if is_untranslated and context.emphasis == "shown":
        context = context._replace(emphasis="plain")
    return context.prose.marks.inline(text, _write_line(text.text, context))


@lru_cache(maxsize=8192)
def cell(text: str) -> str:
    """Return a text for a table cell, escaped so that it neither ends the cell nor forms an attribute list."""
    return _write_line(text, _IN_CELL)


def _write_line(text: str, context: _Context) -> str:
    return escape_line_start(_write_spans(_one_line(text), context))


@lru_cache(maxsize=65_536)
def code_span(text: str, href: str = "", attributes: str = "") -> str:
    """Return a code span with an attribute list, linked if `href` is given. Blank code gives an empty string."""
    content = _one_line(text)
    if not content:
        return ""
    code = _code(content) + attributes
    return f"[{code}]({safe_uri(href)})" if href else code


def has_safe_scheme(uri: str) -> bool:
    """Return whether a URL is relative, or has the scheme http, https or mailto."""
    scheme = _SCHEME.match(uri)
    return not scheme or scheme[0].lower() in {"http:", "https:", "mailto:"}


@lru_cache(maxsize=8192)
def link(text: str, uri: str) -> str:
    """Return a link to a relative, http, https or mailto URL. For any other scheme, return only the text."""
    label = _write_spans(_one_line(text), _IN_LINK)
    if not has_safe_scheme(uri) or not label:
        return escape_line_start(label)
    return f"[{label}]({safe_uri(uri)})"


MESSAGE = "data-message"
"""The attribute that contains the `message_id` of a fallback or draft text."""
ORIGINAL_SLOT = r'<span data-original="[0-9a-z-]+"></span>'
"""A regular expression for the empty element that follows a translation inside a line, and takes its original."""
UNDER = "data-under"
"""The attribute that names a heading's parent in the table of contents."""


def remove_original_slots(markdown: str) -> str:
    """Return Markdown without the empty elements that take the originals of translations."""
    return re.sub(ORIGINAL_SLOT, "", markdown)


@lru_cache(maxsize=8192)
def heading(text: str, level: int, anchor: str = "", under: str = "") -> str:
    """Return a heading with its anchor and the anchor of its parent in the table of contents."""
    content = _one_line(text)
    title = _TRAILING_HASHES.sub(r"\\\g<0>", _write_spans(content, _IN_HEADING))
    line = f"{'#' * level} {title}"
    if not anchor:
        return line
    attributes = attr(anchor, **{UNDER: under})
    return f"{line} {attributes}"


@lru_cache(maxsize=8192)
def details_title(text: str) -> str:
    """Return the quoted title of `??? more "title"`."""
    return f'"{_write_line(text, _IN_LINE)}"'


@lru_cache(maxsize=8192)
def fence(code: str, language: str = "") -> str:
    """Return a block of code."""
    return "\n".join(_write_fence(CodeBlock(text=normalize_text(code).strip("\n"), language=language)))


def blocks(of: Iterable[Block], prose: ProseOptions = _PROSE) -> str:
    """Return the Markdown of a description's blocks. Enum values become a list, whose label the caller writes."""
    return "\n".join(_write_blocks(tuple(of), prose))


def attr(id: str = "", classes: Iterable[str] = (), **values: str) -> str:  # noqa: A002 - HTML's own word
    """Return an attribute list such as `{#id .class lang=en}`; empty values are left out."""
    if id and not classes and not values:
        return f"{{#{escape_id(id)}}}"
    words = [f"#{escape_id(id)}"] if id else []
    words += [f".{escape_id(name)}" for name in classes]
    words += [f"{key}={_attr_value(value)}" for key, value in values.items() if value]
    if not words:
        return ""
    content = " ".join(words)
    return f"{{{content}}}" if id else f"{{ {content} }}"


def encode_punctuation(text: str) -> str:
    """Percent-encode ASCII punctuation. Markdown reads links and HTML in an attribute list before it reads the list."""
    return text.translate(_PERCENT_ENCODED).replace("  ", " %20")  # An attribute would lose repeated spaces.


def front_matter(values: Mapping[str, str]) -> str:
    """Return the YAML front matter of a page, in the order given, with its two `---` lines."""
    lines = "".join(f"{_yaml(key)}: {_yaml(value)}\n" for key, value in values.items())
    return f"---\n{lines}---\n"


class _Context(NamedTuple):
    """The syntax that is allowed where a text appears."""

    allows_links: bool = True
    allows_bars: bool = True
    """Bars end a cell of a table."""
    allows_braces: bool = True
    """Braces begin the attribute list of a heading or a cell."""
    allows_closing_braces: bool = True
    """An attribute list earlier on the line extends to the last closing brace."""
    emphasis: Literal["shown", "plain", "typed"] = "shown"
    """Whether emphasis is rendered, dropped, or shown with its markers as typed."""
    prose: ProseOptions = _PROSE


_IN_TEXT = _Context()
_IN_HEADING = _Context(allows_braces=False)
_IN_LINK = _Context(allows_links=False, emphasis="typed")
_IN_LINE = _Context(allows_closing_braces=False)
_IN_CELL = _Context(allows_bars=False, allows_braces=False, allows_closing_braces=False)


def _write_spans(text: str, context: _Context = _IN_TEXT) -> str:
    """Escape a text. One that is mostly symbols becomes code, which parses much faster than thousands of escapes."""
    if len(text) > _MANY_ESCAPES and _is_mostly_symbols(text):
        return _code(text)
    parts: list[str] = []
    spans = parse_spans(text)
    for position, span in enumerate(spans):
        if span.kind == "code":
            parts.append(_code(span.text))
        elif span.is_break:
            parts.append("<br>")
        elif span.is_image:
            parts.append(write_image(span))
        elif span.kind == "link":
            shown = _write_link_span(span, context)
            # After an exclamation mark, the link would become an image.
            if shown.startswith("[") and parts and parts[-1].endswith("!"):
                parts[-1] = f"{parts[-1][:-1]}\\!"
            parts.append(shown)
        elif span.kind != "text" and context.emphasis != "typed":  # Bold or emphasis.
            shown = _write_spans(span.text, context._replace(emphasis="plain"))
            if context.emphasis == "shown":
                before = parts[-1] if parts else ""
                shown = _emphasize(shown, span.kind, before, _get_text_at(spans, position + 1))
            parts.append(shown)
        else:
            shown = _link_mentions(span.typed or span.text, context)
            # Directly after code or a link, a brace would begin an attribute list.
            parts.append(f"\\{shown}" if parts and shown.startswith("{") else shown)
    return "".join(parts)


def _get_text_at(spans: Sequence[Span], position: int) -> str:
    """Return the plain text at a position, or "" if that has another kind of span or is past the end."""
    return spans[position].text if position < len(spans) and spans[position].kind == "text" else ""


def write_image(span: Span) -> str:
    """Return an image that loads only when it comes into view, and does not tell its host which page shows it."""
    description = "" if span.text == span.href else plain_text(span.text)
    url = _escape_attribute(span.href)
    alt = _escape_attribute(description)
    return f'<img src="{url}" alt="{alt}" loading="lazy" referrerpolicy="no-referrer">'


def _escape_attribute(value: str) -> str:
    """Write each character that HTML or Markdown could act on as an entity."""
    return re.sub(r"[^\w :/.,-]|_", lambda character: f"&#{ord(character[0])};", value)


def _emphasize(markup: str, kind: str, before: str, after: str) -> str:
    """Return bold or emphasized markup between two texts.

    CommonMark ignores a mark between punctuation and a letter, as in `**警告：**Archive`. There, tags take its place.
    """  # noqa: RUF002
    if reads_stars(before, markup, after) and not before.endswith("*"):
        return f"**{markup}**" if kind == "strong" else f"*{markup}*"
    return f"<strong>{markup}</strong>" if kind == "strong" else f"<em>{markup}</em>"


def _link_mentions(text: str, context: _Context) -> str:
    if context.prose.mentions is None or not context.allows_links:
        return _escape_in_context(text, context)
    parts = []
    done = 0
    for start, end, target in context.prose.mentions.find(text):
        # Next to these characters, a link would become an image or take an attribute list.
        if text[start - 1 : start] != "!" and text[end : end + 1] != "{":
            parts += [
                _escape_in_context(text[done:start], context),
                f"[{text[start:end]}]({context.prose.url(target.src_uri)})",
            ]
            done = end
    return "".join((*parts, _escape_in_context(text[done:], context)))


def _is_mostly_symbols(text: str) -> bool:
    escapes = len(escape_text(text)) - len(text)
    return escapes > _MOST_ESCAPES or (escapes > _MANY_ESCAPES and escapes * 4 > len(text))


def _escape_in_context(text: str, context: _Context) -> str:
    shown = escape_text(text)
    if not context.allows_links:
        shown = _escape_unpaired_brackets(shown)
    if not context.allows_bars:
        shown = shown.replace("|", "\\|")
    if not context.allows_closing_braces:
        shown = shown.replace("}", "\\}")
    return shown if context.allows_braces else shown.replace(" {", " \\{")


def _escape_unpaired_brackets(label: str) -> str:
    """Escape the brackets of a link's label unless they pair up. A lone one would move the start or end of the link."""
    if _has_paired_brackets(label):
        return label
    return _ESCAPE_OR_BRACKET.sub(lambda match: match["escape"] or f"\\{match[0]}", label)


def _has_paired_brackets(label: str) -> bool:
    depth = 0
    for match in _ESCAPE_OR_BRACKET.finditer(label):
        if match[0] == "[":
            depth += 1
        elif match[0] == "]":
            depth -= 1
        if depth < 0:
            return False
    return depth == 0


def _write_link_span(span: Span, context: _Context) -> str:
    has_label = span.text != span.href
    if has_label:
        label = _write_spans(span.text, context._replace(allows_links=False))
        href: str | DeferredLink = span.href
        if span.page:
            href = context.prose.link(*span.page) if context.prose.link else ""
        if not (context.allows_links and href):
            return label
        if isinstance(href, DeferredLink):
            return href.format(label)
        language = context.prose.marks.link(span.lang) if span.lang else ""
        return f"[{label}]({safe_uri(href)}){language}"
    # The link's text is its URL.
    shown = _escape_in_context(span.text, context)
    if not context.allows_links:
        return shown
    # In the short form `<URL>`, a part such as `&copy;` would be read as a character reference.
    if _ENTITY.search(span.href):
        return f"[{_LAST_AMPERSAND.sub('&amp;', shown)}]({safe_uri(span.href)})"
    return f"<{span.href}>"


def _code(content: str) -> str:
    """Return a code span, between the shortest run of backticks that its content lacks."""
    if "`" not in content and "8<" not in content:
        return f"`{content}`"
    runs = set(_BACKTICK_RUNS.findall(content))
    ticks = "`"
    while ticks in runs:
        ticks += "`"
    space = " " if content.startswith("`") or content.endswith("`") else ""
    return f"{ticks}{space}{_escape_snippet_section(content)}{space}{ticks}"


@lru_cache(maxsize=16_384)
def safe_uri(uri: str) -> str:
    """Percent-encode the characters of a URL that could end a link or attribute."""
    safe = _UNSAFE_URI.sub(lambda match: f"%{ord(match[0]):02X}", normalize_text(uri))
    safe = _ENTITY.sub(lambda match: f"%26{match[1].replace('#', '%23')}{match[2]}", safe)
    closes_before_opening = ")" in safe.partition("(")[0]
    if closes_before_opening or safe.count("(") != safe.count(")"):
        safe = safe.replace("(", "%28").replace(")", "%29")
    return safe.replace("[", "%5B").replace("]", "%5D")


def _one_line(text: str) -> str:
    if "\n" in text or not text.isprintable():
        text = normalize_text(text)
    if "  " in text or "\n" in text:
        text = _SPACE.sub(" ", text)
    return text.strip(" ")


def _write_blocks(of: tuple[Block, ...], prose: ProseOptions) -> list[str]:
    """Return the lines of blocks, none indented, with blank lines between the blocks."""
    lines: list[str] = []
    before: Block | None = None
    for block in of:
        shown = _write_block(block, prose)
        if not shown:
            continue
        if lines:
            lines.append("")
            if _must_stay_apart(before, block):
                lines += [APART, ""]
        elif isinstance(block, CodeBlock | Quote | Fold | Divider):
            # The first line may follow a list mark, and these blocks need a line of their own.
            lines += [APART, ""]
        lines += shown
        before = block
    return lines


def _must_stay_apart(first: Block | None, second: Block) -> bool:
    """Return whether two adjacent blocks are quotes, or lists of which one is numbered. Markdown would merge them."""
    if isinstance(first, ListBlock | EnumTable) and isinstance(second, ListBlock | EnumTable):
        return any(isinstance(block, ListBlock) and block.ordered for block in (first, second))
    return isinstance(first, Quote) and isinstance(second, Quote)


def _write_block(block: Block, prose: ProseOptions) -> list[str]:
    if isinstance(block, Paragraph):
        classes = ["quote"] if block.quoted else []
        if block.alert:
            classes = ["callout", f"callout-{block.alert}"]
        if block.starts_alert:
            classes.append("callout-start")
        return _write_heading(block, prose) if block.level else _write_text(block, prose, *classes)
    if isinstance(block, ListBlock):
        return _write_list(block, prose)
    if isinstance(block, Table):
        return _write_table(block, prose)
    if isinstance(block, EnumTable):
        return _write_enum_table(block, prose)
    if isinstance(block, CodeBlock):
        return _write_fence(block)
    return ["***"] if isinstance(block, Divider) else _write_container(block, prose)


def _write_container(block: Quote | Fold, prose: ProseOptions) -> list[str]:
    lines = _write_blocks(block.blocks, prose)
    if isinstance(block, Quote):
        return [f"> {line}".rstrip() for line in lines]
    summary = _write_embedded(block.summary, _IN_LINE._replace(prose=prose))
    return [f'??? fold "{summary}"', "", *_indent(lines)]


def _write_heading(text: Paragraph, prose: ProseOptions) -> list[str]:
    title = _write_spans(_one_line(text.text), _IN_HEADING._replace(emphasis="plain", allows_links=False))
    return prose.marks.heading(text, _TRAILING_HASHES.sub(r"\\\g<0>", title)).split("\n")


def _write_text(text: Text, prose: ProseOptions, *classes: str, **values: str) -> list[str]:
    shown = linked(text.text, prose)
    attributes = prose.marks.block(text, *classes, **values)
    if not shown:
        return []
    return [shown, attributes] if attributes else [shown]


def _write_list(block: ListBlock, prose: ProseOptions) -> list[str]:
    # A loose list has blank lines between its items, which an item needs for further paragraphs or code.
    loose = any(not isinstance(child, ListBlock) for item in block.items for child in item.blocks)
    has_own_start = block.ordered and block.start != 1
    if loose and has_own_start:
        return _write_numbered_paragraphs(block, prose)
    lines: list[str] = []
    type_ = "a" if block.letters else ""  # HTML's `type="a"` counts a, b, c.
    for number, item in enumerate(block.items, block.start):
        # By default, Python-Markdown starts every list at 1, so the first item gets its number as an attribute.
        value = str(number) if has_own_start and number == block.start else ""
        if lines and loose:
            lines.append("")
        mark = f"{number}. " if block.ordered else "- "
        lines += _indent_item(mark, _write_item(item, prose, loose=loose, type=type_, value=value))
    return lines


def _write_table(block: Table, prose: ProseOptions) -> list[str]:
    context = _IN_CELL._replace(prose=prose)
    lines = []
    for row in block.rows:
        cells = " | ".join(_write_embedded(text, context) for text in row)
        lines.append(f"| {cells} |")
    header, *body = lines
    rule = "|" + "---|" * len(block.rows[0])
    return [header, rule, *body]


def _write_numbered_paragraphs(block: ListBlock, prose: ProseOptions) -> list[str]:
    """Return a list as paragraphs: only an entry without blocks of its own can be given a number."""
    lines: list[str] = []
    for number, item in enumerate(block.items, block.start):
        lines += ["", *_write_text(replace(item, text=f"{number}. {item.text}"), prose)]
        if item.blocks:
            lines += ["", *_write_blocks(item.blocks, prose)]
    return lines[1:]  # Without the first blank line.


def _write_item(item: Item, prose: ProseOptions, *, loose: bool, **values: str) -> list[str]:
    lines = _write_text(item, prose, **values)
    below = _write_blocks(item.blocks, prose)
    if lines and below and loose:
        lines.append("")
    return lines + below


def _write_enum_table(table: EnumTable, prose: ProseOptions) -> list[str]:
    loose = any(value.blocks for value in table.values)
    lines: list[str] = []
    for value in table.values:
        below = ["", *_write_blocks(value.blocks, prose)] if value.blocks else []
        if lines and loose:
            lines.append("")
        lines += _indent_item("- ", _write_enum_value(value, prose) + below)
    return lines


def _write_enum_value(value: EnumValue, prose: ProseOptions) -> list[str]:
    code = code_span(value.label or '""')
    if not value.text:
        return [code]
    text = _write_spans(_one_line(value.text), _Context(prose=prose))
    # A text in lower case continues a sentence that the value starts: `Always` means that ...
    separator = " " if value.text[0].islower() else prose.punctuation.colon
    shown = f"{code}{separator}{text}"
    attributes = prose.marks.block(value)
    return [shown, attributes] if attributes else [shown]


def _write_fence(block: CodeBlock) -> list[str]:
    code = block.text.expandtabs(4)
    if not code.strip():
        return []
    longest_inner_fence = max(_FENCES.findall(code), key=len, default="")
    ticks = f"{longest_inner_fence}`" if longest_inner_fence else "```"
    language = block.language if _LANGUAGE.fullmatch(block.language) else "text"
    lines = [_escape_snippet_line(line.rstrip()) for line in code.split("\n")]
    return [ticks + language, *lines, ticks]


def _indent_item(mark: str, lines: list[str]) -> list[str]:
    """Return lines with a list mark before the first and four spaces before the others."""
    first, *others = lines or [APART]
    return [mark + first, *_indent(others)]


def _indent(lines: list[str]) -> list[str]:
    return [f"    {line}" if line else "" for line in lines]


def _attr_value(value: str) -> str:
    if _PLAIN_VALUE.fullmatch(value):
        return value
    safe = _SPACE.sub(" ", normalize_text(value)).replace('"', "'").replace("{", "(").replace("}", ")")
    return safe if _PLAIN_VALUE.fullmatch(safe) else f'"{safe}"'


def _yaml(value: str) -> str:
    """Format a value of the front matter. Other tools parse it too, so only simple words go without quotes."""
    return value if _PLAIN_YAML.fullmatch(value) and not needs_quotes(value) else quote(value)


def escape_text(text: str) -> str:
    """Escape literal text for the middle of a line."""
    # Most texts have no special character, and this search is much faster than the substitution.
    if not _SPECIAL.search(text):
        return text
    active = _SYNTAX_OR_BRACKET if text.count("[") > _MANY_BRACKETS else _INLINE_SYNTAX
    return active.sub(_escape, text)


def escape_line_start(text: str) -> str:
    """Escape the first character of a line if it would start anything but a paragraph."""
    match = _BLOCK_START.match(text)
    if match is None:
        return text
    if match["number"]:
        dot = match.end("number")
        return f"{text[:dot]}\\{text[dot:]}"
    first = f"\\{text[0]}" if match["escaped"] else f"&#{ord(text[0])};"
    return first + text[1:]


def _escape_snippet_section(code: str) -> str:
    """Disable a snippet section marker in inline code by giving it a no-break space."""
    return _SECTION_SPACE.sub("\\1\u00a0", code) if "8<-" in code else code


def _escape_snippet_line(line: str) -> str:
    """Disable a snippet marker in a code block with a semicolon, which the extension removes."""
    if "8<-" not in line:
        return line
    if match := _SNIPPET.match(line):
        return f"{match['space']};{line[match.end() :]}"
    if match := _SNIPPET_SECTION.search(line):
        return f"{line[: match.start()]};{line[match.start() :]}"
    return line


def unescape_snippet_line(line: str) -> str:
    """Return a line of a code block as the snippets extension shows it."""
    if "8<-" not in line:
        return line
    if match := _SNIPPET.match(line):
        return match["space"] + line[match.end() :].removeprefix(";")
    if match := _SNIPPET_SECTION.search(line):
        return line[: match.start()] + line[match.start() :].removeprefix(";")
    return line


def _escape(match: re.Match[str]) -> str:
    kind = match.lastgroup
    if kind in {"escaped", "escaped_too"}:
        return f"\\{match[0]}"
    if kind == "kept":
        return match[0]
    if kind == "less":
        return "&lt;"
    return "&amp;" if kind == "entity" else "\\\\"
