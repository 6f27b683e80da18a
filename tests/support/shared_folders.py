"""What is made once for a whole run of the tests, also where several workers run them.

In: a name, and what fills an empty folder. Out: the folder, and what the filling gave. Each worker of pytest-xdist is a
process with session fixtures of its own: the first that asks makes the thing, the others wait for it and read it.
"""

import os
import pickle
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

Once = Callable[[str, Callable[[Path], Any]], tuple[Path, Any]]


def once_in(base: Path) -> Once:
    """Makes things in folders of `base`; what the filling gives must be what pickle can keep."""

    def made(name: str, fill: Callable[[Path], Any]) -> tuple[Path, Any]:
        folder, given = base / name, base / f"{name}.pickle"
        with (base / f"{name}.lock").open("w") as lock:
            _wait_for(lock.fileno())
            if not given.exists():
                shutil.rmtree(folder, ignore_errors=True)
                folder.mkdir(parents=True)
                given.write_bytes(pickle.dumps(fill(folder)))
            return folder, pickle.loads(given.read_bytes())  # noqa: S301 - written by this run of the tests

    return made


def common_folder(factory: pytest.TempPathFactory) -> Path:
    """The temporary folder that the workers of one run have in common; each has its own below it."""
    own = factory.getbasetemp()
    return own.parent if "PYTEST_XDIST_WORKER" in os.environ else own


def _wait_for(lock: int) -> None:
    """Takes a lock that ends with its file."""
    try:
        import fcntl  # noqa: PLC0415 - not on Windows, where the tests run in one process
    except ImportError:
        return
    fcntl.flock(lock, fcntl.LOCK_EX)
