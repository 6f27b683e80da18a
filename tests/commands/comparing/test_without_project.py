"""The diff of a site that only has the plugin, of plain sources in git, and of two plain paths."""

import json
import shutil

import pytest
from apiglot import Project

from tests.commands.comparing.bakery import FIELDS, diff, list_notices, list_rules, read_report, write_crd
from tests.commands.comparing.pages.lamps import commit, configure, regenerate, substitute, write
from tests.support.git_commands import git

pytestmark = pytest.mark.slow


def list_urls(report):
    return {page["url"] for page in report["page_diff"]["pages"]}


@pytest.mark.parametrize(
    "words",
    ["main... crds", "main crds/oven.yaml crds/mixer.yaml", "main crds/*.yaml", "main...HEAD crds/", "main HEAD ."],
)
def test_named_sources_are_read_at_both_revisions(bakery, words):
    top = bakery("folder")
    git(top, "switch", "-qc", "topic")
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])
    commit(top)

    report = read_report(*words.split())

    assert (["field-removed"], []) == (list_rules(report), report["notices"])
    assert {"en/reference/example/oven-v1/"} == list_urls(report)
    assert "" == git(top, "status", "--porcelain", "--ignored")


def test_two_plain_folders_get_the_page_diff(bakery, tmp_path):
    top = bakery("folder")
    shutil.copytree(top / "crds", tmp_path / "old")
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])

    assert {"en/reference/example/oven-v1/"} == list_urls(read_report(tmp_path / "old", "crds"))


def test_copy_of_a_document_passes_although_the_settings_name_only_the_original(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    paths = {"/orders": {"get": {"responses": {"200": {"description": "OK"}}}}}
    for name in ("api.json", "next.json"):
        write(tmp_path, name, json.dumps({"openapi": "3.0.3", "info": {"title": "Shop"}, "paths": paths}))
    write(tmp_path, "settings.yml", "servers: {api.json: ['https://shop.example.org']}")

    report = read_report("api.json", "next.json", "--settings", "settings.yml")

    assert (True, [("not-checked", "all pages")]) == (report["verdict"]["passed"], list_notices(report))


def test_settings_file_holds_the_policy_of_named_sources(bakery):
    top = bakery("folder")
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])
    write(top, "diff.yml", "diff: {levels: {field-removed: warning}}\n")

    report = read_report("main", "crds", "--settings", "diff.yml")

    assert "Passed: 1 breaking change below error level, but the policy changed" == report["verdict"]["text"]
    commit(top)
    assert [] == read_report("main", "crds", "--settings", "diff.yml")["notices"]


def test_unknown_rule_is_reported_in_the_settings_file(bakery):
    write(bakery("folder"), "diff.yml", "diff: {levels: {field-remove: warning}}\n")

    assert "apiglot: diff.yml: Unknown rule" in diff("main", "crds", "--settings", "diff.yml").stderr


def test_unknown_rule_is_reported_in_the_configuration_of_the_site(bakery):
    plugin = "{apiglot: {sources: [crds/], settings: {diff: {levels: {field-remove: warning}}}}}"
    write(bakery("plugin"), "mkdocs.yml", f"site_name: Bakery\nplugins: [{plugin}]\n")

    assert "apiglot: mkdocs.yml: Unknown rule" in diff("main").stderr


def test_offered_acknowledgements_work_without_a_project(bakery):
    top = bakery("plugin")
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])
    offer = diff("main...").stdout.partition("--ack:\n")[2].partition("\n\n")[0]
    write(top, "ack.yml", offer)

    assert "Passed: no errors (1 change acknowledged)" == read_report("main...", "--ack", "ack.yml")["verdict"]["text"]


@pytest.mark.parametrize(("old", "new"), [("crds", "bases"), ("crds/oven.yaml", "crds/ovens-v2.yaml")])
def test_moved_source_is_followed(bakery, old, new):
    top = bakery("folder")
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])
    (top / old).rename(top / new)

    report = read_report("main", new)

    assert (["field-removed"], "moved") == (list_rules(report), report["notices"][0]["reason"])


def test_source_that_is_a_link_is_read_at_its_target(bakery):
    top = bakery("folder")
    (top / "linked").symlink_to("crds")
    commit(top)
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])

    assert ["field-removed"] == list_rules(read_report("main", "linked"))


def test_file_that_becomes_unreadable_is_an_error_and_not_a_removed_kind(bakery):
    write(bakery("folder"), "crds/mixer.yaml", "[")

    result = diff("main", "crds")

    assert (3, True) == (result.exit_code, result.stderr.startswith("apiglot: crds/mixer.yaml"))


@pytest.mark.parametrize("content", ["[", None])
@pytest.mark.parametrize("side", ["base", "revision"])
def test_faulty_referenced_file_stops_only_the_revision(bakery, side, content):
    top = bakery("folder")
    body = {"content": {"application/json": {"schema": {"$ref": "parts/order.yaml"}}}}
    paths = {"/orders": {"post": {"requestBody": body}}}
    write(top, "rest/openapi.json", json.dumps({"openapi": "3.1.0", "paths": paths}))
    sound = "required: [size]\nproperties: {size: {type: integer}}\n"
    for step in ("base", "revision"):
        write(top, "rest/parts/order.yaml", content or sound if step == side else sound)
        if step == side and not content:
            (top / "rest/parts/order.yaml").unlink()
        commit(top)

    result = diff("HEAD^", "rest/openapi.json")

    assert (0 if side == "base" else 3) == result.exit_code
    assert "rest/parts/order.yaml" in result.output
    assert side == "revision" or result.stdout.endswith("no changes\n")


@pytest.mark.parametrize(
    ("way", "words", "message"),
    [
        ("folder", "main...", "name the API's files after it"),
        ("folder", "main... crdz", "crdz: No such file"),
        ("folder", "main crds --settings none.yml", "none.yml: No such file"),
        ("folder", "main ..", "outside the repository"),
        ("plugin", "main --settings x.yml", "has its `settings` in mkdocs.yml"),
        ("project", "main HEAD ../crds", "only be named outside a project"),
    ],
)
def test_wrong_arguments_get_one_line(bakery, way, words, message):
    bakery(way)

    result = diff(*words.split())

    assert (3, 1) == (result.exit_code, len(result.stderr.splitlines()))
    assert message in result.stderr


def test_plugin_names_the_sources_and_the_host_the_urls(bakery, monkeypatch):
    top = bakery("plugin")
    substitute(top, "mkdocs.yml", "[crds/]}", "[crds/], path: api}\nsite_url: https://example.org/docs")
    write(top, "docs/mixing.md", "# Mixing\n\n!!! note\n    ::: apiglot Mixer\n")
    commit(top)
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])
    monkeypatch.chdir(top / "docs")

    report = read_report("main...")

    assert (["field-removed"], {"", "api/example/oven-v1/"}) == (list_rules(report), list_urls(report))
    assert 'href="https://example.org/docs/api/example/oven-v1/#' in diff("main...", "--format", "html").stdout
    write_crd(top, "crds/mixer.yaml", "bowl", "hook", kind="Mixer")
    assert "mixing/" in list_urls(read_report("main..."))


def test_host_with_only_directives_has_no_reference_pages(bakery):
    top = bakery("plugin")
    substitute(top, "mkdocs.yml", "[crds/]}", "[crds/], pages: false}\nuse_directory_urls: false")
    commit(top)
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])

    assert {"index.html"} == list_urls(read_report("main"))


def test_host_loses_urls_with_its_pages_redirects_and_path(bakery):
    top = bakery("plugin")
    redirects = "  - redirects: {redirect_maps: {old.md: index.md}}\n"
    substitute(top, "mkdocs.yml", "/]}\n", "/], settings: {diff: {levels: {url-removed: error}}}}\n" + redirects)
    write(top, "docs/guide.md", "# Guide\n")
    write(top, "docs/kept.md", "# Kept\n")
    commit(top)
    substitute(top, "mkdocs.yml", "old.md", "kept.md")
    substitute(top, "mkdocs.yml", "sources:", "path: api, sources:")
    git(top, "rm", "-q", "docs/guide.md", "docs/kept.md")

    report = read_report("main")

    lost = {problem["path"] for problem in report["page_diff"]["problems"]}
    assert {"guide/", "old/"} == {url for url in lost if not url.startswith("reference/")}
    assert ("reference/example/oven-v1/" in lost, False) == (True, report["verdict"]["passed"])


def test_pull_request_that_adds_the_plugin_is_compared(bakery):
    top = bakery("folder")
    write(top, "shared.yml", "plugins: {apiglot: {sources: crds}}\n")
    write(top, "mkdocs.yml", f"INHERIT: shared.yml\nextra: !!python/object/apply:os.mkdir ['{top}/made']\n")
    write_crd(top, "crds/oven.yaml", *FIELDS[:-1])

    assert ["field-removed"] == list_rules(read_report("main"))
    assert not (top / "made").exists()


def test_moved_site_is_followed(bakery, monkeypatch):
    top = bakery("plugin")
    (top / "website").mkdir()
    git(top, "mv", "mkdocs.yml", "docs", "crds", "website")
    write_crd(top, "website/crds/oven.yaml", *FIELDS[:-1])
    monkeypatch.chdir(top / "website")

    report = read_report("main")

    assert (["field-removed"], [("moved", "mkdocs.yml")]) == (list_rules(report), list_notices(report))


@pytest.mark.parametrize("folder", [".", "api"])
def test_embedded_project_has_the_urls_of_its_host(bakery, monkeypatch, folder):
    top = bakery("project")
    configure(top / "api", "site: false")
    write(top, "mkdocs.yml", "site_name: Bakery\nplugins: [apiglot: {project: api, path: crds}]\n")
    write(top, "docs/index.md", "# Home\n\n::: apiglot Oven.spec\n")
    commit(top)
    substitute(top, "crds/oven.yaml", "The fuel", "The dry fuel")
    regenerate(top / "api", is_imported=True)
    monkeypatch.chdir(top / folder)

    assert {"", "crds/example/oven-v1/"} == list_urls(read_report("main..."))
    project = Project.load(top / "api")
    assert {"", "crds/example/oven-v1/"} == {page.url for page in project.diff("main...").pages.pages}
    assert project.diff("main...", api_only=True).pages is None
