"""Pull requests in which the API's files are not where the base has them."""

import shutil

import pytest
from apiglot import Project

from tests.commands.comparing.bakery import FIELDS, diff, list_notices, list_rules, read_report, write_crd
from tests.commands.comparing.pages.lamps import commit, configure, regenerate, substitute, write
from tests.support.git_commands import git

pytestmark = pytest.mark.slow
UNCHECKED = "Failed: 1 input not checked"


def remove_field(top):
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])


def list_crds(top):
    """Return what a shell makes of crds/*.yaml."""
    return sorted(path.relative_to(top) for path in top.glob("crds/*.yaml"))


def test_editor_schemas_of_an_earlier_release_are_no_change_to_the_sources(bakery):
    top = bakery("project")
    write(top, "api/model/.schema/api.json", "{}\n")
    git(top, "add", "--force", "api/model/.schema")
    commit(top)

    assert "Passed: no errors" == read_report("main...")["verdict"]["text"]


def test_manual_edit_of_the_model_does_not_hide_a_changed_source(bakery):
    top = bakery("project")
    configure(top / "api", "sources: {crds: ../crds}\nsource_root: ..")
    regenerate(top / "api", is_imported=True)
    substitute(top, "api/model/example/oven-v1.yaml", "The door", "A door")
    commit(top)
    assert 0 == diff("main...").exit_code
    remove_field(top)

    assert UNCHECKED == read_report("main...")["verdict"]["text"]


def test_source_that_is_no_longer_tracked_is_not_checked(bakery):
    top = bakery("project")
    remove_field(top)
    (top / "api/model/.sources.json").unlink()

    assert UNCHECKED == read_report("main...")["verdict"]["text"]


def test_glob_that_the_shell_expanded_does_not_hide_a_deleted_file(bakery):
    top = bakery("folder")
    (top / "crds/oven.yaml").unlink()

    assert UNCHECKED == read_report("main", *list_crds(top))["verdict"]["text"]
    assert "kind-removed" in list_rules(read_report("main", "crds/*.yaml"))


def test_some_files_of_a_folder_do_not_stand_for_the_others(bakery):
    top = bakery("folder")
    write_crd(top, "crds/scale.yaml", "pan", kind="Scale")
    commit(top)
    (top / "crds/oven.yaml").unlink()

    assert [] == read_report("main", "crds/mixer.yaml")["changes"]


@pytest.mark.parametrize(("kind", "exit_code"), [("Fixture", 0), ("Scale", 1)])
def test_new_file_is_compared_only_with_a_deleted_one_of_its_kind(bakery, kind, exit_code):
    top = bakery("folder")
    write_crd(top, "testdata/old.yaml", "pan", "weight", kind=kind)
    commit(top)
    (top / "testdata/old.yaml").unlink()
    write_crd(top, "crds/scale.yaml", "pan", kind="Scale")

    assert exit_code == diff("main", *list_crds(top)).exit_code


@pytest.mark.parametrize("name", ["a.yaml", "z.yaml"])
def test_deleting_a_conflicting_copy_is_a_repair(bakery, name):
    top = bakery("folder")
    write_crd(top, f"crds/{name}", "coal")
    commit(top)
    (top / "crds" / name).unlink()

    report = read_report("main", "crds")

    assert ([], [("base-fault", f"crds/{name}")]) == (report["changes"], list_notices(report))


@pytest.mark.parametrize(
    ("way", "file", "old", "new"),
    [
        ("plugin", "mkdocs.yml", "crds/", "crdz/"),
        ("plugin", "mkdocs.yml", "crds/", "crds/mixer.yaml, crds/ovn.yaml"),
        ("plugin", "mkdocs.yml", "crds/", "../crds/"),
        ("project", "api/apiglot.yml", "\ndiff: {", "\npaths: {model: modle}\ndiff: {"),
    ],
)
def test_wrong_path_in_the_base_neither_blocks_its_repair_nor_hides_a_break(bakery, way, file, old, new):
    top = bakery(way)
    substitute(top, file, old, new)
    commit(top)
    git(top, "checkout", "main^", "--", file)
    report = read_report("main")
    assert (True, []) == (report["verdict"]["passed"], report["changes"])
    assert ["base-fault"] == [reason for reason, _ in list_notices(report)]

    remove_field(top)
    if way == "project":
        regenerate(top / "api", is_imported=True)

    assert ["field-removed"] == list_rules(read_report("main"))


def embed_project(top):
    Project.create(top / "api", locales=("en",))
    configure(top / "api", "site: false")
    Project.load(top / "api").import_sources(top / "crds")
    substitute(top, "mkdocs.yml", "sources: [crds/]", "project: api")


def test_site_that_changes_from_sources_to_a_project_is_compared(bakery):
    top = bakery("plugin")
    remove_field(top)
    embed_project(top)

    report = read_report("main")

    assert (["field-removed"], []) == (list_rules(report), report["notices"])
    assert {"", "reference/example/oven-v1/"} == {page["url"] for page in report["page_diff"]["pages"]}


def test_site_that_changes_from_a_project_to_sources_is_compared(bakery):
    top = bakery("plugin")
    embed_project(top)
    commit(top)
    shutil.rmtree(top / "api")
    git(top, "checkout", "main^", "--", "mkdocs.yml")
    remove_field(top)

    assert ["field-removed"] == list_rules(read_report("main"))
