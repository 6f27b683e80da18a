"""`import --cluster` refuses to read a part of a cluster, or another one.

kubectl is real. The server is a mock, because a real one would have to connect to an aggregated API.
"""
# ruff: noqa: F811 - pytest passes the imported fixtures by name

import json
import os
import shutil
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from apiglot.project import Project

from tests.commands.projects import new_project, project  # noqa: F401 - shared fixtures
from tests.i18n.projects import configure
from tests.server.cluster import CRDS, move_to_group
from tests.server.launch import HOST, search_path
from tests.sources.build import crd

METRICS = "metrics.example.org/v1"
WIDGET = move_to_group(json.loads(crd({"size": {"type": "integer"}}).data), "toys.example.org")


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        answer = self.server.answers.get(self.path.removeprefix("/clusters/sea").partition("?")[0])
        self.send_response(200 if answer else 503)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode() if answer else b"service unavailable")

    def log_message(self, *_):
        pass


@pytest.fixture
def server():
    """A cluster with one CRD, and with an aggregated API that is up but publishes no OpenAPI."""
    with ThreadingHTTPServer((HOST, 0), Handler) as mock:
        mock.answers = {
            "/openapi/v3": {"paths": {}},
            "/apis": {"groups": [{"versions": [{"groupVersion": METRICS}]}]},
            f"/apis/{METRICS}": {"resources": []},
            CRDS: {"metadata": {}, "items": [WIDGET]},
        }
        threading.Thread(target=mock.serve_forever, args=(0.01,), daemon=True).start()
        yield mock
        mock.shutdown()


@pytest.fixture
def run_import(server, project, apiglot, tmp_path, monkeypatch):
    """Import from the mock, with a kubectl that states the given version."""
    kubectl = shutil.which("kubectl", path=search_path())
    if not kubectl:
        pytest.skip("kubectl not found on PATH or in build/kubernetes/bin")

    def run(*words, path="", version="v1.34.0"):
        cluster = {"name": "sea", "cluster": {"server": f"http://{HOST}:{server.server_port}{path}"}}
        config = {"clusters": [cluster], "contexts": [{"name": "sea", "context": {"cluster": "sea"}}]}
        (tmp_path / "kubeconfig").write_text(json.dumps(config))
        wrapper = tmp_path / "kubectl"
        state_version = f'"{kubectl}" "$@" | sed \'s/v1[.][0-9.]*/{version}/\''
        wrapper.write_text(f'#!/bin/sh\nif [ "$1" = version ]; then {state_version}; else "{kubectl}" "$@"; fi\n')
        wrapper.chmod(0o755)
        monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
        monkeypatch.setenv("KUBECONFIG", str(tmp_path / "kubeconfig"))
        monkeypatch.setenv("HOME", str(tmp_path))
        return apiglot("--project", project, "import", "--cluster", "--context", "sea", *words)

    return run


def test_an_api_that_is_down_is_refused_unless_other_groups_are_selected(server, project, run_import):
    del server.answers[f"/apis/{METRICS}"]

    done = run_import()

    assert (3, 1) == (done.exit_code, len(done.stderr.splitlines()))
    assert f"{METRICS}: this API is unavailable" in done.stderr
    assert not Project(project).api.resources
    assert 0 == run_import("--only=toys.example.org").exit_code
    server.answers[f"/apis/{METRICS}"] = {"resources": []}
    assert 0 == run_import().exit_code


def test_an_api_that_is_down_does_not_matter_if_the_setting_leaves_it_out(server, project, run_import):
    del server.answers[f"/apis/{METRICS}"]
    configure(project, only=["toys.example.org"])

    assert 0 == run_import().exit_code
    assert ["Widget"] == [page.kind for page in Project(project).api.resources]


def test_an_old_kubectl_is_refused_if_the_url_has_a_path(project, run_import):
    done = run_import(path="/clusters/sea", version="v1.33.2-eks")

    assert (3, True) == (done.exit_code, "use kubectl 1.34 or newer" in done.stderr)
    assert not Project(project).api.resources
    assert 0 == run_import(path="/clusters/sea", version="v1.34.0").exit_code


@pytest.mark.parametrize(("path", "version"), [("", "v1.30.0"), ("/", "v1.33.2"), ("/clusters/sea", "v1.34.0")])
def test_a_kubectl_that_reaches_the_right_cluster_imports_it(project, run_import, path, version):
    done = run_import(path=path, version=version)

    assert 0 == done.exit_code, done.output
    assert ["Widget"] == [resource.kind for resource in Project(project).api.resources]
