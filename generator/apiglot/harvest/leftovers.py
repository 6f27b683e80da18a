"""Find the text of hand-edited pages that no catalog has, so that it can be archived before the pages are replaced.

A harvest takes only the descriptions that the API still has. Pages also have descriptions of removed fields, sentences
that could not be aligned, and their translators' own additions.
"""

from __future__ import annotations

import html
import re
from collections.abc import Iterable, Iterator

from apiglot.i18n.entries import Catalog, Entry

CONTEXT = "replaced page"
"""The msgctxt of the archive's entry for a page. Its msgid is the page's path."""

_NOT_TEXT = re.compile(
    r"\{\{[<%].*?[%>]\}\}"  # a Hugo shortcode
    r"|</?[A-Za-z][^<>\n]*>"  # an HTML tag
    r"|\]\([^()\s]*\)"  # the target of a link
    r"|\{#[^{}\s]*\}"  # an anchor
    r"|https?://[!-~]+"
    r"|^\s*[a-z][A-Za-z_]*:(?=\s|$)"  # a key of the front matter
    r"|(?<![\w./-])[A-Za-z0-9]+(?:[./_][A-Za-z0-9]+)+"  # a field path, an API version or a package
)
_PHRASE_END = re.compile(r"[.:;!?](?=\s|$)|[|()\[\]*`\n。：；！？（）]")
_WORD = re.compile(r"[^\W_]+")
_TYPES = "array boolean byte int32 int64 integer map number object string"
_MIN_ENGLISH_WORDS = 5
"""A shorter phrase made of the API's own words is a name, a type or a heading."""


class StoredText:
    """The phrases that one locale's catalogs have in any entry, in English or translated."""

    def __init__(self, catalogs: Iterable[Catalog], english: Iterable[str]) -> None:
        """Index the catalogs. `english` has more text that needs no keeping, such as the names in the API."""
        english_texts = list(english)
        translations: list[str] = []
        for catalog in catalogs:
            for entry in catalog.entries:
                english_texts += (entry.msgid, entry.previous)
                translations += (*entry.forms, entry.notes.replace("\n", " "))
        self._english_words = {word for text in (*english_texts, _TYPES) for word in _split_words(text)}
        self._phrases: set[str] = set()
        self._letters = ""
        self.add("\n".join((*translations, *english_texts)))

    def add(self, text: str) -> None:
        """Count a text as stored."""
        phrases = ["".join(words) for words in _split_phrases(text)]
        self._phrases.update(phrases)
        self._letters += "".join(phrases)

    def has(self, text: str) -> bool:
        """Return whether every phrase of a text is stored, apart from case, spacing, punctuation and markup."""
        for words in _split_phrases(text):
            is_label = len(words) < _MIN_ENGLISH_WORDS and self._english_words.issuperset(words)
            phrase = "".join(words)
            if not (is_label or phrase in self._phrases or phrase in self._letters):
                return False
            self._phrases.add(phrase)
        return True


def collect_leftovers(path: str, page: str, stored: StoredText) -> Entry | None:
    """Return an entry with the lines of a page that are not stored, or None if there are none.

    The lines then count as stored, so that a text that many pages repeat is kept once.
    """
    lines = []
    for line in page.splitlines():
        if not stored.has(line):
            lines.append(line.strip())
            stored.add(line)
    return Entry(msgctxt=CONTEXT, msgid=path, msgstr="\n".join(lines)).as_fuzzy() if lines else None


def _split_phrases(text: str) -> Iterator[list[str]]:
    """Yield the words of each run of text between markup and the ends of sentences."""
    for phrase in _PHRASE_END.split(html.unescape(_NOT_TEXT.sub("\n", text))):
        if words := _split_words(phrase):
            yield words


def _split_words(text: str) -> list[str]:
    return _WORD.findall(text.casefold())
