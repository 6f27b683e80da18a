"""A source cannot change unnoticed behind a hand-written part, and `--discard-edits` follows the model's format."""

import json
import re
import shutil

import pytest
from apiglot.model.storage.files import FORMAT
from apiglot.project import Project

from tests.commands.comparing.commits import commit
from tests.commands.importing.handwritten import Site, create_rest_document
from tests.compat.project_0_8 import INPUTS
from tests.support.git_commands import git

BUOY = "model/sea/buoy-v1.yaml"
OWN_BUOY = """\
group: sea.example.com
version: v1
kind: Buoy
plural: buoys
scope: Cluster
operations: {extends: standard, drop: [patch]}
definitions:
- name: Buoy
  fields:
  - {name: depth, type: integer, default: 12, description: Our depth.}
"""
OWN_BOOK = """\
definitions:
- name: Book
  fields:
  - {name: title, type: string, required: true}
  - {name: pages, type: integer}
"""
OWN_OPERATION = """\
operations:
- {id: ping, tag: Shop, method: GET, path: /ping, parameters: [loud], responses: [{code: 204}]}
"""
SETTINGS = "title: Sea\nlocales: [en]\nsources: {api: api.yaml}\n"


@pytest.fixture
def sea(project, apiglot):
    site = Site(project, apiglot)
    site.write("apiglot.yml", SETTINGS)
    site.write(BUOY, OWN_BUOY)
    shutil.copy(INPUTS / "buoy.yaml", project / "api.yaml")
    return site


@pytest.fixture
def shop(project, apiglot):
    site, document = Site(project, apiglot), create_rest_document()
    document["definitions"]["Book"]["required"] = ["title"]
    loud = {"name": "loud", "in": "query", "type": "boolean"}
    ping = {"operationId": "ping", "tags": ["Shop"], "parameters": [loud], "responses": {"204": {"description": "OK"}}}
    document["paths"]["/ping"] = {"get": ping}
    site.write("apiglot.yml", SETTINGS)
    site.write("api.yaml", json.dumps(document))
    site.write("model/definitions/book.yaml", OWN_BOOK)
    site.write("model/discovery.yaml", OWN_OPERATION)
    site.write("model/parameters.yaml", "parameters:\n- {key: loud, name: loud, in: query, type: boolean}\n")
    return site


def list_differences(site):
    findings = Project(site.root).check(only=["model"])
    return [(each.severity, each.file, each.line) for each in findings if each.check == "source-differs"]


def test_one_sync_gives_a_clean_project_although_the_source_states_no_default(sea):
    assert "review:" not in sea.run("sync")

    assert () == Project(sea.root).check(only=["model"])


@pytest.mark.parametrize(
    ("old", "new", "severity", "line"),
    [
        ("type: integer", "type: string", "error", 10),
        ("type: integer", "type: integer, default: 5", "error", 10),
        ("depth:", "light: {type: string}\n          depth:", "warning", 8),
        ("scope: Cluster", "scope: Namespaced", "error", 8),
        ("name: v1", "name: v2", "error", 0),
    ],
)
def test_a_difference_from_a_crd_is_a_finding(sea, old, new, severity, line):
    sea.run("import")
    sea.edit("api.yaml", old, new)
    sea.run("import")

    assert [(severity, BUOY, line)] == list_differences(sea)


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ('"/ping"', '"/pong"', ("error", "model/discovery.yaml", "ping")),
        (
            '"boolean"}',
            '"boolean"}, {"name": "to", "in": "query", "type": "string", "required": true}',
            ("error", "model/discovery.yaml", "ping"),
        ),
        ('"boolean"', '"boolean", "required": true', ("error", "model/parameters.yaml", "key: loud,")),
        # Clients only read a Book, so it may gain a required field but not lose one.
        ('["title"]', '["title", "pages"]', ("warning", "model/definitions/book.yaml", "pages")),
        ('["title"]', "[]", ("error", "model/definitions/book.yaml", "title")),
    ],
)
def test_a_difference_from_a_rest_api_is_a_finding(shop, old, new, expected):
    shop.run("import")
    shop.edit("api.yaml", old, new)
    shop.run("import")

    ((severity, file, line),) = list_differences(shop)
    assert expected[:2] == (severity, file)
    assert expected[2] in shop.read(file).splitlines()[line - 1]


def test_a_removed_field_fails_ci_until_it_is_dismissed(sea):
    sea.run("sync")
    git(sea.root, "init")
    commit(sea.root)
    sea.edit("api.yaml", "depth:", "draught:")

    annotations = sea.run("check", "--only", "model", "--format", "github", code=1)
    assert f"::error title=source-differs,file={BUOY},line=10::" in annotations
    assert "the source lacks Buoy.depth" in sea.run("diff", "HEAD", "--api-only", code=1)

    (entry,) = re.findall(r"the source lacks Buoy.depth; .* `checks.ignore`: (.*)", sea.run("check", code=1))
    sea.write("apiglot.yml", f"{SETTINGS}checks: {{ignore: [{entry}]}}")

    assert [("warning", BUOY, 8)] == list_differences(sea)
    assert "depth" not in sea.run("import")
    sea.run("diff", "HEAD", "--api-only")


def test_the_policy_of_the_diff_decides_what_fails(sea):
    sea.write("apiglot.yml", SETTINGS + "diff: {levels: {type-changed: info}}")
    sea.edit("api.yaml", "type: integer", "type: string")

    assert [("warning", BUOY, 10)] == list_differences(sea)


def test_a_kind_that_the_source_never_had_does_not_differ(sea):
    sea.write("model/sea/raft-v1.yaml", OWN_BUOY.replace("Buoy", "Raft").replace("buoys", "rafts"))

    assert [] == list_differences(sea)


@pytest.mark.parametrize("header", ["", "format: 8", "format: 9", f"format: {FORMAT}"])
def test_discarding_edits_keeps_and_names_the_handwritten_files(sea, header):
    if header:
        sea.write("model/api.yaml", header)

    output = sea.run("import", "--discard-edits", "--quiet")

    assert f"warning: --discard-edits keeps the hand-written parts of {BUOY};" in output
    assert OWN_BUOY == sea.read(BUOY)


def test_in_format_7_discarding_edits_replaces_a_kind(sea):
    sea.write("model/api.yaml", "format: 7")

    output = sea.run("import", "--discard-edits")

    assert "The depth in metres." == sea.field("depth").description
    assert OWN_BUOY == sea.read("model/.backup/sea/buoy-v1.yaml")
    assert "saved: model/.backup/sea/buoy-v1.yaml" in output
    assert () == Project(sea.root).check(only=["model"])


def test_in_format_7_discarding_edits_replaces_only_the_clashing_parts(shop):
    shop.write("model/discovery.yaml", OWN_OPERATION + "- {id: own, tag: Shop, method: GET, path: /own}\n")
    shop.run("import")
    shop.write("apiglot.yml", SETTINGS.replace("[en]", "[en, de]"))
    shop.edit("model/api.yaml", f"format: {FORMAT}", "format: 7")
    operations = shop.read("model/discovery.yaml")

    shop.run("import", "--discard-edits", "--update")

    assert ["GET /own"] == [operation.request for operation in shop.api.standalone_operations if not operation.source]
    assert "Their words." == shop.field("title").description
    assert operations == shop.read("model/.backup/discovery.yaml")
    assert OWN_BOOK == shop.read("model/.backup/definitions/book.yaml")
