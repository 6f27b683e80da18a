"""A parameter that a project adds to a built-in group reaches every kind, and no imported file."""

import pytest
from apiglot.files.plan import read_tree
from apiglot.project import Project

from tests.commands.importing.handwritten import Site
from tests.commands.importing.own_parameter import GROUPS, LAMP, PARAMETERS, ROOM
from tests.support.data_folder import require_data
from tests.support.guide_runner import ROOT, Reader, read_section

GREENHOUSE = "model/garden/greenhouse-v1.yaml"


@pytest.fixture
def site(project, apiglot):
    """A project with a hand-written kind and an imported CRD."""
    site = Site(project, apiglot)
    site.write("apiglot.yml", "locales: [en, uk]\nsources: {crd.yaml: crd.yaml}\n")
    site.write("crd.yaml", (ROOT / "docs/en/guides/greenhouse.yaml").read_text("utf-8"))
    site.write("model/light/lamp-v1.yaml", LAMP)
    site.run("import")
    return site


def add_room(site, group="list"):
    site.write(PARAMETERS, site.read(PARAMETERS) + ROOM)
    site.write(GROUPS, f"parameter_groups:\n  {group}: [<<built_in>>, room]\n")


def list_users(site, kind, key="room"):
    """Return the action of each operation of a kind that has a parameter, sorted."""
    resource = next(page for page in site.api.resources if page.kind == kind)
    operations = [operation for operation in resource.operations if not operation.path.endswith("/scale")]
    return sorted(operation.action for operation in operations if key in operation.parameters)


@pytest.mark.parametrize("group", ["list", "watch", "write", "patch", "delete", "output"])
def test_an_imported_kind_gets_it_in_the_same_operations_as_a_handwritten_one(site, group):
    add_room(site, group)

    assert list_users(site, "Lamp") == list_users(site, "Greenhouse") != []


def test_it_has_the_same_place_among_the_parameters_of_both_kinds(site):
    add_room(site)

    deletions = {
        operation.kind.kind: operation.parameters
        for operation in site.api.operations()
        if operation.action == "deletecollection"
    }

    assert deletions["Lamp"] == deletions["Greenhouse"]


def test_the_page_of_common_parameters_keeps_those_of_the_only_handwritten_kind(site):
    site.write("apiglot.yml", f"{site.read('apiglot.yml')}layout: compact\n")
    add_room(site)

    site.run("sync")

    page = site.read("docs/en/reference/query-parameters.md")
    assert ("## room " in page, "## fieldManager " in page) == (True, True)


@pytest.mark.parametrize("layout", ["full", "compact"])
def test_it_is_stored_and_translated_once_and_survives_an_import(site, layout):
    site.write("apiglot.yml", f"{site.read('apiglot.yml')}layout: {layout}\n")
    add_room(site)
    site.edit("crd.yaml", "water the beds", "weed the beds")

    assert "review:" not in site.run("sync")

    site.run("check")
    assert "room" not in site.read(GREENHOUSE).split()
    assert not (site.root / "model/overlay").exists()
    assert 1 == b"".join(read_tree(site.root / "locales/uk").values()).count(b"Selects one room.")
    for page in ("garden/greenhouse-v1", "light/lamp-v1"):
        assert "/room.md" in site.read(f"docs/uk/reference/{page}.md")


def test_the_diff_reports_it_once_and_a_first_overlay_does_not_remove_it(site):
    site.commit()
    add_room(site)

    assert 1 == site.run("diff", "HEAD", "--api-only").count("query room")

    site.commit()
    site.write("model/overlay/garden/greenhouse-v1.yaml", "texts: {Greenhouse: Our greenhouse.}\n")
    assert "room" not in site.run("diff", "HEAD", "--api-only")


def test_a_kind_keeps_it_when_it_is_taken_over_and_its_source_need_not_have_it(site):
    add_room(site)
    site.edit(GREENHOUSE, "source: crd.yaml\n", "")

    assert "review:" not in site.run("import")
    assert ["deletecollection", "list", "list"] == list_users(site, "Greenhouse")


@pytest.mark.cel
def test_the_manuals_step_keeps_it_off_imported_kinds(site):
    add_room(site)

    (step,) = read_section("parameters", "own-kinds")
    Reader(site.root).follow(step)

    assert ["deletecollection", "list", "list"] == list_users(site, "Lamp")
    assert [] == list_users(site, "Greenhouse")
    assert "warning" not in site.run("sync")


def test_a_kind_whose_set_leaves_out_the_group_does_not_get_it(site):
    add_room(site, "write")
    site.edit("model/light/lamp-v1.yaml", "standard", "{extends: standard, change: {create: {parameter_groups: []}}}")

    assert ["put", "put"] == list_users(site, "Lamp")


def test_a_rewording_of_a_built_in_parameter_is_no_addition(site):
    site.write(PARAMETERS, site.read(PARAMETERS) + ROOM.replace("key: room, name: room", "key: mine, name: limit"))
    site.write(GROUPS, "parameter_groups: {list: [<<built_in>>, mine], write: [<<built_in>>, mine]}\n")

    assert [] == list_users(site, "Greenhouse", "mine")


@pytest.mark.parametrize(("members", "actions"), [("room", []), ("dryRun, room", ["post", "put"])])
def test_a_group_that_keeps_no_built_in_member_is_a_replacement_and_stays_off_imported_kinds(site, members, actions):
    add_room(site)
    site.write(GROUPS, f"parameter_groups: {{write: [{members}]}}\n")

    assert actions == sorted(set(list_users(site, "Greenhouse")))
    assert list_users(site, "Lamp")


def test_a_group_of_a_rest_api_with_a_built_in_name_stays_off_imported_kinds(site):
    add_room(site)
    site.write(GROUPS, "parameter_groups: {list: [limit, room]}\n")
    endpoint = "{summary: List books, method: GET, path: /books, parameter_groups: [list], responses: [{code: 200}]}"
    site.write("model/discovery.yaml", f"operations: [{endpoint}]\n")

    assert [] == list_users(site, "Greenhouse")


def test_an_undefined_member_stops_a_project_of_imported_kinds_until_it_is_defined(site):
    (site.root / "model/light/lamp-v1.yaml").unlink()
    site.write(GROUPS, "parameter_groups:\n  list: [<<built_in>>, room]\n")

    output = site.run("sync", code=3)

    assert f"{GROUPS}:2" in output
    assert "parameters.yaml has no parameter 'room'" in output
    add_room(site)
    site.run("sync")
    site.run("check")


def test_a_kind_that_lists_its_operations_falls_back_to_the_built_in_parameters(site):
    site.edit(GREENHOUSE, "source: crd.yaml\n", "")
    (site.root / "model/light/lamp-v1.yaml").unlink()
    before = site.api

    (site.root / PARAMETERS).unlink()

    assert before == site.api


@pytest.mark.usefixtures("data")
def test_a_kind_of_kubernetes_gets_it_and_its_handwritten_copy_does_not_differ(project, apiglot):
    site = Site(project, apiglot)
    document = require_data("openapi/kubernetes-1.36-swagger.json")
    site.run("import", document, "--only", "coordination/v1")
    add_room(site)
    actions = ["deletecollection", "list", "list", "watch", "watchlist", "watchlist"]

    assert actions == list_users(site, "Lease")
    assert not any("room" in operation.parameters for operation in Project(project).imported.operations())

    site.edit("model/coordination/lease-v1.yaml", f"source: {document.name}\n", "")
    site.edit("model/coordination/lease-v1.yaml", "timeoutSeconds", "room")
    output = site.run("import", document, "--only", "coordination/v1")
    assert "query timeoutSeconds" in output
    assert "room" not in output
