"""References to other files and to any JSON Pointer."""

import json

import pytest
from apiglot.config import ConfigFile
from apiglot.errors import SourceError
from apiglot.sources import Limits
from apiglot.workspace.source_files import read_documents

from tests.sources.build import api, definition, result, v3


@pytest.fixture
def load(tmp_path):
    def run(ref, files, *, source="api/main.json", source_root="", **options):
        main = {"openapi": "3.1.0", "components": {"schemas": {"Main": {"properties": {"a": {"$ref": ref}}}}}}
        for name, content in (files | {"api/main.json": json.dumps(main)}).items():
            (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
            (tmp_path / name).write_text(content)
        return result(*read_documents(str(tmp_path / source), ConfigFile(source_root=source_root), tmp_path), **options)

    return run


@pytest.mark.parametrize("source", ["api", "api/main.json"])
def test_files_can_form_cycles_and_share_a_name(load, source):
    files = {
        "api/my lamps/Item.yaml": "properties: {a: {$ref: ../rooms/Item.yaml}, b: {$ref: '#'}}",
        "api/rooms/Item.yaml": "properties: {a: {$ref: '../main.json#/components/schemas/Main'}}\nenum: [NO]",
    }

    found = load("my%20lamps/Item.yaml", files, source=source)

    targets = {each.name: [field.type.name for field in each.fields] for each in found.api.definitions()}
    assert {"Main": ["Item"], "Item": ["RoomsItem", "Item"], "RoomsItem": ["Main"]} == targets
    assert ((), "NO") == (found.left_out, definition(found.api, "RoomsItem").enum[0].value)


@pytest.mark.parametrize("ref", ["#/components/schemas/A/$defs/B", "#/$defs/B", "#b", "urn:example:b"])
def test_defs_anchors_and_ids_resolve(ref):
    inner = {"$anchor": "b", "$id": "urn:example:b", "type": "string"}
    model = api(v3({"A": {"$defs": {"B": inner}, "properties": {"a": {"$ref": ref, "maxLength": 3}}}}), strict=True)
    (field,) = definition(model, "A").fields

    assert ("B", 3, "string") == (field.type.name, field.max_length, str(definition(model, "B").type))


@pytest.mark.parametrize(
    ("ref", "cause"),
    [
        ("../Other.yaml", "source_root"),
        ("link.yaml", "source_root"),
        ("gone.yaml", "does not exist"),
        ("https://example.invalid/a.yaml", "never fetched"),
    ],
)
def test_an_unreadable_reference_names_its_cause(load, tmp_path, ref, cause):
    (tmp_path / "api").mkdir()
    (tmp_path / "api/link.yaml").symlink_to(tmp_path / "Other.yaml")

    found = load(ref, {"Other.yaml": "type: string"})

    assert ["Main"] == [each.name for each in found.api.definitions()]
    assert cause in found.api.sources[0].left_out[0].explanation
    with pytest.raises(SourceError, match=cause):
        load(ref, {}, strict=True)


def test_the_root_can_be_widened(load):
    assert "string" == str(
        definition(load("../Other.yaml", {"Other.yaml": "type: string"}, source_root=".").api, "Other").type
    )


def test_an_error_names_the_referenced_file(load):
    with pytest.raises(SourceError, match=r"^api/A\.yaml#/maximum: "):
        load("A.yaml", {"api/A.yaml": "maximum: many"})


@pytest.mark.parametrize(("name", "limit"), [("size", 250), ("nodes", 70), ("aliases", 30)])
def test_limits_apply_to_the_files_together(load, name, limit):
    filler = f"enum: &a {[1] * 20}\nexample: *a\n"
    files = {"api/A.yaml": filler + "$ref: B.yaml", "api/B.yaml": filler}

    load("B.yaml", files, limits=Limits(**{name: limit}))
    with pytest.raises(SourceError, match=f"limits.{name}"):
        load("A.yaml", files, limits=Limits(**{name: limit}))


@pytest.mark.parametrize("ref", ["Lamp.yaml", "https://example.org/schemas/Lamp.json"])
def test_an_unresolved_file_is_shown_by_its_name_not_its_extension(load, ref):
    (field,) = definition(load(ref, {}).api, "Main").fields

    assert "Lamp" == field.type.name
