"""Notice when outdated translations lose their fuzzy flag in bulk, as in an export that has no such flags."""

from __future__ import annotations

from collections.abc import Sequence

from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.i18n.checks.registry import CHECKS
from apiglot.i18n.entries import OUTDATED, WRITTEN_FOR, Catalog, Entry
from apiglot.i18n.provenance import read_provenance
from apiglot.i18n.texts import ARCHIVE

CHECK = "flags-lost"
_MANY = 3
"""A translator may well find that one or two changes of the English leave the translation right."""


def check_lost_flags(catalogs: Sequence[Catalog]) -> Finding | None:
    """Return a warning if many of one locale's outdated entries are no longer fuzzy, although nobody edited them."""
    archived = {entry.forms for catalog in catalogs if catalog.domain == ARCHIVE for entry in catalog.entries}
    unedited: list[tuple[Catalog, Entry]] = []
    for catalog in catalogs:
        approved = (entry for entry in catalog.by_key.values() if entry.translated and entry.has_note(OUTDATED))
        unedited += [(catalog, entry) for entry in approved if _is_unedited(entry, archived)]
    if len(unedited) < _MANY:
        return None

    catalog, first = unedited[0]
    advice = CHECKS[CHECK].message.format(count=len(unedited))
    return create_finding(CHECK, catalog.where, advice, locale=catalog.locale, line=first.lineno, msgid=first.msgid)


def _is_unedited(entry: Entry, archived: set[tuple[str, ...]]) -> bool:
    if entry.has_note(WRITTEN_FOR):
        return read_provenance(entry) is not None
    return entry.forms in archived
