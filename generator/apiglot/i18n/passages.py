"""Find the translation of an English text among translated passages, wherever in an API the text occurs.

Passages are keyed by a digest of their English, so a text with any other word, value or letter case never matches.
Only what CRD generators do to a Go comment is ignored: controller-gen wraps its lines, joins its paragraphs (before
0.14) and drops its last sentences (`maxDescLen`).
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Iterator, Mapping

from apiglot.record import Record

Passage = Mapping[str, str]
"""The translation of one message, sentence by sentence. Each key is the digest of the English from the start of the
message to the end of that sentence. A message whose sentences do not correspond has a single item."""

_BREAK = re.compile(r"""(?<=[.!?:])\s+|(?<=[.!?]["')])\s+|(?<=://)\S+\s+""")
"""Where a paragraph may have ended: after a stop, or after a URL."""
_MAX_BREAKS = 64
"""No Kubernetes comment has this many sentences; the limit keeps the search linear in the size of a text."""


class Match(Record, frozen=True, kw_only=True, gc=False):
    """The translation of a passage, or of its first sentences."""

    text: str
    is_whole: bool


def digest_text(english: str) -> str:
    """Return the key of an English text. White space and a final full stop do not count."""
    normalized = " ".join(english.split()).removesuffix(".")
    return hashlib.sha256(normalized.encode(errors="surrogatepass")).hexdigest()[:16]


def iter_matches(passage: Passage) -> Iterator[tuple[str, Match]]:
    """Yield the digest and the translation of a passage's first sentence, its first two, and so on to the whole."""
    sentences = list(passage.values())
    for count, digest in enumerate(passage, 1):
        yield digest, Match(text=" ".join(sentences[:count]), is_whole=count == len(sentences))


def find_translation(english: str, find: Callable[[str], Match | None]) -> str:
    """Return the translation of a text that consists of known passages; empty if any part of it is unknown.

    Args:
        english: One passage, or several that were joined. The last one may lack its final sentences.
        find: Looks up a digest.
    """
    translated = []
    rest = english
    while (last := find(digest_text(rest))) is None:
        first, rest = _split_first_passage(rest, find)
        if not first:
            return ""
        translated.append(first)
    return " ".join((*translated, last.text))


def _split_first_passage(english: str, find: Callable[[str], Match | None]) -> tuple[str, str]:
    """Return the translation of the longest whole passage that starts a text, and the English that follows it."""
    ends = [found.end() for found in _BREAK.finditer(english)]
    if len(ends) > _MAX_BREAKS:
        return "", english
    for end in reversed(ends):
        match = find(digest_text(english[:end]))
        if match is not None and match.is_whole:
            return match.text, english[end:]
    return "", english
