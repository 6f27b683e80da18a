"""Decide whether a person has changed a generated file that is not as Apiglot wrote it on this machine.

Most such files come from git: a pull, another branch or a merge. Those need no copy and no warning.

For a page that is about to be replaced:

    it equals its version in HEAD, or in a commit being merged    "unedited": no copy, no warning
    it has a sentence that its staged version lacks               "edited": a copy and a warning
    a formatter changed its bullets from `*` to `-`               "unknown": only a copy

A committed page can be an edit too; see `_find_committed_edits`.
"""

import os
from collections.abc import Collection, Iterable, Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Literal, NamedTuple

from apiglot.files.conflicts import Conflict, find_conflicts
from apiglot.git_process import find_incoming_commit, read_blobs, read_git_output

Verdict = Literal["edited", "unedited", "unknown"]
_MARKUP = b" \t\r\n*_\\|-+#>:'\""
_INPUT_SUFFIXES = (b".yaml", b".yml", b".po", b".pot", b".csv", b".j2", b".jinja", b".html")
"""The files that pages are generated from."""
_SEARCHED_COMMITS = 50


class Replacement(NamedTuple):
    """A file that is about to be replaced or removed, and what the state folder knows about it."""

    old: bytes
    new: bytes
    """Empty if the file is to be removed."""
    was_written: bool
    """Whether Apiglot has written any version of it on this machine."""
    is_rewritten: bool
    """Whether `new` is the version that Apiglot wrote last, so that no change of the inputs explains `old`."""
    is_reformatted: bool
    """Whether the old content differs from a generated one only in white space and markup."""


class _GitVersions(NamedTuple):
    """The versions of a file that git has. Each is None if there is none."""

    committed: bytes | None
    staged: bytes | None
    incoming: bytes | None
    """In the commit or stash that is being merged."""


def strip_markup(content: bytes) -> bytes:
    """Return a file without the characters that formatters choose."""
    return content.translate(None, _MARKUP)


def judge_replacements(folder: Path, files: Mapping[str, Replacement]) -> dict[str, Verdict]:
    """Return a verdict for each file, by its path in a folder."""
    if not files:
        return {}
    conflicts = {conflict.path: conflict for conflict in find_conflicts(folder)}
    tips = ["HEAD"]
    merged_commit = ""
    if incoming := find_incoming_commit(folder):
        merged_commit, _ = incoming
        tips.append(merged_commit)
    elif conflicts:
        # `stash pop` keeps the stash after a conflict.
        merged_commit = "refs/stash"
    versions = _read_versions(folder, files.keys(), merged_commit)
    verdicts = {path: _judge_file(file, versions[path], conflicts.get(path)) for path, file in files.items()}

    from_git = {path: file for path, file in files.items() if verdicts[path] == "unedited" and not file.is_reformatted}
    for path in _find_committed_edits(folder, from_git, tips):
        verdicts[path] = "edited"
    return verdicts


def _read_versions(folder: Path, paths: Collection[str], merged_commit: str) -> dict[str, _GitVersions]:
    # `:0:PATH` is git's name for the staged version.
    revisions = ["HEAD", ":0", merged_commit] if merged_commit else ["HEAD", ":0"]
    blobs = read_blobs(folder, [f"{revision}:./{path}" for path in paths for revision in revisions])
    return {
        path: _GitVersions(
            committed=blobs.get(f"HEAD:./{path}"),
            staged=blobs.get(f":0:./{path}"),
            incoming=blobs.get(f"{merged_commit}:./{path}"),
        )
        for path in paths
    }


def _judge_file(file: Replacement, versions: _GitVersions, conflict: Conflict | None) -> Verdict:
    if _is_same(file.old, versions.committed) or _is_same(file.old, versions.incoming):
        return "unedited"
    if conflict is not None:
        return "edited" if conflict.has_typed_lines else "unedited"
    is_merged_and_staged_by_git = (
        versions.incoming is not None
        and _is_same(file.old, versions.staged)
        and _is_mixture(file.old, versions.committed or b"", versions.incoming)
    )
    return "unedited" if is_merged_and_staged_by_git else _judge_uncommitted(file, versions.staged)


def _judge_uncommitted(file: Replacement, staged: bytes | None) -> Verdict:
    if file.is_reformatted:
        return "unknown"
    if staged is None:
        # Git does not track the file, so only the state folder can show that it has changed.
        return "edited" if file.was_written else "unknown"
    if _is_same(file.old, staged):
        # A squash or a soft reset stages the pages of another machine.
        return "edited" if file.is_rewritten else "unknown"
    # `stash pop` merges the lines of two generated versions, and leaves no trace of that.
    is_merged = not _is_same(file.new, staged) and _is_mixture(file.old, staged, file.new)
    return "unknown" if is_merged or _has_same_wording(file.old, staged) else "edited"


def _is_mixture(content: bytes, one: bytes, other: bytes) -> bool:
    """Return whether a file could be a merge of two versions: it has all their common lines, and no new line."""
    lines = set(content.splitlines())
    first = set(one.splitlines())
    second = set(other.splitlines())
    return lines.issuperset(first & second) and lines.issubset(first | second)


def _find_committed_edits(folder: Path, files: Mapping[str, Replacement], tips: Iterable[str]) -> Iterator[str]:
    """Yield the files with a manual edit that was committed, and that the new content reverts.

    An example is a commit that fixes a typo in a generated page, but not in the model.
    """
    if not files:
        return
    changes = [change for tip in tips for change in _list_last_changes(folder, tip, files.keys())]
    blob_names = []
    for path, commit in changes:
        blob_names += [f"{commit}:./{path}", f"{commit}^:./{path}"]
    blobs = read_blobs(folder, blob_names)

    @cache
    def has_changed_inputs(*commits: str) -> bool:
        """Compare two commits, or one with the work tree."""
        names = read_git_output(folder, "--no-optional-locks", "diff", "-z", "--name-only", "--no-relative", *commits)
        return any(name.endswith(_INPUT_SUFFIXES) for name in names.split(b"\0"))

    for path, commit in changes:
        before = blobs.get(f"{commit}^:./{path}")
        after = blobs.get(f"{commit}:./{path}")
        if before is None or after is None or not _is_undone(before, after, files[path].new):
            continue
        # If the inputs changed in that commit and again since, both versions may be generated ones.
        may_be_generated = has_changed_inputs(f"{commit}^", commit) and has_changed_inputs(commit)
        if not may_be_generated:
            yield path


def _list_last_changes(folder: Path, tip: str, paths: Iterable[str]) -> list[tuple[str, str]]:
    """Return (path, last commit that changed it) for the paths that changed in the latest commits up to `tip`."""
    options = ("--format=%x01%H", "--name-only", "-z", "--relative", "--no-renames", "--no-show-signature")
    log = read_git_output(folder, "log", f"-{_SEARCHED_COMMITS}", *options, tip, "--", ".")
    wanted = set(paths)
    commits: dict[str, str] = {}
    # Each entry is `\x01COMMIT\0\nPATH\0PATH\0`. Read the oldest first, so that the latest commit of a file wins.
    _, *entries = log.split(b"\x01")
    for entry in reversed(entries):
        commit, *names = entry.split(b"\0")
        changed = wanted.intersection(os.fsdecode(name.lstrip(b"\n")) for name in names)
        commits.update(dict.fromkeys(changed, commit.decode()))
    return list(commits.items())


def _is_undone(before: bytes, after: bytes, new: bytes) -> bool:
    """Return whether `new` has all the lines that a commit removed from a file, and none that it added."""
    is_removed = not new
    if is_removed or _has_same_wording(before, after):
        return False
    old_lines = set(before.splitlines())
    committed_lines = set(after.splitlines())
    new_lines = set(new.splitlines())
    removed = old_lines - committed_lines
    added = committed_lines - old_lines
    return bool(removed or added) and removed <= new_lines and added.isdisjoint(new_lines)


def _is_same(content: bytes, blob: bytes | None) -> bool:
    return blob is not None and content.replace(b"\r\n", b"\n") == blob.replace(b"\r\n", b"\n")


def _has_same_wording(one: bytes, other: bytes) -> bool:
    return strip_markup(one) == strip_markup(other)
