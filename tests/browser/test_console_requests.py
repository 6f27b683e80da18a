"""The real Scalar sends only a complete request, once, to the server that the reader chose last, or says why not."""

import json
import re
import shutil
import threading
from contextlib import contextmanager
from http.server import ThreadingHTTPServer
from urllib.parse import parse_qsl, unquote, urlencode, urlsplit

import lxml.html
import pytest
from apiglot.project import Project
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.console import SCALAR, Pottery, visit
from tests.browser.search_box import ready
from tests.rest.bodies import STRING
from tests.rest.downloads import write_sources
from tests.rest.pages import OK, describe_api, json_body
from tests.rest.printed_samples import require

NO_SERVER = "Nothing was sent. Choose a server in the address bar."
BLOCK_STORAGE = """const { setItem } = Storage.prototype;
Storage.prototype.setItem = function (key, value) {
  if (key.startsWith("apiglot")) throw new DOMException("", "QuotaExceededError");
  setItem.call(this, key, value);
}"""
HIDE_INTERNALS = """addEventListener("DOMContentLoaded", () => {
  const container = document.getElementById("console");
  if (container) Object.defineProperty(container, "_vnode", {set() {}});
})"""
REMOVE_NEWER_APIS = """for (const [owner, names] of [
  [globalThis, "Iterator navigation requestIdleCallback scheduler"],
  [Object.getPrototypeOf(Object.getPrototypeOf([].keys())),
    "drop every filter find flatMap forEach map reduce some take toArray"],
  [AbortSignal, "any"], [Array, "fromAsync"], [Intl, "Segmenter"], [Map, "groupBy"], [Object, "groupBy"],
  [Promise, "try withResolvers"], [RegExp, "escape"], [Response, "json"], [URL, "canParse parse"],
  [Headers.prototype, "getSetCookie"], [URLSearchParams.prototype, "size"],
  [globalThis.Element?.prototype, "ariaDescription checkVisibility setHTMLUnsafe"],
  [globalThis.HTMLElement?.prototype, "hidePopover popover showPopover togglePopover"],
  [Set.prototype, "difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union"],
]) for (const name of names.split(" ")) delete owner?.[name];"""
"""What one of Chrome 120, Firefox 121 and Safari 16.4 lacks, by MDN's compatibility data."""


class Ferry(Pottery):
    def do_GET(self):  # noqa: N802 - the library's name
        url = urlsplit(self.path)
        if not url.path.endswith("/authorize"):
            self.record()
            return
        self.server.received.append(f"GET {url.path}")
        query = dict(parse_qsl(url.query))
        self.send_response(302)
        self.send_header("Location", f"{query['redirect_uri']}?{urlencode({'code': 'c0de', 'state': query['state']})}")
        self.end_headers()

    def record(self):
        self.server.received.append(f"{self.command} {unquote(self.path)}")
        self.server.headers = self.headers
        if self.path.endswith("/gates"):
            self.send_response(302)
            self.send_header("Access-Control-Allow-Origin", "*")
            self.send_header("Location", "/sign-in")
            self.end_headers()
            return
        number = len(self.server.received)
        if not self.server.stalls_in_body:
            self.server.may_answer.wait()
        self.send_response(201)
        self.send_header("Access-Control-Allow-Origin", "*")
        self.send_header("Content-Type", "text/plain")
        self.send_header("Cache-Control", "max-age=600")
        self.end_headers()
        if self.path.endswith("/exchange"):
            self.wfile.write(b'{"access_token": "boarding-pass"}')
            return
        self.wfile.write(b"ticket-")
        self.server.may_answer.wait()
        self.wfile.write(str(number).encode())

    do_POST = do_DELETE = record  # noqa: N815 - the library's names


@pytest.fixture(scope="module")
def api():
    if not SCALAR.is_file():
        pytest.skip("no Scalar; `npm install --prefix build/scalar @scalar/api-reference@1.90.0` brings it")
    with ThreadingHTTPServer(("127.0.0.1", 0), Ferry) as server:
        server.received, server.may_answer, server.url = [], threading.Event(), f"http://127.0.0.1:{server.server_port}"
        server.handle_error = lambda *_: None  # A cancelled request closes its connection.
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield server
        server.shutdown()


def describe(name, *parameters, method="post", **more):
    operation = {"summary": name, "tags": [name], "parameters": list(parameters), "responses": OK, **more}
    return {f"/{name}": {method: operation}}


def alias(url):
    """Return the test's server under a host that no document lists as a server. The policy allows it for a token."""
    return url.replace("127.0.0.1", "localhost")


def describe_documents(url):
    live, sandbox = {"url": f"{url}/live"}, {"url": f"{url}/live/sandbox/"}
    stage = {"stage": {"default": "$default", "enum": ["$default", "тест"]}, "pier": {"default": "north"}}
    suffix = {"suffix": {"default": "", "enum": ["", "-beta"]}}
    owner = {"type": "object", "required": ["owner", "state"], "properties": {"owner": STRING, "state": STRING}}
    filters = (
        require("query", "route", schema=STRING, example="all"),
        require("query", "ids", schema={"type": "array", "items": STRING, "default": ["1"]}),
        require("query", "version", schema=STRING | {"enum": ["2"]}),
    )
    paths = {
        **describe("trips"),
        **describe("times", method="get"),
        **describe("gates"),
        **describe("fares", security=[{"token": [], "key": [], "pass": []}]),
        **describe("cargo", servers=[live, sandbox, {"url": f"{url}/files"}]),
        **describe("stages", servers=[{"url": url + "/{stage}/{pier}", "variables": stage}]),
        **describe("ports", servers=[{"url": "http://127.0.0.1:{port}", "variables": {"port": {"default": ""}}}]),
        **describe("desks", servers=[{"url": url + "/api{suffix}", "variables": suffix}]),
        **describe("cards", require("cookie", "deck", schema=STRING, example="upper"), security=[{"session": []}]),
        **describe("cabins", requestBody=json_body({"properties": {f"berth{number}": STRING for number in range(5)}})),
        # The sample's variable for the server is `$SERVER_PIER` here, because the path has `$PIER`.
        "/piers/{pier}": describe(
            "piers",
            require("path", "pier", schema=STRING),
            method="delete",
            servers=[{"url": url + "/{pier}", "variables": {"pier": {"default": ""}}}],
        )["/piers"],
        **describe("relative", servers=[{"url": "/one"}, {"url": "/two"}]),
        **describe("routes", *filters, method="delete"),
        **describe(
            "boats", require("query", "filter", style="deepObject", explode=True, schema=owner), method="delete"
        ),
    }
    ferries = describe_api(paths, servers=[live, sandbox])
    ferries["components"]["securitySchemes"] = {
        "session": {"type": "apiKey", "in": "cookie", "name": "sid"},
        "token": {"type": "http", "scheme": "bearer"},
        "key": {"type": "apiKey", "in": "header", "name": "X-Key"},
        "pass": {"type": "apiKey", "in": "query", "name": "code"},
    }
    crew_paths = describe("crew", security=[{"login": []}]) | describe("pilots", security=[{"code": []}])
    crew = describe_api(crew_paths, servers=[live, sandbox, {"url": "/api"}])
    code = {"authorizationUrl": "authorize", "tokenUrl": "exchange", "scopes": {}}
    crew["components"]["securitySchemes"] = {
        "login": {"type": "oauth2", "flows": {"password": {"tokenUrl": "token", "scopes": {}}}},
        "code": {"type": "oauth2", "flows": {"authorizationCode": code}},
        "other": {"type": "oauth2", "flows": {"clientCredentials": {"tokenUrl": f"{alias(url)}/token", "scopes": {}}}},
    }
    crew["paths"] |= describe("robots", security=[{"other": []}])
    old_paths = describe("rafts") | describe("ropes", schemes=["https"]) | describe("radios", schemes=["ws", "http"])
    swagger = {"swagger": "2.0", "info": {"title": "Old", "version": "1"}, "host": url.removeprefix("http://")}
    return {
        "api/a.json": ferries,
        "api/b.json": swagger | {"basePath": "/old", "paths": old_paths},
        "api/c.json": describe_api(describe("nowhere")),
        "crew.json": crew,
    }


@pytest.fixture(scope="module")
def site(api, tmp_path_factory):
    folder = tmp_path_factory.mktemp("requests")
    write_sources(folder, describe_documents(api.url))
    settings = {"console": str(SCALAR), "locales": ["en", "uk"]}
    Project.from_sources(folder / "api", folder / "crew.json", settings=settings).build(site_dir=folder / "site")
    return folder / "site"


class Reader:
    """A visit to the pages and to the console."""

    def __init__(self, page, api, locale):
        self.page, self.api, self.locale, self.console = page, api, locale, None
        self.sent = []
        """The requests of the console, without the origin of the API."""
        page.context.on("request", self._record)

    def _record(self, request):
        if request.method in {"POST", "DELETE"}:
            self.sent.append(unquote(request.url).removeprefix(self.api.url))

    @property
    def form(self):
        return self.console.get_by_role("dialog").first

    @property
    def button(self):
        return self.form.locator("[data-addressbar-action=send]:visible")

    def read(self, name):
        self.page.goto(f"{self.locale}/reference/operations/{name}/")
        self.name = name
        return self

    def choose(self, label):
        self.page.get_by_role("combobox", name="Server").select_option(label=label)
        return self

    def type(self, url):
        field = self.page.locator(".server-url input")
        if field.is_hidden():
            menu = self.page.locator(f"select:has(option:text('{self.api.url}'))")
            menu.select_option(index=menu.locator("option").count() - 1)
        field.fill(url)
        field.press("Enter")
        return self

    def try_it(self):
        if self.console:
            self.console.evaluate("window.arrived = false; addEventListener('popstate', () => (arrived = true)); 0")
            self.page.locator("a.try").click()
            self.console.wait_for_function("() => arrived")
        else:
            with self.page.context.expect_page() as opened:
                self.page.locator("a.try").click()
            self.console = opened.value
        expect(self.form.get_by_role("heading", name=self.name, exact=True)).to_be_visible(timeout=60_000)
        return self

    def expect_server(self, text):
        expect(self._server_menu).to_have_text(re.compile(f"{re.escape(text)}\\s*$"))
        return self

    @property
    def _server_menu(self):
        return self.form.get_by_role("button", name=re.compile("Server")).first

    @contextmanager
    def _open_menu(self):
        self._server_menu.click()
        yield
        if self._server_menu.get_attribute("aria-expanded") == "true":
            self._server_menu.click()

    def pick(self, url):
        with self._open_menu():
            self.form.get_by_role("button", name=re.compile(f"^{re.escape(url)}/?$".replace("/", r"\/"))).click()
        return self

    def enter(self, name, value):
        self.form.locator(f"tr[id='{name}'] [contenteditable=true]").last.fill(value)
        return self

    def send(self):
        """Return the URL that the console calls."""
        with self.console.expect_request_finished(lambda request: request.method in {"POST", "DELETE"}):
            self.button.click()
        return self.sent[-1]

    def expect_refusal(self, text):
        before = list(self.sent)
        self.button.click()
        expect(self.form).to_contain_text(text)
        assert self.sent == before
        return self


@pytest.fixture
def start(browser, site, api):
    @contextmanager
    def start_visit(script="", locale="en"):
        api.received.clear()
        api.may_answer.set()
        api.stalls_in_body = False
        with visit(browser, site, api) as page:
            page.context.set_default_timeout(60_000)
            page.context.add_init_script(script)
            yield Reader(page, api, locale)

    yield start_visit
    api.may_answer.set()


@pytest.fixture
def reader(start):
    with start() as started:
        yield started


def test_the_last_choice_counts_on_the_page_or_in_the_console(reader, api):
    live, sandbox = f"{api.url}/live", f"{api.url}/live/sandbox"
    assert reader.read("trips").try_it().send() == "/live/trips"
    assert reader.choose(sandbox).expect_server("/sandbox").send() == "/live/sandbox/trips"
    assert reader.choose(live).try_it().send() == "/live/trips"

    assert reader.pick(sandbox).send() == "/live/sandbox/trips"
    expect(reader.page.get_by_role("combobox", name="Server")).to_have_value(sandbox)
    assert reader.read("cargo").try_it().send() == "/live/sandbox/cargo"
    assert reader.choose(f"{api.url}/files").try_it().send() == "/files/cargo"
    assert reader.read("rafts").try_it().send() == "/old/rafts"
    reader.read("ropes").try_it().expect_server(f"https://127.0.0.1:{api.server_port}/old")
    assert reader.read("cargo").try_it().send() == "/files/cargo"
    # Scalar would unselect the server, and call the site's own host.
    assert reader.read("trips").try_it().pick(sandbox).send() == "/live/sandbox/trips"


def test_the_address_bar_shows_the_values_of_variables_that_were_chosen_last(reader, api):
    menu = reader.read("stages").page.get_by_role("combobox", name="Server")
    assert reader.try_it().expect_server("/$default/north").send() == "/$default/north/stages"
    assert reader.pick(f"{api.url}/тест/north").send() == "/тест/north/stages"
    expect(menu).to_have_value(f"{api.url}/%D1%82%D0%B5%D1%81%D1%82/north")

    assert reader.type(f"{api.url}/prod/south").try_it().expect_server("/prod/south").send() == "/prod/south/stages"
    reader.read("rafts").try_it()
    assert reader.read("stages").try_it().send() == "/prod/south/stages"

    menu.select_option(index=1)
    menu.select_option(index=0)
    assert reader.try_it().expect_server("/$default/north").send() == "/$default/north/stages"
    reader.pick(f"{api.url}/тест/north").pick(f"{api.url}/$default/north")
    expect(menu).to_have_value(f"{api.url}/%24default/north")


def test_a_missing_value_is_typed_on_the_page(reader, api):
    reader.read("ports").try_it().expect_refusal("type the server's URL with a value for: port")
    with ThreadingHTTPServer(("127.0.0.1", 0), Ferry) as other:
        reader.type(f"127.0.0.1:{other.server_port}").try_it()
        reader.expect_refusal(f"The console cannot call http://127.0.0.1:{other.server_port}.")
    assert reader.type(api.url).try_it().send() == "/ports"

    reader.read("piers").type(api.url).try_it().enter("pier", "7").expect_refusal("a value for: pier")
    assert reader.type(f"{api.url}/east").try_it().send() == "/east/piers/7"


@pytest.mark.parametrize("script", ["", BLOCK_STORAGE], ids=["stored", "blocked"])
def test_a_mistyped_server_sends_nothing_and_is_not_stored(start, api, script):
    with start(script) as reader:
        reader.read("trips").type("my secret").try_it().expect_refusal(NO_SERVER)
        assert "secret" not in reader.page.evaluate("JSON.stringify(localStorage) + document.querySelector('a.try')")
        if not script:
            expect(reader.read("trips").page.locator(".problem")).to_be_visible()
            assert reader.try_it().pick(f"{api.url}/live").send() == "/live/trips"
            expect(reader.page.locator(".problem")).to_be_hidden()


def test_a_variable_is_empty_if_the_document_allows_that(reader, api):
    assert reader.read("desks").try_it().send() == "/api/desks"
    assert reader.choose(f"{api.url}/api-beta").try_it().send() == "/api-beta/desks"


def test_a_typed_server_is_called_only_on_a_listed_host(reader, api):
    reader.read("trips").type(f"{alias(api.url)}/live").try_it()
    reader.expect_refusal(f"The console cannot call {alias(api.url)}/live.")
    assert reader.pick(f"{api.url}/live").send() == "/live/trips"
    assert reader.try_it().send() == "/live/trips"

    origin = reader.page.evaluate("location.origin")
    reader.type(f"{origin}/mine").try_it().expect_refusal(f"cannot call {origin}/mine.")
    assert reader.type(f"{api.url}/live/sandbox").try_it().send() == "/live/sandbox/trips"
    assert reader.type(f"{api.url}/mine").try_it().expect_server("/mine").send() == "/mine/trips"
    assert reader.read("rafts").type(f"{api.url}/new").try_it().send() == "/new/rafts"


def test_a_server_that_is_typed_for_one_api_does_not_count_for_another(reader, api):
    reader.read("trips").type(f"{api.url}/live/sandbox")
    assert reader.read("crew").try_it().send() == "/live/crew"


def test_a_login_with_a_relative_token_url_goes_only_to_the_chosen_server(reader, api):
    reader.read("crew").type(f"{alias(api.url)}/mine").try_it()
    for placeholder, value in (("janedoe", "ann"), ("********", "sesame")):
        reader.form.locator(f"[placeholder='{placeholder}'], [data-placeholder='{placeholder}']").first.fill(value)
    authorize = reader.form.get_by_role("button", name="Authorize")

    authorize.click()
    expect(reader.console.locator("body")).to_contain_text(f"The console cannot call {alias(api.url)}/mine.")
    assert reader.sent == []

    reader.pick(f"{api.url}/live/sandbox")
    with reader.console.expect_request(lambda request: "password=sesame" in (request.post_data or "")):
        authorize.click()
    assert reader.sent == ["/live/sandbox/token"]
    assert "sesame" not in reader.console.evaluate("JSON.stringify([localStorage, sessionStorage])")

    origin = reader.page.evaluate("location.origin")
    reader.console.route(f"{origin}/api/*", lambda route: route.fulfill(json={"access_token": "ticket"}))
    reader.pick(f"{origin}/api")
    with reader.console.expect_request(f"{origin}/api/token"):
        authorize.click()
    expect(reader.form).to_contain_text("Access Token")
    with reader.console.expect_request(f"{origin}/api/crew") as sent:
        reader.button.click()
    assert sent.value.headers["authorization"] == "Bearer ticket"


@pytest.mark.parametrize("is_typed", [False, True])
def test_the_authorization_code_flow_logs_in_at_the_chosen_server(reader, api, is_typed):
    reader.read("pilots").choose(f"{api.url}/live/sandbox")
    base = "/mine" if is_typed else "/live/sandbox"
    if is_typed:
        reader.type(api.url + base)
    reader.try_it().form.locator("[placeholder='12345'], [data-placeholder='12345']").first.fill("harbour")

    with reader.console.expect_request(f"{api.url}{base}/exchange") as exchange:
        reader.form.get_by_role("button", name="Authorize").click()
    expect(reader.form).to_contain_text("Access Token")
    with reader.console.expect_response(f"{api.url}{base}/pilots") as answer:
        reader.button.click()

    assert api.received == [f"GET {base}/authorize", f"POST {base}/exchange", f"POST {base}/pilots"]
    assert {"code": "c0de", "client_id": "harbour"}.items() <= exchange.value.post_data_json.items()
    assert answer.value.request.headers["authorization"] == "Bearer boarding-pass"
    assert "boarding" not in reader.console.evaluate("JSON.stringify([localStorage, sessionStorage, document.cookie])")


def test_a_server_with_another_protocol_is_not_taken_for_a_path_on_the_site(reader, api):
    reader.read("radios").try_it().expect_refusal(f"cannot call ws://127.0.0.1:{api.server_port}/old.")
    assert reader.pick(f"{api.url}/old").send() == "/old/radios"


def test_the_site_is_called_only_for_a_relative_server_or_on_request(reader):
    reader.read("nowhere").try_it().expect_refusal(NO_SERVER)
    origin = reader.page.evaluate("location.origin")
    reader.console.route(re.compile("/(nowhere|two/relative)$"), lambda route: route.fulfill(body="Done"))
    assert reader.pick(origin).send() == f"{origin}/nowhere"

    assert reader.read("relative").choose("$APISERVER/two").try_it().send() == f"{origin}/two/relative"
    reader.pick(f"{origin}/one")
    expect(reader.page.get_by_role("combobox", name="Server")).to_have_value("$APISERVER/one")


def test_without_storage_a_link_unselects_the_server_but_selects_none(start, api):
    with start(BLOCK_STORAGE) as reader:
        assert reader.read("trips").try_it().send() == "/live/trips"
        reader.choose(f"{api.url}/live/sandbox").try_it().expect_refusal(NO_SERVER)
        assert reader.pick(f"{api.url}/live/sandbox").try_it().send() == "/live/sandbox/trips"


def test_the_url_is_checked_even_if_scalar_hides_its_internals(start, api):
    with start(HIDE_INTERNALS) as reader:
        reader.console = reader.page.context.new_page()
        reader.console.goto("en/console/#operation=POST /trips")
        reader.console.locator("[id$='POST/trips']").get_by_role("button", name="Test Request").click()
        assert reader.send() == "/live/trips"

        reader.console.evaluate("addEventListener('storage', () => (window.heard = true))")
        reader.read("trips").choose(f"{api.url}/live/sandbox")
        reader.console.wait_for_function("() => window.heard")

        reader.expect_server("/live").expect_refusal(f"cannot call {api.url}/live/sandbox")
        assert reader.pick(f"{api.url}/live/sandbox").send() == "/live/sandbox/trips"


def test_open_in_browser_follows_the_same_choice(reader, api):
    said = []
    reader.page.context.expose_function("alert", said.append)
    reader.read("times").type(f"{alias(api.url)}/mine").try_it()
    button = reader.form.get_by_role("button", name="Open in browser")
    button.press("Enter")  # Its tooltip would take a click that comes at once.

    reader.pick(f"{api.url}/live")
    with reader.page.context.expect_page() as opened:
        button.press("Enter")
    expect(opened.value).to_have_url(f"{api.url}/live/times")
    (refusal,) = said
    assert f"cannot call {alias(api.url)}/mine" in refusal
    opened.value.close()


def test_a_delete_needs_each_required_query_value(reader):
    reader.read("routes").try_it().expect_refusal("Fill in the required query parameters: route, ids")
    reader.enter("route", "7").expect_refusal("parameters: ids")
    assert reader.enter("ids", "3").send() == "/live/routes?route=7&ids=3&version=2"
    reader.enter("route", "").expect_refusal("parameters: route")

    reader.read("boats").try_it().expect_refusal("parameters: filter")
    reader.enter("filter[owner]", "ann").expect_refusal("parameters: state")
    assert reader.enter("filter[state]", "sunk").send() == "/live/boats?filter[owner]=ann&filter[state]=sunk"


def test_dots_are_no_path_value(reader, api):
    reader.read("piers").type(f"{api.url}/east").try_it()
    for dots in (".", ".."):
        reader.enter("pier", dots).expect_refusal("one or two dots as the value of: pier")
        assert reader.enter("pier", f"{dots}7").send() == f"/east/piers/{dots}7"


def test_no_answer_comes_from_the_cache(browser, site, api, start):
    # `visit` intercepts requests, which turns Chromium's cache off.
    with start(), serving(site) as address, browser.new_context(base_url=address) as context:
        reader = Reader(context.new_page(), api, "en").read("times").try_it()
        for number in (1, 2):
            reader.button.click()
            expect(reader.form).to_contain_text(f"ticket-{number}")


def test_a_cookie_is_refused_by_name_and_an_empty_one_is_not_listed_as_sent(reader):
    key = reader.read("cards").try_it().form.get_by_role("textbox", name="Value").first
    key.fill("secret")
    reader.expect_refusal("The console cannot send: deck (Cookie), sid (Cookie)")
    key.fill("")
    reader.enter("deck", "").send()
    reader.form.get_by_role("button", name="Request Headers").click()

    result = reader.form.locator(".response-section-content")
    expect(result).to_contain_text(re.compile("accept", re.IGNORECASE))
    expect(result).not_to_contain_text(re.compile("secret|upper|sid|deck"))


def test_a_redirect_is_reported_and_not_followed(reader, api):
    reader.read("gates").try_it().button.click()

    expect(reader.form).to_contain_text("The request was sent. The server answered with a redirect")
    assert api.received == ["POST /live/gates"]
    assert reader.read("trips").try_it().send() == "/live/trips"


def test_no_empty_login_is_sent_and_no_history_is_offered(reader, api):
    assert reader.read("fares").try_it().send() == "/live/fares"
    assert (api.headers["Authorization"], api.headers["X-Key"]) == (None, None)

    history = reader.form.get_by_role("button", name=re.compile("history", re.IGNORECASE), include_hidden=True)
    expect(history.first).to_be_attached()
    expect(history.locator("visible=true")).to_have_count(0)


def test_on_a_phone_the_result_comes_into_view(reader):
    reader.read("cabins").try_it().console.set_viewport_size({"width": 390, "height": 720})
    reader.send()
    expect(reader.form.get_by_text("201 Created")).to_be_in_viewport()

    reader.read("routes").try_it()
    expect(reader.form.get_by_role("button", name="Headers").first).to_be_in_viewport()
    reader.expect_refusal("Nothing was sent")
    expect(reader.form.get_by_role("region", name="Response").get_by_text("Nothing was sent")).to_be_in_viewport()


def test_the_oldest_supported_browsers_search_switch_language_and_send(start, api):
    errors = []
    with start(REMOVE_NEWER_APIS) as reader:
        page = reader.page
        page.context.on("weberror", lambda event: errors.append(event.error.message))
        # A page's initial script does not reach its workers.
        page.context.route("**/*worker*.js*", remove_newer_apis_from_worker)
        reader.read("times")
        page.get_by_role("textbox", name="Search").click()
        ready(page)
        page.keyboard.type("trips")
        page.locator(".md-search-result__link[href*='/trips/']").first.click()
        page.wait_for_url("**/trips/**")
        page.get_by_role("button", name="Select language").hover()
        page.locator(".md-select__link[hreflang=uk]").click()
        page.wait_for_url("**/uk/**/trips/**")

        reader.name = "trips"
        assert reader.try_it().send() == "/live/trips"
        expect(reader.form).to_contain_text("ticket-1")
        api.may_answer.clear()
        reader.button.click()
        reader.form.get_by_role("button", name="Скасувати").click()
        expect(reader.form).to_contain_text("Скасовано.")
    assert errors == []


def remove_newer_apis_from_worker(route):
    response = route.fetch()
    route.fulfill(response=response, body=f"{REMOVE_NEWER_APIS}\n{response.text()}")


def test_a_page_of_0_20_0_works_with_the_new_script(browser, site, api, start, tmp_path):
    """A build can keep the locale of an earlier one. That page has OpenAPI's servers, and none of an operation."""
    path = shutil.copytree(site, tmp_path / "site") / "en/console/index.html"
    page = lxml.html.parse(path)
    (container,) = page.xpath("//*[@id='console']")
    documents = []
    for document in json.loads(container.get("data-documents")):
        servers = [{"url": server["url"]} for server in document["servers"]]
        documents.append({"path": document["path"], "source": document["source"], "servers": servers})
    container.set("data-documents", json.dumps(documents))
    page.write(path, method="html", encoding="utf-8")

    with start(), visit(browser, tmp_path / "site", api) as tab:
        reader = Reader(tab, api, "en")
        assert reader.read("trips").choose(f"{api.url}/live/sandbox").try_it().send() == "/live/sandbox/trips"
        assert reader.read("stages").try_it().send() == "/$default/north/stages"
        tab.get_by_role("combobox", name="Server").select_option(index=1)
        reader.try_it().expect_refusal(NO_SERVER)
        assert reader.type(f"{api.url}/prod/south").try_it().send() == "/prod/south/stages"


def test_a_refusal_is_in_the_language_of_the_page(start):
    with start(locale="uk") as reader:
        reader.read("routes").try_it().expect_refusal("Заповніть обовʼязкові параметри запиту: route, ids")


@pytest.mark.parametrize("stalls_in_body", [False, True])
def test_a_cancelled_request_shows_no_earlier_response(reader, api, stalls_in_body):
    reader.read("trips").try_it().send()
    expect(reader.form).to_contain_text("ticket-1")
    api.may_answer.clear()
    api.stalls_in_body = stalls_in_body

    reader.button.click()
    reader.form.get_by_role("button", name="Cancel").click()

    expect(reader.form).to_contain_text("Cancelled. The server may have received the request.")
    expect(reader.form).not_to_contain_text(re.compile("ticket-1|201 Created"))
    api.may_answer.set()
    assert reader.send() == "/live/trips"


def test_a_double_click_or_a_repeated_shortcut_sends_once(reader, api):
    reader.read("trips").try_it()
    # The second click arrives after the response.
    reader.button.hover()
    for count in (1, 2):
        reader.console.mouse.down(click_count=count)
        reader.console.mouse.up(click_count=count)
        expect(reader.form).to_contain_text("ticket-1")
        expect(reader.button).to_be_enabled()

    api.may_answer.clear()
    with reader.console.expect_request(lambda request: request.method == "POST"):
        reader.console.keyboard.press("ControlOrMeta+Enter")
    reader.console.keyboard.press("ControlOrMeta+Enter")
    api.may_answer.set()

    expect(reader.form).to_contain_text("ticket-2")
    assert reader.sent == ["/live/trips"] * 2
