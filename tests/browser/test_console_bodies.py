"""A "Try it" link opens the real Scalar with the body that the page shows, and a server receives that body."""

import json
import threading
from http.server import ThreadingHTTPServer

import pytest
from apiglot.project import Project
from playwright.sync_api import expect

from tests.browser.console import FORM, SCALAR, Pottery, expect_form, visit
from tests.rest.bodies import STRING, requiring
from tests.rest.downloads import write_sources
from tests.rest.operations import FLAG, JSON, offering
from tests.rest.pages import OK, describe_api, json_body
from tests.rest.printed_samples import require

MERGE = "application/merge-patch+json"
SHELF = offering(name=STRING, description=STRING, public=FLAG)
SHOWN = '{"description": "string"}'
EXAMPLES = {"cup": {"value": {"name": "cup"}}, "jar": {"value": {"name": "항아리"}}}
POT = {"oneOf": [requiring(name=STRING), requiring(sort={"enum": ["tile"]}) | {"title": "Tile"}]}


def describe_pottery(url):
    def describe(method, summary, body, **more):
        return {method: {"summary": summary, "tags": ["Pottery"], "requestBody": body, "responses": OK, **more}}

    shared = {"$ref": "#/components/requestBodies/Shelf"}
    heat = require("query", "heat", schema=STRING, examples={"low": {"value": "900"}})
    formats = {name: {"schema": SHELF | {"xml": {"name": "kiln"}}} for name in ("application/xml", MERGE)}
    glaze = {"schema": requiring(name={"example": "ash"})}
    paths = {
        "/shelf": describe("patch", "Shelf", shared),
        "/rack": describe("patch", "Rack", shared),
        "/pots": describe("post", "Pots", json_body(POT, examples=EXAMPLES)),
        "/door": describe("patch", "Door", json_body(SHELF | {"required": ["public"]})),
        "/kiln#stream": describe("patch", "Kiln", {"content": formats}, parameters=[heat]),
        "/glaze": describe("post", "Glaze", {"content": {FORM: glaze, JSON: glaze}}),
        "/wheel": describe("patch", "Wheel", json_body(SHELF)),
    }
    document = describe_api(paths, servers=[{"url": url}])
    document["components"]["requestBodies"] = {"Shelf": json_body(SHELF)}
    return document


class Reader:
    """A visit to the page of the operations, and to the console."""

    def __init__(self, page, server):
        self.page, self._server = page, server
        page.goto("en/reference/operations/pottery/")
        with page.context.expect_page() as opened:
            page.locator("a.try").first.click()
        self.console = opened.value
        self.form = self.console.get_by_role("dialog")
        expect_form(self.console, "Shelf")

    def try_it(self, summary):
        link = self.page.locator(f"h2:has-text('{summary}') + .http > a.try")
        self.console.evaluate("window.arrived = false; addEventListener('popstate', () => (arrived = true)); 0")
        link.click()
        self.console.wait_for_function("() => arrived")
        assert [pair.partition("=")[0] for pair in link.evaluate("a => a.hash").split("&")] == ["#operation", "scheme"]
        expect_form(self.console, summary)
        return self.send()

    def send(self):
        with self.console.expect_response(lambda response: response.url.startswith(self._server.url)):
            self.form.get_by_role("button", name="Send").first.click()
        return self._server.received.pop()


@pytest.fixture(scope="module")
def reader(browser, tmp_path_factory):
    if not SCALAR.is_file():
        pytest.skip("no Scalar; `npm install --prefix build/scalar @scalar/api-reference@1.90.0` brings it")
    folder = tmp_path_factory.mktemp("bodies")
    with ThreadingHTTPServer(("127.0.0.1", 0), Pottery) as server:
        server.received, server.url = [], f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        write_sources(folder, {"api.json": describe_pottery(server.url)})
        Project.from_sources(folder / "api.json", settings={"console": str(SCALAR)}).build(site_dir=folder / "site")
        with visit(browser, folder / "site", server) as page:
            yield Reader(page, server)
        server.shutdown()


def test_a_patch_sends_the_one_field_of_the_page_until_the_reader_edits_it(reader):
    assert reader.try_it("Shelf") == ("/shelf", JSON, SHOWN)

    reader.form.locator(".cm-content", has_text="description").fill('{"name": "mine"}')
    assert reader.try_it("Shelf") == ("/shelf", JSON, '{"name": "mine"}')
    assert reader.try_it("Rack") == ("/rack", JSON, SHOWN)
    assert reader.try_it("Shelf") == ("/shelf", JSON, '{"name": "mine"}')


def test_the_form_opens_with_the_chosen_example(reader):
    menu = reader.page.get_by_role("combobox", name="Example")
    menu.select_option(label="jar")
    assert json.loads(reader.try_it("Pots")[2]) == {"name": "항아리"}
    menu.select_option(label="Tile")
    assert json.loads(reader.try_it("Pots")[2]) == {"sort": "tile"}
    menu.select_option(label="cup")
    assert json.loads(reader.try_it("Pots")[2]) == {"name": "cup"}


def test_a_body_that_the_reader_must_supply_opens_empty(reader):
    expect(reader.page.locator(".command", has_text="/door")).to_contain_text("@body.json")
    assert reader.try_it("Door") == ("/door", JSON, "")


def test_the_form_has_the_media_type_of_the_page_and_the_example_of_a_parameter(reader):
    assert reader.try_it("Kiln") == ("/kiln?heat=900", MERGE, SHOWN)

    reader.page.get_by_role("combobox", name="Media type").first.select_option(label="application/xml")
    _, media_type, body = reader.try_it("Kiln")
    assert (media_type, "<description>" in body, "public" in body) == ("application/xml", True, False)


def test_the_fields_of_a_form_come_from_the_document(reader):
    assert reader.try_it("Glaze") == ("/glaze", JSON, '{"name": "ash"}')
    reader.page.get_by_role("combobox", name="Media type").last.select_option(label=FORM)
    assert reader.try_it("Glaze") == ("/glaze", f"{FORM};charset=UTF-8", "name=ash")


def test_a_pasted_link_sets_no_body_and_overwrites_nothing(reader):
    reader.console.goto('en/console/#operation=PATCH+/wheel&body={"public":true}')
    expect_form(reader.console, "Wheel")
    assert reader.send() == ("/wheel", JSON, "")
