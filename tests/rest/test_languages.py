"""The samples of an operation send the same request in every language."""

import base64
import json
import random
import ssl
import subprocess
from urllib.parse import parse_qsl, unquote, urlsplit

import pytest
from apiglot.document.structure.outline import build_outline
from apiglot.model.views.idioms import resolve_idioms
from apiglot.sources import InputFile
from apiglot.writers.pages.connection_data import encode_connection
from msgspec.structs import replace

from tests.rest.bodies import FILE, FORM, MULTIPART, STRING, requiring
from tests.rest.documents import REST_DOCUMENTS
from tests.rest.pages import json_body
from tests.rest.printed_samples import print_page, require
from tests.rest.programs import evaluate, needs_programs, print_samples, send_samples
from tests.rest.receiver import FILE_CONTENT, receive
from tests.sources.build import api

pytestmark = [pytest.mark.slow, pytest.mark.samples, needs_programs]

HOSTILE = (
    "'; touch acted; '$(touch acted)`touch acted`!!",
    '"+str(open("acted","w"))+"""+{open("acted","w")}""""',
    "`+process.exit(3)+`${process.exit(3)}\\${a}$&$'",
    "\t'; touch acted; '\\",
    "true null  <b>&amp;</script> %41 {: #x} Київ 🚢\u202e",
    "z \n\n  \n```\nb\r\nc\u2028d\x1b\n",
    '-%s\t1\\c)"$(touch acted)`touch acted`!\r\n',
    "@upload",
    "__proto__",
)


@pytest.fixture
def receiver(tmp_path):
    with receive(tmp_path) as running:
        yield running
    assert not (tmp_path / "acted").exists()


def send(receiver, *operations, **values):
    paths = {f"/{number:02}": {"post": each} for number, each in enumerate(operations)}
    return send_samples(print_page(receiver.url, paths), receiver, **values)


def with_body(media_type, schema, **media):
    return {"requestBody": {"content": {media_type: {"schema": schema, **media}}}}


@pytest.mark.repeats(
    "test_each_kind_of_body", "test_parameters_and_the_values_of_a_reader", "test_each_kind_of_credential"
)
def test_200_real_operations(data, receiver):
    models = [
        resolve_idioms(api(InputFile(name=path.name, source="test", data=path.read_bytes(), path=path)))
        for path in (data / name for name in REST_DOCUMENTS if "qdrant-" not in name)
    ]
    operations = [(model, each) for model in models for each in model.standalone_operations if not each.webhook]
    chosen = random.Random(1).sample(operations, 200)
    sections = []
    for model in models:
        outline = build_outline(
            replace(model, standalone_operations=tuple(each for owner, each in chosen if owner is model))
        )
        sections += (each for page in outline.pages for each in getattr(page, "operations", ()))

    printed = print_samples([encode_connection(each.connection) for each in sections], receiver.url)
    requests = send_samples([sample for each in printed for sample in each], receiver)

    print(len(requests), "requests in each language")  # noqa: T201 - shown by `pytest -s`
    assert len(sections) == 200
    for section, samples in zip(sections, printed, strict=True):
        commands = {*section.commands, *(each.command for each in section.samples if each.command)}
        assert commands == {each["built"] for each in samples}


def test_json_keeps_its_numbers_and_words(receiver):
    values = [{"id": 2**63 + 1}, {"ratio": 1.0, "tiny": 1e-07}, {"true": [True, None, "false"]}, {}, [], "null", 0]

    requests = send(receiver, *({"requestBody": json_body({}, example=each)} for each in values))

    assert [each.body.decode() for each in requests] == list(map(json.dumps, values))


def test_each_kind_of_body(receiver):
    upload = requiring(
        photo=FILE, scans={"type": "array", "items": FILE, "minItems": 2}, label=requiring(a=STRING), note=STRING
    )
    lists = requiring(a={"example": ["x", "y z"]}, note=STRING)
    expected = [
        (with_body("application/merge-patch+json", {}, example={"a": None}), '{"a": null}'),
        (with_body("application/xml", requiring(a=STRING) | {"xml": {"name": "b"}}), "<a>string</a>"),
        (with_body("application/x-ndjson", STRING, example='{"a":1}\n{"a":2}\n'), '{"a":1}\n{"a":2}\n'),
        (with_body("image/png", FILE), FILE_CONTENT),
        (with_body(FORM, lists), "a=x&a=y"),
        (with_body(FORM, lists, encoding={"a": {"explode": False}}), "a=x,y%20z&note=%D1%97%26"),
        (with_body(MULTIPART, upload, encoding={"photo": {"contentType": "image/png"}}), "image/png"),
        (with_body(MULTIPART, requiring(note=STRING)), "ї&"),
        (with_body(MULTIPART, {"type": "object"}), "my-part_name"),
        (with_body("multipart/mixed", upload), FILE_CONTENT),
    ]

    requests = send(receiver, *(operation for operation, _ in expected), NOTE="ї&")

    for request, (_, text) in zip(requests, expected, strict=True):
        assert text in request.body.decode()


def test_each_method_with_and_without_a_body(receiver):
    methods = ("get", "head", "post", "put", "patch", "delete", "options", "trace")
    paths = {"/a": {each: {} for each in methods}, "/b": dict.fromkeys(methods, with_body(FORM, requiring(a=STRING)))}

    requests = send_samples(print_page(receiver.url, paths), receiver)

    assert sorted(each.method.lower() for each in requests) == sorted(methods * 2)
    assert {each.method.lower() for each in requests if each.body} == {*methods} - {"head"}


def test_a_multipart_body_that_fetch_would_refuse(receiver):
    paths = {"/a": {"get": with_body(MULTIPART, requiring(photo=FILE))}}

    (request,) = send_samples(print_page(receiver.url, paths), receiver)

    assert request.parts == [("photo", FILE_CONTENT, "application/octet-stream", "upload")]


def test_parameters_and_the_values_of_a_reader(receiver):
    text = "a b&c/ї+%41"
    common = [require("path", "id"), require("query", "q"), require("header", "X-Empty", example="")]
    paths = {
        f"/{explode}/{{id}}:go": {
            "get": {"parameters": [*common, require("query", "1", example=[2**63, 2], explode=explode)]}
        }
        for explode in (False, True)
    }

    joined, repeated = send_samples(print_page(receiver.url, paths), receiver, ID=text, Q=text)

    assert unquote(urlsplit(joined.target).path) == f"/False/{text}:go"
    assert dict(parse_qsl(urlsplit(joined.target).query)) == {"q": text, "1": f"{2**63},2"}
    assert f"1={2**63}&1=2" in repeated.target
    assert joined.headers["x-empty"] == ""


def test_accept_follows_the_chosen_response(receiver):
    responses = {"200": {"content": {"application/json": {"example": 1}, 'text/x; v="1"': {"example": "a"}}}}
    samples = print_page(receiver.url, {"/a": {"get": {"responses": responses}}}, accept='text/x; v="1"')

    assert [each.headers["accept"] for each in send_samples(samples, receiver)] == ['text/x; v="1"']


def test_each_kind_of_credential(receiver):
    text = "ї:$ '"
    schemes = {
        "basic": {"type": "http", "scheme": "basic"},
        "bearer": {"type": "http", "scheme": "bearer"},
        "oauth": {"type": "oauth2", "flows": {}},
        "openid": {"type": "openIdConnect", "openIdConnectUrl": "https://shop.example"},
        **{place: {"type": "apiKey", "in": place, "name": place[0]} for place in ("header", "cookie", "query")},
    }
    paths = {"/a": {"get": {"security": [*({name: []} for name in schemes), {}]}}}

    requests = send_samples(print_page(receiver.url, paths, schemes), receiver, API_PASSWORD=text)

    basic, *tokens, header, cookie, query, anonymous = requests
    assert base64.b64decode(basic.headers["authorization"].split()[1]).decode() == f"my-api_user:{text}"
    assert [each.headers["authorization"] for each in tokens] == ["Bearer my-token"] * 3
    assert (header.headers["h"], cookie.headers["cookie"], query.target) == ("my-h", "c=my-c", "/a?q=my-q")
    assert "my-" not in str(anonymous)


def test_digest_authentication_and_a_client_certificate(tmp_path):
    certificate, key = str(tmp_path / "cert.pem"), str(tmp_path / "key.pem")
    create = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1"
    subprocess.run([*create.split(), "-out", certificate, "-keyout", key], check=True, capture_output=True)
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=certificate)
    tls.load_cert_chain(certificate, key)
    tls.verify_mode = ssl.CERT_REQUIRED
    schemes = {"tls": {"type": "mutualTLS"}, "digest": {"type": "http", "scheme": "digest"}}
    upload = with_body(MULTIPART, requiring(photo=FILE))
    paths = {
        "/a": {"post": upload | {"security": [{"tls": []}]}},
        "/digest": {"post": upload | {"security": [{"tls": [], "digest": []}]}},
    }
    files = dict.fromkeys(("CLIENT_CERT", "CURL_CA_BUNDLE", "NODE_EXTRA_CA_CERTS"), certificate)

    with receive(tmp_path, tls) as receiver:
        plain, digest = send_samples(print_page(receiver.url, paths, schemes), receiver, CLIENT_KEY=key, **files)

    assert plain.parts == digest.parts == [("photo", FILE_CONTENT, "application/octet-stream", "upload")]
    assert digest.headers["authorization"].startswith("Digest ")


@pytest.mark.parametrize("text", HOSTILE)
def test_code_in_a_document_arrives_as_text(receiver, text):
    name = text.split("\n")[0].strip()
    parameters = [require(place, name, example=text) for place in ("query", "cookie")]
    parameters += [require("header", "X-Text", example=text), require("header", f"a{name}")]

    plain, data, form, multipart, inputs, _ = send(
        receiver,
        with_body("text/plain", STRING, example=text),
        with_body("application/json", {}, example={text: [text]}),
        with_body(FORM, requiring(**{name: STRING}), example={name: text}),
        with_body(MULTIPART, requiring(a=STRING, **{name.replace("\\", ""): FILE}), example={"a": text}),
        {"parameters": parameters},
        with_body(f"text/x; a={name}", STRING, example="a"),
    )

    assert plain.body.decode() == multipart.parts[0][1] == text
    assert json.loads(data.body) == {text: [text]}
    assert parse_qsl(form.body.decode()) == parse_qsl(urlsplit(inputs.target).query) == [(name, text)]


def test_code_in_a_path_or_a_typed_server_arrives_as_text(receiver):
    path = "/$(>acted)`>acted`\"'!;&|[1-2]"
    typed = path + "/${process.exit(3)}"

    samples = print_page(receiver.url + typed, {path + "${id}": {"get": {}}})

    assert [unquote(each.target) for each in send_samples(samples, receiver)] == [f"{typed}{path}$my-id"]


@pytest.mark.parametrize(
    ("server", "typed", "target"),
    [
        ("/api/v1", "", "/api/v1/a"),
        ("https://{region}.shop.example/{tenant}/v1", "", "/my-tenant/v1/a"),
        ("https://shop.example", "", "/a"),
        ("/api/v1", "/v2", "/v2/a"),
        ("/api/v1", "/", "/a"),
    ],
)
def test_a_typed_host_keeps_the_base_path(receiver, server, typed, target):
    host = receiver.url.removeprefix("http://")
    samples = print_page(host + typed, {"/a": {"post": {"servers": [{"url": server}]}}})

    assert [each.target for each in send_samples(samples, receiver)] == [target]


def test_a_typed_server_is_completed_or_refused():
    expected = {
        " api.shop.example/v2/ ": "https://api.shop.example/v2",
        "shop.example:8443": "https://shop.example:8443",
        "localhost:8080": "http://localhost:8080",
        "[::1]:8080": "http://[::1]:8080",
        "0.0.0.0:8000": "http://0.0.0.0:8000",
        "[::]:8000": "http://[::]:8000",
        "HTTPS://localhost": "https://localhost",
        "http://my_shop/ї": "http://my_shop/%D1%97",
    }
    refused = ("", "/v2", "https:/", "javascript:alert(1)", "file:///a", "a:b@shop.example", "shop.example?a", "a b")
    expected |= dict.fromkeys((*refused, "$(id).example", "`id`.example", 'a".example', "{a}.example", "a\nb"))

    assert evaluate("input.map((text) => parseServer(text)?.key)", list(expected)) == list(expected.values())
