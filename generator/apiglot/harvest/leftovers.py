r"""Find the text of hand-edited pages that no catalog has, so that it can be archived before the pages are replaced.

A harvest takes only the descriptions that the API still has. Pages also have descriptions of removed fields, sentences
that could not be aligned, and their translators' own additions.

Lines are compared by phrases: runs of words between markup and the ends of sentences, without case and spacing.

>>> stored = StoredText([], ["The power of the lamp."])
>>> collect_leftovers("lamp.md", "The **power** of the lamp.\n\nAsk our team.", stored).msgstr
'Ask our team.'
"""

import html
import re
from collections.abc import Iterable, Iterator
from itertools import pairwise

from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.text.literals import find_literals, replace_literals

CONTEXT = "replaced page"
"""The msgctxt of the archive's entry for a page. Its msgid is the page's path."""

# Hugo's `{{< note >}}`.
_SHORTCODE = re.compile(r"\{\{[<%].*?[%>]\}\}")
_TAG = re.compile(r"</?[A-Za-z][^<>\n]*>")
# An attribute that readers see, such as `alt="A lamp"`.
_CAPTION = re.compile(r"""\b(?:alt|caption|text|title)=(["'])(.*?)\1""")
_NOT_TEXT = re.compile(
    r"\]\([^()\s]*\)"  # the target of a link
    r"|\{#[^{}\s]*\}"  # an anchor
    r"|^\s*[a-z][A-Za-z_]*:(?=\s|$)"  # a key of the front matter
    r"|(?<![\w./-])[A-Za-z][A-Za-z0-9]*(?:[./_][A-Za-z0-9]+)+"  # a field path, an API version or a package
)
_LOCAL_ADDRESS = re.compile(
    r"""(?:\]\((?=/)|href=["'](?=/)"""  # the start of `](/docs)` or `href="/docs"`
    r"""|!\[[^\]]*\]\(|src=["'])"""  # or of `![A lamp](lamp.png)` or `src="lamp.png"`
    r"""([^\s"'<>()\[\]`]+)"""  # the address
)
"""A link from the site's root, or an image. The links between reference pages are relative."""
_SENTENCE_END = re.compile(r"[.:;!?](?=\s|$)|[。：；！？]")
_MARKUP = re.compile(r"[|()\[\]*`\n（）]")
_EDGE = "|"
"""Marks where a sentence starts or ends, so that a part of a stored sentence does not pass for a whole one."""
_WORD = re.compile(r"[^\W_]+")
_TYPES = "array boolean byte int32 int64 integer map number object string"
_MIN_PROSE_WORDS = 5
"""A shorter phrase made of the API's own words is a name, a type or a heading."""


class StoredText:
    """The phrases that one locale's catalogs have in any entry, as source text or translated."""

    def __init__(self, catalogs: Iterable[Catalog], other_texts: Iterable[str]) -> None:
        """Index the catalogs. `other_texts` has more text that needs no keeping, such as the names in the API."""
        source_texts = list(other_texts)
        translations: list[str] = []
        for catalog in catalogs:
            for entry in catalog.entries:
                source_texts += (entry.msgid, entry.previous)
                translations += (*entry.forms, entry.notes.replace("\n", " "))
        self._source_words = {word for text in (*source_texts, _TYPES) for word in _split_words(text)}
        self._phrases: set[str] = set()
        self._joined_sentences = _EDGE
        """All stored sentences as `|thepower|itisfixed|`, to find a phrase that markup cut out of one."""
        self._raw_text = ""
        """All stored text as written, in which URLs are looked up."""
        self.add("\n.\n".join((*translations, *source_texts)))

    def add(self, text: str) -> None:
        """Count a text as stored."""
        phrases = [phrase for phrase, _ in _split_phrases(text, starts_sentence=True)]
        self._phrases.update(phrases)
        sentences = ["".join(_split_words(sentence)) for sentence in _split_sentences(text)]
        self._joined_sentences += _EDGE.join(sentences) + _EDGE
        self._raw_text += text

    def has(self, line: str, *, starts_sentence: bool) -> bool:
        """Return whether every phrase and address of a line is stored, apart from case, spacing and markup."""
        for phrase, words in _split_phrases(line, starts_sentence=starts_sentence):
            is_label = len(words) < _MIN_PROSE_WORDS and self._source_words.issuperset(words)
            if not (is_label or phrase in self._phrases or phrase in self._joined_sentences):
                return False
            self._phrases.add(phrase)  # The next lookup then needs no search.
        urls = [url.text for url in find_literals(line, ("url",))]
        return all(address.rstrip(".,:;") in self._raw_text for address in (*urls, *_LOCAL_ADDRESS.findall(line)))


def collect_leftovers(path: str, page: str, stored: StoredText) -> PoEntry | None:
    """Return an entry with the lines of a page that are not stored, or None if there are none.

    The lines then count as stored, so that a text that many pages repeat is kept once.
    """
    lines = []
    for previous, line in pairwise(["", *page.splitlines()]):
        if not stored.has(line, starts_sentence=not previous.strip()):
            lines.append(line.strip())
            stored.add(line)
    return PoEntry(msgctxt=CONTEXT, msgid=path, msgstr="\n".join(lines)).as_fuzzy() if lines else None


def _split_sentences(text: str) -> list[str]:
    """Split a text at the ends of sentences. Line breaks take the place of everything but words and their marks."""

    def keep_captions(tag: re.Match[str]) -> str:
        return "\n" + "".join(f"{caption}\n" for _, caption in _CAPTION.findall(tag[0]))

    text = _SHORTCODE.sub(lambda shortcode: keep_captions(shortcode).replace("\n", " "), text)
    text = _TAG.sub(keep_captions, text)
    text = replace_literals(text, find_literals(text, ("url",), also=_NOT_TEXT), "\n")
    return _SENTENCE_END.split(html.unescape(text))


def _split_phrases(text: str, *, starts_sentence: bool) -> Iterator[tuple[str, list[str]]]:
    """Yield the letters and the words of each run of text between markup and the ends of sentences."""
    sentences = _split_sentences(text)
    for number, sentence in enumerate(sentences, 1):
        has_start = starts_sentence or number > 1
        has_end = number < len(sentences)
        runs = list(filter(None, map(_split_words, _MARKUP.split(sentence))))
        for position, words in enumerate(runs, 1):
            start = _EDGE if has_start and position == 1 else ""
            end = _EDGE if has_end and position == len(runs) else ""
            yield start + "".join(words) + end, words


def _split_words(text: str) -> list[str]:
    return _WORD.findall(text.casefold())
