"""A sample saves a file, and prints a stream as it arrives."""

import os
import re
import signal
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from apiglot.fragments.tree import SAMPLE_LANGUAGES

from tests.rest.bodies import STRING
from tests.rest.pages import json_body, render
from tests.rest.printed_samples import print_command, print_page, require
from tests.rest.programs import ENVIRONMENT, needs_programs, save_sample

ARCHIVE = b"PK\x03\x04\xff\xfe\x00\x80"
EVENT = "data: жито\r\n".encode()
BINARY = {"schema": {"type": "string", "format": "binary"}}
OBJECT = {"schema": {"type": "object"}}
TEXTS = {"/text": ("text/csv", "utf-8"), "/old-text": ("text/csv; Charset=windows-1251", "cp1251")}
"""By path, the Content-Type of a response and its encoding."""


@pytest.mark.slow
@pytest.mark.samples
@needs_programs
@pytest.mark.parametrize("language", ["python", "javascript"])
def test_a_get_with_a_key_in_its_own_header_follows_no_redirect(server, start, tmp_path):
    server.redirected.clear()
    with start("/with-key") as program:
        assert program.wait(20) != 0
    assert (server.redirected, list(tmp_path.iterdir())) == (["GET"], [])


@pytest.mark.slow
@pytest.mark.samples
@needs_programs
def test_a_sample_follows_a_redirect_only_if_nothing_secret_can_go_with_it():
    schemes = {
        "bearer": {"type": "http", "scheme": "bearer"},
        "basic": {"type": "http", "scheme": "basic"},
        "query": {"type": "apiKey", "in": "query", "name": "key"},
        "digest": {"type": "http", "scheme": "digest"},
        "other scheme": {"type": "http", "scheme": "token"},
        "bare key": {"type": "apiKey", "in": "header", "name": "Authorization"},
        "cookie": {"type": "apiKey", "in": "cookie", "name": "session"},
        "certificate": {"type": "mutualTLS"},
    }
    cases = {name: {"security": [{name: []}]} for name in schemes} | {
        "anonymous": {},
        "accept": respond({"application/json": OBJECT, "text/csv": {}}),
        "literal key": {"parameters": [require("header", "X-API-Key", schema=STRING, example="YOUR_API_KEY")]},
        "body": {"requestBody": json_body(OBJECT["schema"], example={"password": "sesame"})},
    }
    paths = {f"/{index}": {"get": operation} for index, operation in enumerate(cases.values())}

    printed = dict(zip(cases, print_page("https://shop.example", paths, schemes), strict=True))

    for language, stop in (("python", "allow_redirects=False"), ("javascript", r'redirect: "manual"|await request\(')):
        following = {name for name, sample in printed.items() if not re.search(stop, sample[language])}
        assert following == {"bearer", "basic", "query", "anonymous", "accept"}, language


@pytest.mark.slow
@pytest.mark.samples
@needs_programs
@pytest.mark.parametrize("language", ["python"])
@pytest.mark.parametrize("path", TEXTS)
def test_text_is_read_as_utf_8_unless_it_names_a_charset(start, path):
    with start(path) as program:
        assert program.stdout.read().decode() == "200 жито\n"


def respond(content, code="200"):
    return {"responses": {code: {"description": "OK", "content": content}}}


@pytest.mark.parametrize(
    ("media_type", "media", "option"),
    [
        ("application/zip", BINARY, "--fail -o response.zip"),
        ("application/pdf", {}, "--fail -o response.pdf"),
        ("audio/mpeg", {}, "--fail -o response.mp3"),
        ("image/*", {}, "--fail -o response.bin"),
        ("text/csv; charset=utf-8", BINARY, "--fail -o response.csv"),
        ("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", {}, "--fail -o response.xlsx"),
        ("application/x-$(id)", OBJECT, "--fail -o response.bin"),
        ("*/*", BINARY, "--fail -o response.bin"),
        ("text/event-stream", BINARY, "--no-buffer"),
        ("application/x-ndjson", OBJECT, "--no-buffer"),
        ("application/json-seq", {}, "--no-buffer"),
        ("application/vnd.docker.raw-stream", BINARY, "--no-buffer"),
        ("application/octet-stream", BINARY, "--fail -o response.bin"),
        ("binary/octet-stream", {}, "--fail -o response.bin"),
        ("*/*", OBJECT, ""),
        ("text/html", {}, ""),
        ("application/problem+json", OBJECT, ""),
        ("application/x-amz-json-1.1", OBJECT, ""),
    ],
)
def test_the_media_type_and_the_schema_decide_how_a_response_is_received(media_type, media, option):
    command = print_command("/a", "get", **respond({media_type: media}))
    assert command.partition(" \\\n  ")[2] == option


@pytest.mark.parametrize(("method", "code"), [("head", "200"), ("get", "404")])
def test_nothing_is_saved_without_a_successful_body(method, code):
    assert " -o " not in print_command("/a", method, **respond({"application/zip": BINARY}, code))


@pytest.mark.parametrize("errors", [{}, {"404": {"description": "No such file", **OBJECT}}])
def test_a_swagger_operation_without_a_schema_saves_what_it_produces(errors):
    responses = {"200": {"description": "OK"}, **errors}
    operation = {"tags": ["Shop"], "produces": ["application/zip"], "responses": responses}
    document = {"swagger": "2.0", "info": {"title": "Shop", "version": "1"}, "paths": {"/a": {"get": operation}}}
    assert "-o response.zip" in render(document, "operations/shop").find(".//pre").text_content()


class Files(BaseHTTPRequestHandler):
    def do_DELETE(self):
        self.server.redirected.append(self.command)
        self.send_response(302)
        self.send_header("Location", "/manual")
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_POST = do_DELETE  # noqa: N815 - the library's name

    def do_GET(self):
        if self.path in {"/stored", "/with-key"}:
            self.do_DELETE()
            return
        if self.path in TEXTS:
            media_type, encoding = TEXTS[self.path]
            self.send_response(200)
            self.send_header("Content-Type", media_type)
            self.end_headers()
            self.wfile.write("жито".encode(encoding))
            return
        self.send_response(404 if self.path == "/missing" else 200)
        self.end_headers()
        self.wfile.write(EVENT if self.path == "/events" else ARCHIVE)
        if self.path == "/events":
            self.server.finished.wait(20)

    def log_message(self, *_arguments):
        """Keep the output of tests clean."""


@pytest.fixture(scope="module")
def server():
    with ThreadingHTTPServer(("127.0.0.1", 0), Files) as running:
        running.finished, running.redirected = threading.Event(), []
        threading.Thread(target=running.serve_forever, args=(0.01,), daemon=True).start()
        yield running
        running.finished.set()
        running.shutdown()


@pytest.fixture(scope="module")
def samples(server):
    """The samples by path, after the reader has chosen the ZIP response wherever there is a choice."""
    paths = {
        "/events": {"get": respond({"text/event-stream": {}})},
        "/manual": {"get": respond({"application/json": OBJECT, "application/zip": BINARY})},
        "/missing": {"get": respond({"application/zip": BINARY})},
        "/old": {"delete": respond({"application/json": OBJECT})},
        "/report": {"post": respond({"application/zip": BINARY})},
        "/stored": {"get": respond({"application/zip": BINARY}) | {"security": [{"Token": []}]}},
        **{path: {"get": respond({"text/csv": {}})} for path in TEXTS},
        "/with-key": {"get": respond({"application/zip": BINARY}) | {"security": [{"Key": []}]}},
    }
    schemes = {"Token": {"type": "http", "scheme": "bearer"}, "Key": {"type": "apiKey", "in": "header", "name": "Key"}}
    printed = print_page(f"http://127.0.0.1:{server.server_port}", paths, schemes, accept="application/zip")
    return dict(zip(paths, printed, strict=True))


@pytest.fixture
def start(samples, language, tmp_path, tmp_path_factory):
    """A function that starts the sample of a path in the empty folder `tmp_path`."""

    def start_sample(path):
        return subprocess.Popen(
            save_sample(samples[path], language, tmp_path_factory.mktemp("sample")),
            cwd=tmp_path,
            env=ENVIRONMENT | {"PYTHONUTF8": "1", "TOKEN": "sesame", "KEY": "sesame"},
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
        )

    return start_sample


def stop(program):
    """End a sample together with the processes that it has started."""
    os.killpg(program.pid, signal.SIGKILL)


@pytest.mark.slow
@pytest.mark.samples
@needs_programs
@pytest.mark.parametrize("language", SAMPLE_LANGUAGES)
class TestPrograms:
    def test_the_chosen_file_is_saved_unchanged(self, samples, start, tmp_path):
        with start("/manual") as program:
            assert program.wait(20) == 0
        assert (tmp_path / "response.zip").read_bytes() == ARCHIVE
        assert " -o " not in samples["/manual"]["built"]

    def test_an_error_is_not_saved_as_the_file(self, start, tmp_path):
        with start("/missing") as program:
            assert program.wait(20) != 0
        assert list(tmp_path.iterdir()) == []

    def test_a_write_follows_no_redirect(self, server, start):
        server.redirected.clear()
        with start("/old") as program:
            assert program.stdout.read().strip() in {b"", b"302"}  # curl prints no status.
        assert server.redirected == ["DELETE"]

    def test_an_event_is_printed_while_its_stream_is_open(self, start):
        with start("/events") as program:
            deadline = threading.Timer(10, stop, [program])
            deadline.start()
            has_event = EVENT in iter(program.stdout.readline, b"")
            deadline.cancel()
            stop(program)
        assert has_event


@pytest.mark.slow
@pytest.mark.samples
@needs_programs
@pytest.mark.parametrize("language", ["python", "javascript"])
def test_only_a_get_downloads_a_file_behind_a_redirect(start, tmp_path):
    with start("/report") as program:
        assert program.wait(20) != 0
    assert list(tmp_path.iterdir()) == []

    with start("/stored") as program:
        assert program.wait(20) == 0
    assert (tmp_path / "response.zip").read_bytes() == ARCHIVE
