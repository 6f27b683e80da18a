"""The YAML of a selected field has what the schema needs beside it. tests/server tries real kinds on a server."""

import json

import pytest
import yaml
from apiglot import Project

from tests.fragments.yaml_fragments import Trees
from tests.indexes.crds import crd
from tests.kubernetes.stages.documents import STORAGE_CLASS, fields_of, kubernetes, opened

KIND = "farm.example.com/v1 Goose"
TEXT = {"type": "string"}


def obj(required=(), rules=(), **properties):
    validations = {"x-kubernetes-validations": [{"rule": rule} for rule in rules]}
    return {"type": "object", "required": list(required), "properties": properties} | validations


SPEC = obj(
    ["owner"],
    owner=obj(["name"], name=TEXT, phone=TEXT),
    moves=obj(
        ["type"],
        ["has(self.walk) ? self.type == 'Walk' : true", "!(!has(self.walk) && self.type == 'Walk')"],
        type=TEXT | {"enum": ["Rest", "Walk"]},
        walk=obj(speed={"type": "integer", "default": 3}),
    ),
    home=obj(nest=TEXT, pond=TEXT, note=TEXT) | {"oneOf": [{"required": ["nest"]}, {"required": ["pond"]}]},
    answer=TEXT | {"enum": ["", "no", "a: b"]},
    cage=obj(rules=["has(self.door.lock)"], door=obj(lock=TEXT), size=TEXT),
)


@pytest.fixture(scope="module")
def trees(tmp_path_factory):
    document = crd("farm", "Goose", "geese", "v1")
    document["spec"]["versions"][0]["schema"] = {"openAPIV3Schema": obj(spec=SPEC)}
    path = tmp_path_factory.mktemp("farm") / "crd.json"
    path.write_text(json.dumps(document))
    return Trees(Project.from_sources(path))


@pytest.mark.parametrize(
    ("path", "value", "is_complete"),
    [
        ("moves.walk.speed", {"type": "Walk", "walk": {"speed": 3}}, True),
        ("moves", {"type": "Rest"}, True),
        ("home.note", {"nest": "<string>", "note": "<string>"}, True),
        ("home.pond", {"pond": "<string>"}, True),
        ("answer", "no", True),
        ("cage.size", {"size": "<string>"}, False),
    ],
)
def test_a_fragment_has_its_required_siblings_and_real_values(trees, path, value, is_complete):
    (fragment,) = trees.build_fragments({KIND: [f"spec.{path}"]})[KIND]
    spec = yaml.safe_load(fragment.text)["spec"]

    assert ["name"] == list(spec.pop("owner"))
    assert ({path.partition(".")[0]: value}, is_complete) == (spec, fragment.is_complete)


def test_a_named_object_without_fields_is_written_as_an_empty_one(tmp_path):
    document = kubernetes(36, kinds=(STORAGE_CLASS,))
    document["definitions"] |= {"Basic": {"type": "object"}, "Colour": TEXT, "Anything": {}}
    references = {name.lower(): {"$ref": f"#/definitions/{name}"} for name in ("Basic", "Colour", "Anything")}
    fields_of(document, STORAGE_CLASS).update(references, basics={"type": "array", "items": references["basic"]})
    kind, expected = "storage.k8s.io/v1 StorageClass", {"basic": {}, "basics": [{}]}
    expected |= {"colour": "<Colour>", "anything": "<Anything>"}

    fragments = Trees(opened(tmp_path, document)).build_fragments({kind: list(expected)})[kind]

    assert expected == {name: yaml.safe_load(each.text)[name] for name, each in zip(expected, fragments, strict=True)}
