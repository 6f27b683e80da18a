"""The real Scalar opens the form of the operation that a page links to, and calls the API and no other host."""

import json
import re
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from apiglot.project import Project
from playwright.sync_api import expect

from tests.browser.console import SCALAR, expect_form, follow_link, visit
from tests.rest.downloads import create_project, translate, write_sources
from tests.rest.pages import OK, describe_api, json_body

LONG_TITLE = "Water a plot, optionally with all the beds that lie underneath it"
AWKWARD = {
    "/plots/{id}/": ["Ділянки / 100%"],
    "/plots.query.all:run": ["C++", "C"],
    "/plots#Action=Dig": ["C"],
    "/untagged": [],
}


class Api(BaseHTTPRequestHandler):
    def do_OPTIONS(self):
        self.send_response(200)
        self.send_header("Access-Control-Allow-Origin", "*")
        self.send_header("Access-Control-Allow-Headers", "*")
        self.send_header("Content-Type", "application/json")
        self.end_headers()

    def do_POST(self):
        self.server.received.append((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
        self.server.logins.append(self.headers["X-Key"])
        self.do_OPTIONS()
        self.wfile.write(b'{"state": "sprouting"}')

    def log_message(self, *_arguments):
        """Keep the output of tests clean."""


@pytest.fixture(scope="module")
def api():
    if not SCALAR.is_file():
        pytest.skip("no Scalar; `npm install --prefix build/scalar @scalar/api-reference@1.90.0` brings it")
    with ThreadingHTTPServer(("127.0.0.1", 0), Api) as server:
        server.received, server.logins, server.url = [], [], f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield server
        server.shutdown()


def describe_post(summary, tags):
    body = json_body({"type": "object"}, example={"crop": "жито"})
    return {"post": {"summary": summary, "tags": tags, "requestBody": body, "responses": OK}}


@pytest.fixture(scope="module")
def site(api, tmp_path_factory):
    folder = tmp_path_factory.mktemp("console")
    # These fill the first screens, so that no other operation is in view by chance.
    paths = {f"/beds/{number}": describe_post(f"Bed {number}", ["beds"]) for number in range(3)}
    paths["/plots"] = describe_post("Plant a plot", ["plots"])
    paths["/water"] = describe_post(LONG_TITLE, ["water"])
    paths["/photos"] = describe_post("Add a photo", ["photos"]) | {"servers": [{"url": f"{api.url}/files"}]}
    paths |= {path: describe_post(f"Awkward {number}", tags) for number, (path, tags) in enumerate(AWKWARD.items())}
    groups = {"x-tagGroups": [{"name": "Garden", "tags": ["beds"]}]}
    info = {"description": "A garden. <img src=x onerror='window.ran=1'> [Run](javascript:window.ran=1)"}
    document = describe_api(paths, servers=[{"url": f"{api.url}/replaced"}], info=info, **groups)
    document["components"]["securitySchemes"] = {"Key": {"type": "apiKey", "in": "header", "name": "X-Key"}}
    for path in ("/plots", "/water"):
        paths[path]["post"]["security"] = [{"Key": []}]
    document["components"]["securitySchemes"] |= {
        "Session": {"type": "apiKey", "in": "cookie", "name": "sessionid"},
        "Login": {"type": "http", "scheme": "basic"},
    }
    paths["/beds/2"]["post"]["security"] = [{"Session": []}, {"Login": []}, {"Key": []}]
    create_project(folder, document)
    with (folder / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write(f"console: {SCALAR}\nservers: [{api.url}/v1, {api.url}/sandbox]\n")
    assert translate(folder, {"Plant a plot": "Засадити ділянку"}).build(strict=True).published
    return folder / "site"


def send(console, api, summary, button="Send"):
    expect_form(console, summary)
    with console.expect_response(lambda response: response.request.method == "POST"):
        console.get_by_role("dialog").get_by_role("button", name=button).first.click()
    expect(console.get_by_role("dialog")).to_contain_text("sprouting")
    return api.received.pop()


def test_a_ukrainian_reader_logs_in_once_and_sends_two_operations(browser, site, api):
    with visit(browser, site, api) as page:
        console = follow_link(page, site, "Засадити ділянку", "uk")
        expect_form(console, "Засадити ділянку")
        expect(console.locator("html")).to_have_attribute("lang", "uk")
        console.get_by_role("dialog").get_by_role("textbox", name="Значення").fill("open-sesame", timeout=10_000)
        assert send(console, api, "Засадити ділянку", "Надіслати") == ("/v1/plots", {"crop": "жито"})

        assert follow_link(page, site, LONG_TITLE, "uk") is console
        assert send(console, api, LONG_TITLE, "Надіслати")[0] == "/v1/water"

        assert api.logins[-2:] == ["open-sesame"] * 2
        stored = console.evaluate("JSON.stringify([localStorage, sessionStorage, document.cookie, location.href])")
        assert "sesame" not in stored + json.dumps(page.context.storage_state(indexed_db=True))


def test_the_console_follows_the_colour_scheme_of_the_page(browser, site, api):
    with visit(browser, site, api) as page:
        for summary, toggle, scheme in (("Plant a plot", "dark", "dark-mode"), ("Bed 1", "light", "light-mode")):
            page.goto("en/reference/operations/plots/")
            page.get_by_title(f"Switch to {toggle} mode").click()
            console = follow_link(page, site, summary)
            expect_form(console, summary)
            assert re.findall(r"\w+-mode", console.locator("body").get_attribute("class")) == [scheme]


def test_a_reader_who_chose_the_sandbox_does_not_call_production(browser, site, api):
    with visit(browser, site, api) as page:
        page.goto("en/reference/operations/plots/")
        page.get_by_role("combobox", name="Server").select_option(label=f"{api.url}/sandbox")
        assert send(follow_link(page, site, "Plant a plot"), api, "Plant a plot")[0] == "/sandbox/plots"


def test_the_form_opens_on_the_security_scheme_that_the_page_shows(browser, site, api):
    with visit(browser, site, api) as page:
        console = follow_link(page, site, "Bed 2")
        expect(console.get_by_role("dialog").get_by_role("textbox", name="Password")).to_be_visible(timeout=30_000)

        page.get_by_role("combobox", name="Authentication").select_option("Key")
        follow_link(page, site, "Bed 2")
        console.get_by_role("dialog").get_by_role("textbox", name="Value").fill("chosen", timeout=10_000)
        send(console, api, "Bed 2")

        assert api.logins[-1] == "chosen"


def test_a_link_of_0_7_0_opens_the_form_and_does_not_widen_a_phone(browser, site, api):
    with visit(browser, site, api) as page:
        page.set_viewport_size({"width": 360, "height": 720})
        page.goto("en/console/?operation=POST+/water")
        expect_form(page, LONG_TITLE)
        page.keyboard.press("Escape")
        expect(page.locator("#console header").get_by_text(LONG_TITLE)).to_be_in_viewport()
        assert page.evaluate("document.documentElement.scrollWidth") == 360


def test_each_link_opens_the_form_of_its_operation(browser, site, api):
    with visit(browser, site, api) as page:
        assert send(follow_link(page, site, "Add a photo"), api, "Add a photo")[0] == "/files/photos"
        for number in (*range(len(AWKWARD)), len(AWKWARD) - 1):
            expect_form(follow_link(page, site, f"Awkward {number}"), f"Awkward {number}")


def test_a_link_arrives_in_a_second_document_that_is_swagger_without_a_scheme(browser, api, tmp_path):
    body = {"name": "body", "in": "body", "required": True, "schema": {"type": "object", "example": {"size": 1}}}
    swagger = {
        "swagger": "2.0",
        "info": {"title": "Tools", "version": "1"},
        "host": api.url.removeprefix("http://"),
        "basePath": "/shed",
        "paths": {"/rakes": {"post": {"summary": "Lend a rake", "parameters": [body], "responses": OK}}},
    }
    write_sources(tmp_path, {"api/a.yaml": describe_api({"/plots": describe_post("Plant", [])}), "api/b.yaml": swagger})
    Project.from_sources(tmp_path / "api", settings={"console": str(SCALAR)}).build(site_dir=tmp_path / "site")
    with visit(browser, tmp_path / "site", api) as page:
        for _ in range(2):
            console = follow_link(page, tmp_path / "site", "Lend a rake")
            assert send(console, api, "Lend a rake") == ("/shed/rakes", {"size": 1})
            expect_form(follow_link(page, tmp_path / "site", "Plant"), "Plant")


def test_the_first_form_after_a_change_of_document_has_the_body_of_its_page(browser, api, tmp_path):
    schema = {"type": "object", "required": ["size"], "properties": {"size": {"const": 1}, "note": {"type": "string"}}}
    body = {"required": True, "content": {"application/json": {"schema": schema}}}
    sources = {}
    for name in ("Plant", "Rake"):
        operation = {"summary": name, "requestBody": body, "responses": OK}
        document = describe_api({f"/{name}": {"post": operation}}, servers=[{"url": api.url}])
        sources[f"api/{name}.yaml"] = document | {"info": {"title": name, "version": "1"}}
    write_sources(tmp_path, sources)
    Project.from_sources(tmp_path / "api", settings={"console": str(SCALAR)}).build(site_dir=tmp_path / "site")
    with visit(browser, tmp_path / "site", api) as page:
        for name in ("Plant", "Rake", "Plant", "Rake"):
            console = follow_link(page, tmp_path / "site", name)
            assert send(console, api, name) == (f"/{name}", {"size": 1, "note": "string"})


def test_a_console_that_cannot_load_its_document_says_so(browser, site, api):
    with visit(browser, site, api) as page:
        page.route("**/openapi.json", lambda route: route.abort())
        page.goto("en/console/")
        expect(page.get_by_role("alert")).to_contain_text("could not start")
