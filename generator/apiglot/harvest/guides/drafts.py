"""Store the texts of translated files as drafts, and approve those that a checksum and the checks vouch for."""

from collections.abc import Container, Mapping, Sequence

from apiglot.harvest.results import UNKNOWN_SOURCE, Candidate
from apiglot.harvest.storing import store_candidates
from apiglot.i18n.checks.context import CheckContext
from apiglot.i18n.merging.proposals import proposal_origin
from apiglot.i18n.merging.provenance import read_provenance, record_text
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.review.drafts import SkippedDraft, accept_drafts

Candidates = Mapping[MessageKey, Sequence[Candidate]]
"""The translations of each message, the best one first."""


def store_drafts(catalog: Catalog, candidates: Candidates, files: Container[str]) -> Catalog:
    """Fill the empty entries, and update the drafts that an earlier harvest took from the same `files`."""

    def store(entry: PoEntry) -> PoEntry:
        found = candidates.get(entry.key, ())
        if entry.obsolete or not found:
            return entry
        if _is_superseded(entry, found[0], files):
            entry = entry.without_text().without_alternatives(found[0].msgstr)
        stored = store_candidates(entry, found)
        # The checksum of the text tells the next harvest whether someone has edited the draft.
        if stored.state == "unverified" and stored.msgstr != entry.msgstr:
            return record_text(stored, source_text="", author="person")
        return stored

    return catalog.mapped(store)


def _is_superseded(entry: PoEntry, best: Candidate, files: Container[str]) -> bool:
    """Return whether an entry is an untouched draft of an earlier harvest, for which the files now have a better text.

    That is so after joined paragraphs were split again, but not if the checksum of the file has become unknown.
    """
    is_untouched = entry.fuzzy and read_provenance(entry) is not None and not entry.is_withdrawn
    if not (is_untouched and proposal_origin(entry) in files):
        return False
    is_reworded = entry.msgstr != best.msgstr
    if best.verified and best.is_usable:
        return is_reworded or entry.state != "draft"
    return is_reworded and not entry.previous


def approve_drafts(
    catalog: Catalog, candidates: Candidates, files: Container[str], context: CheckContext
) -> tuple[Catalog, tuple[SkippedDraft, ...]]:
    """Approve the drafts from the files, as `update --accept` would. Also return those that still need a review."""
    selected, held = set(), {}
    for key, found in candidates.items():
        entry = catalog.by_key[key]
        # A draft that someone has edited in the PO file is no longer what the checksum vouches for.
        candidate = next((candidate for candidate in found if candidate.msgstr == entry.msgstr), None)
        if candidate and proposal_origin(entry) in files:
            selected.add(key)
            if not (candidate.verified and candidate.is_usable):
                held[context.locale, key] = candidate.problem or UNKNOWN_SOURCE

    contexts = {context.locale: context}
    (approved,), skipped = accept_drafts([catalog], lambda _, entry: entry.key in selected, contexts, held=held)
    return approved, skipped
