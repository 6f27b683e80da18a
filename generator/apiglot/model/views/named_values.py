"""Show a named scalar or enum of a REST API where it is used, as if its schema were written there.

If the type `Fuel` is a string with an enum, a field of that type gets a copy of the enum. It still refers to `Fuel`.
"""

from collections.abc import Mapping

from msgspec.structs import asdict, replace

from apiglot.model.api import Api, Definition, Field, Keywords, Operation, Parameter
from apiglot.model.rest import find_rest_pages
from apiglot.model.types import AnyType, Array, IntOrString, Map, OneOf, Ref, Scalar, Type

_DEFAULTS = asdict(Keywords())
_NOT_COPIED = ("title", "badges", "any_of")
_BELONG_TOGETHER = {"exclusive_minimum": "minimum", "exclusive_maximum": "maximum", "values": "enum"}


def copy_named_values(api: Api) -> Api:
    """Give each field, parameter and header the description and constraints of its named scalar, where it has none."""
    pages = find_rest_pages(api)
    definitions = {definition.name: definition for page in pages for definition in page.definitions}
    scalars = {name: definition for name, definition in definitions.items() if find_base_type(name, definitions)}
    if not scalars:
        return api

    def complete[ValueT: (Field, Parameter)](value: ValueT) -> ValueT:
        return _copy_keywords(value, value.type, scalars)

    def complete_type(owner: Definition) -> Definition:
        fields = tuple(map(complete, owner.fields))
        patterns = tuple(map(complete, owner.pattern_fields))
        return replace(owner, fields=fields, pattern_fields=patterns)

    def complete_operation(operation: Operation) -> Operation:
        responses = []
        for response in operation.responses:
            responses.append(replace(response, headers=tuple(map(complete, response.headers))))
        return replace(operation, responses=tuple(responses))

    completed = {id(page): replace(page, definitions=tuple(map(complete_type, page.definitions))) for page in pages}
    return replace(
        api,
        common=tuple(completed.get(id(page), page) for page in api.common),
        standalone_operations=tuple(map(complete_operation, api.standalone_operations)),
        parameters=tuple(map(complete, api.parameters)),
    )


def find_base_type(name: str, definitions: Mapping[str, Definition]) -> Type | None:
    """Return the type behind a named scalar or enum, following aliases. Any other definition gives None."""
    seen = set()
    while name in definitions and name not in seen:
        seen.add(name)
        definition = definitions[name]
        if definition.fields:
            return None
        if not isinstance(definition.type, Ref):
            return definition.type if _is_scalar_or_enum(definition) else None
        name = definition.type.name
    return None


def _is_scalar_or_enum(definition: Definition) -> bool:
    if definition.enum and definition.type == AnyType():
        return True
    options = definition.type.options if isinstance(definition.type, OneOf) else (definition.type,)
    return all(isinstance(option, Scalar | IntOrString) for option in options)


def _copy_keywords[KeywordsT: Keywords](
    keywords: KeywordsT, type_: Type, scalars: Mapping[str, Definition]
) -> KeywordsT:
    """Fill the unset schema keywords of a value from its named scalar, following aliases, lists and maps."""
    match type_:
        case Ref(name) if name in scalars:
            source = scalars[name]
            copied = {key: getattr(source, key) for key in _DEFAULTS if _may_copy(keywords, key)}
            return _copy_keywords(replace(keywords, **copied), source.type, scalars)
        case Array(inner) | Map(inner):
            items = _copy_keywords(keywords.items or Keywords(), inner, scalars)
            return keywords if items == Keywords() else replace(keywords, items=items)
    return keywords


def _may_copy(keywords: Keywords, key: str) -> bool:
    if key in _NOT_COPIED or getattr(keywords, key) != _DEFAULTS[key]:
        return False
    # An exclusive flag or the meanings of values must not be attached to the value's own bound or enum.
    partner = _BELONG_TOGETHER.get(key)
    return partner is None or getattr(keywords, partner) == _DEFAULTS[partner]
