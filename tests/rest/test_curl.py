"""The arguments that a shell passes to curl for a printed command."""

import shutil
import subprocess

import pytest
from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.document.rest.curl import format_command
from apiglot.document.rest.request_builder import RequestBuilder

from tests.sources.build import api, document, spec

pytestmark = pytest.mark.skipif(not shutil.which("sh"), reason="needs a POSIX shell")


def expand(operation, path="/a", **top):
    model = api(document({"openapi": "3.1.0", "paths": {path: {"post": operation}}, **top}))
    samples = BodySamples({each.name: each for each in model.definitions()})
    command = format_command(
        RequestBuilder(model.standalone_operations[0], model.parameters, model.sources[0], samples).build()
    )
    script = f'APISERVER=HOST; ID=7; QUERY_ID=8; curl() {{ printf "%s\\n" "$@"; }}\n{command}'
    return subprocess.run(["sh", "-c", script], capture_output=True, text=True, check=True).stdout.splitlines()[2:]


@pytest.mark.parametrize(
    ("options", "query"),
    [
        ({"example": [1, 2]}, "q=1&q=2"),
        ({"example": [1, 2], "explode": False}, "q=1,2"),
        ({"example": [1, 2], "style": "pipeDelimited"}, "q=1%7C2"),
        ({"example": {"a": True}, "style": "deepObject"}, "q%5Ba%5D=true"),
        ({"content": {"application/json": {"example": [1]}}}, "q=%5B1%5D"),
    ],
)
def test_a_query_parameter_follows_its_style(options, query):
    assert [f"HOST/a?{query}"] == expand({"parameters": [{"name": "q", "in": "query", "required": True, **options}]})


@pytest.mark.parametrize(
    ("server", "base"),
    [
        ({"url": "/v2/"}, "HOST/v2"),
        ({"url": "https://{r}.example.com", "variables": {"r": {"default": "eu"}}}, "https://eu.example.com"),
    ],
)
def test_the_url_starts_with_the_server(server, base):
    assert [f"{base}/7_a"] == expand({}, "/{id}_a", servers=[server])


def test_shell_syntax_in_a_document_stays_text():
    text = "@'\"$((6*7))`echo 4`2\\"
    operation = {
        "parameters": [
            {"name": text, "in": place, "required": True, "example": text} for place in ("query", "header", "cookie")
        ],
        "requestBody": {"content": {f"text/{text}".replace("*", "+"): {"schema": {"type": "string"}, "example": text}}},
    }

    arguments = expand(operation, f"/{text}", servers=[{"url": f"https://{text}"}])

    assert ["--data-raw", text] == arguments[-2:]
    assert not any("42" in each or each.startswith("@") for each in arguments[:-1])


def build_commands(source):
    model = api(source)
    samples, parameters = BodySamples({each.name: each for each in model.definitions()}), model.parameters
    return {
        each.path: format_command(
            RequestBuilder(each, (p for p in parameters if p.key in each.parameters), model.sources[0], samples).build()
        )
        for each in model.standalone_operations
    }


@pytest.mark.parametrize(
    ("path", "expected"),
    [
        ("/reset/{token}", '/reset/${PATH_TOKEN:?}" \\\n  -H "Authorization: Bearer $TOKEN"'),
        ("/nested-deep-object", "page%5Btoken%5D=$PAGE_TOKEN"),
        ("/own-server-default", "https://us.example.com/"),
        ("/key-and-body", """--data-raw '{"a":1}\n{"a":2}\n'"""),
        ("/form-empty-schema", '-F "file=@\\"$FILE\\";type=image/png"'),
        ("/form-nested", '-F "file=@\\"$FILE\\""'),
        ("/styles/{a}/{b}/{c}/{d}", "/styles/.x,y/;b=x;b=y/;R=1;G=2/true?"),
        ("/styles/{a}/{b}/{c}/{d}", "r=a/b%20c"),
    ],
)
def test_a_command_follows_the_specification(path, expected):
    assert expected in build_commands(spec("rest/curl-cases.yaml"))[path]


def test_a_header_is_sent_once():
    command = build_commands(spec("rest/curl-cases.yaml"))["/reserved-headers"]

    assert (1, 1) == (command.count("Authorization"), command.count("Content-Type"))


def test_inputs_with_the_same_name_get_different_variables():
    parameters = [{"name": "id", "in": place, "required": True} for place in ("path", "query")]

    assert ["HOST/7", "-G", "--data-urlencode", "id=8"] == expand({"parameters": parameters}, "/{id}")


@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("/boats", '{"name": "Tern"}'),
        ("/boats/berths", '{"note": "shady", "pier": "east"}'),
        ("/boats/craft", '{"kind": "yacht", "masts": 2}'),
        ("/boats/orders", '{"card": "c1", "desk": "d1"}'),
        ("/boats/state", '"moored"'),
    ],
)
def test_a_command_sends_a_body_that_the_schema_accepts(path, body):
    assert build_commands(spec("rest/curl-bodies.yaml"))[path].endswith(f"--data-raw '{body}'")


SCHEMES = {
    "query": {"type": "apiKey", "in": "query", "name": "token"},
    "header": {"type": "apiKey", "in": "header", "name": "Key"},
    "bearer": {"type": "http", "scheme": "bearer"},
}


@pytest.mark.parametrize(
    ("path", "security", "expected"),
    [
        ("/{key}/{token}", [], '/$PATH_KEY/$PATH_TOKEN"'),
        ("/a", [{"query": []}], '-G --data-urlencode "token=$QUERY_TOKEN"'),
        ("/a", [{"query": []}, {"header": []}], '/a" \\\n  -H "Key: $KEY"'),
    ],
)
def test_a_credential_reaches_the_url_only_if_the_api_asks_for_that(path, security, expected):
    paths = {path: {"get": {"security": security}}}

    commands = build_commands(
        document({"openapi": "3.1.0", "paths": paths, "components": {"securitySchemes": SCHEMES}})
    )

    assert commands[path].endswith(expected)


def test_the_brackets_of_an_ipv6_host_are_not_encoded():
    assert ["http://[::1]:8080/a"] == expand({}, servers=[{"url": "http://[::1]:8080"}])


@pytest.mark.parametrize(
    ("options", "query"),
    [
        ({"schema": {"type": "string", "example": "in"}, "examples": {"z": {"value": "z"}, "a": {"value": "a"}}}, "z"),
        ({"schema": {"type": "integer"}, "examples": {"z": {"value": "wrong"}, "a": {"value": 2}}}, "2"),
        ({"schema": {"type": "integer"}, "example": "7"}, "7"),
        ({"schema": {"type": "string"}, "example": 2024}, "2024"),
    ],
)
def test_a_parameter_gets_its_first_example_that_is_not_wrong(options, query):
    parameter = {"name": "q", "in": "query", "required": True, **options}

    assert [f"HOST/a?q={query}"] == expand({"parameters": [parameter]})
