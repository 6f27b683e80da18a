"""Import from a live API server."""
# ruff: noqa: F811 - pytest passes the imported fixtures by name

import json

import pytest
from apiglot.model.yaml_reader import parse_source_yaml
from apiglot.project import Project
from apiglot.sources import Document, Limits

from tests.pipeline.conftest import apiglot, new_project, project  # noqa: F401 - shared fixtures
from tests.server.cluster import wait_until
from tests.server.launch import search_path
from tests.sources.build import api, crd, definition, result


@pytest.fixture
def run_import(cluster, project, apiglot, monkeypatch):
    monkeypatch.setenv("KUBECONFIG", str(cluster.folder / "kubeconfig"))
    monkeypatch.setenv("HOME", str(cluster.folder))
    monkeypatch.setenv("PATH", search_path())
    return lambda *words: apiglot("--project", project, "import", "--cluster", *words)


def fetch(cluster, path):
    return Document(name=path, source="saved", data=cluster.shell(f"kubectl get --raw {path}").stdout.encode())


def summarize(resource):
    defaults = {(owner.name, field.name): field.default for owner in resource.definitions for field in owner.fields}
    return defaults, resource.short_names, resource.printer_columns


def test_a_live_import_keeps_defaults_short_names_and_columns(cluster, data, project, run_import):
    files = [path for path in sorted((data / "crds").iterdir()) if "experimental" not in path.name]
    cluster.install_crds(
        *(each for path in files for each, _ in parse_source_yaml(path.read_text(), path.name, Limits()) if each)
    )
    expected = api(*(Document(name=path.name, source="files", data=path.read_bytes()) for path in files)).resources
    context = cluster.shell("kubectl config current-context").stdout.strip()

    done = run_import("--context", context, "--only=node", *{f"--only={each.group}" for each in expected})

    assert 0 == done.exit_code, done.output
    live = {each.gvk: each for each in Project(project).api.resources}
    assert [summarize(each) for each in expected] == [summarize(live[each.gvk]) for each in expected]
    assert {"RuntimeClass"} == {gvk.kind for gvk in live} & {"RuntimeClass", "Pod"}


def test_an_unknown_context_is_one_error_line(project, run_import):
    done = run_import("--context", "missing")

    assert (3, 1, True) == (done.exit_code, len(done.stderr.splitlines()), "missing" in done.stderr)
    assert not Project(project).api.resources


def test_saved_v3_documents_import_together_and_v2_warns(cluster):
    source = crd({"size": {"type": "integer", "default": 0}}, selectableFields=[{"jsonPath": ".spec.size"}])
    cluster.install_crds(json.loads(source.data.replace(b"example.org", b"saved.example.org")))
    paths = ("/openapi/v3/apis/saved.example.org/v1", "/openapi/v2")
    wait_until(lambda: all(b"saved.v1.Widget" in fetch(cluster, path).data for path in paths), "the CRD's OpenAPI")

    found = result(fetch(cluster, paths[0]), fetch(cluster, "/openapi/v3/apis/node.k8s.io/v1"))

    assert [("RuntimeClass", ()), ("Widget", (".spec.size",))] == [
        (each.kind, each.selectable_fields) for each in found.api.resources
    ]
    assert (0, (), ()) == (
        definition(found.api, "Widget.spec").fields[0].default.value,
        definition(found.api, "Widget").other_rules,
        found.warnings,
    )
    assert any("lacks the defaults" in each for each in result(fetch(cluster, paths[1])).warnings)
