"""Correct the media type in the translations of the built-in `fieldManager`, and keep their review state.

model/views/corrections.py corrects the English wherever a project has it, so the old msgid is never in use. It
identifies the entry in every format, also in a stale file, in one side of a merge and in a shared catalog.
"""

from msgspec.structs import replace

from apiglot.i18n.merging.prefilled import checksum_text
from apiglot.i18n.po.entries import PoEntry
from apiglot.model.views.corrections import FALSE_MEDIA_TYPE, complete_media_type, correct_paragraph


def migrate_media_type(entry: PoEntry) -> PoEntry:
    """Return the entry of the released paragraph under the corrected one, and any other entry unchanged."""
    if FALSE_MEDIA_TYPE not in entry.msgid:
        return entry
    msgid = correct_paragraph(entry.msgid)
    if msgid == entry.msgid:
        return entry
    msgstr = complete_media_type(entry.msgstr)
    # Status lines have the checksums of both texts. With the old ones, a draft would look edited or misplaced.
    notes = entry.notes
    for old, new in ((entry.msgid, msgid), (entry.msgstr, msgstr)):
        notes = notes.replace(checksum_text(old), checksum_text(new))
    return replace(entry, msgid=msgid, msgstr=msgstr, notes=notes, previous=correct_paragraph(entry.previous))
