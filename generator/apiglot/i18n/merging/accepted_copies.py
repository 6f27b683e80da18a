"""Remember which translations are copies of one another, so that a correction of one reaches the others.

`update --accept` copies the translation of "It is checked evry minute." to "It is checked every minute.". A translator
can then correct or withdraw either: the copy on this branch, or the original on another. The mistake must not stay in
use, nor return, under the other source text.

So the archive has a "link" for each copy: an entry without a text, whose msgid names both ends by their checksums.

>>> original = PoEntry(msgid="It is evry day.", msgstr="Es ist nie.")
>>> copy = PoEntry(msgid="It is every day.", msgstr="Es ist nie.")
>>> link = make_link(original, copy)
>>> correction = PoEntry(msgid="It is evry day.", msgstr="Es ist täglich.")
>>> AcceptedCopies([link, correction, copy]).find_corrections(copy) == [correction]
True

Links form a graph, and a correction concerns its whole connected component. They need no common ancestor, so they work
alike after a merge, a rebase, a squash or a cherry-pick. Each is an entry of its own, which git merges like any other.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.merging.prefilled import checksum_text
from apiglot.i18n.merging.provenance import mark_outdated
from apiglot.i18n.po.entries import ACCEPTED, DOUBTFUL, PoEntry

_LINK = re.compile(rf"{ACCEPTED} (\w{{8}}):(\w{{8}}) (\w{{8}}):(\w{{8}})")
"""Matches `apiglot-accepted 9c46bdc4:e6688e49 1b2a77f0:e6688e49`."""


class _End(NamedTuple):
    """One end of a link: a message, and the translation that it had."""

    msgctxt: str
    source_checksum: str
    text_checksum: str


def _identify(entry: PoEntry) -> _End:
    return _End(entry.msgctxt, checksum_text(entry.msgid), checksum_text(*entry.forms))


def is_link(entry: PoEntry) -> bool:
    """Return whether an entry of an archive is a link, and no translation."""
    return entry.msgid.startswith(ACCEPTED) and _LINK.fullmatch(entry.msgid) is not None


def make_link(original: PoEntry, copy: PoEntry) -> PoEntry:
    """Return the archive's record that two entries with one msgctxt have the same translation."""
    return _format_link(_identify(original), _identify(copy))


def _format_link(one: _End, other: _End) -> PoEntry:
    # Sorted, so that two branches write the same entry. With the msgctxt, a link follows a renamed page.
    ends = [f"{end.source_checksum}:{end.text_checksum}" for end in sorted((one, other))]
    return PoEntry(msgid=" ".join((ACCEPTED, *ends)), msgctxt=one.msgctxt)


def is_corrected(entry: PoEntry, published: PoEntry) -> bool:
    """Return whether someone has replaced or withdrawn the text that an entry had when it was `published`."""
    return _rejects(entry, _identify(published))


def _rejects(entry: PoEntry, end: _End) -> bool:
    if entry.is_withdrawn:
        return True
    if not entry.has_text:
        return False  # Tools empty entries too.
    if checksum_text(*entry.forms) != end.text_checksum:
        return True
    if entry.state == "outdated":
        return entry.has_note(DOUBTFUL)  # Otherwise it is a copy that nobody has accepted yet.
    return not entry.is_published


def take_back(copy: PoEntry, correction: PoEntry) -> PoEntry:
    """Return an accepted copy with the doubt about its text, or else with the correction as its outdated text."""
    if correction.is_withdrawn:
        return copy.as_fuzzy().with_notes(*correction.objection_lines)
    outdated = mark_outdated(correction)
    corrected = replace(copy, msgstr=outdated.msgstr, plurals=outdated.plurals, previous=outdated.previous)
    return replace(corrected, notes=outdated.notes).as_fuzzy().with_remarks(*copy.remarks)


class AcceptedCopies:
    """The links of one locale, and the entries at their ends."""

    def __init__(self, entries: Iterable[PoEntry]) -> None:
        """Read the live and the archived `entries` of a locale."""
        entries = tuple(entries)
        self._neighbours: dict[_End, set[_End]] = {}
        for entry in filter(is_link, entries):
            checksums = _LINK.findall(entry.msgid)[0]
            self._connect(_End(entry.msgctxt, *checksums[:2]), _End(entry.msgctxt, *checksums[2:]))

        # After a merge, a message can have both a live and an archived entry.
        self._entries_by_message: defaultdict[tuple[str, str], list[PoEntry]] = defaultdict(list)
        if self._neighbours:
            for entry in entries:
                self._entries_by_message[entry.msgctxt, checksum_text(entry.msgid)].append(entry)

    def __bool__(self) -> bool:
        return bool(self._neighbours)

    def is_linked(self, entry: PoEntry) -> bool:
        """Return whether an entry has the text that `--accept` copied to it or from it."""
        return bool(self._neighbours) and _identify(entry) in self._neighbours

    def find_corrections(self, entry: PoEntry) -> list[PoEntry]:
        """Return the entries in which someone has corrected or withdrawn a copy of an entry's text."""
        if not self.is_linked(entry):
            return []
        corrections = []
        for end in sorted(self._collect_component(_identify(entry))):
            records = self._entries_by_message.get((end.msgctxt, end.source_checksum), ())
            corrections += [record for record in records if record is not entry and _rejects(record, end)]
        return corrections

    def link(self, original: PoEntry, copy: PoEntry) -> None:
        """Record that `copy` has the translation of `original`."""
        self._connect(_identify(original), _identify(copy))

    def unlink(self, entry: PoEntry) -> None:
        """Forget that an entry is a copy, so that its translator can approve the text again. The rest stay linked."""
        end = _identify(entry)
        neighbours = sorted(self._neighbours.pop(end, ()))
        for neighbour in neighbours:
            self._neighbours[neighbour].remove(end)
            self._connect(neighbours[0], neighbour)

    def list_links(self) -> list[PoEntry]:
        """Return the entries that record the links in an archive."""
        links = []
        for end, neighbours in self._neighbours.items():
            links += [_format_link(end, neighbour) for neighbour in neighbours if end < neighbour]
        return links

    def _connect(self, one: _End, other: _End) -> None:
        if one != other:
            self._neighbours.setdefault(one, set()).add(other)
            self._neighbours.setdefault(other, set()).add(one)

    def _collect_component(self, start: _End) -> set[_End]:
        component, pending = {start}, [start]
        while pending:
            unseen = self._neighbours[pending.pop()] - component
            component |= unseen
            pending += unseen
        return component
