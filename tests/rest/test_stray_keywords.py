"""Keywords that mean nothing where they are, or that no page can follow, give no false fact."""

import json

import pytest
from apiglot.changes.diff import find_changes
from apiglot.project import Project
from msgspec.structs import replace

from tests.support.command_line import run_apiglot
from tests.support.small_sources import write


def create_project(top, operation, **components):
    paths = {"/trips": {"post": {"responses": {"200": {"description": "OK"}}, **operation}}}
    document = {
        "openapi": "3.1.0",
        "info": {"title": "Ferry", "version": "1"},
        "paths": paths,
        "components": components,
    }
    write(top, {"api.json": json.dumps(document)})
    return run_apiglot("init", ".", "api.json", "--locales", "en", cwd=top).output


def read_pages(top):
    run_apiglot("sync", cwd=top)
    return "".join(file.read_text() for file in (top / "docs").rglob("*.md"))


def test_a_bearer_scheme_has_no_header_of_its_own_even_in_an_older_model(tmp_path):
    scheme = {"type": "http", "scheme": "bearer", "name": "Zq", "in": "header"}
    create_project(tmp_path, {"security": [{"token": []}]}, securitySchemes={"token": scheme})
    api = Project(tmp_path).imported
    (source,) = api.sources
    stored = replace(source.security_schemes[0], location="header", parameter="Zq")
    older = replace(api, sources=(replace(source, security_schemes=(stored,)),))

    assert "Zq" not in read_pages(tmp_path)
    assert [change.rule for change in find_changes(older, api) if change.level != "hidden"] == []


@pytest.mark.parametrize(("side", "sample"), [("request", "[]"), ("response", '["…"]')])
def test_a_list_of_a_dynamic_reference_is_reported_and_gets_no_invented_item(tmp_path, side, sample):
    rows = {"type": "array", "items": {"$dynamicRef": "#row"}}
    schema = {"type": "object", "required": ["rows"], "properties": {"rows": rows}}
    payload = {"description": "A page.", "content": {"application/json": {"schema": schema}}}

    create_project(tmp_path, {"requestBody": payload} if side == "request" else {"responses": {"200": payload}})

    assert f'"rows":{sample}' in "".join(read_pages(tmp_path).split())
    assert [omission.what for omission in Project(tmp_path).imported.sources[0].left_out] == ["$dynamicRef"]


def test_json_in_a_string_is_not_unfolded_beyond_the_depth_of_a_document(tmp_path):
    example = '{"a":' * 1500 + "1" + "}" * 1500
    content = {"application/json": {"schema": {"type": "object"}, "example": example}}

    create_project(tmp_path, {"requestBody": {"content": content}})

    assert len(read_pages(tmp_path)) < 20 * len(example)
