"""Apply plans: the one place where Apiglot replaces and removes files, and so enforces the rule of `ownership`."""

import contextlib
import os
import stat
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextvars import ContextVar
from functools import partial
from pathlib import Path, PurePosixPath

from apiglot.errors import FileChangedError, OutputError
from apiglot.files.journal import PROJECT_JOURNAL, TEMPORARY_SUFFIX, Journal
from apiglot.files.ownership.last_written import ReplacedEdit, keep_other_versions, remember_documents
from apiglot.files.ownership.proof import require_proof
from apiglot.files.plan import (
    NOT_A_FOLDER,
    NOT_PERMITTED,
    File,
    Plan,
    check_path,
    convert_os_error,
    list_paths,
    locate_errors_in,
    read_if_present,
)
from apiglot.files.signals import defer_signals, unwind_on_termination

_PLAN_JOURNAL = f".plan{TEMPORARY_SUFFIX}"
"""The journal of a plan that is applied outside a project's lock. No later command undoes it."""
_JOURNAL: ContextVar[Journal | None] = ContextVar("journal", default=None)
_ANY_WRITE_PERMISSION = stat.S_IWUSR | stat.S_IWGRP | stat.S_IWOTH


def apply_plan(plan: Plan, root: Path, folder: str = "", *, project: Path | None = None) -> list[ReplacedEdit]:
    """Write a plan whose paths are relative to `root / folder`. `project` has the state folder, if `root` has not.

    Predictable failures are raised before the first write. Each file is replaced atomically, so a concurrent reader or
    an interrupted run never sees a partial file. After an error or an interrupt, all files are as before.

    Returns:
        The manual edits of generated files that were replaced. The state folder has a copy of each.

    Raises:
        FileChangedError: A file is no longer as the plan read it. Nothing was changed.
        OutputError: A file is not Apiglot's or not writable, a path leaves the directory, or the disk is full.
    """
    top = Path(os.path.realpath(root / folder))
    try:
        has_changes_or_file_lists = bool(plan or plan.first)
        if has_changes_or_file_lists:
            # A new project does not have the folder yet.
            top.mkdir(parents=True, exist_ok=True)
    except OSError as error:
        # Relative to itself, the folder would be named `.` in the message.
        above = Path(os.path.realpath(root)) if folder else top.parent
        raise convert_os_error(error, above) from None
    with locate_errors_in(folder):
        _check_targets(plan, top)
        plan = require_proof(plan, top)
    edits = keep_other_versions(plan, project or root, top)
    with locate_errors_in(folder):
        _apply(plan, top)
        remember_documents(plan, root, top)
    return edits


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
    with contextlib.ExitStack() as stack:
        journal = _JOURNAL.get()
        if journal is None:  # No `all_or_nothing` block is open, so this plan gets its own.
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
    with journal.keep_translations_visible(top / path for path in (*list_paths(files_to_write), *plan.removed)):
        writer.remove(blocking_paths)
        for file in files_to_write:
            writer.write(file)
        writer.remove([path for path in plan.removed if path not in blocking_paths])
    # The copies of PO files may have kept a folder from being empty.
    remove_empty_folders(top, plan.removed)

    for file_list in plan.last:
        if file_list.content:
            writer.write(file_list)
    writer.remove([file_list.path for file_list in plan.last if not file_list.content])


class _Writer:
    """Changes files one by one, and looks at each again just before it does. Editors do not take Apiglot's lock."""

    def __init__(self, top: Path, expected: Mapping[str, bytes | None], journal: Journal) -> None:
        self._top = top
        self._expected = expected
        self._journal = journal

    def verify(self, path: str, desired: bytes | None = None) -> None:
        """Raise a FileChangedError if the content of a file is neither the expected nor the desired one."""
        current = read_if_present(self._top / path)
        if current is None:
            return  # A file that is gone has no content to lose.
        if path in self._expected and current not in (desired, self._expected[path]):
            raise FileChangedError(where=path)

    def write(self, file: File) -> None:
        self._journal.write(self._top / file.path, file.content, partial(self.verify, file.path, file.content))

    def remove(self, paths: Collection[str]) -> None:
        """Remove files and the folders that they leave empty."""
        for path in paths:
            self._journal.remove(self._top / path, partial(self.verify, path))
        remove_empty_folders(self._top, paths)


def _check_targets(plan: Plan, top: Path) -> None:
    """Raise an OutputError for any write that is certain to fail."""
    existing_paths = [*list_paths(plan.changed), *plan.removed]
    paths = list_paths((*plan.first, *plan.added, *plan.last)) + existing_paths
    for path in paths:
        check_path(path)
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
            raise OutputError(NOT_PERMITTED, where=where)
    elif where not in removed:
        raise OutputError(NOT_A_FOLDER, where=where)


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
