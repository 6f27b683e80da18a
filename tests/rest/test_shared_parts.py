"""Overlays, `hide` and marks on a part that has several places in the source, or several uses in the model."""

import json

import pytest
import yaml
from apiglot.project import Project

from tests.rest.downloads import STRING, create_project, open_sources, read_copy, render, write_sources
from tests.rest.pages import OK, describe_api, json_body, ref
from tests.support.outputs import OUTPUTS

NEW = {"description": "Corrected."}
MARK = {"x-internal": True}


def describe_post(body, schemas=None, **keys):
    return describe_api({"/plots": {"post": {"requestBody": json_body(body), "responses": OK, **keys}}}, schemas or {})


def add_overlay(folder, stem, content):
    (page,) = (folder / "model").rglob(f"{stem}.yaml")
    write_sources(folder / "model/overlay", {page.relative_to(folder / "model").as_posix(): json.dumps(content)})
    return Project.load(folder)


def produce(folder, name):
    (output,) = (each for each in OUTPUTS if each.name == name)
    output.produce(folder)
    return {file.name: file.read_text(encoding="utf-8") for file in output.list_files(folder, "uk")}


@pytest.mark.parametrize("uses", [{"/a": ["404"], "/b": ["404"]}, {"/a": ["404", "410"]}])
@pytest.mark.parametrize("second", ["Corrected.", "Nothing here."])
def test_a_shared_response_is_corrected_only_if_all_its_uses_are(tmp_path, uses, second):
    paths = {path: {"get": {"responses": {code: {"$ref": "gone.yaml"} for code in uses[path]}}} for path in uses}
    create_project(tmp_path, describe_api(paths), {"gone.yaml": {"description": "Nothing here."}})
    texts = iter(["Corrected.", second])
    patches = {
        f"GET {path}": {"responses": [{"code": code, "description": next(texts)} for code in codes]}
        for path, codes in uses.items()
    }

    files = render(add_overlay(tmp_path, "discovery", {"patch": {"operations": patches}})).files

    assert [b"Corrected." in each.content for each in files] == ([True] if second == "Corrected." else [])


@pytest.mark.parametrize(
    ("corrected", "is_offered"), [(["Plot", "Bed"], True), (["Land", "Plot"], True), (["Plot"], False)]
)
def test_an_inherited_field_is_corrected_through_its_parent_or_all_heirs(tmp_path, corrected, is_offered):
    heirs = {name: {"allOf": [{"$ref": "Land.yaml"}, {"properties": {name: STRING}}]} for name in ("Plot", "Bed")}
    land = {"properties": {"size": STRING | {"description": "Its size."}}}
    create_project(tmp_path, describe_post(ref("Plot"), heirs), {"Land.yaml": land})

    for name in corrected:
        project = add_overlay(tmp_path, name.lower(), {"texts": {f"{name}.size": "Corrected."}})

    assert [b"Corrected." in each.content for each in render(project).files] == ([True] if is_offered else [])


def test_an_overlay_adds_a_description_to_inline_and_nested_items(tmp_path):
    fields = {
        "beds": {"type": "array", "items": {"properties": {"name": STRING}}},
        "rows": {"additionalProperties": {"type": "array", "items": {"type": "integer"}}},
    }
    create_project(tmp_path, describe_post(ref("Plot"), {"Plot": {"properties": fields}}))
    patch = {"beds": {"items": NEW}, "rows": {"items": {"items": NEW}}}
    add_overlay(tmp_path, "plot", {"patch": {"definitions": {"Plot": {"fields": patch}}}})

    exported = yaml.safe_load(produce(tmp_path, "source-folder")["api.yaml"])

    fields["beds"]["items"] |= NEW
    fields["rows"]["additionalProperties"]["items"] |= NEW
    assert exported["components"]["schemas"]["Plot"]["properties"] == fields


def test_a_hidden_parameter_takes_the_one_that_it_overrides_with_it(tmp_path):
    parameter = {"name": "zq", "in": "query", "schema": STRING}
    document = describe_post(STRING, parameters=[parameter | {"required": True}])
    document["paths"]["/plots"]["parameters"] = [parameter]

    assert "zq" not in json.dumps(read_copy(open_sources(tmp_path, document, hide=["parameters/zq"])))


@pytest.mark.parametrize("is_file_marked", [True, False])
def test_an_extension_does_not_bring_an_internal_file_into_an_export(tmp_path, is_file_marked):
    link, audit = {"$ref": "audit.yaml"}, {"properties": {"zq": STRING}}
    body = {"properties": {"name": STRING, "audit": link | ({} if is_file_marked else MARK)}}
    others = {"audit.yaml": audit | (MARK if is_file_marked else {})}
    create_project(tmp_path, describe_post(body, **{"x-model": link}), others)

    assert list(produce(tmp_path, "source-folder")) == ["api.yaml"]


@pytest.mark.parametrize("is_marked", [True, False])
def test_no_rule_names_a_withheld_field(tmp_path, is_marked):
    plot = {"properties": {"name": STRING, "zq": STRING | (MARK if is_marked else {})}}
    plot["dependentRequired"] = {"zq": ["name"]}
    plot["oneOf"] = [{"properties": {"zq": {"minLength": 1}}}, {"required": ["name"]}]
    create_project(tmp_path, describe_post({"allOf": [ref("Plot"), {"required": ["zq"]}]}, {"Plot": plot}))
    with (tmp_path / "apiglot.yml").open("a") as file:
        file.write("" if is_marked else "hide: [Plot.zq]\n")

    pages = produce(tmp_path, "pages")

    assert "name" in pages["plot.md"]
    assert [name for name, text in pages.items() if "zq" in text] == []
    assert "zq" not in json.dumps(read_copy(Project.load(tmp_path)))
