"""PO files that come back from msgmerge or a translation platform, without Apiglot's comments and header.

No such tool rewrites the POT files or the archive, so those supply the facts that a file has lost.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.addresses import has_own_address, mask_addresses
from apiglot.i18n.merging.cosmetic import carry_translation, normalize_wording
from apiglot.i18n.migrations.model_written import migrate_model_written
from apiglot.i18n.po.entries import AWAITS_REVIEW, COMMENTS_LOST, OUTDATED, Catalog, PoEntry, is_whole
from apiglot.i18n.po.formats import FORMAT_HEADER, read_format, supports_round_trips
from apiglot.i18n.po.headers import header_problems
from apiglot.i18n.po.stored_entries import has_checksum, interpret_entries, interpret_entry

_NO_ARCHIVE = Catalog(domain=ARCHIVE)


def interpret_catalogs(files: Sequence[Catalog]) -> Iterator[Catalog]:
    """Apply `interpret_entries` to the PO files among a project's catalogs, and restore their lost review states."""
    pots = {file.domain: file for file in files if not file.locale and supports_round_trips(file)}
    archives = {file.locale: _Archived(file) for file in files if file.domain == ARCHIVE}
    for file in files:
        if file.locale:
            archived = archives.get(file.locale) or _Archived(_NO_ARCHIVE)
            yield interpret_entries(file if file.domain == ARCHIVE else _restore(file, pots.get(file.domain), archived))


def restore_review_states(file: Catalog, pot: Catalog | None, archive: Catalog | None) -> Catalog:
    """Return one PO file, as `read_po` returns it, with the review states that a tool has dropped."""
    is_current = pot is not None and supports_round_trips(pot)
    return _restore(file, pot if is_current else None, _Archived(archive or _NO_ARCHIVE))


class _Archived:
    """The texts of one locale's archive."""

    def __init__(self, archive: Catalog) -> None:
        self.awaiting = {entry.forms: entry for entry in archive.entries if AWAITS_REVIEW in entry.flags}
        entries = map(migrate_model_written, archive.entries)
        reviewed = [entry for entry in entries if not entry.fuzzy and not entry.msgid_plural]
        self._by_words = {(entry.msgctxt, mask_addresses(entry.msgid)): entry for entry in reviewed}
        self._by_wording = {(entry.msgctxt, normalize_wording(entry.msgid)): entry for entry in reviewed}

    def carry_to(self, entry: PoEntry) -> str | None:
        """Return the translation that a message had before a cosmetic change, which is a new key to a platform."""
        old = self._by_wording.get((entry.msgctxt, normalize_wording(entry.msgid)))
        old = old or self._by_words.get((entry.msgctxt, mask_addresses(entry.msgid)))
        # Nothing shows that the two are at the same place, and the translation's own address may be for another.
        if old is None or old.key == entry.key or has_own_address(old.msgstr, old.msgid, entry.msgid):
            return None
        return carry_translation(old.msgstr, old.msgid, entry.msgid)


def _restore(file: Catalog, pot: Catalog | None, archived: _Archived) -> Catalog:
    def restore(stored: PoEntry) -> PoEntry:
        if stored.translated or stored.has_status:
            return stored
        # Early formats had no checksums.
        is_rebuilt = pot is not None and stored.key in pot.by_key and not has_checksum(stored)
        if is_rebuilt and not stored.has_text and not is_whole(stored.key):
            return replace(stored.as_reviewed(), msgstr=archived.carry_to(stored) or "")
        if not stored.fuzzy or stored.previous or interpret_entry(stored).state != "draft":
            return stored
        original = archived.awaiting.get(stored.forms)
        if original and original.msgid != stored.msgid:
            return replace(stored, previous=original.msgid).with_notes(OUTDATED)
        return stored.with_notes(COMMENTS_LOST) if is_rebuilt else stored

    if pot and read_format(file) is None and file.by_key.keys() <= pot.by_key.keys():
        file = replace(file, header=(*file.header, FORMAT_HEADER))
    return _restore_flags(file.mapped(restore), pot)


def _restore_flags(file: Catalog, pot: Catalog | None) -> Catalog:
    """Give each entry the flags of its message. gettext and Poedit drop those that mark placeholders."""
    flags = {key: message.flags for key, message in pot.by_key.items() if message.flags} if pot else {}

    def restore(entry: PoEntry) -> PoEntry:
        if entry.key not in flags:
            return entry
        return replace(entry, flags=tuple(dict.fromkeys((*entry.flags, *flags[entry.key]))))

    return file.mapped(restore)


def is_rebuilt_by_tool(stored: Catalog) -> bool:
    """Return whether a usable PO file, as `read_po` returns it, lacks Apiglot's header, references or comments."""
    entries = stored.by_key.values()
    is_whole = supports_round_trips(stored) and all(map(has_checksum, entries))
    return not (is_whole and any(entry.comment for entry in entries)) and not any(header_problems(stored))


def has_same_translations(old: Catalog, merged: Sequence[Catalog]) -> bool:
    """Return whether a PO file already has the messages, texts and review states that a merge gives it.

    It may also have removed messages, if the archive has their texts.
    """
    files = {file.domain: file.by_key for file in merged if file.locale == old.locale}
    new, archived = files.get(old.domain, {}), files.get(ARCHIVE, {})
    for entry in old.by_key.values():
        if entry.key not in new and entry.key not in archived and entry.has_text:
            return False
    return all(key in old.by_key and _describe(old.by_key[key]) == _describe(entry) for key, entry in new.items())


def _describe(entry: PoEntry) -> tuple[object, ...]:
    return (entry.forms, entry.fuzzy, entry.notes) if entry.has_text else entry.remarks
