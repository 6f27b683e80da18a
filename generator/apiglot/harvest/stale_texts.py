"""Doubt a page's text if an earlier harvest read it for other English.

`--source-pages` names one release for all pages, but a team can overlook a paragraph. If "opens at dawn" has become
"opens at noon" and the page still has the same text, that text translates the old English.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence

from msgspec.structs import replace

from apiglot.harvest.dividing import reduce_text
from apiglot.harvest.matching import fingerprint
from apiglot.harvest.readings import Reading, sign_source
from apiglot.harvest.results import Candidate, Outcome, PageReport
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.predecessors import drop_version
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.text.openings import list_without_opening

_STALE = "the page had this text before the English changed"


class StaleTexts:
    """Finds the stale texts of one locale.

    Args:
        catalogs: The locale's catalogs, with its archive.
        earlier: The record of earlier harvests.
        edited_pages: The generated documents. A person typed their texts for today's English.
    """

    def __init__(self, catalogs: Iterable[Catalog], earlier: Iterable[Reading], edited_pages: Collection[str]) -> None:
        self._edited_pages = edited_pages
        self._entries: dict[MessageKey, PoEntry] = {}
        for catalog in sorted(catalogs, key=lambda catalog: catalog.domain != ARCHIVE):
            self._entries |= catalog.by_key
        self._sources: dict[str, set[str]] = {}
        for text, source in earlier:
            self._sources.setdefault(text, set()).add(source)

    def add_doubts(self, pages: Sequence[PageReport]) -> tuple[PageReport, ...]:
        """Return the reports with a doubt on each stale text."""
        return tuple(
            page if page.page in self._edited_pages else replace(page, texts=tuple(map(self._doubt, page.texts)))
            for page in pages
        )

    def iter_readings(self, pages: Iterable[PageReport]) -> Iterator[Reading]:
        """Yield the record of each text whose English is known, and that no harvest has read yet."""
        for page in pages:
            for candidate in (candidate for outcome in page.texts for candidate in outcome.found):
                english = candidate.key[1] if candidate.verified else candidate.previous
                reading = _sign(candidate, english)
                if english and reading.place not in self._sources and candidate.doubt != _STALE:
                    yield reading

    def _doubt(self, outcome: Outcome) -> Outcome:
        found = tuple(replace(each, doubt=_STALE) if self._is_stale(each) else each for each in outcome.found)
        if found == outcome.found:
            return outcome
        return replace(outcome, found=found, state="doubtful", why=outcome.why or _STALE)

    def _is_stale(self, candidate: Candidate) -> bool:
        context, msgid = candidate.key
        entry = self._entries.get(candidate.key)
        if not candidate.verified or (entry and entry.translated):
            return False
        wordings = (msgid, *list_without_opening(msgid, candidate.spot.path.field))
        readings = [_sign(candidate, wording) for wording in wordings]
        if sources := self._sources.get(readings[0].place):
            return sources.isdisjoint(reading.digest for reading in readings)
        if entry is None or entry.state != "outdated":
            return False
        # Up to 0.22.0, only the catalogs recorded a text: in the entry of the earlier English, or in its comment.
        original = self._entries.get((context, entry.previous), PoEntry(msgid=""))
        is_quoted = original.with_alternatives(candidate.msgstr) == original
        return is_quoted or reduce_text(candidate.msgstr) == reduce_text(entry.msgstr)


def _sign(candidate: Candidate, english: str) -> Reading:
    return sign_source(drop_version(candidate.spot.place), reduce_text(candidate.msgstr), fingerprint(english))
