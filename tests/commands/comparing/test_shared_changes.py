"""A change that several operations share names them, and an acknowledgement covers only those it was written for."""

import json

import pytest

from tests.commands.comparing.bakery import diff, list_notices, read_report
from tests.commands.comparing.farm import HOST, check_edit, get, list_errors, save_api, write_api
from tests.commands.comparing.pages.lamps import commit, write

pytestmark = pytest.mark.slow
NAMES = ("fields", "harvests", "tractors", "barns")
LIMIT = {"name": "limit", "in": "query", "schema": {"type": "integer"}}
BREAKS = {
    "response": (get(), get("204")),
    "parameter": (get(parameters=[LIMIT]), get()),
    "server": (get(servers=[{"url": HOST}]), get(servers=[{"url": f"{HOST}/v2"}])),
    "security": (get(), get(security=[{"key": []}])),
    "body": (get(schema={"type": "string"}), get(schema={"type": "integer"})),
}
ENTRY_OF_0_5 = {"fingerprint": "c6358a4d28f6"}
"""For the response 200 of any two operations."""


def break_paths(*broken, kind="response", names=NAMES):
    return {f"/{name}": BREAKS[kind][name in broken] for name in names}


def show(form, *words):
    return diff("HEAD", "api.json", "--api-only", "--format", form, *words).stdout


def paste_offer(top):
    offer = show("text").partition("--ack:\n")[2].partition("\n\n")[0]
    write(top, "acks.yml", offer)
    return offer


def write_entries(top, *entries, reason="Intended."):
    write(top, "acks.yml", json.dumps({"acknowledgements": [entry | {"reason": reason} for entry in entries]}))


def list_failing(*words):
    return {request for _, *requests in list_errors(check_edit("--ack", "acks.yml", *words)) for request in requests}


@pytest.mark.parametrize("kind", BREAKS)
def test_merged_entry_does_not_accept_the_same_break_in_other_operations(empty, kind):
    save_api(empty, break_paths(kind=kind))
    write_api(empty, break_paths("fields", "harvests", kind=kind))
    paste_offer(empty)
    assert set() == list_failing()

    commit(empty)
    write_api(empty, break_paths(*NAMES, kind=kind))
    assert {"GET /tractors", "GET /barns"} == list_failing()


@pytest.mark.parametrize("kind", BREAKS)
@pytest.mark.parametrize("broken", [NAMES[:1], NAMES])
@pytest.mark.ci_each_value
def test_every_format_names_the_operations(empty, kind, broken):
    save_api(empty, break_paths(kind=kind))
    write_api(empty, break_paths(*broken, kind=kind))

    for form in ("text", "markdown", "github", "html"):
        sentence = next(line for line in show(form).splitlines() if "Breaking: " in line)
        assert all(f"GET /{name}" in sentence for name in broken), form


def test_identity_does_not_depend_on_the_other_operations_of_a_change(empty):
    save_api(empty, break_paths())
    write_api(empty, break_paths("fields"))
    alone = {"fingerprint": check_edit()["changes"][-1]["fingerprint"]}
    write_entries(empty, alone)

    write_api(empty, break_paths("fields", "harvests", "barns"))
    assert {"GET /barns", "GET /harvests"} == list_failing()

    (rest,) = (each for each in check_edit("--ack", "acks.yml")["changes"] if each["level"] == "error")
    write_entries(empty, alone, {"fingerprint": rest["fingerprint"]})
    assert set() == list_failing()


def test_many_operations_get_one_entry_for_exactly_those(empty):
    names = [f"plot{number}" for number in range(30)]
    save_api(empty, break_paths(names=names))
    write_api(empty, break_paths(*names[1:], names=names))

    assert 1 == paste_offer(empty).count("fingerprint")
    assert set() == list_failing()
    assert "and 8 more" in show("markdown")

    write_api(empty, break_paths(*names[:-1], names=names))
    assert "GET /plot0" in list_failing()


@pytest.mark.parametrize("entry", [ENTRY_OF_0_5, {"rule": "response-removed", "path": "operation"}])
def test_entry_without_operations_passes_only_the_pull_request_that_adds_it(empty, entry):
    save_api(empty, break_paths())
    write_api(empty, break_paths("fields", "harvests"))
    write_entries(empty, entry)

    report = check_edit("--ack", "acks.yml")
    assert report["verdict"]["passed"]
    assert [("broad-acknowledgement", " ".join(entry.values()))] == list_notices(report)

    commit(empty)
    write_api(empty, break_paths(*NAMES))
    write_entries(empty, entry, reason="Reworded.")
    assert {"GET /tractors", "GET /barns"} == list_failing()


def test_entry_for_a_replaced_type_covers_only_the_differences_it_had(empty):
    def write_crop(name, *fields):
        crop = {"properties": {field: {"type": "string"} for field in fields}}
        paths = {"/crop": get(schema={"$ref": f"#/components/schemas/{name}"})}
        write_api(empty, paths, components={"schemas": {name: crop}})

    write_crop("Crop", "age", "size", "weight")
    commit(empty)
    write_crop("Plant", "size", "weight")
    paste_offer(empty)
    assert set() == list_failing()

    write_crop("Plant", "size")
    assert {"GET /crop"} == list_failing()


def test_entry_of_0_5_covers_operations_that_are_now_reported_apart(empty):
    save_api(empty, {"/fields": get(), "/harvests": get(tags=["beta"])})
    write_api(empty, {"/fields": get("204"), "/harvests": get("204", tags=["beta"])})
    write_entries(empty, ENTRY_OF_0_5)
    write(empty, "diff.yml", "diff: {unstable_tags: [beta]}\n")

    assert set() == list_failing("--settings", "diff.yml")


@pytest.mark.parametrize(
    ("entry", "revision"),
    [
        (ENTRY_OF_0_5, break_paths("fields")),
        ({"rule": "operation-removed", "path": "operation"}, break_paths(names=NAMES[2:])),
    ],
)
def test_entry_without_operations_accepts_nothing_that_0_5_refused(empty, entry, revision):
    save_api(empty, break_paths())
    write_api(empty, revision)
    write_entries(empty, entry)

    assert "GET /fields" in list_failing()


def test_entry_of_0_5_passes_between_two_files(empty):
    write_api(empty, break_paths())
    (empty / "api.json").rename(empty / "old.json")
    write_api(empty, break_paths("fields", "harvests"))
    write_entries(empty, ENTRY_OF_0_5)

    assert read_report("old.json", "api.json", "--api-only", "--ack", "acks.yml")["verdict"]["passed"]


def test_merged_entry_without_operations_stays_spent_when_its_file_moves(empty):
    write_entries(empty, ENTRY_OF_0_5)
    (empty / "acks.yml").rename(empty / "accepted changes.yml")
    save_api(empty, break_paths("fields", "harvests"))
    (empty / "accepted changes.yml").rename(empty / "acks.yml")
    write_api(empty, break_paths(*NAMES))

    assert {"GET /tractors", "GET /barns"} == list_failing()
