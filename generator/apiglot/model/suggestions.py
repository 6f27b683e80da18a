"""Suggest a correction for a misspelled name."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection, Iterable

_WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z0-9]+")
_EXTENSION_PREFIX = re.compile(r"\Ax-(?:kubernetes-)?")
_MIN_SIMILARITY = 0.7


def suggest_name(name: str, names: Iterable[str], *, prefix: str = "") -> str:
    """Return `; did you mean attachRequired?` for the end of a message, or "" if no name is similar.

    `prefix` is shown before the suggested name, but is not compared.
    """
    close = difflib.get_close_matches(name, sorted(names), n=1)
    return f"; did you mean {prefix}{close[0]}?" if close else ""


def suggest_spelling(name: str, names: Iterable[str]) -> str:
    """Like `suggest_name`, but only for a typo or another convention, such as `minLength` for `min_length`.

    A name with a word more or less means something else: `MicroTime` is not a misspelled `Time`.
    """
    words = _split_words(_EXTENSION_PREFIX.sub("", name))
    by_spelling = {"".join(_split_words(each)): each for each in sorted(names, reverse=True)}
    close = difflib.get_close_matches("".join(words), by_spelling, n=1, cutoff=_MIN_SIMILARITY)
    if not close:
        return ""
    candidate = by_spelling[close[0]]
    own_words, other_words = set(words), set(_split_words(candidate))
    return "" if own_words < other_words or own_words > other_words else f"; did you mean {candidate}?"


def _split_words(name: str) -> list[str]:
    return [word.lower() for word in _WORD.findall(name)]


def suggest_choice(name: str, names: Collection[str]) -> str:
    """Like `suggest_name`, but list all the names if none is similar."""
    return suggest_name(name, names) or (f"; use one of {', '.join(sorted(names))}" if names else "; remove it")
