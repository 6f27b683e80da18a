"""Measure a command's CPU time and memory."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from threading import Event, Thread

import msgspec

SAMPLE_SECONDS = 0.05
_KIB = 1024


class BenchError(Exception):
    """A step failed, so its time means nothing."""


class Run(msgspec.Struct, frozen=True, kw_only=True):
    """One run of a program."""

    cpu_seconds: float
    """Summed over all processes. Other load on the machine affects it less than wall time."""
    peak_bytes: int
    """The memory of the largest process."""


def run(command: Sequence[str], folder: Path, log: Path) -> Run:
    """Run a command in a folder, appending its output to the log.

    Raises:
        BenchError: The command fails.
    """
    with log.open("a", encoding="utf-8") as output:
        output.write(f"$ {' '.join(command)}\n")
        output.flush()
        process = subprocess.Popen(command, cwd=folder, stdout=output, stderr=subprocess.STDOUT)
        _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode:
        raise _describe_failure(command, process.returncode, log)
    return Run(
        cpu_seconds=usage.ru_utime + usage.ru_stime,
        # Linux counts in KiB, macOS in bytes.
        peak_bytes=usage.ru_maxrss * (1 if sys.platform == "darwin" else _KIB),
    )


def _describe_failure(command: Sequence[str], code: int, log: Path) -> BenchError:
    last = log.read_text(encoding="utf-8", errors="replace").rstrip().rpartition("\n")[2].strip()
    return BenchError(f"`{' '.join(command[-2:])}` exited with {code}: {last}; see {log}")


def measure_peak_memory(command: Sequence[str], folder: Path, log: Path) -> int | None:
    """Return the peak bytes of a command's whole process tree, or None outside Linux.

    Shared pages count once (PSS). Sampling takes time, so this run is not timed.

    Raises:
        BenchError: The command fails.
    """
    if not Path("/proc/self/smaps_rollup").is_file():
        return None
    with log.open("a", encoding="utf-8") as output:
        process = subprocess.Popen(command, cwd=folder, stdout=output, stderr=subprocess.STDOUT)
    ended, peaks = Event(), [0]

    def sample() -> None:
        while not ended.wait(SAMPLE_SECONDS):
            peaks.append(sum(map(_proportional_bytes, _iter_process_tree(process.pid))))

    sampler = Thread(target=sample)
    sampler.start()
    process.wait()
    ended.set()
    sampler.join()
    if process.returncode:
        raise _describe_failure(command, process.returncode, log)
    return max(peaks)


def _iter_process_tree(pid: int) -> Iterator[int]:
    yield pid
    try:
        tasks = [task.read_text() for task in Path(f"/proc/{pid}/task").glob("*/children")]
    except OSError:
        return
    for child in " ".join(tasks).split():
        yield from _iter_process_tree(int(child))


def _proportional_bytes(pid: int) -> int:
    try:
        lines = Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines()
    except OSError:
        return 0
    return next((int(line.split()[1]) * _KIB for line in lines if line.startswith("Pss:")), 0)
