"""Recognize English prose by its function words, which works in the Latin script too."""

from __future__ import annotations

import re
from collections.abc import Iterable

from apiglot.i18n.checks.pair import MaskedText, mask_english

_ONLY_ENGLISH = frozenset(
    "about after and any been cannot could does each from here how if into its only other please "  # noqa: SIM905 - words in a row
    "should than that the their there these they this those what when where whether which with without would you "
    "your".split()
)
_ALSO_ELSEWHERE = frozenset(
    "a all an are as at be by can do for has have i in is it like may me must no not of on one or "  # noqa: SIM905 - words in a row
    "to was we will".split()
)
"""English function words that other languages spell the same: Dutch "of", Polish "to", German "will"."""
FUNCTION_WORDS = _ONLY_ENGLISH | _ALSO_ELSEWHERE

_QUOTED = re.compile(r"\([^()]*\)|\"[^\"]*\"|[“„][^“”]*[“”]|«[^«»]*»|(?<!\w)'[^']*'|<[^<>]*>|\[[^\[\]]*\]|\{[^{}]*\}")
_NAME = re.compile(r"(?<=[\w,:] )[A-Z]\w+(?: (?:(?:and|for|of|the|to) )+[A-Z]\w+)*")
_WORD = re.compile(r"(?<![\w./=-])[^\W\d_]+(?![\w/=-]|\.\w)")
_MIN_WORDS = 3
_MIN_ENGLISH_SHARE = 0.7
_MIN_SHARE_ALONE = 0.9
_MIN_FUNCTION_SHARE = 0.4


def list_prose_words(text: MaskedText) -> list[str]:
    """Return a text's words in lower case, without code, quotations, paths, options and capitalized names."""
    prose = _NAME.sub(" ", _QUOTED.sub(" ", text.prose))
    return _WORD.findall(prose.lower())


def collect_vocabulary(msgids: Iterable[str]) -> frozenset[str]:
    """Return the words of some English texts, in lower case."""
    words: set[str] = set()
    for msgid in msgids:
        words.update(_WORD.findall(mask_english(msgid).lower))
    return frozenset(words)


def is_english_prose(text: MaskedText, source: MaskedText, vocabulary: frozenset[str] = frozenset()) -> bool:
    """Return whether a text is English: a rewording of its source, or a sentence about something else.

    Args:
        text: The supposed translation.
        source: Its English.
        vocabulary: Further English words, which reveal a sentence with few function words.
    """
    if FUNCTION_WORDS.isdisjoint(text.lower.split()):
        return False
    words = list_prose_words(text)
    if len(words) < _MIN_WORDS or not all(map(str.isascii, words)):
        return False

    known = FUNCTION_WORDS.union(_WORD.findall(source.lower))
    function_share = sum(word in FUNCTION_WORDS for word in words) / len(words)
    english_share = sum(word in known or word in vocabulary for word in words) / len(words)
    if _ONLY_ENGLISH.isdisjoint(words):
        # Many languages borrow technical terms, so nearly every word has to be English.
        return english_share > _MIN_SHARE_ALONE and len(words) > _MIN_WORDS and function_share > 0
    return english_share >= _MIN_ENGLISH_SHARE or function_share >= _MIN_FUNCTION_SHARE
