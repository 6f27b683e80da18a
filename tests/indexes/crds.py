"""A CRD with nested fields."""

NEST = {"type": "object", "properties": {"size": {"type": "integer"}}}
SPEC = {
    "type": "object",
    "description": "The desired state. It never changes.",
    "required": ["nests"],
    "properties": {
        "mode": {
            "type": "string",
            "description": "With `a < b`. Defaults to Now.",
            "enum": ["Now", "Later"],
        },
        "count": {"type": "integer", "default": 3},
        "motto": {"type": "string", "default": "A default that is too long to stand beside a name"},
        "a/<b>": {"type": "string"},
        "nests": {"type": "array", "items": NEST},
        "byName": {"type": "object", "additionalProperties": NEST},
    },
}


def crd(group, kind, plural, *versions):
    schema = {"openAPIV3Schema": {"type": "object", "description": "A bird. It flies.", "properties": {"spec": SPEC}}}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}.example.com"},
        "spec": {
            "group": f"{group}.example.com",
            "scope": "Namespaced",
            "names": {"kind": kind, "plural": plural, "shortNames": [plural[:2]]},
            "versions": [
                {"name": name, "served": True, "storage": name == "v1", "schema": schema} for name in versions
            ],
        },
    }
