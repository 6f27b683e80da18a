"""Find the entries in which a merge commit has one side's msgid above the translation of another message.

Git takes the first line of a wrapped msgstr for an empty msgstr, so a conflict can end between the two. Taking one side
of each conflict, as `-X theirs` does, then gives an entry that looks like an ordinary edit. Only the commit's parents
show that the text was written for other English.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from pathlib import Path, PurePosixPath

from apiglot.errors import CatalogError
from apiglot.git_process import run_git
from apiglot.i18n.catalogs import Catalogs
from apiglot.i18n.cosmetic import is_cosmetic_change
from apiglot.i18n.entries import MAYBE_OUTDATED, WRITTEN_FOR, Catalog, Entry, MessageKey
from apiglot.i18n.po import read_po
from apiglot.i18n.provenance import restore_original
from apiglot.i18n.stored_entries import interpret_entry

_Pairing = tuple[MessageKey, tuple[str, ...]]
"""A message, and the forms of a translation."""
_Tree = dict[str, str]
"""The object ID of each PO file of a commit, by its path in the project."""


def mark_mixed_entries(root: Path, stored: Catalogs) -> tuple[Catalog, ...]:
    """Return a project's PO files, with the entries that the checked-out merge commit mixed up as outdated."""
    parents = _read_git(root, "rev-parse", "HEAD^@").decode().split() if stored.catalogs else []
    if len(parents) <= 1:
        return stored.catalogs

    folders = sorted({_name_folder(catalog.where) for catalog in stored.catalogs})
    merged = _read_tree(root, "HEAD", folders)
    sides = [_read_tree(root, parent, folders) for parent in parents]
    contents = dict(stored.contents)

    def is_merged_by_lines(path: str) -> bool:
        if path not in merged or any(side.get(path) == merged[path] for side in sides):
            return False
        # A file that has changed since the merge may have a person's approval of a mixed entry.
        return _read_git(root, "cat-file", "blob", merged[path]).splitlines() == contents[path].splitlines()

    return tuple(_mark_file(root, sides, file) if is_merged_by_lines(file.where) else file for file in stored.catalogs)


def _mark_file(root: Path, sides: list[_Tree], catalog: Catalog) -> Catalog:
    known = set(map(_pair, _read_entries(root, sides, [catalog.where])))
    settled = (entry for entry in catalog.entries if entry.has_text and entry.state != "outdated")
    suspects = set(map(_pair, settled)) - known
    if not suspects:
        return catalog

    siblings = {path for side in sides for path in side if _name_folder(path) == _name_folder(catalog.where)}
    msgids_by_text: defaultdict[tuple[str, ...], set[str]] = defaultdict(set)
    for entry in _read_entries(root, sides, siblings):
        msgids_by_text[entry.forms].add(restore_original(entry).msgid)

    def mark(entry: Entry) -> Entry:
        written_for = msgids_by_text[entry.forms] if _pair(entry) in suspects else set()
        if not written_for or any(is_cosmetic_change(msgid, entry.msgid) for msgid in written_for):
            return entry
        return entry.without_notes(WRITTEN_FOR).as_fuzzy().with_notes(MAYBE_OUTDATED)

    return catalog.mapped(mark)


def _read_entries(root: Path, trees: list[_Tree], paths: Iterable[str]) -> Iterator[Entry]:
    """Yield the entries of some files in each commit. A file that is missing or broken has none."""
    for path in paths:
        for blob in {tree[path] for tree in trees if path in tree}:
            try:
                yield from map(interpret_entry, read_po(_read_git(root, "cat-file", "blob", blob), path, "").entries)
            except CatalogError:
                continue


def _read_tree(root: Path, commit: str, folders: list[str]) -> _Tree:
    tree = {}
    for line in _read_git(root, "ls-tree", "-r", "-z", commit, "--", *folders).decode(errors="replace").split("\0"):
        facts, _, path = line.partition("\t")
        if path.endswith(".po"):
            tree[path] = facts.split()[2]
    return tree


def _pair(entry: Entry) -> _Pairing:
    return entry.key, entry.forms


def _name_folder(path: str) -> str:
    return str(PurePosixPath(path).parent)


def _read_git(root: Path, *arguments: str) -> bytes:
    """Return the output of git, or nothing if it fails, as it does outside a repository."""
    try:
        result = run_git(root, *arguments)
    except FileNotFoundError:
        return b""
    return b"" if result.returncode else result.stdout
