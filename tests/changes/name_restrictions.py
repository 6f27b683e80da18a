"""CRDs that restrict the names of their objects."""

from tests.kubernetes.cases import obj, rule, string
from tests.sources.build import crd_data

RULES = "x-kubernetes-validations"
NAME_RULES = (
    "self.metadata.name == 'main'",
    '"cluster" == self.metadata.name',
    "self.metadata.name in ['default', 'main']",
    "self.metadata.name != 'example' && self.metadata.name.size() < 4",
    "self.metadata.name.matches('^pool-[0-9]+$')",
    "self.metadata.name.startsWith('team-') && self.metadata.name.endsWith('.org')",
    "size(self.metadata.name) > 20",
)
NAME_SCHEMAS = (
    {"enum": ["main"]},
    {"pattern": "^(default|global)$"},
    {"maxLength": 4},
    {"minLength": 12, "pattern": "^x[0-9]+$"},
    {RULES: [{"rule": "self == 'cluster'"}]},
)
RESTRICTIONS = (*NAME_RULES, *NAME_SCHEMAS)


def restrict_name(root, restriction):
    """Return a root schema with a CEL rule on the name, or with a schema of the name."""
    if isinstance(restriction, str):
        return root | {RULES: [*root.get(RULES, ()), {"rule": restriction}]}
    metadata = obj(name={"type": "string"} | restriction)
    return root | {"properties": root.get("properties", {}) | {"metadata": metadata}}


def build_singleton_pairs(restriction):
    """Return old and new CRDs that differ in the spec, at the root, and in a field that is left out."""
    old = obj(spec=obj(sign=string(pattern="^[a-z.]+$"), size={"type": "integer"}))
    narrowed = obj(spec=obj(sign=string(pattern="^[a-z]+$"), size={"type": "integer"}))
    limited = rule(old, "!has(self.spec) || !has(self.spec.size) || self.spec.size < 5")
    required = old | {"required": ["spec"]}
    return [
        [crd_data(restrict_name(root, restriction)) for root in (old, new)] for new in (narrowed, limited, required)
    ]


def build_derived_name_pair():
    def build(pattern):
        spec = obj(zone=string(), sign=string(pattern=pattern)) | {"required": ["zone"]}
        return crd_data(rule(obj(spec=spec) | {"required": ["spec"]}, "self.metadata.name == 'dns.' + self.spec.zone"))

    return build("^[a-z.]+$"), build("^[a-z]+$")
