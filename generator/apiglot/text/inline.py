"""The inline structure of one text: code, links, bold and emphasised words, and where its first sentence ends.

In: a paragraph's text in any language. Out: spans that together hold each of its characters but the marks, all else
being literal; or the first sentence and the rest, so that a page can show the one without the other. Descriptions are
seldom written as Markdown, so only what can be nothing else is a mark: `a_b_c`, `2*3*4` and `*.example.com` are text.
Marks stay in the msgid, so that a translator places them.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import pairwise
from typing import Literal

from apiglot.model.record import Record

_ADDRESS = r"https?://[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?(?::[0-9]+)?(?:[/?#][A-Za-z0-9\-._~:/?#@!$&()*+,;=%]*)?"
_TARGET = r"https?://[^\s()<>\"`\\]+(?:\([^\s()<>\"`\\]*\)[^\s()<>\"`\\]*)*"
_OUTSIDE = r"(?<![A-Za-z0-9_*/\\.'\"$%{-])"
"""Before the first mark of emphasis: neither a word nor a path, a quote or a variable."""
_MARKED = re.compile(
    r"(?=[`\[hl<*_])(?:"
    # `` `code` ``, `[text](https://host/x)`, `https://host/a_(b)`; `[a](javascript:x)` is none.
    r"(?<!`)(?P<fence>`+)(?!`)(?P<code>.{1,1000}?)(?<!`)(?P=fence)(?!`)"
    rf"|\[(?P<label>[^\[\]]*[^\[\]\s][^\[\]]*)\]\((?P<target>{_TARGET})\)"
    rf"|(?<![A-Za-z0-9])(?P<address>{_ADDRESS})"
    # `<https://host/x>`, and AsciiDoc's `link:https://host/x[text]`.
    rf"|<(?P<automatic>{_ADDRESS})>"
    r"|\blink:(?P<goal>https?://[^\s\[\]<>\"`\\]+)\[(?P<name>[^\[\]]*[^\[\]\s][^\[\]]*)\]"
    # Protocol Buffers' `[Role][google.iam.v1.Role]`.
    r"|\[(?P<type>[^\[\]\s][^\[\]]*)\]\[(?:[\w-]+\.)+[\w-]+\]"
    # `<b>words</b>`, `<a href="https://host/x">text</a>`.
    r"|<(?P<tag>(?i:b|strong|i|em|code|tt))>(?P<inner>[^<>]{0,1000}[^<>\s][^<>]{0,1000})</(?P=tag)>"
    rf"|<[aA] href=(?P<quote>[\"'])(?P<href>{_TARGET})(?P=quote)(?: (?:target|rel|title|class)=\"[^\"<>]*\")*>"
    r"(?P<text>[^<>]*[^<>\s][^<>]*)</[aA]>"
    # `**two words**`, `__Note__`, `*not*`, `_any_`: one letter between signs is a formula, `__init__` a name.
    rf"|{_OUTSIDE}(?P<stars>\*\*\*?)(?P<strong>[\w\"'\u201c\u2018(\[`<](?:`[^`]*`|[^*`]){{1,1000}}?(?<!\s))(?P=stars)(?![A-Za-z0-9*{{/])"
    rf"|{_OUTSIDE}__(?P<loud>[A-Z][^_`*]{{1,200}}(?<!\s))__(?![\w{{/])"
    rf"|{_OUTSIDE}\*(?P<emphasis>[^\W\d_](?:`[^`]*`|[\w ,:;'\u2019-]){{0,200}}[\w.!?:])\*(?![A-Za-z0-9*{{/_]|\.\w)"
    rf"|{_OUTSIDE}_(?P<stressed>[^\W\d_](?:`[^`]*`|[\w ,:;'\u2019-]){{0,200}}(?:[^\W_]|[.!?:]))_(?![\w*{{/]|\.\w))",
    re.DOTALL,
)
_KINDS: dict[str, Literal["strong", "emphasis", "code"]] = {
    "b": "strong", "strong": "strong", "i": "emphasis", "em": "emphasis", "code": "code", "tt": "code",
}  # fmt: skip
_HINTS = re.compile(r"[`*<]|://|(?<!\w)_|^#|\\[*_<>#|`\[\]~]|\]\[")
# `matches *foo*`, `e.g. *foo* or *bar*`: patterns for names.
_PATTERN = re.compile(r"(?:\b(?:globs?|wildcards?|patterns?|match(?:es|ing)?|like)|e\.g\.),?[ :(]+\*\w", re.IGNORECASE)
# `## Known limits`; `# of nodes` is a number.
_HEADING = re.compile(r"#{1,6} +(?![a-z])(?=[^\W_])((?:(?!\. ).){1,120}?)(?<![.;,\s])(?: +#+)?")
# `\*` and its like, which Markdown shows without the backslash; a text with a regular expression has others, too.
_ESCAPED = re.compile(r"\\([*_<>#|`\[\]~])")
_EXPRESSION = re.compile(r"\\[^*_<>#|`\[\]~]|\\$|[$^]|\[[^\]]*\w-\w|[.)\]][*+?]")
# `More info: `, `Докладніше: `, `see `: before an address that is further reading, and no value.
_FURTHER = re.compile(
    r"\b(?:see|see also|visit|read|див\.|more info(?:rmation)?:) $"
    r"|(?:^|[.!?)] )(?!.*(?:ur[il]|point|address|host|server|default|example|value))[^.:!?]+: $",
    re.IGNORECASE,
)
_LONG = 40
"""Characters from which an address is better told in words."""
_NAMELESS = frozenset({"", "README.md", "index.html"})
_SHORT = re.compile(r"\b(?:api|crd|dns|tls|rbac|csi|json|http|rfc\d+)\b")
_WORDS = re.compile(r"(?=.*[A-Za-z]{3})[\w .:()+-]{3,70}")
_FINAL = frozenset(".,;:!?*_~(")
_PLACEHOLDER = frozenset("<{$*`")
"""What follows an address that is a pattern for addresses: `https://host/<id>` leads nowhere."""


class Span(Record, frozen=True, kw_only=True):
    """A run of characters of one kind."""

    kind: Literal["text", "code", "link", "strong", "emphasis"]
    text: str
    """Without its marks; that of a link, of bold and of emphasised words may hold marks of its own."""
    href: str = ""
    """An http or https address; of links only."""
    typed: str = ""
    """The text with its marks, of bold and emphasised words; the address, where it stands alone."""


@lru_cache(maxsize=16_384)
def parse_spans(text: str) -> tuple[Span, ...]:
    """Return the inline structure of a text; neighbouring spans are not both literal."""
    if not _HINTS.search(text):
        return (Span(kind="text", text=text),) if text else ()
    if heading := _HEADING.fullmatch(text):
        return (Span(kind="strong", text=heading[1], typed=text),)
    is_escaped = "\\" in text and not _EXPRESSION.search(text)
    found: list[Span] = []
    end = 0
    for match in _MARKED.finditer(text):
        span, stop = _marked(match, text)
        if span is None:
            continue
        if match.start() > end:
            found.append(_literal(text[end : match.start()], is_escaped=is_escaped))
        found.append(span)
        end = stop
    if end < len(text):
        found.append(_literal(text[end:], is_escaped=is_escaped))
    return tuple(found)


def plain_text(text: str) -> str:
    """Return the characters that a reader sees: without marks and without the targets of links."""
    if not _HINTS.search(text):
        return text
    return "".join(
        span.text if span.kind in {"text", "code"} or span.text == span.href else plain_text(span.text)
        for span in parse_spans(text)
    )


def iter_leaf_spans(text: str) -> Iterator[Span]:
    """Yield code, links and literal text in reading order, those within bold and emphasised words, too."""
    for span in parse_spans(text):
        if span.kind in {"strong", "emphasis"}:
            yield from iter_leaf_spans(span.text)
        else:
            yield span


def _literal(text: str, *, is_escaped: bool) -> Span:
    return Span(kind="text", text=_ESCAPED.sub(r"\1", text) if is_escaped else text)


def _marked(match: re.Match[str], text: str) -> tuple[Span | None, int]:
    """Return the span that a match stands for, None if it is literal after all, and where it ends."""
    last = match.lastgroup or ""
    found = match[last]
    span: Span | None = None
    match last:
        case "code":
            span = Span(kind="code", text=found.strip()) if found.strip() else None
        case "address":
            if text[match.end() : match.end() + 1] not in _PLACEHOLDER:
                address = _without_final_stop(found)
                is_further = len(address) > _LONG and _FURTHER.search(
                    text, max(0, match.start() - _LONG), match.start()
                )
                shown = _title(address) if is_further else address
                return Span(kind="link", text=shown, href=address, typed=address), match.start() + len(address)
        case "automatic":
            span = Span(kind="link", text=found, href=found)
        case "target" | "name" | "text":
            href = match["target"] or match["goal"] or match["href"]
            span = Span(kind="link", text=match["label"] or found, href=href)
        case "type":
            span = Span(
                kind="code" if found.replace(".", "_").isidentifier() else "emphasis", text=found, typed=match[0]
            )
        case "inner":
            span = Span(kind=_KINDS[match["tag"].lower()], text=found.strip(), typed=match[0])
        case "strong" | "loud":
            span = Span(kind="strong", text=found, typed=match[0])
        case _:
            if last == "stressed" or not _PATTERN.search(text):
                span = Span(kind="emphasis", text=found, typed=match[0])
    return span, match.end()


def _title(address: str) -> str:
    """Return the words of which an address is made: `API conventions: resources`; the address where it has none."""
    path, _, section = address.partition("://")[2].partition("#")
    names = [part for part in path.partition("?")[0].split("/")[1:] if part not in _NAMELESS]
    if not names:
        return address
    # `585-runtime-class`: the number is that of a proposal.
    last = re.sub(r"^\d{3,}-(?=[a-z])|\.(?:md|html?)$", "", names[-1])
    page = " ".join(names[-2:]) if last.isdigit() and len(names) > 1 else last
    section = re.sub(r"-\d$", "", section)
    shown = page if section in {"", page} else f"{page}: {section}"
    shown = re.sub(r"(?<=\w)[-_]+(?=\w)", " ", shown)
    shown = _SHORT.sub(lambda match: match[0].upper(), shown)
    return shown if _WORDS.fullmatch(shown) else address


def _without_final_stop(address: str) -> str:
    """Return an address without the punctuation of its sentence; brackets stay if they are balanced."""
    end = len(address)
    unopened = address.count(")") - address.count("(")
    while address[end - 1] in _FINAL or (address[end - 1] == ")" and unopened > 0):
        unopened -= {")": 1, "(": -1}.get(address[end - 1], 0)
        end -= 1
    return address[:end]


# The end of `done.`, `done."`, `done…`; not within `X.509` or `a.b`.
_STOP = re.compile(r"[.!?…]+[\"'”’»)\]]*(?=[ \t\n]|$)|[。！？]")  # noqa: RUF001
# `` `a. b` ``, `**a. b**`: stops within code and bold words end nothing.
_CODE = re.compile(r"(?<!`)(`+)(?!`).{1,1000}?(?<!`)\1(?!`)|\*\*[^\s*][^*]{1,1000}\*\*", re.DOTALL)
# What stands before the `e` of `(e.g. roots`.
_WORD_BEGINS = re.compile(r"[\s(\[\"'“«/]")
_OPEN, _CLOSED = "([", ")]"

NEVER_FINAL = frozenset(
    {"e.g", "i.e", "eg", "ie", "vs", "cf", "approx", "incl", "resp", "a.k.a", "напр", "див", "англ", "т"}
)
"""Abbreviations after which the sentence goes on, whatever follows; without their last stop, in lower case."""
SELDOM_FINAL = frozenset({"etc", "al", "ін", "no", "fig", "рис"})
"""Abbreviations that end a sentence only before a capital."""


def split_sentence(text: str) -> tuple[str, str]:
    """Return the first full sentence of a text and what follows it; the whole text if it has no full stop."""
    if "." not in text and not _STOP.search(text):
        return text, ""
    end = _end(text, nested=False) or _end(text, nested=True) or len(text)
    return text[:end], text[end:].lstrip()


def split_sentences(text: str) -> list[str]:
    """Split a text at each full stop that is outside code spans and is not part of an abbreviation."""
    masked = _CODE.sub(lambda match: "x" * len(match[0]), text)
    # `_is_final` overlooks the stop in `Defaults to "TCP". Next`. It must stay as it is, because msgids depend on it.
    masked = re.sub(r"[\"'/](?=\. )", "x", masked)
    ends = [match.end() for match in _STOP.finditer(masked) if _is_final(masked, match)]
    return [sentence for start, end in pairwise([0, *ends, len(text)]) if (sentence := text[start:end].strip())]


def _end(text: str, *, nested: bool) -> int:
    """Return where the first sentence ends, 0 if it doesn't; stops within brackets count only if `nested`."""
    masked = _CODE.sub(lambda match: "x" * len(match[0]), text) if "`" in text or "**" in text else text
    depth = start = 0
    for match in _STOP.finditer(masked):
        if not nested:
            before = masked[start : match.end()]
            depth += sum(map(before.count, _OPEN)) - sum(map(before.count, _CLOSED))
            start = match.end()
        if depth <= 0 and _is_final(masked, match):
            return match.end()
    return 0


def _is_final(text: str, match: re.Match[str]) -> bool:
    following = text[match.end() : match.end() + 40].lstrip()
    if not following or not match[0].startswith((".", "…")):
        return True
    if match[0].endswith(")") and following[0].islower():
        return False
    before = text[max(0, match.start() - 40) : match.start()]
    word = _WORD_BEGINS.split(before)[-1].lower()
    if match[0].startswith(("..", "…")) or word in SELDOM_FINAL:
        return following[:1].isupper()
    return bool(word) and word not in NEVER_FINAL and not (word.isdigit() and match.start() == len(word))
