"""Convert between the entries of a PO file and those that Apiglot works with, so that a Git merge cannot mislead it.

Git merges lines, and can put a branch's translation below a msgid that another branch has changed. Two kinds of
content prevent that:

- Every entry has a checksum of its msgid as its last reference, next to the flags. Removing the fuzzy flag on one
  branch then conflicts with changing the English on another. If a resolution takes the flags from one side and the
  msgid from the other, the checksum shows it, and the entry is outdated.
- An untranslated entry that displacement.py finds has continuation lines below its empty msgstr. A translation of the
  earlier entry then conflicts with it. Up to format 7, it had a fuzzy copy of its English as a stand-in instead.
"""

from __future__ import annotations

from msgspec.structs import replace

from apiglot.config import ENGLISH
from apiglot.i18n.catalogs.english_copies import clear_english_copies
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.provenance import end_doubts_if_edited, records_other_english
from apiglot.i18n.merging.supplied import checksum_text
from apiglot.i18n.migrations.model_written import migrate_model_written
from apiglot.i18n.po.displacement import PADDING, Displacement, is_mark, read_padding, trace_displacement
from apiglot.i18n.po.entries import (
    INCOMPLETE,
    MAYBE_OUTDATED,
    MERGE_GUARD,
    OUTDATED,
    STAND_IN,
    WRITTEN_FOR,
    Catalog,
    PoEntry,
)
from apiglot.i18n.po.formats import supports_round_trips
from apiglot.i18n.po.headers import primary_language, read_source_locale

_CHECKSUM = "msgid-"
_DOTS = ("...", "…")
"""A stand-in of format 6, also after a platform has corrected its typography."""
_NEUTRAL_NOTES = {
    OUTDATED: "Outdated: this was translated from a different source text.",
    MAYBE_OUTDATED: "Outdated? This may be a translation of a different source text.",
    INCOMPLETE: "Doubtful: some sentences are not translated yet.",
    STAND_IN: "Not translated yet: replace the text, and remove the fuzzy flag.",
    WRITTEN_FOR: "Written for source ",
}
"""The status notes as a project stores them if its source language is not English."""
_ENGLISH_NOTES = {neutral: english for english, neutral in _NEUTRAL_NOTES.items()}


def interpret_entries(stored: Catalog) -> Catalog:
    """Return a PO file's catalog without merge guards and copies of the English."""
    return clear_english_copies(stored.mapped(interpret_entry))


def interpret_entry(stored: PoEntry) -> PoEntry:
    """Return an entry without its merge guards. If its text may be misplaced, it is outdated."""
    checksums = [reference for reference in stored.references if reference.startswith(_CHECKSUM)]
    files = tuple(reference for reference in stored.references if reference not in checksums and not is_mark(reference))
    entry = migrate_model_written(_reword_notes(replace(stored, references=files, padding=0), _ENGLISH_NOTES))
    if _is_stand_in(entry):
        return entry.without_text()
    if _has_dots(entry):
        # The other status lines stay, since they can record a deleted draft.
        flags = tuple(flag for flag in entry.flags if flag != "fuzzy")
        return replace(entry, msgstr="", plurals=("",) * len(entry.plurals), flags=flags).without_notes(MERGE_GUARD)

    is_misplaced = any(checksum != format_checksum(entry) for checksum in checksums)
    # A text that took the place of a guard but left its flag may be a branch's translation of the earlier English.
    is_unconfirmed = entry.fuzzy and (entry.has_note(STAND_IN) or entry.has_note(MERGE_GUARD))
    # msgmerge copies a text with its comments to a similar msgid, and replaces the references.
    is_guessed = not checksums and entry.is_published_draft and records_other_english(entry)
    if entry.has_text and (is_misplaced or is_unconfirmed or is_guessed):
        entry = entry.without_notes(WRITTEN_FOR).as_fuzzy().with_notes(MAYBE_OUTDATED)
    return end_doubts_if_edited(entry.without_notes(STAND_IN, MERGE_GUARD)) if entry.notes else entry


def prepare_entries(catalog: Catalog, stored: Catalog | None) -> Catalog:
    """Return a catalog with the entries to write. This is the reverse of `interpret_entries`.

    Args:
        catalog: The new content of a PO file.
        stored: Its present content as `read_po` returns it. For a new file, the one that it replaces, or None.
    """
    if catalog.domain != ARCHIVE:
        stored = stored and stored.mapped(lambda old: _reword_notes(old, _ENGLISH_NOTES))
        catalog = _add_merge_guards(catalog, stored)
    if primary_language(read_source_locale(catalog)) == ENGLISH:
        return catalog
    return catalog.mapped(lambda entry: _reword_notes(entry, _NEUTRAL_NOTES))


def _reword_notes(entry: PoEntry, wordings: dict[str, str]) -> PoEntry:
    if not entry.notes:
        return entry
    notes = f"\n{entry.notes}"
    for old, new in wordings.items():
        notes = notes.replace(f"\n{old}", f"\n{new}")
    return replace(entry, notes=notes[1:])


def _add_merge_guards(catalog: Catalog, stored: Catalog | None) -> Catalog:
    before = stored.by_key if stored else {}
    # Formats before 7 had stand-ins in many more places.
    if stored and not supports_round_trips(stored):
        stored = stored.mapped(interpret_entry)
    guarded = {key for key, old in stored.by_key.items() if _is_stand_in(old)} if stored else set()
    displacement = trace_displacement(stored, catalog) if stored else Displacement({}, set())
    guarded |= displacement.displacing

    def prepare(entry: PoEntry) -> PoEntry:
        old, marks = before.get(entry.key, entry), sorted(displacement.marks.get(entry.key, ()))
        if not entry.has_text and old.translated and old.has_english:
            # The platform that wrote a copy of the English would only write it again.
            entry = replace(entry, msgstr=old.msgstr, plurals=old.plurals)
        padding = read_padding(old) or (displacement.padding if entry.key in guarded else 0)
        if padding and not entry.has_text:
            entry = replace(entry, padding=padding)
            marks.append(f"{PADDING}{padding}")
        return replace(entry, references=(*entry.references, *marks, format_checksum(entry)))

    return catalog.mapped(prepare)


def has_checksum(stored: PoEntry) -> bool:
    """Return whether an entry has Apiglot's reference. A tool that builds the file from its POT file drops it."""
    return any(reference.startswith(_CHECKSUM) for reference in stored.references)


def _is_stand_in(entry: PoEntry) -> bool:
    # Some tools drop comments.
    return entry.fuzzy and (entry.has_note(STAND_IN) or not entry.notes) and entry.has_english


def _has_dots(entry: PoEntry) -> bool:
    """Return whether an entry's text is the dots of a stand-in, even if a tool dropped its flag or its comment."""
    return entry.msgstr in _DOTS and entry.msgid not in _DOTS


def format_checksum(entry: PoEntry) -> str:
    """Return the reference that has the checksum of an entry's msgid."""
    return _CHECKSUM + checksum_text(entry.msgid)
