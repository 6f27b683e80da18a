"""Measure how long a page blocks the browser's main thread."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from playwright.sync_api import sync_playwright

from bench.measure import BenchError

_PROGRAMS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome-stable", "google-chrome")
_ARGUMENTS = ("--disable-gpu", "--disable-background-networking", "--disable-component-update")
_SLOWDOWN = 4
_SETTLE_MS = 3000
"""Scripts may defer work until after the load event."""
_TIMEOUT_MS = 120_000
_OBSERVER = """
window.longestTask = 50; // Shorter tasks are not reported.
new PerformanceObserver((list) => {
  window.longestTask = Math.max(window.longestTask, ...list.getEntries().map((task) => task.duration));
}).observe({type: "longtask", buffered: true});
"""


class _QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        """Keep requests out of the report."""


def time_longest_task(site: Path, url: str) -> float:
    """Return the seconds of the longest task while a new, throttled Chromium loads a page of a site.

    Raises:
        BenchError: Chromium or the page is missing.
    """
    program = next(filter(None, map(shutil.which, _PROGRAMS)), None)
    if not program:
        raise BenchError("Chromium is missing; install the distribution's package")
    if not (site / url / "index.html").is_file():
        raise BenchError(f"{site} has no page {url}")
    with _serve(site) as root, sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=program, args=_ARGUMENTS)
        page = browser.new_page(viewport={"width": 1440, "height": 900})
        page.add_init_script(_OBSERVER)
        page.context.new_cdp_session(page).send("Emulation.setCPUThrottlingRate", {"rate": _SLOWDOWN})
        page.goto(f"{root}{url}", timeout=_TIMEOUT_MS)
        page.wait_for_timeout(_SETTLE_MS)
        return float(page.evaluate("window.longestTask")) / 1000


@contextmanager
def _serve(site: Path) -> Iterator[str]:
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(_QuietHandler, directory=str(site))) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()
