"""Build a site in a staging folder and swap it in, so that a failed or killed build leaves the previous site intact.

`publish` takes the first of three ways that works:

1. Swap the folders, if the old one has only files that a build wrote.
2. Move the files one by one, if it also has the user's files, such as `.git`, or cannot be renamed.
3. Copy the files into it first, if it is on another file system.

The file list names the files that a build wrote; see site_files.py.
"""

import contextlib
import errno
import filecmp
import glob
import os
import shutil
from collections.abc import Iterator
from pathlib import Path, PurePosixPath

from apiglot.errors import OutputError
from apiglot.files.locking import lock_project
from apiglot.files.ownership import file_list_name, format_file_list, read_file_list
from apiglot.files.plan import convert_os_error, is_leftover, read_files, refuse_to_overwrite
from apiglot.files.state_folder import locate_state
from apiglot.files.writing import remove_empty_folders
from apiglot.site.assembly.host_files import find_displaced_copies, report_displaced_copies
from apiglot.site.assembly.precompressed import report_outdated_copies
from apiglot.site.assembly.site_files import LLMS, SiteFiles, check_site_folder, list_entries

_PREVIOUS = "former"
_FILE_LIST = file_list_name("site")
_IMMOVABLE = frozenset({errno.EBUSY, errno.EXDEV, errno.EACCES, errno.EROFS})
"""The errors of renaming a folder that is a mount point, is in a container's image, or has a read-only parent."""


@contextlib.contextmanager
def staging(project: Path, site_dir: Path) -> Iterator[Path]:
    """Lock the project's build and yield a temporary folder, on the site's file system if possible.

    Raises:
        OutputError: Another build is running, a folder cannot be written, or the state folder has a link.
    """
    state = locate_state(project)
    try:
        check_site_folder(project, site_dir)
        state.mkdir(exist_ok=True)
        _make_parent(site_dir)
        parent = _choose_staging_parent(state, site_dir)
        with lock_project(state):
            _recover(parent, site_dir)
            # `_copy_then_move_files` has its staging folder inside the site.
            _recover(site_dir, site_dir)
            # The name is unique because the workers of a killed build may still be writing to theirs.
            folder = parent / f"{_staging_prefix(site_dir)}{os.getpid()}"
            folder.mkdir()
            try:
                yield folder
            finally:
                _recover(parent, site_dir)
    except OSError as error:
        raise convert_os_error(error, project) from error


def _choose_staging_parent(state: Path, site_dir: Path) -> Path:
    """Return the state folder, or the site's parent if only that is on its file system, which a rename needs."""
    beside = site_dir.parent
    is_on_other_device = state.stat().st_dev != beside.stat().st_dev
    if is_on_other_device and os.access(beside, os.W_OK) and not os.path.ismount(site_dir):
        return beside
    return state


def _make_parent(site_dir: Path) -> None:
    """Create the site's parent directory, and check that the site can be created in it."""
    try:
        site_dir.parent.mkdir(parents=True, exist_ok=True)
        site_dir.mkdir()
        site_dir.rmdir()
    except FileExistsError:
        if not site_dir.is_dir():
            raise
    except OSError as error:
        message = f"cannot be created: {error.strerror}; choose another folder with --site"
        raise OutputError(message, where=str(site_dir)) from None


def publish(staged: Path, site_dir: Path) -> tuple[str, ...]:
    """Replace the previous site with a finished one, and leave all other files in its folder where they are.

    Returns:
        Notices for the user.

    Raises:
        OutputError: The site would overwrite a file that no build wrote. Nothing was changed.
    """
    new = {path for path, is_folder in list_entries(staged) if path != _FILE_LIST and not is_folder}
    # MkDocs copies a Thumbs.db from the docs folder.
    for path in list(filter(is_leftover, new)):
        (staged / path).unlink()
        new.remove(path)
    old = SiteFiles(site_dir, (entry.name for entry in staged.iterdir()))
    if _has_foreign_file_list(site_dir):
        refuse_to_overwrite([str(site_dir / _FILE_LIST)])
    users_files = old.present - old.own - {_FILE_LIST}
    if not users_files:
        (staged / _FILE_LIST).write_bytes(format_file_list(new))
        if _try_swap(staged, site_dir):
            return ()
    # The user's own versions of these two files stay, and are no conflict.
    new -= {".nojekyll", LLMS} & users_files
    displaced = find_displaced_copies(site_dir, new, old.own)
    new -= displaced
    refuse_to_overwrite([str(site_dir / path) for path in _find_conflicts(staged, site_dir, new, old)])
    notices = (*report_displaced_copies(staged, site_dir, displaced), *report_outdated_copies(staged, site_dir, old))
    stale = old.own - new
    site_dir.mkdir(exist_ok=True)
    try:
        _move_files(staged, site_dir, new, stale)
    except OSError as error:
        if error.errno != errno.EXDEV:
            raise
        _copy_then_move_files(staged, site_dir, new, stale)
    return notices


def _has_foreign_file_list(site_dir: Path) -> bool:
    """Return whether a file has the file list's name, but other content."""
    if read_file_list(site_dir, "site") is not None:
        return False
    content = read_files(site_dir, [_FILE_LIST]).get(_FILE_LIST, b"")
    return bool(content.strip())


def _find_conflicts(staged: Path, site_dir: Path, new: set[str], old: SiteFiles) -> Iterator[str]:
    """Yield the entries that are in the way of the new files.

    Such an entry has the path of a new file, is no real folder where one is needed, or is inside a folder where a file
    is needed.
    """
    folders = {str(parent) for path in new for parent in PurePosixPath(path).parents}
    for path in old.present - old.own:
        entry = site_dir / path
        if path in new:
            is_file = entry.is_file() and not entry.is_symlink()
            is_replaceable = is_file and (old.may_replace(path) or filecmp.cmp(staged / path, entry, shallow=False))
            if not is_replaceable:
                yield path
        elif path in folders:
            if entry.is_symlink() or not entry.is_dir():
                yield path
        elif any(str(parent) in new for parent in PurePosixPath(path).parents):
            yield path


def _move_files(staged: Path, site_dir: Path, new: set[str], stale: frozenset[str]) -> None:
    """Update a folder that cannot be swapped, or that has other files, which must never pass through a temporary one.

    Each file is replaced atomically. If the process is killed, the file list lets the next build finish the job.
    """

    def write_file_list(paths: set[str]) -> None:
        (staged / _FILE_LIST).write_bytes(format_file_list(paths))
        (staged / _FILE_LIST).replace(site_dir / _FILE_LIST)

    write_file_list(new | stale)
    for path in stale:
        (site_dir / path).unlink(missing_ok=True)
    remove_empty_folders(site_dir, stale)
    # Pages go last, so that they never refer to an asset that is not there yet.
    for path in sorted(new, key=lambda path: (path.endswith(".html"), path)):
        (site_dir / path).parent.mkdir(parents=True, exist_ok=True)
        (staged / path).replace(site_dir / path)
    write_file_list(new)


def _copy_then_move_files(staged: Path, site_dir: Path, new: set[str], stale: frozenset[str]) -> None:
    """Update a folder on another mount. The whole site is copied there first, so a full disk keeps the previous one."""
    copy = site_dir / f"{_staging_prefix(site_dir)}{os.getpid()}"
    try:
        copy.mkdir()
        for path in new:
            (copy / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(staged / path, copy / path)
        _move_files(copy, site_dir, new, stale)
    finally:
        shutil.rmtree(copy, ignore_errors=True)


def _try_swap(staged: Path, site_dir: Path) -> bool:
    """Exchange the folders, or return False if they cannot be renamed."""
    try:
        _swap(staged, site_dir)
    except OSError as error:
        if error.errno not in _IMMOVABLE:
            raise
        return False
    return True


def _swap(staged: Path, site_dir: Path) -> None:
    """Exchange the folders. If the process is killed between the two renames, the next build restores the old one."""
    previous = staged.parent / _PREVIOUS
    if site_dir.exists():
        site_dir.rename(previous)
    try:
        staged.rename(site_dir)
    except BaseException:
        if previous.exists():
            previous.rename(site_dir)
        raise


def _recover(parent: Path, site_dir: Path) -> None:
    """Remove staging folders, first restoring the previous site from one if the site is missing."""
    for folder in sorted(parent.glob(f"{glob.escape(_staging_prefix(site_dir))}*")):
        previous = folder / _PREVIOUS
        if previous.exists() and not site_dir.exists():
            previous.rename(site_dir)
        shutil.rmtree(folder, ignore_errors=True)


def _staging_prefix(site_dir: Path) -> str:
    return f".{site_dir.name}.staging-"
