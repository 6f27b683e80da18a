"""Resolve the idioms of REST schemas, so that pages and the diff see what the author meant.

An alternative that only allows null becomes `nullable`, and a choice between constants becomes an enum with documented
values. Model files keep each alternative as a definition: overlays, `hide` and the import's baseline refer to it by
name. This step therefore runs after those, and gives the same result for every format of the model.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any, TypeVar

from msgspec.structs import asdict, replace

from apiglot.model.api import (
    Api,
    Body,
    CommonDefinition,
    Definition,
    Discriminator,
    DocumentedValue,
    Facts,
    Field,
    MediaType,
    Operation,
    Parameter,
    Response,
)
from apiglot.model.order import used_types
from apiglot.model.rest import find_rest_pages
from apiglot.model.types import AnyType, Array, Json, Map, Object, OneOf, Ref, Scalar, Type
from apiglot.model.views.labels import label_alternatives
from apiglot.text.origins import copy_origins

_Facts = TypeVar("_Facts", bound=Facts)
_Value = TypeVar("_Value", Field, Parameter, Definition)
_Payload = TypeVar("_Payload", Body, Response, MediaType)

_NULL = Json(None)
_NO_FACTS = Facts()
_UNSET_FACTS = asdict(_NO_FACTS)
_ABOUT_CONSTANT = frozenset({"enum", "title", "description", "example", "nullable", "xml"})
_SCALAR_NAMES = {str: "string", bool: "boolean", int: "integer", float: "number"}


def resolve_idioms(api: Api) -> Api:
    """Return the model with its idioms resolved and its inline alternatives labelled. This is idempotent."""
    pages = find_rest_pages(api)
    if not pages and not any(operation.is_rest for operation in api.discovery):
        return api
    resolver = _Resolver(each for page in pages for each in page.definitions[1:])
    resolved = {id(page): resolver.resolve_page(page) for page in pages}
    return replace(
        api,
        common=tuple(resolved.get(id(page), page) for page in api.common),
        discovery=tuple(resolver.resolve_operation(each) if each.is_rest else each for each in api.discovery),
        parameters=tuple(map(resolver.resolve_value, api.parameters)),
    )


def read_discriminator(value: Any) -> Discriminator | None:
    """Convert the `discriminator` of Swagger 2 or OpenAPI 3. Return None if it is malformed."""
    match value:
        case str():
            return Discriminator(field=value)
        case {"propertyName": str(field)} if isinstance(mapping := value.get("mapping") or {}, dict):
            names = ((str(choice), str(target).rpartition("/")[2]) for choice, target in mapping.items())
            return Discriminator(field=field, mapping=tuple(sorted(names)))
    return None


class _Resolver:
    """Rewrites each value whose type has alternatives."""

    def __init__(self, inline_types: Iterable[Definition]) -> None:
        self._inline = {each.name: each for each in inline_types}
        self._merged: list[Definition] = []

    def resolve_page(self, page: CommonDefinition) -> CommonDefinition:
        definitions = list(map(self._resolve_definition, page.definitions))
        used = {name for each in definitions for name in used_types(each)}
        gone = {each.name for each in self._merged} - used
        self._merged = []
        kept = tuple(each for each in definitions if each.name not in gone)
        return replace(page, definitions=label_alternatives(kept))

    def resolve_operation(self, operation: Operation) -> Operation:
        body = operation.body and self._resolve_payload(operation.body)
        responses = (
            replace(self._resolve_payload(each), headers=tuple(map(self.resolve_value, each.headers)))
            for each in operation.responses
        )
        return replace(operation, body=body, responses=tuple(responses))

    def resolve_value(self, value: _Value) -> _Value:
        type_, resolved = self._resolve(value.type, value)
        return resolved if type_ is value.type else replace(resolved, type=type_)

    def _resolve_definition(self, definition: Definition) -> Definition:
        before = len(self._merged)
        fields = tuple(map(self.resolve_value, definition.fields))
        patterns = tuple(map(self.resolve_value, definition.pattern_fields))
        definition = self.resolve_value(definition)
        headings = (*definition.former_headings, *(each.short_name for each in self._merged[before:]))
        return replace(definition, fields=fields, pattern_fields=patterns, former_headings=headings)

    def _resolve_payload(self, payload: _Payload) -> _Payload:
        if not isinstance(payload, MediaType):
            payload = replace(payload, content=tuple(map(self._resolve_payload, payload.content)))
        if payload.type is None:
            return payload
        type_, facts = self._resolve(payload.type, payload.facts or _NO_FACTS)
        return replace(payload, type=type_, facts=None if facts == _NO_FACTS else facts)

    def _resolve(self, type_: Type, facts: _Facts) -> tuple[Type, _Facts]:
        facts = _move_discriminator(facts)
        match type_:
            case Array(inner) | Map(inner):
                resolved, items = self._resolve(inner, facts.items or _NO_FACTS)
                if resolved is not inner or items is not (facts.items or _NO_FACTS):
                    return type(type_)(resolved), replace(facts, items=None if items == _NO_FACTS else items)
            case OneOf():
                return self._resolve_choice(type_, facts)
        return type_, facts

    def _resolve_choice(self, choice: OneOf, facts: _Facts) -> tuple[Type, _Facts]:
        inline = {each: self._inline.get(each.name) for each in choice.options if isinstance(each, Ref)}
        found: dict[Type, Definition] = {option: each for option, each in inline.items() if each}
        nulls = [each for each in found.values() if _is_null(each)]
        others = [option for option in choice.options if found.get(option) not in nulls]
        if not others:
            return choice, facts
        if nulls:
            facts = self._merge_values(replace(facts, nullable=True), nulls)
        constants = [found[option] for option in others if option in found and _is_constant(found[option])]
        if len(constants) == len(others) and not facts.enum:
            enum = tuple(dict.fromkeys(value for each in constants for value in each.enum))
            nullable = facts.nullable or any(each.nullable for each in constants)
            facts = replace(facts, enum=enum, nullable=nullable, any_of=False)
            return _infer_type(constants), self._merge_values(facts, constants)
        if not nulls:
            return choice, facts
        if len(others) > 1:
            return OneOf(tuple(others)), facts
        return self._merge_only_option(others[0], found.get(others[0]), replace(facts, any_of=False))

    def _merge_values(self, facts: _Facts, options: list[Definition]) -> _Facts:
        self._merged += options
        values = (
            DocumentedValue(value=next(iter(each.enum), _NULL), title=each.title, description=each.description)
            for each in options
            if each.title or each.description
        )
        return replace(facts, values=(*values, *facts.values))

    def _merge_only_option(self, type_: Type, option: Definition | None, facts: _Facts) -> tuple[Type, _Facts]:
        """Move the constraints of a scalar or list to the value itself, unless that would replace one."""
        if option is None or option.documented_fields or option.bases:
            return self._resolve(type_, facts)
        own, stated = _list_stated(option), _list_stated(facts)
        if "description" in own:
            texts = dict.fromkeys(filter(None, (stated.pop("description", ""), option.description)))
            own["description"] = copy_origins("\n\n".join(texts), facts.description, option.description)
        if any(own[name] != stated[name] for name in own.keys() & stated.keys()):
            return type_, facts
        self._merged.append(option)
        return self._resolve(option.type, replace(facts, **own))


def _move_discriminator(facts: _Facts) -> _Facts:
    """Formats 1 and 2 keep a discriminator in `other_rules`, and so may an overlay that was written for them."""
    for rule in facts.other_rules:
        if rule.text.startswith('{"discriminator"') and (found := read_discriminator(rule.value["discriminator"])):
            rules = tuple(each for each in facts.other_rules if each != rule)
            return replace(facts, discriminator=found, other_rules=rules)
    return facts


def _list_stated(facts: Facts) -> dict[str, Any]:
    return {name: getattr(facts, name) for name, unset in _UNSET_FACTS.items() if getattr(facts, name) != unset}


def _is_null(option: Definition) -> bool:
    """OpenAPI 3.0 has no null type, so generators write `{nullable: true}` for it."""
    if option.fields or not _list_stated(option).keys() <= _ABOUT_CONSTANT:
        return False
    return option.enum == (_NULL,) or (option.nullable and not option.enum and option.type == AnyType())


def _is_constant(option: Definition) -> bool:
    """Return whether an alternative is one value, or several that have no text of their own."""
    if option.fields or not option.enum or not _list_stated(option).keys() <= _ABOUT_CONSTANT:
        return False
    is_described = bool(option.title or option.description)
    return isinstance(option.type, Scalar | AnyType | Object) and (len(option.enum) == 1 or not is_described)


def _infer_type(constants: list[Definition]) -> Type:
    """Return the declared types of constants, or else the types of their values."""
    types: dict[Type, None] = {}
    for option in constants:
        for value in (each.value for each in option.enum if each != _NULL):
            name = _SCALAR_NAMES.get(type(value))
            types[Scalar(name) if name and option.type == AnyType() else option.type] = None
    if Scalar("number") in types:
        types.pop(Scalar("integer"), None)
    return OneOf(tuple(types)) if len(types) > 1 else next(iter(types), AnyType())
