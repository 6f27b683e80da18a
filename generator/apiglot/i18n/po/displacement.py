"""Find the entries of a PO file that Git may take for another entry of an earlier version of that file.

All untranslated entries end with the same two lines, so Git aligns one that was removed with any that was added in its
place. The two changes can be in different commits, and in either order. The file therefore records each in a reference.

A branch that wraps its translation keeps the line `msgstr ""` and adds lines below it, which Git merges without a
conflict. A change of an existing translation conflicts, so its successor needs no guard.
"""

from __future__ import annotations

from collections.abc import Iterable
from difflib import SequenceMatcher
from itertools import groupby
from typing import NamedTuple

from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.po.entries import HINTS, STAND_IN, Catalog, Entry, MessageKey

ADDED = "added-later"
"""The reference of an entry that was added to an existing file."""
BESIDE_REMOVED = "beside-removed"
"""The reference of the neighbors of a removed entry that was untranslated."""
MARKS = (ADDED, BESIDE_REMOVED)
_FEW_ENTRIES = 3
"""Two files with so few entries are alike by their headers."""


class Displacement(NamedTuple):
    """How the messages of a PO file relate to those of its earlier versions."""

    marks: dict[MessageKey, set[str]]
    """The references that each message has to record."""
    displacing: set[MessageKey]
    """The messages that stand where an untranslated one stood."""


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
        marks[key].update(mark for mark in MARKS if mark in old.by_key[key].references)
    if before == after:
        return Displacement(marks, set())

    displacing = _find_other_texts(old, new)
    changes = SequenceMatcher(None, before, after, autojunk=False).get_opcodes()
    for tag, old_start, old_end, start, end in changes:
        if tag == "equal":
            continue
        for key in after[start:end]:
            marks[key].add(ADDED)
        if any(_leaves_gap(old.by_key[key]) for key in before[old_start:old_end]):
            for key in after[start:end] or after[max(start - 1, 0) : end + 1]:
                marks[key].add(BESIDE_REMOVED)
    return Displacement(marks, displacing | _find_added_at_gaps(after, marks))


def _leaves_gap(removed: Entry) -> bool:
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

    def is_displacing(entry: Entry) -> bool:
        earlier = keys_by_field.get(_name_field(entry), set())
        return entry.key not in earlier and any(_leaves_gap(old.by_key[key]) for key in earlier)

    return {key for key, entry in new.by_key.items() if entry.comment and is_displacing(entry)}


def _name_field(entry: Entry) -> str:
    """Return an entry's extracted comment without its hints, and without white space, which editors change."""
    field = "".join(entry.comment.split())
    for hint in HINTS:
        field = field.partition("".join(hint.split()))[0]
    return field
