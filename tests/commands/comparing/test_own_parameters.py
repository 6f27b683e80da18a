"""A parameter that the owner added to a built-in group changes only when the owner changes it."""

import json
import shutil

import pytest

from tests.commands.comparing.bakery import read_report
from tests.commands.comparing.commits import commit
from tests.commands.comparing.ovens import format_rest
from tests.commands.comparing.overlaid import create_project, update_oven, write_overlay
from tests.commands.importing.own_parameter import GROUPS, LAMP, PARAMETERS, ROOM
from tests.support.command_line import run_apiglot
from tests.support.guide_runner import Reader, read_section
from tests.support.small_sources import write


@pytest.fixture(params=["imported", "mixed", "overlaid"])
def top(empty, request):
    create_project(empty, "door")
    if request.param == "mixed":
        write(empty, {"model/light/lamp-v1.yaml": LAMP})
    if request.param == "overlaid":
        write_overlay(empty, {"examples": {"Oven.spec.door": "glass"}})
    commit(empty)
    return empty


def add_room(top):
    parameters = (top / PARAMETERS).read_text() + ROOM
    write(top, {PARAMETERS: parameters, GROUPS: "parameter_groups:\n  list: [<<built_in>>, room]\n"})


def edit(path, old, new):
    path.write_text(path.read_text().replace(old, new))


def list_findings(*words):
    changes = read_report(*words, "--api-only")["changes"]
    return [(change["rule"], change["level"], change["file"]) for change in changes if "room" in change["path"]]


def test_adding_retyping_and_removing_it_are_one_finding_each_in_the_edited_file(top):
    original = (top / PARAMETERS).read_text()
    add_room(top)
    assert list_findings("HEAD") == [("parameter-added", "info", PARAMETERS)]

    commit(top)
    edit(top / PARAMETERS, ROOM, ROOM.replace("string", "integer"))
    assert list_findings("HEAD") == [("type-changed", "error", PARAMETERS)]

    write(top, {PARAMETERS: original, GROUPS: "parameter_groups: {}\n"})
    assert list_findings("HEAD") == [("parameter-removed", "error", GROUPS)]


def test_a_source_file_neither_lacks_nor_loses_it(top):
    add_room(top)
    commit(top)
    shutil.copytree(top / "crds", top / "crds-1.0")
    assert list_findings("HEAD", "crds") == list_findings("model", "crds") == list_findings("crds") == []

    update_oven(top, "door", "fan")
    run_apiglot("diff", "crds-1.0", "--record", "1.1")

    recorded = (top / "model/changes.yaml").read_text()
    assert ("fan" in recorded, "room" in recorded) == (True, False)


@pytest.mark.parametrize("top", ["mixed"], indirect=True)
def test_limiting_it_to_handwritten_kinds_removes_it_from_no_server(top):
    add_room(top)
    commit(top)

    (step,) = read_section("parameters", "own-kinds")
    Reader(top).follow(step)

    assert list_findings("HEAD") == []


def test_limiting_it_to_one_operation_removes_it_from_the_others_that_are_listed_by_hand(empty):
    path = "/apis/light.example.com/v1/lamps"
    operations = [
        {"id": action, "action": action, "method": method, "path": path, "parameters": []}
        for action, method in (("list", "GET"), ("deletecollection", "DELETE"))
    ]
    lamp = "model/light/lamp-v1.yaml"
    run_apiglot("init", ".", "--locales", "en")
    write(empty, {lamp: LAMP.replace("standard", json.dumps(operations)), PARAMETERS: "parameters:\n"})
    add_room(empty)
    commit(empty)

    operations[0]["parameters"] = ["room"]
    write(empty, {lamp: LAMP.replace("standard", json.dumps(operations)), GROUPS: "parameter_groups: {}\n"})

    assert list_findings("HEAD") == [("parameter-removed", "error", GROUPS)]


def test_the_parameter_of_one_endpoint_is_located_where_it_is_defined(empty):
    parameter = {"name": "room", "in": "query", "schema": {"type": "string"}}
    write(empty, {"api.json": format_rest("lamps", parameters=[parameter])})
    run_apiglot("init", ".", "api.json", "--locales", "en")
    commit(empty)
    write(empty, {"api.json": format_rest("lamps", parameters=[parameter | {"required": True}])})
    run_apiglot("sync")

    assert list_findings("HEAD") == [("parameter-became-required", "error", PARAMETERS)]
