"""`--cpu-times=FILE` records the CPU time of each test, and `python -m tests.support.cpu_times FILE` prints the sums.

The record has one line for each test, with tabs between the seconds, the version of Python, the part of CI and the
test's ID. Several runs of pytest can add to one record. A fixture that tests share counts for the first that uses it.

The times include child processes, also those that outlive a test, such as Chromium and the warm processes.
They come from Linux's /proc.
"""

# ruff: noqa: T201 - the summary is for the terminal

import os
import sys
import sysconfig
from collections import Counter
from contextlib import suppress
from pathlib import Path

import pytest

from tools.bench.measure import iter_process_tree

_PARTS = {
    "exhaustive": "exhaustive",
    "maintainer": "maintainer",
    "browser": "browser",
    "server": "server",
    "data": "data",
    "second_half": "slow-2",
    "extended": "slow-1",
    "everyday": "quick",
    "disk": "disk",
}
"""A test is in the part of the first of these markers that it has, as in `.ci/run --list`."""
_LISTED_FILES = 30


class CpuTimes:
    """A pytest plugin. Workers measure, and their reports carry the times to the main process."""

    def __init__(self, config):
        self._record = config.invocation_params.dir / config.getoption("--cpu-times")
        self._record.parent.mkdir(parents=True, exist_ok=True)
        self._is_worker = hasattr(config, "workerinput")
        self._last_reading = 0.0

    def pytest_collection_finish(self):
        self._last_reading = read_cpu_seconds()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item):
        report = yield
        if report.when == "teardown":
            start, self._last_reading = self._last_reading, read_cpu_seconds()
            # A process that ends without being waited for takes its time out of the total.
            report.cpu_seconds = max(0, self._last_reading - start)
            report.part = next((part for marker, part in _PARTS.items() if item.get_closest_marker(marker)), "quick")
        return report

    def pytest_runtest_logreport(self, report):
        if self._is_worker or not hasattr(report, "cpu_seconds"):
            return
        python = sysconfig.get_python_version()
        # Line by line, so that a run that exceeds its time limit leaves a record too.
        with self._record.open("a", encoding="utf-8") as record:
            record.write(f"{report.cpu_seconds:.2f}\t{python}\t{report.part}\t{report.nodeid}\n")


def read_cpu_seconds():
    """Return the CPU time so far of this process and its descendants."""
    ticks = 0
    for pid in iter_process_tree(os.getpid()):
        with suppress(OSError):
            fields = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()
            ticks += sum(map(int, fields[11:15]))  # utime, stime, cutime and cstime; see proc(5)
    return ticks / os.sysconf("SC_CLK_TCK")


def print_summary(record):
    """Print the costliest files, each part and the total."""
    files, parts = Counter(), Counter()
    lines = record.read_text(encoding="utf-8").splitlines()
    for line in lines:
        seconds, python, part, test = line.split("\t")
        files[test.partition("::")[0]] += float(seconds)
        parts[f"{part}, on Python {python}"] += float(seconds)
    for title, times in (("the costliest files", files), ("each part", parts)):
        print(f"CPU time of {title}:")
        for name, seconds in times.most_common(_LISTED_FILES):
            print(f"{seconds:7.1f} s  {name}")
    print(f"CPU time of all {len(lines)} tests: {parts.total():.1f} s. {record} has that of each.")


if __name__ == "__main__":
    print_summary(Path(sys.argv[1]))
