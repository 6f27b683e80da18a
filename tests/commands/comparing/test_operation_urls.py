"""A REST operation is identified by the URL that clients call."""

import json

import pytest

from tests.commands.comparing.bakery import diff, list_rules, read_report
from tests.commands.comparing.farm import HOST, check_edit, get, list_errors, save_api, write_api
from tests.commands.comparing.pages.lamps import commit, write

pytestmark = pytest.mark.slow


def serve(*urls, **variables):
    return {"servers": [{"url": url, "variables": variables} for url in urls]}


SPELLINGS = {
    "document": ({"/fields": get()}, serve(f"{HOST}/api/")),
    "path": ({"/fields": get() | serve(f"{HOST}/api")}, serve(HOST)),
    "operation": ({"/fields": get(**serve(f"{HOST}/api"))}, serve(HOST)),
    "default": ({"/fields": get()}, serve(HOST + "/{root}", root={"default": "api"})),
    "enum": ({"/fields": get()}, serve(HOST + "/{root}", root={"default": "api", "enum": ["api"]})),
    "swagger": (
        {"/fields": get()},
        {"swagger": "2.0", "schemes": ["https"], "host": "farm.example.org", "basePath": "/api"},
    ),
}


@pytest.mark.parametrize("spelling", SPELLINGS)
def test_prefix_moves_into_the_server_and_back(empty, spelling):
    paths, document = SPELLINGS[spelling]
    save_api(empty, {"/api/fields": get()}, **serve(HOST))

    write_api(empty, paths, **document)
    assert [] == list_rules(check_edit())

    save_api(empty, paths, **document)
    write_api(empty, {"/api/fields": get()}, **serve(HOST))
    assert [] == list_rules(check_edit())


def test_one_moved_server_needs_one_acknowledgement(empty):
    paths = {"/fields": get(), "/harvests": get(tags=["Harvests"]), "/barns": get(deprecated=True)}
    save_api(empty, paths, **serve(f"{HOST}/v1"))
    write_api(empty, paths, **serve(f"{HOST}/v2"))

    output = diff("HEAD", "api.json", "--api-only").stdout
    proposed = output[output.index("acknowledgements:") :].partition("\n\n")[0]
    write(empty, "acks.yml", proposed)

    assert 1 == proposed.count("fingerprint")
    assert check_edit("--ack", "acks.yml")["verdict"]["passed"]


def test_removal_after_a_moved_prefix_is_released(empty):
    save_api(empty, {"/api/fields": get(), "/api/harvests": get()}, tag="v1.0.0", **serve(HOST))
    save_api(empty, {"/fields": get(), "/harvests": get()}, **serve(f"{HOST}/api"))
    write_api(empty, {"/fields": get()}, **serve(f"{HOST}/api"))

    assert [("operation-removed", "GET /harvests")] == list_errors(check_edit())


@pytest.mark.parametrize(
    ("before", "after", "errors"),
    [
        ([], ["/api"], []),
        ([], [f"{HOST}/api"], []),
        ([HOST], ["https://ranch.example.org/api"], [("server-removed", "GET /fields")]),
        (
            [HOST, "https://eu.example.org"],
            [f"{HOST}/api", "https://eu.example.org"],
            [("server-removed", "GET /fields")],
        ),
        ([HOST], [f"{HOST}/v2"], [("operation-removed", "GET /api/fields")]),
    ],
)
def test_every_old_url_must_survive_the_move(empty, before, after, errors):
    save_api(empty, {"/api/fields": get()}, **serve(*before))
    write_api(empty, {"/fields": get()}, **serve(*after))

    assert errors == list_errors(check_edit())


@pytest.mark.parametrize(("before", "after"), [([HOST], [f"{HOST}/api"]), ([], ["/api"]), (["/api"], [])])
def test_same_path_on_another_prefix_is_another_url(empty, before, after):
    save_api(empty, {"/fields": get()}, **serve(*before))
    write_api(empty, {"/fields": get()}, **serve(*after))

    assert [("server-removed", "GET /fields")] == list_errors(check_edit())


def test_url_counts_before_the_spelling_of_the_path(empty):
    save_api(empty, {"/api/fields": get(), "/fields": get("204")}, **serve(HOST))
    write_api(empty, {"/fields": get()}, **serve(f"{HOST}/api"))

    assert [("operation-removed", "GET /fields")] == list_errors(check_edit())


def test_break_beside_a_moved_prefix_is_found(empty):
    save_api(empty, {"/api/fields": get(schema={"properties": {"size": {"type": "string"}}})})
    write_api(empty, {"/fields": get(schema={"properties": {"area": {"type": "string"}}})}, **serve("/api"))

    assert [("field-removed", "GET /fields")] == list_errors(check_edit())


def test_callback_moves_with_its_operation(empty):
    item = get(callbacks={"onRipe": {"{$request.query.url}": get()}})
    save_api(empty, {"/api/fields": item})
    write_api(empty, {"/fields": item}, **serve("/api"))

    assert [] == list_rules(check_edit())


def test_operation_has_its_own_default_for_a_server_variable(empty):
    shared = serve(HOST + "/{root}", root={"default": "v1"})
    save_api(empty, {"/fields": get()}, **shared)
    write_api(empty, {"/fields": get(**serve(HOST + "/{root}", root={"default": "v2"}))}, **shared)

    assert [("server-removed", "GET /fields")] == list_errors(check_edit())


@pytest.mark.parametrize(
    ("before", "after", "level"),
    [
        ([f"{HOST}/v1"], ["/v2"], "error"),
        (["/v1"], [f"{HOST}/v2"], "error"),
        ([f"{HOST}/v1", "/v1"], [f"{HOST}/v2", "/v2"], "error"),
        (["//farm.example.org/v1"], ["https://ranch.example.org/v1"], "error"),
        ([f"{HOST}/v1"], ["/v1"], "warning"),
        (["//farm.example.org/v1"], [f"{HOST}/v1"], "warning"),
        ([f"{HOST}/v1"], ["./"], "warning"),
        ([f"{HOST}/v1"], [], "warning"),
    ],
)
def test_removed_server_is_undecided_only_if_another_one_may_be_the_same(empty, before, after, level):
    save_api(empty, {"/fields": get()}, **serve(*before))
    write_api(empty, {"/fields": get()}, **serve(*after))

    assert {level} == {change["level"] for change in check_edit()["changes"] if change["rule"] == "server-removed"}


@pytest.mark.parametrize("service", ["barn", "mill"])
def test_operation_that_two_documents_have_counts_on_both_servers(empty, service):
    def write_service(name, *paths):
        document = {"openapi": "3.0.3", "info": {"title": name, "version": "1"}, **serve(f"{HOST}/{name}")}
        write(empty, f"api/{name}.json", json.dumps(document | {"paths": dict.fromkeys(paths, get())}))

    for name in ("barn", "mill"):
        write_service(name, "/health", f"/{name}s")
    commit(empty)
    write_service(service, f"/{service}s")

    (change,) = read_report("HEAD", "api", "--api-only")["changes"]

    assert ("server-removed", f"{HOST}/{service}", "error") == (change["rule"], change["base"], change["level"])
