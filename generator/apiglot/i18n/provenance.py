"""Record whether the text of a fuzzy entry is still the one that a model wrote."""

from __future__ import annotations

from apiglot.i18n.entries import DRAFT, Entry
from apiglot.i18n.supplied import checksum_text

_MACHINE_TEXT = f"{DRAFT}; checksum "


def record_machine_draft(entry: Entry) -> Entry:
    """Return an entry that records its text as a model's translation of its msgid."""
    return entry.without_notes(_MACHINE_TEXT).with_notes(_MACHINE_TEXT + checksum_text(*entry.forms))


def is_unedited_machine_draft(entry: Entry) -> bool:
    """Return whether a model wrote an entry's text, and nobody has edited or approved it since."""
    return entry.fuzzy and entry.has_note(_MACHINE_TEXT + checksum_text(*entry.forms))
