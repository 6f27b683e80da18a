"""Read the three versions of a conflicted catalog."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

from apiglot.commands.merging.moved_blocks import follow_branch_moves
from apiglot.errors import CatalogError
from apiglot.files.conflicts import Conflict, split_sides
from apiglot.i18n.extraction.texts import GUIDES_DOMAIN
from apiglot.i18n.migrations.guide_keys import migrate_guide_texts
from apiglot.i18n.po.entries import Catalog, PoEntry, split_guide_context
from apiglot.i18n.po.files import read_po_with_duplicates
from apiglot.i18n.po.formats import require_known_format
from apiglot.i18n.po.three_way import join_duplicate_entries

Interpreter = Callable[[Catalog], Catalog]
"""Turns the stored entries of a file into those that Apiglot works with."""


class Sides(NamedTuple):
    """The three versions of a catalog. One that does not exist has no entries."""

    base: Catalog
    ours: Catalog
    theirs: Catalog


def read_sides(conflict: Conflict, empty: Catalog, interpret: Interpreter, archived: Sequence[PoEntry] = ()) -> Sides:
    """Return the versions in git's index. `empty` gives the path, the domain and the locale.

    `archived` are the entries of the locale's merged archive.

    Raises:
        CatalogError: Ours or theirs is not a valid catalog.
    """
    # The base of a criss-cross merge can have markers of its own.
    base, _ = split_sides(conflict.base or b"")
    versions = []
    for side, content in (("base", base), ("ours", conflict.ours), ("theirs", conflict.theirs)):
        try:
            versions.append(interpret(_read_version(content, empty)) if content else empty)
        except CatalogError as error:
            if side != "base":
                place = f" on line {error.lineno}" if error.lineno else ""
                message = f"the version that git calls {side} has an error{place}: {error.message}"
                raise CatalogError(message, where=conflict.path) from None
            # Both sides have repaired the file, so every entry counts as new.
            versions.append(empty)
    if empty.domain == GUIDES_DOMAIN:
        return align_pages(versions, archived)
    return _join_duplicates(versions)


def align_pages(versions: Sequence[Catalog], elsewhere: Sequence[PoEntry]) -> Sides:
    """Give a block of a page one key in all three versions, so that a side's work on it follows the other's move."""
    # A side from before the upgrade comes first: its moves show only while the base has the same format.
    for position in sorted((1, 2), key=lambda position: _has_places(versions[position])):
        versions = _migrate_like(versions[position], versions, elsewhere)
        versions = follow_branch_moves(versions, position, elsewhere)
        # A side may have renamed a page as well as upgraded it.
        versions = _migrate_like(versions[position], versions, elsewhere)
    return _join_duplicates(versions)


def _has_places(version: Catalog) -> bool:
    """Return whether a version has a short text with its place, which format 11 did not record."""
    return any(split_guide_context(entry.msgctxt)[1] for entry in version.entries)


def _migrate_like(side: Catalog, versions: Sequence[Catalog], elsewhere: Sequence[PoEntry]) -> list[Catalog]:
    """Give the entries of format 11 the keys that they have on one side, which may have upgraded Apiglot."""
    other_keys = [entry.key for entry in elsewhere]
    return [migrate_guide_texts([version], side.by_key, other_keys)[0] for version in versions]


def _join_duplicates(versions: Sequence[Catalog]) -> Sides:
    return Sides(*(join_duplicate_entries(version, keep_rivals=False) for version in versions))


def _read_version(content: bytes, empty: Catalog) -> Catalog:
    stored = read_po_with_duplicates(content, empty.where, empty.domain, empty.locale)
    require_known_format(stored)
    return stored
