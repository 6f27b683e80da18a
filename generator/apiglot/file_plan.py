"""Plan changes to a directory, then apply them. Unchanged files and files that users wrote are never touched."""

from __future__ import annotations

import contextlib
import errno
import os
import re
import stat
from collections.abc import Callable, Collection, Iterable, Mapping
from pathlib import Path, PurePosixPath

from apiglot.errors import OutputError
from apiglot.model.record import Record

Owned = Callable[[str, bytes], bool]
"""Whether a file, by its path and content, is apiglot's own: it may be overwritten and removed."""
_TEMPORARY = ".apiglot-tmp"
_FRONT_MATTER = re.compile(rb"\A---\r?\n(?:.*\r?\n)*?generated_by: *apiglot *\r?\n")
_NOT_PERMITTED = "cannot be written; give this user the right to write there"
_NO_SPACE = "the disk is full; what was there before is whole. Free some space and run again"
_ADVICE = {
    errno.EACCES: _NOT_PERMITTED,
    errno.EPERM: _NOT_PERMITTED,
    errno.EROFS: "is on a file system that is mounted read-only; choose another folder",
    errno.ENOSPC: _NO_SPACE,
    errno.EDQUOT: _NO_SPACE,
    errno.EFBIG: _NO_SPACE,
    errno.ENOTDIR: "a file stands where a folder is needed; move or delete it",
    errno.EEXIST: "a file stands where a folder is needed; move or delete it",
    errno.EISDIR: "a folder stands where a file is needed; move or delete it",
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

    def __bool__(self) -> bool:
        """Whether there is anything to do."""
        return bool(self.added or self.changed or self.removed)


def own_directories(*folders: str) -> Owned:
    """Return a predicate that treats every file in these directories as generated. "" is the whole tree."""
    prefixes = tuple(f"{folder}/" if folder else "" for folder in folders)
    return lambda path, _: path.startswith(prefixes)


def is_generated_page(_: str, content: bytes) -> bool:
    """Return whether a page's front matter has `generated_by: apiglot`."""
    return content.startswith(b"---") and _FRONT_MATTER.match(content.partition(b"\n---")[0] + b"\n") is not None


def plan_files(desired: Mapping[str, str | bytes], existing: Mapping[str, bytes], owned: Owned) -> Plan:
    """Compare desired with existing files. Only files that `owned` accepts are changed or removed.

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
            if not owned(path, before):
                raise OutputError("stands in the way and was not written by apiglot; move or delete it", where=path)
            changed.append(File(path=path, content=data))
    removed = sorted(path for path, content in existing.items() if path not in desired and owned(path, content))
    same = len(desired) - len(added) - len(changed)
    return Plan(added=tuple(added), changed=tuple(changed), removed=tuple(removed), unchanged=same)


def read_tree(root: Path, *folders: str, suffixes: tuple[str, ...] = ()) -> dict[str, bytes]:
    """Read the files in some directories under `root` (default: all), by relative path.

    Skips missing directories, symbolic links to directories and leftover temporary files.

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
                if entry.is_dir(follow_symlinks=False):
                    waiting.append(path)
                elif entry.name.endswith(suffixes or "") and not entry.name.endswith(_TEMPORARY) and entry.is_file():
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
        OutputError: A path leaves the directory, a target is not writable, or the disk is full.
    """
    try:
        _apply(plan, Path(os.path.realpath(root / folder)))
    except OutputError as error:
        raise OutputError(error.message, where=f"{folder}/{error.where}" if folder else error.where) from None


def _apply(plan: Plan, top: Path) -> None:
    try:
        if plan:
            # A new project does not have it yet.
            top.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise convert_os_error(error, top.parent) from None
    _check_targets(plan, top)
    written = [*plan.added, *plan.changed]
    in_the_way = _find_blocking_files(plan)
    try:
        _remove_temporary_files({(top / file.path).parent for file in written})
        _remove(top, in_the_way)
        for file in written:
            _write(top / file.path, file.content)
        _remove(top, [path for path in plan.removed if path not in in_the_way])
    except OSError as error:
        raise convert_os_error(error, top) from None


def convert_os_error(error: OSError, root: Path) -> OutputError:
    """Turn an OSError into an error with advice and a path relative to `root`."""
    name = error.filename if error.filename2 is None else error.filename2
    path = Path(os.fsdecode(name)) if name is not None else root
    if path.name.endswith(_TEMPORARY):
        path = path.with_name(path.name.removeprefix(".").removesuffix(_TEMPORARY))
    where = path.relative_to(root).as_posix() if path.is_relative_to(root) else str(path)
    return OutputError(_ADVICE.get(error.errno or 0, error.strerror or str(error)), where=where)


def _check_path(path: str) -> None:
    pure = PurePosixPath(path)
    if not pure.parts or pure.is_absolute() or ".." in pure.parts or "\\" in path or "\0" in path or str(pure) != path:
        raise OutputError(f"{path!r} is not a path inside the project; it must be relative, with / and without ..")


def _check_targets(plan: Plan, top: Path) -> None:
    """Raise for any write that is certain to fail."""
    existing = [*(file.path for file in plan.changed), *plan.removed]
    paths = [*(file.path for file in plan.added), *existing]
    for path in paths:
        _check_path(path)
    for folder in sorted({path.rpartition("/")[0] for path in paths}):
        _check_folder(top, folder, plan.removed)
    for path in existing:
        with contextlib.suppress(FileNotFoundError):
            mode = os.lstat(top / path).st_mode
            if stat.S_ISLNK(mode):
                raise OutputError("is a link, which apiglot does not replace; put the file itself there", where=path)
            if not mode & 0o222:
                raise OutputError("is read-only; make it writable (chmod u+w) and run again", where=path)


def _check_folder(top: Path, folder: str, removed: tuple[str, ...]) -> None:
    place = Path(os.path.realpath(top / folder))
    if not place.is_relative_to(top):
        raise OutputError("leads out of the project through a link; put the folder itself there", where=folder)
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


def _write(target: Path, content: bytes) -> None:
    temporary = target.with_name(f".{target.name}{_TEMPORARY}")
    try:
        target.parent.mkdir(parents=True, exist_ok=True)
        with temporary.open("xb") as file:
            file.write(content)
        with contextlib.suppress(FileNotFoundError):
            temporary.chmod(stat.S_IMODE(target.stat().st_mode))
        temporary.replace(target)
    except BaseException as error:
        with contextlib.suppress(OSError):
            temporary.unlink()
        if isinstance(error, OSError) and error.filename is None:
            # A write, unlike an open, does not say of which file.
            error.filename = str(target)
        raise


def _remove(top: Path, paths: Collection[str]) -> None:
    """Remove files and the folders that they leave empty."""
    for path in paths:
        (top / path).unlink(missing_ok=True)
    folders = {parent for path in paths for parent in PurePosixPath(path).parents} - {PurePosixPath()}
    for folder in sorted(folders, reverse=True):
        with contextlib.suppress(OSError):
            (top / folder).rmdir()
