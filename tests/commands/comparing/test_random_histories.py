"""In random histories, the removal of a field that any tag has fails the diff."""

import json
import os
from collections import Counter
from dataclasses import dataclass
from random import Random

import pytest

from tests.commands.comparing.bakery import read_report
from tests.commands.comparing.farm import get
from tests.commands.comparing.ovens import format_crd
from tests.commands.comparing.pages.lamps import write
from tests.commands.comparing.tagged import History
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
ROUNDS = int(os.environ.get("APIGLOT_HISTORY_ROUNDS", "30"))
SEED = int(os.environ.get("APIGLOT_DIFF_SEED", "1"))
FULL_CLONE = ("--origin=origin",)
PARTIAL_CLONES = (("--single-branch",), ("--no-tags",), ("--depth=3", "--no-single-branch"), ("--filter=blob:none",))


def describe_crd(names):
    return {"api/oven.yaml": format_crd(*sorted(names))}


def describe_operations(names):
    return describe_rest({f"/{name}": get() for name in sorted(names)})


def describe_parameters(names):
    parameters = [{"name": name, "in": "query", "schema": {"type": "string"}} for name in sorted(names)]
    return describe_rest({"/crops": get(parameters=parameters)})


def describe_type(names):
    """Return a document in which a second type always has every name."""
    schemas = {
        type_: {"type": "object", "properties": {name: {"type": "string"} for name in sorted(fields)}}
        for type_, fields in (("Crop", names), ("Barn", [f"f{number}" for number in range(50)]))
    }
    paths = {f"/{type_}": get(schema={"$ref": f"#/components/schemas/{type_}"}) for type_ in schemas}
    return describe_rest(paths, components={"schemas": schemas})


def describe_rest(paths, **document):
    whole = {"openapi": "3.0.3", "info": {"title": "Farm", "version": "1"}, "paths": paths, **document}
    return {"api/farm.json": json.dumps(whole)}


@dataclass
class Branch:
    name: str
    fields: frozenset[str]
    head: int = 0


class RandomProject:
    """A history, and the fields that its tags have."""

    def __init__(self, random):
        self.describe = random.choice([describe_crd, describe_operations, describe_parameters, describe_type])
        self.history = History()
        self.main = Branch("main", frozenset({"a", "b", "c", "d", "e", "f"}))
        self.tagged = set()
        self.days_since_release = 0
        self._random = random
        self._branches = []
        self._minor = 0

        days_per_step = random.choice([2, 5, 5, 60])
        events = [self._add, self._release, self._branch_off, self._backport, self._hotfix, self._tag_other]
        steps = [self._release, self._branch_off, *random.choices(events, k=10), self._add, random.choice(events[2:])]
        for number, step in enumerate(steps):
            self._number, self._days_ago = number, (len(steps) - number) * days_per_step
            step()

    def _commit(self, branch, *tags, start=0, merge=0):
        files = self.describe(branch.fields)
        branch.head = self.history.add(self._days_ago, files, *tags, branch=branch.name, start=start, merge=merge)
        if tags:
            self.tagged |= branch.fields

    def _add(self):
        self.main.fields |= {f"f{self._number}"}
        self._commit(self.main)

    def _release(self):
        self._minor += 1
        self.days_since_release = self._days_ago
        self._commit(self.main, f"v1.{self._minor}.0")

    def _branch_off(self):
        self._minor += 1
        branch = Branch(f"release-1.{self._minor}", self.main.fields)
        self._branches.append(branch)
        tags = self._random.choice([[], [f"v1.{self._minor}.0-rc.1"], [f"v1.{self._minor}.0"]])
        self._commit(branch, *tags, start=self.main.head)

    def _backport(self):
        branch = self._random.choice(self._branches)
        branch.fields |= {self._random.choice(sorted(self.main.fields - branch.fields or branch.fields))}
        self._commit(branch, f"v0.{self._number}.1")

    def _hotfix(self):
        branch = self._random.choice(self._branches)
        branch.fields |= {f"f{self._number}"}
        self._commit(branch, f"v1.0.{self._number}")
        self.main.fields |= branch.fields
        self._commit(self.main, merge=branch.head)

    def _tag_other(self):
        series = self._random.choice(["cli/v9.{}.0", "chart-{}.0.0", "nightly-{}", "v0.0.{}-beta.1"])
        self._commit(self._random.choice([self.main, *self._branches]), series.format(self._number))


def test_removal_fails_if_any_tag_has_the_field_and_passes_if_the_tags_prove_otherwise(tmp_path, monkeypatch):
    outcomes = Counter()
    for number in range(ROUNDS):
        random = Random(f"{SEED} {number}")
        project = RandomProject(random)
        options = random.choice(PARTIAL_CLONES) if number % 3 == 2 else FULL_CLONE
        origin, clone = tmp_path / f"origin-{number}", tmp_path / f"clone-{number}"
        git(tmp_path, "init", "-q", "-b", "main", str(origin))
        git(origin, "config", "uploadpack.allowFilter", "true")
        project.history.write(origin)
        git(tmp_path, "clone", "-q", *options, origin.as_uri(), str(clone))
        monkeypatch.chdir(clone)

        # Each removal is judged by itself, so one run can try all the fields that were added.
        removed = {name for name in project.main.fields if name[1:]}
        for path, text in project.describe(project.main.fields - removed).items():
            write(clone, path, text)
        report = read_report("HEAD", "api", "--api-only")

        levels = {
            change["label"].replace("/", " ").replace(".", " ").split()[-1]: change for change in report["changes"]
        }
        is_provable = options == FULL_CLONE and project.days_since_release <= 70
        for name in sorted(removed):
            level, context = levels[name]["level"], (number, name, report["advice"])
            if name in project.tagged:
                assert ("error", False) == (level, report["verdict"]["passed"]), context
                outcomes["released"] += 1
            elif is_provable:
                assert "info" == level, context
                outcomes["unreleased"] += 1
        outcomes["released by another tag"] += any("because it is in" in each for each in report["advice"])

    assert min(outcomes[key] for key in ("released", "unreleased", "released by another tag")) >= ROUNDS // 6, outcomes
