"""Find where to correct a sentence that someone saw on a page: in the catalogs, or on a hand-written page.

Texts that have the copy as complete sentences win over those that only contain its words. If nothing matches, as with a
copy of several paragraphs, each of its sentences is searched for separately.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import NamedTuple

from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page, read_file_list
from apiglot.files.ownership.references import find_included_partials
from apiglot.files.plan import read_tree
from apiglot.i18n.po.entries import MessageKey
from apiglot.i18n.review.text_search import Fit, TextSearch
from apiglot.output import truncate_middle
from apiglot.text.sentences import split_sentences
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import PARTIALS

_MAX_MATCHES_PER_LOCALE = 20
"""With more, the text does not tell which place the user means."""
_MIN_SENTENCE_LENGTH = 12
_END_OF_PREFIX = re.compile(r": | ?\N{FULLWIDTH COLON}|\t| \(")
"""What separates a name from its description in copied text, such as the `: ` of `Retain: Keeps the volume.`"""
_PARAGRAPH = re.compile(r"(?:^.*\S.*(?:\n|\Z))+", re.MULTILINE)
"""A run of lines that are not blank."""


class SearchableText(NamedTuple):
    """A message, or a paragraph of a hand-written page, in one locale."""

    locale: str
    texts: tuple[str, ...]
    """Its wordings: the source text, and the translations that a reader or a reviewer can have seen."""
    key: MessageKey = ("", "")
    page: str = ""
    """The file of a paragraph, relative to the project. Empty for a message."""
    line: int = 0
    is_archived: bool = False
    """Whether the message is in archive.po, which translates the older releases of an API."""

    @property
    def is_hand_written(self) -> bool:
        """Whether this is a paragraph of a page, and not a message."""
        return bool(self.page)


def find_passages(copied: str, passages: list[SearchableText], option: str) -> list[SearchableText]:
    """Return the passages that match a copied text best. A copy of several paragraphs finds each of them.

    Raises:
        ConfigError: Too many passages match.
    """
    matches = _find_best(copied, passages)
    if (count := _count_in_fullest_locale(matches)) > _MAX_MATCHES_PER_LOCALE:
        quoted = truncate_middle(" ".join(copied.split()), 80)
        raise ConfigError(f"{quoted!r} is in {count} places; copy more of the text, or use term:WORD", where=option)
    if matches:
        return matches

    for line in copied.splitlines():
        for sentence in split_sentences(line):
            matches += _find_sentence(sentence, passages)
    return list(dict.fromkeys(matches))


def _find_sentence(sentence: str, passages: list[SearchableText]) -> list[SearchableText]:
    """Return the passages of one sentence of a copy, which can start with an enum value or a field's name and type."""
    endings = [sentence[match.end() :] for match in _END_OF_PREFIX.finditer(sentence)]
    for text in (sentence, *endings):
        # The translated meaning of an enum value can be shorter than the minimum.
        is_non_ascii_ending = text != sentence and not text.isascii()
        if len(text) >= _MIN_SENTENCE_LENGTH or is_non_ascii_ending:
            matches = _find_best(text, passages)
            if matches and _count_in_fullest_locale(matches) <= _MAX_MATCHES_PER_LOCALE:
                return matches
    return []


def _find_best(copied: str, passages: list[SearchableText]) -> list[SearchableText]:
    search = TextSearch(copied)
    fits = [(max(map(search.measure, passage.texts)), passage) for passage in passages]

    def select(minimum: Fit) -> list[SearchableText]:
        return [passage for fit, passage in fits if fit >= minimum]

    if copied.isascii() and len(copied.split()) == 1:
        # This is a label, or else a mistaken name, which must not select the texts that happen to have it.
        return select(Fit.WHOLE)
    with_sentence = select(Fit.SENTENCES)
    if _count_in_fullest_locale(with_sentence) > _MAX_MATCHES_PER_LOCALE:
        # A label such as "Required" is also a sentence of many descriptions.
        return select(Fit.WHOLE) or with_sentence
    return with_sentence or _drop_loose_fits(select(Fit.PART), search)


def _drop_loose_fits(passages: list[SearchableText], search: TextSearch) -> list[SearchableText]:
    """Of the passages that match through placeholders, keep those that match the most letters literally."""
    counts = [max(map(search.count_letters_around_gaps, passage.texts)) for passage in passages]
    best = max(counts, default=0)
    # A count of 0 means that the passage matches without placeholders.
    return [passage for passage, count in zip(passages, counts, strict=True) if count in {0, best}]


def _count_in_fullest_locale(passages: Iterable[SearchableText]) -> int:
    """Return the number of passages in the locale that has most."""
    return max(Counter(passage.locale for passage in passages).values(), default=0)


def iter_page_passages(project: ProjectState, locale: str) -> Iterator[SearchableText]:
    """Yield the paragraphs of a locale's hand-written pages.

    Each also has its source text, if the original of its page has equally many paragraphs.
    """
    docs = project.config.paths.docs
    partials = _list_generated_partials(project.root / docs, locale)
    for path, content in read_tree(project.root, f"{docs}/{locale}", suffixes=(".md",)).items():
        if is_generated_page(content) or path.removeprefix(f"{docs}/") in partials:
            continue
        paragraphs = _split_paragraphs(content)
        original = project.root / docs / project.config.source_locale / path.removeprefix(f"{docs}/{locale}/")
        sources = _split_paragraphs(original.read_bytes()) if original.is_file() else []
        if len(sources) != len(paragraphs):
            sources = paragraphs
        for (line, text), (_, source) in zip(paragraphs, sources, strict=True):
            yield SearchableText(locale, (text, source), page=path, line=line)


def _list_generated_partials(docs: Path, locale: str) -> set[str]:
    """Return the generated partials, relative to `docs`. Unlike a page, a partial has no room for a marker."""
    folder = f"{locale}/{PARTIALS}"
    listed = read_file_list(docs / folder, "pages")
    if listed is None:
        return find_included_partials(docs, locale)
    return {f"{folder}/{path}" for path in listed}


def _split_paragraphs(page: bytes) -> list[tuple[int, str]]:
    """Return the first line number and the text of each run of lines that are not blank."""
    text = page.decode(errors="replace")
    return [(text.count("\n", 0, match.start()) + 1, match[0]) for match in _PARAGRAPH.finditer(text)]
