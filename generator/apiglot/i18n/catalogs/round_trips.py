"""Restore the facts that a PO file loses in msgmerge or on a translation platform, such as Apiglot's comments.

No such tool rewrites the POT files or the archive, so those supply the facts. For example, the English of a translated
message changes from "The fare." to "The child fare.". An update marks the translation as outdated, and archives a copy:

>>> pot = Catalog(domain="common", header=(FORMAT_HEADER,), entries=(PoEntry(msgid="The child fare."),))
>>> copy = PoEntry(msgid="The fare.", msgstr="Der Preis.", flags=(AWAITS_REVIEW,))
>>> archive = Catalog(domain=ARCHIVE, locale="de", entries=(copy,))

A platform exports the entry with nothing but its fuzzy flag. It now looks like a draft for the new English:

>>> exported = PoEntry(msgid="The child fare.", msgstr="Der Preis.", flags=("fuzzy",))
>>> exported.state
'draft'

The copy in the archive shows what it was translated from:

>>> file = Catalog(domain="common", locale="de", entries=(exported,))
>>> [restored] = restore_review_states(file, pot, archive).entries
>>> restored.state, restored.previous
('outdated', 'The fare.')

Without such a copy, nobody knows which English it translates:

>>> [restored] = restore_review_states(file, pot, archive=None).entries
>>> restored.state
'doubtful'
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from apiglot.i18n.extraction.texts import ARCHIVE, parse_reference
from apiglot.i18n.merging.addresses import has_own_address, mask_addresses
from apiglot.i18n.merging.cosmetic import carry_translation, normalize_wording
from apiglot.i18n.migrations.model_written import migrate_model_written
from apiglot.i18n.po.entries import AWAITS_REVIEW, COMMENTS_LOST, OUTDATED, Catalog, PoEntry, is_unsegmented
from apiglot.i18n.po.formats import FORMAT_HEADER, read_format, supports_round_trips
from apiglot.i18n.po.headers import header_problems
from apiglot.i18n.po.stored_entries import has_checksum, interpret_entries, interpret_entry, interpret_notes
from apiglot.text.openings import list_without_opening

_NO_ARCHIVE = Catalog(domain=ARCHIVE)


def interpret_catalogs(files: Sequence[Catalog]) -> Iterator[Catalog]:
    """Apply `interpret_entries` to the PO files among a project's catalogs, and restore their lost review states."""
    pot_files = [file for file in files if not file.locale]
    po_files = [file for file in files if file.locale]
    pots = {file.domain: file for file in pot_files if supports_round_trips(file)}
    archives = {file.locale: _ArchiveIndex(file) for file in po_files if file.domain == ARCHIVE}

    for file in po_files:
        if file.domain == ARCHIVE:
            yield interpret_entries(file)
        else:
            archive = archives.get(file.locale) or _ArchiveIndex(_NO_ARCHIVE)
            restored = _restore_file(file, pots.get(file.domain), archive)
            yield interpret_entries(restored)


def restore_review_states(file: Catalog, pot: Catalog | None, archive: Catalog | None) -> Catalog:
    """Return one PO file, as `read_po` returns it, with the review states that a tool has dropped."""
    if pot is not None and not supports_round_trips(pot):
        pot = None
    return _restore_file(file, pot, _ArchiveIndex(archive or _NO_ARCHIVE))


class _ArchiveIndex:
    """Finds the origin of an entry in one locale's archive."""

    def __init__(self, archive: Catalog) -> None:
        self._awaiting_review = {entry.forms: entry for entry in archive.entries if AWAITS_REVIEW in entry.flags}
        self._by_wording: dict[tuple[str, str], PoEntry] = {}
        self._by_text_around_urls: dict[tuple[str, str], PoEntry] = {}
        for entry in map(migrate_model_written, archive.entries):
            if entry.fuzzy or entry.msgid_plural:
                continue
            self._by_wording[entry.msgctxt, normalize_wording(entry.msgid)] = entry
            self._by_text_around_urls[entry.msgctxt, mask_addresses(entry.msgid)] = entry

    def find_original(self, entry: PoEntry) -> PoEntry | None:
        """Return the archived entry whose translation an update has copied into an outdated entry."""
        return self._awaiting_review.get(entry.forms)

    def carry_to(self, entry: PoEntry, field: str) -> str | None:
        """Return the translation that a message had before a cosmetic change, which is a new key to a platform."""
        old = self._by_wording.get((entry.msgctxt, normalize_wording(entry.msgid)))
        if old is None:
            old = self._by_text_around_urls.get((entry.msgctxt, mask_addresses(entry.msgid)))
        for rest in list_without_opening(entry.msgid, field):
            old = old or self._by_wording.get((entry.msgctxt, normalize_wording(rest)))
        if old is None or old.key == entry.key:
            return None
        # The translator chose another URL. It may be wrong here, since nothing shows that the place is the same.
        if has_own_address(old.msgstr, old.msgid, entry.msgid):
            return None
        return carry_translation(old.msgstr, old.msgid, entry.msgid, field)


def _restore_file(file: Catalog, pot: Catalog | None, archive: _ArchiveIndex) -> Catalog:
    """Restore the header, review states and flags of a PO file.

    `pot` is None if the POT file is missing, or if its format had no checksums, whose loss would reveal a tool.
    """
    if pot is not None and _has_lost_format_header(file, pot):
        file = replace(file, header=(*file.header, FORMAT_HEADER))
    file = file.mapped(lambda entry: _restore_entry(entry, pot, archive))
    if pot is not None:
        file = _restore_flags(file, pot)
    return file


def _has_lost_format_header(file: Catalog, pot: Catalog) -> bool:
    """Return whether a file records no format, but has only messages of the POT file, and so needs no migration."""
    return read_format(file) is None and file.by_key.keys() <= pot.by_key.keys()


def _restore_empty_entry(stored: PoEntry, field: str, archive: _ArchiveIndex) -> PoEntry:
    if interpret_notes(stored).doubts:
        return stored.as_fuzzy()  # msgmerge drops the flag of an empty entry.
    if is_unsegmented(stored.key):
        return stored
    return replace(stored.as_reviewed(), msgstr=archive.carry_to(stored, field) or "")


def _restore_entry(stored: PoEntry, pot: Catalog | None, archive: _ArchiveIndex) -> PoEntry:
    # A finished translation has no review state to lose, and status lines show that the comments have survived.
    if stored.translated or stored.has_status:
        return stored

    # A tool that builds the entry from the POT file drops its checksum.
    message = pot.by_key.get(stored.key) if pot else None
    is_rebuilt = message is not None and not has_checksum(stored)
    if is_rebuilt and not stored.has_text:
        return _restore_empty_entry(stored, _find_opening_field(message), archive)

    if not _looks_like_draft(stored):
        return stored
    original = archive.find_original(stored)
    # A draft that was only respelled has the same text as its archived spelling, too.
    field = _find_opening_field(message)
    if original is not None and carry_translation(original.msgstr, original.msgid, stored.msgid, field) is None:
        return replace(stored, previous=original.msgid).with_notes(OUTDATED)
    if is_rebuilt:
        return stored.with_notes(COMMENTS_LOST)
    return stored


def _find_opening_field(message: PoEntry | None) -> str:
    """Return the field whose description starts with a POT file's message, if there is one."""
    paths = map(parse_reference, message.references if message else ())
    return next((path.field for path in paths if path.block == 1), "")


def _looks_like_draft(stored: PoEntry) -> bool:
    """Return whether an entry is fuzzy, with no sign that its text was written for another source text."""
    if not stored.fuzzy or stored.previous:
        return False
    return interpret_entry(stored).state == "draft"


def _restore_flags(file: Catalog, pot: Catalog) -> Catalog:
    """Give each entry the flags of its message. gettext and Poedit drop those that mark placeholders."""

    def add_flags(entry: PoEntry) -> PoEntry:
        message = pot.by_key.get(entry.key)
        if message is None or not message.flags:
            return entry
        unique_flags = dict.fromkeys((*entry.flags, *message.flags))
        return replace(entry, flags=tuple(unique_flags))

    return file.mapped(add_flags)


def is_rebuilt_by_tool(stored: Catalog) -> bool:
    """Return whether a usable PO file, as `read_po` returns it, lacks Apiglot's header, references or comments."""
    if _is_as_apiglot_writes_it(stored):
        return False
    return not any(header_problems(stored))


def _is_as_apiglot_writes_it(stored: Catalog) -> bool:
    if not supports_round_trips(stored):
        return False
    entries = stored.by_key.values()
    if not all(has_checksum(entry) for entry in entries):
        return False
    return any(entry.comment for entry in entries)


def has_same_translations(old: Catalog, merged: Sequence[Catalog]) -> bool:
    """Return whether a PO file already has the messages, texts and review states that a merge gives it.

    It may also have removed messages, if the archive has their texts.
    """
    entries_by_domain = {file.domain: file.by_key for file in merged if file.locale == old.locale}
    new_entries = entries_by_domain.get(old.domain, {})
    archived_entries = entries_by_domain.get(ARCHIVE, {})

    for key, old_entry in old.by_key.items():
        is_kept = key in new_entries or key in archived_entries
        if old_entry.has_text and not is_kept:
            return False

    for key, new_entry in new_entries.items():
        if key not in old.by_key:
            return False
        if _describe_work(old.by_key[key]) != _describe_work(new_entry):
            return False
    return True


def _describe_work(entry: PoEntry) -> tuple[object, ...]:
    """Return the parts of an entry that hold a translator's work. Status lines matter only for a fuzzy text."""
    if entry.has_text:
        return entry.forms, entry.fuzzy, entry.notes if entry.fuzzy else entry.remarks
    return entry.remarks
