"""Parse the inline markup of a text in any language.

Descriptions are seldom written as Markdown, so only unambiguous markup counts: `a_b_c`, `2*3*4` and `*.example.com` are
plain text. Markup stays in the msgid, so that translators can place it.

>>> [(span.kind, span.text) for span in parse_spans("**Not** 2*3*4 or `id`")]
[('strong', 'Not'), ('text', ' 2*3*4 or '), ('code', 'id')]

The tokenizer is one regular expression, `_MARKUP`, with an alternative for each kind of markup. A settled mark is a `*`
or `_` that an earlier step has found to be emphasis, and replaced with a sentinel character of sentinels.py.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from functools import cache, lru_cache
from typing import Literal

from apiglot.record import Record
from apiglot.text import sentinels
from apiglot.text.html_tags import strip_harmless_tags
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
    make_literal,
    restore_signs,
)
from apiglot.text.urls import BARE_URL, ENCLOSED_URL, derive_link_title, strip_url_punctuation

MASK = "\ufffc"
"""Takes the place of characters that a search must skip."""

# The URL of a link, which may have balanced parentheses: `https://host/a_(b)`.
_TARGET = r"https?://[^\s()<>\"`\\]+(?:\([^\s()<>\"`\\]*\)[^\s()<>\"`\\]*)*"
IMAGE_URL = r"https://[A-Za-z0-9][A-Za-z0-9.-]*(?::[0-9]{1,5})?/[!#-;=?-Z_a-z~]*"
"""Its host goes into the Content Security Policy."""
PAGE_SCHEME = "apiglot:"

# The alternatives of `_MARKUP`. Each is recognized by the name of its last group.

_LABEL = r"[^\[\]]*[^\[\]\s][^\[\]]*"
"""The text of a link, which is not blank."""
_CODE_SPAN = r"(?<!`)(?P<fence>`+)(?!`)(?P<code>.{1,1000}?)(?<!`)(?P=fence)(?!`)"
# A line break and an image, as `read_inline` writes them.
_BREAK = rf"(?P<break>{LINE_BREAK})"
_IMAGE = rf"{IMAGE_START}(?P<alt>[^{IMAGE}]*){IMAGE_BEFORE_URL}(?P<image>{IMAGE_URL}){IMAGE_END}"
_LINKS = (
    # `[text](https://host/x)`, but not `[a](javascript:x)`.
    rf"\[(?P<label>{_LABEL})\]\((?P<target>{_TARGET}|{PAGE_SCHEME}[^\s()]+)\)",
    # The result of `mail_link`. One that is only typed is no markup here, because msgids depend on that.
    rf"\[(?P<recipient>[^\[\]]+)\]\({URL_END}(?P<mail>mailto:[^\s()<>\"`\\]+)\)",
    # `[text](<https://host/x>)`. `titled_url` appends `{lang=en}` or `{lang=}`, which makes `lang` the last group.
    rf"\[(?P<title>{_LABEL})\]\(<(?P<titled_url>{ENCLOSED_URL})>\)(?:\{{lang=(?P<lang>[a-z]*)\}})?",
    # `https://host/a_(b)`
    rf"(?<![A-Za-z0-9])(?P<address>{BARE_URL})",
    # `<https://host/x>`
    rf"<(?P<autolink>{ENCLOSED_URL})>",
    # AsciiDoc's `link:https://host/x[text]`.
    rf"\blink:(?P<asciidoc_url>https?://[^\s\[\]<>\"`\\]+)\[(?P<asciidoc_label>{_LABEL})\]",
    # Protocol Buffers' `[Role][google.iam.v1.Role]`.
    r"\[(?P<protobuf_label>[^\[\]\s][^\[\]]*)\]\[(?:[\w-]+\.)+[\w-]+\]",
)
# `<b>words</b>`
_HTML_FORMAT = r"<(?P<tag>(?i:b|strong|i|em|code|tt))>(?P<html_content>[^<>]{0,1000}[^<>\s][^<>]{0,1000})</(?P=tag)>"
# `<a href="https://host/x">text</a>`
_HTML_LINK = (
    rf"<[aA] href=(?P<quote>[\"'])(?P<href>{_TARGET})(?P=quote)(?: (?:target|rel|title|class)=\"[^\"<>]*\")*>"
    r"(?P<html_label>[^<>]*[^<>\s][^<>]*)</[aA]>"
)

_UNMARKED = f"[^{OPENING}{CLOSING}]"
_NESTED_PAIR = rf"{OPENING_UNDERSCORE}{{1,2}}{_UNMARKED}++{CLOSING_UNDERSCORE}{{1,2}}"
_SETTLED = rf"(?>(?:{_UNMARKED}++|{_NESTED_PAIR})+)"
"""The words between two settled marks. A pair of underscores may be among them."""
_SETTLED_STRONG = (
    rf"(?:{OPENING_STAR}{{2,3}}|{OPENING_UNDERSCORE}{{2}})"
    rf"(?P<settled_strong>{_SETTLED})"
    rf"(?:{CLOSING_STAR}{{2,3}}|{CLOSING_UNDERSCORE}{{2}})"
)
_SETTLED_EMPHASIS = rf"[{OPENING}](?P<settled_emphasis>{_SETTLED})[{CLOSING}]"

_OUTSIDE = r"(?<![A-Za-z0-9_*/\\.'\"$%{-])"
"""Before the first mark of emphasis: neither a word nor a path, a quote or a variable."""
_LETTER = r"[^\W\d_]"
_CJK_LETTER = r"[\u3040-\ud7a3]"
_IN_PHRASE = r"[\w ,:;'\u2019-]"
_IN_BACKTICKS = "`[^`]*`"
# `**two words**`. One Latin letter between marks is a formula.
_STAR_STRONG = (
    rf"{_OUTSIDE}(?P<stars>\*\*\*?)"
    r"(?P<star_strong>(?:[\w\"'\u201c\u2018(\[<]|(?=`))"  # It starts with a word, a quote, a bracket or code.
    rf"(?:{_IN_BACKTICKS}|[^*`]){{1,1000}}?(?<!\s)"  # It has stars only in code, and no final space.
    rf"|{_CJK_LETTER})"  # Or it is a word of one character.
    r"(?P=stars)(?![A-Za-z0-9*{/])"  # No word, variable or path follows.
)
# `__Note__`, but not the name `__init__`.
_UNDERSCORE_STRONG = (
    rf"{_OUTSIDE}__"
    rf"(?P<underscore_strong>[A-Z][^_`*]{{1,200}}(?<!\s))"  # It starts with a capital, and has no final space.
    rf"__(?![\w{{/])"  # No word, variable or path follows.
)
# `*not*`, but not `*prod*.yaml`.
_STAR_EMPHASIS = (
    rf"{_OUTSIDE}\*"
    rf"(?P<star_emphasis>{_LETTER}"  # It starts with a letter,
    rf"(?:{_IN_BACKTICKS}|{_IN_PHRASE}){{0,200}}"  # continues with words or code,
    r"[\w.!?:])"  # and ends with a word or its punctuation.
    r"\*(?![A-Za-z0-9*{/_]|\.\w)"  # No word, path or file extension follows.
)
# `_any_`, but not `_id_field`.
_UNDERSCORE_EMPHASIS = (
    rf"{_OUTSIDE}_"
    rf"(?P<underscore_emphasis>{_LETTER}"  # It starts with a letter,
    rf"(?:{_IN_BACKTICKS}|(?! _){_IN_PHRASE}){{0,200}}?"  # continues with words or code, but no second `_name`,
    r"(?:[^\W_]|[.!?:]))"  # and ends with a word or its punctuation.
    r"_(?![\w*{/]|\.\w)"  # No word, path or file extension follows.
)

_ALTERNATIVES = (
    *(_BREAK, _IMAGE, _CODE_SPAN, *_LINKS, _HTML_FORMAT, _HTML_LINK),
    *(_SETTLED_STRONG, _SETTLED_EMPHASIS, _STAR_STRONG, _UNDERSCORE_STRONG, _STAR_EMPHASIS, _UNDERSCORE_EMPHASIS),
)
_FIRST_CHARACTER = rf"[`\[hl<*_{OPENING}{LINE_BREAK}{IMAGE_START}]"
"""The start of any alternative, to fail quickly elsewhere."""
_MARKUP = f"(?={_FIRST_CHARACTER})(?:{'|'.join(_ALTERNATIVES)})"

_LINK_GROUPS = {
    "target": ("label", "target"),
    "mail": ("recipient", "mail"),
    "titled_url": ("title", "titled_url"),
    "autolink": ("autolink", "autolink"),
    "asciidoc_label": ("asciidoc_label", "asciidoc_url"),
    "html_label": ("html_label", "href"),
}
"""The groups with the text and the URL of a link, by the last group of its alternative."""
_KINDS: dict[str, Literal["strong", "emphasis", "code"]] = {
    "b": "strong", "strong": "strong", "i": "emphasis", "em": "emphasis", "code": "code", "tt": "code",
}  # fmt: skip
# A quick test: a text without any of these has no markup.
_HINTS = re.compile(
    r"[`*<]"  # Code, emphasis or a tag.
    r"|://|\(apiglot:"  # A link.
    r"|(?<!\w)_"  # `_any_`
    r"|^#"  # A heading.
    r"|\\[*_<>#|`\[\]~]"  # An escaped sign.
    r"|\]\["  # `[Role][google.iam.v1.Role]`
    rf"|{sentinels.ANY}"
)
_CODE_OR_URL = (
    r"(?<!`)(?P<fence>`+)(?!`).{1,1000}?(?<!`)(?P=fence)(?!`)"  # Code in backticks.
    r"|<(?P<tag>(?i:code|tt|kbd|samp|var))>[^<>]*</(?P=tag)>"  # `<code>a</code>`
    r"|(?<=\]\()[^\s()]+(?=\))"  # The target of `[a](/b)`.
    rf"|(?<=\]\(){_TARGET}"  # A target with parentheses.
    rf"|<{ENCLOSED_URL}>"  # `<https://host/x>`
    r"|<[A-Za-z]+ [\w-]+=[^<>]*>"  # `<a href="/b">`
    rf"|(?P<address>{BARE_URL})"
)
# These two take milliseconds to compile, and many commands need neither. Unlike `re`, this never drops a result.
_compile_once: Callable[[str, re.RegexFlag], re.Pattern[str]] = cache(re.compile)
# `matches *foo*`, `e.g. *foo* or *bar*`: patterns for names.
_WILDCARD_LEAD = re.compile(
    r"(?:\b(?:globs?|wildcards?|patterns?|match(?:es|ing)?|like)|e\.g\.),?[ :(]+\*\w", re.IGNORECASE
)
_HEADING = re.compile(
    r"#{1,6} +(?![a-z])(?=[^\W_])"  # `## Known limits`, but `# of nodes` is a number.
    r"((?:(?!\. ).){1,120}?)"  # The title is short, and has no second sentence.
    r"(?<![.;,\s])"  # It does not end like a sentence or a clause.
    r"(?: +#+)?"  # Optional closing marks.
)
# `\*` and its like, which Markdown shows without the backslash.
ESCAPED = re.compile(r"\\([*_<>#|`\[\]~])")
# Evidence of a regular expression.
_REGEX_SYNTAX = re.compile(
    r"\\[^*_<>#|`\[\]~]|\\$"  # A backslash that escapes no markup: `\d`.
    r"|[$^]"  # An anchor.
    r"|\[[^\]]*\w-\w"  # `[a-z]`
    r"|[.)\]][*+?]"  # `.*`, `(a)+`
)
# `More info: `, `Докладніше: `, `see `: these introduce further reading, not a value.
_FURTHER_READING = re.compile(
    r"\b(?:see|see also|visit|read|див\.|more info(?:rmation)?:) $"
    r"|(?:^|[.!?)] )"  # Or a new sentence in any language,
    r"(?!.*(?:ur[il]|point|address|host|server|default|example|value))"  # which announces no value,
    r"[^.:!?]+: $",  # and ends with a colon.
    re.IGNORECASE,
)
_MAX_LEAD_LENGTH = 40
"""How many characters before a URL are searched for those words."""
_MAX_URL_LENGTH = 40
"""A longer URL for further reading is shown as a title."""
_PLACEHOLDER = frozenset("<{$*`" + make_literal("<*`"))
"""Characters that show a URL to be a template: `https://host/<id>` leads nowhere."""


class Span(Record, frozen=True, kw_only=True):
    """A run of characters of one kind."""

    kind: Literal["text", "code", "link", "strong", "emphasis"]
    text: str
    """The content. In links, bold and emphasis it may contain further markup."""
    href: str = ""
    """The http, https or mailto URL of a link, or the result of `page_target`."""
    typed: str = ""
    """The source text of bold, emphasis or a bare URL."""
    lang: str = ""
    """The language of a link's title, if the text around it has another."""
    is_image: bool = False
    """Whether a link is shown as the image that it leads to, where the output has images."""
    is_break: bool = False
    """Whether a space is shown as a line break, where the output has them."""

    @property
    def is_bare_url(self) -> bool:
        """Whether the author wrote only a URL, so that any title is Apiglot's."""
        return self.kind == "link" and self.typed == self.href

    @property
    def has_label(self) -> bool:
        """Whether the author gave a link a text other than its URL."""
        return self.kind == "link" and not self.is_bare_url and self.text != self.href

    @property
    def page(self) -> tuple[str, str] | None:
        """The `src_uri` and the anchor of a link to a page of the reference."""
        src_uri, _, anchor = self.href.removeprefix(PAGE_SCHEME).partition("#")
        return (src_uri, anchor) if self.href.startswith(PAGE_SCHEME) else None


def page_target(src_uri: str, anchor: str) -> str:
    """Return the target that makes `[label](target)` a link to a page. Each writer turns it into its own URL."""
    return f"{PAGE_SCHEME}{src_uri}#{anchor}"


def mail_link(label: str, url: str) -> str:
    """Return the markup for a link to a `mailto:` URL that is percent-encoded."""
    return f"[{label}]({URL_END}{url})"


def titled_url(title: str, url: str, lang: str = "") -> str:
    """Return the markup for a bare URL that pages show under a title. Plain text still shows the URL."""
    return f"[{title}](<{url}>){{lang={lang}}}"


@lru_cache(maxsize=16_384)
def parse_spans(text: str) -> tuple[Span, ...]:
    """Return the inline structure of a text; the prose between two pieces of markup is one span."""
    if not _HINTS.search(text):
        return (Span(kind="text", text=text),) if text else ()
    if "<" in text:
        text = strip_harmless_tags(text)
    if heading := _HEADING.fullmatch(text):
        return (Span(kind="strong", text=heading[1], typed=restore_signs(text)),)
    is_escaped = resolves_escapes(text)
    spans: list[Span] = []
    end = 0
    for match in _compile_once(_MARKUP, re.DOTALL).finditer(text):
        span = _make_markup_span(match, text)
        if span is None:
            continue
        if match.start() > end:
            spans.append(_make_text_span(text[end : match.start()], is_escaped=is_escaped))
        spans.append(span)
        # The match of a bare URL can include the punctuation after it.
        end = match.start() + len(span.href) if match["address"] else match.end()
    if end < len(text):
        spans.append(_make_text_span(text[end:], is_escaped=is_escaped))
    return tuple(spans)


@lru_cache(maxsize=16_384)
def plain_text(text: str) -> str:
    """Return the visible characters, without markup and link targets."""
    if not _HINTS.search(text):
        return text
    parts = []
    for span in parse_spans(text):
        shows_url = span.text == span.href
        is_literal = shows_url or span.kind in {"text", "code"}
        parts.append(span.text if is_literal else plain_text(span.text))
    return "".join(parts)


def iter_leaf_spans(text: str) -> Iterator[Span]:
    """Yield code, links and literal text in reading order, those within bold and emphasised words, too."""
    for span in parse_spans(text):
        if span.kind in {"strong", "emphasis"}:
            yield from iter_leaf_spans(span.text)
        else:
            yield span


def iter_nested_spans(text: str) -> Iterator[Span]:
    """Yield every span in reading order, each followed by the spans inside it."""
    for span in parse_spans(text):
        yield span
        if span.has_label or span.kind in {"strong", "emphasis"}:
            yield from iter_nested_spans(span.text)


def list_urls(text: str) -> list[str]:
    """Return the targets of the links in a text."""
    return [span.href for span in iter_leaf_spans(text) if span.kind == "link"]


def show_prose(text: str) -> str:
    """Return the words and signs that a page shows, with one `MASK` for each code span and link."""
    spans = (span for span in iter_nested_spans(text) if span.kind not in {"strong", "emphasis"})
    return "".join(span.text if span.kind == "text" else MASK for span in spans)


def resolves_escapes(text: str) -> bool:
    """Return whether a backslash before a sign is an escape, which it is not in a text with a regular expression."""
    return "\\" in text and not _REGEX_SYNTAX.search(text)


def mask_code_and_urls(text: str) -> str:
    """Return a text of the same length, with `MASK` for each character of its code spans and URLs."""

    def mask(match: re.Match[str]) -> str:
        hidden = strip_url_punctuation(match[0]) if match["address"] else match[0]
        return MASK * len(hidden) + match[0][len(hidden) :]

    return _compile_once(_CODE_OR_URL, re.DOTALL).sub(mask, text)


def mask_markup(text: str) -> str:
    """Return a text of the same length, with letters in place of code, links with a label, bold and emphasis."""
    if not _HINTS.search(text):
        return text
    markup = _compile_once(_MARKUP, re.DOTALL)
    return markup.sub(lambda match: match[0] if match["address"] else "x" * len(match[0]), text)


def locate_links(text: str) -> Iterator[tuple[int, Span]]:
    """Yield each link with the position of its URL in the text. URLs in code are not links."""
    spans = iter_leaf_spans(text)
    typed = restore_signs(text, keep_positions=True)
    position = 0
    for span in spans:
        if span.kind != "link":
            start = typed.find(span.text, position)
            if start >= 0:
                position = start + len(span.text)
            continue
        if span.has_label and typed.startswith(f"[{span.text}](", position):
            # Skip the label, which can contain the URL too.
            position += len(span.text)
        start = typed.find(span.href, position)
        if start >= 0:
            yield start, span
            position = start + len(span.href)


def rewrite_urls(text: str, url_map: Mapping[str, str]) -> str:
    """Replace link targets and bare URLs in a text, leaving code untouched."""
    if not any(target in text for target in url_map):
        return text
    parts: list[str] = []
    done = 0
    for start, span in locate_links(text):
        if span.href in url_map:
            parts += (text[done:start], url_map[span.href])
            done = start + len(span.href)
    return "".join((*parts, text[done:]))


def _make_text_span(text: str, *, is_escaped: bool) -> Span:
    return Span(kind="text", text=restore_signs(ESCAPED.sub(r"\1", text) if is_escaped else text))


def _make_markup_span(match: re.Match[str], text: str) -> Span | None:  # noqa: C901 - a flat match
    """Return the span for a match of `_MARKUP`, or None if it is plain text after all."""
    last_group = match.lastgroup or ""
    if last_group in _LINK_GROUPS:
        text_group, url_group = _LINK_GROUPS[last_group]
        return Span(kind="link", text=match[text_group], href=match[url_group])

    content = match[last_group]
    typed = restore_signs(match[0])
    span: Span | None = None
    match last_group:
        case "code" if content.strip():
            span = Span(kind="code", text=restore_signs(content.strip()))
        case "break":
            span = Span(kind="text", text=" ", is_break=True)
        case "image":
            span = Span(kind="link", text=match["alt"] or content, href=content, is_image=True)
        case "address":
            span = _make_url_span(match, text)
        case "lang":  # The result of `titled_url`, which still counts as a bare URL.
            url = match["titled_url"]
            span = Span(kind="link", text=match["title"], href=url, typed=url, lang=content)
        case "protobuf_label":
            is_name = content.replace(".", "_").isidentifier()
            span = Span(kind="code" if is_name else "emphasis", text=content, typed=typed)
        case "html_content":
            kind = _KINDS[match["tag"].lower()]
            content = restore_signs(content) if kind == "code" else content
            span = Span(kind=kind, text=content.strip(), typed=typed)
        case "star_strong" | "underscore_strong" | "settled_strong":
            span = Span(kind="strong", text=content, typed=typed)
        case "star_emphasis" if _WILDCARD_LEAD.search(text):
            pass  # The stars are wildcards.
        case "star_emphasis" | "underscore_emphasis" | "settled_emphasis":
            span = Span(kind="emphasis", text=content, typed=typed)
    return span


def _make_url_span(match: re.Match[str], text: str) -> Span | None:
    """Return the span for a bare URL, or None if it is a template."""
    next_character = text[match.end() : match.end() + 1]
    if next_character in _PLACEHOLDER:
        return None
    url = strip_url_punctuation(match["address"])
    lead_start = max(0, match.start() - _MAX_LEAD_LENGTH)
    has_title = len(url) > _MAX_URL_LENGTH and _FURTHER_READING.search(text, lead_start, match.start())
    return Span(kind="link", text=derive_link_title(url) if has_title else url, href=url, typed=url)


def has_only_images(text: str) -> bool:
    """Return whether a text has no words beside its images, as a logo or a row of linked badges."""
    return all(span.is_image or not span.text.strip() for span in _iter_innermost_spans(text))


def _iter_innermost_spans(text: str) -> Iterator[Span]:
    for span in iter_leaf_spans(text):
        if span.kind == "link" and not span.is_image:
            yield from parse_spans(span.text)
        else:
            yield span
