"""The lock that keeps two processes from writing to one project."""

from __future__ import annotations

import contextlib
import os
import sys
import time
from collections.abc import Iterator
from pathlib import Path

from apiglot.errors import OutputError
from apiglot.file_plan import convert_os_error

if sys.platform == "win32":
    import msvcrt
else:
    import fcntl

_POLL = 0.05
"""Seconds between attempts to take the lock."""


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
