"""A source whose operations name a security scheme that it does not define."""

import json

import pytest

from tests.rest.pages import OK, describe_api
from tests.support.small_sources import write

EFFECT = "is not defined, so the samples do not send it"
NOTICES = [
    f"the security scheme 'bearer' of 2 operations {EFFECT}; define it in the source, or correct the name",
    f"the security scheme 'tokn' of 1 operation {EFFECT}; did you mean token?",
]


@pytest.fixture(autouse=True)
def _work_beside_the_source(tmp_path, monkeypatch):
    methods = {
        "get": {"responses": OK},
        "put": {"security": [{"token": []}, {}], "responses": OK},
        "post": {"security": [{"bearer": []}, {"bearer": [], "tokn": []}], "responses": OK},
    }
    document = describe_api({"/loans": methods}, security=[{"bearer": []}])
    document["components"]["securitySchemes"] = {"token": {"type": "http", "scheme": "bearer"}}
    monkeypatch.chdir(write(tmp_path, {"shop.json": json.dumps(document), "strict.yml": "strict: true"}))


def list_notices(result):
    assert result.exit_code == 0, result.output
    return [line.partition(": ")[2] for line in result.output.splitlines() if "security scheme" in line]


@pytest.mark.slow
def test_an_import_names_each_scheme_once(apiglot, tmp_path):
    assert list_notices(apiglot("init", "api", "shop.json", "--locales", "en")) == NOTICES
    assert list_notices(apiglot("--project", "api", "sync")) == []

    source = tmp_path / "shop.json"
    source.write_text(source.read_text(encoding="utf-8").replace("/loans", "/books"), encoding="utf-8")
    assert list_notices(apiglot("--project", "api", "import", "shop.json", "--update", "--strict")) == NOTICES


def test_the_notices_fail_no_strict_check(apiglot):
    export = ("generate", "shop.json", "--format", "markdown", "--output", "api", "--settings", "strict.yml")

    assert list_notices(apiglot(*export)) == NOTICES
    assert list_notices(apiglot(*export, "--check")) == NOTICES


def test_each_source_is_judged_by_its_own_schemes(apiglot, tmp_path):
    shed = describe_api({"/hooks": {"get": {"responses": OK}}}, security=[{"bearer": []}])
    shed["info"]["title"] = "Shed"
    shed["components"]["securitySchemes"] = {"bearer": {"type": "http", "scheme": "bearer"}}
    write(tmp_path, {"shed.json": json.dumps(shed)})

    result = apiglot("generate", "shop.json", "shed.json", "--format", "markdown", "--output", "api")

    assert list_notices(result) == NOTICES
