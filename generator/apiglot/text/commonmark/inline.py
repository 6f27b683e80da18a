"""Read one text of a CommonMark description, in any language, as the inline content of its block.

The result has only the markup that `parse_spans` cannot misread, and sentinels for the signs that are literal.

This is a normalization: pyromark parses the text, and it is written again in one spelling. For the sentinel characters,
see text/sentinels.py.

>>> read_inline('<a href="https://example.com">Set <code>id</code></a> &amp; go')
'[Set `id`](https://example.com) & go'
"""

import re
from collections.abc import Callable, Container
from dataclasses import dataclass, field
from functools import lru_cache
from typing import Any
from urllib.parse import quote

import pyromark

from apiglot.text.commonmark.tags import BLOCK_ELEMENTS, HtmlTag, list_closed_elements, parse_tag, read_code
from apiglot.text.html_tags import strip_harmless_tags
from apiglot.text.inline import IMAGE_URL, PAGE_SCHEME, iter_nested_spans, mail_link, page_target
from apiglot.text.lines import normalize_text
from apiglot.text.sentinels import (
    CLOSING,
    CLOSING_STAR,
    CLOSING_UNDERSCORE,
    IMAGE,
    IMAGE_BEFORE_URL,
    IMAGE_END,
    IMAGE_START,
    LINE_BREAK,
    OPENING,
    OPENING_STAR,
    OPENING_UNDERSCORE,
    URL_END,
    make_closing,
    make_literal,
    make_opening,
    restore_signs,
)
from apiglot.text.translated.emphasis import protect_quoted_marks
from apiglot.text.urls import BARE_URL, ENCLOSED_URL, strip_url_punctuation

QUOTE = re.compile(r"\A(?>(?:> ?)+)(?![\d=]|\Z)")
"""The markers of a block quote. "> 0" is a comparison, whatever CommonMark says."""
# Matches `## Limits`, but not `# of nodes`.
_HEADING = re.compile(r"#{1,6} +(?!of )(\S.*?)(?: +#+)?")
# A mail address, or a target without a scheme: `/guide`, `#limits`.
_LOCAL_TARGET = re.compile(r"mailto:|(?![\w\s+.-]+:)")
# A line break: `<br>`, or the backslash in `one\ two`, which ended a line before the lines were joined. Code spans
# match only to be skipped.
_CODE_OR_BREAK = re.compile(
    r"(?<!`)(`+)(?!`).{1,1000}?(?<!`)\1(?!`)|(?P<break>(?<!\\)</?br\s*/?>|(?<=[^\s\\])\\ (?=\S))", re.IGNORECASE
)
# What `parse_spans` could take for markup. The underscore in `max_size` is safe.
_SIGN = re.compile(
    r"[*`<\\]"
    r"|(?<![^\W_])_|_(?![^\W_])"  # An underscore at the start or the end of a word.
    r"|\](?=\()"  # The middle of `[a](b)`.
)
_KINDS = {"b": "Strong", "strong": "Strong", "i": "Emphasis", "em": "Emphasis", "a": "Link"}
_WRAPPERS = frozenset({"abbr", "big", "font", "ins", "mark", "nobr", "picture", "small", "source", "span", "u", "wbr"})
"""Elements that `strip_harmless_tags` leaves if a text has only one of their tags."""
_COMPONENT = re.compile(r"</?[A-Z][a-z]+(?:[A-Z][a-z]+)*\b")
"""A tag of MDX, such as `<Note>`."""
_MAX_NESTING = 20
_PREFIX = "x "
"""Goes before the parsed text, to keep a leading `1.` or `-` from starting a block."""

LinkResolver = Callable[[str], str]
"""Maps a relative link target to the result of `page_target`, or to "" if the reference has no such page."""


def keep_target(target: str) -> str:
    """Resolve a relative link to a page named after its target, for comparing texts without the reference."""
    path, _, anchor = target.partition("#")
    return page_target(quote(path), quote(anchor)) if _LOCAL_TARGET.match(target) else ""


def read_inline(text: str, resolve: LinkResolver = lambda _: "", images: Container[str] | None = None) -> str:
    """Return one text in the form that `parse_spans` reads.

    Args:
        text: A msgid or its translation, with the markers of a quote or a heading if it has them.
        resolve: Finds the pages that relative links lead to.
        images: The URLs of the images to show; any other is a link. Default: all.
    """
    text = QUOTE.sub("", text)
    heading = _HEADING.fullmatch(text)
    if heading:
        text = heading[1]
    text = _CODE_OR_BREAK.sub(lambda match: LINE_BREAK if match["break"] else match[0], text)
    text = re.sub(BARE_URL, _protect_url, protect_quoted_marks(text))
    if "<" in text:
        # Checks compare a mail anchor as text, so that a translation which spells out the address stays valid.
        is_for_comparison = resolve is keep_target
        text = strip_harmless_tags(text, keeps_mail_links=not is_for_comparison)
    markup = _Reader(text, resolve, images).read(is_strong=bool(heading))
    # Several breaks, and the spaces around them, become one break.
    markup = re.sub(rf" ?{LINE_BREAK}[ {LINE_BREAK}]*", LINE_BREAK, markup)
    markup = markup.strip(f" {LINE_BREAK}")
    # `parse_spans` would take a leading `#` for a heading.
    return make_literal("#") + markup[1:] if markup.startswith("#") else markup


@lru_cache(maxsize=4096)
def list_images(text: str) -> tuple[str, ...]:
    """Return the URLs of the images in a text."""
    if "![" not in text and "<img" not in text.lower():
        return ()
    return tuple(span.href for span in iter_nested_spans(read_inline(text)) if span.is_image)


def _protect_url(match: re.Match[str]) -> str:
    """An underscore or a star in a bare URL is part of it."""
    url = strip_url_punctuation(match[0])
    return re.sub(r"(?<!\\)[*_]", lambda sign: make_literal(sign[0]), url) + match[0][len(url) :]


@dataclass
class _Element:
    """Emphasis, a link or an image whose end has not been read yet."""

    kind: str
    target: str = ""
    typed: str = ""
    """The source of a whole Markdown link, or of an HTML start tag."""
    tag: str = ""
    """Empty for Markdown."""
    parts: list[str] = field(default_factory=list)


class _Reader:
    """Rewrites the events of one text, with a stack of the open elements."""

    def __init__(self, text: str, resolve: LinkResolver, images: Container[str] | None) -> None:
        self._source = (_PREFIX + text).encode()
        self._closed_tags = list_closed_elements(text)
        self._resolve = resolve
        self._images = images
        self._open_elements = [_Element("Root")]
        self._pending: list[str] = []
        """Literal text that is not escaped and written yet."""
        self._list_numbers: list[int | None] = []
        """The last number of each open HTML list; None for bullets."""
        self._read_until = 0
        """The events before this byte have been read as part of a code element."""

    def read(self, *, is_strong: bool) -> str:
        events: Any = pyromark.events_with_range(self._source.decode())
        for event, span in events:
            if span["start"] >= self._read_until and isinstance(event, dict):
                self._read_event(event, span["start"], span["end"])
        while len(self._open_elements) > 1:
            self._close_innermost()
        self._flush_text()
        markup = "".join(self._open_elements[0].parts).removeprefix(_PREFIX.strip()).strip()
        return _emphasize(markup, "Strong") if is_strong else markup

    def _read_event(self, event: Any, start: int, end: int) -> None:
        match event:
            case {"Text": text}:
                self._pending.append(normalize_text(text).replace("\n", " "))
            case {"Code": code}:
                self._write(_format_code(code))
            case {"InlineHtml": markup}:
                self._read_html(markup, end)
            case {"Start": "Strong" | "Emphasis" as kind}:
                self._start(_Element(kind))
            case {"Start": {"Link": link} | {"Image": link} as tag}:
                typed = self._source[start:end].decode()
                scheme = "mailto:" if link["link_type"] == "Email" else ""
                target = scheme + restore_signs(link["dest_url"])
                self._start(_Element("Link" if "Link" in tag else "Image", target, typed))
            case {"End": "Strong" | "Emphasis" | "Link" | "Image" as kind}:
                self._close_matching(kind, tag="")

    def _read_html(self, markup: str, end: int) -> None:
        tag = parse_tag(markup)
        # A tag with an event handler, such as `onclick`, is shown as text.
        if tag is None or any(name.startswith("on") for name in tag.attributes):
            self._pending.append(markup)
        elif tag.name == "img" and "src" in tag.attributes:
            image = _Element("Image", restore_signs(tag.attributes["src"]), markup)
            label = _format_text(tag.attributes.get("alt", ""), is_label=True)
            self._write(self._format_link(image, label))
        # A placeholder, such as `<name>`.
        elif not tag.is_markup(self._closed_tags) and not self._opens_formatting(tag, end - len(markup), end):
            self._pending.append(markup)
        elif tag.name in ("code", "kbd", "pre", "samp", "tt"):
            self._read_code(tag, end)
        elif tag.name in _KINDS and tag.is_closing:
            self._close_matching(_KINDS[tag.name], tag.name)
        elif tag.name in _KINDS:
            target = restore_signs(tag.attributes.get("href", ""))
            self._start(_Element(_KINDS[tag.name], target, markup, tag.name))
        elif tag.name in BLOCK_ELEMENTS:
            self._write(self._format_block_tag(tag))
        elif tag.name not in _WRAPPERS and not _COMPONENT.match(markup):
            self._pending.append(markup)

    def _opens_formatting(self, tag: HtmlTag, start: int, end: int) -> bool:
        """Return whether a text starts with bold or emphasis that a later paragraph closes: `<b>Note`, not `<b> is`."""
        if tag.name not in _KINDS or start != len(_PREFIX):
            return False
        # A character has up to four bytes.
        next_character = self._source[end : end + 4].decode(errors="ignore")[:1]
        return next_character.isalpha()

    def _read_code(self, tag: HtmlTag, start: int) -> None:
        closing = re.compile(rf"</{tag.name}\s*>".encode(), re.IGNORECASE).search(self._source, start)
        if closing and not tag.is_closing:
            code = read_code(self._source[start : closing.start()].decode()).strip("`")
            # Only an author who doubles every backslash has escaped them.
            has_single_backslash = "\\" in code.replace("\\\\", "")
            if not has_single_backslash:
                code = code.replace("\\\\", "\\")
            self._write(_format_code(code))
            self._read_until = closing.end()

    def _format_block_tag(self, tag: HtmlTag) -> str:
        """Return a line break for a block tag, with a marker for `<li>`. A table cell cannot hold real blocks."""
        if tag.name in ("ul", "ol") and tag.is_closing:
            self._list_numbers = self._list_numbers[:-1]
        elif tag.name in ("ul", "ol"):
            self._list_numbers.append(0 if tag.name == "ol" else None)
        if tag.name != "li" or tag.is_closing:
            return LINE_BREAK
        number = self._list_numbers[-1] if self._list_numbers else None
        if number is None:
            return f"{LINE_BREAK}• "
        self._list_numbers[-1] = number + 1
        return f"{LINE_BREAK}{number + 1}. "

    def _start(self, element: _Element) -> None:
        self._flush_text()
        self._open_elements.append(element)

    def _close_matching(self, kind: str, tag: str) -> None:
        """Close the innermost matching element and all that are open inside it. Ignore an end tag without a start."""
        for index in reversed(range(max(1, len(self._open_elements) - _MAX_NESTING), len(self._open_elements))):
            if (self._open_elements[index].kind, self._open_elements[index].tag) == (kind, tag):
                while len(self._open_elements) > index:
                    self._close_innermost()
                return

    def _close_innermost(self) -> None:
        self._flush_text()
        element = self._open_elements.pop()
        content = "".join(element.parts)
        is_link = element.kind in ("Link", "Image")
        self._write(self._format_link(element, content) if is_link else _emphasize(content, element.kind))

    def _write(self, markup: str) -> None:
        """Add the pending text, then some markup."""
        self._flush_text()
        if not markup:
            return
        parts = self._open_elements[-1].parts
        # The backticks of two code spans must not touch, so an invisible character goes between them.
        if markup.startswith("`") and parts and parts[-1].endswith("`"):
            markup = URL_END + markup
        parts.append(markup)

    def _flush_text(self) -> None:
        if self._pending:
            self._open_elements[-1].parts.append(_format_text("".join(self._pending), is_label=self._is_in_link()))
            self._pending = []

    def _is_in_link(self) -> bool:
        return any(element.kind in ("Link", "Image") for element in self._open_elements[-_MAX_NESTING:])

    def _shows_image(self, url: str) -> bool:
        return self._images is None or url in self._images

    def _format_link(self, element: _Element, label: str) -> str:
        """Return a link without its title. An unknown relative target would break on this site, so it is only shown."""
        target = element.target
        url = quote(target, safe=":/?#@!$&()*+,;=%")
        if element.kind == "Image" and re.fullmatch(IMAGE_URL, url) and self._shows_image(url):
            # Alt text is plain, so drop the marks of code and emphasis, and the URLs of nested images.
            nested_url = f"{IMAGE_BEFORE_URL}[^{IMAGE}]*{IMAGE_END}"
            description = re.sub(f"[`{OPENING}{CLOSING}]|{nested_url}|{IMAGE_START}", "", label)
            return f"{IMAGE_START}{description}{IMAGE_BEFORE_URL}{url}{IMAGE_END}"
        # Links cannot nest, and the internal scheme is only for the targets that `resolve` returns.
        if self._is_in_link() or not target or target.startswith(PAGE_SCHEME):
            return label
        if target.startswith(("http://", "https://")):
            return _format_web_link(label, target, url)
        if label.strip() and (page := self._resolve(target)):
            return f"[{label}]({page})"
        return _format_other_link(element, label)


def _format_other_link(element: _Element, label: str) -> str:
    """Return a link to a mail address. Any other target is shown as text."""
    target = element.target
    # A link with another scheme, such as `[a](javascript:x)`, is shown as typed.
    is_autolink = element.typed.startswith(f"<{target}")
    if not _LOCAL_TARGET.match(target) and not is_autolink:
        is_html = bool(element.tag)
        if is_html:
            return _format_text(element.typed) + label + _format_text("</a>")
        return _format_text(element.typed)
    shown = target.removeprefix("mailto:")
    if target.startswith("mailto:") and shown and label.strip():
        return mail_link(label.removeprefix("mailto:") or label, quote(target, safe=":?@&+,=%"))
    if restore_signs(label) in (shown, target):
        return label
    return f"{label} ({_format_code(shown)})".lstrip()


def _format_web_link(label: str, target: str, url: str) -> str:
    # In a target, `parse_spans` reads only parentheses that are balanced and not nested.
    if not re.fullmatch(r"[^()]*(?:\([^()]*\)[^()]*)*", url):
        url = url.replace("(", "%28").replace(")", "%29")
    has_own_label = restore_signs(label).strip() not in ("", target)
    if has_own_label:
        return f"[{label}]({url})"
    for spelling in (target, url):
        if re.fullmatch(ENCLOSED_URL, spelling):
            return f"<{spelling}>"
    return _escape_signs(target)


def _format_text(text: str, *, is_label: bool = False) -> str:
    """Make the signs of a text literal, except those of its URLs."""
    if is_label:
        return re.sub(r"[\[\]]", lambda sign: make_literal(sign[0]), _escape_signs(text))
    text = re.sub(r"https?://\S+", _unprotect_url, text)
    parts: list[str] = []
    done = 0
    for match in re.finditer(BARE_URL, text):
        url = strip_url_punctuation(match[0])
        parts += (_escape_signs(text[done : match.start()]), url)
        done = match.start() + len(url)
    return "".join(parts) + _escape_signs(text[done:])


def _unprotect_url(url: re.Match[str]) -> str:
    """Undo `_protect_url`."""
    return url[0].replace(make_literal("_"), "_").replace(make_literal("*"), "*")


def _escape_signs(text: str) -> str:
    return _SIGN.sub(lambda sign: make_literal(sign[0]), text)


def _format_code(code: str) -> str:
    code = " ".join(restore_signs(code).split("\n"))
    return f"`{code.replace('`', make_literal('`'))}`" if code.strip() else code[:1]


def _emphasize(content: str, kind: str) -> str:
    """Return bold or emphasis. `parse_spans` reads one more level inside it, whose marks are underscores."""
    words = content.strip()
    if not words:
        return content
    mark = "**" if kind == "Strong" else "*"
    before, _, after = content.partition(words)
    return f"{before}{make_opening(mark)}{_flatten_emphasis(words)}{make_closing(mark)}{after}"


def _flatten_emphasis(text: str) -> str:
    """Write the outermost bold and emphasis of a text with underscores, and drop the marks inside those."""
    parts = []
    depth = 0
    pieces = re.split(f"({OPENING_STAR}+|{OPENING_UNDERSCORE}+|{CLOSING_STAR}+|{CLOSING_UNDERSCORE}+)", text)
    for piece in filter(None, pieces):
        mark = "_" if len(piece) == 1 else "__"
        if piece[0] in OPENING:
            if depth == 0:
                parts.append(make_opening(mark))
            depth += 1
        elif piece[0] in CLOSING:
            depth -= 1
            if depth == 0:
                parts.append(make_closing(mark))
        else:
            parts.append(piece)
    return "".join(parts)
