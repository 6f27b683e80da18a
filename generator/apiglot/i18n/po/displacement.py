"""Find the entries of a PO file that Git may take for another entry of an earlier version of that file.

All untranslated entries end with the same two lines, so Git aligns one that was removed with any that was added in its
place. The two changes can be in different commits, and in either order. The file therefore records each in a reference.

A branch that wraps its translation keeps the line `msgstr ""` and adds lines below it, which Git merges without a
conflict. A change of an existing translation conflicts, so its successor needs no guard.

The guard is one to three lines of `""` below the empty msgstr, so that both branches change the same place. Their
number differs from that of the removed entry. Editors drop the lines, so a reference has the number for `update`.

A conflict of those lines alone would be resolved by keeping the translation, below the new msgid. So the entry also has
as many extra spaces after `msgstr`, and its msgid is not wrapped: the conflict then includes both msgids.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable
from difflib import SequenceMatcher
from itertools import groupby
from typing import NamedTuple

from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.po.entries import HINTS, STAND_IN, Catalog, MessageKey, PoEntry

ADDED = "added-later"
"""The reference of an entry that was added to an existing file."""
BESIDE_REMOVED = "beside-removed"
"""The reference of the neighbors of a removed entry that was untranslated."""
PADDING = "lines-"
"""The start of the reference that has the number of an entry's continuation lines."""
_REMOVED_PADDING = "gap-"
"""The start of the reference that has that number for a removed neighbor."""
_MARK = re.compile(rf"{ADDED}|{BESIDE_REMOVED}|(?:{PADDING}|{_REMOVED_PADDING})[1-3]")
_PADDINGS = (1, 2, 3)
_FEW_ENTRIES = 3
"""Two files with so few entries are alike by their headers."""


class Displacement(NamedTuple):
    """How the messages of a PO file relate to those of its earlier versions."""

    marks: dict[MessageKey, set[str]]
    """The references that each message has to record."""
    displacing: set[MessageKey]
    """The messages that stand where an untranslated one stood."""
    padding: int = 1
    """The number of continuation lines for those of them that have none yet."""


def is_mark(reference: str) -> bool:
    """Return whether a reference is one of this module's records, and not a file."""
    return _MARK.fullmatch(reference) is not None


def read_padding(stored: PoEntry, prefix: str = PADDING) -> int:
    """Return the number of continuation lines that an entry's references record."""
    return next((number for number in _PADDINGS if f"{prefix}{number}" in stored.references), 0)


def find_former_file(new: Catalog, removed: Iterable[Catalog]) -> Catalog | None:
    """Return the removed file of a locale that Git may take for the earlier version of a new one, if there is any."""

    def count_shared(old: Catalog) -> int:
        return len(old.by_key.keys() & new.by_key.keys())

    alike = [old for old in removed if count_shared(old) or max(len(old.entries), len(new.entries)) <= _FEW_ENTRIES]
    return max(alike, key=count_shared, default=None)


def trace_displacement(old: Catalog, new: Catalog) -> Displacement:
    """Compare a file as `read_po` returns it with its new content."""
    before, after = list(old.by_key), list(new.by_key)
    marks: dict[MessageKey, set[str]] = {key: set() for key in after}
    for key in marks.keys() & old.by_key.keys():
        recorded = filter(is_mark, old.by_key[key].references)
        marks[key].update(mark for mark in recorded if not mark.startswith(PADDING))
    if before == after:
        return Displacement(marks, set())

    displacing = _find_other_texts(old, new)
    changes = SequenceMatcher(None, before, after, autojunk=False).get_opcodes()
    for tag, old_start, old_end, start, end in changes:
        if tag == "equal":
            continue
        for key in after[start:end]:
            marks[key].add(ADDED)
        removed = [old.by_key[key] for key in before[old_start:old_end]]
        if not any(map(_leaves_gap, removed)):
            continue
        for key in after[start:end]:
            marks[key].add(BESIDE_REMOVED)
        if start == end:
            for key in _choose_neighbors(new, after[max(start - 1, 0) : end + 1]):
                marks[key].add(BESIDE_REMOVED)
                marks[key].update(f"{_REMOVED_PADDING}{number}" for number in map(read_padding, removed) if number)
    return Displacement(marks, displacing | _find_added_at_gaps(after, marks), _choose_padding(old, new))


def _choose_neighbors(new: Catalog, neighbors: list[MessageKey]) -> list[MessageKey]:
    """Return the neighbors that record a gap. A new reference above a fuzzy flag would conflict with its removal."""
    return [key for key in neighbors if not new.by_key[key].fuzzy] or neighbors[:1]


def _choose_padding(old: Catalog, new: Catalog) -> int:
    """Return the number that the fewest removed entries have, then the fewest others, then the next one in turn."""
    removed = Counter(read_padding(entry) for key, entry in old.by_key.items() if key not in new.by_key)
    recorded = Counter(map(read_padding, old.entries))
    recorded.update(read_padding(entry, _REMOVED_PADDING) for entry in old.entries)
    last = max(removed, default=0)
    in_turn = _PADDINGS[last:] + _PADDINGS[:last]
    return min(in_turn, key=lambda number: (removed[number], recorded[number]))


def _leaves_gap(removed: PoEntry) -> bool:
    return not removed.has_text or removed.has_note(STAND_IN) or BESIDE_REMOVED in removed.references


def _find_added_at_gaps(keys: list[MessageKey], marks: dict[MessageKey, set[str]]) -> set[MessageKey]:
    """Return each run of added messages that touches the place of a removed one."""
    found: set[MessageKey] = set()
    for is_added, run in groupby(range(len(keys)), key=lambda position: ADDED in marks[keys[position]]):
        positions = list(run)
        start, end = positions[0], positions[-1] + 1
        if is_added and any(BESIDE_REMOVED in marks[key] for key in keys[max(start - 1, 0) : end + 1]):
            found.update(keys[start:end])
    return found


def _find_other_texts(old: Catalog, new: Catalog) -> set[MessageKey]:
    """Return the messages whose field had another message, as after a swap. Git also aligns entries by that comment."""
    if new.domain == UI:
        # The comment of a label explains it, and many labels share one.
        return set()
    keys_by_field: dict[str, set[MessageKey]] = {}
    for key, entry in old.by_key.items():
        keys_by_field.setdefault(_name_field(entry), set()).add(key)

    def is_displacing(entry: PoEntry) -> bool:
        earlier = keys_by_field.get(_name_field(entry), set())
        return entry.key not in earlier and any(_leaves_gap(old.by_key[key]) for key in earlier)

    return {key for key, entry in new.by_key.items() if entry.comment and is_displacing(entry)}


def _name_field(entry: PoEntry) -> str:
    """Return an entry's extracted comment without its hints, and without white space, which editors change."""
    field = "".join(entry.comment.split())
    for hint in HINTS:
        field = field.partition("".join(hint.split()))[0]
    return field
