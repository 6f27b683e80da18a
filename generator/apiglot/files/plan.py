"""Plan changes to a directory.

A plan remembers what it read, and `files/writing.py` applies it only while those files are unchanged.
"""

import contextlib
import errno
import os
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping
from itertools import chain
from pathlib import Path, PurePath

from apiglot.errors import FileChangedError, OutputError
from apiglot.files.journal import TEMPORARY_SUFFIX
from apiglot.model.storage.oversized import read_project_file
from apiglot.output import format_list
from apiglot.record import Record

_ATTEMPTS = 5
_MAX_LISTED_PATHS = 8
_LEFTOVERS = frozenset({".directory", ".ds_store", "desktop.ini", "thumbs.db"})
NOT_PERMITTED = "cannot be written; check the permissions"
NOT_A_FOLDER = "expected a folder but found a file; move or delete it"
_NO_SPACE = "the disk is full; the existing files are intact. Free some space and run again"
_ADVICE = {
    errno.EACCES: NOT_PERMITTED,
    errno.EPERM: NOT_PERMITTED,
    errno.EROFS: "is on a read-only file system; choose another folder",
    errno.ENOSPC: _NO_SPACE,
    errno.EDQUOT: _NO_SPACE,
    errno.EFBIG: _NO_SPACE,
    errno.ENOTDIR: NOT_A_FOLDER,
    errno.EEXIST: NOT_A_FOLDER,
    errno.EISDIR: "expected a file but found a folder; move or delete it",
    errno.ENAMETOOLONG: "the name is too long for this file system; use a shorter folder for the project",
}


class File(Record, frozen=True, kw_only=True):
    """A file to write."""

    path: str
    """POSIX, relative to the folder of the plan."""
    content: bytes


class Plan(Record, frozen=True, kw_only=True):
    """The changes that turn the existing files into the desired ones, sorted by path."""

    added: tuple[File, ...] = ()
    changed: tuple[File, ...] = ()
    removed: tuple[str, ...] = ()
    unchanged: int = 0
    """The number of files that are up to date."""
    read: tuple[tuple[str, bytes | None], ...] = ()
    """The content that the plan expects at a path that it changes, or None for no file. Others are not checked."""
    first: tuple[File, ...] = ()
    """File lists to write before the changes. They have the old and the new files, in case of a crash."""
    last: tuple[File, ...] = ()
    """File lists to write afterwards; an empty one is removed. They do not count as changes."""
    unlisted: tuple[str, ...] = ()
    """Generated files that are missing from their folder's file list. The plan adds them to it."""
    strays: tuple[str, ...] = ()
    """Unlisted files that say that they are generated, but may be the user's copies. The plan leaves them alone."""
    warnings: tuple[str, ...] = ()
    """Problems with the content of the files, one line each."""
    outputs: tuple[str, ...] = ()
    """The added, changed and removed files that are generated, but that someone may have edited all the same."""
    documents: tuple[File, ...] = ()
    """The translated documents, changed or not, which the state folder remembers."""
    taken_in: tuple[str, ...] = ()
    """The files that people edit, and whose whole content Apiglot has parsed and keeps, or has found to be
    its own earlier output. They may be rewritten."""
    edited: tuple[tuple[str, str], ...] = ()
    """The path of each translated document with edits that are in no catalog, and the remedy. They block the plan."""

    def __bool__(self) -> bool:
        """Whether there is anything to do."""
        return bool(self.added or self.changed or self.removed)


def merge_plans(*plans: Plan) -> Plan:
    """Combine plans for different files of one directory."""
    return Plan(
        added=_sort_files(_concatenate(plan.added for plan in plans)),
        changed=_sort_files(_concatenate(plan.changed for plan in plans)),
        removed=_sort_paths(_concatenate(plan.removed for plan in plans)),
        unchanged=sum(plan.unchanged for plan in plans),
        read=_concatenate(plan.read for plan in plans),
        first=_concatenate(plan.first for plan in plans),
        last=_concatenate(plan.last for plan in plans),
        unlisted=_sort_paths(_concatenate(plan.unlisted for plan in plans)),
        strays=_sort_paths(_concatenate(plan.strays for plan in plans)),
        warnings=_concatenate(plan.warnings for plan in plans),
        outputs=_concatenate(plan.outputs for plan in plans),
        documents=_concatenate(plan.documents for plan in plans),
        taken_in=_concatenate(plan.taken_in for plan in plans),
        edited=_concatenate(plan.edited for plan in plans),
    )


def summarize_steps(first: Plan, second: Plan) -> Plan:
    """Return the net changes of two plans that were applied to the same files in turn. It is only for reporting."""
    steps = (*first.added, *first.changed, *second.added, *second.changed)
    written = {file.path: file for file in steps if file.path not in second.removed}
    new_paths = {*list_paths(first.added), *list_paths(second.added)} - set(first.removed)
    total = len(second.added) + len(second.changed) + second.unchanged
    return Plan(
        added=_sort_files(file for file in written.values() if file.path in new_paths),
        changed=_sort_files(file for file in written.values() if file.path not in new_paths),
        removed=_sort_paths({*first.removed, *second.removed} - new_paths - written.keys()),
        unchanged=total - len(written),
    )


def _concatenate[T](parts: Iterable[tuple[T, ...]]) -> tuple[T, ...]:
    return tuple(chain.from_iterable(parts))


def _sort_files(files: Iterable[File]) -> tuple[File, ...]:
    return tuple(sorted(files, key=lambda file: file.path))


def _sort_paths(paths: Iterable[str]) -> tuple[str, ...]:
    return tuple(sorted(paths))


def list_paths(files: Iterable[File]) -> list[str]:
    """Return the path of each file."""
    return [file.path for file in files]


def plan_files(
    desired: Mapping[str, str | bytes],
    existing: Mapping[str, bytes],
    *,
    remove: Iterable[str] = (),
    taken_in: Container[str] = (),
) -> Plan:
    """Compare desired with existing files. Whether they are Apiglot's to change is checked when the plan is applied.

    Args:
        desired: The content that each path should have. Text is written as UTF-8.
        existing: The content that each path has. If `desired` was computed from some of the files, these must be the
            same bytes and not a later reading.
        remove: The existing files to remove, unless they are desired.
        taken_in: See `Plan.taken_in`.

    Raises:
        OutputError: A path leaves the directory.
    """
    added, changed = [], []
    for path, content in sorted(desired.items()):
        check_path(path)
        data = content.encode() if isinstance(content, str) else content
        before = existing.get(path)
        if before is None:
            added.append(File(path=path, content=data))
        # Git for Windows checks files out with CRLF, which is not a change.
        elif before != data and before.replace(b"\r\n", b"\n") != data:
            changed.append(File(path=path, content=data))

    removed = sorted((existing.keys() & set(remove)) - desired.keys())
    touched = list_paths(added) + list_paths(changed) + removed
    return Plan(
        added=tuple(added),
        changed=tuple(changed),
        removed=tuple(removed),
        unchanged=len(desired) - len(added) - len(changed),
        read=tuple((path, existing.get(path)) for path in touched),
        taken_in=tuple(path for path in touched if path in taken_in),
    )


def plan_new_files(desired: Mapping[str, str | bytes]) -> Plan:
    """Plan files that do not exist. If one appears before the plan is applied, it is not overwritten."""
    return plan_files(desired, {})


def refuse_to_overwrite(
    paths: Collection[str], reason: str = "already exists and was not generated by Apiglot; move or delete it"
) -> None:
    """Raise an OutputError that names the paths, if there are any."""
    if not paths:
        return
    first, *others = sorted(paths)
    if others:
        reason += f" (also {format_list(others, _MAX_LISTED_PATHS)})"
    raise OutputError(reason, where=first)


@contextlib.contextmanager
def locate_errors_in(folder: str | Path) -> Iterator[None]:
    """Put `folder` before the path of an OutputError, for plans whose paths are relative to that folder."""
    try:
        yield
    except OutputError as error:
        if error.where:
            error.where = PurePath(folder, error.where).as_posix()
        raise


def retry_if_changed[T](step: Callable[[], T], forget: Callable[[], None] = lambda: None) -> T:
    """Run a step that reads, plans and writes, and start again if someone saved one of its files meanwhile.

    Args:
        step: Returns the result.
        forget: Drops whatever the step has cached of the files.

    Raises:
        FileChangedError: A file changed during every attempt.
    """
    for _ in range(_ATTEMPTS - 1):
        try:
            return step()
        except FileChangedError:
            forget()
    try:
        return step()
    except FileChangedError:
        forget()
        raise


def read_files(root: Path, paths: Iterable[str]) -> dict[str, bytes]:
    """Read those of the files under `root` that exist.

    Raises:
        OutputError: A file cannot be read.
    """
    contents = {}
    try:
        for path in paths:
            content = read_if_present(root / path)
            if content is not None:
                contents[path] = content
    except OSError as error:
        raise convert_os_error(error, root) from None
    return contents


def read_if_present(path: Path) -> bytes | None:
    """Return the content of a file, or None if there is none."""
    try:
        return read_project_file(path) if path.is_file() else None
    except FileNotFoundError:
        return None


def is_leftover(path: str) -> bool:
    """Return whether a file is one that file managers leave behind, such as `.DS_Store` or `._lamp.yaml`."""
    name = path.rpartition("/")[2]
    return name.startswith("._") or name.lower() in _LEFTOVERS


def read_tree(
    root: Path, *folders: str, suffixes: tuple[str, ...] = (), any_case: bool = False, skip: Container[str] = ()
) -> dict[str, bytes]:
    """Read the files in some directories under `root` (default: all), by relative path.

    With `suffixes`, only files that end with one of them are read, in capitals too with `any_case`. Paths are sorted.

    Skips the paths in `skip`, missing directories, links to directories, temporary files and those of file managers.

    Raises:
        OutputError: A file or directory cannot be read.
    """
    contents: dict[str, bytes] = {}
    pending_folders = [folder.rstrip("/") for folder in folders] or [""]
    while pending_folders:
        folder = pending_folders.pop()
        try:
            for entry in list(os.scandir(root / folder)):
                path = f"{folder}/{entry.name}" if folder else entry.name
                if path in skip or entry.name.endswith(TEMPORARY_SUFFIX):
                    continue
                name = entry.name.lower() if any_case else entry.name
                if entry.is_dir(follow_symlinks=False):
                    pending_folders.append(path)
                elif is_leftover(path):
                    continue
                elif (not suffixes or name.endswith(suffixes)) and entry.is_file():
                    contents[path] = read_project_file(entry.path)
        except FileNotFoundError, NotADirectoryError:
            continue
        except OSError as error:
            raise convert_os_error(error, root) from None
    return dict(sorted(contents.items()))


def convert_os_error(error: OSError, root: Path) -> OutputError:
    """Turn an OSError into an error with advice, and with a path relative to `root` if it is inside it."""
    # If a rename fails, the second name is its target.
    name = error.filename if error.filename2 is None else error.filename2
    path = root if name is None else Path(os.fsdecode(name))
    where = path.relative_to(root).as_posix() if path.is_relative_to(root) else str(path)
    advice = _ADVICE.get(error.errno or 0) or error.strerror or str(error)
    return OutputError(advice, where=where)


def relative_path(path: str | PurePath, start: str | PurePath = ".") -> str:
    """Return a POSIX path relative to a folder, or an absolute one if it is on another Windows drive."""
    try:
        return Path(os.path.relpath(path, start)).as_posix()
    except ValueError:
        return Path(path).absolute().as_posix()


def is_inner_path(path: str) -> bool:
    """Return whether a path is relative, normalized and POSIX, and stays inside its directory."""
    if "\\" in path or "\0" in path:
        return False
    return {"", ".", ".."}.isdisjoint(path.split("/"))


def check_path(path: str) -> None:
    """Raise an OutputError unless a path stays inside its directory."""
    if not is_inner_path(path):
        raise OutputError(f"{path!r} is not a path inside the project; it must be relative, with / and without ..")
