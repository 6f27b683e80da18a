"""Documents that name no kinds: what their paths say instead."""

from typing import Any

import pytest
from apiglot.model.api import Api
from apiglot.model.types import GroupVersionKind

from tests.sources.build import api, result, spec, v2

OBJECT = {"type": "object", "properties": {name: {"type": "string"} for name in ("apiVersion", "kind", "metadata")}}
REF = {"$ref": "#/definitions/a.Tree"}
TAKES = {"parameters": [{"name": "body", "in": "body", "schema": REF}]}
GIVES = {"responses": {"200": {"description": "OK", "schema": REF}}}


@pytest.fixture(scope="module")
def garden() -> Api:
    return api(spec("garden.yaml"))


def test_group_version_and_plural_are_those_of_the_path_the_kind_is_what_is_sent(garden: Api):
    (plant,) = garden.resources

    assert "garden.example.org/v1 Plant" == str(plant.gvk)
    assert ("plants", "Namespaced") == (plant.plural, plant.scope)
    assert ["Plant", "PlantSpec", "PlantList"] == [each.short_name for each in plant.definitions]


def test_operations_of_such_a_kind_have_actions(garden: Api):
    actions = {operation.id: operation.action for operation in garden.resources[0].operations}

    assert {
        "listPlants": "list",
        "createPlant": "post",
        "deletePlants": "deletecollection",
        "readPlant": "get",
        "waterPlant": "",
        "watchPlants": "watchlist",
    } == actions


def test_operations_without_a_kind_are_told_apart_by_what_they_are_about(garden: Api):
    assert {"getGroups": "", "getResources": ""} == {
        operation.id: operation.tag for operation in garden.standalone_operations
    }


def test_an_api_without_kinds_has_its_tags_or_the_first_words_of_its_paths():
    found = result(spec("harbour.yaml"))

    assert {
        "GetBerth": "BerthService",
        "CreateBerth": "BerthService",
        "RegisterShip": "ships",
        "GetVersion": "version",
    } == {operation.id: operation.tag for operation in found.api.standalone_operations}
    assert {"Berth", "CreateBerth.body", "RegisterShip.body"} == {each.short_name for each in found.api.definitions()}
    assert ((), ()) == (found.left_out, found.unplaced)


@pytest.mark.parametrize(
    ("path", "operation", "kind"),
    [
        ("/apis/x.org/v1/trees", {"post": TAKES}, "x.org/v1 Tree"),
        ("/apis/x.org/v1/trees/{name}", {"get": GIVES}, "x.org/v1 Tree"),
        ("/api/v1/trees", {"post": TAKES}, "v1 Tree"),
        # Argo Workflows has paths that look like those of the core group, and answers with kinds of its own.
        ("/api/v1/trees/{name}", {"get": GIVES}, ""),
        ("/apis/x.org/v1/trees/{name}/cut", {"post": TAKES}, ""),
    ],
)
def test_a_kind_is_only_what_a_resource_takes_or_gives(path: str, operation: dict[str, Any], kind: str):
    found = api(v2({"a.Tree": OBJECT}, {path: operation}))

    assert [kind] * bool(kind) == [str(each.gvk) for each in found.resources]


def test_a_kind_that_the_document_names_stays():
    named = {"x-kubernetes-group-version-kind": {"group": "y.org", "version": "v2", "kind": "Bush"}}
    bush = GroupVersionKind(group="y.org", version="v2", kind="Bush")
    definition = OBJECT | {"x-kubernetes-group-version-kind": [{"group": "y.org", "version": "v2", "kind": "Bush"}]}
    found = api(v2({"a.Tree": definition}, {"/apis/x.org/v1/trees": {"post": TAKES | named}}))

    assert [bush] == [each.gvk for each in found.resources]


def test_kinds_that_no_path_serves_are_named_and_have_their_types_with_them():
    spec_ = {"type": "object", "properties": {"size": {"type": "string"}}}
    properties = OBJECT["properties"] | {"spec": {"$ref": "#/definitions/a.TreeSpec"}}
    listed = {"type": "object", "properties": {"items": {"type": "array", "items": REF}}}
    tree = {"type": "object", "properties": properties}
    found = result(v2({"a.Tree": tree, "a.TreeSpec": spec_, "a.TreeList": listed}, None))

    assert ("Tree",) == found.unplaced
    assert [["Tree", "TreeSpec", "TreeList"]] == [[each.short_name for each in c.definitions] for c in found.api.common]
