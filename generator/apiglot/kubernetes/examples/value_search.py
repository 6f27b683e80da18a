"""Search for a value that a schema accepts.

The method is generate and test. Each type yields candidates, most readable first, and the first that the validator
accepts is used. For a required string, the order is its example, its default, its enum values, the sample of its format
or `<string>`, and some common strings. An object tries its required fields, and then adds one or two optional ones
until its rules pass. Last, refused candidates get the literals of the rules that refused them.

`UNSET` means that no value was found, because None is JSON's null.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from functools import partial
from itertools import chain, combinations, islice, product
from string import ascii_letters, digits
from typing import Any

from msgspec import UNSET

from apiglot.kubernetes.cel.named_formats import list_format_samples
from apiglot.kubernetes.crossplane import choose_sample_parameters, find_parameter_types
from apiglot.kubernetes.examples.main_fields import is_discouraged, is_poor_value, is_risky
from apiglot.kubernetes.examples.manifest_yaml import Commented, strip_comments
from apiglot.kubernetes.schema import NO_KEYWORDS
from apiglot.kubernetes.validation.repair import apply_literals, names_literals
from apiglot.kubernetes.validation.validator import Result, Validator
from apiglot.model.api import Definition, Field, Keywords, Number
from apiglot.model.order import used_types
from apiglot.model.types import Array, IntOrString, Map, OneOf, Ref, Scalar, Type, iter_references
from apiglot.schema.pattern_samples import sample_string
from apiglot.schema.scalars import COMMON_STRINGS, SAMPLES, iter_numbers, iter_resized

SAMPLE_WORD = "example"
_LABELS = {"app": SAMPLE_WORD}
_EMBEDDED_RESOURCE = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": SAMPLE_WORD}}
_MAX_FIELD_SETS = 60
"""How many combinations of fields to try for one object."""
_MAX_REPAIRS = 8
"""How many refused candidates for one value are tried again with the literals of their rules."""
_MAX_ITEMS = 10
_MAX_LENGTH = 256
_MAX_DEPTH = 16
_MAX_ATTEMPTS = 5_000
"""How many values to try for one manifest. Together, these limits keep a hostile schema from stalling a build."""
_ZERO_VALUES = frozenset({'""', "0", "{}", "[]"})
_WELL_KNOWN_STRINGS = {"Quantity": "1", "Time": "2026-01-31T12:00:00Z", "MicroTime": "2026-01-31T12:00:00.000000Z"}


class ValueSearch:
    """Finds the values of one manifest. `parents` always names the definitions above a value, to end recursion.

    Args:
        kind: The root type of the manifest.
        definitions: All types of the API, by full name.
        free_text: The first candidate for a string without a format.
        derives_strings: Whether to also try strings that are made from a pattern or a length.
    """

    def __init__(
        self, kind: Definition, definitions: Mapping[str, Definition], free_text: str, *, derives_strings: bool
    ) -> None:
        self.validator = Validator(definitions)
        self._definitions = definitions
        self._free_text = free_text
        self._derives_strings = derives_strings
        self._attempts = 0
        self._examples_below: dict[str, bool] = {}
        """Caches `_has_example` by type name."""
        top_level_types = [definitions[name] for name in used_types(kind) if name in definitions]
        self._crossplane_parameters = find_parameter_types(top_level_types)

    def accepts(self, type_: Type, keywords: Keywords, value: Any) -> bool:
        """Return whether a value is certainly valid. This counts as an attempt."""
        return is_accepted(self._validate(type_, keywords, value))

    def _validate(self, type_: Type, keywords: Keywords, value: Any) -> Result:
        self._attempts += 1
        return self.validator.validate_value(type_, keywords, strip_comments(value))

    def find_value(self, type_: Type, keywords: Keywords, parents: tuple[str, ...]) -> Any:
        """Return the first valid candidate, or UNSET."""
        return next(self._iter_values(type_, keywords, parents), UNSET)

    def _iter_values(self, type_: Type, keywords: Keywords, parents: tuple[str, ...]) -> Iterator[Any]:
        if self._attempts < _MAX_ATTEMPTS and len(parents) < _MAX_DEPTH:
            candidates = chain(_iter_stated_values(keywords), self._iter_candidates(type_, keywords, parents))
            yield from iter_accepted(candidates, partial(self._validate, type_, keywords))

    def _list_distinct_items(self, items: Type, keywords: Keywords, parents: tuple[str, ...], count: int) -> list[Any]:
        """Return up to `count` items of a list that differ in their value, or in their keys if the list has some."""
        distinct: dict[str, Any] = {}
        for item in self._iter_varied_items(items, keywords, parents):
            identity = strip_comments(item)
            if keywords.list_map_keys and isinstance(identity, dict):
                identity = [identity.get(key) for key in keywords.list_map_keys]
            distinct.setdefault(repr(identity), item)
            if len(distinct) == count:
                break
        return list(distinct.values())

    def _iter_varied_items(self, items: Type, keywords: Keywords, parents: tuple[str, ...]) -> Iterator[Any]:
        """Yield valid items. Each object is followed by copies in which one field has another value."""
        owner = self._definitions.get(items.name) if isinstance(items, Ref) else None
        for item in self._iter_values(items, keywords.items or NO_KEYWORDS, parents):
            yield item
            if owner is None or not isinstance(item, dict):
                continue
            identifying_fields = keywords.list_map_keys or tuple(item)
            for field in owner.fields:
                if field.name in identifying_fields:
                    for value in self._iter_values(field.type, field, (*parents, owner.name)):
                        yield item | {field.name: value}

    def _iter_candidates(self, type_: Type, keywords: Keywords, parents: tuple[str, ...]) -> Iterator[Any]:
        """Yield unvalidated values of a type."""
        match type_:
            case Ref(name) if name in self._definitions:
                if name not in parents:
                    yield from self._iter_instances(self._definitions[name], (*parents, name))
            case Array(items):
                yield from self._iter_lists(items, keywords, parents)
            case Map(values):
                yield from self._iter_maps(values, keywords, parents)
            case OneOf(options):
                for option in options:
                    yield from self._iter_candidates(option, keywords, parents)
            case Scalar("string", format_):
                yield from self._iter_strings(format_, keywords)
            case Scalar() | IntOrString():
                yield from _iter_invented_scalars(type_, keywords)
            case _:
                yield _EMBEDDED_RESOURCE if keywords.embedded_resource else {}

    def _iter_strings(self, format_: str, keywords: Keywords) -> Iterator[str | Commented]:
        yield SAMPLES.get(format_, self._free_text)
        for validation in keywords.validations:
            yield from list_format_samples(validation.rule)
        yield from COMMON_STRINGS
        if self._derives_strings:
            for derived in chain(_derive_strings(keywords), _vary_last_character(keywords, format_)):
                yield Commented(derived, "string")

    def _iter_lists(self, items: Type, keywords: Keywords, parents: tuple[str, ...]) -> Iterator[list[Any]]:
        item = self.find_value(items, keywords.items or NO_KEYWORDS, parents)
        count = min(keywords.min_items or 1, _MAX_ITEMS)
        self._charge_copies(item, count)
        if item is UNSET or self._attempts > _MAX_ATTEMPTS:
            yield []
        else:
            yield [item] * count
        if count > 1:
            # A list of type `set` or `map` refuses the copies above.
            yield self._list_distinct_items(items, keywords, parents, count)

    def _iter_maps(self, values: Type, keywords: Keywords, parents: tuple[str, ...]) -> Iterator[dict[str, Any]]:
        """Yield an empty map unless its values have an example, then one with one entry, then `minProperties`."""
        value_keywords = keywords.items or NO_KEYWORDS
        if not self._has_example(values, value_keywords):
            yield {}
        value = self.find_value(values, value_keywords, parents)
        if value is UNSET:
            yield {}
            return
        yield {SAMPLE_WORD: value}

        count = keywords.min_properties or 0
        if 1 < count <= _MAX_ITEMS:
            self._charge_copies(value, count)
            if self._attempts < _MAX_ATTEMPTS:
                yield {f"{SAMPLE_WORD}{number + 1}": value for number in range(count)}

    def _charge_copies(self, value: Any, count: int) -> None:
        """Count the copies of a value as attempts, by size, because nested lists with `minItems` grow exponentially."""
        self._attempts += (count - 1) * len(repr(value))

    def _iter_instances(self, definition: Definition, parents: tuple[str, ...]) -> Iterator[Any]:
        """Yield candidates for a named type."""
        yield from _iter_stated_values(definition)
        if definition.fields:
            fixed = _EMBEDDED_RESOURCE if definition.embedded_resource else {}
            yield from self.iter_objects(definition, parents, fixed)
            return
        if definition.short_name in _WELL_KNOWN_STRINGS:
            yield _WELL_KNOWN_STRINGS[definition.short_name]
        yield from self._iter_candidates(definition.type, definition, parents)

    def iter_objects(
        self, owner: Definition, parents: tuple[str, ...], fixed: dict[str, Any]
    ) -> Iterator[dict[str, Any]]:
        """Yield unvalidated objects of a type. Each has the entries of `fixed`."""
        fields = {field.name: field for field in owner.fields}
        # A label selector. An empty one would select everything.
        if {"matchLabels", "matchExpressions"} <= fields.keys():
            yield {"matchLabels": _LABELS}

        # Each field's value is searched once, whichever sets have the field.
        values = dict(fixed)
        for names in self._choose_field_sets(owner):
            for name in names:
                if name in fields and name not in values:
                    values[name] = self._choose_field_value(owner, fields[name], parents)
            candidate = fixed | {name: values.get(name, UNSET) for name in names}
            if UNSET not in candidate.values():
                discriminators = dict(_iter_discriminators(owner, candidate))
                yield candidate | discriminators | self._matching_labels(fields, candidate)

    def _choose_field_sets(self, owner: Definition) -> Iterator[tuple[str, ...]]:
        """Yield the names of the fields to try: first with those that have an example, then as few as possible."""
        illustrated = [field.name for field in owner.fields if self._is_illustrated(field)]
        # Crossplane requires the fields of `forProvider` in a rule on `spec`, which this type's schema does not show.
        needed = tuple(self._crossplane_parameters.get(owner.name, ()))
        is_for_provider = owner.name in self._crossplane_parameters
        would_be_empty = not needed and not illustrated
        if is_for_provider and would_be_empty:
            illustrated = choose_sample_parameters(owner)

        field_sets = islice(_iter_field_sets(owner, needed), _MAX_FIELD_SETS)
        for index, names in enumerate(field_sets):
            if index == 0 and illustrated:
                yield (*names, *illustrated)
            yield names

    def _choose_field_value(self, owner: Definition, field: Field, parents: tuple[str, ...]) -> Any:
        """Return the first valid candidate or UNSET. A string gets the format that a rule of its object asks for."""
        stated_values = list(_iter_stated_values(field))
        if stated_values:
            return self.find_value(field.type, field, parents)
        for validation in owner.validations:
            for sample in list_format_samples(validation.rule, field.name):
                if self.accepts(field.type, field, sample):
                    return sample
        return self.find_value(field.type, field, parents)

    def _is_illustrated(self, field: Field) -> bool:
        """Return whether users should set a field, and the author gave an example for it or inside it."""
        is_settable = not (field.read_only or field.deprecated or field.name in {"status", "metadata"})
        return is_settable and self._has_example(field.type, field)

    def _has_example(self, type_: Type, keywords: Keywords) -> bool:
        """Return whether the author gave an example for a value or for anything inside it."""
        if keywords.example is not UNSET or (keywords.items and keywords.items.example is not UNSET):
            return True
        name = next(iter_references(type_), "")
        if name in self._definitions and name not in self._examples_below:
            # A recursive type finds this entry when it reaches itself.
            self._examples_below[name] = False
            inner = self._definitions[name]
            self._examples_below[name] = inner.example is not UNSET or any(map(self._is_illustrated, inner.fields))
        return self._examples_below.get(name, False)

    def _matching_labels(self, fields: Mapping[str, Field], candidate: dict[str, Any]) -> dict[str, Any]:
        """Return the changes that make a generated selector match the template beside it."""
        template, selector = candidate.get("template"), candidate.get("selector")
        is_generated_selector = selector in ({}, {"matchLabels": _LABELS})
        if not (isinstance(template, dict) and is_generated_selector):
            return {}
        template_type = fields["template"].type
        definition = self._definitions.get(next(iter_references(template_type), ""))
        if not definition or not has_metadata(definition):
            return {}
        if isinstance(fields["selector"].type, Map):
            selector = _LABELS
        labelled = {"metadata": {"labels": _LABELS}, **template}
        # A CRD can declare the template's `metadata` without `labels`, which the server would then prune.
        if self.validator.validate_value(template_type, NO_KEYWORDS, labelled).unknown_fields:
            return {}
        return {"selector": selector, "template": labelled}


def is_accepted(result: Result) -> bool:
    """Return whether a value is certainly valid, also under strict field validation."""
    return result.is_valid and not result.unknown_fields


def iter_accepted(candidates: Iterable[Any], validate: Callable[[Any], Result]) -> Iterator[Any]:
    """Yield the valid candidates, and then those that become valid with the literals of their rules."""
    repairable = []
    for candidate in candidates:
        result = validate(candidate)
        if is_accepted(result):
            yield candidate
        elif any(map(names_literals, result.errors)):
            repairable.append(candidate)
    for candidate in repairable[:_MAX_REPAIRS]:
        repaired = apply_literals(candidate, validate)
        if is_accepted(validate(repaired)):
            yield repaired


def has_metadata(definition: Definition) -> bool:
    """Return whether a type has the field `metadata`."""
    return any(field.name == "metadata" for field in definition.fields)


def _iter_stated_values(keywords: Keywords) -> Iterator[Any]:
    """Yield the author's example, the default and the enum values. An empty default illustrates nothing."""
    if keywords.example is not UNSET:
        yield keywords.example.value
    if keywords.default is not UNSET and keywords.default.text not in _ZERO_VALUES:
        yield keywords.default.value
    yield from sorted((member.value for member in keywords.enum), key=is_poor_value)


def _iter_field_sets(owner: Definition, needed: Collection[str]) -> Iterator[tuple[str, ...]]:
    """Yield the required and `needed` fields with one member of each choice, then with one or two optional fields."""
    required = [field.name for field in owner.fields if field.required or field.name in needed]
    base = [*required, *(field.name for field in owner.fields if field.name == "spec")]
    choices = [choice.members for choice in owner.required_sets if choice.rule in {"exactly-one", "at-least-one"}]
    for union in owner.unions:
        if union.discriminator in required:
            choices.append(tuple((name,) for name, _ in union.fields))
    optional = [field.name for field in sorted(owner.fields, key=is_discouraged) if field.name not in base]
    for extra_count in (0, 1, 2):
        for extra in combinations(optional, extra_count):
            for chosen in product(*choices):
                yield tuple(dict.fromkeys((*base, *chain.from_iterable(chosen), *extra)))


def _iter_discriminators(owner: Definition, candidate: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each union's discriminator with the value that names the member in use."""
    for union in owner.unions:
        if union.discriminator in candidate:
            yield from ((union.discriminator, value) for name, value in union.fields if name in candidate)


def _derive_strings(keywords: Keywords) -> Iterator[str]:
    """Yield strings that may fit a pattern and the limits on length, then numbered ones for lists of distinct items."""
    seeds = [SAMPLE_WORD]
    if matching := sample_string(keywords.pattern or ""):
        seeds.append(matching)
    yield from seeds
    for seed in seeds:
        for length in (keywords.min_length, keywords.max_length):
            if length and length <= _MAX_LENGTH:
                yield from iter_resized(seed, length)
    min_length = min(keywords.min_length or 0, _MAX_LENGTH)
    for number in range(1, _MAX_ITEMS):
        for seed in seeds:
            padded = seed.ljust(min_length, seed[-1])
            yield padded[:-1] + str(number)


def _vary_last_character(keywords: Keywords, format_: str) -> Iterator[str]:
    """Yield more strings of a format or pattern, for lists of distinct items: `192.0.2.2`, `AB`."""
    for seed in filter(None, (SAMPLES.get(format_), sample_string(keywords.pattern or ""))):
        for character in ascii_letters + digits:
            distance = ord(character) - ord(seed[-1])
            if 0 < distance < _MAX_ITEMS:
                yield seed[:-1] + character


def _iter_invented_scalars(type_: Scalar | IntOrString, keywords: Keywords) -> Iterator[Commented]:
    """Yield booleans or numbers, each with its type as a YAML comment."""
    values: Iterable[object]
    if isinstance(type_, IntOrString):
        values = (*_propose_numbers(keywords), *COMMON_STRINGS)
        comment = "integer or string"
    elif type_.type == "boolean":
        # Readers apply examples, so a switch such as `insecure` is tried as false first.
        is_risky_switch = isinstance(keywords, Field) and is_risky(keywords.name)
        values = (False, True) if is_risky_switch else (True, False)
        comment = "boolean"
    else:
        values = _propose_numbers(keywords)
        comment = f"{type_.type} ({type_.format})" if type_.format else type_.type
    for value in values:
        yield Commented(value, comment)


def _propose_numbers(keywords: Keywords) -> Iterator[Number]:
    """Yield 1 and 0, then numbers next to the bounds, then more for lists of distinct items."""
    yield from (1, 0, keywords.multiple_of or 1)
    yield from iter_numbers((keywords.minimum, keywords.maximum), keywords.multiple_of)
    yield from range(2, _MAX_ITEMS + 1)
