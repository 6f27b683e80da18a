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
from tests.i18n.projects import configure, make_project, render_page
from tests.model.short_forms.lamp import LAMP, PAGE, build_crd
from tests.support.small_sources import write

ALL = phrases.DELETES_ALL.msgid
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
        "delete-collection": [ALL, DRY_RUN, GRACE, LIST],
    }
    sections = [section for page in build_outline(api).pages for section in getattr(page, "operations", ())]
    others = {note.msgid for section in sections if section.method != "DELETE" for note in section.notes}
    assert others.isdisjoint({ALL, DRY_RUN, OPTIONS, GRACE, LIST, OBJECT})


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


@pytest.mark.parametrize("change", [{"parameter_groups": []}, {"body": None}, {"responses": []}])
def test_delete_collection_always_says_that_it_deletes_everything(change):
    api = load_lamp(**{"delete-collection": change})

    assert list_delete_notes(api, "Lamp")["delete-collection"][0] == ALL


@pytest.mark.slow
@pytest.mark.parametrize(
    ("layout", "above"), [("full", "{ .http data-method=DELETE }"), ("compact", "|")], ids=["section", "table"]
)
def test_that_warning_follows_the_request_line_or_else_the_table(tmp_path, layout, above):
    project = make_project(tmp_path, "en")
    configure(project, layout=layout)

    blocks = render_page(project, "en").strip().split("\n\n")

    (index,) = (index for index, block in enumerate(blocks) if "deletes every object" in block)
    assert blocks[index].endswith("{ .facts .warn }")
    assert blocks[index - 1].endswith(above)
    assert "deletecollection" in blocks[index - 1]


def test_the_delete_of_a_subresource_gets_no_note():
    api = load_lamp(delete={"path": "<<base>>/<<collection>>/{name}/bulb"})

    assert [anchor for anchor, notes in list_delete_notes(api, "Lamp").items() if notes] == ["delete-collection"]


@pytest.mark.parametrize("source", ["", "cluster"], ids=["hand-written", "imported"])
def test_a_kind_of_an_aggregated_server_gets_only_the_warnings(source):
    api = load_lamp(patch={"consumes": ["application/merge-patch+json", "application/strategic-merge-patch+json"]})
    api = replace(api, resources=(replace(api.resources[0], source=source),))

    assert list_delete_notes(api, "Lamp") == {"delete": [DRY_RUN], "delete-collection": [ALL, DRY_RUN]}


@pytest.mark.parametrize(("kind", "notes"), [("FlowSchema", [DRY_RUN, OBJECT]), ("StorageClass", [DRY_RUN])])
def test_a_built_in_kind_gets_no_note_about_custom_resources(kind, notes):
    api = ProjectState(bundled_path()).api

    assert list_delete_notes(api, kind) == {"delete": notes, "delete-collection": [ALL, DRY_RUN, LIST]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "options", "counts"),
    [
        ("lamp.json", "--format markdown --layout full", (2, 1)),
        ("lamp.json", "--format hugo --layout full", (2, 1)),
        ("lamp.json", "--format markdown --layout compact", (0, 1)),
        ("lamp.json", "--format hugo --layout compact", (0, 1)),
        ("kubernetes.json", "--format markdown", (1, 1)),
        ("kubernetes.json", "--format hugo", (0, 0)),
    ],
    ids=["markdown", "hugo", "compact", "compact hugo", "kubernetes", "kubernetes.io"],
)
def test_the_exports_that_show_the_warnings(apiglot, tmp_path, source, options, counts):
    documents = {"lamp.json": build_crd(yaml.safe_load(LAMP)), "kubernetes.json": describe_lease()}
    write(tmp_path, {source: json.dumps(documents[source])})

    result = apiglot("generate", str(tmp_path / source), *options.split(), "--output", str(tmp_path / "out"))

    assert result.exit_code == 0, result.output
    pages = "".join(path.read_text("utf-8") for path in tmp_path.glob("out/**/*.md"))
    assert "DELETE" in pages
    assert (pages.count("does not prevent the deletion"), pages.count("deletes every object")) == counts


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


def test_the_commands_of_delete_collection_follow_its_warning(tmp_path):
    section = (
        render_page(make_project(tmp_path, "en"), "en").partition("{#delete-collection}")[2].partition("\n### ")[0]
    )

    assert section.rpartition("{ .facts .warn }")[2].lstrip().startswith('??? cmd "With kubectl or curl"')
    assert section.count("??? cmd") == 1
