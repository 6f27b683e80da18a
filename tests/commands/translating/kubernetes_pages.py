"""A project with one kind from a document of Kubernetes, and pages in the layout of kubernetes.io to harvest."""

import json

from tests.i18n.projects import invoke, run

_HEAD = """\
---
api_metadata: {{apiVersion: "demo.k8s.io/v1", import: "k8s.io/api/demo/v1", kind: "{kind}"}}
content_type: "api_reference"
title: "{kind}"
---

`apiVersion: demo.k8s.io/v1`

## {kind} {{#{kind}}}

<hr>

"""


def import_ferry(project, fields):
    """Take in a release in which the kind Ferry has these descriptions."""
    name, gvk = "io.k8s.api.demo.v1.Ferry", {"group": "demo.k8s.io", "version": "v1", "kind": "Ferry"}
    properties = {field: {"type": "string", "description": text} for field, text in fields.items()}
    properties |= {"apiVersion": {"type": "string"}, "kind": {"type": "string"}}
    read = {
        "operationId": "readDemoV1Ferry",
        "x-kubernetes-action": "get",
        "x-kubernetes-group-version-kind": gvk,
        "parameters": [{"name": "name", "in": "path", "type": "string", "required": True}],
        "responses": {"200": {"description": "OK", "schema": {"$ref": f"#/definitions/{name}"}}},
    }
    document = {
        "swagger": "2.0",
        "info": {"title": "Kubernetes", "version": "v1.37.0"},
        "paths": {"/apis/demo.k8s.io/v1/ferries/{name}": {"get": read}},
        "definitions": {name: {"type": "object", "properties": properties, "x-kubernetes-group-version-kind": [gvk]}},
    }
    (project / "api.json").write_text(json.dumps(document))
    run(project, "import", project / "api.json")
    run(project, "update")


def create_project(folder, fields, locales="en,uk"):
    project = folder / "project"
    invoke("init", project, "--locales", locales, "--no-commit-pages")
    import_ferry(project, fields)
    return project


def harvest_ferry(project, english, ukrainian, *options):
    """Harvest a page with these descriptions, and return the state of each field in the report."""
    for language, fields in (("en", english), ("uk", ukrainian)):
        items = "".join(
            f"- **{name}** (string)\n\n  {text.replace('\n\n', '\n\n  ')}\n\n" for name, text in fields.items()
        )
        page = project.parent / language / "ferry-v1.md"
        page.parent.mkdir(exist_ok=True)
        page.write_text(_HEAD.format(kind="Ferry") + items, encoding="utf-8")
    words = ("--locale", "uk", project.parent / "uk", "--source-pages", project.parent / "en", "--format", "json")
    report, _ = json.JSONDecoder().raw_decode(run(project, "--quiet", "harvest", *words, *options))
    return {text["label"].removeprefix("Ferry."): text["state"] for text in report["pages"][0]["texts"]}
