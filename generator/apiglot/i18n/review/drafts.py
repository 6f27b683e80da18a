"""Decide which drafts may be published or accepted in bulk."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import partial
from types import MappingProxyType
from typing import TYPE_CHECKING

from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.registry import CONTENT_CHECKS
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.proposals import note_hold, proposal_origin
from apiglot.i18n.merging.provenance import is_unedited_machine_draft, record_model_written
from apiglot.i18n.po.entries import DOUBTFUL, MODEL_WRITTEN, Catalog, MessageKey, PoEntry
from apiglot.record import Record

if TYPE_CHECKING:
    from apiglot.i18n.checks.length import LengthLimits

_REASONS = {
    "outdated": "translated from a different source text; review each in a PO editor",
    "doubtful": "the content may differ from the source text; review each, or add --doubtful to accept anyway",
    "incomplete": "some sentences are not translated; translate them in a PO editor",
    "unverified": "the source text is unknown; harvest with --source-pages, or add --unverified to accept anyway",
    "untranslated": "a plural form is empty; complete it in a PO editor",
}

HeldDrafts = Mapping[tuple[str, MessageKey], str]
"""The reason not to accept a draft, by locale and message."""
Originals = Mapping[tuple[str, MessageKey], PoEntry]
"""The published entry that an outdated one was copied from, by locale and message."""


class SkippedDraft(Record, frozen=True, kw_only=True):
    """A fuzzy entry that was selected, but not accepted."""

    locale: str
    file: str
    msgid: str
    msgctxt: str = ""
    reason: str
    detail: str = ""
    """The finding or the doubt about this entry, if that is the reason."""

    @property
    def key(self) -> MessageKey:
        """The identity of the message."""
        return (self.msgctxt, self.msgid)


def find_errors(entry: PoEntry, context: CheckContext) -> list[Finding]:
    """Return the findings that would keep an entry off the pages if it were accepted."""
    from apiglot.i18n.checks.locale import check_translation  # noqa: PLC0415 - `sync` runs no checks

    return [finding for finding in check_translation(entry.as_reviewed(), context) if finding.withholds]


def publishable_drafts(catalogs: Iterable[Catalog], context: CheckContext) -> Iterator[MessageKey]:
    """Yield the keys of the drafts that have no errors."""
    for catalog in catalogs:
        for key, entry in catalog.by_key.items():
            is_hidden = catalog.domain != ARCHIVE and entry.state == "draft" and not entry.is_published
            if is_hidden and not find_errors(entry, context):
                yield key


def is_held_back(entry: PoEntry, context: CheckContext) -> bool:
    """Return whether a doubt, or a check of a harvested draft, would keep an entry from being accepted."""
    from apiglot.i18n.checks.length import LengthLimits  # noqa: PLC0415 - `sync` runs no checks

    if entry.state == "draft" and proposal_origin(entry):
        return any(_find_objection(entry, context, LengthLimits(), allow_doubts=False))
    return entry.state == "doubtful"


def selector_names(catalog: Catalog, entry: PoEntry) -> tuple[str, ...]:
    """Return the names that select an entry: its locale, domain and file, and the page that it was harvested from."""
    origin = proposal_origin(entry)
    _, _, origin_file_name = origin.rpartition("/")
    return catalog.locale, catalog.domain, catalog.where, origin, origin_file_name


def accept_drafts(  # noqa: PLR0913 - each keyword widens or narrows the selection
    catalogs: Iterable[Catalog],
    is_selected: Callable[[Catalog, PoEntry], bool],
    contexts: Mapping[str, CheckContext],
    *,
    unverified: bool = False,
    doubtful: bool = False,
    held: HeldDrafts = MappingProxyType({}),
    still_valid: Originals = MappingProxyType({}),
) -> tuple[tuple[Catalog, ...], tuple[SkippedDraft, ...]]:
    """Mark the selected drafts as reviewed. A draft with an error is never accepted.

    Args:
        catalogs: The PO files.
        is_selected: Whether to accept a fuzzy entry.
        contexts: The context of the checks, by locale.
        unverified: Also accept proposals whose source text is unknown.
        doubtful: Also accept drafts that are marked as doubtful or have a warning about their content.
        held: The drafts to skip whatever their content.
        still_valid: The outdated translations to publish again. Model-written ones stay so.

    Returns:
        The new catalogs, and the selected fuzzy entries that were skipped.
    """
    from apiglot.i18n.checks.locale import learn_length_limits  # noqa: PLC0415 - `sync` runs no checks

    catalogs = tuple(catalogs)
    skipped: list[SkippedDraft] = []
    acceptable_states = {"draft", "unverified"} if unverified else {"draft"}
    limits = {}
    for code in contexts:
        limits[code] = learn_length_limits(catalog for catalog in catalogs if catalog.locale == code)

    def accept(catalog: Catalog, entry: PoEntry) -> PoEntry:
        if not entry.fuzzy or catalog.domain == ARCHIVE or not is_selected(catalog, entry):
            return entry
        locale = catalog.locale
        # "Doubtful" can hide "unverified". Find the state beneath it; `_find_objection` handles the doubts.
        state = entry.without_notes(DOUBTFUL).state if entry.state == "doubtful" else entry.state
        is_still_valid = (locale, entry.key) in still_valid
        if is_still_valid and (locale, entry.key) in held:
            reason, detail = held[locale, entry.key], ""  # An objection would advise --doubtful, which does not help.
        elif is_still_valid:
            # Whoever published the original had ended its doubts, even if the comments stayed.
            ended = still_valid[locale, entry.key].doubts
            standing = [DOUBTFUL + doubt for doubt in entry.doubts if doubt not in ended]
            restored = entry.without_notes(DOUBTFUL).with_notes(*standing)
            reason, detail = _find_objection(restored, contexts[locale], limits[locale], allow_doubts=doubtful)
        elif state in acceptable_states:
            reason, detail = _find_objection(entry, contexts[locale], limits[locale], allow_doubts=doubtful)
        else:
            reason, detail = _REASONS[state], ""
        reason = reason or held.get((locale, entry.key), "")
        is_accepted = not reason
        if is_accepted:
            return _publish_again(entry) if is_still_valid else entry.as_reviewed()
        context, msgid = entry.key
        skipped.append(
            SkippedDraft(locale=locale, file=catalog.where, msgid=msgid, msgctxt=context, reason=reason, detail=detail)
        )
        # A doubtful entry has its reason already.
        lacks_reason = detail and entry.state == "draft" and proposal_origin(entry)
        return note_hold(entry, detail) if lacks_reason else entry

    accepted = tuple(catalog.mapped(partial(accept, catalog)) for catalog in catalogs)
    return accepted, tuple(skipped)


def _publish_again(outdated: PoEntry) -> PoEntry:
    """Return an outdated entry in the review state that it had before its source text was corrected."""
    if not outdated.has_note(MODEL_WRITTEN):
        return outdated.as_reviewed()
    return record_model_written(outdated, "model" if is_unedited_machine_draft(outdated) else "person")


def _find_objection(
    entry: PoEntry, context: CheckContext, limits: LengthLimits, *, allow_doubts: bool
) -> tuple[str, str]:
    """Return the reason and the detail of a `SkippedDraft` for a draft, or two empty strings."""
    from apiglot.i18n.checks.locale import check_translation  # noqa: PLC0415 - `sync` runs no checks

    findings = check_translation(entry.as_reviewed(), context, limits)
    for finding in findings:
        if finding.withholds:
            return f"failed the check {finding.check}; see `apiglot check --only catalogs`", finding.advice

    doubts = [f"{finding.name}: {finding.advice}" for finding in findings if finding.check in CONTENT_CHECKS]
    doubts += entry.doubts
    if doubts and not allow_doubts:
        return _REASONS["doubtful"], doubts[0]
    return "", ""
