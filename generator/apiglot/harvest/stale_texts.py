"""Doubt a page's text if an earlier harvest read it for other English.

`--source-pages` names one release for all pages, but a team can overlook a paragraph. If "opens at dawn" has become
"opens at noon" and the page still has the same text, that text translates the old English.
"""

from collections.abc import Collection, Iterable, Sequence

from msgspec.structs import replace

from apiglot.harvest.matching import fingerprint
from apiglot.harvest.readings import Reading, sign_source
from apiglot.harvest.results import STALE, Candidate, Outcome, PageReport
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.predecessors import drop_version
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.text.openings import list_without_opening


class StaleTexts:
    """Finds the stale texts of one locale.

    Args:
        catalogs: The locale's catalogs, with its archive.
        earlier: The record of earlier harvests.
        unchanged_pages: The pages that an earlier harvest read with the same content.

    Attributes:
        readings: What `add_doubts` has read, to be added to that record.
    """

    def __init__(
        self, catalogs: Iterable[Catalog], earlier: Iterable[Reading], unchanged_pages: Collection[str]
    ) -> None:
        self.readings: set[Reading] = set()
        self._unchanged_pages = unchanged_pages
        self._entries: dict[MessageKey, PoEntry] = {}
        for catalog in sorted(catalogs, key=lambda catalog: catalog.domain != ARCHIVE):
            self._entries |= catalog.by_key
        self._sources: dict[str, set[str]] = {}
        for text, source in earlier:
            self._sources.setdefault(text, set()).add(source)

    def add_doubts(self, pages: Sequence[PageReport], edited_pages: Collection[str]) -> tuple[PageReport, ...]:
        """Return the reports with a doubt on each stale text. A person typed `edited_pages` for today's English."""
        reports = []
        for page in pages:
            is_edited = page.page in edited_pages
            reports.append(page if is_edited else replace(page, texts=tuple(map(self._add_doubt, page.texts))))
        return tuple(reports)

    def _add_doubt(self, outcome: Outcome) -> Outcome:
        candidates = []
        for candidate in outcome.found:
            is_stale = candidate.verified and self._read(candidate)
            candidates.append(replace(candidate, doubt=STALE) if is_stale else candidate)
        if tuple(candidates) == outcome.found:
            return outcome
        return replace(outcome, found=tuple(candidates), state="doubtful", why=outcome.why or STALE)

    def _read(self, candidate: Candidate) -> bool:
        """Return whether a verified text is stale. One that is read for the first time is added to `readings`."""
        _, msgid = candidate.key
        entry = self._entries.get(candidate.key, PoEntry(msgid=msgid))
        reading = _sign(candidate, msgid)
        if sources := self._sources.get(reading.place):
            wordings = (msgid, *list_without_opening(msgid, candidate.spot.path.field_name))
            is_approved = entry.translated and entry.msgstr == candidate.msgstr
            return not is_approved and sources.isdisjoint(_sign(candidate, wording).digest for wording in wordings)
        is_stale = entry.state == "outdated" and self._predates(candidate, entry)
        self.readings.add(_sign(candidate, entry.previous) if is_stale else reading)
        return is_stale

    def _predates(self, candidate: Candidate, outdated: PoEntry) -> bool:
        """Return whether the catalogs show that an unrecorded text was read before its entry became outdated.

        Up to 0.22.0, no text was recorded. A harvest since the entry became outdated has quoted it in that entry.
        """
        if fingerprint(candidate.msgstr) == fingerprint(outdated.msgstr):
            return True
        original = self._entries.get((outdated.msgctxt, outdated.previous))
        if original and _has_text(original, candidate.msgstr):
            return True
        # A translator's correction has overwritten the page's text.
        return candidate.page in self._unchanged_pages and not _has_text(outdated, candidate.msgstr)


def _has_text(entry: PoEntry, text: str) -> bool:
    """Return whether an entry has a text as its translation, or quotes it."""
    return entry.with_alternatives(text) == entry


def _sign(candidate: Candidate, english: str) -> Reading:
    return sign_source(drop_version(candidate.spot.place), fingerprint(candidate.msgstr), fingerprint(english))
