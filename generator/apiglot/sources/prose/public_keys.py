"""The keys of an OpenAPI document that a published copy keeps: the standard ones, and extensions that pages show."""

from functools import cache
from typing import Any

from apiglot.sources.prose.comments import remove_comments
from apiglot.sources.prose.places import LIST, MAP, find_child_kind, list_prose_keys
from apiglot.sources.schemas.keywords import VALUE_NAMES

PROSE = "prose"
DATA = "data"
"""A value that is copied whole, such as an example. Its keys are the author's, whatever they look like."""

_SERIALIZATION = "style explode allowReserved"
_SWAGGER_VALUE = (
    "type format collectionFormat default enum maximum exclusiveMaximum minimum exclusiveMinimum multipleOf "
    "maxLength minLength pattern maxItems minItems uniqueItems x-nullable"
)
_URLS = "authorizationUrl deviceAuthorizationUrl tokenUrl refreshUrl"
_DATA_KEYS = {
    "document": "openapi swagger jsonSchemaDialect host basePath schemes consumes produces security",
    "info": "version termsOfService",
    "contact": "name url email",
    "license": "name url identifier",
    "link": "url operationId operationRef parameters requestBody",
    "server": "url name",
    "variable": "default enum",
    "tag": "name parent kind",
    "tag group": "tags",
    "security scheme": f"type name in scheme bearerFormat openIdConnectUrl oauth2MetadataUrl deprecated flow {_URLS}",
    "flow": _URLS,
    "operation": "operationId tags deprecated security consumes produces schemes x-sunset",
    "code sample": "lang source",
    "parameter": f"name in required deprecated allowEmptyValue example {_SERIALIZATION} {_SWAGGER_VALUE}",
    "body": "required",
    "response": "examples",
    "media type": "example",
    "encoding": f"contentType {_SERIALIZATION}",
    "example": "value dataValue serializedValue externalValue",
    "discriminator": "propertyName mapping defaultMapping",
    "xml": "name namespace prefix attribute wrapped nodeType",
}
_WITHOUT_PROSE = {
    "info": {"contact": "contact", "license": "license"},
    "schema": {"discriminator": "discriminator", "xml": "xml", "dependencies": MAP + "schema"},
}
"""The objects that `places.py` does not enter."""
_SCHEMA_EXTENSIONS = ("x-nullable", "x-kubernetes-")
_VALUE_ANNOTATIONS = ("x-sunset", *VALUE_NAMES)
"""Pages show these for a schema or parameter. They restrict no value, so a raw rule omits them."""
_UNSHOWN_KEYWORDS = frozenset({"$comment", "id", "name", "summary"})
_IDENTIFIERS = frozenset({"$id", "$anchor", "$schema"})
"""These are left out: once the files are joined, they would change the targets of the references below them."""


@cache
def classify_key(kind: str, key: str) -> str | None:
    """Return `PROSE`, `DATA` or the kind of a key's value, or None if a published copy omits the key."""
    if child := _WITHOUT_PROSE.get(kind, {}).get(key) or find_child_kind(kind, key):
        return child
    if key in list_prose_keys(kind):
        return PROSE
    if kind in ("schema", "parameter") and key in _VALUE_ANNOTATIONS:
        return DATA
    if kind == "schema":
        # Pages show any other keyword as a rule.
        is_keyword = not key.startswith("x-") and key not in _UNSHOWN_KEYWORDS | _IDENTIFIERS
        return DATA if is_keyword or key.startswith(_SCHEMA_EXTENSIONS) else None
    return DATA if key in _DATA_KEYS.get(kind, "").split() else None


def remove_notes(value: Any, kind: str = "schema") -> Any:
    """Return a raw schema without its comments and unknown extensions. All keywords that restrict a value stay."""
    if isinstance(value, list):
        return [remove_notes(item, kind.removeprefix(LIST)) for item in value]
    if not isinstance(value, dict):
        return remove_comments(value) if kind == PROSE and isinstance(value, str) else value
    if kind in (DATA, PROSE):
        return value
    kept = {}
    for key, inner in value.items():
        inner_kind = classify_key(kind, key)
        is_note = not inner_kind and key.startswith(("x-", "$comment"))
        is_annotation = kind == "schema" and key in _VALUE_ANNOTATIONS
        if not (is_note or is_annotation):
            kept[key] = remove_notes(inner, inner_kind or DATA)
    return kept
