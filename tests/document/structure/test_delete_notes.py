"""Which Delete operations get which notes. tests/server/test_deletion.py confirms what the notes say."""

import json

import pytest
import yaml
from apiglot.bundled import bundled_path
from apiglot.document import phrases
from apiglot.document.structure.outline import build_outline
from apiglot.model.storage.files import load_model
from apiglot.workspace.state import ProjectState
from msgspec.structs import replace

from tests.document.builders import list_delete_notes
from tests.model.short_forms.lamp import LAMP, PAGE, build_crd
from tests.support.small_sources import write

DRY_RUN = phrases.DRY_RUN_IGNORED.msgid
OPTIONS = phrases.DELETE_OPTIONS_IGNORED.msgid
GRACE = phrases.GRACE_PERIOD_IGNORED.msgid
LIST = phrases.DELETE_RETURNS_LIST.msgid
OBJECT = phrases.DELETE_RETURNS_OBJECT.msgid


def load_lamp(**changes):
    """Return the hand-written Lamp, with changes to its standard operations by their names."""
    data = yaml.safe_load(LAMP) | {"operations": {"extends": "standard", "change": changes}}
    return load_model({PAGE: json.dumps(data)})


def test_only_the_delete_operations_of_a_custom_resource_get_the_notes():
    api = load_lamp()

    assert list_delete_notes(api, "Lamp") == {
        "delete": [DRY_RUN, GRACE, OBJECT],
        "delete-collection": [DRY_RUN, GRACE, LIST],
    }
    sections = [section for page in build_outline(api).pages for section in getattr(page, "operations", ())]
    others = {note.msgid for section in sections if section.method != "DELETE" for note in section.notes}
    assert others.isdisjoint({DRY_RUN, OPTIONS, GRACE, LIST, OBJECT})


@pytest.mark.parametrize(
    ("change", "notes"),
    [
        ({"body": None}, [GRACE, OBJECT]),
        ({"body": {"type": "LampSpec"}}, [GRACE, OBJECT]),
        ({"parameter_groups": []}, [OBJECT]),
        ({"parameter_groups": [], "parameters": ["dryRun"]}, [DRY_RUN, OBJECT]),
        ({"parameter_groups": [], "parameters": ["propagationPolicy"]}, [OPTIONS, OBJECT]),
        ({"responses": [{"code": 200, "type": "Lamp"}, {"code": 404, "type": "Status"}]}, [DRY_RUN, GRACE]),
        ({"responses": []}, []),
    ],
)
def test_a_note_needs_the_parameter_or_response_that_it_mentions(change, notes):
    assert list_delete_notes(load_lamp(delete=change), "Lamp")["delete"] == notes


def test_the_delete_of_a_subresource_gets_no_note():
    api = load_lamp(delete={"path": "<<base>>/<<collection>>/{name}/bulb"})

    assert [anchor for anchor, notes in list_delete_notes(api, "Lamp").items() if notes] == ["delete-collection"]


@pytest.mark.parametrize("source", ["", "cluster"], ids=["hand-written", "imported"])
def test_a_kind_of_an_aggregated_server_gets_only_the_warning(source):
    api = load_lamp(patch={"consumes": ["application/merge-patch+json", "application/strategic-merge-patch+json"]})
    api = replace(api, resources=(replace(api.resources[0], source=source),))

    assert list_delete_notes(api, "Lamp") == {"delete": [DRY_RUN], "delete-collection": [DRY_RUN]}


@pytest.mark.parametrize(("kind", "notes"), [("FlowSchema", [DRY_RUN, OBJECT]), ("StorageClass", [DRY_RUN])])
def test_a_built_in_kind_gets_no_note_about_custom_resources(kind, notes):
    api = ProjectState(bundled_path()).api

    assert list_delete_notes(api, kind) == {"delete": notes, "delete-collection": [DRY_RUN, LIST]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "options", "count"),
    [
        ("lamp.json", "--format markdown --layout full", 2),
        ("lamp.json", "--format hugo --layout full", 2),
        ("lamp.json", "--format markdown --layout compact", 0),
        ("kubernetes.json", "--format markdown", 1),
        ("kubernetes.json", "--format hugo", 0),
    ],
    ids=["markdown", "hugo", "compact", "kubernetes", "kubernetes.io"],
)
def test_the_exports_that_show_the_warning(apiglot, tmp_path, source, options, count):
    documents = {"lamp.json": build_crd(yaml.safe_load(LAMP)), "kubernetes.json": describe_lease()}
    write(tmp_path, {source: json.dumps(documents[source])})

    result = apiglot("generate", str(tmp_path / source), *options.split(), "--output", str(tmp_path / "out"))

    assert result.exit_code == 0, result.output
    pages = "".join(path.read_text("utf-8") for path in tmp_path.glob("out/**/*.md"))
    assert "DELETE" in pages
    assert pages.count("does not prevent the deletion") == count


def describe_lease():
    """Return an OpenAPI document with a built-in kind and its Delete Collection."""
    gvk = {"group": "coordination.k8s.io", "version": "v1", "kind": "Lease"}
    options = "io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions"
    delete = {
        "operationId": "deleteLeases",
        "x-kubernetes-action": "deletecollection",
        "x-kubernetes-group-version-kind": gvk,
        "parameters": [
            {"name": "dryRun", "in": "query", "type": "string"},
            {"name": "body", "in": "body", "schema": {"$ref": f"#/definitions/{options}"}},
        ],
        "responses": {"200": {"description": "OK"}},
    }
    schema = {"type": "object", "properties": {"kind": {"type": "string"}}}
    return {
        "swagger": "2.0",
        "info": {"title": "Kubernetes", "version": "v1.34.0"},
        "paths": {"/apis/coordination.k8s.io/v1/leases": {"delete": delete}},
        "definitions": {
            "io.k8s.api.coordination.v1.Lease": schema | {"x-kubernetes-group-version-kind": [gvk]},
            options: schema,
        },
    }
