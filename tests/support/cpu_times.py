"""`--cpu-times` prints the CPU time of each part of CI, and of the most expensive test files.

The times include child processes, also those that outlive a test, such as Chromium and the warm processes.
They come from Linux's /proc.
"""

import os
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
    "extended": "slow",
    "everyday": "quick",
    "disk": "disk",
}
"""A test is in the part of the first of these markers that it has, as in `.ci/run --list`."""
_LISTED_FILES = 20


class CpuTimes:
    """A pytest plugin. Workers measure, and their reports carry the times to the main process."""

    def __init__(self):
        self._last_reading = 0.0
        self._parts = Counter()
        self._files = Counter()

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
        if hasattr(report, "cpu_seconds"):
            self._parts[report.part] += report.cpu_seconds
            self._files[report.fspath] += report.cpu_seconds

    def pytest_terminal_summary(self, terminalreporter):
        for title, times in (("the most expensive files", self._files), ("each part", self._parts)):
            terminalreporter.section(f"CPU time of {title}")
            for name, seconds in times.most_common(_LISTED_FILES):
                terminalreporter.line(f"{seconds:7.1f} s  {name}")


def read_cpu_seconds():
    """Return the CPU time so far of this process and its descendants."""
    ticks = 0
    for pid in iter_process_tree(os.getpid()):
        with suppress(OSError):
            fields = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()
            ticks += sum(map(int, fields[11:15]))  # utime, stime, cutime and cstime; see proc(5)
    return ticks / os.sysconf("SC_CLK_TCK")
