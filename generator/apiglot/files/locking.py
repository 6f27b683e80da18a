"""The lock that keeps two processes from writing to one project, and the recovery from a killed one."""

import contextlib
import os
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from apiglot.errors import OutputError
from apiglot.files.journal import PROJECT_JOURNAL, Journal
from apiglot.files.plan import convert_os_error
from apiglot.files.signals import defer_signals, unwind_on_termination
from apiglot.files.writing import all_or_nothing

if sys.platform == "win32":
    import msvcrt
else:
    import fcntl

_POLL = 0.05
"""Seconds between attempts to take the lock."""


@contextlib.contextmanager
def write_project(project: Path, patience: float = 0) -> Iterator[tuple[str, ...]]:
    """Hold the write lock of a project, and keep either all the plans that the block applies, or none.

    Yields:
        The notices of `recover_project`. If there are any, files have changed while the lock was being taken.

    Raises:
        OutputError: Another process holds the lock, or the directory is not writable.
    """
    with unwind_on_termination(), lock_project(project, patience):
        notices = _undo_killed_command(project)
        with all_or_nothing(project):
            yield notices


def recover_project(project: Path) -> tuple[str, ...]:
    """Undo the writes of a command that was killed, and return what to tell the user.

    Raises:
        OutputError: A file cannot be restored.
    """
    if not os.path.lexists(project / PROJECT_JOURNAL):
        return ()
    with contextlib.ExitStack() as stack:
        try:
            stack.enter_context(lock_project(project))
        except OutputError:
            # The command is still running, or this user can only read the project.
            return ()
        return _undo_killed_command(project)


def _undo_killed_command(project: Path) -> tuple[str, ...]:
    journal = Journal(project)
    try:
        journal.load()
        notices = []
        if len(journal) > 0:
            changes = "uncommitted changes" if journal.committed else "changes"
            notices.append(f"warning: an earlier command was killed, and its {changes} are now undone")
        for copy in journal.undo():
            notices.append(
                f"warning: {copy} is the old version of a file that was edited since; `apiglot sync` merges the two"
            )
        journal.discard()
    except OSError as error:
        raise convert_os_error(error, project) from None
    return tuple(notices)


@contextlib.contextmanager
def lock_project(project: Path, patience: float = 0) -> Iterator[None]:
    """Hold the write lock of a project, waiting up to `patience` seconds for it.

    An operating system lock ends with its process, so unlike a PID file it can never be stale.

    Raises:
        OutputError: Another process holds the lock, or the directory is not writable.
    """
    path = project / ".apiglot.lock"
    if os.path.islink(path):  # noqa: PTH114 - unlike Path, it does not raise in an unreadable folder
        raise OutputError("is a symbolic link, which Apiglot does not follow; delete the link", where=path.name)
    try:
        descriptor = _acquire(path, time.monotonic() + patience)
    except OSError as error:
        raise convert_os_error(error, project) from None
    try:
        yield
    finally:
        with defer_signals():
            with contextlib.suppress(OSError):
                path.unlink()
            os.close(descriptor)


def _acquire(path: Path, until: float) -> int:
    while True:
        descriptor = os.open(path, os.O_RDWR | os.O_CREAT, 0o644)
        try:
            _lock(descriptor)
            # The previous holder may have removed the file after we opened it; then try again.
            if os.path.samestat(os.fstat(descriptor), path.stat()):
                return descriptor
        except BlockingIOError:
            if time.monotonic() >= until:
                os.close(descriptor)
                message = "another Apiglot process is writing to this project; wait until it finishes"
                raise OutputError(message, where=path.name) from None
            time.sleep(_POLL)
        except FileNotFoundError:
            pass
        except BaseException:
            os.close(descriptor)
            raise
        os.close(descriptor)


def _lock(descriptor: int) -> None:
    if sys.platform == "win32":
        try:
            msvcrt.locking(descriptor, msvcrt.LK_NBLCK, 1)
        except OSError:
            raise BlockingIOError from None
    else:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
