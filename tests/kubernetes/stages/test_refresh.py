"""tools/feature_gates.py, which adds a release to the tables."""

import json
import shutil

import pytest
import yaml
from apiglot.kubernetes.stages.tables import FOLDER, Tables, load_tables
from click.testing import CliRunner

from tests.kubernetes.stages.documents import CORE, fields_of, kubernetes
from tests.site.projects import contents, write_files
from tools.feature_gates import DOCUMENT, GATE_LIST, V3_DOCUMENTS, main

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
    return shutil.copytree(FOLDER, tmp_path / "tables", ignore=shutil.ignore_patterns("*.py*", "__pycache__"))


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
    return CliRunner().invoke(main, [str(checkout), release, "--tables", str(tables)])


def test_next_release_is_added(checkout, tables):
    result = refresh(checkout, tables)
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
    assert f"review: {CORE}PodSpec.speed is new and names no gate" in result.output


def test_second_run_completes_a_reviewed_row(checkout, tables):
    refresh(checkout, tables)
    shutil.copy(FOLDER / "fields.tsv", tables)
    with (tables / "field-gates.tsv").open("a", encoding="utf-8") as table:
        table.write(f"{CORE}PodSpec\tspeed\tUnrelated\t{NEXT}\tfield\treviewed\n")

    result = refresh(checkout, tables)

    assert "PodSpec.speed" not in result.output
    assert ["alpha"] == [state.stage for state in Tables(tables).gates["Unrelated"]]
    assert [(NEWEST + 1, "Teleport")] == Tables(tables).conditions[f"{CORE}PodSpec", "destination"]


@pytest.mark.parametrize(
    ("release", "files", "message"),
    [
        ("1.99", {}, f"add {NEXT} next"),
        (NEXT, {GATE_LIST: "- name: A"}, "unexpected form"),
        (NEXT, {DOCUMENT: json.dumps(kubernetes(NEWEST))}, "no new field"),
    ],
)
def test_wrong_input_changes_nothing(checkout, tables, release, files, message):
    write_files(checkout, files)
    before = contents(tables)

    result = refresh(checkout, tables, release)

    assert (1, True) == (result.exit_code, message in result.output)
    assert before == contents(tables)


def test_tables_refer_only_to_each_others_rows():
    tables = load_tables()
    for (type_name, field), conditions in tables.conditions.items():
        assert not field or field in tables.types[type_name].fields
        for _, gates in conditions:
            assert set(gates.replace("|", ",").split(",")) <= tables.gates.keys()
