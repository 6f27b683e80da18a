"""The list of generated files can be out of date, after a merge or a run of an older release."""

import json
import shutil

import pytest
import yaml
from apiglot import Project
from apiglot.files.ownership import read_file_list

from tests.commands.publishing.exports.small_apis import describe_api
from tests.support.installed_commands import ROOT
from tests.support.small_sources import write

pytestmark = pytest.mark.slow

LAMP = (ROOT / "tests/compat/inputs/crd.yaml").read_text()
FOLDERS = {"docs/en/reference": "pages", "markdown": "export", "hugo": "export"}
OUTPUTS = [
    {"format": "markdown", "folder": "markdown"},
    {"format": "hugo", "folder": "hugo"},
    {"format": "markdown", "folder": "groups", "by": "group"},
]


def configure(project, **settings):
    write(project, {"apiglot.yml": json.dumps({"locales": ["en"], "outputs": OUTPUTS, **settings})})


def import_kind(project, kind):
    text = LAMP.replace("Lamp", kind).replace("lamps", f"{kind.lower()}s").replace("light.", f"{kind.lower()}.")
    write(project, {"more.yaml": text})
    Project.load(project).import_sources(project / "more.yaml", name="more.yaml")


def list_findings(project):
    return {(finding.check, finding.file) for finding in Project.load(project).check(only=["pages"])}


def generate_without_lists(project):
    """Generate the pages, and lose the changes to the lists, as a merge can."""
    lists = {path: path.read_bytes() for path in project.rglob(".apiglot-*")}
    Project.load(project).generate()
    for path, content in lists.items():
        path.write_bytes(content)


def list_pages(project):
    return {path for folder in (*FOLDERS, "groups") for path in (project / folder).rglob("*.md")}


def describe_large_kind():
    crd = yaml.safe_load(LAMP.replace("Lamp", "Crane").replace("lamps", "cranes").replace("light.", "site."))
    version = crd["spec"]["versions"][0]
    fields = {f"bolt{number}": {"type": "string", "description": "It holds. " * 2000} for number in range(12)}
    for name in ("arm", "index"):
        version["schema"]["openAPIV3Schema"]["properties"]["spec"]["properties"][name] = {
            "type": "object",
            "properties": {f"{name}{key}": value for key, value in fields.items()},
        }
    crd["spec"]["versions"] = [version]
    return json.dumps(crd)


def describe_rest_api(tag):
    body = {"content": {"application/json": {"schema": {"type": "object", "properties": {"a": {"type": "string"}}}}}}
    operation = {"tags": [tag], "requestBody": body, "responses": {"204": {"description": "Done."}}}
    return json.dumps(
        {"openapi": "3.0.3", "info": {"title": "T", "version": "1"}, "paths": {"/a": {"post": operation}}}
    )


def describe_shared_types(*names):
    types = {}
    for name in ("io.k8s.api.batch.v1.Other", *names):
        *_, package, version, kind = name.split(".")
        gvk = {"group": package.removeprefix("core"), "version": version, "kind": kind}
        types[name] = {
            "type": "object",
            "properties": {"a": {"type": "string"}},
            "x-kubernetes-group-version-kind": [gvk],
        }
    document = {"swagger": "2.0", "info": {"title": "T", "version": "1"}, "paths": {}, "definitions": types}
    return json.dumps(document)


def import_text(project, text):
    write(project, {"extra.json": text})
    Project.load(project).import_sources(project / "extra.json", name="extra.json")


@pytest.fixture
def project(tmp_path):
    """A project whose lists lack the kind Wheel."""
    write(tmp_path, {"lamp.yaml": LAMP})
    Project.create(tmp_path, locales=["en"]).import_sources(tmp_path / "lamp.yaml")
    configure(tmp_path)
    Project.load(tmp_path).generate()
    import_kind(tmp_path, "Wheel")
    generate_without_lists(tmp_path)
    return tmp_path


def test_check_reports_an_unlisted_page_and_generate_lists_it(project):
    assert {("page-unlisted", f"{folder}/wheel/wheel-v1.md") for folder in FOLDERS} <= list_findings(project)

    Project.load(project).generate()

    assert set() == list_findings(project)
    assert all("wheel/wheel-v1.md" in read_file_list(project / folder, writer) for folder, writer in FOLDERS.items())


@pytest.mark.parametrize(
    "remove",
    [lambda project: import_kind(project, "Lathe"), lambda project: configure(project, hide=["*.Wheel"])],
    ids=["renamed", "hidden"],
)
def test_the_unlisted_pages_of_a_removed_kind_are_removed(project, remove):
    remove(project)
    assert {("page-orphaned", f"{folder}/wheel/wheel-v1.md") for folder in FOLDERS} <= list_findings(project)

    Project.load(project).generate()

    assert [] == [folder for folder in FOLDERS if (project / folder / "wheel").exists()]
    assert set() == list_findings(project)


@pytest.mark.parametrize(
    ("before", "after", "page"),
    [
        (describe_large_kind(), LAMP.replace("light.", "site."), "hugo/site/crane-v1/_index.md"),
        (describe_rest_api("Pets"), describe_rest_api("Toys"), "markdown/definitions/pets-inline-types.md"),
        (
            describe_shared_types("io.k8s.api.batch.v1.JobSpec", "io.k8s.api.core.v1.Taint"),
            describe_shared_types(),
            "hugo/definitions/job-spec-v1-batch.md",
        ),
        (
            describe_api(
                {"harbour.v1.Buoy": [], "harbour.v1.Review": [], "core.v1.Pod": []},
                listable=["harbour.v1.Buoy", "core.v1.Pod"],
                creatable=["harbour.v1.Review"],
            ),
            describe_api({"core.v1.Pod": []}, listable=["core.v1.Pod"]),
            "hugo/definitions/review-v1-harbour.md",
        ),
    ],
    ids=["subpages", "inline types", "shared types", "kubernetes.io"],
)
def test_no_unlisted_page_of_a_removed_part_is_left_in_any_layout(project, before, after, page):
    import_text(project, before)
    generate_without_lists(project)
    assert (project / page).is_file()
    import_text(project, after)

    Project.load(project).generate()

    pages = list_pages(project)
    for folder in (*FOLDERS, "groups"):
        shutil.rmtree(project / folder)
    Project.load(project).generate()
    assert list_pages(project) == pages


def test_a_copy_beside_the_subpages_of_a_kind_is_kept_and_reported(project):
    import_text(project, describe_large_kind())
    Project.load(project).generate()
    copies = {f"{folder}/site/crane-v1/notes.md" for folder in FOLDERS}
    for copy in copies:
        shutil.copy((project / copy).with_name("index~.md"), project / copy)

    Project.load(project).generate()

    assert {("page-unlisted", copy) for copy in copies} == list_findings(project)


def test_an_exported_page_is_removed_after_the_index_of_its_folder(project):
    (project / "hugo/wheel/_index.md").unlink()
    import_kind(project, "Lathe")

    Project.load(project).generate()

    assert not (project / "hugo/wheel").exists()


def test_an_archived_copy_inside_an_export_is_neither_removed_nor_reported(project):
    Project.load(project).generate()
    shutil.copytree(project / "hugo", project / "archive", ignore=shutil.ignore_patterns(".*"))
    (project / "archive").rename(project / "hugo/v1.0")

    assert set() == list_findings(project)


def test_the_pages_of_a_model_file_that_was_deleted_by_hand_are_kept_and_reported(project):
    shutil.rmtree(project / "model/wheel")
    (project / "hugo/wheel/_index.md").unlink()

    Project.load(project).generate()

    assert {("page-unlisted", f"{folder}/wheel/wheel-v1.md") for folder in FOLDERS} <= list_findings(project)


def test_an_unlisted_forwarding_page_is_reported_outside_the_reference(project):
    Project.load(project).generate()
    forwarding = "---\ngenerated_by: apiglot\nforwards_anchors: true\n---\n"
    write(project, {"docs/en/old-api.md": forwarding, "docs/en/guide.md": "---\ngenerated_by: apiglot\n---\n"})

    assert {("page-unlisted", "docs/en/old-api.md")} == list_findings(project)


def test_a_copy_of_a_page_is_kept_and_reported_until_it_loses_the_marker(project):
    copy = shutil.copy(project / "docs/en/reference/light/lamp-v1.md", project / "docs/en/reference/light/lamp.md")

    Project.load(project).generate()

    assert {("page-unlisted", "docs/en/reference/light/lamp.md")} == list_findings(project)
    copy.write_text(copy.read_text().replace("generated_by: apiglot\n", ""))
    assert set() == list_findings(project)


def test_a_page_that_the_user_took_over_stays_at_the_path_of_a_removed_kind(project):
    write(project, {"docs/en/reference/wheel/wheel-v1.md": "# Wheel was removed\n"})
    import_kind(project, "Lathe")

    Project.load(project).generate()

    assert "# Wheel was removed\n" == (project / "docs/en/reference/wheel/wheel-v1.md").read_text()
    assert set() == list_findings(project)


def test_a_page_at_the_path_that_an_older_release_gave_its_tag_is_removed(project):
    document = (ROOT / "tests/compat/inputs-0.2/shop.yaml").read_text()
    write(project, {"shop.yaml": document.replace("[orders]", "[Gift cards]")})
    Project.load(project).import_sources(project / "shop.yaml")
    Project.load(project).generate()
    operations = project / "docs/en/reference/operations"
    (operations / "gift-cards.md").rename(operations / "gift~20cards.md")

    Project.load(project).generate()

    assert ["gift-cards.md"] == [path.name for path in operations.glob("gift*")]


def test_an_unlisted_schema_of_a_removed_kind_is_removed(project):
    folder = project / "schemas"
    Project.load(project).write_schemas(folder)
    file_list = folder / "en/.apiglot-schemas"
    file_list.write_text(
        "".join(line for line in file_list.read_text().splitlines(keepends=True) if "wheel" not in line)
    )
    import_kind(project, "Lathe")

    Project.load(project).write_schemas(folder)

    assert [] == list(folder.rglob("wheel*"))
