"""Read the versions of a conflicted catalog, and find what a person has already done in the work tree.

Someone may resolve one conflict or correct a translation, and run `sync` while other markers remain. To find that work,
git's line merge is repeated and compared with the file. The two "halves" of a file are its text with our lines of each
conflict, and with theirs.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.errors import CatalogError
from apiglot.files.conflicts import Conflict, merge_lines, split_sides
from apiglot.i18n.po.entries import Catalog, MessageKey, PoEntry
from apiglot.i18n.po.files import read_po_with_duplicates
from apiglot.i18n.po.formats import require_known_format
from apiglot.i18n.po.three_way import describe_work, join_duplicate_entries

Interpreter = Callable[[Catalog], Catalog]
"""Turns the stored entries of a file into those that Apiglot works with."""


class Sides(NamedTuple):
    """The three versions of a catalog. One that does not exist has no entries."""

    base: Catalog
    ours: Catalog
    theirs: Catalog


class HandWork(NamedTuple):
    """A person's work in a file that still has markers."""

    edited: dict[MessageKey, PoEntry]
    """The entries that neither git nor one of the sides wrote."""
    side_choices: dict[MessageKey, PoEntry]
    """The entries that are outside the remaining conflicts, as one of the sides had them."""


class SideReader:
    """Reads the versions of one file."""

    def __init__(self, conflict: Conflict, empty: Catalog, interpret: Interpreter) -> None:
        """`empty` gives the path, the domain and the locale."""
        self._conflict = conflict
        self._empty = empty
        self._interpret = interpret

    def read_sides(self) -> Sides:
        """Return the versions in git's index.

        Raises:
            CatalogError: Ours or theirs is not a valid catalog.
        """
        conflict = self._conflict
        # The base of a criss-cross merge can have markers of its own.
        first_half, _ = split_sides(conflict.base or b"")
        versions = [self._read_leniently(first_half)]
        for side, content in (("ours", conflict.ours), ("theirs", conflict.theirs)):
            try:
                versions.append(self._read(content))
            except CatalogError as error:
                place = f" on line {error.lineno}" if error.lineno else ""
                message = f"the version that git calls {side} has an error{place}: {error.message}"
                raise CatalogError(message, where=conflict.path) from None
        return Sides(*(join_duplicate_entries(version, keep_rivals=False) for version in versions))

    def find_hand_work(self, sides: Sides) -> HandWork:
        """Compare the work tree with the file that git wrote.

        Raises:
            CatalogError: A person has typed into the file, and it cannot be read.
        """
        conflict = self._conflict
        halves = split_sides(conflict.content)
        if conflict.has_typed_lines:
            current = [self._read_edited(half) for half in halves]
        else:
            current = [self._read_leniently(half) for half in halves]
        by_git = split_sides(merge_lines(conflict.base or b"", conflict.ours or b"", conflict.theirs or b""))

        git_halves = [self._read_leniently(half) for half in by_git]
        return HandWork(_find_edited(current, git_halves, sides), _find_side_choices(current, sides))

    def _read(self, content: bytes | None) -> Catalog:
        if not content:
            return self._empty
        stored = read_po_with_duplicates(content, self._empty.where, self._empty.domain, self._empty.locale)
        require_known_format(stored)
        return self._interpret(stored)

    def _read_leniently(self, content: bytes) -> Catalog:
        try:
            return self._read(content)
        except CatalogError:
            return replace(self._empty, entries=())

    def _read_edited(self, half: bytes) -> Catalog:
        try:
            return self._read(half)
        except CatalogError:
            message = (
                "was edited during the merge, and cannot be read; resolve its remaining conflicts, "
                f"or drop your edits with `git checkout --merge {self._conflict.path}`"
            )
            raise CatalogError(message, where=self._conflict.path, lineno=self._conflict.marker_line) from None


def _find_edited(halves: list[Catalog], git_halves: list[Catalog], sides: Sides) -> dict[MessageKey, PoEntry]:
    """Return the entries of the work tree's `halves` that neither a side nor git's line merge has in that form."""
    known_work: set[tuple[MessageKey, object]] = set()
    for catalog in (*sides, *git_halves):
        known_work.update((entry.key, describe_work(entry)) for entry in catalog.entries)
    keys_by_text = defaultdict(set)
    for catalog in sides:
        for entry in catalog.entries:
            keys_by_text[entry.forms].add(entry.key)

    edited = {}
    for half in halves:
        for entry in half.entries:
            if entry.obsolete or (entry.key, describe_work(entry)) in known_work:
                continue
            # Git can put a text below another msgid.
            is_misplaced = entry.has_text and entry.forms in keys_by_text and entry.key not in keys_by_text[entry.forms]
            if not is_misplaced:
                edited[entry.key] = entry
    return edited


def _find_side_choices(halves: list[Catalog], sides: Sides) -> dict[MessageKey, PoEntry]:
    """Return the entries that are the same in both halves, and equal to our version or to theirs."""
    versions: defaultdict[MessageKey, list[PoEntry]] = defaultdict(list)
    for half in halves:
        for entry in half.entries:
            versions[entry.key].append(entry)

    side_choices = {}
    for key, (entry, *others) in versions.items():
        candidates = {describe_work(side.by_key.get(key)) for side in (sides.ours, sides.theirs)}
        work = describe_work(entry)
        is_in_both_halves = len(others) == 1 and describe_work(others[0]) == work
        if is_in_both_halves and work in candidates:
            side_choices[key] = entry
    return side_choices
