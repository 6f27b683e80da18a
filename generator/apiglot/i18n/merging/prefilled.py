"""Tell the text that Apiglot put into an entry from a translator's work.

Apiglot prefills copies of built-in translations and drafts from known sentences. Each is a fuzzy entry whose note has a
checksum of its text. Until someone edits or approves it, it is nobody's work: it is replaced, not archived.
"""

import hashlib

from apiglot.i18n.po.entries import BUILT_IN_COPY, INCOMPLETE, OUTDATED, SENTENCE_DRAFT, PoEntry


def checksum_text(*forms: str) -> str:
    """Return the checksum that follows the prefix of a note, for a text or for all its plural forms."""
    return hashlib.sha256("\0".join(forms).encode(errors="surrogatepass")).hexdigest()[:8]


def is_unedited_copy(entry: PoEntry) -> bool:
    """Return whether an entry is a copy of a built-in translation that nobody has edited or approved."""
    return _is_unedited(entry, BUILT_IN_COPY)


def is_unedited_sentence_draft(entry: PoEntry) -> bool:
    """Return whether an entry is a draft from known sentences that nobody has edited or approved."""
    return _is_unedited(entry, SENTENCE_DRAFT)


def _is_unedited(entry: PoEntry, prefix: str) -> bool:
    return entry.fuzzy and entry.has_note(prefix) and entry.has_note(prefix + checksum_text(*entry.forms))


def is_prefilled(entry: PoEntry) -> bool:
    """Return whether an entry has only the text that Apiglot put there."""
    return is_unedited_copy(entry) or is_unedited_sentence_draft(entry)


def has_own_text(entry: PoEntry) -> bool:
    """Return whether an entry has a text that must not be overwritten."""
    return entry.has_text and not is_prefilled(entry)


def clear_prefilled(entry: PoEntry) -> PoEntry:
    """Return an entry without the text that Apiglot put there. The translators' comments and texts stay."""
    if not is_prefilled(entry):
        return entry
    # Beside these lines, `without_text` would take a reviewer's doubt for one of Apiglot's, and delete it.
    return entry.without_notes(BUILT_IN_COPY, SENTENCE_DRAFT, INCOMPLETE, OUTDATED).without_text()
