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

Once a copy is taken back, its links lead only away from it. Its translator can then approve the text again, while a
further copy that another branch has made of it still finds the correction.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.i18n.merging.prefilled import checksum_text
from apiglot.i18n.merging.provenance import mark_outdated, read_provenance
from apiglot.i18n.po.entries import ACCEPTED, DOUBTFUL, PoEntry

_BOTH_WAYS, _ONE_WAY = "=", ">"
_LINK = re.compile(rf"{ACCEPTED} (\w{{8}}):(\w{{8}}) ([=>]) (\w{{8}}):(\w{{8}})")
"""Matches `apiglot-accepted 1b2a77f0:e6688e49 = 9c46bdc4:e6688e49`."""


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
    # Sorted, so that two branches write the same entry.
    one, other = sorted((_identify(original), _identify(copy)))
    return _format_link(one, _BOTH_WAYS, other)


def _format_link(one: _End, sign: str, other: _End) -> PoEntry:
    left, right = (f"{end.source_checksum}:{end.text_checksum}" for end in (one, other))
    # With the msgctxt, a link follows a renamed page.
    return PoEntry(msgid=f"{ACCEPTED} {left} {sign} {right}", msgctxt=one.msgctxt)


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
        # An untouched copy only waits for `--accept`. But a text that was written over an outdated one keeps the
        # status line until the next update, and so looks outdated too if someone then withdraws it.
        return entry.has_note(DOUBTFUL) or read_provenance(entry) is None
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
        self._neighbours: defaultdict[_End, set[_End]] = defaultdict(set)
        self._former_neighbours: defaultdict[_End, set[_End]] = defaultdict(set)
        """The one-way links of the copies that were taken back."""
        for entry in filter(is_link, entries):
            source, text, sign, other_source, other_text = _LINK.findall(entry.msgid)[0]
            one, other = _End(entry.msgctxt, source, text), _End(entry.msgctxt, other_source, other_text)
            if sign == _ONE_WAY:
                self._former_neighbours[one].add(other)
            else:
                self._connect(one, other)

        # After a merge, a message can have both a live and an archived entry.
        self._entries_by_message: defaultdict[tuple[str, str], list[PoEntry]] = defaultdict(list)
        if self:
            for entry in entries:
                self._entries_by_message[entry.msgctxt, checksum_text(entry.msgid)].append(entry)

    def __bool__(self) -> bool:
        return bool(self._neighbours or self._former_neighbours)

    def is_linked(self, entry: PoEntry) -> bool:
        """Return whether an entry has a text that `--accept` copied to it or from it, and that was not taken back."""
        return bool(self) and bool(self._neighbours.get(_identify(entry)))

    def find_corrections(self, entry: PoEntry, *, is_live: bool = False) -> list[PoEntry]:
        """Return the entries in which someone has corrected or withdrawn a copy of an entry's text.

        If a live entry has the text that it was once taken back for, its translator has approved it again.
        """
        if not self:
            return []
        start = _identify(entry)
        reached, pending = {start}, [start]
        while pending:
            end = pending.pop()
            linked = set(self._neighbours.get(end, ()))
            if end != start or not is_live:
                linked.update(self._former_neighbours.get(end, ()))
            pending += linked - reached
            reached |= linked
        if reached == {start}:
            return []

        corrections = []
        for end in sorted(reached):
            records = self._entries_by_message.get((end.msgctxt, end.source_checksum), ())
            corrections += [record for record in records if record is not entry and _rejects(record, end)]
        return corrections

    def link(self, original: PoEntry, copy: PoEntry) -> None:
        """Record that `copy` has the translation of `original`."""
        self._connect(_identify(original), _identify(copy))

    def record_taken_back(self, copy: PoEntry) -> None:
        """Make the links of a copy one-way, so that its translator can approve the text again. The rest stay linked."""
        end = _identify(copy)
        neighbours = sorted(self._neighbours.pop(end, ()))
        self._former_neighbours[end].update(neighbours)
        for neighbour in neighbours:
            self._neighbours[neighbour].remove(end)
            self._connect(neighbours[0], neighbour)

    def record_approved_again(self, entry: PoEntry) -> None:
        """Forget that a text was taken back, if it was."""
        self._former_neighbours.pop(_identify(entry), None)

    def list_links(self) -> list[PoEntry]:
        """Return the entries that record the links in an archive."""
        links = []
        for end, neighbours in self._neighbours.items():
            links += [_format_link(end, _BOTH_WAYS, neighbour) for neighbour in neighbours if end < neighbour]
        for end, neighbours in self._former_neighbours.items():
            links += [_format_link(end, _ONE_WAY, neighbour) for neighbour in neighbours]
        return links

    def _connect(self, one: _End, other: _End) -> None:
        if one != other:
            self._neighbours[one].add(other)
            self._neighbours[other].add(one)
