"""Find the copies of a translation that one branch has corrected or withdrawn, where no link records them.

The update acts on the links that `--accept` leaves in the archive; see i18n/merging/accepted_copies.py. There is none
if a cherry-pick brings a correction without the rewording before it, if the reworded text is still in use elsewhere
or has moved to another page, or if a release before 0.25.0 made the copy. The base of the merge then shows which text
was corrected.
"""

from collections.abc import Iterator, MutableMapping

from msgspec.structs import replace

from apiglot.commands.merging.catalog_sides import Sides
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.accepted_copies import is_corrected, make_link, take_back
from apiglot.i18n.merging.addresses import mask_addresses
from apiglot.i18n.merging.archive import add_to_archive
from apiglot.i18n.merging.block_pairs import is_related
from apiglot.i18n.merging.stale_po_files import identify_owner
from apiglot.i18n.po.entries import Catalog, PoEntry, is_guide_text
from apiglot.i18n.po.three_way import describe_work


def take_back_unlinked_copies(path: str, sides: Sides, catalogs: MutableMapping[str, Catalog]) -> None:
    """Change the merged `catalogs` of one locale for the texts that a side has corrected in the file `path`."""
    archive_path = next((where for where, catalog in catalogs.items() if catalog.domain == ARCHIVE), None)
    # A review can correct thousands of entries, and hardly any of them has a copy.
    candidates = [entry for key, entry in catalogs[path].by_key.items() if key not in sides.base.by_key]
    if archive_path is not None:
        candidates += catalogs[archive_path].entries
    candidate_texts = {_mask_forms(entry) for entry in candidates}

    for base, correction, other_side in _iter_corrections(sides):
        if _mask_forms(base) not in candidate_texts:
            continue
        catalog = catalogs[path]
        new_keys = other_side.by_key.keys() - sides.base.by_key.keys()
        has_left = base.key not in other_side.by_key
        new_entries = (entry for key, entry in catalog.by_key.items() if key in new_keys)
        copies = [entry for entry in new_entries if _is_copy(entry, base, may_have_moved=has_left)]

        # A link has one msgctxt, and the update ignores it if the message stays in use, in this file or in another.
        is_replaced = has_left and base.key in catalog.by_key
        can_be_linked = is_replaced and all(copy.msgctxt == base.msgctxt for copy in copies)
        if copies and (not can_be_linked or archive_path is None):
            entries = (take_back(entry, correction) if entry in copies else entry for entry in catalog.entries)
            catalogs[path] = replace(catalog, entries=tuple(entries))
            copies = []
        if archive_path is not None:
            archive = catalogs[archive_path]
            copies += [entry for entry in archive.entries if _is_copy(entry, base)]
            if copies:
                catalogs[archive_path] = add_to_archive(archive, [make_link(base, copy) for copy in copies])


def _iter_corrections(sides: Sides) -> Iterator[tuple[PoEntry, PoEntry, Catalog]]:
    """Yield each published entry of the base that a side has corrected, with that correction and the other side."""
    for side, other_side in ((sides.ours, sides.theirs), (sides.theirs, sides.ours)):
        for key, base in sides.base.by_key.items():
            entry = side.by_key.get(key)
            if entry is None or describe_work(entry) == describe_work(base):
                continue
            if base.is_published and is_corrected(entry, base):
                yield base, entry, other_side


def _mask_forms(entry: PoEntry) -> tuple[str, ...]:
    """A paragraph that moves to another folder takes its translation along, with other relative links."""
    return tuple(map(mask_addresses, entry.forms)) if is_guide_text(entry.key) else entry.forms


def _is_copy(entry: PoEntry, original: PoEntry, *, may_have_moved: bool = False) -> bool:
    """Return whether an entry publishes the text of `original` for another wording of its source text."""
    if _mask_forms(entry) != _mask_forms(original) or not entry.is_published:
        return False
    # A paragraph of a hand-written page has that page as its msgctxt.
    is_moved = may_have_moved and is_guide_text(entry.key) and is_guide_text(original.key)
    if entry.msgid == original.msgid or (entry.msgctxt != original.msgctxt and not is_moved):
        return False
    return identify_owner(entry) == identify_owner(original) or is_related(entry.key, original.key)
