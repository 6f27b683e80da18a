"""Find the parts of a text that are not prose: code spans, URLs and fenced blocks.

Other packages use these functions instead of expressions of their own, so that they agree on where each part ends.
`find_literals` reads a message or a translation, and `find_page_code` reads a whole Markdown page.

>>> [(each.kind, each.text) for each in find_literals("Send `id` to https://example.com/{id}.")]
[('code', '`id`'), ('url', 'https://example.com/{id}')]
"""

import re
from collections.abc import Callable, Iterable, Iterator
from typing import Literal, NamedTuple

from apiglot.text.inline import MASK
from apiglot.text.urls import BARE_URL, strip_url_punctuation

Kind = Literal["code", "url", "uri", "fence", "other"]
"""A `url` has the scheme http or https, and a `uri` any other. `other` is a match of the caller's own pattern."""

_CODE_SPAN = re.compile(r"(?<!`)(`+)(?!`).{1,1000}?(?<!`)\1(?!`)", re.DOTALL)
_SPAN_IN_LINE = r"(?P<ticks>`++)[^\n]+?(?<!`)(?P=ticks)(?!`)"
CODE_SPAN = rf"(?P<code>(?<![`\\]){_SPAN_IN_LINE})"
"""Inline code in a block of a hand-written page, as the first alternative of a pattern that must leave it alone."""
# A page also has backslash escapes. They are matched so that an escaped backtick opens nothing.
_PAGE_CODE_SPAN = re.compile(rf"\\.|{_SPAN_IN_LINE}|`+")
# A block without its closing fence matches too, so that its lines are read only once.
_FENCED_BLOCK = re.compile(
    r"^(?P<margin>[ \t>]*+)(?P<fence>`{3,}+(?!.*`)|~{3,}+).*"
    # The content: lines that are blank or have the same margin, up to the closing fence.
    r"(?>(?:\n(?!(?P=margin)(?P=fence)[ \t\r]*$)(?:(?P=margin).*|[ \t>\r]*$))*)"
    r"(?P<closing>\n(?P=margin)(?P=fence)[ \t]*)?",
    re.MULTILINE,
)

_WEB_SCHEME = re.compile(r"https?://")
_OTHER_SCHEME = re.compile(r"(?<![A-Za-z0-9])(?!https?://)[A-Za-z][A-Za-z0-9]*+://")
_WHOLE_URL = re.compile(r"https?://[^\s<>\"]+")
_ENCLOSED_URL = re.compile(
    r"(?<=<)[^\s<>\"`]+(?=>)"  # in angle brackets
    r"|(?<=\]\()(?:[^\s()<>\"`]|\([^\s()<>\"`]*\))+(?=\))"  # the target of a link
    r"|(?<==\")[^\s<>\"`]+(?=\")|(?<==')[^\s<>\"'`]+(?=')"  # an HTML attribute
)
_VARIABLE = (
    r"\{[\w.:-]+\}"  # `/{id}`
    r"|(?<=[/:=.@?&#-])<(?!br>)[\w.:-]+>"  # `:<port>`
    r"|(?<=//)\[[0-9A-Fa-f:.]+\]"  # `//[::1]`
)
# `host:port`, `user@host`, `my_host`, `a\_b`: a page ends its link here, but no prose follows yet.
_CONTINUATION = re.compile(rf"[.:$-]?(?:{_VARIABLE})|(?:[:@]|\\?_)[A-Za-z0-9]")
_REST_OF_URL = re.compile(rf"(?:{_VARIABLE}|\\_|[A-Za-z0-9\-._~:/?#@!$&()*+,;=%])*")


class LiteralText(NamedTuple):
    """A part of a text that is not prose, and its position."""

    kind: Kind
    start: int
    text: str
    """As written, with any backticks or fences."""

    @property
    def end(self) -> int:
        """The position after the last character."""
        return self.start + len(self.text)

    @property
    def content(self) -> str:
        """The text without the backticks of a code span or the fences of a block."""
        if self.kind == "fence":
            return "\n".join(self.text.split("\n")[1:-1])
        if self.kind != "code":
            return self.text
        backticks = len(self.text) - len(self.text.lstrip("`"))
        return self.text[backticks:-backticks]


def find_literals(
    text: str, kinds: tuple[Kind, ...] = ("code", "url"), *, also: re.Pattern[str] | None = None
) -> list[LiteralText]:
    """Return the literals of a message in reading order. If two overlap, the one that starts first counts.

    Args:
        text: A message or a translation, in any language.
        kinds: Any of "code", "url" and "uri". Without "code", URLs are found inside code spans too.
        also: A pattern for whatever else the caller treats as literal, such as quotations.
    """
    patterns: dict[Kind, re.Pattern[str]] = {}
    if "code" in kinds and "`" in text:
        patterns["code"] = _CODE_SPAN
    if "url" in kinds and "://" in text:
        patterns["url"] = _WEB_SCHEME
    if "uri" in kinds and "://" in text:
        patterns["uri"] = _OTHER_SCHEME
    if also:
        patterns["other"] = also
    return list(_scan(text, patterns)) if patterns else []


def find_fenced_blocks(page: str) -> list[LiteralText]:
    """Return the fenced blocks of a Markdown page, including those in lists, quotations and admonitions.

    As in MkDocs, a block needs a closing fence of the same length and indentation.
    """
    matches = _FENCED_BLOCK.finditer(page)
    return [LiteralText("fence", match.start(), match[0]) for match in matches if match["closing"]]


def find_page_code(page: str) -> list[LiteralText]:
    """Return the fenced blocks and the code spans of a Markdown page in reading order."""
    blocks = find_fenced_blocks(page)
    matches = _PAGE_CODE_SPAN.finditer(mask_literals(page, blocks))
    spans = [LiteralText("code", match.start(), match[0]) for match in matches if match["ticks"]]
    return sorted((*blocks, *spans), key=lambda literal: literal.start)


def replace_literals(
    text: str, literals: Iterable[LiteralText], replacement: str | Callable[[LiteralText], str]
) -> str:
    """Replace each of a text's literals, which must be in reading order."""
    parts: list[str] = []
    end = 0
    for literal in literals:
        parts += (text[end : literal.start], replacement if isinstance(replacement, str) else replacement(literal))
        end = literal.end
    return "".join((*parts, text[end:]))


def mask_literals(text: str, literals: Iterable[LiteralText], mask: str = MASK) -> str:
    """Replace each character of the literals with `mask`. Positions and the lines of a fenced block stay the same."""

    def hide(literal: LiteralText) -> str:
        lines = literal.text.split("\n") if literal.kind == "fence" else [literal.text]
        return "\n".join(mask * len(line) for line in lines)

    return replace_literals(text, literals, hide)


def is_url(value: str) -> bool:
    """Return whether a whole value, such as a setting, is an http or https URL."""
    return _WHOLE_URL.fullmatch(value) is not None


def _scan(text: str, patterns: dict[Kind, re.Pattern[str]]) -> Iterator[LiteralText]:
    """Yield the matches of several patterns in reading order, without those that start inside an earlier one."""
    # The next match of each pattern.
    upcoming = {}
    for kind, pattern in patterns.items():
        if match := pattern.search(text):
            upcoming[kind] = match

    while upcoming:
        kind, first = min(upcoming.items(), key=lambda item: item[1].start())
        is_scheme = kind in {"url", "uri"}
        literal = LiteralText(kind, first.start(), _read_url(text, first) if is_scheme else first[0])
        # A scheme alone, as in "starts with https://", is not a URL.
        if not is_scheme or literal.end > first.end():
            yield literal

        end = max(literal.end, first.start() + 1)  # Advance even after an empty match.
        overtaken = [kind for kind, match in upcoming.items() if match.start() < end]
        for kind in overtaken:
            if following := patterns[kind].search(text, end):
                upcoming[kind] = following
            else:
                del upcoming[kind]


def _read_url(text: str, scheme: re.Match[str]) -> str:
    """Return the URL that starts with a scheme, without the sentence's punctuation."""
    start = scheme.start()
    if enclosed := _ENCLOSED_URL.match(text, start):
        return enclosed[0]
    bare = re.compile(BARE_URL).match(text, start)  # Too slow to compile at import.
    end = (bare or scheme).end()
    may_continue = not bare or _CONTINUATION.match(text, end)
    if may_continue and (rest := _REST_OF_URL.match(text, end)):
        end = rest.end()
    return strip_url_punctuation(text[start:end])
