"""What was not checked never passes quietly, and a fault in the base never blocks its repair."""

import os
import random
import shutil
import subprocess
import sys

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
from tests.commands.comparing.pages.lamps import (
    commit,
    configure,
    regenerate,
    substitute,
    translate,
    write,
    write_catalog,
)
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
OVEN = "api/model/example/oven-v1.yaml"
CATALOG = "api/locales/uk/LC_MESSAGES/example.po"


def remove_field(top, project="api"):
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])
    if (top / project).exists():
        regenerate(top / project, is_imported=True)


def test_overlay_that_a_merge_broke_does_not_block_its_repair(bakery):
    top = bakery("project")
    overlay = "api/model/overlay/example/mixer-v1.yaml"
    substitute(top, overlay, "bowl:", "dish:")
    commit(top)
    substitute(top, overlay, "dish:", "bowl:")

    report = read_report("main...")

    assert (True, []) == (report["verdict"]["passed"], report["changes"])
    assert [("base-fault", overlay)] == list_notices(report)


@pytest.mark.parametrize(
    "path", [CATALOG, "api/locales/example.pot", "api/mkdocs.yml", "api/model/api.yaml", "shared/uk.po"]
)
def test_other_files_are_compared_beside_a_faulty_one(bakery, path):
    top = bakery("project")
    write_catalog(top / "shared/uk.po", {"The door.": "Дверцята."})
    configure(top / "api", "translations: {shared: [../shared]}")
    write(top, "api/docs/en/guide.md", "# Guide\n")
    sound = (top / path).read_text(encoding="utf-8")
    write(top, path, f"{sound}<<<<<<< HEAD\n")
    commit(top)
    write(top, path, sound)
    assert 0 == diff("main...").exit_code

    remove_field(top)
    (top / "api/docs/en/guide.md").unlink()
    report = read_report("main...")

    assert "Failed: 1 API error, 1 page error" == report["verdict"]["text"]
    assert [("base-fault", path)] == [(reason, what.partition(":")[0]) for reason, what in list_notices(report)]


def test_faulty_base_in_another_checkout_does_not_block_either(bakery, tmp_path):
    top = bakery("project")
    shutil.copytree(top, tmp_path / "old")
    write(tmp_path / "old", OVEN, "[")

    assert [("base-fault", OVEN)] == list_notices(read_report(tmp_path / "old/api"))


def test_release_is_not_recorded_from_a_faulty_base(bakery):
    top = bakery("project")
    write(top, OVEN, "[")
    commit(top)
    git(top, "checkout", "HEAD^", "--", OVEN)

    result = diff("HEAD", "--record", "2.0")

    assert (3, True) == (result.exit_code, OVEN in result.stderr)
    assert not (top / "api/model/changes.yaml").exists()


def test_moved_project_is_followed(bakery, monkeypatch):
    top = bakery("project")
    git(top, "mv", "api", "website")
    monkeypatch.chdir(top / "website")
    remove_field(top, "website")

    report = read_report("main...")

    assert (["field-removed"], [("moved", "api/")]) == (list_rules(report), list_notices(report))
    assert {"changed"} == {page["state"] for page in report["page_diff"]["pages"]}


def test_move_that_cannot_be_followed_fails(bakery, monkeypatch):
    top = bakery("project")
    shutil.copytree(top / "api", top / "copy")
    commit(top)
    shutil.rmtree(top / "copy")
    git(top, "mv", "api", "website")
    monkeypatch.chdir(top / "website")

    assert "Failed: 2 inputs not checked" == read_report("main...")["verdict"]["text"]


def test_second_project_has_an_empty_base(bakery, monkeypatch):
    top = bakery("project")
    monkeypatch.chdir(shutil.copytree(top / "api", top / "second"))

    assert "Passed: no errors, but the base is empty" == read_report("main...")["verdict"]["text"]


def test_changed_policy_is_at_the_top(bakery):
    top = bakery("project")
    substitute(top, "api/apiglot.yml", "translation-lost: error", "field-removed: hidden")
    remove_field(top)

    lines = diff("main...").stdout.splitlines()

    assert "Passed: 1 breaking change below error level, but the policy changed" == lines[0]
    assert "diff.levels.field-removed: changed from its default to hidden" in lines[1]
    assert "diff.levels.translation-lost: changed from error to its default" in lines[2]
    assert "1 breaking change hidden by the policy" in lines[-1]


@pytest.mark.parametrize(
    ("change", "check"), [("edited", "source-changed"), ("moved", "source-unchecked"), ("broken", "")]
)
def test_source_that_was_not_imported_fails_unless_its_check_is_ignored(bakery, change, check):
    top = bakery("project")
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])
    if change == "moved":
        git(top, "mv", "crds", "bases")
    elif change == "broken":
        write(top, "crds/oven.yaml", "[")

    assert "Failed: 1 input not checked" == read_report("main...")["verdict"]["text"]
    if check:
        configure(top / "api", f"checks: {{ignore: [{{id: {check}, reason: Known.}}]}}")
        assert 0 == diff("main...").exit_code


@pytest.mark.parametrize("way", ["project", "folder"])
def test_git_hook_gets_the_same_verdict(bakery, way):
    top = bakery(way)
    folder, source = ("api", "") if way == "project" else ("crds", ".")
    hook = top / ".git/hooks/pre-commit"
    write(top, str(hook), f'#!/bin/sh\ncd {folder} && "{sys.executable}" -m apiglot diff main {source}\n')
    hook.chmod(0o755)
    git(top, "worktree", "add", "-q", "../linked", "-b", "topic")
    remove_field(top.parent / "linked")

    with pytest.raises(subprocess.CalledProcessError) as refusal:
        git(top.parent / "linked", "commit", "-qam", "Remove a field")

    assert "Failed: 1 API error" in refusal.value.stderr


@pytest.mark.parametrize("is_checked_out", [True, False])
@pytest.mark.parametrize("path", ["api/docs/brand", "api/docs/en/brand", "api/templates/brand"])
@pytest.mark.ci_each_value
def test_unrelated_submodule_turns_nothing_off(bakery, path, is_checked_out):
    top = bakery("project")
    write(top, f"{path}/logo.svg", "")
    add_submodule(top, path)
    translate(top / "api", "uk", "The steam.", "Пара.")
    commit(top)
    if not is_checked_out:
        git(top, "submodule", "-q", "deinit", path)
    assert "Passed: no errors" == read_report("HEAD")["verdict"]["text"]

    translate(top / "api", "uk", "The steam.", "")

    assert "Failed: 1 page error" == read_report("HEAD")["verdict"]["text"]


@pytest.mark.parametrize("clone", ["whole", "shallow", "absent"])
@pytest.mark.parametrize("path", ["shared", "api/locales"])
def test_new_commit_of_a_submodule_cannot_lose_a_translation_quietly(bakery, path, clone):
    top = bakery("project")
    catalog = "shared/uk.po" if path == "shared" else CATALOG
    write_catalog(top / catalog, {"The steam.": "Пара."})
    if path == "shared":
        configure(top / "api", "translations: {shared: [../shared]}")
    add_submodule(top, path)
    commit(top)
    substitute(top, catalog, "Пара.", "")
    commit(top / path)
    commit(top)
    if clone != "whole":
        git(top, "clone", "-q", "--depth", "1", f"file://{top / path}", "../shallow")
        git(top, "submodule", "-q", "deinit", path)
    if clone == "shallow":
        (top.parent / "shallow").replace(top / path)

    result = diff("HEAD^")

    assert result.stdout.startswith("Failed: 1 page error" if clone == "whole" else "Failed: 1 input not checked")
    assert (clone != "whole") == ("git submodule update" in result.stdout)


INPUTS = {
    "project": [
        *(OVEN, "api/model/example/mixer-v1.yaml", "api/model/api.yaml", "api/model/parameters.yaml"),
        *("api/model/.imported.json", "api/model/overlay/example/mixer-v1.yaml", CATALOG, "api/locales/example.pot"),
        *("api/apiglot.yml", "api/mkdocs.yml", "api/docs/en/index.md", "crds/oven.yaml", "crds/mixer.yaml"),
    ],
    "plugin": ["crds/oven.yaml", "crds/mixer.yaml", "mkdocs.yml", "docs/index.md"],
    "folder": ["crds/oven.yaml", "crds/mixer.yaml"],
}
DAMAGES = ("syntax", "bytes", "empty", "missing", "moved", "moved folder", "submodule", "lost submodule")
CASES = [
    (way, path, damage, side)
    for way, paths in INPUTS.items()
    for path in paths
    for damage in DAMAGES
    for side in ("base", "revision")
    if "/" in path or damage in DAMAGES[:5]
]
SAMPLE = random.Random(int(os.environ.get("APIGLOT_DIFF_SEED", "1"))).sample(
    CASES, min(len(CASES), int(os.environ.get("APIGLOT_DIFF_DAMAGES", "30")))
)
ONE_PER_DAMAGE = {(case[2], case[3]): case for case in SAMPLE}
"""One case for each kind of damage on each side."""


def damage_input(top, path, damage):
    file, folder = top / path, path.rpartition("/")[0]
    if damage in ("syntax", "bytes", "empty"):
        additions = {"syntax": b'\n<<<<<<< HEAD\n: [ "', "bytes": b"\xff\x00\xfe"}
        file.write_bytes(file.read_bytes() + additions[damage] if damage != "empty" else b"")
    elif damage == "missing":
        file.unlink()
    elif damage == "moved":
        file.rename(file.with_stem("elsewhere"))
    elif damage == "moved folder":
        (top / folder).rename(top / f"{folder}-old")
    else:
        add_submodule(top, folder)
        if damage == "lost submodule":
            commit(top)
            git(top, "submodule", "-q", "deinit", folder)


@pytest.mark.fuzz
@pytest.mark.parametrize("case", SAMPLE, ids=", ".join)
@pytest.mark.ci_cases(case=ONE_PER_DAMAGE.values())
def test_no_damage_lets_a_removed_field_pass(bakery, monkeypatch, case):
    way, path, damage, side = case
    top = bakery(way)
    base = git(top, "rev-parse", "HEAD").strip()
    if side == "base":
        damaged = shutil.copytree(top, top.parent / "damaged")
        damage_input(damaged, path, damage)
        git(damaged, "add", "-A")
        git(damaged, "commit", "-q", "--allow-empty", "-m", "Damage")
        git(top, "fetch", "-q", "--no-recurse-submodules", str(damaged), "main:damaged")
        base = "damaged"
    remove_field(top)
    if side == "revision":
        commit(top)
        damage_input(top, path, damage)
    monkeypatch.chdir(top)

    result = diff(base, *{"project": ["--project", "api"], "plugin": [], "folder": ["crds"]}[way])

    model = OVEN if way == "project" else "crds/oven.yaml"
    damaged_path = path if damage in DAMAGES[:5] else path.rpartition("/")[0]
    if side == "base":
        assert result.exit_code in (0, 1), result.stderr
    if result.exit_code == 0:
        assert ("base", True) == (side, f"{model}/".startswith(f"{damaged_path}/")), result.stdout
        if way != "project" and damage == "missing":
            # Nothing records what a folder of sources should contain.
            assert "The kind is new" in result.stdout
        else:
            assert result.stdout.startswith(
                ("Passed: no errors, but faulty", "Passed: no errors, but the base is empty")
            )
