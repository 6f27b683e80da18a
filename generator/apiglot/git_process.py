"""Run git so that it finds the repository from a folder, even inside a git hook."""

import io
import os
import re
import subprocess
from collections.abc import Iterable
from pathlib import Path

_REPOSITORY_VARIABLES = re.compile(
    r"GIT_(DIR|WORK_TREE|IMPLICIT_WORK_TREE|COMMON_DIR|INDEX_FILE|PREFIX|OBJECT_DIRECTORY|\w+_PATHSPECS)"
)
"""Git sets these for hooks. They would make it take the current folder for the top of the repository."""
_OPERATIONS = {
    "MERGE_HEAD": ("MERGE_HEAD",),
    "CHERRY_PICK_HEAD": ("MERGE_MSG",),
    "REBASE_HEAD": ("rebase-merge", "rebase-apply"),
}
"""For the ref of each operation's incoming commit, the files in `.git` that exist while it is under way.

REBASE_HEAD can remain after the rebase, and CHERRY_PICK_HEAD is no file in a repository that uses reftable.
"""
_OBJECT_HEADER = re.compile(rb"[0-9a-f]+ (\w+) (\d+)\n")
"""The id, type and size that `git cat-file --batch` prints before an object: `9bd3150e blob 120`."""


def copy_environment() -> dict[str, str]:
    """Return the environment for a program that may run git, without the variables that select a repository."""
    return {name: value for name, value in os.environ.items() if not _REPOSITORY_VARIABLES.fullmatch(name)}


def run_git(
    folder: Path, *arguments: str, stdin: bytes = b"", may_fetch: bool = True
) -> subprocess.CompletedProcess[bytes]:
    """Run git in a folder and capture its output. Paths are not patterns.

    Without `may_fetch`, a partial clone does not download the objects that it lacks.

    Raises:
        FileNotFoundError: Git is not installed.
    """
    command = ["git", "--literal-pathspecs", "-C", str(folder), *arguments]
    environment = copy_environment() | ({} if may_fetch else {"GIT_NO_LAZY_FETCH": "1"})
    return subprocess.run(command, input=stdin, capture_output=True, check=False, env=environment)  # noqa: S603


def read_git_output(folder: Path, *arguments: str) -> bytes:
    """Return the output of git, or nothing if it fails, as it does outside a repository."""
    try:
        result = run_git(folder, *arguments)
    except FileNotFoundError:
        return b""
    return b"" if result.returncode else result.stdout


def read_head(folder: Path) -> str:
    """Return the current commit, or "" if there is none."""
    return read_git_output(folder, "rev-parse", "--verify", "--quiet", "HEAD").decode().strip()


def is_shallow_clone(folder: Path) -> bool:
    """Return whether a folder is in a clone that lacks earlier commits."""
    return read_git_output(folder, "rev-parse", "--is-shallow-repository").strip() == b"true"


def format_full_fetch(remote: str = "origin") -> str:
    """Return the command that completes a shallow clone. After `clone --depth`, a plain fetch gets only one branch."""
    return f'git fetch --unshallow --tags {remote} "+refs/heads/*:refs/remotes/{remote}/*"'


def read_committed_file(file: Path, commit: str) -> bytes:
    """Return the content that a file has in a commit, or nothing if it has none."""
    return read_git_output(file.parent, "cat-file", "blob", f"{commit}:./{file.name}") if commit else b""


def merge_trees(folder: Path, ours: str, theirs: str) -> str:
    """Return the tree that merging two commits gives, with conflict markers, or "" if git cannot. It needs git 2.38."""
    return run_git(folder, "merge-tree", "--write-tree", ours, theirs).stdout.partition(b"\n")[0].decode()


def list_committed_files(folder: Path) -> set[Path]:
    """Return the files below a folder that the current commit has."""
    return _list_files(folder, "ls-tree", "-r", "-z", "--name-only", "HEAD")


def list_changed_files(folder: Path, *commits: str) -> set[Path]:
    """Return the tracked files below a folder that differ between two commits, or between one and the work tree."""
    return _list_files(
        folder, "--no-optional-locks", "diff", "-z", "--name-only", "--no-renames", "--relative", *commits
    )


def _list_files(folder: Path, *arguments: str) -> set[Path]:
    names = read_git_output(folder, *arguments, "--").split(b"\0")
    return {folder / os.fsdecode(name) for name in names if name}


def read_blobs(folder: Path, names: Iterable[str], *, may_fetch: bool = True) -> dict[str, bytes]:
    """Return the content of the files that exist among some object names, such as `HEAD:./index.md`."""
    # The request has one name per line.
    wanted = [name for name in dict.fromkeys(names) if "\n" not in name]
    if not wanted:
        return {}
    request = os.fsencode("".join(f"{name}\n" for name in wanted))
    try:
        output = io.BytesIO(run_git(folder, "cat-file", "--batch", stdin=request, may_fetch=may_fetch).stdout)
    except FileNotFoundError:
        return {}

    blobs = {}
    for name in wanted:
        if header := _OBJECT_HEADER.fullmatch(output.readline()):
            object_type, size = header.groups()
            content = output.read(int(size) + 1)[:-1]  # A line break follows each object.
            if object_type == b"blob":
                blobs[name] = content
    return blobs


def find_incoming_commit(folder: Path) -> tuple[str, str] | None:
    """Return the commit that a stopped merge, cherry-pick or rebase brings in, and the base of that merge."""
    git_folder = read_git_output(folder, "rev-parse", "--absolute-git-dir").rstrip(b"\r\n")
    if not git_folder:
        return None
    for name, state_files in _OPERATIONS.items():
        if not any(Path(os.fsdecode(git_folder), file).exists() for file in state_files):
            continue
        if commit := read_git_output(folder, "rev-parse", "--verify", "--quiet", name).decode().strip():
            arguments = ("merge-base", "HEAD", commit) if name == "MERGE_HEAD" else ("rev-parse", f"{commit}^")
            return commit, read_git_output(folder, *arguments).decode().strip()
    return None
