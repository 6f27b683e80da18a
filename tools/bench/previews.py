"""Measure the work of a live preview, from a saved file to the page that shows it."""

import contextlib
import os
import socket
import subprocess
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException
from pathlib import Path

from tools.bench.measure import BenchError, iter_process_tree
from tools.bench.project import BenchProject

HOST = "127.0.0.1"
_POLL_SECONDS = 0.1
_PATIENCE_SECONDS = 300
_IDLE_WINDOW_SECONDS = 2
_IDLE_CPU_SECONDS = 0.2
"""MkDocs polls for changes, so its preview is never quite idle."""


@dataclass(frozen=True)
class Preview:
    """A running `apiglot serve` or `mkdocs serve`."""

    process: subprocess.Popen[bytes]
    port: int
    log: Path

    def time_edit(self, save: Callable[[], None], url: str, old_text: str, new_text: str) -> float:
        """Return the CPU seconds of all processes, from `save` until the open page at `url` has the new text."""
        self._wait_for_text(url, old_text)
        self._wait_until_idle()
        before = self._read_cpu_seconds()
        save()
        self._wait_for_text(url, new_text)
        return self._read_cpu_seconds() - before

    def _wait_for_text(self, url: str, text: str) -> None:
        deadline = time.monotonic() + _PATIENCE_SECONDS
        while text not in self._read_page(url):
            if self.process.poll() is not None or time.monotonic() > deadline:
                raise BenchError(f"the preview does not show {text!r} at {url}; see {self.log}")
            time.sleep(_POLL_SECONDS)

    def _read_page(self, url: str) -> str:
        with contextlib.closing(HTTPConnection(HOST, self.port, timeout=_PATIENCE_SECONDS)) as connection:
            try:
                connection.request("GET", url)
                return connection.getresponse().read().decode()
            except OSError, HTTPException:  # The server is still starting.
                return ""

    def _wait_until_idle(self) -> None:
        for _ in range(_PATIENCE_SECONDS // _IDLE_WINDOW_SECONDS):
            before = self._read_cpu_seconds()
            time.sleep(_IDLE_WINDOW_SECONDS)
            if self._read_cpu_seconds() - before < _IDLE_CPU_SECONDS:
                return
        raise BenchError(f"the preview stays busy; see {self.log}")

    def _read_cpu_seconds(self) -> float:
        ticks = 0
        for pid in iter_process_tree(self.process.pid):
            # The name, in parentheses, can have spaces. The 12th to 15th fields after it are the times.
            fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
            ticks += sum(map(int, fields[11:15]))
        return ticks / os.sysconf("SC_CLK_TCK")


@contextlib.contextmanager
def run_preview(project: BenchProject, *options: str) -> Iterator[Preview]:
    """Run a project's `serve` during the block. In the options, `{port}` stands for a free port.

    Raises:
        BenchError: The system is not Linux.
    """
    if not Path("/proc/self/stat").is_file():
        raise BenchError("measuring a preview needs Linux")
    with socket.create_server((HOST, 0)) as server:
        port = server.getsockname()[1]
    command = (*project.program, "serve", *(option.format(port=port) for option in options))
    with project.log.open("a", encoding="utf-8") as output:
        process = subprocess.Popen(command, cwd=project.root, stdout=output, stderr=subprocess.STDOUT)
    try:
        yield Preview(process, port, project.log)
    finally:
        process.terminate()
        process.wait()
