"""Find the entries in which Git has put one side's msgid above the translation of another message.

Git takes the first line of a wrapped msgstr for an empty msgstr, so a conflict can end between the two. Taking one side
of each conflict, as `-X theirs` does, then gives an entry that looks like an ordinary edit. Only the commit's parents
show that the text was written for other English.

If an editor has dropped a merge guard, there is not even a conflict. Such an entry keeps the guard's reference until
the next update, so its text is looked up in the history, however the branch was merged.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path, PurePosixPath

from msgspec.structs import replace

from apiglot.commands.translating.catalog_history import (
    Tree,
    list_committed_files,
    read_committed_catalog,
    read_recent_versions,
)
from apiglot.errors import CatalogError
from apiglot.git_process import read_git_output
from apiglot.i18n.catalogs.folder import Catalogs
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.merging.addresses import pair_addresses
from apiglot.i18n.merging.cosmetic import is_cosmetic_change
from apiglot.i18n.merging.provenance import restore_original
from apiglot.i18n.po.displacement import PADDING, read_padding
from apiglot.i18n.po.entries import MAYBE_OUTDATED, WRITTEN_FOR, Catalog, MessageKey, PoEntry
from apiglot.i18n.po.files import read_po
from apiglot.i18n.po.stored_entries import format_checksum, interpret_entry

_Pairing = tuple[MessageKey, tuple[str, ...]]
"""A message, and the forms of a translation."""
_RECENT_COMMITS = 50


def mark_mixed_entries(root: Path, stored: Catalogs) -> tuple[Catalog, ...]:
    """Return a project's PO files, with the entries that Git has mixed up as outdated."""
    return tuple(_mark_guarded_entries(root, file, stored) for file in _mark_merge_commit(root, stored))


def _mark_guarded_entries(root: Path, catalog: Catalog, stored: Catalogs) -> Catalog:
    """Mark the guarded entries that have got the text which a recent commit has for a removed message."""
    content = dict(stored.contents).get(catalog.where, b"")
    if f" {PADDING}".encode() not in content:
        return catalog
    file = read_po(content, catalog.where, catalog.domain, catalog.locale)
    guarded = {key for key, entry in file.by_key.items() if read_padding(entry)}
    suspects = {pairing for pairing in _list_settled(catalog) if pairing[0] in guarded}
    if not suspects:
        return catalog

    texts = {forms for _, forms in suspects}
    checksums = {format_checksum(catalog.by_key[key]).encode() for key, _ in suspects}
    versions = read_recent_versions(root, catalog.where, _RECENT_COMMITS)
    # A branch that has the messages has nothing to misplace.
    earlier = sorted(version for version in versions if not all(checksum in version for checksum in checksums))
    originals: dict[_Pairing, PoEntry] = {}
    for version in earlier:
        with suppress(CatalogError):
            for entry in read_po(version, catalog.where, catalog.domain).by_key.values():
                if entry.forms in texts and entry.key not in catalog.by_key:
                    originals[_pair(entry)] = entry
    in_place = {_pair(entry) for sibling in stored.of(catalog.locale) for entry in sibling.entries}
    return _mark_suspects(catalog, suspects, originals.values(), in_place)


def _mark_merge_commit(root: Path, stored: Catalogs) -> tuple[Catalog, ...]:
    """Return a project's PO files, with the entries that the checked-out merge commit mixed up as outdated."""
    parents = read_git_output(root, "rev-parse", "HEAD^@").decode().split() if stored.catalogs else []
    if len(parents) <= 1:
        return stored.catalogs

    folders = sorted({_name_folder(catalog.where) for catalog in stored.catalogs})
    merged = list_committed_files(root, "HEAD", folders)
    sides = [list_committed_files(root, parent, folders) for parent in parents]
    contents = dict(stored.contents)

    def is_merged_by_lines(path: str) -> bool:
        if path not in merged or any(side.get(path) == merged[path] for side in sides):
            return False
        # A file that has changed since the merge may have a person's approval of a mixed entry.
        return read_git_output(root, "cat-file", "blob", merged[path]).splitlines() == contents[path].splitlines()

    return tuple(
        _mark_file(root, sides, file, stored.of(file.locale)) if is_merged_by_lines(file.where) else file
        for file in stored.catalogs
    )


def _mark_file(root: Path, sides: list[Tree], catalog: Catalog, locale_files: Iterable[Catalog]) -> Catalog:
    known = set(map(_pair, _read_entries(root, sides, [catalog.where])))
    suspects = _list_settled(catalog) - known
    if not suspects:
        return catalog

    siblings = {path for side in sides for path in side if _name_folder(path) == _name_folder(catalog.where)}

    # Git moves a text. If it is still below its own msgid, or `update` has archived it since, a person made the copy.
    archives = [path for path in siblings if PurePosixPath(path).stem == ARCHIVE]
    in_place = {_pair(entry) for file in locale_files for entry in file.entries}
    in_place -= set(map(_pair, _read_entries(root, sides, archives)))
    return _mark_suspects(catalog, suspects, _read_entries(root, sides, sorted(siblings)), in_place)


def _list_settled(catalog: Catalog) -> set[_Pairing]:
    return {_pair(entry) for entry in catalog.entries if entry.has_text and entry.state != "outdated"}


def _mark_suspects(
    catalog: Catalog, suspects: set[_Pairing], committed: Iterable[PoEntry], in_place: set[_Pairing]
) -> Catalog:
    """Mark the suspects whose text one of the `committed` entries has for other English, and has lost since."""
    originals_by_text: defaultdict[tuple[str, ...], list[PoEntry]] = defaultdict(list)
    for entry in committed:
        originals_by_text[entry.forms].append(restore_original(interpret_entry(entry)))

    entries = []
    for entry in catalog.entries:
        originals = originals_by_text[entry.forms] if _pair(entry) in suspects else []
        is_explained = any(_pair(old) in in_place or _says_the_same(old.msgid, entry.msgid) for old in originals)
        if is_explained or not originals:
            entries.append(entry)
            continue
        entries.append(entry.without_notes(WRITTEN_FOR).as_fuzzy().with_notes(MAYBE_OUTDATED))
        # The merge moves an obsolete entry to the archive.
        entries += [replace(original, obsolete=True) for original in originals]
    return replace(catalog, entries=tuple(entries))


def _says_the_same(old: str, new: str) -> bool:
    """Return whether a translation suits both texts as it is. Git replaces no address in it."""
    return is_cosmetic_change(old, new) and pair_addresses(old, new) == {}


def _read_entries(root: Path, trees: list[Tree], paths: Iterable[str]) -> Iterator[PoEntry]:
    """Yield the entries of some files in each commit. A file that is missing or broken has none."""
    for path in paths:
        for blob in dict.fromkeys(tree[path] for tree in trees if path in tree):
            if catalog := read_committed_catalog(root, blob, path):
                yield from catalog.entries


def _pair(entry: PoEntry) -> _Pairing:
    return entry.key, entry.forms


def _name_folder(path: str) -> str:
    return str(PurePosixPath(path).parent)
