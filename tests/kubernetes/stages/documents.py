"""Kubernetes documents and CRDs with the fields of any release, and descriptions of the test's choice."""

import json
from pathlib import Path

from apiglot import Project
from apiglot.kubernetes.stages.tables import load_tables

from tests.sources.build import crd_data

CORE = "io.k8s.api.core.v1."
POD = f"{CORE}Pod"
STORAGE_CLASS = "io.k8s.api.storage.v1.StorageClass"
DEVICE_CLASS = "io.k8s.api.resource.v1beta1.DeviceClass"
_SERVED = {
    DEVICE_CLASS: (
        "/apis/resource.k8s.io/v1beta1/deviceclasses",
        {"group": "resource.k8s.io", "version": "v1beta1", "kind": "DeviceClass"},
    ),
    POD: ("/api/v1/pods", {"group": "", "version": "v1", "kind": "Pod"}),
    STORAGE_CLASS: (
        "/apis/storage.k8s.io/v1/storageclasses",
        {"group": "storage.k8s.io", "version": "v1", "kind": "StorageClass"},
    ),
}


def kubernetes(release, texts=None, *, kinds=(POD,), version="unversioned"):
    """Return a Swagger document of a minor release. `texts` has descriptions by `Type.field`."""
    definitions, pending = {}, list(kinds)
    while pending:
        known = load_tables().types[pending.pop()]
        properties = {}
        for field in sorted(known.list_fields(release)):
            target = known.targets.get(field)
            properties[field] = {"$ref": f"#/definitions/{target}"} if target else {"type": "string"}
            properties[field]["description"] = (texts or {}).get(f"{known.name.rpartition('.')[2]}.{field}", "")
            pending += [target] if target and target not in definitions else []
        definitions[known.name] = {"type": "object", "properties": properties}
    paths = {}
    for name in kinds:
        path, gvk = _SERVED[name]
        definitions[name]["x-kubernetes-group-version-kind"] = [gvk]
        operation = {"operationId": f"create{gvk['kind']}", "x-kubernetes-action": "post"}
        paths[path] = {"post": operation | {"x-kubernetes-group-version-kind": gvk, "responses": {}}}
    info = {"title": "Kubernetes", "version": version}
    return {"swagger": "2.0", "info": info, "definitions": definitions, "paths": paths}


def fields_of(document, type_name):
    return document["definitions"][type_name]["properties"]


def inlined(type_name, release, texts=None):
    """Return the schema of a core type as a CRD generator writes it."""
    definitions = kubernetes(release, texts)["definitions"]

    def inline(schema):
        target = definitions[schema["$ref"].rpartition("/")[2]] if "$ref" in schema else schema
        properties = {name: inline(value) for name, value in target.get("properties", {}).items()}
        return {"type": target["type"], "description": schema.get("description", "")} | (
            {"properties": properties} if properties else {}
        )

    return inline(definitions[CORE + type_name])


def widget(**properties):
    """Return a CRD whose spec has these properties."""
    return crd_data({"type": "object", "properties": {"spec": {"type": "object", "properties": properties}}})


def save(folder: Path, document, name="swagger.json") -> Path:
    (folder / name).parent.mkdir(parents=True, exist_ok=True)
    (folder / name).write_text(json.dumps(document), encoding="utf-8")
    return folder / name


def opened(folder: Path, document, name="swagger.json", **settings) -> Project:
    return Project.from_sources(save(folder, document, name), settings=settings)


def shown(project, title, field):
    """Return the badges and the constraints of a field in its type's section."""
    sections = (section for page in project.outline.pages for section in getattr(page, "sections", ()))
    section = next(section for section in sections if section.title == title)
    details = next(entry.details for entry in section.fields if entry.name == field)
    return [str(badge.label) for badge in details.badges], list(map(str, details.constraints))
