"""Turn the types of a REST API back into JSON Schema 2020-12.

In the result, a `$ref` holds a `Subschema` and not a URL. Nothing can be fetched, and recursive types stay finite.

A list of strings with `min_items=1` becomes `{"type": "array", "minItems": 1, "items": {"$ref": S}}`, where `S.json` is
`{"type": "string"}`. A raw rule is a keyword that the model keeps verbatim, in `other_rules`.
"""

import math
from collections.abc import Mapping
from functools import cached_property
from typing import Any, Literal, NamedTuple

from apiglot.model.api import Definition, Discriminator, Field, Keywords, RequiredSet
from apiglot.model.inheritance import NarrowedType, get_withheld_fields, list_ancestors
from apiglot.model.resolution import ResolvedType
from apiglot.model.subtypes import Subtypes
from apiglot.model.types import AnyType, Array, IntOrString, Json, Map, Object, OneOf, Ref, Scalar, Type
from apiglot.schema.raw_keywords import UNCHECKED, JsonSchema, rewrite_raw_schema

Side = Literal["request", "response"]
"""A request has no read-only fields, and a response no write-only ones."""

_NO_KEYWORDS = Keywords()
_ANY_OF = Keywords(any_of=True)
_NO_NAMES: frozenset[str] = frozenset()
_WRITE_ONLY = Json({"writeOnly": True})
_LIMITS = {
    "multiple_of": "multipleOf", "pattern": "pattern", "min_length": "minLength", "max_length": "maxLength",
    "min_items": "minItems", "max_items": "maxItems", "min_properties": "minProperties",
    "max_properties": "maxProperties",
}  # fmt: skip


class Selection(NamedTuple):
    """The `discriminator` of a converted schema."""

    field: str
    options: dict[str, list[Any]]
    """The alternatives that each value of the field selects."""
    is_complete: bool
    """Whether the author mapped every alternative, so that any other value is wrong."""
    is_inherited: bool = False
    """Whether it is that of the alternatives' parent. It then only decides between several that match."""


class Subschema:
    """The schema of one value, converted on first use."""

    def __init__(self, converter: Converter, type_: Type, keywords: Keywords, exempt: frozenset[str]) -> None:
        self._converter = converter
        self._type = type_
        self._keywords = keywords
        self._inherited_exempt = exempt

    @cached_property
    def json(self) -> JsonSchema:
        """The JSON Schema. `nullable` in it accepts null whatever the other keywords say."""
        keywords = self._keywords
        schema = self._convert_fields() | self._convert_type() | _convert_limits(keywords)
        parts: list[Any] = [self._convert_required_set(choice) for choice in keywords.required_sets]
        if isinstance(keywords, Definition):
            parts += (self._refer_to_same_value(Ref(base)) for base in keywords.bases)

        # The import splits a schema into one rule per keyword, but `minContains` depends on `contains`.
        # So the rules rejoin the schema, unless a key is taken. `allOf` is reserved for `parts`.
        for rule in map(self.convert_rule, keywords.other_rules):
            can_merge = isinstance(rule, dict) and schema.keys().isdisjoint(rule) and "allOf" not in rule
            if can_merge:
                schema |= rule
            else:
                parts.append(rule)
        if parts:
            schema["allOf"] = parts
        if keywords.nullable:
            schema["nullable"] = True
        return schema

    def convert_rule(self, rule: Json) -> Any:
        """Return a raw rule that applies to this value, with its references resolved."""

        def refer(name: str, exempt: frozenset[str]) -> Subschema:
            return self._converter.refer(Ref(name), exempt=exempt)

        return rewrite_raw_schema(rule.value, refer, self._exempt, self._converter.side)

    @cached_property
    def _exempt(self) -> frozenset[str]:
        """The fields that may be missing even if required.

        They are read-only in a request, write-only in a response, or withheld by a subtype.
        """
        exempt = self._inherited_exempt | get_withheld_fields(self._keywords)
        if self._keywords.discriminator and isinstance(self._keywords, Definition):
            exempt |= self._converter.collect_withheld_in_subtypes(self._keywords.name)
        if self._converter.side is None or not isinstance(self._keywords, Definition):
            return exempt
        fields = ResolvedType(self._type, self._keywords, self._converter.definitions).fields
        return exempt | {name for name, field in fields.items() if self._converter.is_absent(field)}

    def _refer_to_same_value(self, type_: Type) -> JsonSchema:
        """Refer to a base type or an alternative. It describes the same object, and so has the same exempt fields."""
        # The model does not say whether a choice inside another one was `oneOf` or `anyOf`.
        keywords = _ANY_OF if isinstance(type_, OneOf) else _NO_KEYWORDS
        return {"$ref": self._converter.refer(type_, keywords, self._exempt)}

    def _convert_fields(self) -> JsonSchema:
        if not isinstance(self._keywords, Definition) or not self._keywords.fields:
            return {}
        fields = self._keywords.fields
        return {
            "properties": {field.name: {"$ref": self._converter.refer(field.type, field)} for field in fields},
            "required": [field.name for field in fields if field.required and field.name not in self._exempt],
        }

    def _convert_type(self) -> JsonSchema:
        match self._type:
            case Ref(name) if name in self._converter.definitions:
                definition = self._converter.definitions[name]
                return {"$ref": self._converter.refer(definition.type, definition, self._exempt)}
            case Ref():
                return dict(UNCHECKED)
            case OneOf(options):
                return self._convert_choice(options)
            case Array() | Map():
                return self._convert_collection()
        return _convert_plain_type(self._type)

    def _convert_collection(self) -> JsonSchema:
        items = self._keywords.items or _NO_KEYWORDS
        match self._type:
            # A raw rule describes the items, and `json` adds it.
            case Array() if any(rule.text.startswith('{"items":') for rule in self._keywords.other_rules):
                return {"type": "array"}
            case Array(AnyType()) if self._keywords.items is None:
                return {"type": "array"}
            case Array(inner):
                return {"type": "array", "items": {"$ref": self._converter.refer(inner, items)}}
            case Map(inner):
                return {"type": "object", "additionalProperties": {"$ref": self._converter.refer(inner, items)}}
        return {}

    def _convert_choice(self, options: tuple[Type, ...]) -> JsonSchema:
        branches = [self._refer_to_same_value(option) for option in options]
        schema: JsonSchema = {"anyOf" if self._keywords.any_of else "oneOf": branches}
        if self._keywords.discriminator:
            schema["discriminator"] = self._convert_discriminator(self._keywords.discriminator, options, branches)
        elif inherited := self._converter.find_shared_discriminator(options):
            selection = self._convert_discriminator(inherited, options, branches)
            schema["discriminator"] = selection._replace(is_complete=False, is_inherited=True)
        return schema

    def _convert_discriminator(
        self, discriminator: Discriminator, options: tuple[Type, ...], branches: list[JsonSchema]
    ) -> Selection:
        mapped_types = {name for _, name in discriminator.mapping}
        selected: dict[str, list[Any]] = {}
        is_complete = True
        for option, branch in zip(options, branches, strict=True):
            names = self._converter.list_variants(option)
            # An alternative counts as mapped under its own name, or under that of its first variant.
            if mapped_types.isdisjoint(names[:2]):
                is_complete = False
            values = [value for name in names for value in discriminator.list_values(name)]
            for value in dict.fromkeys(values):
                selected.setdefault(value, []).append(branch)
        # A value may also be mapped to a subtype of an alternative.
        for value, _ in discriminator.mapping:
            selected.setdefault(value, branches)
        return Selection(discriminator.field, selected, is_complete)

    def _convert_required_set(self, choice: RequiredSet) -> JsonSchema:
        # An alternative that needs only exempt fields can be the chosen one, although the body does not show it.
        needs_member = choice.rule in ("exactly-one", "at-least-one")
        if needs_member and any(self._exempt.issuperset(member) for member in choice.members):
            return {}
        members = [{"required": list(member)} for member in choice.members]
        no_member = {"not": {"anyOf": members}}
        forms: dict[str, JsonSchema] = {
            "exactly-one": {"oneOf": members},
            "at-least-one": {"anyOf": members},
            "at-most-one": {"oneOf": [*members, no_member]},
        }
        return forms.get(choice.rule, no_member)


class Converter:
    """Converts the types of one API, each once.

    Attributes:
        definitions: All definitions of the API, by full name.
        side: The side whose bodies the schemas describe. With None, every required field is required.
    """

    def __init__(self, definitions: Mapping[str, Definition], side: Side | None = None) -> None:
        self.definitions = definitions
        self.side = side
        self._subschemas: dict[tuple[Type, int, frozenset[str]], Subschema] = {}

    def refer(self, type_: Type, keywords: Keywords = _NO_KEYWORDS, exempt: frozenset[str] = _NO_NAMES) -> Subschema:
        """Return the schema of a value. `exempt` names required fields that it need not have."""
        # Hashing a definition would visit all its fields. The subschema keeps the keywords, and so their id, alive.
        key = (type_, id(keywords), exempt)
        if key not in self._subschemas:
            self._subschemas[key] = Subschema(self, type_, keywords, exempt)
        return self._subschemas[key]

    def collect_withheld_in_subtypes(self, parent: str) -> frozenset[str]:
        """Return the fields that any subtype of a type withholds. A discriminator may select that subtype."""
        names: frozenset[str] = frozenset()
        for child in self._narrowed_types:
            if any(ancestor.name == parent for ancestor in list_ancestors(child, self.definitions)):
                names |= child.withheld_fields
        return names

    @cached_property
    def _narrowed_types(self) -> list[NarrowedType]:
        return [definition for definition in self.definitions.values() if isinstance(definition, NarrowedType)]

    def is_absent(self, field: Field) -> bool:
        """Return whether this side omits a field: a read-only one in a request, or a write-only one in a response."""
        layers = ResolvedType(field.type, field, self.definitions).layers if isinstance(field.type, Ref) else [field]
        if self.side == "request":
            return any(layer.read_only for layer in layers)
        return self.side == "response" and any(_WRITE_ONLY in layer.other_rules for layer in layers)

    def find_shared_discriminator(self, options: tuple[Type, ...]) -> Discriminator | None:
        """Return the discriminator that the named alternatives of a choice inherit."""
        names = (option.name for option in options if isinstance(option, Ref))
        return Subtypes(self.definitions).find_shared_discriminator(names)

    def list_variants(self, option: Type) -> list[str]:
        """Return the names by which a discriminator can select an alternative: its own, then those of its variants."""
        names: list[str] = []
        pending = [option]
        for type_ in pending:  # The list grows during the loop.
            if isinstance(type_, OneOf):
                pending += type_.options
            elif isinstance(type_, Ref) and type_.name in self.definitions and type_.name not in names:
                names.append(type_.name)
                definition = self.definitions[type_.name]
                # The `type` of a named object is its parent, which the alternatives share and which selects none.
                is_inline = bool(definition.heading)
                is_named_object = not is_inline and bool(definition.fields)
                if not is_named_object or isinstance(definition.type, OneOf):
                    pending.append(definition.type)
        return names


def _convert_plain_type(type_: Type) -> JsonSchema:
    match type_:
        case Scalar(name, format_):
            return {"type": name, "format": format_} if format_ else {"type": name}
        case IntOrString():
            return {"type": ["integer", "string"]}
        case Object():
            return {"type": "object"}
    return {}


def _convert_limits(keywords: Keywords) -> JsonSchema:
    schema = {keyword: getattr(keywords, name) for name, keyword in _LIMITS.items()}
    schema["exclusiveMinimum" if keywords.exclusive_minimum else "minimum"] = keywords.minimum
    schema["exclusiveMaximum" if keywords.exclusive_maximum else "maximum"] = keywords.maximum
    schema["uniqueItems"] = keywords.unique_items or None
    schema["enum"] = [member.value for member in keywords.enum] or None
    # The validator cannot divide by zero, and it ignores an infinite divisor.
    if not keywords.multiple_of or abs(keywords.multiple_of) == math.inf:
        del schema["multipleOf"]
    return {keyword: value for keyword, value in schema.items() if value is not None}
