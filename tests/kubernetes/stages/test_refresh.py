"""tools/kubernetes_release.py, and tools/feature_gates.py, which adds a release to the tables."""

import json
import shutil
from copy import deepcopy

import pytest
import yaml
from apiglot.kubernetes.stages.tables import FOLDER, Tables, load_tables
from click import ClickException
from click.testing import CliRunner

from tests.kubernetes.stages.documents import CORE, fields_of, kubernetes
from tests.site.projects import contents, write_files
from tools.feature_gates import DOCUMENT, GATE_LIST, V3_DOCUMENTS, add_release
from tools.kubernetes_release import main

NEWEST = load_tables().releases[-1]
NEXT = f"1.{NEWEST + 1}"
GO = """\
package v1

type PodSpec struct {
	// Where to.
	// +featureGate=Teleport
	// +optional
	Destination *string `json:"destination,omitempty" protobuf:"bytes,90,opt,name=destination"`
	Speed *string `json:"speed,omitempty"`
}

type Volume struct {
	VolumeSource `json:",inline"`
}

type VolumeSource struct {
	// +featureGate=Teleport,Portals
	Portal *string `json:"portal,omitempty"`
}
"""


def spec(version, stage, *, default=False):
    return {"version": version, "preRelease": stage, "default": default, "lockToDefault": False}


@pytest.fixture
def tables(tmp_path):
    return shutil.copytree(FOLDER, tmp_path / "tables/stages", ignore=shutil.ignore_patterns("*.py*", "__pycache__"))


@pytest.fixture
def checkout(tmp_path):
    document = kubernetes(NEWEST)
    pod = fields_of(document, f"{CORE}PodSpec")
    pod |= {"destination": {"type": "string"}, "speed": {"type": "string"}}
    del pod["hostname"]
    fields_of(document, f"{CORE}Volume")["portal"] = {"type": "string"}
    document["definitions"][f"{CORE}PodSpec"]["required"] = ["destination", "subdomain"]
    v3 = {"components": {"schemas": {f"{CORE}PodSpec": {"properties": {"speed": {"default": "slow"}}}}}}
    gates = {
        "Teleport": [spec(NEXT, "Alpha"), spec(f"1.{NEWEST + 2}", "Beta")],
        "Portals": [spec(NEXT, "Beta"), spec(NEXT, "Beta", default=True)],
        "ContainerStopSignals": [spec("1.33", "Alpha"), spec(NEXT, "GA", default=True)],
        "Unrelated": [spec(NEXT, "Alpha")],
    }
    listed = [{"name": name, "versionedSpecs": specs} for name, specs in gates.items()]
    files = {
        DOCUMENT: json.dumps(document),
        GATE_LIST: yaml.safe_dump(listed),
        f"{V3_DOCUMENTS}/a.json": json.dumps(v3),
    }
    write_files(tmp_path / "kubernetes", files | {"staging/src/k8s.io/api/core/v1/types.go": GO})
    return tmp_path / "kubernetes"


def refresh(checkout, tables, release=NEXT):
    return "\n".join(add_release(checkout, release, tables))


def edit_document(checkout, edit):
    document = json.loads((checkout / DOCUMENT).read_bytes())
    edit(document)
    write_files(checkout, {DOCUMENT: json.dumps(document)})


def test_next_release_is_added(checkout, tables):
    notes = refresh(checkout, tables)
    after = Tables(tables)
    states = {gate: [state[1:] for state in states] for gate, states in after.gates.items()}

    assert NEWEST + 1 == after.releases[-1]
    assert NEWEST + 1 == after.types[f"{CORE}PodSpec"].fields["destination"].first
    assert NEWEST == after.types[f"{CORE}PodSpec"].fields["hostname"].last
    assert [(NEWEST + 1, "Teleport")] == after.conditions[f"{CORE}PodSpec", "destination"]
    assert [(NEWEST + 1, "Teleport,Portals")] == after.conditions[f"{CORE}Volume", "portal"]
    assert [(NEWEST + 1, "alpha", False)] == states["Teleport"]
    assert [(NEWEST + 1, "beta", False)] == states["Portals"]
    assert [(33, "alpha", False), (NEWEST + 1, "stable", True)] == states["ContainerStopSignals"]
    assert load_tables().gates["VolumeScheduling"] == after.gates["VolumeScheduling"]
    assert "Unrelated" not in states
    added = {marker.field: since for marker, since in after.markers.items() - load_tables().markers.items()}
    assert {"destination": 0, "speed": 0, "subdomain": NEWEST + 1} == added
    assert (f"{CORE}PodSpec", "speed", "default", '"slow"') in after.markers
    assert f"{CORE}PodSpec.speed is new and names no gate" in notes
    assert f"{CORE}PodSpec.speed has a new default" in notes
    assert f"{CORE}Volume.portal is recorded as needing all of Teleport,Portals" in notes
    # The checkout's list lacks this gate.
    assert f"{CORE}PodSpec.schedulingGroup outlives its gate GenericWorkload" in notes


def test_a_type_that_replaces_another_keeps_the_dates_of_their_common_fields(checkout, tables):
    def replace_types(document):
        for old, owner, field in (
            ("Lifecycle", "Container", "lifecycle"),
            ("LifecycleHandler", "NewLifecycle", "preStop"),
        ):
            document["definitions"][f"{CORE}New{old}"] = deepcopy(document["definitions"][CORE + old])
            fields_of(document, CORE + owner)[field] = {"$ref": f"#/definitions/{CORE}New{old}"}
        fields_of(document, f"{CORE}NewLifecycle")["midLife"] = {"type": "string"}

    edit_document(checkout, replace_types)
    refresh(checkout, tables)
    types = Tables(tables).types

    dates = {name: lifetime.first_at_path for name, lifetime in types[f"{CORE}NewLifecycle"].fields.items()}
    assert {"midLife": NEWEST + 1, "postStart": 0, "preStop": 0, "stopSignal": 33} == dates
    assert 29 == types[f"{CORE}NewLifecycleHandler"].fields["sleep"].first_at_path


def test_second_run_completes_a_reviewed_row(checkout, tables):
    refresh(checkout, tables)
    gates = tables / "feature-gates.tsv"
    gates.write_text(gates.read_text().replace(f"{NEXT}\talpha\tfalse\tlist", f"{NEXT}\talpha\tfalse\twebsite"))
    with (tables / "field-gates.tsv").open("a", encoding="utf-8") as table:
        table.write(f"{CORE}PodSpec\tspeed\tUnrelated\t{NEXT}\tfield\treviewed\n")

    notes = refresh(checkout, tables)

    assert "PodSpec.speed" not in notes
    assert f"Teleport\t{NEXT}\talpha\tfalse\twebsite" in gates.read_text()
    assert ["alpha"] == [state.stage for state in Tables(tables).gates["Unrelated"]]
    assert [(NEWEST + 1, "Teleport")] == Tables(tables).conditions[f"{CORE}PodSpec", "destination"]


@pytest.mark.parametrize(
    ("release", "files", "message"),
    [
        ("1.99", {}, f"add {NEXT} next"),
        (f"1.{NEWEST}", {}, "other fields than the tables"),
        (NEXT, {GATE_LIST: "- name: A"}, "unexpected form"),
        (NEXT, {DOCUMENT: json.dumps(kubernetes(NEWEST))}, "no new field"),
    ],
)
def test_wrong_input_changes_nothing(checkout, tables, release, files, message):
    write_files(checkout, files)
    before = contents(tables)

    with pytest.raises(ClickException, match=message):
        refresh(checkout, tables, release)

    assert before == contents(tables)


@pytest.mark.slow
def test_one_command_writes_every_table_and_lists_what_is_left(checkout, tables, tmp_path):
    def add_untranslated_parts(document):
        fields_of(document, f"{CORE}PodSpec")["speed"]["description"] = "How fast the pod travels."
        gvk = {"group": "teleport.k8s.io", "version": "v1", "kind": "Portal"}
        document["definitions"]["io.k8s.api.teleport.v1.Portal"] = {
            "properties": {"spec": {"type": "string"}},
            "x-kubernetes-group-version-kind": [gvk],
        }
        document["paths"]["/apis/teleport.k8s.io/v1/portals"] = {
            method: {"x-kubernetes-action": action, "x-kubernetes-group-version-kind": gvk, "responses": {}}
            for method, action in (("post", "post"), ("get", "list"))
        }

    edit_document(checkout, add_untranslated_parts)
    arguments = [checkout, NEXT, checkout / DOCUMENT, "--tables", tables.parent, "--catalogs", tmp_path / "po"]

    output = CliRunner().invoke(main, list(map(str, arguments)), catch_exceptions=False).output

    assert NEWEST + 1 == Tables(tables).releases[-1]
    assert "\tdestination\t" in (tables.parent / "original_fields.tsv").read_text()
    assert "teleport/portal-v1\t" in (tables.parent / "website_pages.tsv").read_text()
    assert "How fast the pod travels." in (tmp_path / "po/ko.po").read_text(encoding="utf-8")
    for note in ("speed is new", "Portal has no example", "Portal has no columns", "'Teleport' is not in"):
        assert note in output

    write_files(tmp_path, {"po/uk.po": "# Half translated"})
    before = contents(tmp_path)
    assert 0 == CliRunner().invoke(main, list(map(str, arguments))).exit_code
    assert before == contents(tmp_path)


def test_tables_refer_only_to_each_others_rows():
    tables = load_tables()
    for (type_name, field), conditions in tables.conditions.items():
        assert not field or field in tables.types[type_name].fields
        for _, gates in conditions:
            assert set(gates.replace("|", ",").split(",")) <= tables.gates.keys()
