"""Find the texts that have a sentence which someone copied from a page.

A page shows a text without its Markdown, with names for its placeholders and with titles for its URLs, and copying can
change quotes, dashes and spaces. So only letters and digits are compared, whatever their case.

So the copied text "Create a Lamp." finds the message "Create a {kind}." A placeholder or a URL is a "gap", which
matches like a wildcard.
"""

import html
import re
import unicodedata
from collections.abc import Iterator
from enum import IntEnum
from itertools import pairwise

from apiglot.i18n.languages.grammar import PLACEHOLDER
from apiglot.text.inline import MASK, iter_leaf_spans, plain_text
from apiglot.text.sentences import split_sentences

_NAME = r"\S*(?: \S+){0,3}"
"""Matches the value of a placeholder: up to four words."""
_TITLE = r".{0,120}"
"""Matches the title that a page gives to a URL."""
_VARIABLE = re.compile(rf"{PLACEHOLDER.pattern}|%\(\w+\)s")
"""Matches `{kind}` and `%(kind)s`."""
_LINK_TARGET = re.compile(r"(?<=\])\([^\s()]*\)|\{ ?[#.:][^{}]*\}")
"""The target of a relative link, and the attributes that follow an element on a hand-written page."""
_FOOTNOTES = re.compile(r"(?:\[\^[^\]\s]+\])+")
"""Matches `[^order]` and `[^1][^2]`."""
_URL_MASK = "\N{REPLACEMENT CHARACTER}"
_MIN_WIDTH = 4
"""A shorter excerpt, or a shorter text around placeholders, could be anywhere."""


class Fit(IntEnum):
    """How well a text matches; a higher value is better."""

    NONE = 0
    PART = 1
    """The search is an excerpt, or it has names and link titles in place of the placeholders and URLs."""
    SENTENCES = 2
    """The search is one or more whole sentences of the text."""
    WHOLE = 3


class TextSearch:
    """One search for copied text."""

    def __init__(self, copied: str) -> None:
        words = [_fold(word) for word in _strip_markdown(copied).split()]
        self._words = " ".join(word for word in words if word)
        self._letters = self._words.replace(" ", "")

    def measure(self, text: str) -> Fit:
        """Return how well a message, a translation or a paragraph of Markdown matches."""
        if not self._letters:
            return Fit.NONE
        shown = _strip_markdown(text)
        letters = _fold(shown)
        copied = self._drop_footnote_numbers(text) if "[^" in text else self._letters
        if copied == letters:
            return Fit.WHOLE
        if copied in letters:
            sentences = [_fold(sentence) for sentence in split_sentences(shown)]
            if copied in _join_runs(sentences):
                return Fit.SENTENCES
            return Fit.PART if _is_distinctive(copied) else Fit.NONE
        return Fit.PART if self.count_letters_around_gaps(text) else Fit.NONE

    def _drop_footnote_numbers(self, text: str) -> str:
        """Return the copied letters without the numbers that a page shows where a text has `[^order]`."""
        letters = self._letters
        parts = [_fold(_strip_markdown(part)) for part in _FOOTNOTES.split(text)]
        for before, after in pairwise(parts):
            if before:
                # The words around a number tell it from those of the text itself.
                letters = re.sub(rf"(?<={before[-_MIN_WIDTH:]})\d+?(?={after[:_MIN_WIDTH] or '$'}|$)", "", letters)
        return letters

    def count_letters_around_gaps(self, text: str) -> int:
        """Return how many letters a text matches outside its placeholders and URLs; 0 if the search does not fit it."""
        may_have_gaps = "{" in text or "%(" in text or "://" in text
        if not may_have_gaps:
            return 0
        count = 0
        spans = iter_leaf_spans(_VARIABLE.sub(MASK, text))
        masked = "".join(_URL_MASK if span.is_bare_url else span.text for span in spans)
        for run in _join_runs(split_sentences(masked), " "):
            parts = [_fold(part) for part in re.split(f"[{MASK}{_URL_MASK}]", run)]
            if not _is_distinctive("".join(parts)) or not all(part in self._letters for part in parts):
                continue
            gap = _TITLE if _URL_MASK in run else _NAME
            # The parts have lost their spaces, so allow one between any two letters.
            part_patterns = [" ?".join(part) for part in parts]
            pattern = f" ?{gap} ?".join(part_patterns)
            if re.fullmatch(pattern, self._words):
                count = max(count, len("".join(parts)))
        return count


def _strip_markdown(text: str) -> str:
    """Return a text without its Markdown, as a page shows it."""
    return html.unescape(_LINK_TARGET.sub("", plain_text(" ".join(_FOOTNOTES.sub("", text).split()))))


def _fold(text: str) -> str:
    """Return the letters and digits of a text in lower case. The Ukrainian apostrophe is a letter to Unicode."""
    letters = re.sub(r"[\W_\N{MODIFIER LETTER APOSTROPHE}]+", "", unicodedata.normalize("NFKC", text))
    return letters.casefold()


def _is_distinctive(letters: str) -> bool:
    """Return whether there are enough letters to search for. One of Chinese, Japanese or Korean counts twice."""
    wide = [letter for letter in letters if unicodedata.east_asian_width(letter) == "W"]
    return len(letters) + len(wide) >= _MIN_WIDTH


def _join_runs(sentences: list[str], separator: str = "") -> Iterator[str]:
    """Yield each run of consecutive sentences as one text."""
    for start in range(len(sentences)):
        for end in range(start + 1, len(sentences) + 1):
            yield separator.join(sentences[start:end])
