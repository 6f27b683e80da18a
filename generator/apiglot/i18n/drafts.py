"""Decide which drafts may be published or accepted in bulk."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import partial

from apiglot.i18n.checks.finding import Context, Finding
from apiglot.i18n.checks.locale import check_translation
from apiglot.i18n.entries import Catalog, Entry, MessageKey
from apiglot.i18n.proposals import proposal_origin
from apiglot.i18n.texts import ARCHIVE
from apiglot.record import Record

_REASONS = {
    "outdated": "translated from a different English text; review each in a PO editor",
    "doubtful": "marked as doubtful in a comment; review each in a PO editor",
    "unverified": "the English original is unknown; harvest with --source-pages, or add --unverified to accept anyway",
    "untranslated": "a plural form is empty; complete it in a PO editor",
}


class Skipped(Record, frozen=True, kw_only=True):
    """A fuzzy entry that was selected, but not accepted."""

    locale: str
    file: str
    msgid: str
    reason: str


def find_errors(entry: Entry, context: Context) -> list[Finding]:
    """Return the errors that `check` would report if an entry were accepted."""
    return [finding for finding in check_translation(entry.as_reviewed(), context) if finding.severity == "error"]


def publishable_drafts(catalogs: Iterable[Catalog], context: Context) -> Iterator[MessageKey]:
    """Yield the keys of the drafts that have no errors."""
    for catalog in catalogs:
        for key, entry in catalog.by_key.items():
            if catalog.domain != ARCHIVE and entry.state == "draft" and not find_errors(entry, context):
                yield key


def selector_names(catalog: Catalog, entry: Entry) -> tuple[str, ...]:
    """Return the names that select an entry: its locale, domain and file, and the page that it was harvested from."""
    origin = proposal_origin(entry)
    return catalog.locale, catalog.domain, catalog.where, origin, origin.rpartition("/")[2]


def accept_drafts(
    catalogs: Iterable[Catalog], patterns: Sequence[str], contexts: Mapping[str, Context], *, unverified: bool = False
) -> tuple[tuple[Catalog, ...], tuple[Skipped, ...]]:
    """Mark the selected drafts as reviewed.

    Args:
        catalogs: The PO files.
        patterns: Wildcard patterns, matched against `selector_names`.
        contexts: The context of the checks, by locale.
        unverified: Also accept proposals whose English original is unknown.

    Returns:
        The new catalogs, and the selected fuzzy entries that were skipped.
    """
    skipped = []
    acceptable = {"draft", "unverified"} if unverified else {"draft"}

    def accept(catalog: Catalog, entry: Entry) -> Entry:
        names = selector_names(catalog, entry) if entry.fuzzy and catalog.domain != ARCHIVE else ()
        if not any(fnmatchcase(name, pattern) for name in names for pattern in patterns):
            return entry
        if entry.state not in acceptable:
            reason = _REASONS[entry.state]
        elif errors := find_errors(entry, contexts[catalog.locale]):
            reason = f"failed the check {errors[0].check}; see `apiglot check --only catalogs`"
        else:
            return entry.as_reviewed()
        skipped.append(Skipped(locale=catalog.locale, file=catalog.where, msgid=entry.msgid, reason=reason))
        return entry

    accepted = tuple(catalog.mapped(partial(accept, catalog)) for catalog in catalogs)
    return accepted, tuple(skipped)
