"""Recognize translations that only repeat their source text, as a platform writes them for untranslated messages.

Such prose counts as untranslated unless a person marks it as intended. Names and commands are the same in every
language, and so is English text in a variant of English.

In a German catalog, a copy of "The speed." is cleared, and one of "PodSpec" stays. There are two passes:
`clear_english_copies` needs only the file, and `settle_copies` corrects its result with the project's settings.
"""

import re
from collections.abc import Callable, Iterable
from fnmatch import fnmatchcase

from msgspec.structs import replace

from apiglot.config import ENGLISH, Ignore, language_of
from apiglot.i18n.built_in.labels import load_built_in_labels
from apiglot.i18n.extraction.texts import ARCHIVE, UI
from apiglot.i18n.languages.locale_matching import uses_latin_script
from apiglot.i18n.languages.prose import is_prose, is_prose_of, list_plain_words
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.po.formats import read_format

_CHECK_NAMES = ("text-untranslated", "english-left")
"""The name and the id of the check whose dismissal marks a copy as intended."""
_INTENDED_NOTE = f"apiglot-ignore: {_CHECK_NAMES[0]}"
_INTENDED_COMMENT = re.compile(
    rf"^[ \t#]*apiglot-ignore\b.*\b(?:{'|'.join(_CHECK_NAMES)})\b", re.MULTILINE | re.IGNORECASE
)
"""Matches `apiglot-ignore: tag-left, text-untranslated`, also after a second `#`, as Poedit saves it."""
_INTENDED_FLAGS = frozenset(f"ignore-{name}" for name in (*_CHECK_NAMES, "same"))
"""`ignore-same` is Weblate's flag for the same purpose."""
_FIRST_FORMAT_WITH_MARKS = 5
_MIN_COPIES_BY_TOOL = 5
"""A file with this many copied sentences was filled by a tool."""


def clear_english_copies(catalog: Catalog) -> Catalog:
    """Return a catalog in which unmarked copies of English prose and of translatable labels are untranslated."""
    copies = [entry for entry in catalog.entries if _is_unmarked_copy(entry)]
    if not copies or language_of(catalog.locale) == ENGLISH:
        return catalog
    prose = {entry.key for entry in copies if is_prose(entry.msgid, catalog.locale)}
    labels = set()
    if catalog.domain == UI:
        labels = {entry.key for entry in copies if _is_translatable(entry, catalog.locale)}
    # Before there were marks, a person kept a label in English by copying it.
    predates_marks = (read_format(catalog) or 0) < _FIRST_FORMAT_WITH_MARKS
    is_filled_by_tool = len(prose) >= _MIN_COPIES_BY_TOOL
    keeps_labels = predates_marks and not is_filled_by_tool

    def clear(entry: PoEntry) -> PoEntry:
        if entry.key in labels and keeps_labels:
            return entry.with_notes(_INTENDED_NOTE)
        return _clear_copy(entry) if entry.key in prose or entry.key in labels else entry

    return catalog.mapped(clear)


def settle_copies(
    catalog: Catalog,
    ignores: Iterable[Ignore],
    find_paths: Callable[[MessageKey], Iterable[str]],
    find_built_in: Callable[[MessageKey], str],
    find_language: Callable[[str], str] = lambda _: ENGLISH,
) -> Catalog:
    """Restore intended copies of the source text, and clear the unintended ones that `clear_english_copies` missed.

    Args:
        catalog: One of the project's PO files.
        ignores: The entries of `checks.ignore`, which can mark copies as intended.
        find_paths: Returns the paths of a message, for those entries.
        find_built_in: Returns a message's built-in translation. If it differs, the msgid is translatable.
        find_language: Returns the source locale of a msgid.
    """
    patterns = [ignore.path for ignore in ignores if ignore.id in _CHECK_NAMES and ignore.reason.strip()]

    def is_intended(entry: PoEntry) -> bool:
        if not patterns:
            return False
        places = (catalog.where, *entry.references, *find_paths(entry.key))
        return any(fnmatchcase(place, pattern) for place in places for pattern in patterns)

    def settle(entry: PoEntry) -> PoEntry:
        was_cleared_in_first_pass = entry.repeats_source
        if was_cleared_in_first_pass:
            return entry.as_source_copy() if is_intended(entry) else entry
        if catalog.domain in {UI, ARCHIVE} or not _is_unmarked_copy(entry):
            return entry
        written_in = find_language(entry.msgid)
        if language_of(written_in) == ENGLISH:
            is_translatable = find_built_in(entry.key) not in {"", entry.msgid}
        else:
            is_translatable = is_prose_of(entry.msgid, written_in, catalog.locale)
        return _clear_copy(entry) if is_translatable and not is_intended(entry) else entry

    has_copies = any(entry.repeats_source or entry.is_source_copy for entry in catalog.entries)
    return catalog.mapped(settle) if has_copies else catalog


def _is_unmarked_copy(entry: PoEntry) -> bool:
    """Return whether an entry would be published with its msgid as the translation, and is not marked as intended."""
    if not (entry.translated and entry.is_source_copy):
        return False
    return _INTENDED_FLAGS.isdisjoint(entry.flags) and not _INTENDED_COMMENT.search(entry.notes)


def _clear_copy(entry: PoEntry) -> PoEntry:
    return replace(entry.without_text(), repeats_source=True)


def _is_translatable(label: PoEntry, locale: str) -> bool:
    """Return whether a label has another text in a language, going by the built-in one or else by the script."""
    built_in = load_built_in_labels(locale).by_key.get(label.key)
    if built_in is not None and built_in.translated:
        return not built_in.is_source_copy
    return bool(list_plain_words(label.msgid)) and not uses_latin_script(locale)
