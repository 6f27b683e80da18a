"""Find a known translation of a text that was trimmed, joined with others, or changed only in form.

controller-gen wraps a comment differently, leaves out the blank line between its paragraphs, and with `maxDescLen`
drops its last sentences. A new release of an API often changes only the case of a word. None of these changes what the
remaining sentences say. Any other difference is no match.

A passage is one translated message. If "It waits. It glows." is known, "it waits" matches its first sentence. "It
glows." does not match, since only the end may be missing.
"""

import hashlib
import re
import string
from collections.abc import Callable, Sequence

from apiglot.i18n.merging.cosmetic import carry_translation, changes_literal
from apiglot.record import Record
from apiglot.text.inline import MASK
from apiglot.text.literals import find_literals, mask_literals

_BREAK = re.compile(
    r"(?<=[.!?:])\s+"  # after `It glows.`
    r"""|(?<=[.!?]["')])\s+"""  # after `(It glows.)`
    rf"|{MASK}[^\s{MASK}]*\s+"  # after a masked URL and any punctuation
)
"""Where a paragraph may have ended."""
_MAX_BREAKS = 64
"""No Kubernetes comment has this many sentences; the limit keeps the search linear in the size of a text."""
_QUOTED_NAME = re.compile(r"`(\w+)`(?= )")
"""A word in backticks, such as the name of a field at the start of its description."""
_FINAL_STOP = re.compile(r"(?<![\s.,;:])[.,;:]\Z")
"""The last sign of `It glows.`, but not that of `and so on...` or `The separator is ;`."""
_LETTER = re.compile(r"[A-Za-z]")
_CASE_OF_LETTER = bytes.maketrans(string.ascii_letters.encode(), b"a" * 26 + b"A" * 26)
_NOT_LETTERS = bytes(set(range(256)) - set(string.ascii_letters.encode()))


class BuiltInMatch(Record, frozen=True, kw_only=True, gc=False):
    """The translation of a passage, or of some of its sentences."""

    text: str
    is_whole: bool
    case: str
    """The result of `describe_case` for the English that was translated."""


Finder = Callable[[str], Sequence[BuiltInMatch] | None]
"""Returns the translations that are stored under a digest."""


def digest_text(msgid: str) -> str:
    """Return the key of a source text.

    Letter case, white space, final punctuation and backticks around the first word do not count.
    """
    normalized = _normalize(msgid).encode(errors="surrogatepass").lower()
    return hashlib.sha256(normalized).hexdigest()[:16]


def describe_case(msgid: str) -> str:
    """Return "A" for each capital of a text and "a" for each small letter, which is what its digest leaves out."""
    return msgid.encode(errors="surrogatepass").translate(_CASE_OF_LETTER, _NOT_LETTERS).decode()


def _apply_case(text: str, case: str) -> str:
    """Return a text with the letter case that `describe_case` recorded: "a pod" and `AAaa` give "A Pod"."""
    letter_cases = iter(case)

    def convert(letter: re.Match[str]) -> str:
        is_capital = next(letter_cases, "") == "A"
        return letter[0].upper() if is_capital else letter[0].lower()

    return _LETTER.sub(convert, text)


def _normalize(msgid: str) -> str:
    text = " ".join(msgid.split())
    if name := _QUOTED_NAME.match(text):
        text = name[1] + text[name.end() :]
    return _FINAL_STOP.sub("", text) if text.endswith((".", ",", ";", ":")) else text


def find_match(msgid: str, find: Finder) -> BuiltInMatch | None:
    """Return the stored translation of a text, or None. Names in it get the letter case that they have in `msgid`.

    The same spelling is preferred to another, and a whole passage to the start of a longer one.
    """
    matches = find(digest_text(msgid))
    if not matches:
        return None
    case = describe_case(msgid)
    for match in sorted(matches, key=lambda match: (match.case != case, not match.is_whole)):
        text = match.text if match.case == case else _respell_match(match, msgid)
        if text is not None:
            return BuiltInMatch(text=text, is_whole=match.is_whole, case=case)
    return None


def _respell_match(match: BuiltInMatch, msgid: str) -> str | None:
    """Adapt a translation to another letter case of its English. Return None if that could change a value."""
    # The translated English is not stored, so rebuild it from the new text and the stored letter case.
    original = _normalize(_apply_case(msgid, match.case))
    changed = _normalize(msgid)
    if changes_literal(original, changed):
        return None
    return carry_translation(match.text, original, changed)


def find_translation(msgid: str, find: Finder) -> str:
    """Return the translation of a text that consists of known passages; empty if any part of it is unknown.

    Args:
        msgid: One passage, or several that were joined. The last one may lack its final sentences.
        find: Looks up a digest.
    """
    translated = []
    rest = msgid
    while (last := find_match(rest, find)) is None:
        first, rest = _split_first_passage(rest, find)
        if not first:
            return ""
        translated.append(first)
    return " ".join((*translated, last.text))


def _split_first_passage(msgid: str, find: Finder) -> tuple[str, str]:
    """Return the translation of the longest whole passage that starts a text, and the English that follows it."""
    masked = mask_literals(msgid, find_literals(msgid, ("url", "uri")))
    ends = [boundary.end() for boundary in _BREAK.finditer(masked)]
    if len(ends) > _MAX_BREAKS:
        return "", msgid
    for end in reversed(ends):
        match = find_match(msgid[:end], find)
        if match is not None and match.is_whole:
            return match.text, msgid[end:]
    return "", msgid
