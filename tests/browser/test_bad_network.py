"""A page says when a download fails or hangs, stays quiet on a slow link, and uses what still arrives.

The tests advance the browser's clock, so none waits for a time limit.
"""

import mimetypes
import re
import threading
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit

import pytest
from apiglot.indexes.search_files import INDEX, TEXTS, WORKER
from apiglot.project import Project
from playwright.sync_api import expect

from tests.browser.field_tree import arrived, click_name, row
from tests.browser.screens import PHONE
from tests.browser.search_box import ready
from tests.indexes.crds import crd
from tests.rest.bodies import STRING
from tests.rest.downloads import write_sources
from tests.rest.operations import offering
from tests.rest.pages import OK, describe_api, json_body
from tests.support.command_line import run_apiglot
from tests.support.small_sources import use_full_layout

GOOSE = "reference/farm/goose-v1/"
PATH = "spec.nests[].eggs.limit"
FAILED = "Some fields could not be loaded."
SEARCH_FAILED = "The search index could not be loaded."
COUNT_TIMERS = """() => {
  const start = setTimeout;
  window.timers = 0;
  window.setTimeout = (call, delay, ...rest) => ((timers += delay === 10000), start(call, delay, ...rest));
}"""
COUNT_CHUNKS = """() => {
  window.chunks = 0;
  window.WritableStream = class extends WritableStream {
    constructor({ write }) {
      super({ write: (chunk) => (write(chunk), (chunks += 1)) });
    }
  };
}"""
IS_OFF = "message => message.hidden"
"""The message appears after a short animation, so being invisible proves nothing."""
WAIT_FOR_SCRIPT = "document.querySelector('.fields-failed')?.getAnimations()[0]"
"""The style sheet counts this time, on a clock of its own."""


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("network")
    limit = STRING | {"description": "The most eggs. Pale straw keeps them warm."}
    spec = offering(nests={"type": "array", "items": offering(eggs=offering(limit=limit))})
    body = json_body(offering(lid=offering(colour=STRING)))
    shop = describe_api({"/jugs": {"post": {"tags": ["Shop"], "requestBody": body, "responses": OK}}})
    goose = crd("farm", "Goose", "geese", "v1")
    goose["spec"]["versions"][0]["schema"] = {"openAPIV3Schema": offering(spec=spec, status=offering(nests=STRING))}
    write_sources(folder, {"goose.yaml": goose, "api.json": shop})
    run_apiglot("init", ".", "goose.yaml", "api.json", "--locales", "en", cwd=folder)
    use_full_layout(folder)
    run_apiglot("sync", cwd=folder)
    run_apiglot("build", cwd=folder)
    return folder / "site"


class Host(ThreadingHTTPServer):
    """Serves a site. Files are named by the end of their path."""

    def __init__(self, site):
        super().__init__(("127.0.0.1", 0), Files)
        self.site, self.failing, self.held = site, (), ()
        self.steps = threading.Semaphore(0)
        """A held file takes four steps: its headers, one byte, the bytes up to `cut`, and the rest."""
        self.cut = 2

    def send_all(self):
        self.steps.release(100)

    def handle_error(self, *_arguments):
        """A closed page drops its connections."""


class Files(BaseHTTPRequestHandler):
    def do_GET(self):
        host, path = self.server, urlsplit(self.path).path
        file = host.site / path.lstrip("/") / ("index.html" if path.endswith("/") else "")
        if path.endswith(host.failing) or not file.is_file():
            self.send_error(HTTPStatus.SERVICE_UNAVAILABLE)
            return
        headers = f"HTTP/1.0 200 OK\r\nContent-Type: {mimetypes.guess_type(file)[0]}\r\n\r\n"
        content = file.read_bytes()
        for piece in (headers.encode(), content[:1], content[1 : host.cut], content[host.cut :]):
            if path.endswith(host.held):
                host.steps.acquire()
            self.wfile.write(piece)

    def log_message(self, *_arguments):
        """Keep the output of tests clean."""


@pytest.fixture
def host(site):
    with Host(site) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield server
        server.send_all()
        server.shutdown()


@pytest.fixture
def page(browser, host):
    with browser.new_context(base_url=f"http://127.0.0.1:{host.server_port}/en/", viewport=PHONE) as context:
        context.clock.install()
        page = context.new_page()
        yield page
        assert page.page_errors() == []


@pytest.fixture
def message(page):
    return page.locator(".fields-failed")


def filter_fields(page, words):
    page.locator(".fields-filter input").fill(words)


def expect_entry_offered(page, message):
    expect(message).to_be_in_viewport(ratio=0.9)
    message.get_by_role("link", name="limit").click()
    expect(page.locator("dt:target + dd")).to_contain_text("The most eggs.")


def test_a_failed_filter_denies_no_field_and_the_next_one_recovers(page, host, message):
    host.failing = ("tree.json",)
    page.goto(GOOSE)
    filter_fields(page, "limit")
    expect(page.locator(".fields output")).to_have_text("0+")
    expect(message).to_contain_text(FAILED, use_inner_text=True)
    expect(message).to_be_visible()
    expect(page.locator(".fields-empty")).to_be_hidden()

    host.failing = ()
    filter_fields(page, "feathers")
    expect(page.locator(".fields-empty")).to_be_visible()
    expect(message).to_be_hidden()


@pytest.mark.parametrize("steps", [0, 2], ids=["before the headers", "in the body"])
def test_a_filter_says_that_its_download_hangs_and_works_when_it_arrives(page, host, message, steps):
    host.held = ("tree.json",)
    page.goto(GOOSE)
    page.evaluate(COUNT_CHUNKS)
    filter_fields(page, "limit")
    for _ in range(steps):
        host.steps.release()
    page.wait_for_function(f"chunks === {steps // 2}")
    page.clock.fast_forward(10_000)
    expect(message).to_be_visible()

    host.send_all()
    expect(row(page, PATH)).to_be_visible()
    expect(message).to_be_hidden()


def test_a_row_opens_without_a_message_while_its_bytes_keep_coming(page, host, message):
    host.held = ("tree.json",)
    page.goto(GOOSE)
    page.evaluate(COUNT_CHUNKS)
    click_name(page, "spec.nests")
    host.steps.release()
    for count in (1, 2):
        host.steps.release()
        page.wait_for_function(f"chunks === {count}")
        page.clock.fast_forward(7_000)
        assert message.evaluate(IS_OFF)

    host.send_all()
    expect(row(page, "spec.nests[].eggs")).to_be_visible()
    page.clock.fast_forward(60_000)
    assert message.evaluate(IS_OFF)


@pytest.mark.parametrize("trouble", ["failing", "held"])
def test_a_failure_stays_with_its_page_after_instant_navigation(page, host, message, trouble):
    """A theme's instant navigation changes the URL and the article, and keeps the scripts."""
    setattr(host, trouble, ("tree.json",))
    page.goto(GOOSE)
    filter_fields(page, "limit")
    page.clock.fast_forward(10_000)
    expect(message).to_be_visible()

    message.evaluate("message => (history.pushState(null, '', '../'), (message.hidden = true))")
    page.evaluate("apiglotTree.loadText(new URL('/en/', location.href).href)")
    page.clock.fast_forward(10_000)
    assert message.evaluate(IS_OFF)


def test_a_link_offers_the_entry_of_its_field_if_the_download_fails(page, host, message):
    host.failing = ("tree.json",)
    page.goto(f"{GOOSE}#path={PATH}")

    expect_entry_offered(page, message)


def test_the_offered_entry_is_not_that_of_a_namesake(page, host, message):
    host.failing = ("/fields.js",)
    page.goto(f"{GOOSE}#path=status.nests")

    expect(message.get_by_role("link", name="nests")).to_have_attribute("href", re.compile(r"#Goose\.status-nests$"))


def test_a_link_says_that_its_download_hangs_and_opens_the_field_when_it_arrives(page, host, message):
    host.held = ("tree.json",)
    page.goto(f"{GOOSE}#path={PATH}")
    page.clock.fast_forward(10_000)
    expect(message.get_by_role("link", name="limit")).to_be_in_viewport()

    host.send_all()
    arrived(page, PATH)
    expect(message).to_be_hidden()


def test_a_link_into_a_body_says_that_its_download_hangs(page, host):
    host.held = ("tree.json",)
    page.goto("reference/operations/shop/#path=lid.colour&tree=post-jugs-body-fields")
    page.clock.fast_forward(10_000)
    expect(page.get_by_text(FAILED)).to_be_in_viewport()

    host.send_all()
    arrived(page, "lid.colour")
    expect(page.get_by_text(FAILED)).to_be_hidden()


def test_a_link_offers_the_entry_of_its_field_without_the_script(page, host, message):
    host.failing = ("/fields.js",)
    page.goto(f"{GOOSE}#path={PATH}")

    expect_entry_offered(page, message)


def test_a_late_script_ends_the_message_that_appeared_without_any_script(page, host, message):
    host.held = (".js",)
    page.goto(f"{GOOSE}#path={PATH}", wait_until="commit")
    page.wait_for_function(f"Boolean({WAIT_FOR_SCRIPT})")
    page.evaluate(f"({WAIT_FOR_SCRIPT}).currentTime = 10000")
    expect(message).to_be_visible()

    host.send_all()
    arrived(page, PATH)
    expect(message).to_be_hidden()


def test_the_wait_for_the_script_starts_again_with_each_file_that_arrives(page, host):
    host.held = ("/fields.js",)
    page.goto(GOOSE, wait_until="commit")
    page.wait_for_function("document.readyState === 'interactive'")
    page.evaluate(f"const wait = {WAIT_FOR_SCRIPT}; wait.pause(); wait.currentTime = 9000")

    page.wait_for_function(f"(fetch('index.md').then((each) => each.text()), {WAIT_FOR_SCRIPT}.currentTime === 0)")


def test_the_wait_for_the_script_starts_again_while_the_html_arrives(browser, host):
    """This page has the real clock, because the controlled one hides the timing of a navigation."""
    host.held, host.cut = (GOOSE,), -10
    host.steps.release(3)
    with browser.new_page() as page:
        page.goto(f"http://127.0.0.1:{host.server_port}/en/{GOOSE}", wait_until="commit")
        page.wait_for_function(f"Boolean({WAIT_FOR_SCRIPT}) && window.document$")
        page.evaluate(f"({WAIT_FOR_SCRIPT}).pause()")
        for _ in range(3):
            page.evaluate(f"({WAIT_FOR_SCRIPT}).currentTime = 9000")
            page.wait_for_function(f"{WAIT_FOR_SCRIPT}.currentTime === 0")


def start_search(page, query):
    page.set_viewport_size({"width": 1280, "height": 720})
    page.goto(GOOSE)
    page.evaluate(COUNT_TIMERS)
    page.locator(".md-search__input").fill(query)
    return page.locator(".md-search-result__meta")


def expect_search_failure(page, status):
    """Bytes that were still on their way start the wait again."""
    for _ in range(100):
        page.clock.fast_forward(10_000)
        if status.text_content() == SEARCH_FAILED:
            return
        page.wait_for_timeout(100)
    pytest.fail(f"search says: {status.text_content()}")


@pytest.mark.parametrize("file", [INDEX, TEXTS, WORKER, "search/query.js"])
@pytest.mark.ci_cases(file=[INDEX, WORKER])
def test_search_says_that_a_download_hangs_and_answers_when_it_arrives(page, host, file):
    host.held = (file,)
    status = start_search(page, "pale straw")
    expect_search_failure(page, status)

    host.send_all()
    expect(status).to_have_text("1 matching document")
    page.wait_for_timeout(100)
    page.clock.fast_forward(60_000)
    assert status.text_content() == "1 matching document"


def test_search_says_that_its_worker_could_not_be_downloaded(page, host):
    host.failing = (WORKER,)

    expect_search_failure(page, start_search(page, "pale straw"))


def test_search_says_that_the_texts_hang_after_it_has_answered_from_the_index(page, host, tmp_path):
    """With REST operations, every query needs the texts."""
    Project.from_sources(host.site.parent / "goose.yaml").build(site_dir=tmp_path / "site")
    host.site, host.held = tmp_path / "site", (TEXTS,)
    status = start_search(page, "nests")
    expect(status).to_contain_text("matching")
    page.locator(".md-search__input").fill("pale straw")

    expect_search_failure(page, status)


def test_search_shows_no_message_while_the_bytes_of_its_index_keep_coming(page, host):
    host.held = (INDEX,)
    status = start_search(page, "")
    ready(page)
    with page.context.expect_event("response", lambda response: response.url.endswith("results.js")):
        page.locator(".md-search__input").fill("limit")
    host.steps.release()
    for _ in range(2):
        count = page.evaluate("timers")
        host.steps.release()
        page.wait_for_function(f"timers > {count}")
        page.clock.fast_forward(7_000)
        assert status.text_content() != SEARCH_FAILED


@pytest.mark.parametrize(
    "fragment", [f"path=Goose.{PATH}", "path%3Dspec.nests%5B%5D.eggs.limit", f"path%3d{PATH}%26filter%3Dlimit"]
)
def test_an_address_may_start_with_the_kind_or_be_percent_encoded(page, fragment):
    page.goto(f"{GOOSE}#{fragment}")

    arrived(page, PATH)
    expect(page.locator(".not-found")).to_be_hidden()
