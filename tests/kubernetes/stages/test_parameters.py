"""A gated query parameter has the stage, feature gate and first release of its field."""

import re
import shutil

import pytest
from apiglot import Project
from apiglot.bundled import bundled_path
from apiglot.kubernetes.stages.tables import load_tables

from tests.kubernetes.stages.documents import kubernetes, opened, shown
from tests.model.short_forms.lamp import LAMP, PAGE
from tests.site.projects import write_files

META = "io.k8s.apimachinery.pkg.apis.meta.v1"
UNSAFE = "ignoreStoreReadErrorWithClusterBreakingPotential"


def show_parameter(project, name):
    (details,) = (partial.entry.details for partial in project.outline.partials if partial.name == name)
    return [str(badge.label) for badge in details.badges], list(map(str, details.constraints))


def describe_kubernetes(release):
    """Return a document with Pod, whose operation has both parameters, and with the types of their fields."""
    document = kubernetes(release, version=f"v1.{release}.0")
    for name in ("DeleteOptions", "ListMeta"):
        known = load_tables().types[f"{META}.{name}"]
        properties = {field: {"type": "string"} for field in known.list_fields(release)}
        document["definitions"][known.name] = {"type": "object", "properties": properties}
    (path,) = document["paths"].values()
    (operation,) = path.values()
    operation["parameters"] = [{"name": name, "in": "query", "type": "string"} for name in (UNSAFE, "shardSelector")]
    for code, name in (("201", "DeleteOptions"), ("202", "ListMeta")):
        operation["responses"][code] = {"description": "OK", "schema": {"$ref": f"#/definitions/{META}.{name}"}}
    return document


@pytest.mark.parametrize(
    ("release", "name", "field", "badges"),
    [
        (36, UNSAFE, ("DeleteOptions", UNSAFE), ["alpha", "off by default", "added in 1.32"]),
        (37, UNSAFE, ("DeleteOptions", UNSAFE), ["beta", "added in 1.32"]),
        (37, "shardSelector", ("ListMeta", "shardInfo"), ["alpha", "off by default", "added in 1.36"]),
        (38, "shardSelector", ("ListMeta", "shardInfo"), ["beta", "added in 1.36"]),
    ],
)
def test_an_imported_parameter_shows_what_its_field_shows(tmp_path, release, name, field, badges):
    project = opened(tmp_path, describe_kubernetes(release))

    assert show_parameter(project, name) == shown(project, *field)
    assert show_parameter(project, name)[0] == badges


def test_a_hand_written_parameter_follows_the_release_setting(tmp_path):
    shutil.copytree(
        bundled_path("model"), tmp_path / "model", ignore=shutil.ignore_patterns("api.yaml", "changes.yaml")
    )
    for file in tmp_path.glob("model/**/*.yaml"):
        file.write_text(re.sub(r"(?m)^source: .*\n", "", file.read_text("utf-8")), "utf-8")
    write_files(tmp_path, {"apiglot.yml": "release: Kubernetes 1.36"})

    badges, constraints = show_parameter(Project.load(tmp_path), UNSAFE)

    assert {"alpha", "off by default", "added in 1.32"} <= set(badges)
    assert "Feature gate: AllowUnsafeMalformedObjectDeletion (off by default in Kubernetes 1.36)" in constraints


def test_a_custom_resource_gives_dated_facts_because_its_cluster_is_unknown(tmp_path):
    write_files(tmp_path, {"apiglot.yml": "title: Lamps", f"model/{PAGE}": LAMP})

    badges, constraints = show_parameter(Project.load(tmp_path), "shardSelector")

    assert badges == []
    assert constraints == [
        "In Kubernetes: added in 1.36, available by default from 1.38",
        "Feature gate: ShardedListAndWatch",
        # The built-in text says alpha. Rewording it would cost existing projects their translation of it.
        "The stage or gate in the description is out of date",
    ]


def test_a_rest_parameter_of_the_same_name_has_no_stage(tmp_path):
    parameter = {"name": "shardSelector", "in": "query", "schema": {"type": "string"}}
    operation = {"parameters": [parameter], "responses": {"200": {"description": "OK"}}}
    document = {"openapi": "3.0.3", "info": {"title": "Books", "version": "1"}, "paths": {"/books": {"get": operation}}}

    assert show_parameter(opened(tmp_path, document), "shardSelector") == ([], [])
