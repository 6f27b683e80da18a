"""Let a command clean up when it is told to stop. Python handles signals only in the main thread."""

import contextlib
import signal
import threading
from collections.abc import Callable, Iterable, Iterator
from types import FrameType

_TERMINATING = tuple(getattr(signal, name) for name in ("SIGTERM", "SIGHUP") if hasattr(signal, name))


@contextlib.contextmanager
def unwind_on_termination() -> Iterator[None]:
    """Leave the block as after Ctrl+C if a signal would end the process, and only then let the signal end it."""
    received: list[int] = []

    def interrupt(number: int, _frame: FrameType | None) -> None:
        received.append(number)
        raise KeyboardInterrupt

    unhandled = [number for number in _TERMINATING if signal.getsignal(number) == signal.SIG_DFL]
    try:
        with _handling(unhandled, interrupt):
            yield
    finally:
        if received:
            signal.raise_signal(received[0])


@contextlib.contextmanager
def defer_signals() -> Iterator[None]:
    """Hold back Ctrl+C and the terminating signals until the block has ended."""
    received: list[int] = []
    # A handler that was not set from Python could not be put back.
    numbers = [number for number in (signal.SIGINT, *_TERMINATING) if signal.getsignal(number) is not None]
    try:
        with _handling(numbers, lambda number, _frame: received.append(number)):
            yield
    finally:
        for number in dict.fromkeys(received):
            signal.raise_signal(number)


@contextlib.contextmanager
def _handling(numbers: Iterable[int], handler: Callable[[int, FrameType | None], None]) -> Iterator[None]:
    with contextlib.ExitStack() as stack:
        if threading.current_thread() is threading.main_thread():
            for number in numbers:
                previous_handler = signal.signal(number, handler)
                stack.callback(signal.signal, number, previous_handler)
        yield
