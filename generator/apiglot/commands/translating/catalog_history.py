"""Read earlier versions of a project's PO files from Git. Outside a repository there are none."""

from __future__ import annotations

import re
from collections.abc import Sequence
from pathlib import Path, PurePosixPath

from apiglot.errors import CatalogError
from apiglot.git_process import read_blobs, read_git_output
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.files import read_po

Tree = dict[str, str]
"""The object ID of each PO file, by its path in the project."""
_REMOVAL = re.compile(r"(\w+) 0+ D\0([^\0]+)")
"""The object ID and the path of a removed file in the output of `git log --raw -z`."""


def list_committed_files(root: Path, commit: str, paths: Sequence[str]) -> Tree:
    """Return the PO files that a commit has at or below some paths of a project."""
    listing = read_git_output(root, "ls-tree", "-r", "-z", commit, "--", *paths)
    tree = {}
    for line in listing.decode(errors="replace").split("\0"):
        facts, _, path = line.partition("\t")
        if path.endswith(".po"):
            tree[path] = facts.split()[2]
    return tree


def find_last_versions(root: Path, paths: Sequence[str]) -> dict[str, Catalog]:
    """Return the last committed version of those PO files that the project once had.

    A branch may still have that version, and Git would merge its translations into the new file.
    """
    if not paths:
        return {}
    blobs = list_committed_files(root, "HEAD", paths)
    options = ("--format=", "--raw", "-z", "--no-abbrev", "--no-renames", "--no-follow", "--no-show-signature")
    removals = read_git_output(root, "log", *options, "--relative", "--diff-filter=D", "--", *paths)
    for blob, path in _REMOVAL.findall(removals.decode(errors="replace")):
        blobs.setdefault(path, blob)

    catalogs = {path: read_committed_catalog(root, blob, path) for path, blob in blobs.items()}
    return {path: catalog for path, catalog in catalogs.items() if catalog}


def read_recent_versions(root: Path, path: str, count: int) -> set[bytes]:
    """Return a file's content in its latest commits on any branch, also in those that a rebase has replaced."""
    options = ("--all", "--reflog", "--full-history", "--no-merges", f"--max-count={count}")
    commits = read_git_output(root, "rev-list", *options, "--", path).decode().split()
    return set(read_blobs(root, (f"{commit}:./{path}" for commit in commits)).values())


def read_committed_catalog(root: Path, blob: str, path: str) -> Catalog | None:
    """Return a PO file by its object ID, as `read_po` returns it, or None if it is broken."""
    try:
        return read_po(read_git_output(root, "cat-file", "blob", blob), path, PurePosixPath(path).stem)
    except CatalogError:
        return None
