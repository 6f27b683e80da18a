"""Kinds that have no spec, restrict their name, or use the formats of the CEL library."""

from apiglot.kubernetes.examples.generating import generate_example
from apiglot.kubernetes.examples.manifest_yaml import parse_manifest

from tests.changes.name_restrictions import RESTRICTIONS, build_derived_name_pair, restrict_name
from tests.kubernetes.cases import INT, NAMED_FORMATS, array, definitions_of, in_format, obj, rule, string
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
