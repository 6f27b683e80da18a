"""Convert the comments and references of the entries of formats 8 and earlier."""

import re

from apiglot.i18n.po import entries

GUARD_MARK = re.compile(r"added-later|beside-removed|(?:lines|gap)-[1-3]")
"""A reference that recorded where an entry needed continuation lines."""

# The start of each line. The second of two wordings was for projects whose source language is not English.
_WORDINGS = {
    "Unreviewed draft, model-written. To approve it, clear Needs Work (fuzzy).": entries.MODEL_WRITTEN,
    "Unreviewed draft": entries.DRAFT,
    "Copy of built-in translation ": entries.BUILT_IN_COPY,
    "Draft from known sentences ": entries.SENTENCE_DRAFT,
    "Outdated: this was translated from a different English text.": entries.OUTDATED,
    "Outdated: this was translated from a different source text.": entries.OUTDATED,
    "Outdated? This may be a translation of a different English text.": entries.MAYBE_OUTDATED,
    "Outdated? This may be a translation of a different source text.": entries.MAYBE_OUTDATED,
    "Doubtful: some sentences are still in English.": entries.INCOMPLETE,
    "Doubtful: some sentences are not translated yet.": entries.INCOMPLETE,
    "Not translated yet: replace the text, and remove the fuzzy flag.": entries.FILLER,
    "Written for source ": entries.WRITTEN_FOR,
}
_START = re.compile(f"^(?:{'|'.join(map(re.escape, _WORDINGS))})", re.MULTILINE)
_REQUEST = re.compile(r"^(Origin: .* \w{8}\b.*\.) (?:Review it|Check the fit)\.$", re.MULTILINE)
"""Captures all but the last sentence of `Origin: known sentences 9c46bdc4. Check the fit.`"""
_PROPOSAL = re.compile(rf"^({entries.PROPOSED_FROM}.*); review it before use\.$", re.MULTILINE)
"""Matches `Proposed from pod.md; review it before use.`"""


def migrate_notes(notes: str) -> str:
    """Return a translator's comment with today's status lines. A merge can put earlier ones below any header."""
    notes = _START.sub(lambda start: _WORDINGS[start[0]], notes)
    # Every entry comes here, and these two patterns are slow to fail.
    if "Review it." in notes or "Check the fit." in notes:
        notes = _REQUEST.sub(r"\1", notes)
    if "before use." in notes:
        notes = _PROPOSAL.sub(r"\1 as a draft.", notes)
    return notes
