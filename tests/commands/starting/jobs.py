"""Run the shell steps of a shipped workflow, as GitHub's runner would."""

import os
import re
import subprocess
from pathlib import Path
from typing import Any

import yaml
from apiglot.commands.starting.scaffold import NewProject, project_files

from tests.support.warm import build_search_path

ROOT = Path(__file__).parents[3]


def workflow(name: str) -> dict[str, Any]:
    return yaml.safe_load((ROOT / ".github" / "workflows" / name).read_text(encoding="utf-8"))


def run(script: str, folder: Path, **environment: str) -> subprocess.CompletedProcess[str]:
    """A step as the runner would run it."""
    path = f"{folder / 'bin'}:{build_search_path()}"
    return subprocess.run(
        ["bash", "-e", "-o", "pipefail", "-c", script],
        cwd=folder,
        env=os.environ | {"PATH": path, "RUNNER_TEMP": str(folder / "runner")} | environment,
        capture_output=True,
        text=True,
        check=False,
    )


PROJECT = "web site/api"
PACKAGE = "git+https://example.org/apiglot@1234"


def run_job(name, top, *, only=(), ack="", package=PACKAGE, **given):
    """Run the shell steps of a CI file for a pull request, with their own variables and directories.

    Returns the result of the first step that fails, or of the last one. `given` has further inputs, and the `event`.
    With `push`, they run for that event instead.
    """
    event = given.pop("event", {})
    push = given.pop("push", {})
    context = {
        "github.action_path": str(ROOT),
        "github.event_name == 'pull_request' && 'HEAD^1'": "" if push else "HEAD^1",
        "github.event_name": given.pop("event_name", "pull_request"),
        "inputs.base": "HEAD~",
        "inputs.project": PROJECT,
        "inputs.ack": ack,
    } | {f"inputs.{key}": value for key, value in given.items()}
    context |= {f"github.event.pull_request.{key}": value for key, value in event.items()}
    context |= {f"github.event.{key}": value for key, value in push.items()}
    outputs = top.parent / "outputs"
    variables = {"RUNNER_TEMP": str(top.parent), "GITHUB_STEP_SUMMARY": str(top.parent / "summary.md")}
    variables["GITHUB_OUTPUT"] = str(outputs)
    variables["PATH"] = f"{top.parent / 'bin'}:{build_search_path()}"
    if name == "scaffold":
        files = dict(project_files(NewProject(locales=("en",), below=f"{PROJECT}/", package=package)))
        document = yaml.safe_load(files[".github/workflows/apiglot.yml"])
        job, inputs = document["jobs"]["site"], {}
        variables |= document["env"] | {"APIGLOT_ACK": ack}
    elif name == "reusable":
        document = workflow("docs.yml")
        job, inputs = document["jobs"]["check"], document[True]["workflow_call"]["inputs"]
        context["inputs.package"] = package
    else:
        document = yaml.safe_load((ROOT / "action.yml").read_text())
        job, inputs = document["runs"], document["inputs"]
    context = {f"inputs.{key}": value.get("default") for key, value in inputs.items()} | context

    def expand(text):
        return re.sub(
            r"\${{ (.*?) }}", lambda match: next(filter(None, map(context.get, match[1].split(" || "))), ""), text
        )

    for each in job["steps"]:
        if "run" not in each or (only and each["name"] not in (*only, "Look for a project")):
            continue
        if name == "action" and each["name"] == "Install Apiglot":
            continue  # test_action_install.py runs it.
        if "steps.find.outputs.project == 'true'" in each.get("if", "") and "steps.find.outputs.project" not in context:
            continue
        outputs.write_text("")
        folder = (job.get("defaults", {}).get("run", {}) | each).get("working-directory", ".")
        own = {key: expand(value) for key, value in (job.get("env", {}) | each.get("env", {})).items()}
        if (result := run(each["run"], top / expand(folder), **variables | own)).returncode:
            break
        for key, _, value in (line.partition("=") for line in outputs.read_text().splitlines()):
            context[f"steps.{each['id']}.outputs.{key}"] = value
    return result
