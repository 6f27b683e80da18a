"""A server with default feature gates keeps exactly the gated fields that the pages of its release show as on."""

import re
import sys
from copy import deepcopy
from pathlib import Path

import pytest
import yaml
from apiglot import Project
from apiglot.kubernetes.stages.tables import load_tables

from tests.kubernetes.badge_builders import PathBadges

CASES = [
    pytest.param((group["object"], field), id=f"{group['object']['kind']}.{field['path']}")
    for group in yaml.safe_load(Path(__file__).with_name("gated_objects.yaml").read_text(encoding="utf-8"))
    for field in group["fields"]
]


@pytest.fixture(scope="module")
def api(data, default_cluster):
    minor = default_cluster.request("GET", "/version").body["minor"]
    return Project.from_sources(next(data.rglob(f"kubernetes-1.{minor}-swagger.json"))).visible.api


@pytest.fixture(scope="module")
def badges(api):
    return PathBadges(api)


def put(manifest, path, value):
    *above, last = path.split(".")
    for step in above:
        manifest = manifest[int(step)] if step.isdigit() else manifest.setdefault(step, {})
    manifest[last] = deepcopy(value)


def is_kept(response, path):
    value = response.body if response.ok else None
    for step in path.split("."):
        value = value and (value[int(step)] if step.isdigit() else value.get(step))
    return value is not None and value not in ({}, [])


def test_server_has_the_gates_of_the_tables(default_cluster):
    release = int(default_cluster.request("GET", "/version").body["minor"])
    metrics = default_cluster.request("GET", "/metrics").body["message"]
    reported = re.findall(r'kubernetes_feature_enabled\{name="(\w+)",stage="(\w*)"\} ([01])', metrics)
    served = {gate: (stage.lower() or "stable", value == "1") for gate, stage, value in reported}
    states = (state for states in load_tables().gates.values() for state in states if state.release <= release)
    known = {state.gate: (state.stage, state.is_on) for state in states if state.gate in served}

    assert "DRADeviceTaints" in known
    assert known == {gate: served[gate] for gate in known}


def test_import_takes_the_release_from_the_cluster(default_cluster, tmp_path):
    minor = default_cluster.request("GET", "/version").body["minor"]
    (tmp_path / "apiglot.yml").write_text("{}")

    result = default_cluster.shell(
        '"$PYTHON" -m apiglot import --cluster --only policy', tmp_path, PYTHON=sys.executable
    )

    assert f"release: Kubernetes 1.{minor}" in result.stdout + result.stderr


@pytest.mark.parametrize("case", CASES)
def test_server_agrees_with_the_badge(cluster, default_cluster, api, badges, case):
    base, field = case
    manifest = deepcopy(base) | {"metadata": {"name": "gated"}}
    for path, value in (field.get("beside", {}) | {field["path"]: field["value"]}).items():
        put(manifest, path, value)
    resource = next(each for each in api.resources if str(each.gvk) == f"{base['apiVersion']} {base['kind']}")
    shown = badges.find(resource, [step for step in field["path"].split(".") if not step.isdigit()])
    is_off = any(badge.name == "off-by-default" for badge in shown)

    with_gates = cluster.create(manifest, dry_run=True)
    by_default = default_cluster.create(manifest, dry_run=True)

    assert is_kept(with_gates, field["path"]), with_gates.message
    if field.get("stored_while_off"):
        assert (True, True) == (is_off, is_kept(by_default, field["path"]))
    else:
        assert is_off != is_kept(by_default, field["path"]), by_default.message
    print("shown as off" if is_off else "shown as on", by_default.status)  # noqa: T201 - the report
