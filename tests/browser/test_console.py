"""The form of the API console: its secrets, its keys, its responses and its looks."""

import base64
import json
import threading
import time
from contextlib import suppress

import pytest
from apiglot.project import Project
from apiglot.site.assembly.preview import EVENTS
from playwright.sync_api import expect

from tests.browser.accessibility import SCHEMES, barriers
from tests.browser.chromium import serving
from tests.browser.console import REFUSED, Form, StandIn, standing_in, visiting
from tests.browser.rest_controls import PHONE
from tests.commands.library import REST
from tests.rest.bodies import STRING, requiring
from tests.rest.downloads import create_project
from tests.rest.pages import OK, describe_api, json_body
from tests.rest.printed_samples import require
from tests.support import installed_commands
from tests.support.small_sources import write

ORDERS = "en/reference/operations/orders/"
MARKUP = "<img src=x onerror='window.ran=1'>"
PASSWORD = STRING | {"format": "password"}
BODIES = {
    "order": ("application/json", b'{"id":12345678901234567890,"tags":[]}'),
    "markup": ("text/html", MARKUP.encode()),
    "dense": ("application/json", json.dumps([[1]] * 30_000).encode()),
}
STREAMS = {
    "events": ("text/event-stream", b"data: " + b"x" * 50_000 + b"\n\n"),
    "bytes": ("image/png", bytes(1_000_000)),
}


class Shop(StandIn):
    hung_up = threading.Event()

    def do_GET(self):  # noqa: N802 - the library's name
        name = self.path.rpartition("/files/")[2]
        if name == "moved":
            self.send_response(302)
            self.send_header("Location", "/v1/orders")
            self.end_headers()
        elif name in BODIES or name in STREAMS:
            self._answer(name)
        else:
            self.record()

    def _answer(self, name):
        media_type, content = (BODIES | STREAMS)[name]
        self.send_response(200)
        self.send_header("Content-Type", media_type)
        self.end_headers()
        self.wfile.write(content)
        if name in STREAMS:
            with suppress(ConnectionError):
                while True:
                    time.sleep(0.02)
                    self.wfile.write(content)
            self.hung_up.set()


def describe(summary, *parameters, tag="Orders", **more):
    return {"summary": summary, "tags": [tag], "parameters": list(parameters), "responses": OK, **more}


def describe_shop(url):
    status = {"name": "status", "in": "query", "schema": STRING}
    either = [{"User": []}, {"Admin": [], "Key": []}]
    login = {"content": {"application/x-www-form-urlencoded": {"schema": requiring(client=STRING, secret=PASSWORD)}}}
    hostile = {"name": MARKUP, "in": "query", "schema": STRING | {"enum": [MARKUP, "plain"]}}
    model = {"name": "model", "in": "query", "schema": {"anyOf": [STRING | {"enum": ["small"]}, STRING]}}
    tenant = [{"url": f"{url}/{{tenant}}", "variables": {"tenant": {"default": ""}}}]
    paths = {
        "/orders": {
            "get": describe("List orders", status, model, security=either),
            "post": describe("Add an order", requestBody=json_body({"type": "object"}, example={"crop": "жито"})),
            "delete": describe("Delete orders", status, security=either),
        },
        "/login": {"get": describe("Log in", security=[{"Login": []}])},
        "/search": {"get": describe("Search", hostile, security=[{"Key": []}])},
        "/tokens": {"post": describe("Get a token", require("header", "X-Api-Key", schema=STRING), requestBody=login)},
        "/files/{name}": {"get": describe("Read a file", require("path", "name", schema=STRING))},
        "/plan": {"get": describe("Read the plan", servers=tenant, security=either)},
        "/staff": {"get": describe("List staff", security=[{"Admin": []}])},
        "/stock": {"get": describe("List stock", tag="Stock", security=either)},
    }
    document = describe_api(paths, servers=[{"url": f"{url}/v1"}, {"url": f"{url}/sandbox"}])
    bearer = {"type": "http", "scheme": "bearer", "description": "Copy it from your profile."}
    document["components"]["securitySchemes"] = {
        "User": bearer,
        "Admin": bearer,
        "Login": {"type": "http", "scheme": "basic"},
        "Key": {"type": "apiKey", "in": "query", "name": "key"},
    }
    return document


@pytest.fixture(scope="module")
def api(tmp_path_factory):
    with standing_in(tmp_path_factory.mktemp("api"), Shop) as receiver:
        yield receiver


@pytest.fixture(scope="module")
def shop(tmp_path_factory, api):
    """The project's folder and the address of its site, on which only Ukrainian has instant navigation."""
    folder = tmp_path_factory.mktemp("shop")
    create_project(folder, describe_shop(api.url))
    with (folder / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("console: true\n")
    write(folder, {"mkdocs.uk.yml": "theme: {features: [navigation.instant]}\n"})
    with serving(folder / "site") as address:
        assert Project.load(folder).build(strict=True, site_url=address).published
        yield folder, address


@pytest.fixture
def tab(tabs, shop, api):
    api.take_requests()
    Shop.hung_up.clear()
    with visiting(tabs, shop[1]) as lent:
        lent.open(ORDERS)
        yield lent


@pytest.fixture
def open_form(tab, api):
    return lambda summary: Form.open(tab.page, summary, api)


def choose(form, menu, index):
    form.menu(menu).select_option(index=index)


def request_file(open_form, name):
    form = open_form("Read a file")
    form.field("name").fill(name)
    form.send_button.click()
    return form


def download(form):
    with form.box.page.expect_download() as started:
        form.box.get_by_role("link", name="Download").click()
    return started.value


def test_no_secret_field_invites_the_browser_to_fill_in_a_saved_password(open_form):
    for summary, label in (("Log in", "Password"), ("List orders", "Access Token"), ("Get a token", "secret")):
        field = open_form(summary).field(label)
        assert [field.get_attribute(name) for name in ("type", "autocomplete")] == ["password", "new-password"]


def test_enter_in_a_field_sends_a_get_but_no_delete(open_form):
    deleting = open_form("Delete orders")
    deleting.field("Access Token").fill("sesame")
    deleting.field("Access Token").press("Enter")
    # The browser would submit a form that has only one field.
    request_file(open_form, "a").wait()
    listing = open_form("List orders")
    listing.field("status").press("Enter")

    assert [request.method for request in listing.wait()] == ["GET"]
    expect(deleting.message).to_be_empty()


def test_the_keyboard_alone_sends_a_delete_once_although_enter_is_held(tab, api):
    keyboard = tab.page.keyboard
    tab.page.locator("button.try[value=delete-orders]").press("Enter")
    expect(tab.page.locator("form.console")).to_be_focused()
    for text in ("", "sesame", "open", ""):  # The first stop is the link to the scheme.
        keyboard.press("Tab")
        keyboard.type(text)
    for _ in range(3):
        keyboard.down("Enter")
        expect(tab.page.locator("form.console .facts")).to_contain_text("0 bytes")
        expect(tab.page.locator("button.send")).to_have_attribute("aria-disabled", "false")
    keyboard.up("Enter")

    assert [request.target for request in api.take_requests()] == ["/v1/orders?status=open"]


def test_a_double_click_sends_once_although_the_answer_comes_between_the_clicks(tab, open_form):
    form = open_form("Add an order")
    form.send_button.click()
    assert [json.loads(request.body) for request in form.wait()] == [{"crop": "жито"}]

    tab.page.mouse.down(click_count=2)
    tab.page.mouse.up(click_count=2)

    assert form.wait() == []
    form.send_button.click()
    assert len(form.wait()) == 1


def test_a_token_is_shared_by_the_forms_of_its_server_and_scheme_only(tab, open_form):
    listing, deleting = open_form("List orders"), open_form("Delete orders")
    listing.field("Access Token").fill("sesame")
    assert deleting.send().headers["authorization"] == "Bearer sesame"
    for summary in ("Read the plan", "List staff"):
        expect(open_form(summary).field("Access Token")).to_be_empty()
    stored = tab.page.evaluate("JSON.stringify([localStorage, sessionStorage, document.cookie, location.href])")
    assert "sesame" not in stored + tab.page.content()

    choose(listing, "Authentication", 1)
    assert deleting.send() == f"{REFUSED}. Fill in: key, Access Token"

    listing.fill()
    assert deleting.send().query == [("key", "key-1")]
    for server in (1, 0):
        choose(listing, "Server", server)
        assert deleting.send() == f"{REFUSED}. Fill in: key, Access Token"


def test_a_token_does_not_follow_a_variable_of_the_server(open_form):
    form = open_form("Read the plan")
    form.field("TENANT").fill("acme")
    form.field("Access Token").fill("sesame")
    assert form.send().path == "/acme/plan"

    form.field("TENANT").fill("other")

    assert form.send() == f"{REFUSED}. Fill in: Access Token"


@pytest.mark.parametrize("way", ["menu", "leaving"])
def test_a_header_and_a_password_do_not_follow_the_reader_to_another_server(tab, open_form, way):
    form = open_form("Get a token")
    form.fill(typed={"client": "shop"})

    if way == "menu":
        choose(form, "Server", 1)
    else:
        # Without its window, Chromium keeps no page for the Back button.
        tab.page.evaluate("dispatchEvent(new PageTransitionEvent('pagehide', {persisted: true}))")

    assert form.send() == f"{REFUSED}. Fill in: X-Api-Key, secret"
    assert form.read_values() == {"client": "shop"}


def test_a_pasted_token_loses_its_prefix_and_spaces_but_a_password_does_not(open_form):
    listing, search, login = open_form("List orders"), open_form("Search"), open_form("Log in")
    listing.field("Access Token").fill(" bearer  abc ")
    search.field("key").fill("abc ")
    login.fill(typed={"Username": "олена", "Password": " a "})

    assert listing.send().headers["authorization"] == "Bearer abc"
    assert search.send().query == [("key", "abc")]
    expect(search.box).not_to_contain_text("abc")
    assert login.send().headers["authorization"] == f"Basic {base64.b64encode('олена: a '.encode()).decode()}"


def test_a_value_with_a_free_alternative_is_not_limited_to_the_listed_ones(open_form):
    form = open_form("List orders")
    form.fill()
    form.field("model").fill("tuned")
    expect(form.box.locator(".line")).to_have_text(f"GET {form.api.url}/v1/orders?model=tuned")


@pytest.mark.parametrize(("text", "outcome"), [("", "Fill in: name"), ("..", "dots as the value of: name")])
def test_a_path_that_would_name_another_resource_is_refused(open_form, text, outcome):
    form = request_file(open_form, text)
    expect(form.message).to_contain_text(outcome)
    expect(form.field("name")).to_be_focused()
    assert form.wait() == []


def test_a_response_keeps_its_large_numbers_and_can_be_downloaded(open_form):
    form = request_file(open_form, "order")
    file = download(form)

    assert form.box.locator(".content").text_content() == '{\n  "id": 12345678901234567890,\n  "tags": []\n}'
    assert (file.suggested_filename, file.path().read_bytes()) == ("response.json", BODIES["order"][1])


def test_the_text_of_a_document_or_a_response_does_not_become_markup(tab, open_form):
    search = open_form("Search")
    search.field(MARKUP).select_option(MARKUP)
    expect(request_file(open_form, "markup").box.locator(".content")).to_have_text(MARKUP)

    assert tab.page.locator("form.console img").count() == 0
    assert tab.page.evaluate("window.ran") is None


def test_large_json_is_not_coloured(open_form):
    form = request_file(open_form, "dense")
    form.wait()
    assert form.box.locator(".content").evaluate("code => [code.childElementCount, code.textContent.length > 1e5]") == [
        0,
        True,
    ]


def test_a_redirect_is_not_followed(open_form):
    form = request_file(open_form, "moved")
    assert form.wait() == []
    expect(form.message).to_contain_text("a redirect, which the console does not follow")


def test_an_endless_response_stops_at_the_limit_and_offers_what_has_arrived(open_form):
    form = request_file(open_form, "bytes")

    expect(form.message).to_contain_text("The response was stopped at 20 MB.")
    assert download(form).path().stat().st_size == 20_000_000
    assert Shop.hung_up.wait(20)


def test_a_cancelled_stream_offers_the_events_that_were_not_shown(open_form):
    form = request_file(open_form, "events")
    expect(form.box).to_contain_text("Only the start is shown.")

    form.box.get_by_role("button", name="Cancel").click()

    assert download(form).path().stat().st_size > len(form.box.locator(".content").text_content())
    expect(form.message).to_contain_text("Cancelled.")


def test_closing_the_form_stops_its_stream(open_form):
    form = request_file(open_form, "events")
    expect(form.box.locator(".content")).to_be_visible()

    form.button.click()

    expect(form.box).to_be_hidden()
    assert Shop.hung_up.wait(20)
    expect(form.message).to_have_text("The response was stopped when you left the form.")


def test_instant_navigation_stops_a_stream_and_keeps_the_token(tab, open_form):
    page = tab.open(ORDERS.replace("en/", "uk/"), "networkidle")
    open_form("List orders").field("Токен доступу").fill("sesame")
    expect(request_file(open_form, "events").box.locator(".content")).to_be_visible()

    page.locator(".md-nav--primary a[href$='/stock/']").locator("visible=true").first.click()
    expect(page.locator("h1")).to_contain_text("Stock")

    assert Shop.hung_up.wait(20)
    form = open_form("List stock")
    assert form.send().headers["authorization"] == "Bearer sesame"
    expect(form.box).to_have_css("border-top-style", "solid")


def test_the_new_policy_allows_the_request_and_an_old_one_is_named(tab, shop, api, open_form):
    policy = (shop[0] / "site/content-security-policy.txt").read_text().strip()

    def send_under(header):
        tab.page.reload()
        # An element cannot have `frame-ancestors`, which is the last directive.
        meta = {"httpEquiv": "Content-Security-Policy", "content": header.rpartition("; ")[0]}
        tab.page.evaluate("(meta) => document.head.append(Object.assign(document.createElement('meta'), meta))", meta)
        return open_form("Add an order").send()

    assert send_under(policy).method == "POST"
    tab.expect_errors("Content Security Policy")
    blocked = f"{REFUSED}. This site's Content Security Policy does not allow {api.url}"
    assert send_under(policy.replace(f" {api.url}", "")) == blocked


def test_a_server_that_does_not_answer_is_reported(tab, api, open_form):
    tab.block_requests(lambda url: url.startswith(api.url), script_errors=())
    message = open_form("Add an order").send()
    assert message.startswith("The server is unreachable, had an error, or")
    assert message.endswith("(CORS). It may have received the request.")


def test_a_form_that_cannot_load_says_so_and_opens_on_the_next_click(tab, open_form):
    tab.block_requests(lambda url: url.endswith("console.json"), script_errors=("Failed to fetch",))
    tab.page.locator("button.try").first.click()
    expect(tab.page.get_by_text("The console could not start.")).to_be_visible()

    tab.page.unroute_all()
    open_form("List orders")
    expect(tab.page.get_by_text("The console could not start.")).to_be_hidden()


def test_the_form_is_loaded_only_when_it_is_opened_and_is_small(tab, open_form):
    tab.open(ORDERS.replace("en/", "uk/"))  # Its labels have the most bytes.
    list_sizes = """() => performance.getEntriesByType("resource")
      .filter(({ name }) => name.includes("console")).map((entry) => entry.decodedBodySize)"""
    assert tab.page.evaluate(list_sizes) == []

    open_form("List orders")

    assert 30_000 < sum(tab.page.evaluate(list_sizes)) <= 60_000


@pytest.mark.parametrize("scheme", SCHEMES)
@pytest.mark.ci_cases(scheme=["dark"])
def test_the_form_has_no_barriers_and_fits_a_phone(tabs, shop, api, scheme):
    with visiting(tabs, shop[1], viewport=PHONE, color_scheme=scheme) as tab:
        page = tab.open(ORDERS.replace("en/", "uk/"))
        Form.open(page, "List orders", api).send()
        request_file(lambda summary: Form.open(page, summary, api), "order").wait()

        assert barriers(page, "form.console") == []
        assert page.evaluate("document.documentElement.scrollWidth") <= PHONE["width"]


def test_the_preview_of_a_hand_written_api_sends_its_request(browser, api, tmp_path):
    books = "en/reference/operations/books/"
    Project.create(tmp_path, locales=("en",))
    write(tmp_path, REST | {"apiglot.yml": f"locales: [en]\nconsole: true\nservers: [{api.url}]\n"})

    with (
        installed_commands.serving("apiglot", "serve", "--port", "{port}", cwd=tmp_path) as url,
        browser.new_context() as context,
    ):
        installed_commands.wait_for_text(url + books, "Kobzar")
        page = context.new_page()
        # The preview reloads the page when it notices the files that it has generated itself.
        page.route(f"**{EVENTS}*", lambda route: route.abort())
        page.goto(url + books)
        form = Form.open(page, "Add or replace a book", api)
        form.fill(typed={"Access Token": "sesame", "isbn": "966"})
        sent = form.send()

    assert (sent.method, sent.path, sent.headers["authorization"]) == ("PUT", "/books/966", "Bearer sesame")
    assert json.loads(sent.body) == {"title": "Kobzar"}
