"""Measure a command's time, instructions and memory."""

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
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


def run(command: Sequence[str], folder: Path, log: Path, *, exit_code: int = 0) -> Run:
    """Run a command in a folder, appending its output to the log.

    Raises:
        BenchError: The command does not exit with `exit_code`.
    """
    with log.open("a", encoding="utf-8") as output:
        output.write(f"$ {' '.join(command)}\n")
        output.flush()
        process = subprocess.Popen(command, cwd=folder, stdout=output, stderr=subprocess.STDOUT)
        _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != exit_code:
        raise _describe_failure(command, process.returncode, log)
    return Run(
        cpu_seconds=usage.ru_utime + usage.ru_stime,
        # Linux counts in KiB, macOS in bytes.
        peak_bytes=usage.ru_maxrss * (1 if sys.platform == "darwin" else _KIB),
    )


def count_instructions(command: Sequence[str], folder: Path, log: Path) -> int:
    """Return the instructions that a command executes in all its processes. Other load does not affect the count.

    Raises:
        BenchError: Valgrind is missing, or the command fails.
    """
    if not shutil.which("valgrind"):
        raise BenchError("valgrind is missing; install it to count instructions")
    with TemporaryDirectory() as results:
        options = ("--tool=cachegrind", "--cache-sim=no", "--trace-children=yes", f"--cachegrind-out-file={results}/%p")
        run(("env", "PYTHONHASHSEED=0", "valgrind", *options, *command), folder, log)
        profiles = b"".join(path.read_bytes() for path in Path(results).iterdir())
    return sum(map(int, re.findall(rb"(?m)^summary: (\d+)", profiles)))


def _describe_failure(command: Sequence[str], code: int, log: Path) -> BenchError:
    last = log.read_text(encoding="utf-8", errors="replace").rstrip().rpartition("\n")[2].strip()
    return BenchError(f"`{' '.join(command[-2:])}` exited with {code}: {last}; see {log}")


def measure_peak_memory(command: Sequence[str], folder: Path, log: Path) -> int:
    """Return the peak bytes of a command's whole process tree.

    Shared pages count once (PSS). Sampling takes time, so this run is not timed.

    Raises:
        BenchError: The system is not Linux, or the command fails.
    """
    if not Path("/proc/self/smaps_rollup").is_file():
        raise BenchError("measuring the memory of all processes needs Linux")
    with log.open("a", encoding="utf-8") as output:
        process = subprocess.Popen(command, cwd=folder, stdout=output, stderr=subprocess.STDOUT)
    ended, peaks = Event(), [0]

    def sample() -> None:
        while not ended.wait(SAMPLE_SECONDS):
            peaks.append(sum(map(_proportional_bytes, iter_process_tree(process.pid))))

    sampler = Thread(target=sample)
    sampler.start()
    process.wait()
    ended.set()
    sampler.join()
    if process.returncode:
        raise _describe_failure(command, process.returncode, log)
    return max(peaks)


def iter_process_tree(pid: int) -> Iterator[int]:
    """Yield the ID of a process, and on Linux those of its descendants."""
    yield pid
    try:
        tasks = [task.read_text() for task in Path(f"/proc/{pid}/task").glob("*/children")]
    except OSError:
        return
    for child in " ".join(tasks).split():
        yield from iter_process_tree(int(child))


def _proportional_bytes(pid: int) -> int:
    try:
        lines = Path(f"/proc/{pid}/smaps_rollup").read_text().splitlines()
    except OSError:
        return 0
    return next((int(line.split()[1]) * _KIB for line in lines if line.startswith("Pss:")), 0)
