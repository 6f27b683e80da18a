"""An import decides whether an API is REST or Kubernetes, and records that."""

import pytest
from apiglot.changes.diff import find_changes
from apiglot.cli import main
from apiglot.model.api import Api, Operation
from apiglot.model.merging import merge_import
from apiglot.model.storage.files import load_model
from click.testing import CliRunner
from msgspec.structs import replace

from tests.sources.build import KIND, api, crd, document, result

ENTRY = "/apis/catalog/v2/entries/{name}"
OBJECT = {"properties": {name: {"type": "string"} for name in ("apiVersion", "kind", "metadata")}}


def ref(name):
    return {"$ref": f"#/components/schemas/{name}"}


def gateway(schemas=None, other_paths=None, **top):
    content = {"application/json": {"schema": ref("Entry")}}
    put = {"tags": ["Entries"], "summary": "Update an entry", "requestBody": {"content": content}}
    put["responses"] = {"204": {"description": "Stored."}}
    components = {
        "securitySchemes": {"key": {"type": "apiKey", "in": "header", "name": "X-Admin-Key"}},
        "schemas": {"Entry": {"properties": {"name": {"type": "string", "example": "weather"}}}, **(schemas or {})},
    }
    start = {"openapi": "3.0.3", "servers": [{"url": "https://admin.example.com"}], "security": [{"key": []}]}
    return document(start | {"paths": {ENTRY: {"put": put}, **(other_paths or {})}, "components": components} | top)


def find_entry(model: Api) -> Operation:
    return next(operation for operation in model.operations() if operation.path == ENTRY)


def test_an_ordinary_api_under_a_group_path_keeps_its_server_and_credentials(tmp_path):
    (tmp_path / "gateway.json").write_bytes(gateway().data)

    words = ["generate", str(tmp_path / "gateway.json"), "--format", "markdown", "--output", str(tmp_path / "md")]
    assert CliRunner().invoke(main, words).exit_code == 0

    page = (tmp_path / "md/operations/entries.md").read_text(encoding="utf-8")
    assert 'curl -X PUT "https://admin.example.com/apis/catalog/v2/entries/${NAME:?}"' in page
    assert "X-Admin-Key" in page
    assert '{"name": "weather"}' in page
    assert "kubectl" not in page


@pytest.mark.parametrize(
    "documents",
    [
        pytest.param([gateway({"Entry": OBJECT})], id="objects that look like kinds"),
        pytest.param([gateway({"Pod": OBJECT | {"x-kubernetes-group-version-kind": [KIND]}})], id="embedded kind"),
        pytest.param([gateway(), replace(crd({}), name="b.json")], id="CRD"),
    ],
)
def test_a_likeness_to_kubernetes_does_not_make_an_api_server(documents):
    operation = find_entry(api(*documents))

    assert ("rest", ("https://admin.example.com",)) == (operation.api_type, operation.servers)


def test_the_version_endpoint_of_an_ordinary_api_is_no_discovery_endpoint():
    model = api(gateway({"Pod": OBJECT | {"x-kubernetes-group-version-kind": [KIND]}}, {"/version": {"get": {}}}))

    assert all(operation.is_rest for operation in model.standalone_operations)


RESOURCES = {"get": {"responses": {"200": {"content": {"application/json": {"schema": ref("v1.APIResourceList")}}}}}}


@pytest.mark.parametrize(
    "source",
    [
        gateway(info={"title": "Kubernetes"}),
        gateway(other_paths={"/apis/other/v1/things": {"get": {"x-kubernetes-action": "list"}}}),
        gateway({"v1.APIResourceList": {"type": "object"}}, {"/apis/catalog/v2/": RESOURCES}),
    ],
)
def test_the_groups_of_an_api_server_are_recorded_as_kubernetes(source):
    operation = find_entry(api(source))

    assert ("kubernetes", False, ()) == (operation.api_type, operation.is_rest, operation.servers)


def test_a_type_with_the_name_of_discovery_data_counts_only_at_a_discovery_path():
    source = gateway({"v1.APIResourceList": {"type": "object"}}, {"/apis/catalog/v2/resources": RESOURCES})

    assert find_entry(api(source)).is_rest


def test_an_import_does_not_ask_for_the_crds_of_a_rest_api():
    assert result(gateway({"Entry": OBJECT})).unplaced == ()


def test_objects_with_the_metadata_of_kubernetes_are_kinds_on_any_server():
    entry = {"properties": OBJECT["properties"] | {"metadata": ref("v1.ObjectMeta")}}

    model = api(gateway({"Entry": entry, "v1.ObjectMeta": {"type": "object"}}))

    assert ["Entry"] == [resource.kind for resource in model.resources]


@pytest.mark.parametrize(("path", "is_rest"), [(ENTRY, False), ("/plans", True)])
def test_a_model_without_the_record_keeps_its_pages(path, is_rest):
    discovery = f"operations: [{{id: a, method: PUT, path: '{path}', tag: Entries}}]"

    (operation,) = load_model({"api.yaml": "format: 4", "discovery.yaml": discovery}).standalone_operations

    assert operation.is_rest is is_rest


def test_credentials_that_an_earlier_import_dropped_are_no_change():
    new = api(gateway())
    operation = find_entry(new)
    stored = replace(operation, api_type="", servers=(), security=(), body=replace(operation.body, content=()))

    assert [] == list(find_changes(replace(new, standalone_operations=(stored,)), new))


def test_an_import_adds_the_record_only_where_a_stored_operation_changes():
    new = api(gateway(other_paths={"/plans": {"get": {}}}))
    stored = replace(
        new, standalone_operations=tuple(replace(operation, api_type="") for operation in new.standalone_operations)
    )

    merged = merge_import(stored, new, frozenset({"test"}), lambda _: False, alternative_keys={}).api

    assert {ENTRY: "rest", "/plans": ""} == {
        operation.path: operation.api_type for operation in merged.standalone_operations
    }
