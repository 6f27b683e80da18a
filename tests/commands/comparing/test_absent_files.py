"""A gap that can never close fails the run, and a file that is merely absent does not."""

import json

import pytest

from tests.commands.comparing.bakery import diff, list_notices, list_rules, read_report
from tests.commands.comparing.ovens import diff_branch, format_crd, format_rest, format_template, start_branch
from tests.commands.comparing.pages.lamps import commit, write
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
UNCHECKED = "Failed: 1 input not checked"
MIXER = format_crd("speed", kind="Mixer")


@pytest.mark.parametrize("words", [["rendered"], ["crds", "rendered"], ["rendered/*.yaml"], []])
def test_source_that_git_ignores_is_not_checked(empty, words):
    write(empty, ".gitignore", "rendered/\n")
    write(empty, "crds/mixer.yaml", MIXER)
    if not words:
        write(empty, "mkdocs.yml", "site_name: Bakery\nplugins: [apiglot: {sources: [rendered]}]\n")
    start_branch(empty)
    write(empty, "rendered/oven.yaml", format_crd("heat"))

    report = read_report("main...", *words, "--api-only")

    assert (UNCHECKED, [("not-checked", "rendered/oven.yaml")]) == (report["verdict"]["text"], list_notices(report))
    assert "--render" in report["notices"][0]["explanation"]


def test_ignored_file_that_a_document_refers_to_is_not_checked(empty):
    write(empty, ".gitignore", "order.json\n")
    responses = {"200": {"content": {"application/json": {"schema": {"$ref": "order.json"}}}}}
    write(empty, "api/shop.json", format_rest("shop", responses=responses))
    start_branch(empty)
    write(empty, "api/order.json", json.dumps({"properties": {"size": {"type": "integer"}}}))

    assert UNCHECKED == diff_branch("api/shop.json")["verdict"]["text"]


@pytest.mark.parametrize(("caller", "passes"), [("", True), ("action", False)])
def test_untracked_source_is_new_on_a_laptop_and_generated_in_the_action(empty, monkeypatch, caller, passes):
    monkeypatch.setenv("APIGLOT_CALLER", caller)
    write(empty, "crds/mixer.yaml", MIXER)
    start_branch(empty)
    write(empty, "crds/oven.yaml", format_crd("heat"))

    assert passes == diff_branch()["verdict"]["passed"]


@pytest.mark.parametrize("fields", [("heat",), ("door", "heat")])
def test_template_on_both_sides_is_not_checked(empty, fields):
    write(empty, "crds/mixer.yaml", MIXER)
    write(empty, "crds/oven.yaml", format_template("door", "heat"))
    start_branch(empty)
    write(empty, "crds/oven.yaml", format_template(*fields))

    report = diff_branch()

    assert (UNCHECKED, [("not-checked", "crds/oven.yaml")]) == (report["verdict"]["text"], list_notices(report))


def test_broken_file_fails_the_pull_request_that_adds_or_edits_it(empty):
    write(empty, "crds/mixer.yaml", MIXER)
    start_branch(empty)
    write(empty, "crds/oven.yaml", format_crd("door") + "<<<<<<< HEAD\n : [\n")
    assert UNCHECKED == diff_branch()["verdict"]["text"]

    commit(empty)
    assert 0 == diff("HEAD", "crds", "--api-only").exit_code
    write(empty, "crds/oven.yaml", format_crd("heat") + "<<<<<<< HEAD\n : [\n")
    assert 1 == diff("HEAD", "crds", "--api-only").exit_code


@pytest.mark.parametrize("source", ["api/shop.json", "api"])
@pytest.mark.parametrize("is_edited", [False, True])
def test_file_outside_a_sparse_checkout_is_not_a_removed_api(empty, source, is_edited):
    write(empty, "api/shop.json", format_rest("shop"))
    write(empty, "api/staff.json", format_rest("staff"))
    start_branch(empty)
    write(empty, "api/staff.json" if is_edited else "README", format_rest("crew"))
    commit(empty)
    git(empty, "sparse-checkout", "set", "--no-cone", "/api/shop.json")

    report = diff_branch(source)

    expected = [("not-checked", "api/staff.json")] if is_edited and source == "api" else []
    assert ([], expected, not expected) == (report["changes"], list_notices(report), report["verdict"]["passed"])


@pytest.mark.parametrize("kind", ["Dummy", "Oven"])
def test_deleted_fixture_is_not_a_removed_api(empty, kind):
    write(empty, "test/oven.yaml", format_crd("x", kind=kind, group="test.example.org"))
    start_branch(empty)
    git(empty, "rm", "-rq", "test")
    write(empty, "crds/oven.yaml", format_crd("heat"))

    report = diff_branch()

    assert (True, ["group-added"]) == (report["verdict"]["passed"], list_rules(report))
    assert ("not-checked", "test/oven.yaml") in list_notices(report)


def test_deleted_neighbour_of_a_named_document_is_only_a_notice(empty):
    write(empty, "api/shop.json", format_rest("shop"))
    write(empty, "api/staff.json", format_rest("staff"))
    start_branch(empty)
    git(empty, "rm", "-q", "api/staff.json")

    report = diff_branch("api/shop.json")

    assert (True, [("not-checked", "api/staff.json")]) == (report["verdict"]["passed"], list_notices(report))


def test_file_that_moves_into_the_sources_is_compared(empty):
    write(empty, "crds/mixer.yaml", MIXER)
    write(empty, "other/oven.yaml", format_crd("door", "heat"))
    start_branch(empty)
    git(empty, "rm", "-rq", "other")
    write(empty, "crds/ovens.yaml", format_crd("heat"))

    assert ["field-removed"] == list_rules(diff_branch())


def test_folder_that_moves_does_not_hide_its_deleted_file(empty):
    write(empty, "crds/mixer.yaml", MIXER)
    write(empty, "crds/oven.yaml", format_crd("heat"))
    start_branch(empty)
    git(empty, "mv", "crds", "bases")
    (empty / "bases/mixer.yaml").unlink()

    assert ["kind-removed"] == list_rules(diff_branch("bases"))
