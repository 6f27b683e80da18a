"""Open the API console in the real Scalar, and record what it sends."""

from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from urllib.parse import quote

from playwright.sync_api import expect

from tests.browser.chromium import serving

SCALAR = Path(__file__).parents[2] / "build/scalar/node_modules/@scalar/api-reference/dist/browser/standalone.js"
RECORD_VIOLATIONS = """window.blocked = [];
addEventListener("securitypolicyviolation", (event) => blocked.push(event.blockedURI));"""
FORM = "application/x-www-form-urlencoded"


@contextmanager
def visit(browser, site, api):
    """Yield a page that can reach only the site and the API, and fail if it attempts anything else."""
    attempts = []

    def refuse(route):
        attempts.append(route.request.url)
        route.abort()

    with serving(site) as address, browser.new_context(base_url=address, service_workers="block") as context:
        context.route(lambda url: not url.startswith((address, f"{api.url}/", "blob:")), refuse)
        context.route_web_socket("**", lambda socket: attempts.append(socket.url))
        context.add_init_script(RECORD_VIOLATIONS)
        page = context.new_page()
        yield page
        # The page's policy stops a request before the route sees it.
        for tab in context.pages:
            assert attempts + [url for url in tab.evaluate("blocked") if "//" in url] == []
            assert tab.evaluate("window.ran") is None


def expect_form(console, summary):
    expect(console.get_by_role("dialog").get_by_role("heading", name=summary)).to_be_visible(timeout=30_000)


def follow_link(page, site, summary, locale="en"):
    """Click the link of an operation on its page, and return the tab of the console."""
    for file in sorted(site.glob(f"{locale}/reference/operations/*/index.md")):
        if f"## {summary}" in file.read_text(encoding="utf-8"):
            page.goto(quote(f"{file.parent.relative_to(site)}/"))
    link = page.locator(f"h2:has-text('{summary}') + .http > a.try")
    if len(page.context.pages) > 1:
        link.click()
    else:
        with page.context.expect_page():
            link.click()
    (console,) = (tab for tab in page.context.pages if tab is not page)
    return console


class Pottery(BaseHTTPRequestHandler):
    def do_OPTIONS(self):
        self.send_response(204)
        for name in ("Origin", "Methods", "Headers"):
            self.send_header(f"Access-Control-Allow-{name}", "*")
        self.end_headers()

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        self.server.received.append((self.path, self.headers["Content-Type"], body))
        self.do_OPTIONS()

    do_PATCH = do_POST  # noqa: N815 - the library's name

    def log_message(self, *_arguments):
        """Keep the output of tests clean."""
