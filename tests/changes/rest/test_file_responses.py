"""OpenAPI 3.1 describes a file by its media type alone, so a response that drops `format: binary` stays the same."""

import pytest

from tests.changes.schemas.families import list_findings, ref
from tests.sources.build import api, document

FILE = {"schema": {"type": "string", "format": "binary"}}
JSON = {"application/json": {"schema": {"type": "object", "properties": {"url": {"type": "string"}}}}}


def respond(content):
    operation = {"responses": {"200": {"description": "A photo.", "content": content}}}
    components = {"schemas": {"File": FILE["schema"]}}
    return api(document({"openapi": "3.1.0", "paths": {"/photo": {"get": operation}}, "components": components}))


@pytest.mark.parametrize("others", [{}, JSON, {"image/gif": FILE}])
@pytest.mark.parametrize("new", [{}, {"schema": {}}])
@pytest.mark.parametrize("old", [FILE, {"schema": ref("File")}])
def test_a_file_needs_no_schema(old, new, others):
    (change,) = list_findings(respond({"image/png": old} | others), respond({"image/png": new} | others))

    assert (change.rule, change.level) == ("type-changed", "info")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ({"image/png": FILE}, {}),
        ({"image/*": FILE}, {"application/json": {}}),
        ({"image/png": {"schema": {"type": "string", "format": "byte"}}}, {"image/png": {}}),
        (JSON, {"application/json": {}}),
    ],
)
def test_a_lost_file_or_another_lost_schema_is_still_an_error(old, new):
    changes = list_findings(respond(old), respond(new))

    assert ("type-changed", "error") in [(change.rule, change.level) for change in changes]
