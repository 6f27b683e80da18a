"""Content that git lacks hides no change, and the advice for fetching it works."""

import hashlib
import json
import re
import shlex

import pytest

from tests.commands.comparing.bakery import (
    FIELDS,
    add_submodule,
    diff,
    list_notices,
    list_rules,
    read_report,
    write_crd,
)
from tests.commands.comparing.pages.lamps import commit, regenerate, substitute, write
from tests.rest.pages import describe_api, json_body
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
OVEN = "crds/oven.yaml"


def commit_to_lfs(top, name, *, is_pulled=True):
    """Commit the pointer that Git LFS would store for a file."""
    content = (top / name).read_bytes()
    digest = hashlib.sha256(content).hexdigest()
    write(top, name, f"version https://git-lfs.github.com/spec/v1\noid sha256:{digest}\nsize {len(content)}\n")
    commit(top)
    if is_pulled:
        (top / name).write_bytes(content)


def list_unchecked(*words):
    report = read_report(*words)
    names = [what for reason, what in list_notices(report) if reason == "not-checked"]
    assert report["verdict"]["passed"] == (not names)
    return names


def follow_advice(folder, text):
    git(folder, *shlex.split(re.search(r"`git (fetch [^`]+)`", text)[1]))


@pytest.mark.parametrize(("way", "sources"), [("folder", ["crds"]), ("folder", [OVEN]), ("plugin", [])])
def test_a_source_in_lfs_passes_only_while_it_is_unchanged(bakery, way, sources):
    top = bakery(way)
    commit_to_lfs(top, OVEN)
    report = read_report("main", *sources)
    assert ([], []) == (report["notices"], report["changes"])

    write_crd(top, OVEN, *FIELDS[:-1])

    assert list_unchecked("main", *sources) == [OVEN]
    assert "git lfs pull" not in diff("main", *sources).stdout


@pytest.mark.parametrize("source", ["crds", "crds/stove.yaml"])
def test_a_renamed_source_in_lfs_passes_only_while_it_is_unchanged(bakery, source):
    top = bakery("folder")
    commit_to_lfs(top, OVEN)
    (top / OVEN).rename(top / "crds/stove.yaml")
    assert list_unchecked("main", source) == []

    write_crd(top, "crds/stove.yaml", *FIELDS[:-1])

    assert list_unchecked("main", source) == [OVEN]


def test_two_pointers_pass_only_if_they_are_equal(bakery):
    top = bakery("folder")
    commit_to_lfs(top, OVEN, is_pulled=False)
    assert list_unchecked("main", "crds") == []

    write_crd(top, OVEN, *FIELDS[:-1])
    commit_to_lfs(top, OVEN, is_pulled=False)

    assert list_unchecked("main^", "crds") == list_unchecked("main^..main", "crds") == [OVEN]
    assert "git worktree add" in diff("main^..main", OVEN).stderr


@pytest.mark.parametrize("content", ["", " \r\n", "# Generated.\n---\n", "null\n", "{}"])
def test_an_emptied_source_in_lfs_is_not_checked(bakery, content):
    top = bakery("folder")
    commit_to_lfs(top, OVEN)
    write(top, OVEN, content)

    assert list_unchecked("main", "crds") == [OVEN]


def test_only_the_edited_one_of_several_referenced_files_in_lfs_is_not_checked(empty):
    parts = [f"{name}/type.yaml" for name in ("bun", "loaf", "roll")]
    paths = {f"/{part}": {"get": {"responses": {"200": json_body({"$ref": part})}}} for part in parts}
    write(empty, "spec/api.json", json.dumps(describe_api(paths)))
    for part in parts:
        write(empty, f"spec/{part}", f"description: {part}")
        commit_to_lfs(empty, f"spec/{part}", is_pulled=False)
    for part in parts:
        write(empty, f"spec/{part}", f"description: {part}")
    assert list_unchecked("main", "spec/api.json") == []

    write(empty, "spec/loaf/type.yaml", "type: integer")

    assert list_unchecked("main", "spec/api.json") == ["spec/loaf/type.yaml"]


def test_other_data_in_lfs_may_change(bakery):
    top = bakery("folder")
    write(top, "crds/prices.json", '{"bread": 1}')
    commit_to_lfs(top, "crds/prices.json")
    write(top, "crds/prices.json", '{"bread": 2}')

    assert list_unchecked("main", "crds") == []


@pytest.mark.parametrize("source", ["spec", "spec/api.json"])
@pytest.mark.parametrize("stored", ["spec/api.json", "spec/loaf.yaml"])
@pytest.mark.ci_each_value
def test_lfs_hides_no_change_of_a_referenced_file(empty, stored, source):
    paths = {"/loaf": {"get": {"responses": {"200": json_body({"$ref": "loaf.yaml"})}}}}
    write(empty, "spec/api.json", json.dumps(describe_api(paths)))
    write(empty, "spec/loaf.yaml", "properties: {crust: {type: string}}")
    commit_to_lfs(empty, stored)
    assert read_report("main", source)["notices"] == []

    substitute(empty, "spec/loaf.yaml", "string", "integer")

    assert diff("main", source).exit_code == 1


@pytest.mark.parametrize(
    ("stored", "verdict"), [(OVEN, "1 API error"), ("api/model/example/oven-v1.yaml", "1 input not checked")]
)
def test_a_project_needs_only_its_model_outside_lfs(bakery, stored, verdict):
    top = bakery("project")
    commit_to_lfs(top, stored)
    assert list_unchecked("main", "--api-only") == []

    write_crd(top, OVEN, *FIELDS[:-1])
    regenerate(top / "api", is_imported=True)

    assert read_report("main", "--api-only")["verdict"]["text"] == f"Failed: {verdict}"


def break_on_branch(repository, name):
    """Remove a field on a branch that lacks the last commit of main."""
    git(repository, "commit", "-q", "--allow-empty", "-m", "Go on")
    git(repository, "checkout", "-q", "-b", "change", "HEAD^")
    write_crd(repository, name, *FIELDS[:-1])
    commit(repository)


@pytest.mark.parametrize(
    ("base", "option"),
    [
        ("origin/main", "--single-branch"),
        ("origin/main...", "--single-branch"),
        ("origin/main...", "--no-single-branch"),
        ("upstream/main", "--origin=upstream"),
        ("HEAD^", "--origin=upstream"),
        ("v1", "--no-tags"),
    ],
)
def test_the_advice_for_a_shallow_clone_works(bakery, tmp_path, monkeypatch, base, option):
    top = bakery("folder")
    git(top, "tag", "v1")
    break_on_branch(top, OVEN)
    git(tmp_path, "clone", "-q", "--depth", "1", option, top.as_uri(), "job")
    monkeypatch.chdir(tmp_path / "job")

    follow_advice(tmp_path / "job", diff(base, "crds").stderr)

    assert list_rules(read_report(base, "crds")) == ["field-removed"]


@pytest.mark.parametrize("old_commit", ["main", "main^"])
def test_the_advice_for_a_shallow_submodule_works(bakery, tmp_path, old_commit):
    top = bakery("folder")
    add_submodule(top, "crds")
    break_on_branch(top / "crds", "oven.yaml")
    for name in (old_commit, "change"):
        git(top / "crds", "checkout", "-q", name)
        commit(top)
    git(tmp_path, "clone", "-q", "--bare", str(top / "crds"), "server")
    (top / "crds").rename(tmp_path / "whole")
    git(top, "clone", "-q", "--depth", "1", (tmp_path / "server").as_uri(), "crds")

    follow_advice(top / "crds", diff("HEAD^", "crds").stdout)

    assert list_rules(read_report("HEAD^", "crds")) == ["field-removed"]
