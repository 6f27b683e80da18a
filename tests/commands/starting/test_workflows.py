"""The workflows and hooks that ship: least permissions, pinned actions, and steps that run as they stand."""

import json
import os
import re
import shlex
import shutil
import subprocess
import tomllib
from pathlib import Path

import pytest
import yaml
from apiglot.changes.reports.content import Report
from apiglot.changes.reports.markdown import MARKER, render_markdown
from apiglot.commands.starting.scaffold import NewProject, project_files

from tests.commands.comparing.ovens import format_crd, save_oven
from tests.commands.poedit import save_as_poedit_does
from tests.commands.projects import edited
from tests.commands.starting.jobs import PACKAGE, PROJECT, ROOT, run, run_job, workflow
from tests.guest.hosts import write_files
from tests.support.command_line import run_apiglot
from tests.support.forwarded_command import forwarding_apiglot
from tests.support.git_commands import git
from tests.support.guide_runner import read_blocks

WORKFLOWS = [ROOT / f".github/workflows/{name}.yml" for name in ("ci", "docs", "newest", "release", "translate")]
"""Those that ship. The owner of a site may add others."""
WRITING_JOBS = {
    ("ci.yml", "docs"): {"contents": "read", "pull-requests": "write"},
    ("translate.yml", "draft"): {"contents": "write", "pull-requests": "write"},
    ("release.yml", "package"): {"id-token": "write"},
    ("release.yml", "manual"): {"pages": "write", "id-token": "write"},
}


def step(job: str, name: str) -> str:
    steps = workflow("docs.yml")["jobs"][job]["steps"]
    return next(each["run"] for each in steps if each.get("name") == name)


@pytest.mark.maintainer
def test_every_workflow_is_listed():
    assert WORKFLOWS == sorted(ROOT.glob(".github/workflows/*"))


@pytest.mark.parametrize("path", WORKFLOWS, ids=lambda path: path.name)
def test_a_workflow_has_no_permission_that_a_job_does_not_ask_for(path: Path):
    document = yaml.safe_load(path.read_text(encoding="utf-8"))

    inheriting = [name for name, job in document["jobs"].items() if "permissions" not in job]

    # A called workflow that requests more than its caller grants does not start, so the comment job requests nothing.
    if path.name == "docs.yml":
        assert (None, ["comment"]) == (document.get("permissions"), inheriting)
    else:
        assert {} == document["permissions"]
    for name, job in document["jobs"].items():
        assert job.get("permissions") in (None, {}, WRITING_JOBS.get((path.name, name), {"contents": "read"})), name


def test_a_job_that_can_publish_a_release_runs_no_code_of_the_repository():
    jobs = workflow("release.yml")["jobs"]

    assert ("build", ["build", "package"]) == (jobs["package"]["needs"], jobs["manual"]["needs"])
    for each in jobs["package"]["steps"] + jobs["manual"]["steps"]:
        assert "checkout" not in each["uses"]


def test_the_manual_can_be_published_by_a_rerun_of_the_release():
    """deploy-pages fails if the artifact has expired, or if two attempts have uploaded one of that name."""
    jobs = workflow("release.yml")["jobs"]
    (upload,) = (each for each in jobs["build"]["steps"] if "upload-pages-artifact" in each.get("uses", ""))
    (deploy,) = jobs["manual"]["steps"]
    days_to_rerun = 30

    assert upload["with"]["retention-days"] >= days_to_rerun
    assert "github.run_attempt" in upload["with"]["name"]
    assert upload["with"]["name"] == jobs["build"]["outputs"]["manual"]
    assert "${{ needs.build.outputs.manual }}" == deploy["with"]["artifact_name"]


@pytest.mark.parametrize("path", [*WORKFLOWS, ROOT / "action.yml"], ids=lambda path: path.name)
def test_each_action_is_pinned_to_a_commit(path: Path):
    for used in re.findall(r"uses: (?!\./)(\S+)", path.read_text(encoding="utf-8")):
        assert re.fullmatch(r"[\w/-]+@[0-9a-f]{40}", used), used


@pytest.mark.parametrize("path", WORKFLOWS, ids=lambda path: path.name)
def test_no_script_holds_an_expression_that_a_stranger_could_fill(path: Path):
    document = yaml.safe_load(path.read_text(encoding="utf-8"))

    for job in document["jobs"].values():
        for each in job.get("steps", ()):
            assert "${{" not in each.get("run", "")


@pytest.mark.slow
def test_actionlint_accepts_our_workflows_and_those_of_init_and_the_guides(tmp_path: Path):
    programs = f"{os.environ['PATH']}{os.pathsep}{ROOT / 'build/actionlint/bin'}"
    if not (actionlint := shutil.which("actionlint", path=programs)):
        pytest.skip("actionlint is not installed")
    projects = (
        NewProject(locales=("en",), has_rest_source=True),
        NewProject(locales=("en",), below="web/api/", site=False, package=PACKAGE),
    )
    generated = [dict(project_files(new))[".github/workflows/apiglot.yml"] for new in projects]
    shown = [block for page in sorted(ROOT.glob("docs/*/guides/*.md")) for block in read_blocks(page)]
    copied = [block.text for block in shown if block.title.startswith(".github/workflows/")]
    # With local paths, actionlint also compares the inputs with those of the action and of the reusable workflows.
    local = [re.sub(r"uses: (?!actions/)[\w-]+/[\w.-]+/?(\S*)@\S+", r"uses: ./\1", text) for text in copied]
    shutil.copy(ROOT / "action.yml", tmp_path)
    folder = tmp_path / ".github/workflows"
    write_files(folder, {path.name: path.read_text(encoding="utf-8") for path in WORKFLOWS})
    for number, text in enumerate({*generated, *copied, *local}):
        (folder / f"{number}.yml").write_text(text, encoding="utf-8")
    git(tmp_path, "init", "-q")

    done = run(shlex.quote(actionlint), tmp_path, PATH=programs)

    assert copied
    assert (0, "") == (done.returncode, done.stdout + done.stderr)


@pytest.mark.slow
def test_the_container_file_builds_or_is_sound(tmp_path: Path):
    if shutil.which("docker") and not subprocess.run(["docker", "info"], capture_output=True, check=False).returncode:
        built = ["docker", "build", "--file", "Containerfile", "--iidfile", tmp_path / "image", "."]
        subprocess.run(built, cwd=ROOT, check=True)
        words = ["docker", "run", "--rm", (tmp_path / "image").read_text(), "--version"]
        assert subprocess.run(words, capture_output=True, text=True, check=True).stdout.startswith("apiglot ")
    elif shutil.which("hadolint"):
        assert (
            ""
            == subprocess.run(["hadolint", ROOT / "Containerfile"], capture_output=True, text=True, check=False).stdout
        )
    else:
        pytest.skip("neither a Docker engine nor hadolint is here")


CI_FILES = ("scaffold", "reusable", "action")


@pytest.fixture
def checkout(committed_project, tmp_path):
    """A runner's checkout with a project in a subdirectory. It has no remote, so any push would fail."""
    top = tmp_path / "checkout"
    shutil.copytree(committed_project, top / PROJECT, ignore=shutil.ignore_patterns(".git"))
    git(top, "init", "-q")
    git(top, "add", "-A")
    git(top, "commit", "-qm", "Start")
    with forwarding_apiglot(tmp_path / "bin"):
        (tmp_path / "bin/pip").write_text(f'#!/bin/sh\necho "$@" > "{tmp_path}/pip-arguments"\n')
        (tmp_path / "bin/pip").chmod(0o755)
        yield top


@pytest.mark.slow
@pytest.mark.parametrize("name", CI_FILES)
def test_a_commit_of_one_po_file_is_checked_and_reaches_the_site(checkout, tmp_path, name):
    save_as_poedit_does(checkout / PROJECT / "locales/uk/LC_MESSAGES/light.po")
    git(checkout, "commit", "-qam", "Translate")

    result = run_job(name, checkout)

    assert 0 == result.returncode, result.stdout + result.stderr
    if name != "action":
        assert f"install {PACKAGE}\n" == (tmp_path / "pip-arguments").read_text()
    assert "Колір скла" in next(tmp_path.rglob("site/uk/reference/light/lantern-v1/index.html")).read_text("utf-8")
    assert "Колір" in (tmp_path / "apiglot-diff.html").read_text("utf-8")


def load_job(name):
    if name == "scaffold":
        files = dict(project_files(NewProject(locales=("en",), has_rest_source=True)))
        return yaml.safe_load(files[".github/workflows/apiglot.yml"])["jobs"]["site"]
    if name == "reusable":
        return workflow("docs.yml")["jobs"]["check"]
    return yaml.safe_load((ROOT / "action.yml").read_text())["runs"]


@pytest.mark.parametrize("name", CI_FILES)
def test_a_failed_check_does_not_skip_the_reports(name):
    conditions = {each.get("name"): each.get("if", "") for each in load_job(name)["steps"]}

    for title in ("Report API changes", "Upload the page diff"):
        assert "!cancelled()" in conditions[title]


@pytest.mark.parametrize("name", CI_FILES)
def test_the_diff_is_computed_once(name):
    assert 1 == sum(each.get("run", "").count("apiglot diff ") for each in load_job(name)["steps"])


@pytest.mark.slow
@pytest.mark.parametrize("name", ["reusable", "action"])
@pytest.mark.parametrize("way", ["plugin", "sources"])
@pytest.mark.ci_each_value
def test_a_repository_without_a_project_gets_the_diff(checkout, tmp_path, root, name, way):
    folder = checkout / "operator"
    (folder / "my crds").mkdir(parents=True)
    crd = Path(shutil.copy(root / "tests/guest/lights.yaml", folder / "my crds"))
    shutil.copy(root / "tests/specs/greenhouse.yaml", folder)
    if way == "plugin":
        (folder / "mkdocs.yml").write_text("site_name: A\nplugins: [apiglot: {sources: [my crds]}]\n")
    for _ in range(2):
        git(checkout, "add", "-A")
        git(checkout, "commit", "-qm", "Change")
        crd.write_text(crd.read_text().replace("offset:", "delay:"))
    given = {"project": "operator", "base": "", "source": "greenhouse.yaml\nmy crds\n" * (way == "sources")}

    failed, passed = (run_job(name, checkout, **given | {"fail-on": level}) for level in ("error", "none"))

    assert (1, 0) == (failed.returncode, passed.returncode), failed.stderr + passed.stderr
    assert "::error title=field-removed,file=operator/my crds/lights.yaml,line=" in failed.stdout
    assert "reference/lights/sunset-timer-v1/" in (tmp_path / "apiglot-diff.html").read_text("utf-8")


@pytest.fixture
def pull_request(tmp_path):
    """A checkout of main, and the event of a pull request that removes a field in the first of its two commits."""
    top = tmp_path / "checkout"
    top.mkdir()
    git(top, "init", "-q", "-b", "main")
    save_oven(top, "door", "heat", version="v1beta1")
    event = {"base.sha": git(top, "rev-parse", "HEAD").strip(), "base.ref": "main"}
    git(top, "switch", "-qc", "topic")
    save_oven(top, "heat", version="v1beta1")
    git(top, "commit", "-qm", "Edit the changelog", "--allow-empty")
    event["head.sha"] = git(top, "rev-parse", "HEAD").strip()
    git(top, "switch", "-q", "main")
    (top / "crds/mixer.yaml").write_text(format_crd("speed", kind="Mixer", version="v1beta1"))
    git(top, "add", "-A")
    git(top, "commit", "-qm", "Add a kind")
    git(top, "update-ref", "refs/remotes/origin/main", "main")
    return top, event


@pytest.mark.slow
@pytest.mark.parametrize("checked_out", ["merge", "head", "base"])
def test_the_action_compares_the_whole_pull_request(pull_request, checked_out):
    top, event = pull_request
    git(top, "switch", "-q", "--detach", "topic" if checked_out == "head" else "main")
    if checked_out == "merge":
        git(top, "merge", "-q", "--no-edit", "topic")
    given = {"project": ".", "base": "", "source": "crds", "stability": "stable"}

    result = run_job("action", top, only=["Report API changes"], event=event, **given)

    assert (1, "Failed: 1 API error") == (result.returncode, result.stdout.partition("\n")[0]), result.stderr
    assert "Mixer" not in result.stdout
    assert "`ack: acknowledgements.yml`" in (top.parent / "summary.md").read_text()


@pytest.mark.slow
@pytest.mark.parametrize("has_base_moved", [False, True])
def test_the_action_does_not_blame_a_fork_that_is_behind(pull_request, tmp_path, has_base_moved):
    top, _ = pull_request
    fork = tmp_path / "fork"
    git(top, "clone", "-q", ".", str(fork))
    git(top, "merge", "-q", "--no-edit", "topic")  # The base accepts a breaking change.
    git(fork, "fetch", "-q", str(top), "main:note")
    git(fork, "switch", "-q", "note")
    git(fork, "commit", "-qm", "Add a note", "--allow-empty")
    if has_base_moved:
        git(top, "commit", "-qm", "Move on", "--allow-empty")
    event = {"base.sha": git(top, "rev-parse", "HEAD").strip(), "head.sha": git(fork, "rev-parse", "HEAD").strip()}
    event |= {"base.ref": "main", "base.repo.clone_url": str(top)}
    given = {"project": ".", "base": "", "source": "crds", "stability": "stable"}

    result = run_job("action", fork, only=["Report API changes"], event=event, **given)

    assert (0, False) == (result.returncode, "door" in result.stdout), result.stdout + result.stderr


@pytest.mark.slow
@pytest.mark.parametrize(("base", "exit_code"), [("", 1), ("HEAD", 0)], ids=["by default", "opted out"])
def test_the_action_compares_a_project_with_the_base(pull_request, base, exit_code):
    top, event = pull_request
    (top / "apiglot.yml").write_text("locales: [en]\nsources: {crds: crds}\n")
    run_apiglot("--project", top, "sync")
    git(top, "add", "-A")
    git(top, "commit", "-qm", "Add a project")
    git(top, "merge", "-q", "--no-edit", "topic")
    run_apiglot("--project", top, "sync")
    git(top, "commit", "-qa", "--amend", "--no-edit")
    given = {"project": ".", "base": base, "stability": "stable"}

    result = run_job("action", top, only=["Report API changes"], event=event, **given)

    assert (exit_code, bool(exit_code)) == (result.returncode, "door was removed" in result.stdout), result.stderr
    if base:
        return

    shallow = top.parent / "shallow"
    git(top.parent, "clone", "-q", "--depth", "1", top.as_uri(), shallow.name)
    result = run_job("action", shallow, only=["Report API changes"], event=event, **given)
    assert (3, True) == (result.returncode, "`fetch-depth: 0`" in result.stderr), result.stderr

    git(shallow, "fetch", "-q", "--unshallow")
    report = run_apiglot("diff", "HEAD^1", "--format", "json", cwd=shallow, exit_code=None).stdout
    (change,) = json.loads(report)["changes"]
    entry = f"{{fingerprint: '{change['fingerprint']}', reason: Unused.}}"
    (shallow / "ack.yml").write_text(f"acknowledgements: [{entry}]\n")
    result = run_job("action", shallow, only=["Report API changes"], event=event, ack="ack.yml", **given)
    assert 0 == result.returncode, result.stdout + result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("name", ["reusable", "action"])
def test_the_inputs_for_rendering_and_the_release_reach_the_diff(pull_request, name):
    top, event = pull_request
    git(top, "merge", "-q", "--no-edit", "topic")
    (top.parent / "release.yaml").write_text(format_crd("heat", version="v1beta1"))
    given = {"project": ".", "base": "", "source": "all.yaml", "render": "cat crds/oven.yaml > 'all.yaml'"}
    given |= {"stability": "stable", "released": "../release.yaml"}

    result = run_job(name, top, only=["Report API changes"], event=event, **given)

    assert result.stdout.startswith("Passed: 1 breaking change below error level (1 unreleased)\n"), result.stderr
    assert "No stable version" not in result.stdout


@pytest.mark.slow
def test_the_action_does_not_render_a_pull_request_beside_secrets(pull_request):
    top, event = pull_request
    given = {"project": ".", "base": "HEAD^1", "source": "crds", "render": "true", "event_name": "pull_request_target"}

    result = run_job("action", top, only=["Report API changes"], event=event, **given)

    assert (1, True) == (result.returncode, "Use the pull_request event" in result.stdout)


def test_the_required_check_runs_in_a_merge_queue_and_not_for_a_push():
    document = yaml.safe_load(dict(project_files(NewProject(locales=("en",))))[".github/workflows/apiglot.yml"])

    assert "merge_group" in document[True]
    assert "merge_group.base_sha" in document["jobs"]["site"]["env"]["BASE"]
    assert "${{ github.event_name == 'push' && 'site (push)' || 'site' }}" == document["jobs"]["site"]["name"]


@pytest.mark.slow
@pytest.mark.parametrize("name", CI_FILES)
def test_a_breaking_change_fails_until_it_is_acknowledged(checkout, tmp_path, name):
    model = next(checkout.rglob("lantern-v1.yaml"))
    model.write_text(model.read_text().replace("plural: lanterns", "plural: lamps"))
    entry = "{rule: plural-changed, path: light.example.org/v1 Lantern, reason: Planned.}"
    (checkout / PROJECT / "known changes.yml").write_text(f"acknowledgements: [{entry}]")
    git(checkout, "commit", "-qam", "Rename")

    failed, passed = (
        run_job(name, checkout, only=["Report API changes"], ack=ack) for ack in ("", "known changes.yml")
    )

    assert (1, 0) == (failed.returncode, passed.returncode)
    assert f"::error title=plural-changed,file={PROJECT}/model/" in failed.stdout
    assert "Planned." in (tmp_path / ("apiglot/comment.md" if name == "reusable" else "summary.md")).read_text()


@pytest.mark.slow
def test_stale_files_fail_the_check_unless_they_are_regenerated(checkout):
    edited(checkout / PROJECT)

    assert run_job("reusable", checkout, only=["Check"]).stdout.startswith("::error ")
    assert "::warning::Translators" in run_job("reusable", checkout, only=["Regenerate catalogs and pages"]).stdout
    assert 0 == run_job("reusable", checkout, only=["Check"]).returncode


def test_without_a_source_the_workflow_says_what_to_fill_in(checkout, tmp_path):
    assert "APIGLOT_PACKAGE: Set it in" in run_job("scaffold", checkout, package="").stderr
    assert not (tmp_path / "pip-arguments").exists()


def test_the_container_context_has_everything_that_the_wheel_needs():
    settings = tomllib.loads((ROOT / "pyproject.toml").read_text())
    wheel = settings["tool"]["hatch"]["build"]["targets"]["wheel"]
    hook = settings["tool"]["hatch"]["metadata"]["hooks"]["custom"]["path"]
    needed = [*wheel["sources"], hook, "README.md", "pyproject.toml"]
    included = [line[1:] for line in (ROOT / ".dockerignore").read_text().split() if line.startswith("!")]

    assert [] == [path for path in needed if not any(map(Path(path).is_relative_to, included))]


@pytest.mark.slow
def test_a_changed_source_fails_the_workflow_until_the_hooks_import_it(checkout, tmp_path, root):
    shutil.copy(root / "tests/specs/greenhouse.yaml", checkout / "crd.yaml")
    with (checkout / PROJECT / "apiglot.yml").open("a", encoding="utf-8") as settings:
        settings.write("sources: {garden: ../../crd.yaml, lanterns: lanterns.json}\n")
    files = dict(project_files(NewProject(locales=("en",), below=f"{PROJECT}/")))
    hooks = "\n".join(each["entry"] for each in yaml.safe_load(files[".pre-commit-config.yaml"])["repos"][0]["hooks"])

    assert 1 == run_job("scaffold", checkout, only=["Regenerate catalogs and pages", "Check"]).returncode
    result = run(hooks, checkout, PATH=f"{tmp_path / 'bin'}:{os.environ['PATH']}")
    assert 0 == result.returncode, result.stdout + result.stderr


def test_a_missing_permission_to_comment_is_only_a_warning(tmp_path):
    result = run("gh() { return 1; }\n" + step("comment", "Create or update the comment"), tmp_path)

    assert 0 == result.returncode
    assert "pull-requests: write" in result.stdout


GH = """#!/bin/sh
echo "$@" >> "$CALLS"
case "$*" in
  *--paginate*) printf '%s' "$STANDING" ;;
esac
"""


@pytest.mark.parametrize(("standing", "method", "place"), [("", "POST", "issues/7/"), ("42\n", "PATCH", "comments/42")])
def test_a_comment_is_written_once_and_then_updated(tmp_path: Path, standing: str, method: str, place: str):
    gh = tmp_path / "bin" / "gh"
    gh.parent.mkdir()
    gh.write_text(GH)
    gh.chmod(0o755)
    calls = tmp_path / "calls"

    done = run(
        step("comment", "Create or update the comment"),
        tmp_path,
        CALLS=str(calls),
        STANDING=standing,
        NUMBER="7",
        REPOSITORY="o/r",
    )

    assert 0 == done.returncode, done.stderr
    last = calls.read_text().splitlines()[-1]
    assert f"--method {method}" in last
    assert place in last


@pytest.mark.parametrize(("standing", "methods"), [("", []), ("42", ["PATCH"])])
def test_a_report_without_changes_updates_a_comment_but_creates_none(tmp_path, standing, methods):
    (tmp_path / "comment").mkdir()
    (tmp_path / "comment/comment.md").write_text(render_markdown(Report(base="main", revision="model")))
    gh = f'gh() {{ case "$*" in *--paginate*) echo {standing} ;; *) echo "$4" ;; esac; }}\n'

    assert methods == run(gh + step("comment", "Create or update the comment"), tmp_path).stdout.split()


def test_a_diff_that_could_not_run_replaces_the_comment(tmp_path):
    run("gh() { :; }\n" + step("comment", "Create or update the comment"), tmp_path, SUFFIX="")

    assert (tmp_path / "body.md").read_text().startswith(f"{MARKER}\n### Failed: the diff could not run\n")


@pytest.mark.parametrize(
    ("result", "verdict", "heading"),
    [
        ("success", "Passed: no errors", "Passed: no errors"),
        ("failure", "Passed: no errors", "Failed: another step of the check job"),
        ("cancelled", "Passed: no errors", "Failed: another step of the check job"),
        ("failure", "Failed: 1 API error", "Failed: 1 API error"),
    ],
)
def test_the_heading_of_the_comment_agrees_with_the_check_job(tmp_path, result, verdict, heading):
    write_files(tmp_path, {"comment/comment.md": f"{MARKER}\n### {verdict}\n\nThe report.\n"})

    run("gh() { :; }\n" + step("comment", "Create or update the comment"), tmp_path, SUFFIX="", RESULT=result)

    body = (tmp_path / "body.md").read_text()
    assert "${{ needs.check.result }}" == workflow("docs.yml")["jobs"]["comment"]["env"]["RESULT"]
    assert body.startswith(f"{MARKER}\n### {heading}\n")
    assert body.endswith(f"{verdict.partition(':')[2]}\n\nThe report.\n")
    assert ("Passed" in body) == (result == "success")


def test_each_call_has_a_comment_of_its_own(tmp_path):
    (tmp_path / "comment").mkdir()
    (tmp_path / "comment/comment.md").write_text("<!-- apiglot diff -->\n### Passed\n")

    run("gh() { :; }\n" + step("comment", "Create or update the comment"), tmp_path, SUFFIX="-billing")

    assert "<!-- apiglot diff-billing -->\n### Passed\n" == (tmp_path / "body.md").read_text()


def test_the_hooks_name_commands_that_there_are():
    from apiglot.cli import main  # noqa: PLC0415

    for hook in yaml.safe_load((ROOT / ".pre-commit-hooks.yaml").read_text(encoding="utf-8")):
        assert hook["entry"].split()[1] in main.commands


@pytest.mark.slow
def test_the_reusable_workflow_installs_each_line_of_package_as_one_requirement(checkout, tmp_path):
    (tmp_path / "bin/pip").write_text(f'#!/bin/sh\nprintf "%s\\n" "$@" > "{tmp_path}/pip-arguments"\n')
    requirements = [f"apiglot @ {PACKAGE}", "mkdocs-macros-plugin>=1; python_version > '3'", "$(false) *"]

    result = run_job("reusable", checkout, only=["Install Apiglot"], package="\n\n".join(requirements) + "\n")

    assert 0 == result.returncode, result.stderr
    assert ["install", *requirements] == (tmp_path / "pip-arguments").read_text().splitlines()


@pytest.mark.slow
@pytest.mark.parametrize("fork", ["mkdocs-materialx", "MkDocs_MaterialX==10.2.2", "./mkdocs_materialx-10.2.2.whl"])
def test_the_reusable_workflow_leaves_materialx_as_the_only_theme(checkout, tmp_path, fork):
    (tmp_path / "bin/pip").write_text(f'#!/bin/sh\necho "$*" >> "{tmp_path}/pip-calls"\n')

    result = run_job("reusable", checkout, only=["Install Apiglot"], package=f"{fork}\napiglot\n")

    assert 0 == result.returncode, result.stderr
    assert (tmp_path / "pip-calls").read_text().splitlines() == [
        f"install {fork} apiglot",
        "uninstall --yes mkdocs-material",
        f"install --force-reinstall --no-deps {fork}",
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("before", "forced", "exit_code", "warns"),
    [("1" * 40, "true", 0, True), ("1" * 40, "false", 3, False), ("main", "true", 1, False)],
)
def test_only_a_forced_push_that_lost_its_base_skips_the_comparison(pull_request, before, forced, exit_code, warns):
    top, _ = pull_request
    git(top, "switch", "-q", "topic")
    given = {"project": ".", "source": "crds", "stability": "stable"}

    result = run_job("reusable", top, only=["Report API changes"], push={"before": before, "forced": forced}, **given)

    assert (result.returncode, "the API was not compared" in result.stdout) == (exit_code, warns)


def test_a_push_needs_no_report_after_a_skipped_comparison():
    jobs = workflow("docs.yml")["jobs"]
    uploads = [each for each in jobs["check"]["steps"] if "upload-artifact" in each.get("uses", "")]

    assert {upload["with"]["if-no-files-found"] for upload in uploads} == {"ignore"}
    assert "github.event_name == 'pull_request'" in jobs["comment"]["if"]


def test_the_reusable_workflow_downloads_lfs_files_only_on_request():
    document = workflow("docs.yml")

    assert document[True]["workflow_call"]["inputs"]["lfs"]["default"] is False
    assert document["jobs"]["check"]["steps"][0]["with"]["lfs"] == "${{ inputs.lfs }}"
