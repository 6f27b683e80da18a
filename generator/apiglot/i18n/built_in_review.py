"""Show built-in translations in a project's PO files, so that translators can correct and approve them.

A copy is a fuzzy entry whose note has a checksum of its text. Until someone edits or approves it, the copy is nobody's
work: it follows the built-in translation, and pages go on showing that.
"""

from __future__ import annotations

import hashlib
from collections.abc import Container, Mapping

from msgspec.structs import replace

from apiglot.i18n.entries import BUILT_IN_COPY, Catalog, Entry, MessageKey
from apiglot.i18n.texts import ARCHIVE

_BUILT_IN_COMMENT = "Has a built-in translation. Fill this in only to override it."
_SHARED_COMMENT = "Has a translation in a shared catalog. Fill this in only to override it."
_ALTERNATIVE_COMMENT = "Built-in translation (model-written): "


def _format_note(msgstr: str) -> str:
    checksum = hashlib.sha256(msgstr.encode(errors="surrogatepass")).hexdigest()[:8]
    return f"{BUILT_IN_COPY}{checksum}, model-written. Correct it if needed, then mark it as reviewed."


def is_unedited_copy(entry: Entry) -> bool:
    """Return whether an entry is a copy of a built-in translation that nobody has edited or approved."""
    return entry.fuzzy and entry.has_note(BUILT_IN_COPY) and entry.has_note(_format_note(entry.msgstr))


def has_own_text(entry: Entry) -> bool:
    """Return whether an entry has a text that must not be overwritten."""
    return entry.has_text and not is_unedited_copy(entry)


def clear_copy(entry: Entry) -> Entry:
    """Return an unedited copy as an empty entry, with the translators' comments. Other entries are unchanged."""
    return replace(entry.as_reviewed(), msgstr="") if is_unedited_copy(entry) else entry


def copy_built_in(
    catalog: Catalog,
    built_in: Mapping[MessageKey, str],
    selected: Container[MessageKey],
    shared: Container[MessageKey] = (),
) -> Catalog:
    """Copy built-in translations into the selected empty entries, and bring earlier unedited copies up to date.

    The `shared` messages get no copy and lose an unedited one: approving it would hide the shared translation.
    """

    def copy(entry: Entry) -> Entry:
        if entry.key in shared:
            return clear_copy(entry)
        is_wanted = is_unedited_copy(entry) or (entry.key in selected and not entry.has_text)
        if not is_wanted or entry.key not in built_in:
            return entry
        msgstr = built_in[entry.key]
        return replace(entry.as_reviewed(), msgstr=msgstr).as_fuzzy().with_notes(_format_note(msgstr))

    return catalog if catalog.domain == ARCHIVE else catalog.mapped(copy)


def annotate_inherited(catalog: Catalog, built_in: Mapping[MessageKey, str], shared: Container[MessageKey]) -> Catalog:
    """Tell translators which entries they can skip, and show the built-in text beside a fuzzy one of their own."""

    def annotate(entry: Entry) -> Entry:
        if entry.key in shared:
            comment = _SHARED_COMMENT
        elif entry.key not in built_in or is_unedited_copy(entry):
            return entry
        elif entry.fuzzy:
            comment = _ALTERNATIVE_COMMENT + built_in[entry.key]
        else:
            comment = _BUILT_IN_COMMENT
        return replace(entry, comment=f"{entry.comment}\n{comment}")

    return catalog if catalog.domain == ARCHIVE else catalog.mapped(annotate)
