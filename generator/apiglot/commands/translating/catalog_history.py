"""Read a project's PO files and their merges from git. Outside a repository there are none.

mixed_entries.py needs both sides of each recent merge. A merge commit has them as its parents. For a rebase they come
from the reflog, and for an uncommitted merge from files such as MERGE_HEAD and SQUASH_MSG.
"""

import os
import posixpath
import re
from collections.abc import Collection, Iterable, Iterator
from pathlib import Path, PurePosixPath
from typing import NamedTuple

from apiglot.errors import CatalogError
from apiglot.files.conflicts import merge_lines
from apiglot.files.plan import read_if_present
from apiglot.git_process import (
    find_incoming_commit,
    merge_trees,
    read_blobs,
    read_committed_file,
    read_git_output,
    run_git,
)
from apiglot.i18n.po.entries import Catalog
from apiglot.i18n.po.files import read_po_with_duplicates
from apiglot.i18n.po.stored_entries import interpret_entry

_RECENT = "--max-count=100"
_MERGE = re.compile(r"^(\w+) (\w+) (\w+)$", re.MULTILINE)
"""A commit and its two parents."""
_REBASE = re.compile(r" \(finish\): \S+ onto (\w+)$")
"""The end of `rebase (finish): refs/heads/de onto 1769bcb4` in a reflog."""


class Merge(NamedTuple):
    """The commits of a merge, or of a rebase as a whole."""

    result: str
    """Empty if it is not committed yet."""
    ours: str
    theirs: str
    base: str = ""
    """Empty for the common ancestor."""

    @property
    def is_committed(self) -> bool:
        """Whether the result is a commit, and not only in the work tree."""
        return bool(self.result)


def read_versions(root: Path, commit: str, paths: Iterable[str]) -> dict[str, bytes]:
    """Return the content that files have in a commit, or in the index if `commit` is empty."""
    prefix = f"{commit}:./"
    blobs = read_blobs(root, (prefix + path for path in paths))
    return {name.removeprefix(prefix): content for name, content in blobs.items()}


def parse_version(content: bytes, path: str) -> Catalog:
    """Return the interpreted entries of a PO file. A broken version has none."""
    domain = PurePosixPath(path).stem
    try:
        return read_po_with_duplicates(content, path, domain).mapped(interpret_entry)
    except CatalogError:
        return Catalog(domain=domain, where=path)


def read_folder(root: Path, commit: str, path: str) -> list[Catalog]:
    """Return the PO files that a commit has in the folder of `path`."""
    names = _read_git(root, "ls-tree", "-z", "--name-only", commit, "--", f"{PurePosixPath(path).parent}/").split("\0")
    versions = read_versions(root, commit, (name for name in names if name.endswith(".po")))
    return [parse_version(content, name) for name, content in versions.items()]


def find_last_change(root: Path, paths: Iterable[str]) -> str:
    """Return the commit that last changed one of some files on this branch. A merge counts as one change."""
    return _read_git(root, "rev-list", "--first-parent", "--max-count=1", "HEAD", "--", *paths)


def list_merged_files(root: Path, paths: Collection[str]) -> Iterator[tuple[Merge, str]]:
    """Yield each recent merge with each file that may have lines of both its sides."""
    if not paths:
        return
    history = _read_git(root, "rev-list", "--parents", "--first-parent", _RECENT, "HEAD")
    if not history:
        return
    if incoming := find_incoming_commit(root) or _find_squashed_commit(root):
        incoming_commit, base = incoming
        uncommitted = Merge(result="", ours="HEAD", theirs=incoming_commit, base=base)
        yield from ((uncommitted, path) for path in paths)

    # The branch of a pull request can have merges of its own.
    branch = _read_git(root, "rev-list", "--parents", "--merges", _RECENT, "HEAD^..HEAD")
    merges = {}
    for result, ours, theirs in (*_list_rebases(root), *_MERGE.findall(f"{history}\n{branch}")):
        merges[result] = Merge(result, ours, theirs)
    if merges:
        yield from _list_combined_files(root, merges, paths)


def _list_combined_files(root: Path, merges: dict[str, Merge], paths: Iterable[str]) -> Iterator[tuple[Merge, str]]:
    """Yield each merge with each of the `paths` that it took from neither side. `merges` is keyed by result."""
    request = "".join(f"{merge.result} {merge.ours} {merge.theirs}\n" for merge in merges.values())
    # With `-c`, git lists only the files that differ from both parents.
    listing = run_git(root, "diff-tree", "--stdin", "-c", "-r", "-z", "--name-only", stdin=request.encode()).stdout
    # Each commit is followed by its files, which are relative to the repository and not to the project.
    prefix = _read_git(root, "rev-parse", "--show-prefix")
    paths_by_name = {posixpath.normpath(prefix + path): path for path in paths}
    for name in os.fsdecode(listing).split("\0"):
        if name in merges:
            merge = merges[name]
        elif name in paths_by_name:
            yield merge, paths_by_name[name]


def _list_rebases(root: Path) -> Iterator[tuple[str, str, str]]:
    """Yield the result, the upstream commit and the former tip of the recent rebases of all local branches."""
    reflog = _read_git(
        root, "log", "--walk-reflogs", "--branches", _RECENT, "--no-show-signature", "--format=%gD %H %gs"
    )
    tips: dict[str, str] = {}
    # From the oldest line to the newest. A line is `de@{0} COMMIT SUBJECT`.
    for selector, commit, subject in reversed(re.findall(r"(\S+) (\w+) (.*)", reflog)):
        branch = selector.partition("@{")[0]
        rebase = _REBASE.search(subject)
        if rebase and branch in tips:
            yield commit, rebase[1], tips[branch]
        tips[branch] = commit


def _find_squashed_commit(root: Path) -> tuple[str, str] | None:
    """Return the commit that `git merge --squash` has staged, and the default `Merge.base`."""
    # Only the prepared commit message names it.
    message = read_if_present(root / _read_git(root, "rev-parse", "--git-path", "SQUASH_MSG"))
    commit = re.search(rb"^commit (\w+)", message or b"", re.MULTILINE)
    return (commit[1].decode(), "") if commit else None


def replay_merge(root: Path, merge: Merge, path: str) -> list[bytes]:
    """Return the results that git can give for a file, with conflict markers; none if a clone lacks the base."""
    base = merge.base or _read_git(root, "merge-base", merge.ours, merge.theirs)
    if not base:
        return []
    versions = [read_committed_file(root / path, commit) for commit in (base, merge.ours, merge.theirs)]
    results = [merge_lines(*versions)]
    # A whole merge also follows renames, and can align the lines differently.
    if merged_tree := merge_trees(root, merge.ours, merge.theirs):
        results.append(read_committed_file(root / path, merged_tree))
    return results


def read_versions_since(root: Path, commit: str, path: str) -> Iterator[Catalog]:
    """Yield a PO file as a commit has it, and as each later commit changed it."""
    # After a squash, only the rebased branch still has the commits that repaired and reviewed an entry.
    is_on_this_branch = _read_git(root, "merge-base", commit, "HEAD") == commit
    tips = "HEAD" if is_on_this_branch else "--branches"
    later = _read_git(root, "rev-list", "--ancestry-path", f"^{commit}", tips, "--", path).split()
    return (parse_version(read_committed_file(root / path, name), path) for name in (commit, *later))


def _read_git(root: Path, *arguments: str) -> str:
    return os.fsdecode(read_git_output(root, *arguments)).strip()
