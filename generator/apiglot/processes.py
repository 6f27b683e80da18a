"""Worker processes for `build` and `serve`.

Each worker watches a pipe to its parent and exits when that closes, so none outlives a run, however the run ends.
"""

import contextlib
import gc
import multiprocessing
import os
import signal
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from importlib import import_module
from multiprocessing.connection import Connection
from multiprocessing.queues import SimpleQueue
from types import ModuleType
from typing import Any, Self

from apiglot.errors import OutputError

Step = tuple[str, int, int]
"""A locale, its number of finished pages and its total."""
_steps: SimpleQueue[Step]
"""In a worker: the queue for progress reports."""


class Processes:
    """A pool whose workers all start at once."""

    def __init__(self, count: int, module: str) -> None:
        """Start the workers. Each imports `module` while it waits for work."""
        context = multiprocessing.get_context("spawn")
        worker_end, self._parent_end = context.Pipe(duplex=False)
        self._steps: SimpleQueue[Step] = context.SimpleQueue()
        self._executor = ProcessPoolExecutor(count, context, _initialize_worker, (worker_end, self._steps, module))
        # The pool starts a worker only when it has a task for it.
        for _ in range(count):
            self.submit(os.getpid)

    def submit[ResultT](self, function: Callable[..., ResultT], *args: Any, **kwargs: Any) -> Future[ResultT]:
        """Run a function of an importable module in the next free worker, which the pool may have to start."""
        with _interrupts_deferred(), _main_module_hidden():
            return self._executor.submit(function, *args, **kwargs)

    def steps(self) -> Iterator[Step]:
        """Yield the progress reports that arrived since the last call."""
        while not self._steps.empty():
            yield self._steps.get()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._parent_end.close()
        self._executor.shutdown(cancel_futures=True)


def result[ResultT](future: Future[ResultT]) -> ResultT:
    """Return a worker's result.

    Raises:
        OutputError: The worker died.
        ApiglotError: The function raised it.
    """
    try:
        return future.result()
    except BrokenProcessPool as error:
        raise OutputError("a worker process was killed or ran out of memory; try again") from error


def report_step(*step: Any) -> None:
    """Report progress from a worker."""
    _steps.put(step)


@contextlib.contextmanager
def _interrupts_deferred() -> Iterator[None]:
    """Block Ctrl+C, which would end a worker that is still starting with a traceback."""
    with contextlib.ExitStack() as stack:
        if sys.platform != "win32":
            former = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
            stack.callback(signal.pthread_sigmask, signal.SIG_SETMASK, former)
        yield


@contextlib.contextmanager
def _main_module_hidden() -> Iterator[None]:
    """Keep new workers from importing the caller's script, which would run it again if it has no `__main__` guard."""
    main = sys.modules["__main__"]
    sys.modules["__main__"] = ModuleType("__main__")
    try:
        yield
    finally:
        sys.modules["__main__"] = main


def _initialize_worker(closing: Connection, steps: SimpleQueue[Step], module: str) -> None:
    global _steps  # noqa: PLW0603 - a process has one
    # Ctrl+C reaches every process of the terminal. Only the parent handles it.
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    threading.Thread(target=_exit_with_parent, args=(closing,), daemon=True).start()
    _steps = steps
    # Most objects live until the worker exits, so frequent collections would find little.
    gc.set_threshold(200_000)
    import_module(module)


def _exit_with_parent(pipe: Connection) -> None:
    # The parent never sends anything, so this returns only when its end of the pipe closes.
    pipe.poll(None)
    os._exit(1)
