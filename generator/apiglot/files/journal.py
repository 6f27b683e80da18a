"""A rollback journal: undo changes to files after an error, or in the next command after a kill.

Before a file changes, a log gets a line about it, and its old version gets a hard link beside the log. Undoing renames
that link back, which needs no free space. Deleting the log makes the changes final.

A translation can move from one PO file to another, and another one the opposite way, so no order of writes is safe.
While several PO files change, each old version therefore stays beside its file, as `NAME.before-DIGEST.po`.
`apiglot update` merges such a file like any other, even if the log is gone.
"""

import contextlib
import hashlib
import os
import re
import shutil
import stat
from collections.abc import Callable, Iterable, Iterator, Sequence
from pathlib import Path
from typing import Literal

import msgspec

from apiglot.files.signals import defer_signals
from apiglot.git_process import (
    list_changed_files,
    list_committed_files,
    read_committed_file,
    read_git_output,
    read_head,
)
from apiglot.record import Record

TEMPORARY_SUFFIX = ".apiglot-tmp"
PROJECT_JOURNAL = f".undo{TEMPORARY_SUFFIX}"
"""The journal's folder in a project. Only the holder of the project's lock may touch it."""
_FORMAT = 1
_LOG = "log"
_STAMP = "stamp"
"""An empty file whose time is in the header of the log."""
_HEAD = "head"
"""A file with the commit that was checked out when the command began."""


class _Step(Record, frozen=True, kw_only=True):
    """A line of the log. The step may not have happened yet."""

    action: Literal["add", "replace", "copy"]
    """`replace` includes a removal, and `copy` is the visible copy of a PO file."""
    path: str
    """Relative to the journal's root."""
    digest: str = ""
    """Of the new content. Empty for a removal."""
    new_folders: int = 0
    """How many of the folders above the file did not exist."""


class Journal:
    """The changes of one command. Nothing is stored until the first one."""

    def __init__(self, root: Path, name: str = PROJECT_JOURNAL) -> None:
        self._root = Path(os.path.realpath(root))
        self._folder = self._root / name
        self._steps: list[_Step] = []
        self._offsets: list[int] = []
        """Where each step starts in the log."""
        self._head = ""
        self.committed: set[Path] = set()
        """The files that were committed since the killed command began, and have no uncommitted changes."""

    def __len__(self) -> int:
        return len(self._steps)

    def write(self, target: Path, content: bytes, verify: Callable[[], object]) -> None:
        """Create or replace a file atomically. `verify` runs at the last moment, and may raise to prevent it."""
        with _locate_errors_at(target):
            backup = self._log_change(target, _digest(content))
            with _replacing(target, content):
                _link_or_copy(target, backup)
                verify()

    def remove(self, target: Path, verify: Callable[[], object]) -> None:
        """Remove a file, unless `verify` raises."""
        with _locate_errors_at(target):
            backup = self._log_change(target, digest="")
            _link_or_copy(target, backup)
            verify()
            target.unlink(missing_ok=True)

    @contextlib.contextmanager
    def keep_translations_visible(self, targets: Iterable[Path]) -> Iterator[None]:
        """Keep copies of the PO files among the targets while a block changes them. After an error, call `undo`."""
        catalogs = [target for target in targets if target.suffix == ".po"]
        # A single PO file is replaced atomically, and needs no copy.
        copies = self._copy_catalogs(catalogs) if len(catalogs) > 1 else []
        yield
        for copy in copies:
            copy.unlink(missing_ok=True)

    def _copy_catalogs(self, catalogs: Iterable[Path]) -> list[Path]:
        """Put a copy beside each PO file that exists, and return the copies that are new."""
        copies = []
        for catalog in catalogs:
            if not catalog.is_file():
                continue
            copy = _name_copy(catalog, version=catalog)
            if not copy.exists():
                with _locate_errors_at(catalog):
                    self._log(_Step(action="copy", path=self._relative_path(copy)))
                    _link_or_copy(catalog, copy)
                copies.append(copy)
        return copies

    def undo(self, start: int = 0) -> list[str]:
        """Restore the files as they were before step `start`, except those that were changed or committed since.

        Returns:
            The copies that remain: the old versions of the PO files that someone else has changed.

        Raises:
            OSError: A file cannot be restored. The log stays, so that a later command can try again.
        """
        with defer_signals():
            # The indexes of each file's steps. The backup of the first one is the version to restore.
            history: dict[str, list[int]] = {}
            copies = set()
            for index, step in enumerate(self._steps[start:], start):
                if step.action == "copy":
                    copies.add(self._locate(step.path))
                else:
                    history.setdefault(step.path, []).append(index)

            # Undoing also moves translations between PO files, so it needs the same copies as writing.
            old_catalogs = {}
            for path, indexes in history.items():
                if old_catalog := self._copy_old_catalog(path, indexes[0]):
                    old_catalogs[path] = old_catalog
                    copies.add(old_catalog)

            # The copy of an old version stays if that version is neither restored nor in git.
            needed = set()
            for path, indexes in reversed(history.items()):
                if self._locate(path) in self.committed:
                    is_preserved = self._is_backup_in_git(path, indexes[0])
                else:
                    is_preserved = self._restore(path, indexes)
                if not is_preserved and path in old_catalogs:
                    needed.add(old_catalogs[path])
            for copy in copies - needed - self.committed:
                _remove_copy(copy)
            self._remove_new_folders(start)
            self._forget(start)
            return sorted(self._relative_path(copy) for copy in needed)

    def discard(self) -> None:
        """Make the changes final, and remove the journal."""
        with defer_signals():
            if self._folder.is_symlink():
                self._folder.unlink()
            elif self._folder.is_dir():
                (self._folder / _LOG).unlink(missing_ok=True)
                shutil.rmtree(self._folder, ignore_errors=True)
            self._steps, self._offsets = [], []

    def load(self) -> None:
        """Read the log that a killed command left. One from a checkout could name any file, and is ignored."""
        if self._folder.is_symlink():
            return
        try:
            header, *lines = (self._folder / _LOG).read_bytes().splitlines(keepends=True)
            if header != self._format_header():
                return
        except FileNotFoundError, NotADirectoryError, ValueError:  # An empty log has no header to unpack.
            return
        offset = len(header)
        for line in lines:
            # The last line may be incomplete, and then its step never began.
            with contextlib.suppress(msgspec.DecodeError):
                self._steps.append(msgspec.json.decode(line, type=_Step))
                self._offsets.append(offset)
            offset += len(line)
        self._load_committed_files()

    def _load_committed_files(self) -> None:
        """Fill `committed`, whose files `undo` leaves alone.

        Apiglot's output is deterministic, so a file can have the bytes that it wrote and yet come from git.
        """
        with contextlib.suppress(FileNotFoundError):
            self._head = (self._folder / _HEAD).read_text(encoding="ascii", errors="replace")
        if not self._head.isalnum():  # Only a commit id may become an argument of git.
            self._head = ""
        path_to_top = read_git_output(self._root, "rev-parse", "--show-cdup").decode().strip()  # Such as `../../`.
        top = Path(os.path.normpath(self._root / path_to_top))
        changed = list_changed_files(top, self._head, "HEAD") if self._head else list_committed_files(top)
        self.committed = changed - list_changed_files(top, "HEAD")

    def _is_backup_in_git(self, path: str, index: int) -> bool:
        """Return whether git has the version of a file that a step replaced."""
        backup = self._locate_backup(index)
        if not backup.is_file():
            return True  # There is no old version to lose.
        committed = read_committed_file(self._locate(path), self._head)
        return backup.read_bytes().splitlines() == committed.splitlines()

    def _format_header(self) -> bytes:
        # Git does not store the times of files, so the header of a log that came with a checkout does not match.
        return f"apiglot journal {_FORMAT} {(self._folder / _STAMP).stat().st_mtime_ns}\n".encode()

    def _log_change(self, target: Path, digest: str) -> Path:
        """Log a change, and return the place for the file's old version."""
        # The missing folders are those below the nearest parent that exists.
        new_folders = next(count for count, folder in enumerate(target.parents) if folder.is_dir())
        action: Literal["add", "replace"] = "replace" if target.is_file() else "add"
        self._log(_Step(action=action, path=self._relative_path(target), digest=digest, new_folders=new_folders))
        return self._locate_backup(len(self._steps) - 1)

    def _log(self, step: _Step) -> None:
        if not self._steps:
            self._create_log()
        with (self._folder / _LOG).open("ab") as log:
            self._offsets.append(log.tell())
            self._steps.append(step)
            log.write(msgspec.json.encode(step) + b"\n")

    def _create_log(self) -> None:
        self.discard()
        self._folder.mkdir()
        (self._folder / _STAMP).touch()
        # Only the project's journal is loaded by a later command, which asks what was committed meanwhile.
        if self._folder.name == PROJECT_JOURNAL:
            (self._folder / _HEAD).write_text(read_head(self._root), encoding="ascii")
        (self._folder / _LOG).write_bytes(self._format_header())

    def _remove_new_folders(self, start: int) -> None:
        for step in reversed(self._steps[start:]):
            for folder in self._locate(step.path).parents[: step.new_folders]:
                with contextlib.suppress(OSError):
                    folder.rmdir()

    def _forget(self, start: int) -> None:
        """Drop the steps from `start` on, with their lines in the log and their backups."""
        if start < len(self._steps):
            os.truncate(self._folder / _LOG, self._offsets[start])
        for index in range(start, len(self._steps)):
            self._locate_backup(index).unlink(missing_ok=True)
        del self._steps[start:], self._offsets[start:]

    def _copy_old_catalog(self, path: str, index: int) -> Path | None:
        """Put the old version of a PO file beside it, and return that copy."""
        target = self._locate(path)
        backup = self._locate_backup(index)
        if target.suffix != ".po" or not backup.is_file():
            return None
        copy = _name_copy(target, backup)
        if not copy.exists():
            # On a full disk, undoing without the copy is still better than not undoing.
            with contextlib.suppress(OSError):
                self._log(_Step(action="copy", path=self._relative_path(copy)))
                _link_or_copy(backup, copy)
        return copy

    def _restore(self, path: str, indexes: Sequence[int]) -> bool:
        """Undo the steps of one file. Return False if someone else has changed it since."""
        target = self._locate(path)
        first_step = self._steps[indexes[0]]
        backup = self._locate_backup(indexes[0])
        _remove_file(_name_temporary(target))
        current = _digest_file(target)
        is_as_written = any(self._steps[index].digest == current for index in indexes)
        if first_step.action == "add":
            if is_as_written:
                _remove_file(target)
            return True

        # Without a backup, the file was never replaced, or is restored already.
        if not backup.is_file() or current == _digest_file(backup):
            return True
        if is_as_written:
            target.parent.mkdir(parents=True, exist_ok=True)
            _move_back(backup, target)
        return is_as_written

    def _locate_backup(self, index: int) -> Path:
        return self._folder / str(index)

    def _relative_path(self, target: Path) -> str:
        try:
            return os.path.relpath(target, self._root)
        except ValueError:  # It is on another Windows drive.
            return str(target)

    def _locate(self, path: str) -> Path:
        return Path(os.path.normpath(self._root / path))


def _digest(content: bytes) -> str:
    return hashlib.sha256(content).hexdigest()[:16]


def _digest_file(path: Path) -> str:
    """Return the digest of a file. A missing one has "", like the step that removes it."""
    return _digest(path.read_bytes()) if path.is_file() else ""


def is_catalog_copy(name: str) -> bool:
    """Return whether a file name is one under which the journal keeps the old version of a PO file."""
    return re.fullmatch(r".+\.before-[0-9a-f]{8}\.po", name) is not None


def _name_copy(catalog: Path, version: Path) -> Path:
    """Return `apps.before-1a2b3c4d.po` for `apps.po`. The digest is that of the file `version`."""
    return catalog.with_name(f"{catalog.stem}.before-{_digest_file(version)[:8]}.po")


def _name_temporary(target: Path) -> Path:
    return target.with_name(f".{target.name}{TEMPORARY_SUFFIX}")


def _remove_file(path: Path) -> None:
    if os.path.isfile(path):  # noqa: PTH113 - unlike Path, it does not raise for a name that is too long
        path.unlink(missing_ok=True)


def _remove_copy(copy: Path) -> None:
    """Remove the copy of a PO file, unless someone has written something into it that the file lacks."""
    _remove_file(_name_temporary(copy))
    stem, _, _ = copy.name.rpartition(".before-")
    catalog = copy.with_name(f"{stem}.po")
    # The name of a copy has the digest of its content, so it still fits unless the copy was edited.
    is_unedited = _name_copy(catalog, version=copy) == copy
    if is_unedited or _digest_file(copy) == _digest_file(catalog):
        _remove_file(copy)


def _link_or_copy(file: Path, copy: Path) -> None:
    """Give a file a second name, if it exists. Where there are no hard links, copy it."""
    if not file.is_file():
        return
    try:
        os.link(file, copy)
    except OSError:
        with _replacing(copy, file.read_bytes()):
            shutil.copymode(file, _name_temporary(copy))


def _move_back(backup: Path, target: Path) -> None:
    try:
        backup.replace(target)
    except OSError:
        # The target is on another file system.
        with _replacing(target, backup.read_bytes()):
            shutil.copymode(backup, _name_temporary(target))
        backup.unlink()


@contextlib.contextmanager
def _locate_errors_at(target: Path) -> Iterator[None]:
    """Let an error name the file that was to change, instead of no file or one of the journal."""
    try:
        yield
    except OSError as error:
        if error.filename is None or TEMPORARY_SUFFIX in str(error.filename):
            error.filename, error.filename2 = str(target), None
        raise


@contextlib.contextmanager
def _replacing(target: Path, content: bytes) -> Iterator[None]:
    """Write the content beside a file, and move it into place if the block does not raise."""
    temporary = _name_temporary(target)
    try:
        target.parent.mkdir(parents=True, exist_ok=True)
        with temporary.open("xb") as file:
            file.write(content)
        with contextlib.suppress(FileNotFoundError):
            temporary.chmod(stat.S_IMODE(target.stat().st_mode))
        yield
        temporary.replace(target)
    except BaseException:
        with contextlib.suppress(OSError):
            temporary.unlink()
        raise
