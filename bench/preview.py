"""Time a real `apiglot serve` as a browser sees it: wait for a reload event, then fetch the page."""

from __future__ import annotations

import re
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection

from bench.edits import Edit
from bench.measure import BenchError
from bench.project import BenchProject

_SERVING = re.compile(rb"serving http://(127\.0\.0\.1:\d+)/")
_TIMEOUT = 300
_PAUSE = 2
"""Seconds in which the preview finishes its background work, as it would while a translator types."""
_TRANSLATION = "Переклад для попереднього перегляду."


@contextmanager
def serve(project: BenchProject) -> Iterator[str]:
    """Run the Ukrainian preview of a project, and yield its host and port."""
    command = (*project.program, "serve", "--port", "0", "--locale", "uk")
    with project.log.open("ab") as output:
        start = output.tell()
        process = subprocess.Popen(command, cwd=project.root, stdout=output, stderr=subprocess.STDOUT)
    try:
        deadline = time.monotonic() + _TIMEOUT
        while not (found := _SERVING.search(project.log.read_bytes(), start)):
            if process.poll() is not None or time.monotonic() > deadline:
                raise BenchError(f"`apiglot serve` did not start; see {project.log}")
            time.sleep(0.1)
        time.sleep(_PAUSE)
        yield found[1].decode()
    finally:
        process.send_signal(signal.SIGINT)
        try:
            process.wait(timeout=10)
        except subprocess.TimeoutExpired:
            process.kill()
            process.wait()


def time_edit(server: str, edit: Edit) -> float:
    """Return the seconds until an edit is on its page. The edit is then undone."""
    with closing(HTTPConnection(server, timeout=_TIMEOUT)) as connection:
        connection.request("GET", "/.apiglot/events")
        events = connection.getresponse()

        def wait_until(*, shown: bool) -> float:
            start = time.perf_counter()
            while time.perf_counter() - start < _TIMEOUT and (line := events.readline()):
                if line.startswith(b"data: ") and (_TRANSLATION in _fetch(server, edit.page)) == shown:
                    return time.perf_counter() - start
            raise BenchError(f"{edit.page} did not follow the change in {edit.catalog.name}")

        _fetch(server, edit.page)
        with edit.apply(_TRANSLATION):
            seconds = wait_until(shown=True)
        wait_until(shown=False)
    time.sleep(_PAUSE)
    return seconds


def _fetch(server: str, path: str) -> str:
    with closing(HTTPConnection(server, timeout=_TIMEOUT)) as connection:
        connection.request("GET", path)
        return connection.getresponse().read().decode()
