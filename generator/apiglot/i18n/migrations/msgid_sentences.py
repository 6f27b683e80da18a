"""Carry the translations of sentences that catalog format 10 reads as they were written.

    Old msgids                       Today's msgid
    "Default:" and "Set it to 0."    Default: 1. Set it to 0.
    省略した場合は 自動です          省略した場合は自動です

The first was taken for a numbered list, and the second had a space where its line was wrapped. The old parser is not
replayed: the old catalogs have its msgids, and a new msgid is matched against them.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.extraction.contexts import Splits, find_context
from apiglot.i18n.extraction.texts import ARCHIVE, UI, Described, iter_descriptions
from apiglot.i18n.migrations.carrying import MigratedEntry, combine_entries, list_keys, move_entry, note_untranslated
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.po.formats import read_format
from apiglot.model.api import Api
from apiglot.text.go.parser import join_lines
from apiglot.text.lines import normalize_text
from apiglot.text.wrapping import drop_cjk_spaces, unwrap_cjk

_SINCE = 10
# The ` 1. ` of `Default: 1. Set it`, which was taken for a list marker.
_NUMBER = re.compile(r"\s[0-9]{1,2}[.)] +(?=\S)")


class _Fragment(NamedTuple):
    """An old msgid inside a new one."""

    msgid: str
    number: str = ""
    """The number before it, such as `1.`, which was in no message."""


def has_unbroken_sentences(catalog: Catalog) -> bool:
    """Return whether a catalog records a format in which neither a number nor a line break divides a sentence."""
    return (read_format(catalog) or 0) >= _SINCE


def differ_only_in_sentences(old_pots: Sequence[Catalog], new_pots: Sequence[Catalog]) -> bool:
    """Return whether the messages of an API have changed, and format 10 accounts for every change."""
    if any(map(has_unbroken_sentences, old_pots)):
        return False
    old_msgids, new_msgids = _collect_api_msgids(old_pots), _collect_api_msgids(new_pots)
    if old_msgids == new_msgids:
        return False
    by_wording = {drop_cjk_spaces(msgid): msgid for msgid in old_msgids}
    carried = set(map(drop_cjk_spaces, new_msgids))
    for msgid in new_msgids - old_msgids:
        fragments = _find_fragments(msgid, by_wording)
        if not fragments and drop_cjk_spaces(msgid) not in by_wording:
            return False
        carried.update(drop_cjk_spaces(fragment.msgid) for fragment in fragments)
    return carried.issuperset(by_wording)


def _collect_api_msgids(pots: Iterable[Catalog]) -> set[str]:
    msgids: set[str] = set()
    for pot in pots:
        if pot.domain != UI:
            msgids.update(msgid for _, msgid in pot.by_key)
    return msgids


def find_candidates(api: Api) -> Iterator[Described]:
    """Yield the descriptions whose messages format 10 may have changed."""
    for described in iter_descriptions(api):
        if _NUMBER.search(described.text) or _has_cjk_wrap(described.text):
            yield described


def _has_cjk_wrap(description: str) -> bool:
    if description.isascii():
        return False
    # The parsers remove the indentation and the quotation markers of a line before they join it.
    text = re.sub(r" *\n[ >]*", "\n", normalize_text(description))
    return unwrap_cjk(text) != text


def carry_unwrapped(
    descriptions: Iterable[Described], splits: Splits, entries: Mapping[MessageKey, PoEntry]
) -> Iterator[MigratedEntry]:
    """Yield an entry for each translation in a locale's `entries` whose msgid has lost the spaces of wrapped lines."""
    by_wording: dict[str, list[PoEntry]] = {}
    for entry in entries.values():
        if entry.msgstr and not entry.msgid.isascii():
            by_wording.setdefault(drop_cjk_spaces(entry.msgid), []).append(entry)

    for described in descriptions:
        for _, msgid in list_keys(described.text, described.path, splits):
            # Each entry keeps its msgctxt, which may be one that `harvest` chose.
            for old in by_wording.get(drop_cjk_spaces(msgid), ()):
                if old.msgid.count(" ") > msgid.count(" "):
                    entry = move_entry(old, (old.msgctxt, msgid), old.msgstr)
                    yield MigratedEntry(entry, old.key, described.place.domain)


def unwrap_archive(files: Sequence[Catalog]) -> list[Catalog]:
    """Return a locale's files, with each translation of an old archive also under its msgid without CJK spaces.

    Older releases of the API show these texts, and an edit can bring one back. Their descriptions are not at hand, so
    nothing tells a wrapped line from a space that the author typed, and both spellings are kept.
    """
    migrated = []
    for catalog in files:
        if catalog.domain != ARCHIVE or has_unbroken_sentences(catalog):
            migrated.append(catalog)
            continue
        added: dict[MessageKey, PoEntry] = {}
        for (msgctxt, msgid), entry in catalog.by_key.items():
            key = (msgctxt, drop_cjk_spaces(msgid))
            if not any(key in file.by_key for file in files):
                added[key] = move_entry(entry, key, entry.msgstr)
        migrated.append(replace(catalog, entries=(*catalog.entries, *added.values())) if added else catalog)
    return migrated


def join_fragments(
    descriptions: Iterable[Described],
    splits: Splits,
    entries: Mapping[MessageKey, PoEntry],
    old_msgids: Collection[str],
) -> Iterator[MigratedEntry]:
    """Yield an entry for each message of which a fragment is translated in a locale's `entries`.

    The entry needs review if any fragment does. A fragment without a translation stays English, and a comment says so.
    """
    by_wording = {drop_cjk_spaces(msgid): msgid for msgid in sorted(old_msgids) if msgid}
    for described in descriptions:
        old_block_number = 0
        for key in list_keys(described.text, described.path, splits):
            _, msgid = key
            fragments = _find_fragments(msgid, by_wording) or [_Fragment(msgid)]
            # `message_contexts` addresses blocks by number, so a later block can have another msgctxt now.
            old_keys = []
            for fragment in fragments:
                old_block_number += 1
                old_keys.append((find_context(splits, described.path.at(old_block_number)), fragment.msgid))
            if old_keys != [key] and (entry := _compose(key, fragments, list(map(entries.get, old_keys)))):
                yield MigratedEntry(entry, old_keys[0], described.place.domain)


def _find_fragments(msgid: str, old_msgids: Mapping[str, str]) -> list[_Fragment]:
    """Return the old messages that make up a new one with the numbers between them, or nothing if there are none.

    `old_msgids` maps the result of `drop_cjk_spaces` to each msgid.
    """
    if not _NUMBER.search(msgid):
        return []
    text = drop_cjk_spaces(msgid)
    fragments = []
    number = ""
    position = 0
    while position < len(text):
        matches = (wording for wording in old_msgids if text.startswith(wording, position))
        longest = max(matches, key=len, default="")
        if not longest:
            return []
        fragments.append(_Fragment(old_msgids[longest], number))
        position += len(longest)
        number = ""
        if marker := _NUMBER.match(text, position):
            number = marker[0].strip()
            position = marker.end()
        elif text.startswith(" ", position):
            # The line after an item was a paragraph of its own.
            position += 1
    return fragments if any(fragment.number for fragment in fragments) else []


def _compose(key: MessageKey, fragments: Sequence[_Fragment], old_entries: Sequence[PoEntry | None]) -> PoEntry | None:
    """Return the entry of a whole message, or None if none of its fragments is translated."""
    parts, translated, untranslated = [], [], []
    for fragment, old in zip(fragments, old_entries, strict=True):
        if fragment.number:
            parts.append(fragment.number)
        if old and old.msgstr:
            parts.append(old.msgstr)
            translated.append(old)
        else:
            parts.append(fragment.msgid)
            untranslated.append(fragment.msgid)
    if not translated:
        return None
    entry = combine_entries(translated, key, join_lines(parts))
    return note_untranslated(entry, " ".join(untranslated))
