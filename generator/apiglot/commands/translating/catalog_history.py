"""Read earlier versions of a project's PO files from Git. Outside a repository there are none."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path, PurePosixPath

from apiglot.errors import CatalogError
from apiglot.git_process import read_git_output
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.files import read_po

Tree = dict[str, str]
"""The object ID of each PO file, by its path in the project."""


def list_committed_files(root: Path, commit: str, paths: Sequence[str]) -> Tree:
    """Return the PO files that a commit has at or below some paths of a project."""
    listing = read_git_output(root, "ls-tree", "-r", "-z", commit, "--", *paths)
    tree = {}
    for line in listing.decode(errors="replace").split("\0"):
        facts, _, path = line.partition("\t")
        if path.endswith(".po"):
            tree[path] = facts.split()[2]
    return tree


def read_committed_catalog(root: Path, blob: str, path: str) -> Catalog | None:
    """Return a PO file by its object ID, as `read_po` returns it, or None if it is broken."""
    try:
        return read_po(read_git_output(root, "cat-file", "blob", blob), path, PurePosixPath(path).stem)
    except CatalogError:
        return None
