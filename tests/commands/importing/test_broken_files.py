"""Without a project, a broken API document in a folder stops the run, so that its pages stay."""

import pytest

from tests.commands.comparing.ovens import format_crd
from tests.support.command_line import run_apiglot

pytestmark = pytest.mark.slow
MIXER = format_crd("speed", kind="Mixer")
CRD_HEAD = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: {name: ovens.example.org}\n"
BROKEN = {
    "bad YAML": f"{CRD_HEAD}spec: [\n",
    "conflict": f"{CRD_HEAD}<<<<<<< HEAD\nspec: {{}}\n=======\nspec: []\n>>>>>>> topic\n",
    "braces in a description": f"{CRD_HEAD}spec:\n  description: |\n    For example:\n\n    {{{{ .name }}}}\n  a: [\n",
    "no kind name": f"{CRD_HEAD}spec: {{group: example.org, versions: [{{name: v1}}]}}\n",
    "OpenAPI": "openapi: 3.0.3\npaths: [\n",
    "Swagger": '{"swagger": "2.0", "paths": {',
    "Git LFS pointer": f"version https://git-lfs.github.com/spec/v1\noid sha256:{'0' * 64}\nsize 9\n",
}
SKIPPED = {
    "Helm template": f"{{{{- if .Values.crds }}}}\n{CRD_HEAD}{{{{- end }}}}\n",
    "Helm action after a description": f"{CRD_HEAD}spec:\n  a: |\n    Text.\n  {{{{- include 'b' . }}}}\n",
    "v1beta1 copy": CRD_HEAD.replace("/v1", "/v1beta1") + "spec: {version: v1}\n",
    "kustomize patch": f"{CRD_HEAD}spec: {{conversion: {{strategy: None}}}}\n",
    "patch of a version": f"{CRD_HEAD}spec: {{versions: [{{name: v1, served: false}}]}}\n",
    "other broken YAML": "replicas: [\n",
}


@pytest.fixture
def crds(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "crds").mkdir()
    (tmp_path / "crds/mixer.yaml").write_text(MIXER)
    return tmp_path / "crds"


def export(exit_code=0):
    return run_apiglot("generate", "crds", "--format", "markdown", "--output", "api", exit_code=exit_code)


@pytest.mark.parametrize("fault", BROKEN)
def test_broken_document_stops_an_export_and_a_build(crds, fault):
    (crds / "oven.yaml").write_text(format_crd("door"))
    export()
    (crds / "oven.yaml").write_text(BROKEN[fault])

    assert "crds/oven.yaml" in export(exit_code=3).stderr
    assert list(crds.parent.glob("api/*/oven-*.md"))
    assert "pass a glob that leaves it out" in run_apiglot("build", "crds", "--site", "out", exit_code=3).stderr

    run_apiglot("generate", "crds/m*.yaml", "--format", "markdown", "--output", "api")


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be", "utf-32"])
@pytest.mark.parametrize(("text", "exit_code"), [(BROKEN["bad YAML"], 3), (BROKEN["OpenAPI"], 3), ("replicas: [", 0)])
def test_broken_document_is_recognized_in_each_encoding(crds, encoding, text, exit_code):
    (crds / "oven.yaml").write_text(text, encoding)

    export(exit_code)


@pytest.mark.parametrize("other", SKIPPED)
def test_templates_patches_and_other_files_are_skipped(crds, other):
    (crds / "other.yaml").write_text(SKIPPED[other])

    assert "left out:" in export().output
