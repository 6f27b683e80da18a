"""Small OpenAPI schemas for the tests of internal parts."""

TEXT = {"type": "string"}
INTERNAL = {"x-internal": True}


def ref(name):
    return {"$ref": f"#/components/schemas/{name}"}


def record(**fields):
    return {"type": "object", "properties": fields}
