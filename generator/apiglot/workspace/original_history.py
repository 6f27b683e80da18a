"""Find the revision of an original that a translation was made from, and the command that shows the changes since.

Git does not know a page's checksum, so the revisions of the file are read, newest first, until one has it. All the
originals of a repository are searched together, because starting git costs more than reading a page.
"""

import os
import posixpath
import re
import shlex
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

from apiglot.git_process import read_blobs, run_git
from apiglot.listing.translated_pages import compute_checksum
from apiglot.workspace.state import find_repository_top

MAX_REVISIONS = 50
_BATCHES = (slice(0, 4), slice(4, 16), slice(16, MAX_REVISIONS))
"""Most translations are only a few revisions behind, so older revisions are read only for the others."""
_COMMIT = re.compile(r"[0-9a-f]{40,64}")
_SHORT_COMMIT = 12


class _Revision(NamedTuple):
    """An original as a commit has it."""

    repository: Path
    path: str
    commit: str
    content: bytes


def find_diff_commands(revisions: Iterable[tuple[Path, str]]) -> dict[tuple[Path, str], str]:
    """Return a `git diff` command for each pair of an original and a checksum that its history has.

    The commands work in the current directory. The result is empty without git or a repository.
    """
    return {key: _format_command(revision) for key, revision in _find_revisions(revisions).items()}


def find_originals(revisions: Iterable[tuple[Path, str]]) -> dict[tuple[Path, str], bytes]:
    """Return the content of each original as it was when it had a checksum, if its history has that."""
    return {key: revision.content for key, revision in _find_revisions(revisions).items()}


def _find_revisions(revisions: Iterable[tuple[Path, str]]) -> dict[tuple[Path, str], _Revision]:
    # The history of a page behind a symbolic link is that of its target, which can be in a submodule.
    targets = {(file, checksum): file.resolve() for file, checksum in revisions}
    repositories: dict[Path, dict[str, set[str]]] = defaultdict(lambda: defaultdict(set))
    for (_, checksum), target in targets.items():
        top = find_repository_top(target.parent)
        if (top / ".git").exists():
            repositories[top][target.relative_to(top).as_posix()].add(checksum)

    found = {}
    for top, checksums in repositories.items():
        for checksum, revision in _search_history(top, checksums):
            found[top / revision.path, checksum] = revision
    return {
        (file, checksum): found[target, checksum]
        for (file, checksum), target in targets.items()
        if (target, checksum) in found
    }


def _search_history(top: Path, checksums: Mapping[str, set[str]]) -> Iterator[tuple[str, _Revision]]:
    """Yield each checksum with the latest revision that gave its file that checksum."""
    history = _list_commits(top, checksums.keys())
    wanted = {path: set(checksums[path]) for path in history}
    for batch in _BATCHES:
        names: list[str] = []
        for path, commits in history.items():
            if wanted[path]:
                names += (f"{commit}:{path}" for commit in commits[batch])
        for name, page in read_blobs(top, names, may_fetch=False).items():
            commit, _, path = name.partition(":")
            if wanted[path] and (checksum := compute_checksum(page)) in wanted[path]:
                wanted[path].remove(checksum)
                yield checksum, _Revision(top, path, commit, page)


def _list_commits(top: Path, paths: Collection[str]) -> dict[str, list[str]]:
    """Return the commits that changed each file, newest first. Unlike `git log`, this ignores the user's settings."""
    request = os.fsencode("".join(f"{line}\n" for line in ("HEAD", "--", *paths)))
    folder = posixpath.commonpath(list(paths)) or "."
    # With `-c`, a merge is listed for a file that differs from all its parents.
    diff_tree = ("diff-tree", "--stdin", "-r", "-c", "--root", "--name-only", "-z", "--", folder)
    try:
        commits = run_git(top, "rev-list", "--stdin", stdin=request, may_fetch=False).stdout
        output = run_git(top, *diff_tree, stdin=commits, may_fetch=False).stdout
    except FileNotFoundError:
        return {}

    history = defaultdict(list)
    commit = ""
    for field in os.fsdecode(output).split("\0"):  # Each commit is followed by its files.
        if field in paths:
            history[field].append(commit)
        elif _COMMIT.fullmatch(field):
            commit = field
    return history


def _format_command(revision: _Revision) -> str:
    top, path, commit, _ = revision
    here = Path.cwd().resolve()
    diff = ("diff", commit[:_SHORT_COMMIT], "--")
    if find_repository_top(here) == top:
        return shlex.join(("git", *diff, Path(os.path.relpath(top / path, here)).as_posix()))
    repository = top.relative_to(here) if top.is_relative_to(here) else top
    return shlex.join(("git", "-C", repository.as_posix(), *diff, path))
