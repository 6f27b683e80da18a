"""Notice when outdated translations lose their fuzzy flag in bulk, as in an export that has no such flags."""

from __future__ import annotations

from collections.abc import Sequence

from apiglot.i18n.checks.finding import Finding, create_finding
from apiglot.i18n.checks.registry import CHECKS
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.provenance import read_provenance
from apiglot.i18n.po.entries import AWAITS_REVIEW, OUTDATED, WRITTEN_FOR, Catalog, PoEntry

CHECK = "flags-lost"
_MANY = 3
"""A translator may well find that one or two changes of the English leave the translation right."""


def check_lost_flags(catalogs: Sequence[Catalog]) -> Finding | None:
    """Return a warning if many of one locale's outdated entries are no longer fuzzy, although nobody edited them."""
    archived = [entry for catalog in catalogs if catalog.domain == ARCHIVE for entry in catalog.entries]
    texts = {entry.forms for entry in archived}
    awaiting = {entry.forms for entry in archived if AWAITS_REVIEW in entry.flags}
    # Another message may rightly have the text that an outdated entry still has.
    awaiting -= {entry.forms for catalog in catalogs for entry in catalog.entries if entry.state == "outdated"}
    # A file that returns late has the texts below the English that they were written for.
    originals = {(entry.key, entry.forms) for entry in archived}
    unedited: list[tuple[Catalog, PoEntry]] = []
    for catalog in catalogs:
        entries = catalog.by_key.values()
        approved = (entry for entry in entries if entry.translated and (entry.key, entry.forms) not in originals)
        unedited += [(catalog, entry) for entry in approved if _is_unedited(entry, texts, awaiting)]
    if len(unedited) < _MANY:
        return None

    catalog, first = unedited[0]
    advice = CHECKS[CHECK].message.format(count=len(unedited))
    return create_finding(CHECK, catalog.where, advice, locale=catalog.locale, line=first.lineno, msgid=first.msgid)


def _is_unedited(entry: PoEntry, archived: set[tuple[str, ...]], awaiting: set[tuple[str, ...]]) -> bool:
    if not entry.has_note(OUTDATED):
        # The export may have dropped the comments too.
        return entry.forms in awaiting
    if entry.has_note(WRITTEN_FOR):
        return read_provenance(entry) is not None
    return entry.forms in archived
