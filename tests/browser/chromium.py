"""Chromium and a web server for the tests of the built site.

In: a folder to serve. Out: pages in a real browser, with everything that went wrong on the way.
"""

import contextlib
import shutil
import threading
from collections.abc import Callable, Iterator
from functools import partial
from http import HTTPStatus
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Literal
from urllib.parse import urlsplit

from playwright.sync_api import (
    Browser,
    ConsoleMessage,
    Error,
    Page,
    Request,
    Response,
    Route,
    ViewportSize,
    sync_playwright,
)

Until = Literal["commit", "load", "networkidle"]
Scheme = Literal["light", "dark"]
Motion = Literal["reduce", "no-preference"]
SUB_PATH = "/docs/api"
"""Where the site stands on its host: not at the root, so that a link that starts with / leads nowhere."""
SCREEN: ViewportSize = {"width": 1280, "height": 720}
PROGRAMS = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome-stable", "google-chrome")
"""The first is Chromium without its own windows and bars, in which a page takes half the time."""
ARGUMENTS = (
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
)


def chromium_path() -> str:
    """The installed Chromium; empty when there is none."""
    return next((path for name in PROGRAMS if (path := shutil.which(name))), "")


@contextlib.contextmanager
def chromium() -> Iterator[Browser]:
    """A headless browser with an empty profile."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium_path(), args=ARGUMENTS)
        try:
            yield browser
        finally:
            browser.close()


@contextlib.contextmanager
def caching_pages(browser: Browser) -> Iterator[Browser]:
    """A second browser that keeps pages for the Back button, as readers' browsers do. Playwright turns that off."""
    with browser.browser_type.launch(
        executable_path=chromium_path(),
        args=[*ARGUMENTS, "--enable-bfcache"],  # The headless shell needs this switch too.
        ignore_default_args=["--disable-back-forward-cache"],
    ) as caching:
        yield caching


@contextlib.contextmanager
def serving(site: Path) -> Iterator[str]:
    """The address of a host that has the folder under SUB_PATH, and the site's 404 page for the rest of it."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), partial(_SubPath, directory=str(site)))
    thread = threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True)
    thread.start()
    try:
        yield f"http://127.0.0.1:{server.server_port}{SUB_PATH}/"
    finally:
        server.shutdown()
        server.server_close()
        thread.join()


class _SubPath(SimpleHTTPRequestHandler):
    def do_GET(self) -> None:
        if not self.path.startswith(f"{SUB_PATH}/"):
            super().send_error(HTTPStatus.NOT_FOUND)
            return
        self.path = self.path.removeprefix(SUB_PATH)
        super().do_GET()

    def send_error(self, code: int, message: str | None = None, explain: str | None = None) -> None:
        """Answers as a static host that knows the site's 404 page."""
        if code != HTTPStatus.NOT_FOUND:
            super().send_error(code, message, explain)
            return
        body = (Path(self.directory) / "404.html").read_bytes()
        self.send_response(code)
        self.send_header("Content-Type", "text/html; charset=utf-8")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def send_header(self, keyword: str, value: str) -> None:
        """Keeps the sub-path in what the base class makes of a folder without its slash."""
        super().send_header(keyword, f"{SUB_PATH}{value}" if keyword == "Location" else value)

    def log_message(self, *_: object) -> None:
        """Says nothing."""


class Tab:
    """One page in the browser, and what went wrong in it."""

    def __init__(self, page: Page, host: str) -> None:
        self.page = page
        self.host = host
        self.troubles: list[str] = []
        """Failed requests, requests to another host, errors of scripts: none of it may happen on a page."""
        self._errors: list[str] = []
        self._expected: list[str] = []
        self._places: dict[str, str] = {}
        """The file and line of each uncaught exception, by its text."""
        page.on("request", self._asked)
        page.on("requestfailed", self._failed)
        page.on("response", self._answered)
        page.on("console", self._logged)
        page.on("pageerror", self._raised)
        # Playwright has no location for a syntax error, but Chromium's own protocol has.
        session = page.context.new_cdp_session(page)
        session.on("Runtime.exceptionThrown", self._record_place)
        session.send("Runtime.enable")

    def open(self, address: str, until: Until = "load") -> Page:
        """The page at an address, relative to the site; `networkidle` waits for what scripts ask for, too."""
        self.page.goto(f"{self.host}{address}", wait_until=until)
        if until == "networkidle":
            # A large page may still be read when nothing has come for a while.
            self.page.wait_for_load_state("load")
        return self.page

    def open_missing(self, address: str, until: Until = "load") -> Page:
        """Open an address that has no page. The browser logs its status as an error."""
        self.expect_errors(f"({self.host}{address.partition('#')[0]}")
        return self.open(address, until)

    @property
    def path(self) -> str:
        """The address that is shown, relative to the site."""
        return self.page.url.removeprefix(self.host)

    def expect_errors(self, *texts: str) -> None:
        """Allow the console errors that have one of the texts in their message or their URL."""
        self._expected += texts

    def block_other_hosts(self) -> None:
        """Fail the requests to other hosts, such as those for fonts or analytics, and allow the resulting errors."""
        self.block_requests(self._is_on_other_host, script_errors=("ReferenceError", "Failed to fetch"))

    def block_requests(self, is_blocked: Callable[[str], bool], *, script_errors: tuple[str, ...]) -> None:
        """Fail the requests for some URLs. Allow their errors, and those of a script that needs what was blocked."""

        def block(route: Route) -> None:
            self.expect_errors(route.request.url)
            if route.request.resource_type in {"script", "fetch"}:
                self.expect_errors(*script_errors)
            route.abort()

        self.page.route(is_blocked, block)

    def take_unexpected_errors(self) -> list[str]:
        """Return the console errors and uncaught exceptions that were not expected, and start a new record."""
        unexpected = [error for error in self._errors if not any(text in error for text in self._expected)]
        self._errors.clear()
        self._expected.clear()
        places, self._places = self._places, {}
        return [f"{error} ({places[error]})" if error in places else error for error in dict.fromkeys(unexpected)]

    def _is_on_other_host(self, url: str) -> bool:
        parts = urlsplit(url)
        return parts.scheme in {"http", "https"} and parts.netloc != urlsplit(self.host).netloc

    def _logged(self, line: ConsoleMessage) -> None:
        if line.type == "error":
            self.troubles.append(line.text)
            self._errors.append(f"{line.text} ({line.location['url']})")

    def _raised(self, error: Error) -> None:
        self.troubles.append(str(error))
        self._errors.append(f"{error.name}: {error.message}")

    def _record_place(self, event: dict[str, Any]) -> None:
        details = event["exceptionDetails"]
        text, _, _stack = details.get("exception", {}).get("description", "").partition("\n    at ")
        if url := details.get("url"):
            self._places[text] = f"{url.removeprefix(self.host)}:{details['lineNumber'] + 1}"

    def _asked(self, request: Request) -> None:
        if self._is_on_other_host(request.url):
            self.troubles.append(f"left the host: {request.url}")

    def _failed(self, request: Request) -> None:
        # The browser gives up what is under way (a page that sends on, its icon) when the next page is asked for.
        if request.failure != "net::ERR_ABORTED":
            self.troubles.append(f"{request.failure}: {request.url}")

    def _answered(self, response: Response) -> None:
        if response.status >= HTTPStatus.BAD_REQUEST:
            self.troubles.append(f"{response.status}: {response.url}")


class Tabs:
    """Tabs for one test after the other: to start one takes three times as long as to open a page in it."""

    def __init__(self, browser: Browser) -> None:
        self._browser = browser
        self._free: dict[str, list[Tab]] = {}
        """By the options that a tab keeps from its start to its end."""

    @contextlib.contextmanager
    def lent(
        self,
        host: str,
        viewport: ViewportSize = SCREEN,
        color_scheme: Scheme = "light",
        reduced_motion: Motion = "no-preference",
        **options: object,
    ) -> Iterator[Tab]:
        """A tab like a new one; `options` are those of a browser context, such as its `locale`.

        A console error fails the test, unless the test names it with `Tab.expect_errors`.
        """
        free = self._free.setdefault(repr(options), [])
        tab = free.pop() if free else Tab(self._browser.new_context(**options).new_page(), host)  # type: ignore[arg-type]
        tab.host = host
        tab.page.set_viewport_size(viewport)
        tab.page.emulate_media(media="null", color_scheme=color_scheme, reduced_motion=reduced_motion)
        yield tab
        self._take_back(tab, free)
        errors = tab.take_unexpected_errors()
        assert not errors, f"unexpected console errors: {errors}"

    def _take_back(self, tab: Tab, free: list[Tab]) -> None:
        try:
            tab.page.evaluate("try { localStorage.clear(); sessionStorage.clear() } catch {}")
        except Error:  # it is on its way to another page
            tab.page.context.close()
            return
        tab.page.goto("about:blank")
        tab.page.unroute_all()
        tab.page.mouse.move(0, 0)
        tab.troubles.clear()
        free.append(tab)


Opener = Callable[..., Tab]
