"""Compare two models in a process with limits, so that a comparison that does not end fails only its test."""

import multiprocessing
import sys
from concurrent.futures import ProcessPoolExecutor
from contextlib import contextmanager

from apiglot.changes.diff import find_changes

MEMORY = 1 << 30
CPU_SECONDS = 600


def set_limits():
    if sys.platform == "linux":  # Other systems lack the memory limit, or ignore it.
        import resource  # noqa: PLC0415

        resource.setrlimit(resource.RLIMIT_DATA, (MEMORY, MEMORY))
        resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS))


def list_changes(base, revision):
    return list(find_changes(base, revision))


@contextmanager
def open_comparer():
    """Yield a function that returns the changes between two models."""
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn"), set_limits) as pool:
        yield lambda base, revision: pool.submit(list_changes, base, revision).result()
