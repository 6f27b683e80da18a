"""The steps that all migrations of msgids share."""

from collections.abc import Sequence
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.extraction.contexts import Splits, find_context
from apiglot.i18n.extraction.texts import TextPath
from apiglot.i18n.po.entries import MessageKey, PoEntry
from apiglot.text.blocks import iter_texts
from apiglot.text.description import parse_description

ENGLISH_NOTE = "Added in English during an upgrade, please translate: "


class MigratedEntry(NamedTuple):
    """An old translation under today's msgid."""

    entry: PoEntry
    old_key: MessageKey
    domain: str
    """The catalog to put it in, if no file has the new or the old key."""


def list_keys(description: str, path: TextPath, splits: Splits) -> tuple[MessageKey, ...]:
    """Return the message of each block of a description. A plain `str` is parsed as a Go comment."""
    texts = iter_texts(parse_description(description).blocks)
    return tuple((find_context(splits, path.at(number)), text) for number, text in enumerate(texts, 1))


def move_entry(old: PoEntry, key: MessageKey, msgstr: str) -> PoEntry:
    """Return an entry for another message, in the review state of the old one."""
    msgctxt, msgid = key
    # A draft would become outdated if its previous msgid stayed behind.
    previous = msgid if old.previous == old.msgid else old.previous
    return replace(old, msgctxt=msgctxt, msgid=msgid, msgstr=msgstr, previous=previous)


def combine_entries(parts: Sequence[PoEntry], key: MessageKey, msgstr: str) -> PoEntry:
    """Return one entry with the comments of all its parts, and the review state of the least reviewed one."""
    # An outdated or doubtful entry is less reviewed than a draft, and a draft less than an approved entry.
    least_reviewed = max(parts, key=lambda entry: (entry.fuzzy, entry.state != "draft"))
    notes = (line for part in parts for line in part.notes.split("\n"))
    return move_entry(least_reviewed, key, msgstr).with_notes(*notes)


def note_untranslated(entry: PoEntry, untranslated: str) -> PoEntry:
    """Return an entry whose comment quotes the part of its text that is still in the source language, if any."""
    return entry.with_notes(ENGLISH_NOTE + untranslated) if untranslated else entry
