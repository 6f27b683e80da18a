"""Small request bodies, and the samples that are built from them."""

from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.model.views.idioms import resolve_idioms

from tests.sources.build import api, document

STRING = {"type": "string"}
INTEGER = {"type": "integer"}
XML = "application/xml"
FORM, MULTIPART = "application/x-www-form-urlencoded", "multipart/form-data"
FILE = {"type": "string", "format": "binary"}


def ref(name):
    return {"$ref": f"#/components/schemas/{name}"}


def requiring(**fields):
    return {"type": "object", "required": list(fields), "properties": fields}


def build_samples(schema, media_type="application/json", schemas=None, **media):
    """Return the samples of a request and of a response with the same content."""
    payload = {"content": {media_type: {"schema": schema, **media}}}
    paths = {"/a": {"post": {"requestBody": payload, "responses": {"200": payload}}}}
    model = resolve_idioms(api(document({"openapi": "3.1.0", "paths": paths, "components": {"schemas": schemas}})))
    samples, (operation,) = BodySamples({each.name: each for each in model.definitions()}), model.standalone_operations
    return samples.build(operation, operation.body), samples.build(operation, operation.responses[0])


def load(source):
    model = resolve_idioms(api(source))
    return {each.id: each for each in model.standalone_operations}, BodySamples(
        {each.name: each for each in model.definitions()}
    )


def list_choices(schema, media_type="application/json", schemas=None, **media):
    paths = {"/a": {"post": {"requestBody": {"content": {media_type: {"schema": schema, **media}}}}}}
    operations, samples = load(document({"openapi": "3.1.0", "paths": paths, "components": {"schemas": schemas}}))
    return samples.list_choices(operations["post/a"], operations["post/a"].body)
