"""A `$ref` that only the revision cannot resolve fails the diff, unless its type is documented elsewhere."""

import json

import pytest

from tests.commands.comparing.bakery import diff, list_notices, read_report
from tests.commands.comparing.pages.lamps import commit, write
from tests.support.command_line import run_apiglot
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
SCHEMAS = "#/components/schemas/"


def write_api(top, *, defined=("Order",), extra="", is_swagger=False):
    """Write an API that returns an Order, and on a second path the `extra` reference."""
    prefix = "#/definitions/" if is_swagger else SCHEMAS
    paths = {}
    for path, ref in {"/orders": f"{prefix}Order", "/extra": extra}.items():
        body = {"schema": {"$ref": ref}}
        response = {"description": "OK"} | (body if is_swagger else {"content": {"application/json": body}})
        if ref:
            paths[path] = {"get": {"responses": {"200": response}}}
    schemas = {name: {"type": "object", "properties": {"id": {"type": "string"}}} for name in defined}
    head = {"openapi": "3.0.3", "components": {"schemas": schemas}}
    if is_swagger:
        head = {"swagger": "2.0", "definitions": schemas}
    write(top, "api.json", json.dumps(head | {"info": {"title": "Shop", "version": "1"}, "paths": paths}))


@pytest.fixture
def top(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    git(tmp_path, "init", "-q", "-b", "main")
    git(tmp_path, "commit", "-qm", "Start", "--allow-empty")
    return tmp_path


@pytest.mark.parametrize("is_swagger", [False, True])
@pytest.mark.parametrize("has_project", [False, True])
@pytest.mark.ci_each_value
def test_deleted_schema_that_is_still_referenced_fails(top, has_project, is_swagger):
    write_api(top, is_swagger=is_swagger)
    if has_project:
        run_apiglot("init", ".", "api.json", "--locales", "en")
    commit(top)
    write_api(top, defined=("Purchase",), is_swagger=is_swagger)
    if has_project:
        run_apiglot("sync")

    report = read_report("HEAD", *(() if has_project else ("api.json",)))

    assert not report["verdict"]["passed"]
    assert [("not-checked", "Order")] == list_notices(report)

    write_api(top, defined=("Order", "Purchase"), is_swagger=is_swagger)
    if has_project:
        run_apiglot("sync")
    assert 0 == diff("HEAD", *(() if has_project else ("api.json",))).exit_code


@pytest.mark.parametrize("has_project", [False, True])
def test_reference_to_another_folder_is_compared_after_setting_the_source_root(top, has_project):
    write(top, "common/errors.yaml", "Problem: {type: object, properties: {title: {type: string}}}")
    write_api(top / "shop/api")
    if has_project:
        run_apiglot("init", ".", "shop/api/api.json", "--locales", "en")
    commit(top)
    write_api(top / "shop/api", extra="../../common/errors.yaml#/Problem")
    words = ("HEAD",) if has_project else ("HEAD", "shop/api/api.json")
    if has_project:
        run_apiglot("sync")

    refusal = diff(*words, "--format", "github")
    assert (1, True, False) == (refusal.exit_code, "set `source_root`" in refusal.output, "`links`" in refusal.output)

    with (top / "apiglot.yml").open("a") as settings:
        settings.write("source_root: .\n")
    if has_project:
        run_apiglot("sync")
    report = read_report(*words)
    assert (True, []) == (report["verdict"]["passed"], report["not_compared"])


@pytest.mark.parametrize(
    ("ref", "exit_code"),
    [
        (f"{SCHEMAS}Typo", 1),
        ("absent.yaml#/Order", 1),
        (f"{SCHEMAS}io.k8s.api.core.v1.PodSpec", 0),
        (f"{SCHEMAS}Money", 0),
        ("https://example.org/money.json", 0),
    ],
)
def test_new_reference_needs_a_type_that_is_documented_somewhere(top, ref, exit_code):
    write_api(top)
    write(top, "settings.yml", "links: {Money: 'https://example.org/money'}")
    commit(top)
    write_api(top, extra=ref)

    assert exit_code == diff("HEAD", "api.json", "--settings", "settings.yml", "--api-only").exit_code

    write(top, "settings.yml", f"links: {{'{ref.removeprefix(SCHEMAS)}': 'https://example.org/type'}}")
    assert 0 == diff("HEAD", "api.json", "--settings", "settings.yml", "--api-only").exit_code


@pytest.mark.parametrize("has_project", [False, True])
@pytest.mark.parametrize(
    "addition",
    [
        {"parameters": [{"$ref": "#/components/parameters/Order"}]},
        {"put": {"responses": {"200": {"$ref": "#/components/responses/Order"}}}},
        {"put": {"requestBody": {"$ref": "#/components/requestBodies/Order"}, "responses": {}}},
    ],
    ids=["parameter", "response", "body"],
)
@pytest.mark.ci_each_value
def test_schema_of_the_same_name_does_not_excuse_a_broken_reference(top, addition, has_project):
    write_api(top)
    if has_project:
        run_apiglot("init", ".", "api.json", "--locales", "en")
    commit(top)
    document = json.loads((top / "api.json").read_text())
    document["paths"]["/orders"] |= addition
    write(top, "api.json", json.dumps(document))
    if has_project:
        run_apiglot("sync")

    report = read_report("HEAD", *(() if has_project else ("api.json",)))

    assert not report["verdict"]["passed"]
    assert [("not-checked", "Order")] == list_notices(report)


def test_new_reference_to_a_hand_written_type_passes(top):
    write_api(top)
    run_apiglot("init", ".", "api.json", "--locales", "en")
    write(top, "model/definitions/book.yaml", "definitions: [{name: Book, fields: [{name: id, type: string}]}]")
    commit(top)
    write_api(top, extra=f"{SCHEMAS}Book")
    run_apiglot("sync")

    assert 0 == diff("HEAD").exit_code


def test_first_commit_of_a_document_and_a_reference_that_was_broken_before_pass(top):
    write_api(top, defined=())
    assert 0 == diff("HEAD", "api.json").exit_code

    commit(top)
    write_api(top, defined=(), extra=f"{SCHEMAS}Order")

    assert 0 == diff("HEAD", "api.json").exit_code


@pytest.mark.parametrize(("links", "exit_code"), [("{}", 1), ("{org.lib.Book: 'https://example.org/book'}", 0)])
def test_removed_hand_written_type_that_is_still_used_fails(top, links, exit_code):
    write(top, "apiglot.yml", f"locales: [en]\nlinks: {links}\n")
    operation = "{summary: List, method: GET, path: /b, responses: [{code: 200, description: OK, type: org.lib.Book}]}"
    write(top, "model/discovery.yaml", f"operations: [{operation}]\n")
    write(top, "model/definitions/book.yaml", "definitions: [{name: org.lib.Book, fields: [{name: id, type: string}]}]")
    commit(top)
    (top / "model/definitions/book.yaml").unlink()

    assert exit_code == diff("HEAD").exit_code
