"""Measure the work that a page causes in the browser."""

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from playwright.sync_api import TimeoutError as BrowserTimeout
from playwright.sync_api import sync_playwright

from tools.bench.measure import BenchError

_PROGRAMS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome-stable", "google-chrome")
_ARGUMENTS = ("--disable-gpu", "--disable-background-networking", "--disable-component-update")
_OFFLINE = "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"
_SHOWS_HEADING = """(text) => [...document.querySelectorAll("h1, h2, h3")].some((heading) => {
  if (!heading.textContent.includes(text)) return false;
  const { top, bottom } = heading.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
})"""
_SETTLE_MS = 3000
"""Scripts may defer work until after the load event."""
_TIMEOUT_MS = 120_000


class _QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        """Keep requests out of the report."""


def time_opening(site: Path, url: str, heading: str) -> float:
    """Return the CPU seconds of all of a new Chromium's processes, from a request until its page has settled.

    Raises:
        BenchError: Chromium is missing, or the page does not show a heading with that text.
    """
    with _serve(site) as root, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=_find_chromium(), args=(*_ARGUMENTS, _OFFLINE))
        page = browser.new_page(viewport={"width": 1440, "height": 900})
        session = browser.new_browser_cdp_session()

        def read_cpu_seconds() -> float:
            return float(sum(each["cpuTime"] for each in session.send("SystemInfo.getProcessInfo")["processInfo"]))

        before = read_cpu_seconds()
        page.goto(f"{root}{url}", timeout=_TIMEOUT_MS)
        try:
            page.wait_for_function(_SHOWS_HEADING, arg=heading, polling=500, timeout=_TIMEOUT_MS)
        except BrowserTimeout:
            raise BenchError(f"{url} does not show {heading!r}") from None
        page.wait_for_timeout(_SETTLE_MS)
        return read_cpu_seconds() - before


def _find_chromium() -> str:
    program = next(filter(None, map(shutil.which, _PROGRAMS)), None)
    if not program:
        raise BenchError("Chromium is missing; install the distribution's package")
    return program


@contextmanager
def _serve(site: Path) -> Iterator[str]:
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(_QuietHandler, directory=str(site))) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()
