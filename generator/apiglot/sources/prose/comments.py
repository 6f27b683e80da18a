"""Remove the comments from a description. Renderers do not show them, so authors use them for private notes.

`Price.<!-- ask sales -->` becomes `Price.`. The patterns work on bytes, because pyromark's offsets count bytes.
"""

import re
from collections.abc import Iterator
from typing import Any

import pyromark

_COMMENT = re.compile(
    rb"(?<!\\)<!--(?:-?>|.*?-->)"  # `<!-- note -->` or the empty `<!-->`, unless a backslash escapes it.
    rb"|^ {0,3}<!--(?!-?>|.*?-->).*"  # At the start of a line, a comment without an end takes the rest.
    rb"""|^[ >]*\[[^\]\n]+\]: *(?:#|<>) +["'(][^\n]*""",  # `[//]: # (note)` defines a link that nothing uses.
    re.DOTALL | re.MULTILINE,
)
_DEFINITION = re.compile(
    rb"^ {0,3}(?P<label>\[[^\]^\n]+\]): *"  # `[wiki]: `, but not `[^1]: `.
    rb"\S*/[^\n]*",  # A target with a slash, and the rest of the line.
    re.MULTILINE,
)
"""Matches a link definition such as `[wiki]: https://example.com/a`, but no footnote."""
_COMMENT_START = re.compile(r"<!--|\]: *(?:#|<>) ")
"""A quick test for `<!--` or `]: # `, which spares most texts from being parsed."""


def remove_comments(text: str) -> str:
    """Return CommonMark without its comments. Those in code spans and fenced blocks are text, and stay."""
    text = _remove_unused_definitions(text)
    if not _COMMENT_START.search(text):
        return text
    content = text.encode()
    # Overwrite the comment markers inside code with as many underscores, so that offsets stay valid.
    masked = bytearray(content)
    for start, end in _iter_code_ranges(text):
        masked[start:end] = content[start:end].replace(b"<!--", b"____").replace(b"]:", b"__")
    parts = []
    position = 0
    for comment in _COMMENT.finditer(masked):
        parts.append(content[position : comment.start()])
        position = comment.end()
    if not parts:
        return text
    parts.append(content[position:])
    return b"".join(parts).decode().strip("\n")


def _remove_unused_definitions(text: str) -> str:
    """No page shows the URL of a link definition that nothing refers to."""
    if "]:" not in text:
        return text
    content = text.encode()
    blocks = [(span["start"], span["end"]) for _, span in pyromark.events_with_range(text)]

    def keep_if_used(match: re.Match[bytes]) -> bytes:
        # The parser reports no block for a real definition.
        is_text = any(start <= match.start("label") < end for start, end in blocks)
        if is_text:
            return match[0]
        label = match["label"].decode().casefold()
        is_used = text.casefold().count(label) > 1
        return match[0] if is_used else b""

    kept = _DEFINITION.sub(keep_if_used, content)
    return text if kept == content else kept.decode().strip("\n")


def _iter_code_ranges(text: str) -> Iterator[tuple[int, int]]:
    """Yield ranges of bytes. An indented block is not among them, because it may be the prose of a docstring."""
    event: Any
    for event, span in pyromark.events_with_range(text):
        match event:
            case {"Code": _} | {"Start": {"CodeBlock": {"Fenced": _}}}:
                yield span["start"], span["end"]
