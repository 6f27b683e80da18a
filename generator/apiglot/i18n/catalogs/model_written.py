"""A locale's list of the model-written drafts that pages show.

Such a draft is a fuzzy entry with the comment "Origin: draft, model-written." A translation platform can export it
without comments. It then looks like any other fuzzy entry, which may be outdated and is not published. The list in
`model-written.txt` lets Apiglot put the comment back. It holds no review state: the fuzzy flag alone does.

A line such as `e6688e49 9c46bdc4` has two checksums: of a message with its draft, and of the message alone. The line
stays for as long as the message does, so that neither an approval nor its reversal changes the list.
"""

from collections.abc import Iterable
from pathlib import Path

from apiglot.files.plan import read_files
from apiglot.i18n.merging.prefilled import checksum_text
from apiglot.i18n.merging.provenance import is_unedited_machine_draft, record_model_written
from apiglot.i18n.migrations.media_type import migrate_media_type
from apiglot.i18n.po.entries import MODEL_WRITTEN, WRITTEN_FOR, Catalog, PoEntry
from apiglot.i18n.po.formats import predates_fuzzy_model_text

MODEL_WRITTEN_FILE = "model-written.txt"
_HEADER = "# Checksums of the published drafts, in case a tool drops their comments. Written by `apiglot update`."
_FORMAT_7_HEADER = "# Checksums of the model-written entries, in case a tool drops their comments."


def read_model_written(root: Path, path: str) -> bytes:
    """Return a locale's list, or nothing if the file is missing or not Apiglot's."""
    content = read_files(root, [path]).get(path, b"")
    return content if _HEADER.encode() in content or _FORMAT_7_HEADER.encode() in content else b""


def format_model_written(catalogs: Iterable[Catalog], listing: bytes) -> bytes:
    """Return the list that replaces `listing` for the PO files of one locale, or nothing if it would be empty."""
    old_lines = {}
    for old_line in listing.decode(errors="replace").splitlines():
        _, _, message_checksum = old_line.partition(" ")
        old_lines[message_checksum] = old_line

    lines = set()
    for catalog in catalogs:
        for entry in catalog.entries:
            message_checksum = checksum_text(*entry.key)
            line = old_lines.get(message_checksum)
            if entry.is_published_draft:
                new_line = f"{_checksum_draft(entry)} {message_checksum}"
                # A model's new draft replaces the line. A person's correction or approval leaves it as it is.
                if line is None or (line != new_line and is_unedited_machine_draft(entry)):
                    line = new_line
            # Without its comments, a withdrawn draft would be restored as a published one.
            if line is not None and not entry.is_withdrawn:
                lines.add(line)
    if not lines:
        return b""
    # The blank lines let git merge the removal of neighbouring lines.
    return ("\n\n".join([_HEADER, *sorted(lines)]) + "\n").encode()


def restore_model_written(catalog: Catalog, listing: bytes, *, is_rebuilt: bool) -> Catalog:
    """Give the listed drafts their comment again. `is_rebuilt` says whether another tool has written the file."""
    checksums = set(listing.decode(errors="replace").split())
    is_format_7_list = _HEADER.encode() not in listing
    # In format 7, only a comment marked a text as model-written. If a tool drops it, the entry looks approved.
    drafts_look_approved = False
    if is_rebuilt and not _has_provenance_comments(catalog):
        drafts_look_approved = is_format_7_list or _predates_fuzzy_drafts(catalog, checksums)

    def restore(entry: PoEntry) -> PoEntry:
        # A stale file can have the old media type, after an update has listed the corrected entry.
        if entry.has_status or checksums.isdisjoint(map(_checksum_draft, (entry, migrate_media_type(entry)))):
            return entry
        # In format 7, the fuzzy flag meant that a reviewer had withdrawn the text, so such a draft stays unpublished.
        if entry.state == "draft" and not is_format_7_list:
            # No author is recorded, because someone may have corrected the text.
            return entry.with_notes(MODEL_WRITTEN)
        if entry.translated and drafts_look_approved:
            return record_model_written(entry)
        return entry

    return catalog.mapped(restore)


def _has_provenance_comments(catalog: Catalog) -> bool:
    """Return whether any entry still records its author. If so, a person deleted the others' provenance, not a tool."""
    return any(entry.has_note(WRITTEN_FOR) for entry in catalog.entries)


def _predates_fuzzy_drafts(catalog: Catalog, checksums: set[str]) -> bool:
    """Return whether a PO file has format 7 or earlier. A branch or a platform can return one after the upgrade."""
    if not predates_fuzzy_model_text(catalog):
        return False
    # A file in which listed drafts are fuzzy was upgraded, and has only kept its old header.
    return not any(entry.fuzzy and _checksum_draft(entry) in checksums for entry in catalog.entries)


def _checksum_draft(entry: PoEntry) -> str:
    return checksum_text(*entry.key, *entry.forms)
