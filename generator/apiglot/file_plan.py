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
from contextvars import ContextVar
from functools import partial
from itertools import chain
from pathlib import Path, PurePath, PurePosixPath
from typing import TypeVar

from apiglot.errors import FileChangedError, OutputError
from apiglot.journal import PROJECT_JOURNAL, TEMPORARY_SUFFIX, Journal
from apiglot.output import format_list
from apiglot.record import Record
from apiglot.signals import defer_signals, unwind_on_termination

Owned = Callable[[str, bytes], bool]
"""Whether a file, by its path and content, is apiglot's own: it may be overwritten and removed."""
_T = TypeVar("_T")
_ATTEMPTS = 5
_MAX_LISTED_PATHS = 8
_PLAN_JOURNAL = f".plan{TEMPORARY_SUFFIX}"
"""The journal of a plan that is applied outside a project's lock. No later command undoes it."""
_JOURNAL: ContextVar[Journal | None] = ContextVar("journal", default=None)
_ANY_WRITE_PERMISSION = stat.S_IWUSR | stat.S_IWGRP | stat.S_IWOTH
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
    warnings: tuple[str, ...] = ()
    """Problems with the content of the files, one line each."""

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
    )


def summarize_steps(first: Plan, second: Plan) -> Plan:
    """Return the net changes of two plans that were applied to the same files in turn. It is only for reporting."""
    steps = (*first.added, *first.changed, *second.added, *second.changed)
    written = {file.path: file for file in steps if file.path not in second.removed}
    new_paths = {*_list_paths(first.added), *_list_paths(second.added)} - set(first.removed)
    total = len(second.added) + len(second.changed) + second.unchanged
    return Plan(
        added=_sort_files(file for file in written.values() if file.path in new_paths),
        changed=_sort_files(file for file in written.values() if file.path not in new_paths),
        removed=_sort_paths({*first.removed, *second.removed} - new_paths - written.keys()),
        unchanged=total - len(written),
    )


def _concatenate(parts: Iterable[tuple[_T, ...]]) -> tuple[_T, ...]:
    return tuple(chain.from_iterable(parts))


def _sort_files(files: Iterable[File]) -> tuple[File, ...]:
    return tuple(sorted(files, key=lambda file: file.path))


def _sort_paths(paths: Iterable[str]) -> tuple[str, ...]:
    return tuple(sorted(paths))


def _list_paths(files: Iterable[File]) -> list[str]:
    return [file.path for file in files]


def is_generated_page(_path: str, content: bytes) -> bool:
    """Return whether a page's front matter has `generated_by: apiglot`. This function can serve as an `Owned`."""
    if not content.startswith(b"---"):
        return False
    front_matter, _, _ = content.partition(b"\n---")
    return _FRONT_MATTER.match(front_matter + b"\n") is not None


def plan_files(desired: Mapping[str, str | bytes], existing: Mapping[str, bytes], owned: Owned) -> Plan:
    """Compare desired with existing files. Only files that `owned` accepts are changed or removed.

    Args:
        desired: The content that each path should have. Text is written as UTF-8.
        existing: The content that each path has. If `desired` was computed from some of the files, these must be the
            same bytes and not a later reading.
        owned: Called for each existing file that differs from `desired` or is not in it.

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

    foreign_paths = [file.path for file in changed if not owned(file.path, existing[file.path])]
    refuse_to_overwrite(foreign_paths)

    removed = sorted(path for path, content in existing.items() if path not in desired and owned(path, content))
    touched = _list_paths(added) + _list_paths(changed) + removed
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
    contents = {}
    try:
        for path in paths:
            content = _read_if_present(root / path)
            if content is not None:
                contents[path] = content
    except OSError as error:
        raise convert_os_error(error, root) from None
    return contents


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

    With `suffixes`, only files whose names end with one of them are read. The result is sorted by path.

    Skips the paths in `skip`, missing directories, links to directories, temporary files and those of file managers.

    Raises:
        OutputError: A file or directory cannot be read.
    """
    contents: dict[str, bytes] = {}
    pending_folders = [folder.rstrip("/") for folder in folders] or [""]
    while pending_folders:
        folder = pending_folders.pop()
        try:
            for entry in os.scandir(root / folder):
                path = f"{folder}/{entry.name}" if folder else entry.name
                if path in skip or entry.name.endswith(TEMPORARY_SUFFIX):
                    continue
                if entry.is_dir(follow_symlinks=False):
                    pending_folders.append(path)
                elif is_leftover(path):
                    continue
                elif entry.name.endswith(suffixes or "") and entry.is_file():
                    contents[path] = _read(entry.path)
        except (FileNotFoundError, NotADirectoryError):
            continue
        except OSError as error:
            raise convert_os_error(error, root) from None
    return dict(sorted(contents.items()))


def _read(path: str) -> bytes:
    with open(path, "rb", buffering=0) as file:  # noqa: PTH123 - os.scandir gives strings; Path costs more than reading
        return file.read()


def apply_plan(plan: Plan, root: Path, folder: str = "") -> None:
    """Write a plan whose paths are relative to `root / folder`.

    Predictable failures are raised before the first write. Each file is replaced atomically, so a concurrent reader or
    an interrupted run never sees a partial file. After an error or an interrupt, all files are as before.

    Raises:
        FileChangedError: A file is no longer as the plan read it. Nothing was changed.
        OutputError: A path leaves the directory, a target is not writable, or the disk is full.
    """
    top = Path(os.path.realpath(root / folder))
    try:
        if plan or plan.first:
            # A new project does not have it yet.
            top.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        raise convert_os_error(error, Path(os.path.realpath(root)) if folder else top.parent) from None
    with locate_errors_in(folder):
        _apply(plan, top)


@contextlib.contextmanager
def all_or_nothing(root: Path, name: str = PROJECT_JOURNAL) -> Iterator[Journal]:
    """Undo every plan that a block has applied, in any folder, if the block raises.

    Args:
        root: The folder in which to keep the journal.
        name: The name of the journal.
    """
    journal = Journal(root, name)
    token = _JOURNAL.set(journal)
    try:
        yield journal
    except BaseException:
        with defer_signals():
            _undo(journal, root)
            journal.discard()
        raise
    else:
        journal.discard()
    finally:
        _JOURNAL.reset(token)


def _undo(journal: Journal, root: Path, start: int = 0) -> None:
    try:
        journal.undo(start)
    except OSError as error:
        message = f"could not be restored after a failed write ({error.strerror}); fix that and run again"
        raise OutputError(message, where=convert_os_error(error, root).where) from None


def _apply(plan: Plan, top: Path) -> None:
    _check_targets(plan, top)

    with contextlib.ExitStack() as stack:
        journal = _JOURNAL.get()
        if journal is None:
            stack.enter_context(unwind_on_termination())
            journal = stack.enter_context(all_or_nothing(top, _PLAN_JOURNAL))
        start = len(journal)
        try:
            _change_files(plan, top, journal)
        except (FileChangedError, OSError) as error:
            # The caller may plan again and go on.
            _undo(journal, top, start)
            if isinstance(error, OSError):
                raise convert_os_error(error, top) from None
            raise


def _change_files(plan: Plan, top: Path, journal: Journal) -> None:
    writer = _Writer(top, dict(plan.read), journal)
    for file in plan.changed:
        writer.verify(file.path, file.content)
    for path in plan.removed:
        writer.verify(path)

    files_to_write = [*plan.first, *plan.added, *plan.changed]
    _remove_temporary_files({(top / file.path).parent for file in files_to_write})
    blocking_paths = _find_blocking_files(plan)
    with journal.keep_translations_visible(top / path for path in (*_list_paths(files_to_write), *plan.removed)):
        writer.remove(blocking_paths)
        for file in files_to_write:
            writer.write(file)
        writer.remove([path for path in plan.removed if path not in blocking_paths])
    # The copies of PO files may have kept a folder from being empty.
    remove_empty_folders(top, plan.removed)

    for record in plan.last:
        if record.content:
            writer.write(record)
    writer.remove([record.path for record in plan.last if not record.content])


class _Writer:
    """Changes files one by one, and looks at each again just before it does. Editors do not take Apiglot's lock."""

    def __init__(self, top: Path, expected: Mapping[str, bytes | None], journal: Journal) -> None:
        self._top = top
        self._expected = expected
        self._journal = journal

    def verify(self, path: str, desired: bytes | None = None) -> None:
        """Raise a FileChangedError if the content of a file is neither the expected nor the desired one."""
        current = _read_if_present(self._top / path)
        # A file that is gone has no content to lose.
        if current is not None and path in self._expected and current not in (desired, self._expected[path]):
            raise FileChangedError(where=path)

    def write(self, file: File) -> None:
        self._journal.write(self._top / file.path, file.content, partial(self.verify, file.path, file.content))

    def remove(self, paths: Collection[str]) -> None:
        """Remove files and the folders that they leave empty."""
        for path in paths:
            self._journal.remove(self._top / path, partial(self.verify, path))
        remove_empty_folders(self._top, paths)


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


def _check_path(path: str) -> None:
    if not is_inner_path(path):
        raise OutputError(f"{path!r} is not a path inside the project; it must be relative, with / and without ..")


def _check_targets(plan: Plan, top: Path) -> None:
    """Raise an OutputError for any write that is certain to fail."""
    existing_paths = [*_list_paths(plan.changed), *plan.removed]
    paths = _list_paths(plan.first) + _list_paths(plan.added) + existing_paths
    for path in paths:
        _check_path(path)
    folders = {path.rpartition("/")[0] for path in paths}
    for folder in sorted(folders):
        _check_folder(top, folder, plan.removed)
    for path in existing_paths:
        _check_replaceable(top, path)


def _check_replaceable(top: Path, path: str) -> None:
    try:
        mode = os.lstat(top / path).st_mode
    except FileNotFoundError:
        return
    if stat.S_ISLNK(mode):
        raise OutputError(
            "is a symbolic link, which Apiglot does not overwrite; replace it with a regular file", where=path
        )
    if not mode & _ANY_WRITE_PERMISSION:
        raise OutputError("is read-only; make it writable (chmod u+w) and run again", where=path)


def _check_folder(top: Path, folder: str, removed: tuple[str, ...]) -> None:
    """Check that a folder is writable or can be created. A file may be in its way only if the plan removes it."""
    real_path = Path(os.path.realpath(top / folder))
    if not real_path.is_relative_to(top):
        raise OutputError(
            "is a symbolic link to a folder outside the project; replace it with a real folder", where=folder
        )

    nearest_existing = real_path
    while not nearest_existing.exists() and nearest_existing != top:
        nearest_existing = nearest_existing.parent
    where = nearest_existing.relative_to(top).as_posix()
    if nearest_existing.is_dir():
        if not os.access(nearest_existing, os.W_OK | os.X_OK):
            raise OutputError(_NOT_PERMITTED, where=where)
    elif where not in removed:
        raise OutputError(_ADVICE[errno.ENOTDIR], where=where)


def _find_blocking_files(plan: Plan) -> set[str]:
    """Return the files to remove first: they have the name of a new file or directory, ignoring case."""
    needed = set()
    for file in plan.added:
        needed.add(file.path.casefold())
        for parent in PurePosixPath(file.path).parents:
            needed.add(parent.as_posix().casefold())
    return {path for path in plan.removed if path.casefold() in needed}


def _remove_temporary_files(folders: Iterable[Path]) -> None:
    """Remove the temporary files of a killed run."""
    for folder in folders:
        for path in folder.glob(f".*{TEMPORARY_SUFFIX}"):
            if path.name not in (PROJECT_JOURNAL, _PLAN_JOURNAL):
                path.unlink()


def remove_empty_folders(top: Path, paths: Iterable[str]) -> None:
    """Remove the folders below `top` that the removal of some files left empty."""
    folders: set[PurePosixPath] = set()
    for path in paths:
        folders.update(PurePosixPath(path).parents)
    folders.discard(PurePosixPath())  # This is `top` itself.
    for folder in sorted(folders, reverse=True):  # Subfolders come first.
        with contextlib.suppress(OSError):
            (top / folder).rmdir()
