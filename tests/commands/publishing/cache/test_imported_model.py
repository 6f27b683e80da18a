"""The model that an import leaves in the cache is the one that a teammate's clone reads from the files."""

import json
from pathlib import Path

import pytest
from apiglot import Project
from apiglot.commands.publishing.cache.models import load_imported_model, store_imported_model
from apiglot.model.api import Api
from apiglot.workspace.state import ProjectState

SPECS = Path(__file__).parents[3] / "specs"
DOCUMENTS = [SPECS / "greenhouse.yaml", SPECS / "harbour.yaml", SPECS / "crd-versions.yaml"]
DOCUMENTS += sorted(SPECS.glob("rest/*.yaml"))


def import_into(folder, *sources):
    project = Project.create(folder, locales=("en",), site=False)
    for source in sources:
        project.import_sources(source)
    return project


def assert_cache_equals_files(project):
    cached = load_imported_model(project.root, project.model_files)

    # Unlike ==, repr notices the order of keys, and 1 for 1.0 or True.
    assert repr(cached) == repr(ProjectState(project.root).imported)


@pytest.mark.parametrize("source", DOCUMENTS, ids=lambda path: path.name)
def test_the_cached_model_equals_the_files(tmp_path, source):
    assert_cache_equals_files(import_into(tmp_path, SPECS / "lamp.yaml", source))


@pytest.mark.parametrize(
    "name",
    [
        "crds",
        "openapi/kubernetes-1.36-swagger.json",
        "rest/museum.yaml",
        "rest/petstore.yaml",
        "rest-large/docker.yaml",
        "rest-large/openai.yaml",
        "rest-large/qdrant.json",
    ],
)
@pytest.mark.ci_cases(name=["rest/museum.yaml"])
def test_the_cached_model_of_a_real_document_equals_the_files(tmp_path, data, name):
    sources = sorted((data / name).glob("*.yaml")) if name == "crds" else [data / name]

    assert_cache_equals_files(import_into(tmp_path, *sources))


def write_kind(path, kind, uses):
    """Write a document with a kind. `uses` maps each of its types to the types of its fields."""
    definitions = {}
    for name, used in uses.items():
        fields = {each.lower(): {"$ref": f"#/definitions/io.light.v1.{each}"} for each in used}
        definitions[f"io.light.v1.{name}"] = {"type": "object", "properties": fields or {"id": {"type": "string"}}}
    gvk = {"group": "light.io", "version": "v1", "kind": kind}
    definitions[f"io.light.v1.{kind}"]["x-kubernetes-group-version-kind"] = [gvk]
    path.write_text(json.dumps({"swagger": "2.0", "info": {"title": "Light"}, "paths": {}, "definitions": definitions}))
    return path


def test_the_cached_model_equals_the_files_after_another_source_takes_over_a_type(tmp_path):
    lamp = {"Lamp": ["Base", "Shade"], "Base": ["Cord"], "Cord": [], "Shade": ["Trim"], "Trim": []}
    first = write_kind(tmp_path / "lamp.json", "Lamp", lamp)
    second = write_kind(tmp_path / "vase.json", "Vase", {"Vase": ["Base"], "Base": []})

    assert_cache_equals_files(import_into(tmp_path / "project", first, second))


def test_an_edit_of_a_model_file_takes_effect(tmp_path):
    import_into(tmp_path, SPECS / "lamp.yaml")
    file = tmp_path / "model/light/lamp-v1.yaml"
    file.write_text(file.read_text(encoding="utf-8").replace("plural: lamps", "plural: lanterns"), encoding="utf-8")

    assert [resource.plural for resource in Project.load(tmp_path).imported.resources] == ["lanterns"]


def test_a_dry_run_leaves_nothing_in_the_cache(tmp_path):
    project = import_into(tmp_path)

    result = project.import_sources(SPECS / "lamp.yaml", dry_run=True)

    assert load_imported_model(tmp_path, result.files) is None


def test_the_cached_model_is_not_used_after_a_model_file_is_renamed(tmp_path):
    store_imported_model(tmp_path, {"light/lamp-v1.yaml": b"kind: Lamp"}, Api())

    assert load_imported_model(tmp_path, {"light/lamp-v1.yaml": b"kind: Lamp"}) == Api()
    assert load_imported_model(tmp_path, {"garden/lamp-v1.yaml": b"kind: Lamp"}) is None
