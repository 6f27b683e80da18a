"""Suggest a correction for a misspelled name."""

import difflib
import re
from collections.abc import Collection, Iterable

_WORD = re.compile(r"[A-Z]+(?![a-z])|[A-Z]?[a-z0-9]+")
"""One word of `minLength`, `min_length` or `CSIDriver`."""
_EXTENSION_PREFIX = re.compile(r"\Ax-(?:kubernetes-)?")
_MIN_SIMILARITY = 0.7
_MIN_WORD_SIMILARITY = 0.6
_MIN_JOINED_SIMILARITY = 0.85
_MIN_TYPO_LENGTH = 4
"""Shorter names that differ by a letter are usually different words, such as `SMS` and `MMS`."""
_SEPARATORS = re.compile(r"[\s_./-]+")


def find_similar_name(name: str, names: Iterable[str]) -> str:
    """Return the most similar of `names`, or "" if none is similar."""
    close = difflib.get_close_matches(name, names, n=1)
    return close[0] if close else ""


def find_near_match(name: str, names: Iterable[str]) -> str:
    """Return one of `names` that differs only in case, separators or one typo, or "" if there is none.

    This is strict enough to decide whether a name is a mistake at all.

    >>> [find_near_match(name, ["Staff", "Orders v1"]) for name in ("STAFF", "Satff", "Staffing", "Orders v2")]
    ['Staff', 'Staff', '', '']
    """
    wanted = _SEPARATORS.sub("", name.casefold())
    by_spelling = {_SEPARATORS.sub("", known.casefold()): known for known in sorted(names)}
    with_typo = (known for spelling, known in by_spelling.items() if _is_one_typo(wanted, spelling))
    return by_spelling.get(wanted) or next(with_typo, "")


def _is_one_typo(first: str, second: str) -> bool:
    """Return whether a letter is added, lost, replaced or swapped: a Damerau-Levenshtein distance of 1."""
    if abs(len(first) - len(second)) > 1 or max(len(first), len(second)) < _MIN_TYPO_LENGTH:
        return False
    while first and first[0] == second[:1]:
        first, second = first[1:], second[1:]
    if first[:1].isdigit() or second[:1].isdigit():
        return False  # Another number is another version.
    swapped = first[1::-1] + first[2:]
    return second in (first[1:], swapped) or second[1:] in (first, first[1:])


def suggest_name(name: str, names: Iterable[str], *, prefix: str = "") -> str:
    """Return `; did you mean attachRequired?` for the end of a message, or "" if no name is similar.

    `prefix` is shown before the suggested name, but is not compared.
    """
    similar = find_similar_name(name, names)
    return f"; did you mean {prefix}{similar}?" if similar else ""


def suggest_spelling(name: str, names: Iterable[str]) -> str:
    """Like `suggest_name`, but only for a typo or another convention, such as `minLength` for `min_length`.

    A name with a word more or less means something else: `MicroTime` is not a misspelled `Time`.
    """
    words = _split_words(_EXTENSION_PREFIX.sub("", name))
    by_spelling = {"".join(_split_words(known)): known for known in sorted(names, reverse=True)}
    close = difflib.get_close_matches("".join(words), by_spelling, n=1, cutoff=_MIN_SIMILARITY)
    if not close:
        return ""
    candidate = by_spelling[close[0]]
    return f"; did you mean {candidate}?" if _is_misspelling(words, _split_words(candidate)) else ""


def _is_misspelling(words: list[str], correct: list[str]) -> bool:
    """Return whether each word resembles its counterpart. Words may also be run together, as in `minlenght`."""
    if len(words) == len(correct):
        return all(_measure_similarity(*pair) >= _MIN_WORD_SIMILARITY for pair in zip(words, correct, strict=True))
    is_part = set(words) < set(correct) or set(words) > set(correct)
    return not is_part and _measure_similarity("".join(words), "".join(correct)) >= _MIN_JOINED_SIMILARITY


def _measure_similarity(first: str, second: str) -> float:
    return difflib.SequenceMatcher(None, first, second).ratio()


def _split_words(name: str) -> list[str]:
    return [word.lower() for word in _WORD.findall(name)]


def suggest_choice(name: str, names: Collection[str]) -> str:
    """Like `suggest_name`, but list all the names if none is similar."""
    if not names:
        return "; remove it"
    return suggest_name(name, names) or f"; use one of {', '.join(sorted(names))}"
