"""The real Scalar sends each shape of a value as the page's curl sample does, or the console refuses it by name.

An operation has many shapes, because opening its form takes most of the time.
"""

import json
import re
import threading
from contextlib import suppress
from http.server import ThreadingHTTPServer
from typing import NamedTuple
from urllib.parse import parse_qsl, unquote, urlsplit

import pytest
from apiglot.project import Project
from playwright.sync_api import expect

from tests.browser.console import FORM, SCALAR, expect_form, visit
from tests.rest.bodies import STRING, requiring
from tests.rest.downloads import write_sources
from tests.rest.operations import JSON
from tests.rest.pages import OK, describe_api
from tests.rest.receiver import Receiver, Recorder

PARTS = "multipart/form-data"
REFUSAL = "Nothing was sent. Use the sample on the operation's page. The console cannot send: "


class Value(NamedTuple):
    schema: dict
    example: object = None


class Case(NamedTuple):
    operation: dict
    refused: tuple[str, ...] = ()
    """The names that the console gives. Without any, it must send what the sample sends."""
    method: str = "post"


def describe_object(prefix):
    """The fields of an exploded object share the query with those of others."""
    return Value(requiring(**{f"{prefix}X": STRING, f"{prefix}Y": STRING}), {f"{prefix}X": "1", f"{prefix}Y": "2"})


TEXT = Value(STRING, "a b&c+d")
WORD = Value(STRING, "a")
LIST = Value({"type": "array", "items": STRING}, ["a", "b"])
OBJECT = describe_object("o")
OBJECTS = Value({"type": "array", "items": OBJECT.schema}, [OBJECT.example])
NESTED = Value(requiring(sort=LIST.schema), {"sort": LIST.example})
COMPOSED = Value({"anyOf": [{"allOf": [{"$ref": "#/components/schemas/Words"}]}, {"type": "null"}]}, LIST.example)
WORD_OR_MORE = Value({"anyOf": [STRING, NESTED.schema, OBJECTS.schema]}, "a")
FILE = Value(STRING | {"format": "binary"})
PICTURE = Value(STRING | {"contentMediaType": "image/png"})
JOINED, EXPLODED, AS_JSON = {"explode": False}, {"explode": True}, {"contentType": JSON}
DEEP = {"style": "deepObject", "explode": True}


def list_parameters(place, **shapes):
    """Each shape is a value and its settings."""
    parameters = []
    for name, (value, settings) in shapes.items():
        described = {"content": {JSON: value._asdict()}} if settings is AS_JSON else value._asdict() | settings
        parameters.append({"name": name, "in": place, "required": True, **described})
    return {"parameters": parameters}


def describe_body(content):
    return {"requestBody": {"required": True, "content": content}}


def describe_form(media_type, first=None, **shapes):
    shapes = {"note": (WORD, {}), **shapes}
    media = {
        "schema": requiring(**{name: value.schema for name, (value, _) in shapes.items()}),
        "example": {name: value.example for name, (value, _) in shapes.items() if value.example},
        "encoding": {name: settings for name, (_, settings) in shapes.items() if settings},
    }
    return describe_body({**(first or {}), media_type: media})


def list_swagger_lists(place, *formats):
    lists = [{"name": name, "collectionFormat": name, **LIST.schema, "default": LIST.example} for name in formats]
    return [{"in": place, "required": True, **each} for each in lists]


def describe_swagger_form(media_type, *fields):
    note = {"name": "note", "in": "formData", "required": True, "type": "string", "default": "a"}
    return {"consumes": [media_type], "parameters": [note, *fields]}


def refuse_all(operation):
    if "parameters" in operation:
        names = [parameter["name"] for parameter in operation["parameters"]]
    else:
        (media,) = operation["requestBody"]["content"].values()
        names = media["schema"]["properties"]
    return Case(operation, tuple(name for name in names if name != "note"))


SIMPLE = {
    "x-word": (WORD, {}),
    "x-list": (LIST, {}),
    "x-items": (LIST, EXPLODED),
    "x-object": (OBJECT, {}),
    "x-fields": (OBJECT, EXPLODED),
}
STRUCTURES_AS_JSON = {"jsonList": (LIST, AS_JSON), "jsonObject": (OBJECT, AS_JSON), "jsonObjects": (OBJECTS, AS_JSON)}
STYLED_FIELDS = {"commas": (LIST, JOINED), "deep": (OBJECT, DEEP), "rows": (OBJECTS, DEEP), "quoted": (WORD, AS_JSON)}
OPENAPI = {
    "query": Case(
        list_parameters(
            "query",
            text=(TEXT, {}),
            word=(WORD, JOINED),
            list=(LIST, {}),
            composed=(COMPOSED, {}),
            commas=(LIST, JOINED),
            pipes=(LIST, {"style": "pipeDelimited"} | JOINED),
            spaces=(LIST, {"style": "spaceDelimited"} | JOINED),
            object=(describe_object("spread"), {}),
            pairs=(describe_object("pair"), JOINED),
            deep=(describe_object("deep"), DEEP),
            bareDeep=(describe_object("bare"), {"style": "deepObject"}),
            deepList=(LIST, DEEP),
            jsonObject=(OBJECT, AS_JSON),
            jsonNested=(NESTED, AS_JSON),
            either=(WORD_OR_MORE, {}),
        )
    ),
    "otherQuery": refuse_all(
        list_parameters(
            "query",
            pipes=(LIST, {"style": "pipeDelimited"} | EXPLODED),
            spaces=(OBJECT, {"style": "spaceDelimited"}),
            joinedDeep=(OBJECT, DEEP | JOINED),
            objects=(OBJECTS, {}),
            nested=(NESTED, {}),
            nestedDeep=(NESTED, DEEP),
            quoted=(WORD, AS_JSON),
            jsonList=(LIST, AS_JSON),
        )
    ),
    "path": Case(list_parameters("path", **SIMPLE)),
    "otherPath": refuse_all(
        list_parameters("path", label=(WORD, {"style": "label"}), matrix=(LIST, {"style": "matrix"}))
    ),
    "header": Case(list_parameters("header", **SIMPLE)),
    "otherHeader": refuse_all(list_parameters("header", Date=(WORD, {}), json=(OBJECT, AS_JSON), nested=(NESTED, {}))),
    "cookie": Case(list_parameters("cookie", deck=(WORD, {})), ("deck (Cookie)",)),
    "json": Case(describe_body({JSON: OBJECT._asdict()})),
    "xml": Case(
        describe_body({"application/xml": OBJECT._asdict() | {"schema": OBJECT.schema | {"xml": {"name": "r"}}}})
    ),
    "text": Case(describe_body({"text/plain": TEXT._asdict()})),
    "anyType": Case(describe_body({"*/*": OBJECT._asdict()})),
    "bodyOfGet": Case(describe_body({JSON: OBJECT._asdict()}), (JSON,), method="get"),
    "form": Case(
        describe_form(FORM, text=(TEXT, {}), styled=(WORD, JOINED), object=(OBJECT, {}), **STRUCTURES_AS_JSON)
    ),
    "eitherForm": Case(describe_form(FORM, either=(WORD_OR_MORE, {}))),
    "otherEitherForm": refuse_all(
        describe_form(
            FORM,
            rows=(WORD_OR_MORE._replace(example=OBJECTS.example), {}),
            deep=(WORD_OR_MORE._replace(example=NESTED.example), DEEP),
        )
    ),
    "otherForm": refuse_all(
        describe_form(FORM, list=(LIST, {}), items=(LIST, EXPLODED), composed=(COMPOSED, {}), **STYLED_FIELDS)
    ),
    "charset": Case(describe_form(f"{FORM}; charset=utf-8"), (f"{FORM}; charset=utf-8",)),
    "parts": Case(
        describe_form(
            PARTS,
            list=(LIST, {}),
            items=(LIST, EXPLODED),
            objects=(OBJECTS, {}),
            table=(WORD, {"contentType": "text/csv"}),
            jsonList=(LIST, AS_JSON),
            jsonObjects=(OBJECTS, AS_JSON),
        )
    ),
    "objectParts": refuse_all(describe_form(PARTS, object=(OBJECT, {}), jsonObject=(OBJECT, AS_JSON))),
    "otherParts": refuse_all(describe_form(PARTS, xml=(OBJECT, {"contentType": "application/xml"}), **STYLED_FIELDS)),
    "files": Case(
        describe_form(
            PARTS,
            first={JSON: {"schema": requiring(url=STRING)}},
            file=(FILE, {}),
            filePicture=(PICTURE, {}),
            fileUntyped=(Value({}), {"contentType": "image/png"}),
        )
    ),
    "picture": Case(describe_body({"image/png": {"schema": FILE.schema}}), ("image/png",)),
    "mixed": Case(describe_form("multipart/mixed"), ("multipart/mixed",)),
}
SWAGGER = {
    "oldQuery": Case({"parameters": list_swagger_lists("query", "csv", "multi", "ssv", "pipes")}),
    "otherOldQuery": refuse_all(
        {"parameters": list_swagger_lists("query", "tsv") + list_swagger_lists("header", "ssv")}
    ),
    "otherOldForm": refuse_all(describe_swagger_form(FORM, *list_swagger_lists("formData", "csv", "multi"))),
    "oldParts": Case(
        describe_swagger_form(
            PARTS,
            *list_swagger_lists("formData", "multi"),
            {"name": "file", "in": "formData", "required": True, "type": "file"},
        )
    ),
    "otherOldParts": refuse_all(describe_swagger_form(PARTS, *list_swagger_lists("formData", "csv", "pipes"))),
}
CASES = OPENAPI | SWAGGER
OPTIONAL_BODY = Case({"requestBody": {"content": {JSON: OBJECT._asdict()}}}, method="get")
OLD_OPTIONAL_BODY = Case({"parameters": [{"name": "body", "in": "body", "schema": OBJECT.schema}]}, method="get")
UPLOADS = {
    "lacksFile": Case(describe_body({PARTS: {"schema": requiring(file=FILE.schema)}}), ("file",)),
    "lacksFiles": Case(
        describe_form(
            PARTS,
            files=(Value({"type": "array", "items": FILE.schema}), {}),
            filePicture=(PICTURE, {}),
            fileUntyped=(Value({}), {"contentType": "image/png"}),
        ),
        ("files", "filePicture", "fileUntyped"),
    ),
    "lacksBytes": Case(describe_body({"application/octet-stream": {}}), ("application/octet-stream",)),
}
OLD_UPLOAD = Case(
    describe_swagger_form(PARTS, {"name": "file", "in": "formData", "required": True, "type": "file"}), ("file",)
)
FILE_OR_URL = {
    "properties": {"file": FILE.schema, "url": STRING},
    "anyOf": [{"required": ["file"]}, {"required": ["url"]}],
}
OPTIONAL_FILE = Case(describe_body({PARTS: {"schema": {"type": "object"} | FILE_OR_URL, "example": {"url": "a"}}}))
SOURCES = {"oneOf": [requiring(url=STRING), requiring(url=FILE.schema)]}
TEXT_OR_FILE = Case(describe_body({PARTS: {"schema": SOURCES, "example": {"url": "a"}}}))
SCANNED = requiring(url=STRING, scan=FILE.schema | {"readOnly": True})
READ_ONLY_FILE = Case(describe_body({PARTS: {"schema": SCANNED, "example": {"url": "a"}}}))
WITHOUT_FILE = {"optionalFile": OPTIONAL_FILE, "textOrFile": TEXT_OR_FILE, "readOnlyFile": READ_ONLY_FILE}
OPTIONS = {"type": "object", "properties": {"overwrite": {"type": "boolean"}}}
WITH_OPTIONS = {"type": "object", "required": ["file"], "properties": {"file": FILE.schema, "options": OPTIONS}}
OPTIONAL_OBJECT = Case(describe_body({PARTS: {"schema": WITH_OPTIONS}}))


def describe_paths(cases):
    paths = {}
    for name, (operation, _, method) in cases.items():
        segments = [f"/{{{each['name']}}}" for each in operation.get("parameters", ()) if each["in"] == "path"]
        labels = {"summary": f"Shape {name}!", "tags": ["Shapes"], "responses": OK}
        paths[f"/{name}{''.join(segments)}"] = {method: labels | operation}
    return paths


class OpenRecorder(Recorder):
    def end_headers(self):
        for name in ("Origin", "Methods", "Headers"):
            self.send_header(f"Access-Control-Allow-{name}", "*")
        super().end_headers()


def normalize_text(text):
    """Return a value without the spacing of its JSON."""
    with suppress(ValueError):
        return json.dumps(json.loads(text))
    return text.strip()


def normalize_request(request):
    """Return a request as a server reads it. The order of different names and the way of escaping do not count."""
    url = urlsplit(request.target)
    query = [(name, normalize_text(text)) for name, text in parse_qsl(url.query, keep_blank_values=True)]
    media_type = request.content_type.partition(";")[0] if request.body else ""
    if media_type in {FORM, PARTS}:
        # A client chooses the type of a file by its extension.
        parts = [(name, normalize_text(text), file or part_type) for name, text, part_type, file in request.parts]
        body = sorted(parts, key=lambda part: part[0])
    else:
        body = normalize_text(request.body.decode())
    headers = {name: value for name, value in request.headers.items() if name.startswith("x-")}
    return unquote(url.path), sorted(query, key=lambda pair: pair[0]), headers, media_type, body


class Reader:
    """A visit to the page of the operations, and to the console."""

    def __init__(self, page, receiver):
        self.page, self.receiver = page, receiver
        page.goto("en/reference/operations/shapes/")
        with page.context.expect_page() as opened:
            page.locator("a.try").first.click()
        self.console = opened.value
        self.form = self.console.get_by_role("dialog").first
        expect(self.form).to_be_visible(timeout=60_000)

    def run_sample(self, name):
        heading = self.page.locator(f"h2:has-text('Shape {name}!')")
        command = heading.locator("xpath=following::pre/code[starts-with(., 'curl')]").locator("visible=true").first
        # The path of a sample has variables, which the reader sets to the examples.
        values = {"X_WORD": "a", "X_LIST": "a,b", "X_ITEMS": "a,b", "X_OBJECT": "oX,1,oY,2", "X_FIELDS": "oX=1,oY=2"}
        text = re.sub(r"\$\{(X_\w+):\?\}", lambda variable: values[variable[1]], command.text_content())
        return normalize_request(self.receiver.run(text))

    def open(self, name):
        self.page.locator(f"h2:has-text('Shape {name}!') + .http > a.try").dispatch_event("click")
        expect_form(self.console, f"Shape {name}!")

    def choose_files(self):
        for row in self.form.locator("tr[id^=file]:visible").all():
            row.hover()
            with self.console.expect_file_chooser() as chooser:
                row.get_by_role("button", name=re.compile("Select File|Upload", re.IGNORECASE)).first.click()
            chooser.value.set_files(self.receiver.folder / "upload")
            expect(row).to_contain_text("upload")

    def retype(self, operation):
        """Type values again, so that Scalar has texts in place of the examples. One edit does that to a whole form."""
        is_form = self.form.locator("tr[id=note]:visible").count()
        names = ["note"] if is_form else [parameter["name"] for parameter in operation.get("parameters", ())]
        for name in names:
            for field in self.form.locator(f"tr[id^='{name}']:visible td:nth-child(3) [contenteditable=true]").all():
                text = field.inner_text()
                field.fill("other")
                field.fill(text)

    def send(self):
        with self.console.expect_response(lambda response: response.url.startswith(self.receiver.url)):
            self._press_send()
        return normalize_request(self.receiver.take_requests()[-1])

    def list_refused_names(self, words=REFUSAL):
        # The form still shows the last refusal, but Scalar also logs each one.
        with self.console.expect_console_message(lambda message: words in message.text):
            self._press_send()
        refusal = self.form.get_by_role("region", name="Response").get_by_text(words)
        names = refusal.inner_text().strip().removeprefix(words).split(", ")
        assert self.receiver.take_requests() == []
        return sorted(names)

    def _press_send(self):
        self.form.locator("[data-addressbar-action=send]:visible").click()


@pytest.fixture(scope="module")
def reader(browser, tmp_path_factory):
    if not SCALAR.is_file():
        pytest.skip("no Scalar; `npm install --prefix build/scalar @scalar/api-reference@1.90.0` brings it")
    folder = tmp_path_factory.mktemp("shapes")
    with ThreadingHTTPServer(("127.0.0.1", 0), OpenRecorder) as server:
        server.requests = []
        receiver = Receiver(server, folder, "http")
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        optional = {"optionalBody": OPTIONAL_BODY, "optionalObject": OPTIONAL_OBJECT} | WITHOUT_FILE
        paths = describe_paths(OPENAPI | UPLOADS | optional)
        old_paths = describe_paths(SWAGGER | {"oldOptionalBody": OLD_OPTIONAL_BODY, "oldLacksFile": OLD_UPLOAD})
        new = describe_api(paths, servers=[{"url": receiver.url}]) | {"openapi": "3.1.0"}
        new["components"]["schemas"] = {"Words": LIST.schema}
        old = {"swagger": "2.0", "info": {"title": "Old", "version": "1"}, "paths": old_paths}
        old |= {"host": receiver.url.removeprefix("http://"), "schemes": ["http"]}
        write_sources(folder, {"api/new.json": new, "api/old.json": old})
        Project.from_sources(folder / "api", settings={"console": str(SCALAR)}).build(site_dir=folder / "site")
        with visit(browser, folder / "site", receiver) as page:
            yield Reader(page, receiver)
        server.shutdown()


@pytest.mark.parametrize("name", CASES)
def test_each_shape_is_sent_as_in_the_sample_or_refused_before_and_after_an_edit(reader, name):
    operation, refused, _ = CASES[name]
    expected = sorted(refused) or reader.run_sample(name)
    send = reader.list_refused_names if refused else reader.send
    reader.open(name)
    reader.choose_files()

    assert send() == expected
    reader.retype(operation)
    assert send() == expected


@pytest.mark.parametrize("name", ["oldOptionalBody", "optionalBody"])
def test_a_get_is_sent_without_its_optional_body(reader, name):
    reader.open(name)

    assert reader.send() == (f"/{name}", [], {}, "", "")


@pytest.mark.parametrize("name", [*UPLOADS, "oldLacksFile"])
def test_a_required_file_is_asked_for_by_name(reader, name):
    reader.open(name)

    assert reader.list_refused_names("Nothing was sent. Choose a file for: ") == sorted(
        UPLOADS.get(name, OLD_UPLOAD).refused
    )


@pytest.mark.parametrize("name", WITHOUT_FILE)
def test_a_file_that_the_request_does_not_need_may_be_left_out(reader, name):
    reader.open(name)

    *_, parts = reader.send()
    assert [name for name, *_ in parts] == ["url"]


def test_an_invented_object_is_refused_until_the_reader_unselects_it(reader):
    expected = reader.run_sample("optionalObject")
    reader.open("optionalObject")
    reader.choose_files()
    assert reader.list_refused_names() == ["options"]

    reader.form.locator("tr[id^=options]:visible").get_by_role("checkbox").uncheck(force=True)
    assert reader.send() == expected
