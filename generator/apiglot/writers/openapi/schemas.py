"""Write types and their constraints as the schemas of OpenAPI 3.1, which are JSON Schema 2020-12.

The field `{name: tags, type: '[]string', nullable: true, max_items: 5}` becomes
`{"type": ["array", "null"], "items": {"type": "string"}, "maxItems": 5}`. Every definition becomes a component.

A subtype becomes `allOf: [{$ref: Parent}, {its own fields}]`. Fields beside that `allOf` would mean the same, but
openapi-python-client then takes the type for its parent. It also drops the fields beside a `oneOf` or an `anyOf`, so
`required_sets` go inside `allOf` too.
"""

import json
import math
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.model.api import Definition, Field, Keywords, Link, RequiredSet, Validation, Xml
from apiglot.model.inheritance import collect_field_names, get_withheld_fields
from apiglot.model.resolution import ResolvedType
from apiglot.model.types import (
    AnyType,
    Array,
    IntOrString,
    Json,
    Map,
    Object,
    OneOf,
    Ref,
    Scalar,
    Type,
    iter_references,
    unquote_scalar,
)
from apiglot.model.views.idioms import move_enum_to_items
from apiglot.model.views.narrowing import narrow_parent
from apiglot.schema.conversion import Converter
from apiglot.schema.validation import ExampleBudget
from apiglot.writers.openapi.output import JsonObject, Limitations, drop_empty, name_components
from apiglot.writers.openapi.raw_rules import allow_null, convert_rule

_NO_KEYWORDS = Keywords()
_PREFIX = "#/components/schemas/"
PLAIN_KEYWORDS = {
    "multiple_of": "multipleOf",
    "min_length": "minLength",
    "max_length": "maxLength",
    "pattern": "pattern",
    "min_items": "minItems",
    "max_items": "maxItems",
    "unique_items": "uniqueItems",
    "min_properties": "minProperties",
    "max_properties": "maxProperties",
    "read_only": "readOnly",
    "deprecated": "deprecated",
    "sunset": "x-sunset",
    "list_type": "x-kubernetes-list-type",
    "map_type": "x-kubernetes-map-type",
    "patch_strategy": "x-kubernetes-patch-strategy",
    "patch_merge_key": "x-kubernetes-patch-merge-key",
    "preserve_unknown_fields": "x-kubernetes-preserve-unknown-fields",
    "embedded_resource": "x-kubernetes-embedded-resource",
}
"""The keyword for each attribute whose value needs no conversion."""
_BESIDE_PROPERTIES = frozenset({"additionalProperties", "patternProperties"})
_ABOUT_WHOLE_VALUE = ("title", "description", "readOnly", "writeOnly", "deprecated", "x-sunset")
_NOT_INHERITED = ("title", "description", "discriminator", "example", "examples")
_CORRECTED_FLAGS = ("required", "read_only", "deprecated")
_BADGES_WITHOUT_KEYWORD = ("immutable", "stage", "feature_gate")


class SchemaWriter:
    """Writes the schemas of one document, and collects the definitions that they refer to."""

    def __init__(self, definitions: Iterable[Definition], hidden: Collection[str], limitations: Limitations) -> None:
        """Take the definitions that may be published, and the names of the hidden types and fields."""
        self._definitions = {definition.name: definition for definition in definitions}
        self._hidden = hidden
        self._limitations = limitations
        self._components = name_components(self._definitions)
        self._converter = Converter(self._definitions)
        self._budget = ExampleBudget()
        self._used: set[str] = set()
        self._waiting: list[str] = []
        self._copying: list[str] = []
        """The parents whose copies are being written, each inside the previous one."""

    def refer(self, name: str) -> JsonObject:
        """Return the schema that stands for a type, and add the type to the components."""
        if name not in self._definitions:
            if name not in self._hidden:
                self._limitations.add("allows any value for a type that has no page", name)
            return {}
        if name not in self._used:
            self._used.add(name)
            self._waiting.append(name)
        return {"$ref": _PREFIX + self._components[name]}

    def write_components(self, links: Mapping[str, tuple[Link, ...]]) -> JsonObject:
        """Return the types that were referred to so far, and all that they use. `links` has those of their pages."""
        schemas = {}
        while self._waiting:
            definition = self._definitions[self._waiting.pop()]
            schema = self.write(definition.type, definition, definition.name)
            if page_links := links.get(definition.name):
                schema["externalDocs"] = {"description": page_links[0].text, "url": page_links[0].url}
                if page_links[1:]:
                    self._limitations.add("has only the first of a type's `links`", definition.name)
            schemas[self._components[definition.name]] = schema
        return dict(sorted(schemas.items()))

    def write(self, type_: Type, keywords: Keywords | None, place: str) -> JsonObject:
        """Return the schema of a value. `place` names it in the list of limitations."""
        keywords = move_enum_to_items(type_, apply_badges(keywords or _NO_KEYWORDS))
        schema = drop_empty(title=keywords.title, description=keywords.description)
        schema |= self._write_type(type_, keywords, place)
        parents = _list_extended_types(keywords) if isinstance(keywords, Definition) else []
        if parents and isinstance(type_, Ref):
            schema.pop("$ref", None)
            schema["type"] = "object"
        parts = [part for name in parents for part in self._write_parent(name, keywords)]
        fields = self._write_object(keywords, parents) if isinstance(keywords, Definition) else {}
        own_part = schema
        if parts and fields:
            own_part = {"type": "object"}
            parts.append(own_part)
        own_part |= fields
        schema |= self._write_limits(keywords, place)
        parts += filter(None, map(_write_required_set, keywords.required_sets))

        # The import splits a schema into one rule per keyword, but `minContains` depends on `contains`.
        for rule in (self._write_enum(keywords, place), *self._iter_raw_rules(keywords, place)):
            # `additionalProperties` sees only the properties beside it.
            target = schema if _BESIDE_PROPERTIES.isdisjoint(rule) else own_part
            if target.keys().isdisjoint(rule) and "allOf" not in rule:
                target |= rule
            else:
                parts += rule["allOf"] if rule.keys() == {"allOf"} else [rule]
        if parts:
            schema["allOf"] = parts
        if keywords.nullable:
            schema = _allow_null_beside(schema) if parts and fields else allow_null(schema)
        return schema | self._write_default(type_, keywords, place) | self._write_annotations(type_, keywords, place)

    def _write_default(self, type_: Type, keywords: Keywords, place: str) -> JsonObject:
        """Validators refuse a whole document for a default that its schema does not allow."""
        if keywords.default is UNSET or not self.can_write(keywords.default, place):
            return {}
        schema, default = self._converter.refer(type_, keywords), keywords.default.value
        if not self._budget.find_violation(schema, default):
            return {"default": default}
        unquoted = unquote_scalar(keywords.default).value
        if not self._budget.find_violation(schema, unquoted):
            self._limitations.add("drops the quotes of a default that is a boolean or a number", place)
            return {"default": unquoted}
        self._limitations.add("omits a default that its schema does not allow", place)
        return {}

    def _write_type(self, type_: Type, keywords: Keywords, place: str) -> JsonObject:
        match type_:
            case Ref(name):
                return self.refer(name) | self._limit_items(type_, keywords, place)
            case Array() if any(rule.text.startswith('{"items":') for rule in keywords.other_rules):
                return {"type": "array"}  # That rule describes the items.
            case Array(inner):
                return {"type": "array", "items": self.write(inner, keywords.items, place)}
            case Map(inner):
                return {"type": "object", "additionalProperties": self.write(inner, keywords.items, place)}
            case OneOf(options):
                # The model does not say whether a choice inside another one was `oneOf` or `anyOf`.
                branches = [self.write(option, Keywords(any_of=True), place) for option in options]
                # A hidden type allows any value, so `oneOf` would refuse those of the other alternatives.
                return {"anyOf" if keywords.any_of or {} in branches else "oneOf": branches}
        return _write_plain_type(type_)

    def _limit_items(self, type_: Ref, keywords: Keywords, place: str) -> JsonObject:
        """Return the `items` that stand beside a reference to a named list or map."""
        if keywords.items is None:
            return {}
        resolved = ResolvedType(type_, keywords, self._definitions)
        # Beside a reference, `additionalProperties` would also apply to the type's own fields.
        has_fields = any(self._definitions[name].documented_fields for name in resolved.names)
        if isinstance(resolved.type, Array | Map) and not has_fields:
            keyword = "items" if isinstance(resolved.type, Array) else "additionalProperties"
            return {keyword: self.write(AnyType(), keywords.items, place)}
        self._limitations.add("omits `items` beside a type that is no plain list or map", place)
        return {}

    def _write_parent(self, name: str, child: Keywords) -> list[JsonObject]:
        """Return the entries of `allOf` for a parent: a reference, or else a copy.

        A copy leaves out the fields that the child withholds. A nullable child also gets one, because its `allOf` is
        inside an `anyOf`, where openapi-python-client cannot resolve a reference.
        """
        reference = self.refer(name)
        if not reference:
            return []
        parent, withheld = self._definitions[name], get_withheld_fields(child)
        is_in_copy = bool(self._copying)
        needs_copy = child.nullable or is_in_copy or bool(withheld & collect_field_names(parent, self._definitions))
        # Types that extend each other would be copied for ever.
        if not needs_copy or name in self._copying:
            return [reference]
        narrowed = replace(narrow_parent(parent, withheld), nullable=False)
        self._copying.append(name)
        written = self.write(narrowed.type, narrowed, name)
        self._copying.pop()
        # That generator also ignores an `allOf` inside another one.
        parts = written.pop("allOf", [])
        rest = {keyword: value for keyword, value in written.items() if keyword not in _NOT_INHERITED}
        return parts if parts and rest == {"type": "object"} else [*parts, rest]

    def _write_object(self, definition: Definition, parents: Iterable[str]) -> JsonObject:
        """Return the keywords for the fields that a definition adds to those of its parents."""
        inherited: set[Field] = set()
        # `additionalProperties` does not see the properties of a parent.
        is_closed = any(rule.text.startswith('{"additionalProperties":') for rule in definition.other_rules)
        for name in parents:
            if name in self._definitions and not is_closed:
                inherited.update(self._definitions[name].documented_fields)
        fields = [apply_badges(field) for field in definition.fields if field not in inherited]
        patterns = [field for field in definition.pattern_fields if field not in inherited]
        return drop_empty(
            required=[field.name for field in fields if field.required],
            properties=self._write_fields(fields, definition),
            patternProperties=self._write_fields(patterns, definition),
        )

    def _write_fields(self, fields: Iterable[Field], owner: Definition) -> JsonObject:
        return {field.name: self.write(field.type, field, f"{owner.name}.{field.name}") for field in fields}

    def _write_limits(self, keywords: Keywords, place: str) -> JsonObject:
        stated = {
            "exclusiveMinimum" if keywords.exclusive_minimum else "minimum": keywords.minimum,
            "exclusiveMaximum" if keywords.exclusive_maximum else "maximum": keywords.maximum,
        }
        for name, keyword in PLAIN_KEYWORDS.items():
            if getattr(keywords, name) != getattr(_NO_KEYWORDS, name):
                stated[keyword] = getattr(keywords, name)
        limits = {}
        for keyword, value in stated.items():
            if value is not None and _is_valid_limit(keyword, value):
                limits[keyword] = value
            elif value is not None:
                self._limitations.add("omits a limit that JSON Schema does not allow", place)
        extensions = {
            "x-kubernetes-list-map-keys": list(keywords.list_map_keys),
            "x-kubernetes-validations": list(map(_write_validation, keywords.validations)),
            "x-kubernetes-unions": [
                drop_empty(discriminator=union.discriminator) | {"fields-to-discriminateBy": dict(union.fields)}
                for union in keywords.unions
            ],
        }
        return limits | drop_empty(**extensions)

    def _write_enum(self, keywords: Keywords, place: str) -> JsonObject:
        """Return the valid values with their meanings. Generators know `enum` best, but it has no room for titles."""
        meanings = {meaning.value: meaning for meaning in keywords.meanings}
        values = [value for value in dict.fromkeys(keywords.enum) if self.can_write(value, place)]
        if values and any(meaning.title for meaning in keywords.meanings):
            constants = []
            for value in values:
                meaning = meanings.get(value)
                texts = drop_empty(title=meaning.title, description=meaning.description) if meaning else {}
                constants.append({"const": value.value} | texts)
            return {"oneOf": constants}

        descriptions = {}
        for value, meaning in meanings.items():
            if meaning.title and meaning.description:
                self._limitations.add("omits the `title` of a value that no `enum` lists", place)
            if text := meaning.description or meaning.title:
                descriptions[value.value if isinstance(value.value, str) else value.text] = text
        written = drop_empty(**{"enum": [value.value for value in values], "x-enumDescriptions": descriptions})
        names = {entry.value: entry.name for entry in keywords.values if entry.name}
        # Generators match names to values by position, so a list with gaps would mislead them.
        if values and all(map(names.get, values)):
            written["x-enum-varnames"] = [names[value] for value in values]
        return written

    def _iter_raw_rules(self, keywords: Keywords, place: str) -> Iterator[JsonObject]:
        has_pattern_fields = isinstance(keywords, Definition) and bool(keywords.pattern_fields)
        for rule in keywords.other_rules:
            if has_pattern_fields and rule.text.startswith('{"patternProperties":'):
                continue  # The fields say the same, and overlays and `hide` apply to them.
            if not self.can_write(rule, place):
                continue
            converted = convert_rule(rule.value, self.refer)
            if converted is None:
                self._limitations.add("omits an entry of `other_rules` that is not valid JSON Schema", place)
            else:
                yield converted

    def _write_annotations(self, type_: Type, keywords: Keywords, place: str) -> JsonObject:
        schema: JsonObject = {}
        if keywords.example is not UNSET and self.can_write(keywords.example, place):
            schema["example"] = keywords.example.value
        examples = []
        for example in keywords.examples:
            if example.value is not UNSET and self.can_write(example.value, place):
                examples.append(example.value.value)
            if example.name or example.description or example.url or example.serialized:
                self._limitations.add("has only the `value` of an example of a type or field", place)
        schema |= drop_empty(examples=examples, xml=self._write_xml(keywords.xml, place))
        discriminator = keywords.discriminator
        if discriminator and not self.is_hidden_field(type_, keywords, discriminator.field):
            mapping = {value: self.refer(name).get("$ref") for value, name in discriminator.mapping}
            schema["discriminator"] = {"propertyName": discriminator.field} | drop_empty(mapping=drop_empty(**mapping))

        self.report_badges(keywords, place)
        if getattr(keywords, "since", ""):
            self._limitations.add("omits `since`, for which OpenAPI has no keyword", place)
        return schema

    def _write_xml(self, xml: Xml | None, place: str) -> JsonObject:
        if xml is None:
            return {}
        if xml.name in ("#text", "#document-fragment"):
            self._limitations.add(f"omits the XML name {xml.name}, which needs OpenAPI 3.2", place)
            return {}
        return drop_empty(**{name: getattr(xml, name) for name in Xml.__struct_fields__})

    def is_hidden_field(self, type_: Type, keywords: Keywords | None, field: str) -> bool:
        """Return whether the settings hide a field of a value, or of one of its alternatives."""
        resolved = ResolvedType(type_, keywords or _NO_KEYWORDS, self._definitions)
        owners = [*resolved.names, *iter_references(resolved.type)]
        return any(f"{owner}.{field}" in self._hidden for owner in owners)

    def report_badges(self, owner: Any, place: str) -> None:
        """Record the `badges` of a value or an operation that have no keyword."""
        for name in _BADGES_WITHOUT_KEYWORD:
            if owner.badges and getattr(owner.badges, name):
                self._limitations.add(f"omits the badge `{name}`, for which OpenAPI has no keyword", place)

    def can_write(self, value: Json, place: str) -> bool:
        """Return whether JSON can hold a value, and record it if not. YAML also has `.inf` and `.nan`."""
        try:
            json.dumps(value.value, allow_nan=False)
        except ValueError:
            self._limitations.add("omits a value that JSON cannot hold, such as .inf", place)
            return False
        return True


def apply_badges(owner: Any) -> Any:
    """Return a value or an operation with the facts that its `badges` correct, as its page states them."""
    badges = owner.badges
    if badges is None:
        return owner
    changes = {name: getattr(badges, name) for name in _CORRECTED_FLAGS if getattr(badges, name) is not None}
    if badges.default is not UNSET:
        changes["default"] = UNSET if badges.default.value is None else badges.default
    return replace(owner, **{name: value for name, value in changes.items() if name in owner.__struct_fields__})


def _write_plain_type(type_: Type) -> JsonObject:
    match type_:
        case Scalar(name, format_):
            return drop_empty(type=name, format=format_)
        case IntOrString():
            return {"type": ["integer", "string"], "x-kubernetes-int-or-string": True}
        case Object():
            return {"type": "object"}
    return {}


def _allow_null_beside(schema: JsonObject) -> JsonObject:
    """Return a choice between a type with `allOf` and null. Generators lose the fields that stay outside the choice."""
    outer = {keyword: value for keyword, value in schema.items() if keyword in _ABOUT_WHOLE_VALUE}
    inner = {keyword: value for keyword, value in schema.items() if keyword not in outer}
    return outer | {"anyOf": [inner, {"type": "null"}]}


def _list_extended_types(definition: Definition) -> list[str]:
    """Return the parents that belong in the `allOf` of a type. An alias has none, because it is a plain reference."""
    parents = [name for name in definition.bases if not _is_further_choice(name, definition)]
    differs_from_type = definition.documented_fields or parents or get_withheld_fields(definition)
    return [definition.type.name, *parents] if isinstance(definition.type, Ref) and differs_from_type else parents


def _is_further_choice(base: str, definition: Definition) -> bool:
    """Return whether a base, such as `Booking.choice2`, only shows one of the definition's `other_rules` on pages."""
    return base.startswith(f"{definition.name}.choice") and bool(definition.other_rules)


def _is_valid_limit(keyword: str, value: Any) -> bool:
    if isinstance(value, str | bool):
        return True
    if keyword == "multipleOf":
        return bool(0 < value < math.inf)
    is_count = keyword.endswith(("Length", "Items", "Properties"))
    return bool(value >= 0 if is_count else -math.inf < value < math.inf)


def _write_required_set(choice: RequiredSet) -> JsonObject:
    members = [{"required": list(member)} for member in choice.members]
    if not members:
        return {}
    no_member = {"not": {"anyOf": members}}
    forms: dict[str, JsonObject] = {
        "exactly-one": {"oneOf": members},
        "at-least-one": {"anyOf": members},
        "at-most-one": {"oneOf": [*members, no_member]},
    }
    return forms.get(choice.rule, no_member)


def _write_validation(validation: Validation) -> JsonObject:
    return drop_empty(
        rule=validation.rule,
        message=validation.message,
        messageExpression=validation.message_expression,
        reason=validation.reason,
        fieldPath=validation.field_path,
        optionalOldSelf=validation.optional_old_self,
    )
