"""The arguments that a shell passes to curl for a printed command."""

import shutil
import subprocess

import pytest
from apiglot.document.curl import CurlCommand

from tests.sources.build import api, document

pytestmark = pytest.mark.skipif(not shutil.which("sh"), reason="needs a POSIX shell")


def expand(operation, path="/a", **top):
    model = api(document({"openapi": "3.1.0", "paths": {path: {"post": operation}}, **top}))
    definitions = {each.name: each for each in model.definitions()}
    command = CurlCommand(model.discovery[0], model.sources[0], definitions).build(model.parameters)
    script = f'APISERVER=HOST; ID=7; curl() {{ printf "%s\\n" "$@"; }}\n{command}'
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
