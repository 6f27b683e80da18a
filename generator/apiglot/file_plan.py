"""Plan changes to a directory, then apply them.

A plan remembers what it read, and is applied only while those files are unchanged. `ownership.py` decides which files
of an output folder a plan may touch.
"""

from __future__ import annotations

import contextlib
import errno
import os
import re
import stat
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping
from pathlib import Path, PurePath, PurePosixPath
from typing import TypeVar

from apiglot.errors import FileChangedError, OutputError
from apiglot.output import format_list
from apiglot.record import Record

Owned = Callable[[str, bytes], bool]
"""Whether a file, by its path and content, is apiglot's own: it may be overwritten and removed."""
_T = TypeVar("_T")
_ATTEMPTS = 5
_NAMED = 8
_TEMPORARY = ".apiglot-tmp"
_LEFTOVERS = frozenset({".directory", ".ds_store", "desktop.ini", "thumbs.db"})
_FRONT_MATTER = re.compile(rb"\A---\r?\n(?:.*\r?\n)*?generated_by: *apiglot *\r?\n")
_NOT_PERMITTED = "cannot be written; check the permissions"
_NO_SPACE = "the disk is full; the existing files are intact. Free some space and run again"
_ADVICE = {
    errno.EACCES: _NOT_PERMITTED,
    errno.EPERM: _NOT_PERMITTED,
    errno.EROFS: "is on a read-only file system; choose another folder",
    errno.ENOSPC: _NO_SPACE,
    errno.EDQUOT: _NO_SPACE,
    errno.EFBIG: _NO_SPACE,
    errno.ENOTDIR: "expected a folder but found a file; move or delete it",
    errno.EEXIST: "expected a folder but found a file; move or delete it",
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
    """Ownership records to write before the changes. They list the old and the new files, in case of a crash."""
    last: tuple[File, ...] = ()
    """Records to write afterwards; an empty one is removed. Records do not count as changes."""
    unlisted: tuple[str, ...] = ()
    """Generated files that are missing from their folder's record. The plan adds them to it."""
    strays: tuple[str, ...] = ()
    """Unlisted files that say that they are generated, but may be the user's copies. The plan leaves them alone."""

    def __bool__(self) -> bool:
        """Whether there is anything to do."""
        return bool(self.added or self.changed or self.removed)


def merge_plans(*plans: Plan) -> Plan:
    """Combine plans for different files of one directory."""
    return Plan(
        added=tuple(sorted((file for plan in plans for file in plan.added), key=lambda file: file.path)),
        changed=tuple(sorted((file for plan in plans for file in plan.changed), key=lambda file: file.path)),
        removed=tuple(sorted(path for plan in plans for path in plan.removed)),
        unchanged=sum(plan.unchanged for plan in plans),
        read=tuple(each for plan in plans for each in plan.read),
        first=tuple(file for plan in plans for file in plan.first),
        last=tuple(file for plan in plans for file in plan.last),
        unlisted=tuple(sorted(path for plan in plans for path in plan.unlisted)),
        strays=tuple(sorted(path for plan in plans for path in plan.strays)),
    )


def is_generated_page(_: str, content: bytes) -> bool:
    """Return whether a page's front matter has `generated_by: apiglot`."""
    return content.startswith(b"---") and _FRONT_MATTER.match(content.partition(b"\n---")[0] + b"\n") is not None


def plan_files(desired: Mapping[str, str | bytes], existing: Mapping[str, bytes], owned: Owned) -> Plan:
    """Compare desired with existing files. Only files that `owned` accepts are changed or removed.

    If `desired` was computed from some of the files, `existing` must be the same bytes and not a later reading.

    Raises:
        OutputError: A path leaves the directory, or a file that is not owned would be overwritten.
    """
    added, changed = [], []
    for path, content in sorted(desired.items()):
        _check_path(path)
        data = content.encode() if isinstance(content, str) else content
        before = existing.get(path)
        if before is None:
            added.append(File(path=path, content=data))
        # Git for Windows checks files out with CRLF, which is not a change.
        elif before != data and before.replace(b"\r\n", b"\n") != data:
            changed.append(File(path=path, content=data))
    refuse_to_overwrite([file.path for file in changed if not owned(file.path, existing[file.path])])
    removed = sorted(path for path, content in existing.items() if path not in desired and owned(path, content))
    touched = (*(file.path for file in (*added, *changed)), *removed)
    return Plan(
        added=tuple(added),
        changed=tuple(changed),
        removed=tuple(removed),
        unchanged=len(desired) - len(added) - len(changed),
        read=tuple((path, existing.get(path)) for path in touched),
    )


def plan_new_files(desired: Mapping[str, str | bytes]) -> Plan:
    """Plan files that do not exist. If one appears before the plan is applied, it is not overwritten."""
    return plan_files(desired, {}, lambda *_: False)


def refuse_to_overwrite(
    paths: Collection[str], reason: str = "already exists and was not generated by Apiglot; move or delete it"
) -> None:
    """Raise an OutputError that names the paths, if there are any."""
    if paths:
        first, *others = sorted(paths)
        raise OutputError(f"{reason} (also {format_list(others, _NAMED)})" if others else reason, where=first)


def retry_if_changed(step: Callable[[], _T], forget: Callable[[], None] = lambda: None) -> _T:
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
    try:
        return {path: content for path in paths if (content := _read_if_present(root / path)) is not None}
    except OSError as error:
        raise convert_os_error(error, root) from None


def _read_if_present(path: Path) -> bytes | None:
    try:
        return _read(str(path)) if path.is_file() else None
    except FileNotFoundError:
        return None


def is_leftover(path: str) -> bool:
    """Return whether a file is one that file managers leave behind, such as `.DS_Store` or `._lamp.yaml`."""
    name = path.rpartition("/")[2]
    return name.startswith("._") or name.lower() in _LEFTOVERS


def read_tree(root: Path, *folders: str, suffixes: tuple[str, ...] = (), skip: Container[str] = ()) -> dict[str, bytes]:
    """Read the files in some directories under `root` (default: all), by relative path.

    Skips the paths in `skip`, missing directories, links to directories, temporary files and those of file managers.

    Raises:
        OutputError: A file or directory cannot be read.
    """
    found: dict[str, bytes] = {}
    waiting = [folder.rstrip("/") for folder in folders] or [""]
    while waiting:
        folder = waiting.pop()
        try:
            for entry in os.scandir(root / folder):
                path = f"{folder}/{entry.name}" if folder else entry.name
                if path in skip:
                    continue
                if entry.is_dir(follow_symlinks=False):
                    waiting.append(path)
                elif entry.name.endswith(_TEMPORARY) or is_leftover(path):
                    continue
                elif entry.name.endswith(suffixes or "") and entry.is_file():
                    found[path] = _read(entry.path)
        except (FileNotFoundError, NotADirectoryError):
            continue
        except OSError as error:
            raise convert_os_error(error, root) from None
    return dict(sorted(found.items()))


def _read(path: str) -> bytes:
    with open(path, "rb", buffering=0) as file:  # noqa: PTH123 - os.scandir gives strings; Path costs more than reading
        return file.read()


def apply_plan(plan: Plan, root: Path, folder: str = "") -> None:
    """Write a plan whose paths are relative to `root / folder`.

    Predictable failures are raised before the first write. Each file is replaced atomically, so a concurrent reader or
    an interrupted run never sees a partial file.

    Raises:
        FileChangedError: A file is no longer as the plan read it. Nothing was changed.
        OutputError: A path leaves the directory, a target is not writable, or the disk is full.
    """
    try:
        _apply(plan, Path(os.path.realpath(root / folder)))
    except OutputError as error:
        raise type(error)(error.message, where=f"{folder}/{error.where}" if folder else error.where) from None


def _apply(plan: Plan, top: Path) -> None:
    try:
        if plan or plan.first:
            # A new project does not have it yet.
            top.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise convert_os_error(error, top.parent) from None
    _check_targets(plan, top)
    written = [*plan.first, *plan.added, *plan.changed]
    in_the_way = _find_blocking_files(plan)
    transaction = _Transaction(top, dict(plan.read))
    try:
        for file in plan.changed:
            transaction.verify(file.path, file.content)
        for path in plan.removed:
            transaction.verify(path)
        _remove_temporary_files({(top / file.path).parent for file in written})
        transaction.remove(in_the_way)
        for file in written:
            transaction.write(file)
        transaction.remove([path for path in plan.removed if path not in in_the_way])
        for file in (file for file in plan.last if file.content):
            transaction.write(file)
        transaction.remove([file.path for file in plan.last if not file.content])
    except FileChangedError:
        transaction.undo()
        raise
    except OSError as error:
        raise convert_os_error(error, top) from None


class _Transaction:
    """Changes files one by one, and looks at each again just before it does. Editors do not take Apiglot's lock."""

    def __init__(self, top: Path, expected: Mapping[str, bytes | None]) -> None:
        self._top = top
        self._expected = expected
        self._done: list[tuple[str, bytes | None, bytes | None]] = []
        """The path of each change, with the content before and after it."""

    def verify(self, path: str, desired: bytes | None = None) -> bytes | None:
        """Return the content of a file, unless it is neither the expected nor the desired one."""
        current = _read_if_present(self._top / path)
        # A file that is gone has no content to lose.
        if current not in (None, desired, self._expected.get(path, current)):
            raise FileChangedError(where=path)
        return current

    def write(self, file: File) -> None:
        with _replacing(self._top / file.path, file.content):
            before = self.verify(file.path, file.content)
        self._done.append((file.path, before, file.content))

    def remove(self, paths: Collection[str]) -> None:
        """Remove files and the folders that they leave empty."""
        for path in paths:
            before = self.verify(path)
            (self._top / path).unlink(missing_ok=True)
            self._done.append((path, before, None))
        remove_empty_folders(self._top, paths)

    def undo(self) -> None:
        """Restore the files. Half a plan could have taken a translation out of one file but not put it in another."""
        for path, before, after in reversed(self._done):
            with contextlib.suppress(OSError, FileChangedError):
                restore = _Transaction(self._top, {path: after})
                if before is None:
                    restore.remove([path])
                else:
                    restore.write(File(path=path, content=before))


def convert_os_error(error: OSError, root: Path) -> OutputError:
    """Turn an OSError into an error with advice and a path relative to `root`."""
    name = error.filename if error.filename2 is None else error.filename2
    path = Path(os.fsdecode(name)) if name is not None else root
    if path.name.endswith(_TEMPORARY):
        path = path.with_name(path.name.removeprefix(".").removesuffix(_TEMPORARY))
    where = path.relative_to(root).as_posix() if path.is_relative_to(root) else str(path)
    return OutputError(_ADVICE.get(error.errno or 0, error.strerror or str(error)), where=where)


def relative_path(path: str | PurePath, start: str | PurePath = ".") -> str:
    """Return a POSIX path relative to a folder, or an absolute one if it is on another Windows drive."""
    try:
        return Path(os.path.relpath(path, start)).as_posix()
    except ValueError:
        return Path(path).absolute().as_posix()


def is_inner_path(path: str) -> bool:
    """Return whether a path is relative, normalized and POSIX, and stays inside its directory."""
    return not ({"", ".", ".."} & set(path.split("/")) or "\\" in path or "\0" in path)


def _check_path(path: str) -> None:
    if not is_inner_path(path):
        raise OutputError(f"{path!r} is not a path inside the project; it must be relative, with / and without ..")


def _check_targets(plan: Plan, top: Path) -> None:
    """Raise for any write that is certain to fail."""
    existing = [*(file.path for file in plan.changed), *plan.removed]
    paths = [*(file.path for file in (*plan.first, *plan.added)), *existing]
    for path in paths:
        _check_path(path)
    for folder in sorted({path.rpartition("/")[0] for path in paths}):
        _check_folder(top, folder, plan.removed)
    for path in existing:
        with contextlib.suppress(FileNotFoundError):
            mode = os.lstat(top / path).st_mode
            if stat.S_ISLNK(mode):
                raise OutputError(
                    "is a symbolic link, which Apiglot does not overwrite; replace it with a regular file", where=path
                )
            if not mode & 0o222:
                raise OutputError("is read-only; make it writable (chmod u+w) and run again", where=path)


def _check_folder(top: Path, folder: str, removed: tuple[str, ...]) -> None:
    place = Path(os.path.realpath(top / folder))
    if not place.is_relative_to(top):
        raise OutputError(
            "is a symbolic link to a folder outside the project; replace it with a real folder", where=folder
        )
    while not place.exists() and place != top:
        place = place.parent
    if not place.is_dir() and place.relative_to(top).as_posix() not in removed:
        raise OutputError(_ADVICE[errno.ENOTDIR], where=place.relative_to(top).as_posix())
    if place.is_dir() and not os.access(place, os.W_OK | os.X_OK):
        raise OutputError(_NOT_PERMITTED, where=place.relative_to(top).as_posix())


def _find_blocking_files(plan: Plan) -> set[str]:
    """Return the files to remove first: they have the name of a new file or directory, ignoring case."""
    needed = {file.path.casefold() for file in plan.added}
    needed.update(parent.as_posix().casefold() for file in plan.added for parent in PurePosixPath(file.path).parents)
    return {path for path in plan.removed if path.casefold() in needed}


def _remove_temporary_files(folders: Iterable[Path]) -> None:
    """Remove the temporary files of a killed run."""
    for folder in folders:
        for path in folder.glob(f".*{_TEMPORARY}"):
            path.unlink()


@contextlib.contextmanager
def _replacing(target: Path, content: bytes) -> Iterator[None]:
    """Write the content beside a file, and move it into place if the block does not raise."""
    temporary = target.with_name(f".{target.name}{_TEMPORARY}")
    try:
        target.parent.mkdir(parents=True, exist_ok=True)
        with temporary.open("xb") as file:
            file.write(content)
        with contextlib.suppress(FileNotFoundError):
            temporary.chmod(stat.S_IMODE(target.stat().st_mode))
        yield
        temporary.replace(target)
    except BaseException as error:
        with contextlib.suppress(OSError):
            temporary.unlink()
        if isinstance(error, OSError) and error.filename is None:
            # A write, unlike an open, does not say of which file.
            error.filename = str(target)
        raise


def remove_empty_folders(top: Path, paths: Iterable[str]) -> None:
    """Remove the folders below `top` that the removal of some files left empty."""
    folders = {parent for path in paths for parent in PurePosixPath(path).parents} - {PurePosixPath()}
    for folder in sorted(folders, reverse=True):
        with contextlib.suppress(OSError):
            (top / folder).rmdir()
