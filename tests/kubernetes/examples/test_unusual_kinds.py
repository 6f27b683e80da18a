"""Examples of kinds that have no spec, restrict their name, or use the formats of the CEL library."""

import pytest
from apiglot.kubernetes.examples.generating import generate_example
from apiglot.kubernetes.examples.manifest_yaml import parse_manifest

from tests.changes.test_object_names import RESTRICTIONS, build_derived_name_pair, restrict_name
from tests.kubernetes.cases import INT, NAMED_FORMATS, array, definitions_of, in_format, obj, rule, string, validate
from tests.sources.build import api, crd_data, document

CARGO = obj(crates=array(obj(content=string()) | {"required": ["content"]}), status=obj(count=INT))


def require_all(**fields):
    return obj(**fields) | {"required": list(fields)}


def build_crds():
    """Return a CRD for each case, by a name."""
    on_fields = require_all(**{name: rule(string(), in_format(name)) for name in NAMED_FORMATS})
    on_object = require_all(**dict.fromkeys(NAMED_FORMATS, string()))
    on_object["x-kubernetes-validations"] = [{"rule": in_format(name, f"self.{name}")} for name in NAMED_FORMATS]
    on_items = require_all(ids=array(rule(string(), in_format("uuid"))) | {"minItems": 1})
    roots = {"fields": obj(spec=on_fields), "object": obj(spec=on_object), "items": obj(spec=on_items), "cargo": CARGO}
    roots |= {str(each): restrict_name(obj(spec=obj(size=INT)), each) for each in RESTRICTIONS}
    return {name: crd_data(root) for name, root in roots.items()} | {"derived": build_derived_name_pair()[0]}


def generate(crd):
    model = api(document(crd))
    return parse_manifest(generate_example(model.resources[0], definitions_of(model)))


@pytest.mark.cel
@pytest.mark.parametrize("name", build_crds())
def test_the_kind_gets_a_valid_example(name):
    crd = build_crds()[name]

    assert validate(api(document(crd)), generate(crd)).is_valid


def test_a_kind_without_a_spec_shows_its_own_fields_but_no_status():
    manifest = generate(crd_data(CARGO))

    assert ["apiVersion", "kind", "metadata", "crates"] == list(manifest)
    assert [{"content": "<string>"}] == manifest["crates"]


def test_a_kind_without_a_spec_gets_no_more_than_its_required_value():
    manifest = generate(crd_data(CARGO | {"properties": CARGO["properties"] | {"size": INT}, "required": ["size"]}))

    assert ["apiVersion", "kind", "metadata", "size"] == list(manifest)
