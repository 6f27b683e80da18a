"""Find the earlier translations whose source text resembles a text.

This is a translation memory with fuzzy matching. An inverted index finds the candidates, and the similarity is the Dice
coefficient of their words of four letters or more.
"""

import heapq
import re
from collections import Counter
from itertools import chain
from typing import NamedTuple

from apiglot.i18n.languages.prose import list_unspaced_pairs

_WORD = re.compile(r"\w{4,}")
_MATCHES = 3
_MIN_SIMILARITY = 0.3


class MemoryMatch(NamedTuple):
    """A translated source text, with its similarity from 0 to 1."""

    similarity: float
    msgid: str


class TranslationMemory:
    """The translations of one locale, by their source text."""

    def __init__(self) -> None:
        self._translations: dict[str, str] = {}
        self._sources: dict[str, str] = {}
        self._words: dict[str, frozenset[str]] = {}
        self._by_word: dict[str, list[str]] = {}

    def add(self, msgid: str, translation: str) -> None:
        """Remember a translation, unless the text has one already."""
        if msgid in self._translations:
            return
        self._translations[msgid] = translation
        self._sources.setdefault(translation, msgid)
        self._words[msgid] = _extract_words(msgid)
        for word in self._words[msgid]:
            self._by_word.setdefault(word, []).append(msgid)

    def get(self, msgid: str) -> str:
        """Return the translation of a text, or an empty string."""
        return self._translations.get(msgid, "")

    def find_source(self, translation: str) -> str:
        """Return the source text that has this translation, or an empty string."""
        return self._sources.get(translation, "")

    def find_similar(self, text: str) -> list[MemoryMatch]:
        """Return up to three translated texts that share many words with a text, the most similar first."""
        words = _extract_words(text)
        shared = Counter(chain.from_iterable(self._by_word.get(word, ()) for word in words))
        matches = []
        for msgid, count in shared.items():
            similarity = 2 * count / (len(words) + len(self._words[msgid]))
            if similarity >= _MIN_SIMILARITY:
                matches.append(MemoryMatch(similarity, msgid))
        return heapq.nlargest(_MATCHES, matches)


def _extract_words(text: str) -> frozenset[str]:
    return frozenset((*_WORD.findall(text.lower()), *list_unspaced_pairs(text)))
