"""Nothing passes without the CEL library that fails with it. The library and its stand-in for patterns are hidden."""

import json
import math
import shutil
import subprocess
import sys

import pytest
from apiglot.changes.schemas.strings import measure_pattern

from tests.commands.comparing.bakery import read_report
from tests.commands.comparing.ovens import diff_branch, format_crd, format_rest, save_oven, start_branch
from tests.commands.comparing.pages.lamps import write
from tests.support.hidden_libraries import hide_libraries

pytestmark = pytest.mark.slow

CAUSE = "cel-expr-python is not installed"
PATTERN = "glaze: {type: string, pattern: '^[a-z]+$'}", "glaze: {type: string, pattern: '^[a-m]+$'}"
RULE = tuple(f"heat: {{type: integer, x-kubernetes-validations: [rule: self <= {limit}]}}" for limit in (300, 200))


@pytest.fixture
def run_without_cel(tmp_path_factory):
    environment = hide_libraries(tmp_path_factory.mktemp("hide"))

    def run(*words):
        command = [sys.executable, "-m", "apiglot", *words]
        return subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    return run


def change_field(top, before, after, version="v1"):
    save_oven(top, before, version=version)
    start_branch(top)
    save_oven(top, after, version=version)


@pytest.mark.parametrize("fields", [PATTERN, RULE], ids=["pattern", "rule"])
def test_a_tighter_constraint_is_not_checked(empty, run_without_cel, fields):
    change_field(empty, *fields)

    result = run_without_cel("diff", "main...", "crds", "--api-only")

    assert "Failed: 1 API error" == diff_branch()["verdict"]["text"]
    assert (1, "Failed: 1 input not checked") == (result.returncode, result.stdout.splitlines()[0])
    assert CAUSE in result.stdout


def test_a_tighter_pattern_of_a_request_is_not_checked(empty, run_without_cel):
    def write_api(pattern):
        parameter = {"name": "kind", "in": "query", "schema": {"type": "string", "pattern": pattern}}
        write(empty, "api.json", format_rest("loaves", parameters=[parameter]))

    write_api("^[a-z]+$")
    start_branch(empty)
    write_api("^[a-m]+$")

    result = run_without_cel("diff", "main...", "api.json", "--api-only")

    assert "Failed: 1 API error" == diff_branch("api.json")["verdict"]["text"]
    assert (1, "Failed: 1 input not checked") == (result.returncode, result.stdout.splitlines()[0])


def test_an_acknowledgement_from_another_machine_passes(empty, run_without_cel):
    change_field(empty, *RULE)
    entries = [{"fingerprint": change["fingerprint"], "reason": "Intended."} for change in diff_branch()["changes"]]
    write(empty, "ack.yml", json.dumps({"acknowledgements": entries}))

    assert 0 == run_without_cel("diff", "main...", "crds", "--api-only", "--ack", "ack.yml").returncode


def test_a_change_that_cannot_fail_passes_with_a_caveat(empty, run_without_cel):
    change_field(empty, *RULE, version="v1alpha1")

    result = run_without_cel("diff", "main...", "crds", "--api-only")

    assert 0 == result.returncode
    assert "not everything was checked" in result.stdout
    assert CAUSE in result.stdout


def test_a_change_that_needs_no_library_passes(empty, run_without_cel):
    save_oven(empty, PATTERN[0])
    start_branch(empty)
    save_oven(empty, PATTERN[0], "door")

    result = run_without_cel("diff", "main...", "crds", "--api-only")

    assert (0, "Passed: no API errors") == (result.returncode, result.stdout.splitlines()[0])


def test_check_fails_for_an_example_that_it_cannot_check(empty, run_without_cel):
    write(empty, "crds/oven.yaml", format_crd(RULE[1]))
    manifest = "apiVersion: bakery.example.org/v1\nkind: Oven\nmetadata: {name: a}\nspec: {heat: 900}\n"
    assert 0 == run_without_cel("init", "api", "crds", "--locales", "en").returncode
    write(empty, "api/oven.yaml", manifest)
    write(empty, "api/apiglot.yml", (empty / "api/apiglot.yml").read_text() + "examples: [oven.yaml]\n")

    result = run_without_cel("check", "--project", "api", "--only", "model", "--format", "json")

    errors = [finding for finding in json.loads(result.stdout)["findings"] if finding["severity"] == "error"]
    assert (1, ["cel-missing"]) == (result.returncode, [finding["check"] for finding in errors])
    assert CAUSE in json.dumps(errors)


def test_the_version_names_the_cause_and_keeps_its_output(run_without_cel):
    complete = subprocess.run(
        [sys.executable, "-m", "apiglot", "--version"], capture_output=True, text=True, check=True
    )

    result = run_without_cel("--version")

    assert (complete.stdout, "") == (result.stdout, complete.stderr)
    assert CAUSE in result.stderr


def list_cel_findings(result):
    return [each for each in json.loads(result.stdout)["findings"] if each["check"] == "cel-missing"]


def test_check_only_warns_of_an_imported_example(empty, run_without_cel):
    parameter = {"name": "kind", "in": "query", "schema": {"type": "string", "pattern": "^[a-z]+$"}, "example": "rye"}
    write(empty, "api.json", format_rest("loaves", parameters=[parameter]))
    assert 0 == run_without_cel("init", "api", "api.json", "--locales", "en").returncode

    result = run_without_cel("check", "--project", "api", "--only", "model", "--format", "json")

    assert (0, ["warning"]) == (result.returncode, [finding["severity"] for finding in list_cel_findings(result)])


def test_check_names_the_library_if_pages_are_stale(empty, apiglot, run_without_cel):
    write(
        empty,
        "crds/oven.yaml",
        format_crd(PATTERN[0]) + "              required: [glaze]\n          required: [spec]\n",
    )
    assert 0 == apiglot("init", "api", "crds", "--locales", "en").exit_code
    write(empty, "api/apiglot.yml", (empty / "api/apiglot.yml").read_text().replace("commit_pages: false", ""))
    write(empty, "api/.gitignore", "")
    assert 0 == apiglot("generate", "--project", "api").exit_code
    shutil.rmtree(empty / "api/.apiglot")  # Another machine has no cache.

    result = run_without_cel("check", "--project", "api", "--only", "pages", "--format", "json")

    (finding,) = list_cel_findings(result)
    assert "warning" == finding["severity"]
    assert f"pages may differ only because {CAUSE}" in json.dumps(finding)


@pytest.mark.parametrize(
    "command",
    [
        "history v1.0 v1.1 v1.2",
        "history 1.0.yaml 1.1.yaml 1.2.yaml",
        "diff 1.0.yaml --record 1.2",
        "diff 1.0.yaml --record 1.2 --ack ack.yml",
    ],
)
def test_an_undecided_verdict_is_not_recorded(empty, apiglot, run_without_cel, command):
    for version, fields in {"1.0": [RULE[0]], "1.1": [RULE[1]], "1.2": [RULE[1], "door"]}.items():
        write(empty, f"{version}.yaml", format_crd(*fields))
        save_oven(empty, *fields, tag=f"v{version}")
    assert 0 == apiglot("init", "api", "crds", "--locales", "en").exit_code
    changes = read_report("1.0.yaml", "1.2.yaml")["changes"]
    entries = [{"fingerprint": change["fingerprint"], "reason": "Intended."} for change in changes]
    write(empty, "ack.yml", json.dumps({"acknowledgements": entries}))

    result = run_without_cel("--project", "api", *command.split())

    assert 3 == result.returncode
    assert f"may be breaking, but {CAUSE}" in result.stderr
    assert not (empty / "api/model/changes.yaml").exists()


RECORD_IN_ANOTHER_PROJECT = """
from apiglot import Project
report = Project.load("api").diff("1.0.yaml", ack="ack.yml")
Project.load("api").record_release("1.1", report)
"""


def test_a_report_tells_any_project_that_it_lacked_the_library(empty, apiglot, tmp_path_factory):
    write(empty, "1.0.yaml", format_crd(RULE[0]))
    save_oven(empty, RULE[1])
    assert 0 == apiglot("init", "api", "crds", "--locales", "en").exit_code
    changes = read_report("1.0.yaml", "crds")["changes"]
    entries = [{"fingerprint": change["fingerprint"], "reason": "Intended."} for change in changes]
    write(empty, "ack.yml", json.dumps({"acknowledgements": entries}))

    environment = hide_libraries(tmp_path_factory.mktemp("hide"))
    command = [sys.executable, "-c", RECORD_IN_ANOTHER_PROJECT]
    result = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)

    assert f"may be breaking, but {CAUSE}" in result.stderr
    assert not (empty / "api/model/changes.yaml").exists()


def test_a_verdict_that_needs_no_rule_is_recorded(empty, apiglot, run_without_cel):
    write(empty, "1.0.yaml", format_crd(RULE[1], "door"))
    save_oven(empty, RULE[1], "tray")
    assert 0 == apiglot("init", "api", "crds", "--locales", "en").exit_code

    assert 0 == run_without_cel("--project", "api", "diff", "1.0.yaml", "--record", "1.1").returncode
    assert "level: error" in (empty / "api/model/changes.yaml").read_text()


def test_a_pattern_that_only_new_pythons_parse_has_no_known_length():
    assert (0, math.inf) == measure_pattern(r"^abc\z")
