"""The real Scalar sends no optional parameter unasked, and no DELETE, PUT or PATCH to a path that nobody entered."""

import threading
from http.server import ThreadingHTTPServer
from urllib.parse import unquote

import pytest
from apiglot.project import Project
from playwright.sync_api import expect

from tests.browser.console import FORM, SCALAR, Pottery, visit
from tests.rest.bodies import STRING
from tests.rest.downloads import write_sources
from tests.rest.operations import FLAG, JSON, offering
from tests.rest.pages import OK, describe_api, json_body
from tests.rest.printed_samples import require

REFUSAL = "Path parameters must have values."


class Apiary(Pottery):
    def record(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        headers = [f"{name.lower()}:{value}" for name, value in self.headers.items() if name.lower().startswith("x-")]
        self.server.received.append(" ".join([self.command, unquote(self.path), *headers, *body.split()]))
        self.do_OPTIONS()

    do_GET = do_PUT = do_PATCH = do_DELETE = record  # noqa: N815 - the library's names


def offer(location, name, **more):
    return {"in": location, "name": name, **more}


def refer(pointer):
    return {"$ref": f"#/{pointer}"}


def describe(summary, *parameters, **more):
    return {"summary": summary, "tags": ["Apiary"], "parameters": list(parameters), "responses": OK, **more}


def describe_openapi(url):
    shared_id, purge = refer("components/parameters/Id"), refer("components/parameters/Purge")
    colour = refer("components/schemas/Colour")
    inputs = [
        require("query", "colour", schema=colour),
        require("header", "X-Version", schema=STRING, example="2"),
        offer("query", "keeper", schema=STRING | {"example": "north"}),
        offer("query", "cursor", schema=STRING, examples={"next": {"value": "abc"}}),
        offer("query", "roof", schema=colour),
        offer("query", "near", content={JSON: {"schema": offering(x=STRING), "example": {"x": "1"}}}),
        offer("query", "filter", style="deepObject", explode=True, schema=refer("components/schemas/Filter")),
        offer("header", "X-Force", schema=FLAG | {"default": True}),
    ]
    states = {"wake": {"value": {"active": True}}, "rest": {"value": {"active": False}}}
    paths = {
        "/hives": {"parameters": [purge], "get": describe("List hives", *inputs)},
        "/hives/{id}": {
            "parameters": [require("path", "id", schema={"type": "integer", "example": 1})],
            "get": describe("Read a hive"),
            "delete": describe("Delete a hive", purge),
            "put": describe("Replace a hive", requestBody=json_body(offering(active=FLAG), examples=states)),
        },
        "/jars/{id}": {"get": describe("Read a jar", shared_id, purge)},
        "/keepers/{id}": {
            "get": describe("Read a keeper", shared_id),
            "delete": describe("Delete a keeper", shared_id, purge),
        },
        "/roofs/{id}": {
            "patch": describe("Paint a roof", require("path", "id", schema=colour)),
            "get": describe("Read a roof", refer("paths/~1roofs~1%7Bid%7D/patch/parameters/0")),
        },
        "/frames/{id}": refer("components/pathItems/Part"),
        "/lids/{id}": refer("components/pathItems/Part"),
    }
    document = describe_api(paths, servers=[{"url": url}])
    document["components"] |= {
        "parameters": {
            "Id": require("path", "id", schema=STRING),
            "Purge": offer("query", "purge", example="all", schema=STRING | {"default": "none"}),
        },
        "schemas": {
            "Colour": STRING | {"enum": ["red", "blue"], "default": "blue"},
            "Filter": offering(name=STRING, age=STRING | {"default": "3"}, shade=colour),
        },
        "pathItems": {"Part": {"delete": describe("Delete a part", shared_id)}},
    }
    return document


def describe_swagger(url):
    inputs = [
        refer("parameters/Yard"),
        offer("query", "burn", type="boolean", default=True),
        offer("query", "mode", type="string", enum=["soft", "hard"], default="hard"),
        offer("header", "X-Force", type="string", default="yes"),
    ]
    size = require("path", "id", type="string", enum=["small", "large"])
    body = require("body", "body", schema={"type": "object", "example": {"clean": True}})
    fields = [
        require("formData", "name", type="string", default="left"),
        offer("formData", "burn", type="boolean", default=True),
        offer("formData", "mode", type="string", enum=["soft", "hard"]),
    ]
    return {
        "swagger": "2.0",
        "info": {"title": "Shed", "version": "1"},
        "host": url.removeprefix("http://"),
        "parameters": {
            "Id": require("path", "id", type="string", default="7"),
            "Yard": require("query", "yard", type="string", default="east"),
        },
        "paths": {
            "/smokers/{id}": {
                "parameters": [refer("parameters/Id"), *inputs],
                "get": describe("Read a smoker"),
                "delete": describe("Delete a smoker"),
            },
            "/veils/{id}": {"put": describe("Replace a veil", size, body)},
            "/glove": {"put": describe("Replace the glove", *fields, consumes=[FORM])},
        },
    }


class Reader:
    """A visit to the page of the operations, and to the console."""

    def __init__(self, page, server):
        self.page, self._server = page, server
        page.goto("en/reference/operations/apiary/")
        with page.context.expect_page() as opened:
            page.locator("a.try").first.click()
        self.console = opened.value
        self.form = self.console.get_by_role("dialog")
        expect(self.form).to_be_visible(timeout=60_000)

    def try_it(self, request):
        method, path = request.split()
        read_requests = "links => links.map((a) => new URLSearchParams(a.hash.slice(1)).get('operation'))"
        links = self.page.locator("a.try")
        self.console.evaluate("window.arrived = false; addEventListener('popstate', () => (arrived = true)); 0")
        links.nth(links.evaluate_all(read_requests).index(request)).click()
        self.console.wait_for_function("() => arrived")
        expect(self.form.get_by_role("button", name=f"Send {method} request").first).to_contain_text(path)
        return self

    def enter(self, name, value):
        self.form.locator(f"tr[id='{name}'] [contenteditable=true]").last.fill(value)
        return self

    def choose(self, name, value):
        self.form.locator(f"tr[id='{name}'] td").nth(2).get_by_role("button").first.click()
        self.console.get_by_role("menuitem", name=value).click()
        return self

    def send(self):
        """Return the request that the server receives, or None if Scalar refuses to send it."""
        refusals = self.console.get_by_text(REFUSAL)
        refusals.evaluate_all("earlier => earlier.forEach((each) => (each.textContent = ''))")
        self.form.get_by_role("button", name="Send").locator("visible=true").first.click()
        for _ in range(600):
            if self._server.received:
                return self._server.received.pop()
            if refusals.count():
                return None
            self.console.wait_for_timeout(50)
        raise AssertionError("Scalar neither sent the request nor refused it")


@pytest.fixture(scope="module")
def reader(browser, tmp_path_factory):
    if not SCALAR.is_file():
        pytest.skip("no Scalar; `npm install --prefix build/scalar @scalar/api-reference@1.90.0` brings it")
    folder = tmp_path_factory.mktemp("parameters")
    with ThreadingHTTPServer(("127.0.0.1", 0), Apiary) as server:
        server.received, server.url = [], f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        write_sources(folder, {"api/a.json": describe_openapi(server.url), "api/b.json": describe_swagger(server.url)})
        Project.from_sources(folder / "api", settings={"console": str(SCALAR)}).build(site_dir=folder / "site")
        with visit(browser, folder / "site", server) as page:
            yield Reader(page, server)
        server.shutdown()


def test_only_required_parameters_are_sent_until_the_reader_enters_others(reader):
    assert reader.try_it("GET /hives").send() == "GET /hives?colour=blue x-version:2"

    reader.form.get_by_text("Add parameter").click()
    reader.console.get_by_role("option", name="filter[name]").click()
    reader.enter("filter[name]", "old").choose("roof", "red")
    assert reader.try_it("GET /hives").send() == "GET /hives?colour=blue&roof=red&filter[name]=old x-version:2"


def test_the_example_of_a_path_fills_a_get_but_no_delete(reader):
    assert reader.try_it("GET /hives/{id}").send() == "GET /hives/1"
    assert reader.try_it("DELETE /hives/{id}").send() is None
    reader.enter("id", "9")
    assert reader.try_it("DELETE /hives/{id}").send() == "DELETE /hives/9"


def test_choosing_another_body_does_not_restore_the_example_of_the_path(reader):
    assert reader.try_it("PUT /hives/{id}").enter("id", "77").send() == 'PUT /hives/77 {"active": true}'
    reader.page.get_by_role("combobox", name="Example").select_option(label="rest")
    assert reader.try_it("PUT /hives/{id}").send() is None


def test_typed_values_reach_another_get_but_no_delete(reader):
    assert reader.try_it("GET /jars/{id}").enter("id", "55").enter("purge", "all").send() == "GET /jars/55?purge=all"
    assert reader.try_it("GET /keepers/{id}").send() == "GET /keepers/55"
    assert reader.try_it("DELETE /keepers/{id}").send() is None
    assert reader.enter("id", "3").send() == "DELETE /keepers/3"


def test_paths_that_share_a_path_item_share_no_id(reader):
    assert reader.try_it("DELETE /frames/{id}").enter("id", "4").send() == "DELETE /frames/4"
    assert reader.try_it("DELETE /lids/{id}").send() is None


def test_an_enum_in_a_path_is_offered_but_not_chosen(reader):
    assert reader.try_it("PATCH /roofs/{id}").send() is None
    assert reader.choose("id", "red").send() == "PATCH /roofs/red"
    assert reader.try_it("GET /roofs/{id}").send() == "GET /roofs/blue"


def test_swagger_follows_the_same_rules(reader):
    assert reader.try_it("GET /smokers/{id}").send() == "GET /smokers/7?yard=east"
    reader.enter("id", "8")
    assert reader.try_it("DELETE /smokers/{id}").send() is None
    assert reader.enter("id", "2").enter("yard", "west").send() == "DELETE /smokers/2?yard=west"

    assert reader.try_it("PUT /veils/{id}").send() is None
    assert reader.choose("id", "large").send() == 'PUT /veils/large {"clean": true}'


def test_optional_form_data_is_sent_only_once_the_reader_selects_it(reader):
    assert reader.try_it("PUT /glove").send() == "PUT /glove name=left"
    assert reader.enter("name", "right").send() == "PUT /glove name=right"
    reader.form.locator("tr[id='burn']").get_by_role("checkbox").check()
    assert reader.send() == "PUT /glove name=right&burn=true"


def test_the_download_keeps_its_examples(reader):
    path = reader.console.evaluate("JSON.parse(document.getElementById('console').dataset.documents)[0].path")
    document = reader.page.request.get(f"en/{path}").json()
    assert document["components"]["parameters"] == describe_openapi("")["components"]["parameters"]
