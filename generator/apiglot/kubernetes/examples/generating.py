"""Generate a small manifest from a schema: the required fields, and those for which the author gave an example."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from itertools import chain, combinations, islice, product
from string import ascii_letters, digits
from typing import Any

from msgspec import UNSET

from apiglot.kubernetes.cel.syntax import parse_literal, tokenize
from apiglot.kubernetes.crossplane import choose_sample_parameters, find_parameter_types
from apiglot.kubernetes.examples.manifest_yaml import PLACEHOLDER, Commented, format_manifest, strip_comments
from apiglot.kubernetes.schema import NO_FACTS
from apiglot.kubernetes.validation.metadata import is_custom_resource
from apiglot.kubernetes.validation.validator import Validator
from apiglot.model.api import Definition, Facts, Field, Number, Resource
from apiglot.model.order import used_types
from apiglot.model.types import Array, IntOrString, Map, OneOf, Ref, Scalar, Type, iter_references
from apiglot.schema.patterns import sample_string
from apiglot.schema.scalars import COMMON_STRINGS, SAMPLES, iter_numbers, iter_resized

_NAME = "example"
_LABELS = {"app": _NAME}
_EMBEDDED_RESOURCE = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": _NAME}}
_MAX_FIELD_SETS = 60
"""How many combinations of fields to try for one object."""
_MAX_ITEMS = 10
_MAX_NAMES = 4
_MAX_LENGTH = 256
_MAX_DEPTH = 16
_MAX_ATTEMPTS = 5_000
"""How many values to try for one manifest. Together, these limits keep a hostile schema from stalling a build."""
_ZERO_VALUES = frozenset({'""', "0", "{}", "[]"})
_WELL_KNOWN_STRINGS = {"Quantity": "1", "Time": "2026-01-31T12:00:00Z", "MicroTime": "2026-01-31T12:00:00.000000Z"}


def generate_example(resource: Resource, definitions: Mapping[str, Definition]) -> str:
    """Return a manifest that certainly passes validation, as YAML.

    The result is empty if no such manifest is found. Values that are derived from a pattern or a length mean nothing
    to a reader, so they are the last resort.
    """
    validator = Validator(definitions)
    for derives_strings, free_text in product((False, True), (PLACEHOLDER, _NAME)):
        for manifest in _Generator(definitions, free_text, derives_strings=derives_strings).manifests(resource):
            result = validator.validate(resource, strip_comments(manifest))
            if result.is_valid and not result.unknown_fields:
                return format_manifest(manifest)
    return ""


def manifest_header(resource: Resource) -> dict[str, Any]:
    """Return the apiVersion, kind and name of an example. A kind that is never stored, like a review, has no name."""
    header: dict[str, Any] = {"apiVersion": resource.gvk.api_version, "kind": resource.kind}
    is_stored = not resource.operations or any("{name}" in operation.path for operation in resource.operations)
    if is_custom_resource(resource) or (is_stored and _has_metadata(resource.definitions[0])):
        header["metadata"] = {"name": _NAME}
    return header


class _Generator:
    """Searches for valid values. `parents` always names the definitions above a value, to end recursion."""

    def __init__(self, definitions: Mapping[str, Definition], free_text: str, *, derives_strings: bool) -> None:
        self._derives_strings = derives_strings
        self._definitions = definitions
        self._validator = Validator(definitions)
        self._free_text = free_text
        self._attempts = 0
        self._examples_below: dict[str, bool] = {}
        self._parameter_types: Mapping[str, Collection[str]] = {}

    def manifests(self, resource: Resource) -> Iterator[dict[str, Any]]:
        kind = resource.definitions[0]
        self._parameter_types = find_parameter_types(filter(None, map(self._definitions.get, used_types(kind))))
        header = manifest_header(resource)
        names = list(islice(_iter_allowed_names(kind), _MAX_NAMES)) if "metadata" in header else []
        for manifest in self._objects(kind, (kind.name,), header):
            yield manifest
            yield from (manifest | {"metadata": {"name": name}} for name in names)

    def _value(self, type_: Type, facts: Facts, parents: tuple[str, ...]) -> Any:
        """Return the first valid candidate, or UNSET."""
        return next(self._iter_values(type_, facts, parents), UNSET)

    def _iter_values(self, type_: Type, facts: Facts, parents: tuple[str, ...]) -> Iterator[Any]:
        if self._attempts < _MAX_ATTEMPTS and len(parents) < _MAX_DEPTH:
            for candidate in chain(_stated_values(facts), self._candidates(type_, facts, parents)):
                self._attempts += 1
                result = self._validator.validate_value(type_, facts, strip_comments(candidate))
                if result.is_valid and not result.unknown_fields:
                    yield candidate

    def _list_distinct_items(self, items: Type, facts: Facts, parents: tuple[str, ...], count: int) -> list[Any]:
        """Return up to `count` items of a list that differ in their value, or in their keys if the list has some."""
        distinct: dict[str, Any] = {}
        for item in self._iter_varied_items(items, facts, parents):
            identity = strip_comments(item)
            if facts.list_map_keys and isinstance(identity, dict):
                identity = [identity.get(key) for key in facts.list_map_keys]
            distinct.setdefault(repr(identity), item)
            if len(distinct) == count:
                break
        return list(distinct.values())

    def _iter_varied_items(self, items: Type, facts: Facts, parents: tuple[str, ...]) -> Iterator[Any]:
        """Yield valid items. Each object is followed by copies in which one field has another value."""
        owner = self._definitions.get(items.name) if isinstance(items, Ref) else None
        for item in self._iter_values(items, facts.items or NO_FACTS, parents):
            yield item
            if owner is None or not isinstance(item, dict):
                continue
            for field in owner.fields:
                if field.name in (facts.list_map_keys or item):
                    for value in self._iter_values(field.type, field, (*parents, owner.name)):
                        yield item | {field.name: value}

    def _candidates(self, type_: Type, facts: Facts, parents: tuple[str, ...]) -> Iterator[Any]:
        match type_:
            case Ref(name) if name in self._definitions:
                yield from () if name in parents else self._instances(self._definitions[name], (*parents, name))
            case Array(items):
                yield from self._lists(items, facts, parents)
            case Map(values):
                yield from self._maps(values, facts, parents)
            case OneOf(options):
                yield from chain.from_iterable(self._candidates(option, facts, parents) for option in options)
            case Scalar("boolean"):
                yield from (Commented(value, "boolean") for value in (True, False))
            case Scalar("string", format_):
                yield from (SAMPLES.get(format_, self._free_text), *COMMON_STRINGS)
                if self._derives_strings:
                    derived = chain(_derive_strings(facts), _vary_last_character(facts, format_))
                    yield from (Commented(value, "string") for value in derived)
            case Scalar(name, format_):
                yield from (Commented(value, f"{name} ({format_})" if format_ else name) for value in _numbers(facts))
            case IntOrString():
                yield from (Commented(value, "integer or string") for value in (*_numbers(facts), *COMMON_STRINGS))
            case _:
                yield _EMBEDDED_RESOURCE if facts.embedded_resource else {}

    def _lists(self, items: Type, facts: Facts, parents: tuple[str, ...]) -> Iterator[list[Any]]:
        item = self._value(items, facts.items or NO_FACTS, parents)
        count = min(facts.min_items or 1, _MAX_ITEMS)
        self._attempts += (count - 1) * len(repr(item))
        yield [] if item is UNSET or self._attempts > _MAX_ATTEMPTS else [item] * count
        if count > 1:
            yield self._list_distinct_items(items, facts, parents, count)

    def _maps(self, values: Type, facts: Facts, parents: tuple[str, ...]) -> Iterator[dict[str, Any]]:
        yield from () if self._has_example(values, facts.items or NO_FACTS) else ({},)
        value = self._value(values, facts.items or NO_FACTS, parents)
        yield {} if value is UNSET else {_NAME: value}
        if value is not UNSET and 1 < (count := facts.min_properties or 0) <= _MAX_ITEMS:
            self._attempts += (count - 1) * len(repr(value))
            if self._attempts < _MAX_ATTEMPTS:
                yield {f"{_NAME}{number + 1}": value for number in range(count)}

    def _instances(self, definition: Definition, parents: tuple[str, ...]) -> Iterator[Any]:
        yield from _stated_values(definition)
        if definition.fields:
            yield from self._objects(definition, parents, _EMBEDDED_RESOURCE if definition.embedded_resource else {})
            return
        if definition.short_name in _WELL_KNOWN_STRINGS:
            yield _WELL_KNOWN_STRINGS[definition.short_name]
        yield from self._candidates(definition.type, definition, parents)

    def _objects(self, owner: Definition, parents: tuple[str, ...], fixed: dict[str, Any]) -> Iterator[dict[str, Any]]:
        """Yield candidate objects: first with the fields that have an example, then with as few as possible."""
        fields = {field.name: field for field in owner.fields}
        if {"matchLabels", "matchExpressions"} <= fields.keys():
            yield {"matchLabels": _LABELS}
        illustrated = [field.name for field in owner.fields if self._is_illustrated(field)]
        needed = tuple(self._parameter_types.get(owner.name, ()))
        if owner.name in self._parameter_types and not (needed or illustrated):
            illustrated = choose_sample_parameters(owner)
        rich = ((*names, *illustrated) for names in islice(_field_sets(owner, needed), 1 if illustrated else 0))
        values = dict(fixed)
        for names in chain(rich, islice(_field_sets(owner, needed), _MAX_FIELD_SETS)):
            for name in names:
                if name in fields and name not in values:
                    values[name] = self._value(fields[name].type, fields[name], parents)
            candidate = fixed | {name: values.get(name, UNSET) for name in names}
            if UNSET not in candidate.values():
                yield candidate | dict(_discriminators(owner, candidate)) | self._matching_labels(fields, candidate)

    def _is_illustrated(self, field: Field) -> bool:
        is_settable = not (field.read_only or field.deprecated or field.name in {"status", "metadata"})
        return is_settable and self._has_example(field.type, field)

    def _has_example(self, type_: Type, facts: Facts) -> bool:
        """Return whether the author gave an example for a value or for anything inside it."""
        if facts.example is not UNSET or (facts.items and facts.items.example is not UNSET):
            return True
        name = next(iter_references(type_), "")
        if name in self._definitions and name not in self._examples_below:
            self._examples_below[name] = False
            inner = self._definitions[name]
            self._examples_below[name] = inner.example is not UNSET or any(map(self._is_illustrated, inner.fields))
        return self._examples_below.get(name, False)

    def _matching_labels(self, fields: Mapping[str, Field], candidate: dict[str, Any]) -> dict[str, Any]:
        """Return the changes that make a generated selector match the template beside it."""
        template, selector = candidate.get("template"), candidate.get("selector")
        if isinstance(template, dict) and selector in ({}, {"matchLabels": _LABELS}):
            definition = self._definitions.get(next(iter_references(fields["template"].type), ""))
            if definition and _has_metadata(definition):
                selector = _LABELS if isinstance(fields["selector"].type, Map) else selector
                labelled = {"metadata": {"labels": _LABELS}, **template}
                if not self._validator.validate_value(fields["template"].type, NO_FACTS, labelled).unknown_fields:
                    return {"selector": selector, "template": labelled}
        return {}


def _iter_allowed_names(kind: Definition) -> Iterator[str]:
    """Yield the names that a kind's rules suggest. A singleton often accepts only `cluster` or `default`."""
    for validation in kind.validations:
        if "self.metadata.name" in validation.rule:
            literals = map(parse_literal, tokenize(validation.rule))
            yield from (literal for literal in literals if isinstance(literal, str))

    for rule in (rule for field in kind.fields if field.name == "metadata" for rule in field.other_rules):
        match rule.value:
            case {"properties": {"name": {"enum": [str(name), *_]}}}:
                yield name
            case {"properties": {"name": {"pattern": str(pattern)}}}:
                yield from filter(None, [sample_string(pattern)])
            case {"properties": {"name": {"maxLength": int(length)}}}:
                yield _NAME[:length]


def _has_metadata(definition: Definition) -> bool:
    return any(field.name == "metadata" for field in definition.fields)


def _stated_values(facts: Facts) -> Iterator[Any]:
    """Yield the author's example, the default and the enum values. An empty default illustrates nothing."""
    if facts.example is not UNSET:
        yield facts.example.value
    if facts.default is not UNSET and facts.default.text not in _ZERO_VALUES:
        yield facts.default.value
    yield from (each.value for each in facts.enum)


def _field_sets(owner: Definition, needed: Collection[str]) -> Iterator[tuple[str, ...]]:
    """Yield the required and `needed` fields with one member of each choice, then with one or two optional fields."""
    required = [field.name for field in owner.fields if field.required or field.name in needed]
    base = [*required, *(field.name for field in owner.fields if field.name == "spec")]
    choices = [choice.members for choice in owner.required_sets if choice.rule in {"exactly-one", "at-least-one"}]
    choices += [tuple((name,) for name, _ in union.fields) for union in owner.unions if union.discriminator in required]
    optional = [field.name for field in sorted(owner.fields, key=_is_discouraged) if field.name not in base]
    for extra in chain(((),), zip(optional), combinations(optional, 2)):
        for chosen in product(*choices):
            yield tuple(dict.fromkeys((*base, *chain.from_iterable(chosen), *extra)))


def _is_discouraged(field: Field) -> bool:
    """The result only orders the search, so a mere mention in the description is enough."""
    description = field.description.lower()
    return field.deprecated or "deprecated" in description or " alpha" in description


def _discriminators(owner: Definition, candidate: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each union's discriminator with the value that names the member in use."""
    for union in owner.unions:
        if union.discriminator in candidate:
            yield from ((union.discriminator, value) for name, value in union.fields if name in candidate)


def _derive_strings(facts: Facts) -> Iterator[str]:
    """Yield strings that may fit a pattern and the limits on length, then numbered ones for lists of distinct items."""
    seeds = [_NAME, *filter(None, [sample_string(facts.pattern or "")])]
    yield from seeds
    for seed in seeds:
        for length in (facts.min_length, facts.max_length):
            if length and length <= _MAX_LENGTH:
                yield from iter_resized(seed, length)
    for number in range(1, _MAX_ITEMS):
        yield from (seed.ljust(min(facts.min_length or 0, _MAX_LENGTH), seed[-1])[:-1] + str(number) for seed in seeds)


def _vary_last_character(facts: Facts, format_: str) -> Iterator[str]:
    """Yield more strings of a format or pattern, for lists of distinct items: `192.0.2.2`, `AB`."""
    for seed in filter(None, (SAMPLES.get(format_), sample_string(facts.pattern or ""))):
        for character in ascii_letters + digits:
            if ord(seed[-1]) < ord(character) < ord(seed[-1]) + _MAX_ITEMS:
                yield seed[:-1] + character


def _numbers(facts: Facts) -> Iterator[Number]:
    """Yield 1 and 0, then numbers next to the bounds, then more for lists of distinct items."""
    yield from (1, 0, facts.multiple_of or 1)
    yield from iter_numbers((facts.minimum, facts.maximum), facts.multiple_of)
    yield from range(2, _MAX_ITEMS + 1)
