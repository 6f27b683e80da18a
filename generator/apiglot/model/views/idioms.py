"""Resolve the idioms of REST schemas, so that pages and the diff see what the author meant.

An alternative that only allows null becomes `nullable`, and a choice between constants becomes an enum with documented
values. Model files keep each alternative as a definition: overlays, `hide` and the import's baseline refer to it by
name. This step therefore runs after those, and gives the same result for every format of the model.
"""

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from msgspec.structs import asdict, replace

from apiglot.model.api import (
    Api,
    Body,
    CommonDefinition,
    Definition,
    Discriminator,
    DocumentedValue,
    Field,
    Keywords,
    MediaType,
    Operation,
    Parameter,
    Response,
)
from apiglot.model.conditions import join_conditions
from apiglot.model.inheritance import NarrowedType
from apiglot.model.order import used_types
from apiglot.model.rest import find_rest_pages
from apiglot.model.types import AnyType, Array, Json, Map, Object, OneOf, Ref, Scalar, Type
from apiglot.model.views.dotted_names import find_dotted_names, label_dotted_names
from apiglot.model.views.labels import label_alternatives
from apiglot.text.origins import copy_origins

_NULL = Json(None)
_NO_KEYWORDS = Keywords()
_DEFAULTS = asdict(_NO_KEYWORDS)
_ABOUT_CONSTANT = frozenset({"enum", "title", "description", "example", "nullable", "xml"})
"""The keywords that a null or constant alternative may state. With any other, it stays an alternative."""
_SCALAR_NAMES = {str: "string", bool: "boolean", int: "integer", float: "number"}


def resolve_idioms(api: Api, *, moves_enums: bool = True) -> Api:
    """Return the model with its idioms resolved and its alternatives and dotted names labelled. This is idempotent.

    Without `moves_enums`, the enum of a list stays where it was written. The diff needs that, because the place of a
    change is part of its fingerprint.
    """
    rest_pages = find_rest_pages(api)
    if not rest_pages and not any(operation.is_rest for operation in api.standalone_operations):
        return api

    # The first definition of a page is the named type. The others were written inline in it.
    inline_types: dict[str, Definition] = {}
    for page in rest_pages:
        for definition in page.definitions[1:]:
            inline_types[definition.name] = definition

    create_resolver = partial(_Resolver, inline_types, moves_enums=moves_enums)
    dotted_names = find_dotted_names(rest_pages)
    resolved_pages = {}
    for page in rest_pages:
        resolved_pages[id(page)] = label_dotted_names(_resolve_page(page, create_resolver), dotted_names)
    common = tuple(resolved_pages.get(id(page), page) for page in api.common)

    # Only a page drops the types that were merged into it, so this resolver's `merged_types` are not needed.
    resolver = create_resolver()
    operations = tuple(map(resolver.resolve_operation, api.standalone_operations))
    parameters = tuple(map(resolver.resolve_value, api.parameters))
    return replace(api, common=common, standalone_operations=operations, parameters=parameters)


def read_discriminator(value: Any) -> Discriminator | None:
    """Convert the `discriminator` of Swagger 2 or OpenAPI 3. Return None if it is malformed.

    >>> read_discriminator("kind").field
    'kind'
    >>> read_discriminator({"propertyName": "kind", "mapping": {"cat": "#/components/schemas/Cat"}}).mapping
    (('cat', 'Cat'),)
    """
    match value:
        case str():
            return Discriminator(field=value)
        case {"propertyName": str(field)}:
            mapping = value.get("mapping") or {}
            if not isinstance(mapping, dict):
                return None
            type_names = []
            for choice, reference in mapping.items():
                type_name = str(reference).rpartition("/")[2]
                type_names.append((str(choice), type_name))
            return Discriminator(field=field, mapping=tuple(sorted(type_names)))
    return None


def _resolve_page(page: CommonDefinition, create_resolver: Callable[[], _Resolver]) -> CommonDefinition:
    """Resolve the definitions of a page, and drop the inline types that were merged and are no longer used."""
    definitions = []
    merged_names: set[str] = set()
    used_names: set[str] = set()
    for original in page.definitions:
        definition, merged_types = _resolve_definition(original, create_resolver())
        definitions.append(definition)
        merged_names.update(merged.name for merged in merged_types)
        used_names.update(used_types(definition))

    dropped_names = merged_names - used_names
    kept = tuple(definition for definition in definitions if definition.name not in dropped_names)
    return replace(page, definitions=label_alternatives(kept))


def _resolve_definition(definition: Definition, resolver: _Resolver) -> tuple[Definition, list[Definition]]:
    """Return a resolved definition, and the inline types that were merged into it or into its fields."""
    fields = tuple(map(resolver.resolve_value, definition.fields))
    pattern_fields = tuple(map(resolver.resolve_value, definition.pattern_fields))
    resolved = resolver.resolve_value(definition)

    # A merged type loses its section, so links to its anchor have to lead to this definition.
    merged_headings = [merged.short_name for merged in resolver.merged_types]
    former_headings = (*resolved.former_headings, *merged_headings)
    resolved = replace(resolved, fields=fields, pattern_fields=pattern_fields, former_headings=former_headings)
    return resolved, resolver.merged_types


class _Resolver:
    """Rewrites each value whose type has alternatives.

    Attributes:
        merged_types: The inline types whose keywords moved into the values that this resolver returned, in order.
            The list only grows, so each definition gets a resolver of its own.
    """

    def __init__(self, inline_types: Mapping[str, Definition], *, moves_enums: bool) -> None:
        self._inline_types = inline_types
        self._moves_enums = moves_enums
        self.merged_types: list[Definition] = []

    def resolve_operation(self, operation: Operation) -> Operation:
        """Resolve the body, the responses and their headers. An operation of Kubernetes is returned as it is."""
        if not operation.is_rest:
            return operation
        body = operation.body and self._resolve_payload(operation.body)
        responses = tuple(map(self._resolve_response, operation.responses))
        return replace(operation, body=body, responses=responses)

    def resolve_value[ValueT: (Field, Parameter, Definition)](self, value: ValueT) -> ValueT:
        """Resolve a field, a parameter or a definition's own type. These records hold a type and its keywords."""
        type_, resolved = self._resolve(value.type, value)
        if type_ is value.type:
            return resolved
        return replace(resolved, type=type_)

    def _resolve_response(self, response: Response) -> Response:
        resolved = self._resolve_payload(response)
        headers = tuple(map(self.resolve_value, response.headers))
        return replace(resolved, headers=headers)

    def _resolve_payload[PayloadT: (Body, Response, MediaType)](self, payload: PayloadT) -> PayloadT:
        """Resolve the type of a body or response and those of its media types, or the type of one media type."""
        if not isinstance(payload, MediaType):
            content = tuple(map(self._resolve_payload, payload.content))
            payload = replace(payload, content=content)
        if payload.type is None:
            return payload
        type_, keywords = self._resolve(payload.type, payload.facts or _NO_KEYWORDS)
        return replace(payload, type=type_, facts=_omit_if_empty(keywords))

    def _resolve[KeywordsT: Keywords](self, type_: Type, keywords: KeywordsT) -> tuple[Type, KeywordsT]:
        """Resolve a type and the keywords beside it. What does not change is returned as the same object."""
        keywords = _move_discriminator(keywords)
        rules = join_conditions(keywords.other_rules)
        if rules is not keywords.other_rules:
            keywords = replace(keywords, other_rules=rules)
        # The meanings of values are messages, whose paths must stay.
        if self._moves_enums and not keywords.meanings:
            keywords = move_enum_to_items(type_, keywords)
        match type_:
            case Array(item_type) | Map(item_type):
                item_keywords = keywords.items or _NO_KEYWORDS
                new_item_type, new_item_keywords = self._resolve(item_type, item_keywords)
                if new_item_type is not item_type or new_item_keywords is not item_keywords:
                    container = type(type_)
                    return container(new_item_type), replace(keywords, items=_omit_if_empty(new_item_keywords))
            case OneOf():
                return self._resolve_choice(type_, keywords)
        return type_, keywords

    def _resolve_choice[KeywordsT: Keywords](self, choice: OneOf, keywords: KeywordsT) -> tuple[Type, KeywordsT]:
        """Take null out of a choice, and simplify what remains.

        The cases, in the order in which they are tested:

            Alternatives        Result
            null                unchanged
            "s" | "m" | null    a nullable string with the enum "s", "m"
            Cat | Dog           unchanged
            Cat | Dog | null    a nullable Cat | Dog
            Cat | null          a nullable Cat
        """
        inline_options = self._find_inline_options(choice)
        nulls = [definition for definition in inline_options.values() if is_null(definition)]
        remaining = [option for option in choice.options if inline_options.get(option) not in nulls]
        # Without null, the value would have no type at all.
        if not remaining:
            return choice, keywords

        if nulls:
            keywords = replace(keywords, nullable=True)
            keywords = self._merge_documented_values(nulls, keywords)

        # The enum of the constants must not replace one that the value states itself.
        constants = _list_constants(remaining, inline_options)
        if len(constants) == len(remaining) and not keywords.enum:
            return self._merge_constants(constants, keywords)

        # An ordinary choice, with neither idiom.
        if not nulls:
            return choice, keywords

        if len(remaining) > 1:
            return OneOf(tuple(remaining)), keywords

        # The choice only served to allow null.
        (only_option,) = remaining
        keywords = replace(keywords, any_of=False)
        return self._merge_only_option(only_option, inline_options.get(only_option), keywords)

    def _find_inline_options(self, choice: OneOf) -> dict[Type, Definition]:
        """Return the definition of each alternative that was written inline."""
        definitions: dict[Type, Definition] = {}
        for option in choice.options:
            if isinstance(option, Ref) and option.name in self._inline_types:
                definitions[option] = self._inline_types[option.name]
        return definitions

    def _merge_constants[KeywordsT: Keywords](
        self, constants: list[Definition], keywords: KeywordsT
    ) -> tuple[Type, KeywordsT]:
        """Turn a choice between constants into an enum."""
        values: list[Json] = []
        for constant in constants:
            values += constant.enum
        distinct_values = tuple(dict.fromkeys(values))
        is_nullable = keywords.nullable or any(constant.nullable for constant in constants)
        keywords = replace(keywords, enum=distinct_values, nullable=is_nullable, any_of=False)
        keywords = self._merge_documented_values(constants, keywords)
        return _infer_type(constants), keywords

    def _merge_documented_values[KeywordsT: Keywords](
        self, options: list[Definition], keywords: KeywordsT
    ) -> KeywordsT:
        """Keep the titles and descriptions of null or constant alternatives as the meanings of their values.

        The alternatives are added to `merged_types`.
        """
        self.merged_types += options
        documented: list[DocumentedValue] = []
        for option in options:
            documented += option.values  # Only names, since an alternative with other meanings is not merged.
            if _is_described(option):
                # Only `{nullable: true}` has no enum.
                value = option.enum[0] if option.enum else _NULL
                documented.append(DocumentedValue(value=value, title=option.title, description=option.description))
        return replace(keywords, values=(*documented, *keywords.values))

    def _merge_only_option[KeywordsT: Keywords](
        self, type_: Type, option: Definition | None, keywords: KeywordsT
    ) -> tuple[Type, KeywordsT]:
        """Move the constraints of a scalar or list to the value itself, unless that would replace one.

        Args:
            type_: The only alternative besides null.
            option: Its definition, if it was written inline.
            keywords: The keywords of the value that has the choice.
        """
        # A named type and an object keep their own sections.
        if option is None or option.documented_fields or option.bases or isinstance(option, NarrowedType):
            return self._resolve(type_, keywords)

        option_keywords = _collect_stated_keywords(option)
        value_keywords = _collect_stated_keywords(keywords)
        # Two descriptions are no conflict, because both can be shown.
        if "description" in option_keywords:
            option_keywords["description"] = _join_descriptions(keywords.description, option.description)
            value_keywords.pop("description", None)

        stated_by_both = option_keywords.keys() & value_keywords.keys()
        has_conflict = any(option_keywords[name] != value_keywords[name] for name in stated_by_both)
        if has_conflict:
            return type_, keywords

        self.merged_types.append(option)
        return self._resolve(option.type, replace(keywords, **option_keywords))


def _omit_if_empty(keywords: Keywords) -> Keywords | None:
    return None if keywords == _NO_KEYWORDS else keywords


def _join_descriptions(first: str, second: str) -> str:
    """Return two descriptions as paragraphs of one. If they are equal, or one is empty, return only one."""
    paragraphs = dict.fromkeys(text for text in (first, second) if text)
    return copy_origins("\n\n".join(paragraphs), first, second)


def move_enum_to_items[KeywordsT: Keywords](type_: Type, keywords: KeywordsT) -> KeywordsT:
    """Read `enum: [a, b]` on a list or map as that of its items. To JSON Schema, it would allow no value at all."""
    if not keywords.enum or not isinstance(type_, Array | Map):
        return keywords
    if any(isinstance(value.value, list | dict | None) for value in keywords.enum):
        return keywords
    items = keywords.items or _NO_KEYWORDS
    # If the items have an enum too, a value must be in both.
    enum = tuple(value for value in keywords.enum if not items.enum or value in items.enum)
    if not enum:
        return keywords
    items = replace(items, enum=enum, values=items.values or keywords.values)
    return replace(keywords, enum=(), values=(), items=items)


def _move_discriminator[KeywordsT: Keywords](keywords: KeywordsT) -> KeywordsT:
    """Move a discriminator from `other_rules` to its own attribute.

    Formats 1 and 2 keep it in `other_rules`, and so may an overlay that was written for them.
    """
    for rule in keywords.other_rules:
        if not rule.text.startswith('{"discriminator"'):
            continue
        discriminator = read_discriminator(rule.value["discriminator"])
        if discriminator:
            other_rules = tuple(other for other in keywords.other_rules if other != rule)
            return replace(keywords, discriminator=discriminator, other_rules=other_rules)
    return keywords


def _collect_stated_keywords(keywords: Keywords) -> dict[str, Any]:
    """Return the keywords that differ from their defaults, by name."""
    return {name: getattr(keywords, name) for name, unset in _DEFAULTS.items() if getattr(keywords, name) != unset}


def _is_described(option: Definition) -> bool:
    return bool(option.title or option.description)


def _states_only_values(option: Definition) -> bool:
    """Return whether an alternative has no fields, and no constraint that an enum would lose."""
    return not option.fields and _collect_stated_keywords(option.without_value_names()).keys() <= _ABOUT_CONSTANT


def is_null(option: Definition) -> bool:
    """Return whether an alternative stands for null."""
    if not _states_only_values(option):
        return False
    if option.enum:
        return option.enum == (_NULL,)
    # OpenAPI 3.0 has no null type, so generators write `{nullable: true}` for it.
    return option.nullable and option.type == AnyType()


def _is_constant(option: Definition) -> bool:
    """Return whether an alternative is one value, or several that have no text of their own."""
    if not option.enum or not _states_only_values(option):
        return False
    if not isinstance(option.type, Scalar | AnyType | Object):
        return False
    # A text about several values is not the meaning of any one of them.
    return len(option.enum) == 1 or not _is_described(option)


def _list_constants(options: list[Type], inline_options: Mapping[Type, Definition]) -> list[Definition]:
    """Return the definitions of the alternatives that are inline constants."""
    constants = []
    for option in options:
        definition = inline_options.get(option)
        if definition and _is_constant(definition):
            constants.append(definition)
    return constants


def _infer_type(constants: list[Definition]) -> Type:
    """Return the declared types of constants, or else the types of their values.

    >>> untyped = Definition(name="Scale", type=AnyType(), enum=(Json(1), Json(1.5), Json(None)))
    >>> _infer_type([untyped]) == Scalar("number")
    True
    """
    types: list[Type] = []
    for constant in constants:
        for value in constant.enum:
            if value == _NULL:
                continue
            type_ = _find_value_type(value, constant.type)
            if type_ not in types:
                types.append(type_)

    # Every integer is a number.
    if Scalar("number") in types and Scalar("integer") in types:
        types.remove(Scalar("integer"))
    if len(types) > 1:
        return OneOf(tuple(types))
    return types[0] if types else AnyType()


def _find_value_type(value: Json, declared: Type) -> Type:
    """Return the declared type of a constant, or the scalar type of its value if none is declared."""
    scalar_name = _SCALAR_NAMES.get(type(value.value))
    if scalar_name and declared == AnyType():
        return Scalar(scalar_name)
    return declared
