"""`--render`, with the commands that the CI guide recommends."""

import os
import re
import shutil

import pytest

from tests.commands.comparing.bakery import diff, list_notices, read_report
from tests.commands.comparing.ovens import diff_branch, format_crd, format_template, list_breaks, start_branch
from tests.commands.comparing.pages.lamps import commit, write
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
DOOR = [("Oven.spec.door", "error")]


@pytest.fixture
def find_recipe(root, monkeypatch):
    """Returns the guide's command for a program, which is then on the path."""
    monkeypatch.setenv("PATH", f"{root / 'build/renderers/bin'}{os.pathsep}{os.environ['PATH']}")

    def find(program):
        if not shutil.which(program):
            pytest.skip(f"{program} is not installed; see tests/README.md")
        return re.search(rf"({program} .*?> crds.yaml)", (root / "docs/en/guides/ci.md").read_text("utf-8"))[1]

    return find


@pytest.mark.renderers
def test_helm_chart_is_rendered_on_both_sides_and_at_the_release(empty, find_recipe):
    write(empty, ".gitignore", "crds.yaml\n")
    write(empty, "chart/Chart.yaml", "apiVersion: v2\nname: bakery\nversion: 1.0.0\n")
    write(empty, "chart/values.yaml", "installCRDs: true\n")
    write(empty, "chart/templates/oven.yaml", format_template("door", "heat"))
    write(empty, "chart/templates/other.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n")
    write(empty, "config/mixer.yaml", format_crd("speed", kind="Mixer"))
    (empty / "chart/crds").symlink_to("../config")
    commit(empty)
    git(empty, "tag", "v1.0.0")
    write(empty, "chart/templates/oven.yaml", format_template("door", "heat", "fan"))
    start_branch(empty)
    words = ("crds.yaml", "--render", find_recipe("helm"))
    assert [] == diff_branch(*words)["changes"]

    write(empty, "chart/templates/oven.yaml", format_template("heat"))

    assert [*DOOR, ("Oven.spec.fan", "info")] == list_breaks(diff_branch(*words))
    assert " M chart/templates/oven.yaml" == git(empty, "status", "--porcelain").rstrip()


@pytest.mark.renderers
def test_kustomize_patch_is_compared(empty, find_recipe):
    resources = "resources: [oven.yaml]\n"
    write(empty, "config/crd/kustomization.yaml", resources)
    write(empty, "config/crd/oven.yaml", format_crd("door", "heat"))
    start_branch(empty)
    path = "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/door"
    patch = f"patches: [{{target: {{kind: CustomResourceDefinition}}, patch: '- {{op: remove, path: {path}}}'}}]\n"
    write(empty, "config/crd/kustomization.yaml", resources + patch)
    commit(empty)

    report = read_report("main...HEAD", "crds.yaml", "--render", find_recipe("kustomize"))

    assert DOOR == list_breaks(report)
    assert not (empty / "crds.yaml").exists()


@pytest.fixture
def generated(empty):
    """A branch that removes a field from the input of a script."""
    write(empty, ".gitignore", "out/\n")
    write(
        empty, "generate", '#!/bin/sh\ncd "$(git rev-parse --show-toplevel)"\nmkdir -p out\ncp oven.txt out/oven.yaml\n'
    )
    (empty / "generate").chmod(0o755)
    write(empty, "oven.txt", format_crd("door", "heat"))
    start_branch(empty)
    write(empty, "oven.txt", format_crd("heat"))
    return empty


@pytest.mark.parametrize("words", [["out"], []])
def test_script_of_the_repository_generates_the_sources(generated, words):
    if not words:
        write(generated, "mkdocs.yml", "site_name: Bakery\nplugins: [apiglot: {sources: [out]}]\n")

    report = diff_branch(*words, "--render", "./generate")

    assert (DOOR, []) == (list_breaks(report), report["notices"])


@pytest.mark.parametrize("command", ["test -f local && ./generate", "test ! -f local || ./generate"])
def test_command_that_does_not_work_for_the_base_fails_the_run(generated, command):
    write(generated, "local", "")

    report = diff_branch("out", "--render", command)

    assert "Failed: 1 input not checked" == report["verdict"]["text"]
    assert ["not-checked"] == [reason for reason, _ in list_notices(report)]


@pytest.mark.parametrize(
    "command",
    [
        "cat mixer.txt local | cat > out.yaml",
        "cat mixer.txt local > out.yaml; echo Done",
        "if test -f local; then cat local; fi > out.yaml",
    ],
)
def test_failure_for_the_base_is_not_hidden_by_the_shell(empty, command):
    write(empty, ".gitignore", "local\nout.yaml\n")
    write(empty, "mixer.txt", format_crd("speed", kind="Mixer") + "---\n")
    write(empty, "local", format_crd("heat"))
    start_branch(empty)

    assert "Failed: 1 input not checked" == diff_branch("out.yaml", "--render", command)["verdict"]["text"]


def test_base_that_renders_no_api_fails_the_run(generated):
    write(generated, "local", "")
    command = "mkdir -p made; echo 'kind: ConfigMap' > made/a.yaml; test ! -f local || cp oven.txt made/oven.yaml"

    assert "Failed: 1 input not checked" == diff_branch("made", "--render", command)["verdict"]["text"]


def test_variable_for_the_checkout_leads_to_each_side(generated, monkeypatch):
    monkeypatch.setenv("GITHUB_WORKSPACE", str(generated))

    assert DOOR == list_breaks(diff_branch("oven.yaml", "--render", 'cp "$GITHUB_WORKSPACE/oven.txt" oven.yaml'))


def test_command_that_names_the_checkout_is_refused(generated):
    result = diff("main...", "oven.yaml", "--render", f"cp {generated}/oven.txt oven.yaml")

    assert (3, True) == (result.exit_code, "Use relative paths" in result.stderr)


@pytest.mark.usefixtures("generated")
def test_command_that_fails_for_the_revision_is_an_error():
    result = diff("main...", "out", "--render", "echo No chart >&2; exit 4")

    assert (3, "apiglot: working tree: --render exited with 4: No chart\n") == (result.exit_code, result.stderr)


def test_project_is_not_rendered(bakery):
    bakery("project")

    assert "--render: This needs" in diff("main", "--render", "true").stderr
