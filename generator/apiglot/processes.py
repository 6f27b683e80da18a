"""Worker processes for `build`, `serve` and `check`: a pool of concurrent.futures that no run leaves behind.

In: functions of a module, with arguments that pickle can carry. Out: their results or errors, and how far they are. The
workers end when they are closed, and when the process that started them is gone, however it ended: each of them waits
for the other end of a pipe to close.
"""

from __future__ import annotations

import contextlib
import gc
import multiprocessing
import os
import signal
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from importlib import import_module
from multiprocessing.connection import Connection
from multiprocessing.queues import SimpleQueue
from typing import Any, Self, TypeVar

from apiglot.errors import OutputError

Step = tuple[str, int, int]
"""A locale, the number of its pages that are written, and the number of all of them."""
_Result = TypeVar("_Result")
_steps: SimpleQueue[Step]
"""In a process that builds: where it says how far it is."""


class Processes:
    """Some processes, started and getting ready at once."""

    def __init__(self, count: int, module: str) -> None:
        """Start them; each imports the module that it will work with while it has nothing to do yet."""
        context = multiprocessing.get_context("spawn")
        theirs, self._ours = context.Pipe(duplex=False)
        self._steps: SimpleQueue[Step] = context.SimpleQueue()
        self._executor = ProcessPoolExecutor(count, context, _begin, (theirs, self._steps, module))
        self.submit = self._executor.submit
        """Runs a function in the next process that is free."""
        with _interrupts_deferred():
            for _ in range(count):
                self.submit(os.getpid)

    def steps(self) -> Iterator[Step]:
        """How far builds are, as they said since they were asked last."""
        while not self._steps.empty():
            yield self._steps.get()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._ours.close()
        self._executor.shutdown(cancel_futures=True)


def result(future: Future[_Result]) -> _Result:
    """What a process answered.

    Raises:
        OutputError: the process is no longer there.
        ApiglotError: what it raised itself.
    """
    try:
        return future.result()
    except BrokenProcessPool as error:
        raise OutputError("a process of this run was killed or ran out of memory; try again") from error


def report_step(*step: Any) -> None:
    """Says, in a process that builds, how far it is."""
    _steps.put(step)


@contextlib.contextmanager
def _interrupts_deferred() -> Iterator[None]:
    """Holds Ctrl+C back, also in the processes that the block starts, which it would end with a traceback."""
    with contextlib.ExitStack() as stack:
        if sys.platform != "win32":
            former = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
            stack.callback(signal.pthread_sigmask, signal.SIG_SETMASK, former)
        yield


def _begin(closing: Connection, steps: SimpleQueue[Step], module: str) -> None:
    global _steps  # noqa: PLW0603 - a process has one
    # An interrupt reaches every process of a terminal; the one that was started by a person ends the others.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    threading.Thread(target=lambda: (closing.poll(None), os._exit(1)), daemon=True).start()
    _steps = steps
    # As in run.py: most of what a worker makes is there until it is done.
    gc.set_threshold(200_000)
    import_module(module)
