"""Join and split the translations of REST descriptions, which were read as Go comments before catalog format 6.

Up to 0.9.0, so were those of the hand-written REST types beside a hand-written kind, or beside imported operations.

An old message and its translation are cut at the same tags. A new message is then put together from the pieces that
it contains, and keeps its own markup between them.

"Lists hot kilns,<br/>but not cold ones." was two messages, and is one now. It gets their two translations, with `<br/>`
between them.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import NamedTuple

from apiglot.i18n.extraction.contexts import Splits
from apiglot.i18n.extraction.texts import iter_descriptions
from apiglot.i18n.migrations.carrying import MigratedEntry, combine_entries, list_keys, note_untranslated
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.po.formats import read_format
from apiglot.model.api import Api
from apiglot.model.rest import is_only_rest_by_hand
from apiglot.model.views.syntax import find_commonmark_pages, list_rest_sources
from apiglot.text.blocks import has_words
from apiglot.text.commonmark import CommonMark
from apiglot.text.commonmark.tags import BLOCK_ELEMENTS, TAG
from apiglot.text.description import has_structure

_SINCE = 6
_BORDER = re.compile(
    rf"(<!--.*?-->|```.*?```|</?(?:{'|'.join(sorted(BLOCK_ELEMENTS))})(?:\s[^<>]*)?/?>)", re.IGNORECASE
)
"""Where a message is cut: at an HTML comment, a code fence or a block tag such as `<td>`."""
_CELL_BORDER = re.compile(r"((?<!\\)\|)")
"""Where a row of a table is cut: at a bar that is not escaped."""
_MARKERS = re.compile(r"\A(?:> ?)*(?:(?:[-*+]|\d{1,9}[.)]|#{1,6}) +)*")
"""The markers at the start of `> 1. Renew` or `## Title`."""


class ReparsedDescription(NamedTuple):
    """The messages of one description in both formats."""

    old: tuple[MessageKey, ...]
    new: tuple[MessageKey, ...]
    domain: str


class _Piece(NamedTuple):
    """The text between two borders of an old message."""

    source_text: str
    translation: str
    entry: PoEntry | None
    """None if it has no translation."""


def has_commonmark_messages(catalog: Catalog) -> bool:
    """Return whether a catalog records a format in which REST descriptions are read as CommonMark."""
    return (read_format(catalog) or 0) >= _SINCE


def find_reparsed_descriptions(api: Api, splits: Splits) -> Iterator[ReparsedDescription]:
    """Yield the descriptions whose messages format 6 changed."""
    for described in iter_descriptions(api):
        if isinstance(described.text, CommonMark) and has_structure(described.text):
            old_keys = list_keys(str(described.text), described.path, splits)  # As a Go comment.
            new_keys = list_keys(described.text, described.path, splits)
            if old_keys != new_keys:
                yield ReparsedDescription(old_keys, new_keys, described.place.domain)


def has_reparsed_types(api: Api) -> bool:
    """Return whether a model may have hand-written REST types whose descriptions 0.9.0 read as Go comments."""
    if is_only_rest_by_hand(api):
        return False
    return any(not page.source for page in find_commonmark_pages(api, list_rest_sources(api)))


def select_pending(
    descriptions: Iterable[ReparsedDescription], entries: Mapping[MessageKey, PoEntry]
) -> Iterator[ReparsedDescription]:
    """Yield the descriptions for which a locale still has an entry that only the parser of Go comments produces."""
    for description in descriptions:
        if any(key in entries and key not in description.new for key in description.old):
            yield description


def carry_translations(
    descriptions: Iterable[ReparsedDescription], entries: Mapping[MessageKey, PoEntry]
) -> Iterator[MigratedEntry]:
    """Yield an entry for each new message of which a piece is translated in a locale's `entries`.

    The entry needs review if any piece does. A piece without a translation stays English, and a comment says so.
    """
    for description in descriptions:
        pieces: list[_Piece] = []
        for msgctxt, msgid in description.old:
            pieces += _cut(msgid, entries.get((msgctxt, msgid)))
        cursor = 0
        for key in description.new:
            _, msgid = key
            run, cursor = _find_pieces(msgid, pieces, cursor)
            old_entries = [piece.entry for _, piece in run if piece.entry]
            if old_entries and key not in description.old:
                yield MigratedEntry(_compose(key, run, old_entries), old_entries[0].key, description.domain)


def _cut(msgid: str, entry: PoEntry | None) -> Iterator[_Piece]:
    """Yield the texts between the borders of an old message. A translation with other borders cannot be cut."""
    is_table_row = msgid.lstrip("> ").startswith("|")
    border = _CELL_BORDER if is_table_row else _BORDER
    # The pattern captures, so texts are at the even positions and borders at the odd ones.
    source_parts = border.split(msgid)
    translated_parts = border.split(entry.msgstr) if entry else []
    texts = [_strip_markers(text) for text in source_parts[::2]]
    filled_indexes = [index for index, text in enumerate(texts) if text]
    if not filled_indexes:
        return

    translations = [""] * len(texts)
    if entry and entry.msgstr and _name_borders(source_parts) == _name_borders(translated_parts):
        pairs = zip(translated_parts[::2], source_parts[::2], strict=True)
        translations = [_strip_markers(translation, original) for translation, original in pairs]
    elif entry and len(filled_indexes) == 1:
        # The source has only one text, so all of the translation belongs to it.
        words = " ".join(translated_parts[::2]).split()
        translations[filled_indexes[0]] = _strip_markers(" ".join(words), msgid)

    _attach_stray_words(translations, filled_indexes)
    for index in filled_indexes:
        yield _Piece(texts[index], translations[index], entry if translations[index] else None)


def _attach_stray_words(translations: list[str], filled_indexes: Sequence[int]) -> None:
    """Add the words that a translation has where the source has none to the nearest text, in place."""
    for index, translation in enumerate(translations):
        if translation and index not in filled_indexes:
            nearest = min(filled_indexes, key=lambda other: abs(other - index))
            first, second = sorted((index, nearest))
            translations[nearest] = f"{translations[first]} {translations[second]}"


def _name_borders(parts: Sequence[str]) -> list[str]:
    """Return the borders of a split text without their attributes: `<td` for `<TD class="a">`."""
    return [re.split(r"[\s>]|--", border.lower())[0].rstrip("/") for border in parts[1::2]]


def _strip_markers(text: str, original: str = "") -> str:
    """Remove the markers of a quote, an item or a heading. A translation has them only if its `original` does."""
    source_text = (original or text).strip()
    has_markers = _MARKERS.sub("", source_text) != source_text
    return _MARKERS.sub("", text.strip()) if has_markers else text.strip()


def _find_pieces(msgid: str, pieces: Sequence[_Piece], cursor: int) -> tuple[list[tuple[int, _Piece]], int]:
    """Find the first consecutive pieces, from `pieces[cursor]` on, that contain all the prose of a new message.

    Return each piece with its offset in `msgid`, and the cursor for the next message.
    """
    for first in range(cursor, len(pieces)):
        run = []
        position = 0
        for piece in islice(pieces, first, None):
            start = msgid.find(piece.source_text, position)
            if start < 0 or _has_prose(msgid[position:start]):
                break
            run.append((start, piece))
            position = start + len(piece.source_text)
        if run and not _has_prose(msgid[position:]):
            return run, first + len(run)
    return [], cursor


def _has_prose(text: str) -> bool:
    return has_words(TAG.sub("", text))


def _compose(key: MessageKey, run: Sequence[tuple[int, _Piece]], old_entries: Sequence[PoEntry]) -> PoEntry:
    """Return the entry of a new message: its msgid, with each piece replaced by its translation."""
    _, msgid = key
    parts: list[str] = []
    untranslated = []
    end = 0
    for start, piece in run:
        parts += (msgid[end:start], piece.translation or piece.source_text)
        end = start + len(piece.source_text)
        if not piece.entry and has_words(piece.source_text):
            untranslated.append(piece.source_text)
    entry = combine_entries(old_entries, key, "".join(parts) + msgid[end:])
    return note_untranslated(entry, " ".join(untranslated))
