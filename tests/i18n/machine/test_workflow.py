"""The steps of the translation workflow, replayed with real git. Only GitHub's pull requests are imitated."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from tests.i18n.ferry import (
    BERTH,
    CHILD_FARE,
    DECK,
    FARE,
    FIELDS,
    GERMAN,
    PETS,
    import_ferry,
    read_german,
    set_machine,
    teach_german,
)
from tests.i18n.projects import configure, edit_entry, po_file, run
from tests.support.forwarded_command import forwarding_apiglot
from tests.support.git_commands import git

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not shutil.which("jq"), reason="jq is not installed")]

WORKFLOW = Path(__file__).parents[3] / ".github/workflows/translate.yml"
JOB = yaml.safe_load(WORKFLOW.read_text(encoding="utf-8"))["jobs"]["draft"]
BRANCH = "apiglot/translations"
PROJECT = "web site"
DOGS = "Dogs are allowed on this crossing."


class Repository:
    """A remote, a developer's clone of `main`, and a runner that starts from a fresh clone each time."""

    def __init__(self, folder, project, server):
        self.folder, self.server = folder, server
        self.remote, self.clone = folder / "remote.git", folder / "developer"
        self.project = shutil.copytree(project, self.clone / PROJECT)
        set_machine(self.project, model="tiny")
        git(folder, "init", "-q", "--bare", "--initial-branch=main", str(self.remote))
        git(self.clone, "init", "-q", "--initial-branch=main")
        git(self.clone, "remote", "add", "origin", str(self.remote))
        self.push_main()
        self.pulls = [{"number": 1, "state": "OPEN", "isCrossRepository": True}]

        (folder / "bin").mkdir()
        fake_gh = Path(__file__).with_name("fake_gh.py")
        (folder / "bin/gh").write_text(f'#!/bin/sh\nexec "{sys.executable}" "{fake_gh}" "$@"\n')
        (folder / "bin/gh").chmod(0o755)

    def push_main(self):
        git(self.clone, "add", "-A")
        git(self.clone, "commit", "-qm", "Change the API")
        git(self.clone, "push", "-q", "origin", "HEAD:main")

    def merge_fields(self, fields):
        import_ferry(self.project, fields)
        self.push_main()

    def check_out_branch(self):
        shutil.rmtree(self.folder / "reviewer", ignore_errors=True)
        git(self.folder, "clone", "-q", "--branch", BRANCH, str(self.remote), "reviewer")
        return self.folder / "reviewer" / PROJECT

    def review(self, msgid, **changes):
        project = self.check_out_branch()
        edit_entry(project, "de", msgid, "common", **changes)
        git(project, "commit", "-qam", "Review")
        git(project, "push", "-q")

    def read_tip(self):
        return subprocess.check_output(["git", "-C", self.remote, "rev-parse", BRANCH], text=True).strip()

    def run_workflow(self, before_push=lambda: None):
        """Run the steps after the installation, and return the name of the one that failed, if any."""
        shutil.rmtree(self.folder / "runner", ignore_errors=True)
        git(self.folder, "clone", "-q", str(self.remote), "runner")
        (self.folder / "pulls.json").write_text(json.dumps(self.pulls))
        values = {
            "github.ref_name": "main",
            "inputs.branch": BRANCH,
            "inputs.base-url": self.server.url,
            "secrets.api-key": "sesame",
        }
        failed = None
        for step in JOB["steps"][3:]:
            if "if" in step and not _evaluate(step["if"], values):
                continue
            if step["name"] == "Open or update the pull request":
                before_push()
            if self._run_step(step, values):
                failed = step["name"]
                break
        self.pulls = json.loads((self.folder / "pulls.json").read_text())
        return failed

    def _run_step(self, step, values):
        output = self.folder / "output"
        output.write_text("")
        environment = {
            name: values.get(value.strip("${} "), "") if value.startswith("${{") else value
            for name, value in (JOB["env"] | step["env"]).items()
        }
        environment |= {
            "PATH": f"{self.folder / 'bin'}:{Path(sys.executable).parent}:{os.environ['PATH']}",
            "GITHUB_OUTPUT": str(output),
            "RUNNER_TEMP": str(self.folder),
            "PULLS": str(self.folder / "pulls.json"),
        }
        command = ["bash", "-e", "-o", "pipefail", "-c", step["run"]]
        project = self.folder / "runner" / PROJECT
        with forwarding_apiglot(self.folder / "bin"):
            done = subprocess.run(command, cwd=project, env=os.environ | environment, check=False)
        for line in output.read_text().splitlines():
            name, _, value = line.partition("=")
            values[f"steps.{step['id']}.outputs.{name}"] = value
        return done.returncode


def _evaluate(condition, values):
    comparisons = (re.fullmatch(r"(\S+) ([=!])= '(\w+)'", part).groups() for part in condition.split(" || "))
    return any((values.get(name) == value) == (sign == "=") for name, sign, value in comparisons)


@pytest.fixture
def repository(tmp_path, pristine_ferry, server):
    teach_german(server, {DOGS: "Hunde sind auf dieser Überfahrt erlaubt."})
    return Repository(tmp_path, pristine_ferry, server)


def test_only_the_default_branch_runs_and_only_one_step_has_the_key():
    condition = " ".join(JOB["if"].split())

    assert """contains(fromJSON('["push", "schedule", "workflow_dispatch"]'), github.event_name) &&""" in condition
    assert "github.ref == format('refs/heads/{0}', github.event.repository.default_branch)" in condition
    assert [step["id"] for step in JOB["steps"] if "secrets.api-key" in str(step)] == ["draft"]


def test_one_pull_request_follows_two_merges_and_keeps_a_reviewers_edits(repository):
    assert repository.run_workflow() is None
    assert read_german(repository.check_out_branch())[FARE].state == "draft"

    repository.review(BERTH, msgstr="Der Anleger, von dem die Fähre ablegt.")
    repository.review(PETS, msgstr="Tiere dürfen auf dieser Überfahrt mitfahren.", flags=())
    edit_entry(repository.project, "de", DECK, "common", msgstr="Das Autodeck dieser Überfahrt.")
    repository.merge_fields(FIELDS | {"childFare": CHILD_FARE, "pets": DOGS})
    during_the_run = {"msgstr": "Der Preis für Erwachsene auf dieser Überfahrt.", "flags": ()}
    assert repository.run_workflow(lambda: repository.review(FARE, **during_the_run)) is None

    branch = repository.check_out_branch()
    entries = read_german(branch)
    assert entries[BERTH].msgstr == "Der Anleger, von dem die Fähre ablegt."
    assert entries[DECK].msgstr == "Das Autodeck dieser Überfahrt."
    assert entries[FARE].msgstr == during_the_run["msgstr"]
    assert (entries[CHILD_FARE].msgstr, entries[DOGS].state) == (GERMAN[CHILD_FARE], "draft")
    assert read_german(branch, "archive")[PETS].msgstr == "Tiere dürfen auf dieser Überfahrt mitfahren."
    run(branch, "check", "--only", "catalogs")
    assert [pull["number"] for pull in repository.pulls if "| de |" in pull.get("body", "")] == [2]

    # The approval that came during the run reaches the pages with the next one.
    assert repository.run_workflow() is None
    run(repository.check_out_branch(), "check")

    tip, requests = repository.read_tip(), len(repository.server.requests)
    (repository.clone / "README").write_text("Nothing to translate.")
    repository.push_main()
    assert repository.run_workflow() is None
    assert (repository.read_tip(), len(repository.server.requests), len(repository.pulls)) == (tip, requests, 2)


def test_the_branch_starts_anew_after_its_pull_request_was_squashed(repository):
    repository.run_workflow()
    git(repository.clone, "pull", "-q", "--squash", "origin", BRANCH)
    repository.push_main()
    repository.pulls[-1] |= {"state": "MERGED", "headRefOid": repository.read_tip()}
    edit_entry(repository.project, "de", BERTH, "common", msgstr="Der Anleger der Fähre.")
    repository.merge_fields(FIELDS | {"childFare": CHILD_FARE})

    assert repository.run_workflow() is None

    entries = read_german(repository.check_out_branch())
    assert (entries[BERTH].msgstr, entries[CHILD_FARE].state) == ("Der Anleger der Fähre.", "draft")
    assert [pull["state"] for pull in repository.pulls[1:]] == ["MERGED", "OPEN"]


def test_finished_drafts_are_published_if_the_endpoint_fails_halfway(repository):
    repository.server.edit_batch = lambda items: [item for item in items if item["english"] != PETS]
    repository.server.respond = lambda _: (401, "The key was revoked.")

    assert repository.run_workflow() == "Report failures"

    entries = read_german(repository.check_out_branch())
    assert (entries[FARE].state, entries[PETS].state, len(repository.pulls)) == ("draft", "untranslated", 2)


def test_a_deleted_catalog_is_merged_but_another_conflict_leaves_the_branch_alone(repository):
    git(repository.clone, "push", "-q", "origin", f"HEAD:refs/heads/{BRANCH}")
    repository.review(BERTH, msgstr="Der Anleger der Fähre.")
    po_file(repository.project, "de", "common").unlink()
    repository.push_main()

    assert repository.run_workflow() is None

    branch = repository.check_out_branch()
    assert read_german(branch)[BERTH].msgstr == "Der Anleger der Fähre."
    for project, term in ((branch, "Anleger"), (repository.project, "Liegeplatz")):
        (project / "locales/de/glossary.csv").write_text(f"en,term\nberth,{term}\n")
        git(project, "commit", "-qam", "Choose a term")
        git(project, "push", "-q", "origin", "HEAD")
    tip = repository.read_tip()

    assert repository.run_workflow() == "Bring the branch up to date"
    assert repository.read_tip() == tip


def test_a_platforms_copies_and_a_filler_on_main_replace_nothing_on_the_branch(repository):
    repository.run_workflow()
    origin = read_german(repository.check_out_branch())[BERTH].notes
    repository.review(BERTH, msgstr="Der Anleger der Fähre.", flags=())
    for msgid in (BERTH, DECK):
        edit_entry(repository.project, "de", msgid, "common", msgstr=msgid)
    repository.review(FARE, msgstr="Der Preis für Erwachsene.")
    repository.merge_fields(FIELDS | {"fare": CHILD_FARE})
    sent = len(repository.server.requests)

    assert repository.run_workflow() is None

    branch = repository.check_out_branch()
    entries = read_german(branch)
    assert (entries[BERTH].msgstr, entries[BERTH].notes) == ("Der Anleger der Fähre.", origin)
    assert entries[BERTH].state == "translated"
    assert (entries[DECK].msgstr, entries[CHILD_FARE].msgstr) == (GERMAN[DECK], GERMAN[CHILD_FARE])
    assert [request["text"] for request in repository.server.requests[sent:]] == [CHILD_FARE]
    assert read_german(branch, "archive")[FARE].msgstr == "Der Preis für Erwachsene."
    run(branch, "check", "--only", "catalogs")


def test_the_branch_has_the_regenerated_outputs_also_after_main_changed_them(repository):
    settings = {"machine": {"model": "tiny"}, "publish_drafts": True}
    configure(repository.project, translations=settings, outputs=[{"format": "source", "folder": "../{locale}.yaml"}])
    run(repository.project, "import", "--update")
    repository.push_main()
    assert repository.run_workflow() is None
    assert GERMAN[FARE] in (repository.check_out_branch().parent / "de.yaml").read_text(encoding="utf-8")

    repository.review(BERTH, msgstr="")
    import_ferry(repository.project, FIELDS | {"fare": CHILD_FARE})
    run(repository.project, "generate")
    repository.push_main()
    assert repository.run_workflow() is None

    branch = repository.check_out_branch()
    document = branch.parent / "de.yaml"
    assert all(text in document.read_text(encoding="utf-8") for text in (GERMAN[CHILD_FARE], GERMAN[DECK], BERTH))
    run(branch, "check")

    document.write_text(document.read_text(encoding="utf-8").replace(GERMAN[DECK], "Das Autodeck."), encoding="utf-8")
    git(branch, "commit", "-qam", "Correct the document")
    git(branch, "push", "-q")
    import_ferry(repository.project, FIELDS | {"fare": CHILD_FARE, "pets": DOGS})
    run(repository.project, "generate")
    repository.push_main()
    tip = repository.read_tip()

    assert repository.run_workflow() == "Bring the branch up to date"
    assert repository.read_tip() == tip
