"""Show `{properties: {}, additionalProperties: X}` as a map of X. tsoa writes every `Record<string, X>` in that way.

The import stores an object without fields, and X as a raw rule. Only pages read it as a map, because a change of the
model would change the diff's findings. An X with a description or with fields stays raw: it would need new messages.
"""

from collections.abc import Container
from typing import Any, NamedTuple

from msgspec.structs import replace

from apiglot.model.api import Api, Definition, Keywords
from apiglot.model.rest import find_rest_pages
from apiglot.model.types import SCALARS, Array, Map, Object, Ref, Scalar, Type
from apiglot.schema.raw_keywords import name_reference
from apiglot.sources.schemas.dialects import normalize_schema
from apiglot.sources.schemas.keywords import READERS, KeywordError

_CONSTRAINTS = frozenset(
    {"enum", "nullable", "default", "example", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum",
     "multipleOf", "minLength", "maxLength", "pattern", "minItems", "maxItems", "uniqueItems"}
)  # fmt: skip
"""The keywords that pages can show for the values of a map, and that have no text to translate."""


class _Values(NamedTuple):
    """The values of a map, or the items of a list."""

    type: Type
    keywords: Keywords | None


def read_maps(api: Api) -> Api:
    """Return the model in which such REST types are maps."""
    rest_pages = {id(page) for page in find_rest_pages(api)}
    if not rest_pages:
        return api
    names = {definition.name for definition in api.definitions()}
    common = []
    for page in api.common:
        if id(page) in rest_pages:
            definitions = tuple(_read_map(definition, names) for definition in page.definitions)
            common.append(replace(page, definitions=definitions))
        else:
            common.append(page)
    return replace(api, common=tuple(common))


def _read_map(definition: Definition, names: Container[str]) -> Definition:
    if definition.type != Object() or definition.documented_fields or definition.bases:
        return definition
    for rule in definition.other_rules:
        match rule.value:
            case {"additionalProperties": schema, **rest} if not rest and (values := _read_values(schema, names)):
                other_rules = tuple(other for other in definition.other_rules if other != rule)
                return replace(definition, type=Map(values.type), items=values.keywords, other_rules=other_rules)
    return definition


def _read_values(schema: Any, names: Container[str]) -> _Values | None:
    """Read a reference to one of `names`, a scalar, or a list of either. Return None if anything would be lost."""
    if not isinstance(schema, dict):
        return None
    structure = {}
    attributes = {}
    for keyword, content in normalize_schema(schema).items():
        if keyword not in _CONSTRAINTS:
            structure[keyword] = content
            continue
        attribute, convert = READERS[keyword]
        try:
            attributes[attribute] = convert(content)
        except KeywordError:  # The import has not checked a raw rule.
            return None

    values = _read_structure(structure, names)
    if values is None or not attributes:
        return values
    return _Values(values.type, replace(values.keywords or Keywords(), **attributes))


def _read_structure(schema: dict[str, Any], names: Container[str]) -> _Values | None:
    match schema:
        case {"$ref": str(reference)} if len(schema) == 1:
            name = name_reference(reference)
            return _Values(Ref(name), None) if name in names else None
        # OpenAPI 3.0 ignores keywords beside `$ref`, so a nullable reference is wrapped.
        case {"allOf": [only]} if len(schema) == 1:
            return _read_values(only, names)
        case {"type": "array", "items": inner, **rest} if not rest:
            items = _read_values(inner, names)
            return items and _Values(Array(items.type), items.keywords and Keywords(items=items.keywords))
        case {"type": str(name)} if name in SCALARS and schema.keys() <= {"type", "format"}:
            return _Values(Scalar(name, str(schema.get("format") or "")), None)
    return None
