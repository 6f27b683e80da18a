"""Merge the archives of two branches that have both archived one message, with different translations.

Each branch has reworded "The fare.", and one had corrected its translation before that. The archive of the base lacks
the message, but its catalog shows which of the two texts is the correction. That one returns if the wording does.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from apiglot.commands.merging.catalog_sides import Sides
from apiglot.i18n.po.entries import Catalog, PoEntry
from apiglot.i18n.po.three_way import is_disagreement, merge_versions


def merge_archives(sides: Sides, live_bases: Iterable[Catalog]) -> Catalog:
    """Return the three-way merge of an archive. `live_bases` are the locale's other catalogs in the common ancestor."""
    on_both_sides = sides.ours.by_key.keys() & sides.theirs.by_key.keys()
    ancestors = list(sides.base.entries)
    for catalog in live_bases:
        ancestors += [entry for key, entry in catalog.by_key.items() if key in on_both_sides]
    base = replace(sides.base, entries=tuple(ancestors))

    def hold_if_disputed(entry: PoEntry) -> PoEntry:
        if entry.key not in on_both_sides or not entry.is_published:
            return entry
        ours, theirs = sides.ours.by_key[entry.key], sides.theirs.by_key[entry.key]
        # Nobody should have to choose in the archive, so the choice waits until the message returns.
        return entry.as_fuzzy() if is_disagreement(base.by_key.get(entry.key), ours, theirs) else entry

    return merge_versions(base, sides.ours, sides.theirs).mapped(hold_if_disputed)
