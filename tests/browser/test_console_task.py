"""A reader's whole task in the API console: what stays in the forms, what is sent, and how responses are shown."""

import json
import queue
import time
from contextlib import suppress
from urllib.parse import quote

import pytest
from apiglot.project import Project
from playwright.sync_api import Error, expect

from tests.browser.chromium import caching_pages, serving
from tests.browser.console import REFUSED, Form, StandIn, standing_in, visiting
from tests.browser.rest_controls import PHONE
from tests.compat.archives import NEWEST, read_folder
from tests.rest.bodies import FILE, FORM, STRING, requiring
from tests.rest.downloads import create_project
from tests.rest.pages import OK, describe_api, json_body
from tests.rest.printed_samples import require
from tests.support.small_sources import write

USERS = "en/reference/operations/users/"
JSON = "application/json"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
PASSWORD = STRING | {"format": "password"}
USER = '{"name": "Олена", "password": "sesame"}'


class Club(StandIn):
    """Answers a request for `/reports/` with the next items of `script`: headers, chunks, and None for the end."""

    script = queue.Queue()

    def send_response(self, code, message=None):
        super().send_response(code, message)
        self.send_header("Access-Control-Expose-Headers", "*")

    def do_GET(self):  # noqa: N802 - the library's name
        if "/reports/" not in self.path:
            self.record()
            return
        script = self.script
        headers = script.get(timeout=60)
        with suppress(ConnectionError, queue.Empty):
            self.send_response(200)
            for name, value in headers.items():
                self.send_header(name, value.encode().decode("latin-1"))
            self.end_headers()
            while (chunk := script.get(timeout=60)) is not None:
                self.wfile.write(chunk.encode())


def describe(summary, *parameters, tag="Users", **more):
    return {"summary": summary, "tags": [tag], "parameters": list(parameters), "responses": OK, **more}


def describe_club(url):
    token = [{"User": []}]
    by_id = require("path", "id", schema=STRING)
    examples = {name: {"value": {"name": name, "password": "string"}} for name in ("Member", "Guest")}
    user = json_body(requiring(name=STRING, password=PASSWORD), examples=examples)
    user["content"]["text/plain"] = {"schema": STRING, "example": "Olena"}
    login = {"schema": requiring(login=STRING, secret=PASSWORD), "example": {"login": "demo", "secret": "demo"}}
    versioned = {"200": {"description": "OK", "content": {"application/vnd.club.v2+json": {"schema": STRING}}}}
    text = {"name": "text", "in": "query", "allowReserved": True, "schema": STRING}
    length = require("header", "Content-Length", schema={"type": "integer"})
    tenant = [{"url": f"{url}/{{tenant}}", "variables": {"tenant": {"default": ""}}}]
    paths = {
        "/login": {"post": describe("Log in", requestBody={"content": {FORM: login}})},
        "/users": {"post": describe("Add a user", requestBody=user, security=token)},
        "/users/{id}": {
            "get": describe("Read a user", by_id, security=token, responses=versioned),
            "delete": describe("Delete a user", by_id, security=token),
        },
        "/avatar": {"put": describe("Set the avatar", requestBody={"content": {"image/*": {"schema": FILE}}})},
        "/ping": {"post": describe("Ping", text, length)},
        "/reports/latest": {"get": describe("Read the report", text)},
        "/plan": {"get": describe("Read the plan", require("header", "X-Key", schema=STRING), security=token)},
        "/fees": {"get": describe("List fees", security=token)},
        "/shelves": {"get": describe("List shelves", require("header", "X-Key", schema=STRING), security=token)},
        "/desks": {"get": describe("List desks", security=token)},
        "/rooms": {"get": describe("List rooms", tag="Rooms", security=token)},
    }
    for path in ("/plan", "/fees"):
        paths[path]["get"]["servers"] = tenant
    defaults = {"branch": {"default": "main hall"}, "suffix": {"default": ""}, "base": {"default": "/v1/"}}
    for path in ("/shelves", "/desks"):
        paths[path]["get"]["servers"] = [{"url": f"{url}/{{branch}}/api{{suffix}}{{base}}", "variables": defaults}]
    document = describe_api(paths, servers=[{"url": f"{url}/v1"}, {"url": f"{url}/sandbox"}])
    scheme = {"type": "http", "scheme": "bearer", "description": "Copy it from your profile."}
    document["components"]["securitySchemes"] = {"User": scheme}
    return document


@pytest.fixture(scope="module")
def api(tmp_path_factory):
    with standing_in(tmp_path_factory.mktemp("api"), Club) as receiver:
        yield receiver


@pytest.fixture(scope="module")
def club(tmp_path_factory, api):
    """The addresses of one site, by whether it has instant navigation."""
    folder = tmp_path_factory.mktemp("club")
    create_project(folder, describe_club(api.url))
    with (folder / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("console: true\n")
    with serving(folder / "plain") as plain, serving(folder / "instant") as instant:
        Project.load(folder).build(locales=["en"], site_dir=folder / "plain", site_url=plain)
        write(folder, {"mkdocs.en.yml": "theme: {features: [navigation.instant]}\n"})
        Project.load(folder).build(locales=["en"], site_dir=folder / "instant", site_url=instant)
        yield {False: plain, True: instant}


@pytest.fixture(scope="module")
def caching_browser(browser):
    with caching_pages(browser) as started:
        yield started


@pytest.fixture
def is_instant():
    return False


@pytest.fixture
def tab(tabs, club, api, is_instant):
    api.take_requests()
    Club.script = queue.Queue()
    with visiting(tabs, club[is_instant]) as lent:
        lent.open(USERS, "networkidle" if is_instant else "load")
        yield lent
    Club.script.put(None)


@pytest.fixture
def open_form(tab, api):
    return lambda summary: Form.open(tab.page, summary, api)


def answer(*items):
    for item in items:
        Club.script.put(item)


def request_report(form, media_type, *chunks, **headers):
    answer({"Content-Type": media_type} | {name.replace("_", "-"): text for name, text in headers.items()}, *chunks)
    form.send_button.click()


def go_to(page, tag):
    page.locator(f".md-nav--primary a[href$='/{tag.lower()}/']").locator("visible=true").first.click()
    expect(page.locator("h1")).to_contain_text(tag)


def announce(tab, transition):
    tab.page.evaluate("type => dispatchEvent(new PageTransitionEvent(type, {persisted: true}))", transition)


def choose_server_in_another_tab(tab, api):
    """Return when the first tab has been told."""
    tab.page.evaluate("addEventListener('storage', ({ newValue }) => (window.stored = newValue))")
    with tab.page.context.new_page() as other:
        other.goto(tab.page.url)
        Form.open(other, "Log in", api).menu("Server").select_option(index=1)
        tab.page.wait_for_function("window.stored?.includes('sandbox')")


@pytest.mark.parametrize("is_instant", [False, True])
def test_a_whole_task_loses_nothing_and_reaches_only_the_chosen_server(tab, api, open_form, is_instant):
    page = tab.page
    login = open_form("Log in")
    login.field("secret").fill("open")
    sent = [login.send()]

    adding = open_form("Add a user")
    adding.field("Access Token").fill("t0ken")
    adding.menu("Example").select_option(index=1)
    adding.field(JSON).fill(USER)
    sent.append(adding.send())
    response = adding.box.locator(".received")
    for example in (0, 1):
        adding.menu("Example").select_option(index=example)
        expect(response).to_be_visible()
    for media_type in ("text/plain", JSON):
        adding.menu("Media type").select_option(media_type)
    adding.send_button.press(".")  # The theme's shortcut for the next page.
    adding.send_button.press(",")

    choose_server_in_another_tab(tab, api)
    for link in (adding.box.locator("legend a"), adding.box.locator("xpath=../*[contains(@class, 'facts')]//a")):
        with page.expect_popup() as opened:
            link.click()
        with opened.value as scheme:
            expect(scheme.locator("article")).to_contain_text("Copy it from your profile.")
    if is_instant:
        go_to(page, "Rooms")
        sent.append(open_form("List rooms").send())
        page.go_back()
        expect(adding.box).to_be_visible()
        expect(adding.button).to_have_attribute("aria-expanded", "true")

    reading = open_form("Read a user")
    assert reading.send() == f"{REFUSED}. Fill in: id"
    reading.field("id").fill("7")
    sent.append(reading.send())
    deleting = open_form("Delete a user")
    deleting.field("id").fill("7")
    sent.append(deleting.send())

    rooms = ["GET /v1/rooms"] if is_instant else []
    lines = ["POST /v1/login", "POST /v1/users", *rooms, "GET /v1/users/7", "DELETE /v1/users/7"]
    assert [f"{request.method} {request.path}" for request in sent] == lines
    assert {request.headers["authorization"] for request in sent[1:]} == {"Bearer t0ken"}
    assert sent[1].body.decode() == USER
    assert login.read_values() == {"login": "demo", "secret": "open"}
    assert adding.read_values() == {"Access Token": "t0ken", JSON: USER}
    expect(response).to_be_visible()
    stored = page.evaluate("JSON.stringify([localStorage, sessionStorage, history.state, document.cookie])")
    assert not [secret for secret in ("t0ken", "sesame") if secret in stored]


def test_a_page_follows_another_tab_only_while_its_forms_are_closed_and_empty(tab, api, open_form):
    unused = open_form("Ping")
    unused.button.click()
    choose_server_in_another_tab(tab, api)
    expect(unused.box.locator(".line")).to_contain_text("/sandbox/")


def test_a_closed_form_with_values_keeps_its_server_and_leaves_the_other_choice_stored(tab, api, open_form):
    form = open_form("Ping")
    form.field("text").fill("a")
    form.button.click()

    choose_server_in_another_tab(tab, api)
    form.panel.get_by_role("tab", name="Python").click()

    expect(form.box.locator(".line")).to_contain_text("/v1/")
    assert "sandbox" in tab.page.evaluate("JSON.stringify(localStorage)")


def go_back_to_cached_form(page):
    """Return the URL line and the body of the form. Playwright loses a cached page, so this uses CDP."""
    cdp = page.context.new_cdp_session(page)
    cdp.send("Runtime.evaluate", {"expression": "history.back()"})
    script = "window.wasCached && [...document.querySelectorAll('.console :is(.line, textarea)')].map((e) => e.value)"
    deadline = time.monotonic() + 20
    while time.monotonic() < deadline:
        with suppress(Error):  # The page is being replaced.
            result = cdp.send("Runtime.evaluate", {"expression": script, "returnByValue": True})["result"]
            if result.get("value"):
                body, line = result["value"]
                return line, body
        time.sleep(0.05)
    pytest.fail("the page did not return from the back/forward cache")


@pytest.mark.ci_cases(has_session_storage=[True])
@pytest.mark.parametrize("has_session_storage", [True, False])
@pytest.mark.parametrize("chooser", ["this tab", "another tab"])
def test_back_follows_only_a_server_that_was_chosen_in_this_tab(
    caching_browser, club, api, chooser, has_session_storage
):
    with caching_browser.new_context() as context:
        if not has_session_storage:
            context.add_init_script("Object.defineProperty(window, 'sessionStorage', {get() { throw new Error() }})")
        page, other = context.new_page(), context.new_page()
        page.goto(club[False] + USERS)
        Form.open(page, "Add a user", api).field(JSON).fill(USER)
        page.evaluate("addEventListener('pageshow', ({ persisted }) => (window.wasCached = persisted))")
        go_to(page, "Rooms")
        page.wait_for_load_state()
        if chooser == "this tab":
            page.get_by_label("Server").select_option(index=1)

        other.goto(page.url)
        other.get_by_label("Server").select_option("Another server…")
        other.get_by_label("URL", exact=True).fill(f"{api.url}/third")
        expect(page.locator(".cmd")).to_contain_text("/third/")
        # A choice of another kind must not bring the other tab's server with it.
        page.get_by_role("tab", name="Python").click()

        base = "sandbox" if chooser == "this tab" and has_session_storage else "v1"
        assert go_back_to_cached_form(page) == (f"POST {api.url}/{base}/users", USER)


def test_a_change_of_server_empties_a_password_and_keeps_the_body_and_the_response(open_form):
    login, adding = open_form("Log in"), open_form("Add a user")
    login.fill(typed={"login": "olena", "secret": "open"})
    adding.fill(typed={JSON: USER})
    adding.send()

    adding.menu("Server").select_option(index=1)

    assert [login.read_values(), adding.read_values()] == [{"login": "olena"}, {JSON: USER}]
    assert login.send() == f"{REFUSED}. Fill in: secret"
    assert adding.send() == f"{REFUSED}. Fill in: Access Token"
    expect(adding.box.locator(".received .sent")).to_contain_text("/v1/users")


def test_filling_in_a_blank_variable_clears_nothing_and_gives_the_token_to_that_server_only(open_form):
    plan = open_form("Read the plan")
    plan.field("Access Token").fill("t0ken")
    plan.field("X-Key").fill("key")
    plan.field("TENANT").press_sequentially("acme")
    sent = plan.send()
    assert (sent.path, sent.headers["authorization"], sent.headers["x-key"]) == ("/acme/plan", "Bearer t0ken", "key")

    fees = open_form("List fees")
    fees.field("TENANT").press_sequentially("acme2")
    assert fees.send() == f"{REFUSED}. Fill in: Access Token"
    assert plan.send() == sent

    plan.field("TENANT").fill("")
    plan.field("TENANT").press_sequentially("other")
    assert plan.send() == f"{REFUSED}. Fill in: Access Token, X-Key"


def test_a_variable_starts_with_its_default_and_an_edit_changes_the_server_of_its_form(open_form):
    shelves, desks = open_form("List shelves"), open_form("List desks")
    assert shelves.read_values() == {"branch": "main hall", "base": "/v1/"}
    secrets = {"Access Token": "t0ken", "X-Key": "key"}
    shelves.fill(typed=secrets | {"suffix": ""})
    sent, sampled = shelves.send(), shelves.run_sample({"TOKEN": "t0ken", "X_KEY": "key"})
    assert sent == sampled
    assert sent.path == "/main hall/api/v1/shelves"

    for label, text in (("suffix", "-beta"), ("branch", "east"), ("base", "/v2/new")):
        shelves.field(label).fill(text)
        assert shelves.send() == f"{REFUSED}. Fill in: Access Token, X-Key", label
        shelves.fill(typed=secrets | {"Access Token": "other"})
    assert shelves.send().path == "/east/api-beta/v2/new/shelves"
    sent = desks.send()
    assert (sent.path, sent.headers["authorization"]) == ("/main hall/api/v1/desks", "Bearer t0ken")

    for label, text in (("base", "v2"), ("branch", "a.example/")):
        shelves.field(label).fill(text)
        shelves.fill(typed=secrets)
    assert shelves.send() == f"{REFUSED}. This value is not valid: branch, base"


@pytest.mark.parametrize("is_instant", [True])
def test_a_response_that_arrives_on_another_page_is_there_on_return(tab, open_form):
    form = open_form("Read the report")
    form.send_button.click()
    go_to(tab.page, "Rooms")
    answer({"Content-Type": JSON}, '{"id": 7}', None)

    go_to(tab.page, "Users")

    expect(form.box.locator(".content")).to_have_text('{ "id": 7 }')
    expect(form.message).to_have_text("200 OK")


def test_leaving_before_the_answer_is_not_called_cancelling(tab, open_form):
    form = open_form("Read the report")
    form.send_button.click()
    # Without its window, Chromium keeps no page for the Back button.
    announce(tab, "pagehide")
    expect(form.message).to_have_text("You left the page before the server answered. It may have received the request.")
    answer({})


@pytest.mark.ci_cases(key=["Enter"])
@pytest.mark.parametrize("key", ["Enter", "Space"])
def test_two_quick_presses_of_a_key_send_once(tab, open_form, key):
    form = open_form("Ping")
    form.send_button.focus()
    cdp = tab.page.context.new_cdp_session(tab.page)
    text = {"Enter": "\r", "Space": " "}[key]
    event = {"key": key if key == "Enter" else text, "text": text, "windowsVirtualKeyCode": ord(text)}
    now = tab.page.evaluate("Date.now() / 1000")
    counts = []
    # The events have their own times, so that a busy machine does not move them apart.
    for seconds in (0, 0.25, 2):
        for kind in ("keyDown", "keyUp"):
            cdp.send("Input.dispatchKeyEvent", {"type": kind, "timestamp": now + seconds, **event})
        counts.append(len(form.wait()))

    assert counts == [1, 0, 1]


def test_the_request_has_the_declared_accept_and_the_type_of_its_file(open_form):
    reading = open_form("Read a user")
    reading.fill()
    assert reading.send().headers["accept"] == "application/vnd.club.v2+json"

    avatar = open_form("Set the avatar")
    for own, sent in (("image/jpeg", "image/jpeg"), ("application/pdf", "application/octet-stream")):
        avatar.field("image/*").set_input_files({"name": "me", "mimeType": own, "buffer": b"\xff\xd8"})
        assert avatar.send().media_type == sent


def test_the_browser_writes_the_length_and_a_lone_percent_sign_is_encoded(api, open_form):
    form = open_form("Ping")
    form.field("text").fill("50% off/%2F")
    form.send_button.click()
    expect(form.box.locator(".received")).to_be_visible()
    assert [request.target for request in api.take_requests()] == ["/v1/ping?text=50%25%20off/%2F"]


def test_the_media_type_and_the_disposition_decide_the_text_and_the_name(open_form):
    form = open_form("Read the report")
    link = form.box.get_by_role("link", name="Download")
    cases = [
        (XLSX, "", "response.xlsx", False),
        ("application/pdf", "", "response.pdf", False),
        ("image/png", "inline", "response.png", False),
        ("application/problem+json", "", "response.json", True),
        ("application/x-amz-json-1.1", "", "response.txt", True),
        ("Application/JWT; charset=utf-8", "", "response.jwt", True),
        ("text/csv", 'attachment; filename="звіт; 100% 2027.csv"', "звіт; 100% 2027.csv", True),
        ("text/csv", f"attachment; filename = {quote('보고서.csv')}; size=1", "보고서.csv", True),
        ("text/csv", f"attachment; filename=\"__.csv\"; filename*=UTF-8''{quote('звіт.csv')}", "звіт.csv", True),
    ]
    for media_type, disposition, name, is_text in cases:
        request_report(form, media_type, "plain", None, Content_Disposition=disposition)
        expect(link).to_have_attribute("download", name)
        expect(form.box.locator(".content:visible, .type")).to_have_text("plain" if is_text else media_type)


def test_json_escapes_are_letters_unless_they_are_invisible(open_form):
    form = open_form("Read the report")
    request_report(form, JSON, json.dumps(["мед 꿀 🐝", '\\u0431 "\n\u202e']), None)
    form.wait()
    assert form.box.locator(".content").text_content() == '[\n  "мед 꿀 🐝",\n  "\\\\u0431 \\"\\n\\u202e"\n]'


def test_a_long_response_opens_at_its_start_and_says_that_it_has_ended(open_form):
    form = open_form("Read the report")
    request_report(form, "text/plain", "line of text\n" * 16_000)
    expect(form.box.locator(".shortened")).to_contain_text("When the response ends")
    assert form.box.locator(".content").evaluate("code => code.scrollTop") == 0

    answer(None)
    expect(form.box.locator(".shortened")).to_have_text("Only the start is shown. To see more, download the response.")


def test_a_stream_follows_its_end_and_the_page_moves_only_at_send(tab, open_form):
    page = tab.page
    page.set_viewport_size(PHONE)
    form = open_form("Read the report")
    content = form.box.locator(".content")
    form.send_button.evaluate("button => button.scrollIntoView({block: 'end'})")
    before = page.evaluate("scrollY")
    request_report(form, "text/event-stream", 'data: "\\u043c\\u04')
    expect(form.message).to_have_text("The response is still open. More may arrive…")
    expect(content).to_contain_text("\\u04")
    position = page.evaluate("scrollY")
    assert position > before

    answer('35\\u0434"\n\n', "data: 1\n\n" * 40, "data: first\n\n")
    expect(content).to_contain_text("first")
    expect(content).to_contain_text('"мед"')
    expect(content).to_be_in_viewport(ratio=1)
    assert content.evaluate("code => code.scrollTop > 0 && code.scrollHeight - code.scrollTop - code.clientHeight < 2")
    assert page.evaluate("scrollY") == position

    content.evaluate("code => { code.scrollTop = 10; scrollBy(0, -100); }")
    answer("data: second\n\n")
    expect(content).to_contain_text("second")
    assert content.evaluate("code => [code.scrollTop, scrollY]") == [10, position - 100]

    form.box.get_by_role("button", name="Cancel").click()
    expect(form.message).to_have_text("Cancelled. The response is incomplete.")


def test_the_form_needs_no_function_that_safari_16_lacks(tab, open_form):
    tab.page.evaluate("delete Map.groupBy; delete Object.groupBy; delete URL.canParse; delete URL.parse")
    assert open_form("Log in").send().path == "/v1/login"


@pytest.mark.ci_cases(name=["form.js"])
@pytest.mark.parametrize("name", ["fields.js", "form.js", "request.js", "response.js", "rows.js"])
def test_a_copy_of_a_released_script_works_with_the_others(tab, open_form, name):
    script = read_folder(f"{NEWEST}/templates/theme/assets/console")[name]
    tab.page.route(f"**/console/{name}", lambda route: route.fulfill(body=script, content_type="text/javascript"))
    form = open_form("Add a user")
    assert form.send() == f"{REFUSED}. Fill in: Access Token"
    form.fill()
    assert form.send().headers["authorization"] == "Bearer token-1"
    expect(form.box.locator(".received")).to_be_visible()
