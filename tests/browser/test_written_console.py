"""The console of the manual's hand-written API sends the request that its OpenAPI document describes."""

import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from apiglot.project import Project
from playwright.sync_api import expect

from tests.browser.console import SCALAR, expect_form, follow_link, visit
from tests.commands.library import REST
from tests.support.command_line import run_apiglot
from tests.support.small_sources import write


class Library(BaseHTTPRequestHandler):
    def do_OPTIONS(self):
        self.send_response(204)
        self.send_header("Access-Control-Allow-Origin", "*")
        self.send_header("Access-Control-Allow-Methods", "PUT")
        self.send_header("Access-Control-Allow-Headers", "Authorization, *")
        self.end_headers()

    def do_PUT(self):
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.received.append((self.path, self.headers["Authorization"], self.headers["Content-Type"], body))
        self.do_OPTIONS()

    def log_message(self, *_arguments):
        """Keep the output of tests clean."""


@pytest.fixture
def library():
    if not SCALAR.is_file():
        pytest.skip("no Scalar; `npm install --prefix build/scalar @scalar/api-reference@1.90.0` brings it")
    with ThreadingHTTPServer(("127.0.0.1", 0), Library) as server:
        server.received, server.url = [], f"http://127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield server
        server.shutdown()


def test_a_reader_stores_a_book(browser, library, tmp_path):
    Project.create(tmp_path, locales=("en",))
    parameters = REST["model/parameters.yaml"].replace("name: isbn,", "name: isbn, example: '978',")
    settings = f"locales: [en]\nconsole: {SCALAR}\nservers: [{library.url}]\n"
    write(tmp_path, REST | {"model/parameters.yaml": parameters, "apiglot.yml": settings})
    run_apiglot("build", "--project", tmp_path, "--strict")

    with visit(browser, tmp_path / "site", library) as page:
        console = follow_link(page, tmp_path / "site", "Add or replace a book")
        expect_form(console, "Add or replace a book")
        form = console.get_by_role("dialog")
        form.get_by_role("textbox", name="Token").first.fill("sesame", timeout=10_000)
        form.locator("tr#isbn [contenteditable=true]").last.fill("966")
        with console.expect_response(lambda response: response.request.method == "PUT"):
            form.get_by_role("button", name="Send").first.click()
        expect(form).to_contain_text("204")

    assert library.received == [("/books/966", "Bearer sesame", "application/json", {"title": "Kobzar"})]
