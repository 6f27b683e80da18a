"""Carry the texts of guides from the keys of format 11 over to today's.

    Format 11                               Now
    `Free`, one entry for the whole page    `Free` in each of its places; see extraction/guides/places.py
    `[!NOTE] Call us.`                      `Call us.`, since the marker of an alert is no longer translated
    `Set the name to`                       `Set the name to {name}`, whose braces followed any translation

Only the pages say which keys an old entry has now, and PO files do not record this format. So each update and each
merge looks for old entries. An archived one waits under its old key until its text returns.
"""

import re
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence

from msgspec.structs import replace

from apiglot.i18n.extraction.guides.places import is_sentence
from apiglot.i18n.extraction.texts import ARCHIVE, GUIDES_DOMAIN
from apiglot.i18n.merging.accepted_copies import is_link
from apiglot.i18n.merging.archive import absorb_entry, choose_entry, rank_entry
from apiglot.i18n.merging.prefilled import checksum_text
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry, is_guide_text, split_guide_context

_ALERT_MARKER = re.compile(r"\A\[![\w |-]+\][-+]?\s*")
"""The start of `[!NOTE] Call us.`, also if a translator has written `[!ПРИМІТКА]`."""
_FINAL_BRACES = re.compile(r"\s+\{[^{}%][^{}]*\}\Z")
"""The end of `Set the name to {name}`."""


class EarlierEntries:
    """Finds the entries of format 11 that served a message."""

    def __init__(self, entries: Iterable[PoEntry]) -> None:
        self._entries: defaultdict[MessageKey, list[PoEntry]] = defaultdict(list)
        """The entries without a place, by their key without the marker of an alert."""
        for entry in entries:
            if is_guide_text(entry.key) and not split_guide_context(entry.msgctxt)[1]:
                self._entries[entry.msgctxt, _ALERT_MARKER.sub("", entry.msgid)].append(entry)

    def list_for(self, key: MessageKey) -> list[PoEntry]:
        """Return them as they are stored. There are several if a page has the same text in a note and in a warning."""
        context, msgid = key
        page, place = split_guide_context(context)
        if place and is_sentence(msgid):
            return []  # Its writer has given it a context, to keep it from the translation of the other uses.
        entries = list(self._entries.get((page, msgid), ()))
        if braces := _FINAL_BRACES.search(msgid):
            entries += self._entries.get((page, msgid[: braces.start()]), ())
        return [entry for entry in entries if entry.key != key]

    def find_best(self, key: MessageKey) -> PoEntry | None:
        """Return the most complete of them, as it is stored."""
        return max(self.list_for(key), key=rank_entry, default=None)


def migrate_entry(old: PoEntry, key: MessageKey) -> PoEntry:
    """Return an entry of format 11 under one of its present keys, in the same review state."""
    context, msgid = key
    if msgid == old.msgid:
        return replace(old, msgctxt=context)
    braces = msgid.removeprefix(_ALERT_MARKER.sub("", old.msgid))

    def adapt(text: str) -> str:
        text = _ALERT_MARKER.sub("", text) if _ALERT_MARKER.match(old.msgid) else text
        # A translator who knew the page has already put the braces where her language needs them.
        return text + braces if text and braces.strip() not in text else text

    new = replace(old, msgctxt=context, msgid=msgid, msgstr=adapt(old.msgstr), previous=adapt(old.previous))
    return replace(new, notes=_replace_checksums(old.notes, old, new))


def _replace_checksums(text: str, old: PoEntry, new: PoEntry) -> str:
    """With the old checksums in its status lines, a draft would look edited or misplaced."""
    for before, after in ((old.msgid, new.msgid), (old.msgstr, new.msgstr), (old.previous, new.previous)):
        if before:
            text = text.replace(checksum_text(before), checksum_text(after))
    return text


def list_upgraded_keys(pots: Iterable[Catalog]) -> set[MessageKey]:
    """Return the sentences of pages that format 12 has recorded. A reference of format 11 ends with a number."""
    entries = next((pot.entries for pot in pots if pot.domain == GUIDES_DOMAIN), ())
    keys = set()
    for entry in entries:
        has_number = any(":" in reference for reference in entry.references)
        if is_sentence(entry.msgid) and not has_number:
            keys.add(entry.key)
    return keys


def migrate_guide_texts(
    catalogs: Sequence[Catalog],
    current: Iterable[MessageKey],
    elsewhere: Iterable[MessageKey] = (),
    upgraded: Container[MessageKey] = (),
) -> tuple[Catalog, ...]:
    """Return the POT files, or the PO files of one locale, with the entries of format 11 under their present keys.

    Args:
        catalogs: The files.
        current: The keys of today's messages.
        elsewhere: The keys in files that are not among the `catalogs`, to which an entry may have gone.
        upgraded: The result of `list_upgraded_keys`. If such a text gains braces, its writer has reworded it.
    """
    in_use = dict.fromkeys(filter(is_guide_text, current))
    stored: dict[MessageKey, None] = {}
    for catalog in catalogs:
        stored |= dict.fromkeys(filter(is_guide_text, catalog.by_key))
    if not stored:
        return tuple(catalogs)
    # A row may have been removed since the upgrade. An old file's correction of its cell belongs in the archive.
    keys = in_use | stored | dict.fromkeys(elsewhere)

    def inherits(key: MessageKey, old: PoEntry, domain: str) -> bool:
        if old.key in in_use:
            # A page has both "Set the name to" and "Set the name to {name}", which had one entry.
            return key in in_use and key not in stored
        # An archived text must not come back over a later one, nor into an entry that a translator has emptied.
        return domain != ARCHIVE or key not in stored

    def migrate(catalog: Catalog) -> Catalog:
        earlier = EarlierEntries(entry for entry in catalog.entries if entry.key not in upgraded)
        new_keys: defaultdict[PoEntry, list[MessageKey]] = defaultdict(list)
        for key in keys:
            for old in earlier.list_for(key):
                if inherits(key, old, catalog.domain):
                    new_keys[old].append(key)
        return _replace_entries(catalog, new_keys, in_use) if new_keys else catalog

    return tuple(migrate(catalog) if catalog.domain in {GUIDES_DOMAIN, ARCHIVE} else catalog for catalog in catalogs)


def _replace_entries(
    catalog: Catalog, new_keys: Mapping[PoEntry, Sequence[MessageKey]], current: Container[MessageKey]
) -> Catalog:
    migrated = []
    for old in catalog.entries:
        if is_link(old):
            migrated += list(_migrate_link(old, new_keys)) or [old]
            continue
        if old not in new_keys or old.key in current:
            migrated.append(old)
        migrated += [migrate_entry(old, key) for key in new_keys.get(old, ())]

    entries: dict[tuple[MessageKey, bool], PoEntry] = {}
    for entry in migrated:
        other = entries.get((entry.key, entry.obsolete))
        entries[entry.key, entry.obsolete] = entry if other is None else _join(other, entry)
    return replace(catalog, entries=tuple(entries.values()))


def _migrate_link(link: PoEntry, new_keys: Mapping[PoEntry, Sequence[MessageKey]]) -> Iterator[PoEntry]:
    """Yield the record of an accepted copy for each new key of the entries at its ends."""
    for old, keys in new_keys.items():
        if old.msgctxt == link.msgctxt and checksum_text(old.msgid) in link.msgid:
            for key in keys:
                new = migrate_entry(old, key)
                yield replace(link, msgctxt=new.msgctxt, msgid=_replace_checksums(link.msgid, old, new))


def _join(one: PoEntry, other: PoEntry) -> PoEntry:
    """Return one entry for two that now have the same key. A text that either has withdrawn stays withdrawn."""
    for doubted, rest in ((one, other), (other, one)):
        if doubted.is_withdrawn and doubted.forms == rest.forms:
            return absorb_entry(doubted, rest)
    return choose_entry(one, other)
