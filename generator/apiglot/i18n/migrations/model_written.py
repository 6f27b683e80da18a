"""Give the fuzzy flag to the model-written entries of format 7, whose review state was only in a comment."""

import re

from msgspec.structs import replace

from apiglot.i18n.merging.provenance import read_provenance, record_model_written
from apiglot.i18n.po.entries import MODEL_WRITTEN, WRITTEN_FOR, PoEntry

_PROVENANCE = re.compile(rf"^({WRITTEN_FOR}\w{{8}}; text \w{{8}}), model-written\.[ \t]*$", re.MULTILINE)
"""Matches `Written for English 9c46bdc4; text e6688e49, model-written.`"""


def migrate_model_written(entry: PoEntry) -> PoEntry:
    """Return an entry in the terms of format 8. No later format has this line, so the header does not matter.

    A corrected text stays approved, and one that a reviewer flagged stays an unpublished draft.
    """
    if ", model-written." not in entry.notes or not _PROVENANCE.search(entry.notes):
        return entry
    entry = replace(entry, notes=_PROVENANCE.sub(r"\1, by a model.", entry.notes))
    if entry.translated and read_provenance(entry) == (entry.msgid, "model"):
        return record_model_written(entry)
    return entry.with_notes(MODEL_WRITTEN) if entry.state == "outdated" else entry
