"""A document that is imported, taken over as a hand-written model and written again describes the same API."""

import json

import pytest
from openapi_spec_validator import OpenAPIV31SpecValidator

from tests.support.command_line import run_apiglot
from tests.support.data_folder import require_data
from tests.writers.openapi.takeover import take_over

pytestmark = pytest.mark.slow

# The reasons for the differences that remain:
TITLES = {"title-changed"}
"""The document has these titles, but an import of OpenAPI 3 drops a title that repeats a name."""
INLINE_TYPES = {"type-changed", "definition-added", "definition-removed"}
"""An inline object becomes a component, whose name cannot have the slashes and braces of a path."""
IMPLIED_JSON = {"media-type-added"}
"""Swagger 2 need not name a media type. OpenAPI 3 must, and gets the JSON that the samples send."""
IDLE_MEDIA_TYPES = {"media-type-removed"}
"""Swagger 2 can have `produces` without a body."""
SCHEME = {"server-added", "server-removed"}
"""`//example.com` becomes `https://example.com`, as on the pages."""
RAW_PATTERNS = {"schema-rule-added", "schema-rule-removed"}
"""The diff compares `patternProperties` as text, in which an inline object has become a reference."""

CORPUS = {
    "guru-adyen-com": set(),
    "guru-amadeus-com": TITLES,
    "guru-daniweb-com": INLINE_TYPES,
    "guru-etmdb-com": set(),
    "guru-fulfillment-com": TITLES | {"definition-removed"},
    "guru-patrowl-local": set(),
    "guru-reverb-com": INLINE_TYPES,
    "guru-ticketmaster-com": SCHEME,
    "sw2-desk365": TITLES | IMPLIED_JSON,
    "sw2-linkmobility": TITLES | IMPLIED_JSON,
    "sw2-monday": TITLES | IMPLIED_JSON,
    "sw2-public360": TITLES | IMPLIED_JSON,
    "sw2-redque": IDLE_MEDIA_TYPES,
    "sw2-staffcircle": TITLES | IMPLIED_JSON,
}
OWN = {
    "author": set(),
    "choices": set(),
    "composition": TITLES,
    "curl-bodies": set(),
    "gallery": set(),
    "idioms": set(),
    "openapi-3.1": set(),
    "patterns": RAW_PATTERNS,
}


def list_differences(original, folder):
    """Return the rules of the diff between a document and its round trip, which must be valid and pass."""
    take_over(original, folder)
    written = folder / "openapi.json"
    run_apiglot("generate", "--project", folder, "--format", "source", "--output", written)

    validator = OpenAPIV31SpecValidator(json.loads(written.read_text(encoding="utf-8")))
    assert [error.message for error in validator.iter_errors()] == []
    changes = json.loads(run_apiglot("diff", original, written, "--api-only", "--format", "json").stdout)["changes"]
    assert [change for change in changes if change["level"] == "error"] == []
    return {change["rule"] for change in changes}


@pytest.mark.parametrize("name", OWN)
def test_each_feature_of_openapi_survives(root, tmp_path, name):
    assert OWN[name] == list_differences(root / f"tests/specs/rest/{name}.yaml", tmp_path)


def test_a_slip_that_validators_refuse_is_corrected_without_a_breaking_change(tmp_path):
    parameters = [
        {"name": "all", "in": "query", "schema": {"type": "boolean", "default": "false"}},
        {"name": "sizes", "in": "query", "schema": {"type": "array", "items": {"type": "string"}, "enum": ["s", "m"]}},
    ]
    operation = {"parameters": parameters, "responses": {"200": {"description": "OK"}}}
    document = {"openapi": "3.0.3", "info": {"title": "Shop", "version": "1"}, "paths": {"/hats": {"get": operation}}}
    (tmp_path / "api.json").write_text(json.dumps(document))

    assert list_differences(tmp_path / "api.json", tmp_path / "project") == set()


@pytest.mark.data
@pytest.mark.parametrize("name", CORPUS)
@pytest.mark.ci_cases(name=list(CORPUS)[:2])
def test_a_real_document_survives(tmp_path, name):
    assert CORPUS[name] == list_differences(require_data(f"corpus/{name}.json"), tmp_path)
