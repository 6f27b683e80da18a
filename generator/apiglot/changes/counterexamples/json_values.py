"""Draw JSON values that probe the difference between two JSON Schemas.

This is random testing with boundary values. If `maxLength` goes from 10 to 5, the draws include strings of 4, 5 and 6
characters. The caller validates each value against both schemas.

Throughout, `binding` are the subschemas that the value must satisfy. `suggesting` are all that suggest values,
including those of the other schema, of `not`, and of the alternatives that were not chosen.
"""

import math
import re
from collections.abc import Collection, Iterator
from itertools import islice, product
from random import Random
from typing import Any

from apiglot.changes.counterexamples.sampling import UNKNOWN_FIELD, BudgetError
from apiglot.changes.schemas.strings import MAX_LENGTH
from apiglot.schema.pattern_samples import sample_string
from apiglot.schema.raw_keywords import JsonSchema
from apiglot.schema.scalars import REST_SAMPLES, iter_numbers, iter_resized
from apiglot.schema.validation import is_valid, list_property_schemas

_TYPES = ("string", "integer", "number", "boolean", "null", "array", "object")
_BOUNDS = ("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf")
_MAX_SUBSCHEMAS = 64
_MAX_EXTENDED_STRINGS = 64
_MAX_ITEMS = 300
_MAX_OPTIONAL_DEPTH = 4
_MAX_OPTIONAL_FIELDS = 3
_ATTEMPTS = 6


class ValueSampler:
    """Draws values with a fixed seed and a budget of steps, so that every run gives the same result."""

    def __init__(self, budget: int, excluded: Collection[str] = ()) -> None:
        """`excluded` are the names that the outermost object must not have."""
        self._random = Random(0)  # noqa: S311 - no secret
        self._budget, self._excluded = budget, excluded

    def draw(self, schemas: list[Any], hints: list[Any], depth: int = 0) -> Any:
        """Return a value that probably satisfies all `schemas`, near the limits that they and the `hints` state.

        Raises:
            BudgetError: No steps are left.
            UndecidedError: A schema cannot be evaluated.
        """
        self._budget -= 1
        if self._budget < 0:
            raise BudgetError
        binding = list(islice(self._iter_binding(schemas), _MAX_SUBSCHEMAS))
        suggesting = list(islice(_iter_suggesting([*hints, *schemas]), _MAX_SUBSCHEMAS))
        for schema in binding:
            if allowed := _list_constants(schema):
                return self._random.choice(allowed)
        suggested = [value for schema in suggesting for value in _list_constants(schema)]
        # These constants bind nothing, so half of the draws ignore them.
        if suggested and self._random.randrange(2):
            return self._random.choice(suggested)

        match self._random.choice(_list_type_choices(binding, suggesting)):
            case "object":
                return self._draw_object(binding, suggesting, depth)
            case "array":
                return self._draw_array(binding, suggesting, depth)
            case name:
                return self._random.choice(_list_scalars(name, suggesting))

    def _iter_binding(self, schemas: list[Any]) -> Iterator[JsonSchema]:
        """Yield the schemas that apply to a value, with one branch of each choice."""
        pending = list(schemas)
        for schema in _iter_distinct(pending):
            yield schema
            if "$ref" in schema:
                pending.append(schema["$ref"].json)
            pending += schema.get("allOf", ())
            for keyword in ("anyOf", "oneOf"):
                if schema.get(keyword):
                    pending.append(self._random.choice(schema[keyword]))

    def _draw_child(self, schemas: list[Any], hints: list[Any], depth: int) -> Any:
        """Draw an item or a property by rejection sampling. The last attempt is returned even if it is invalid."""
        for _ in range(_ATTEMPTS):
            value = self.draw(schemas, hints, depth + 1)
            if all(is_valid(schema, value) for schema in schemas):
                break
        return value

    def _draw_array(self, binding: list[JsonSchema], suggesting: list[JsonSchema], depth: int) -> list[Any]:
        """Draw a list that is short, or whose length is next to a limit or to the end of `prefixItems`."""
        size = max((schema.get("minItems", 0) for schema in binding), default=0)
        if depth < _MAX_OPTIONAL_DEPTH:
            sizes = [0, 1, 2]
            for prefix_items in _collect_values(suggesting, "prefixItems"):
                sizes += [len(prefix_items), len(prefix_items) + 1]
            sizes += _list_sizes(suggesting, ("minItems", "maxItems", "minContains", "maxContains"), _MAX_ITEMS)
            size = max(size, self._random.choice(sizes))

        contained = _collect_values(suggesting, "contains")
        items = []
        for index in range(min(int(size), _MAX_ITEMS)):
            hints = _list_item_schemas(suggesting, index) + contained
            items.append(self._draw_child(_list_item_schemas(binding, index), hints, depth))
        return items

    def _draw_object(self, binding: list[JsonSchema], suggesting: list[JsonSchema], depth: int) -> dict[str, Any]:
        """Draw an object with its required properties, a few optional ones, and their `dependentRequired`."""
        names = [name for schema in binding for name in schema.get("required", ())]
        optional = _list_names(suggesting)
        if depth == 0:
            optional = [name for name in optional if name not in self._excluded]
        count = self._random.randint(0, _MAX_OPTIONAL_FIELDS) if depth < _MAX_OPTIONAL_DEPTH else 0
        # The names of the hints come first, and matter most.
        weights = [1 / (rank + 4) for rank in range(len(optional))]
        names += self._random.choices(optional, weights, k=count)
        for dependents in _collect_values(binding, "dependentRequired"):
            for name in names.copy():
                names += dependents.get(name, ())

        properties = {}
        for name in dict.fromkeys(names):
            schemas = _list_schemas_of_property(binding, name)
            properties[name] = self._draw_child(schemas, _list_schemas_of_property(suggesting, name), depth)
        return properties


def _iter_distinct(pending: list[Any]) -> Iterator[JsonSchema]:
    """Yield each schema of a growing list once. A parent that lists its subtypes would else come up again and again."""
    seen: set[int] = set()
    for schema in pending:
        if isinstance(schema, dict) and id(schema) not in seen:
            seen.add(id(schema))
            yield schema


def _iter_suggesting(schemas: list[Any]) -> Iterator[JsonSchema]:
    """Yield every schema that says something about a value, whether or not the value must satisfy it."""
    pending = list(schemas)
    for schema in _iter_distinct(pending):
        yield schema
        if "$ref" in schema:
            pending.append(schema["$ref"].json)
        for keyword in ("allOf", "anyOf", "oneOf"):
            pending += schema.get(keyword, ())
        for keyword in ("not", "if", "then", "else"):
            pending.append(schema.get(keyword))
        for keyword in ("dependentSchemas", "dependencies"):
            pending += schema.get(keyword, {}).values()


def _collect_values(schemas: list[JsonSchema], *keywords: str) -> list[Any]:
    """Return the values that some keywords have in any of the schemas."""
    values = []
    for schema in schemas:
        for keyword in keywords:
            if keyword in schema:
                values.append(schema[keyword])
    return values


def _list_constants(schema: JsonSchema) -> list[Any]:
    return [schema["const"]] if "const" in schema else schema.get("enum", [])


def _list_types(schema: JsonSchema) -> list[str]:
    stated = schema.get("type", [])
    return [stated] if isinstance(stated, str) else stated


def _list_type_choices(binding: list[JsonSchema], suggesting: list[JsonSchema]) -> list[str]:
    for schema in binding:
        if stated := _list_types(schema):
            is_nullable = any(_collect_values(binding, "nullable"))
            return [*stated, "null"] if is_nullable else stated
    # Repetition weights the choice towards the types that some subschema mentions.
    mentioned = [name for schema in suggesting for name in _list_types(schema)]
    return mentioned * 4 + list(_TYPES)


def _list_item_schemas(arrays: list[JsonSchema], index: int) -> list[Any]:
    schemas = []
    for array in arrays:
        prefix_items = array.get("prefixItems", ())
        schemas.append(prefix_items[index] if index < len(prefix_items) else array.get("items", True))
    return schemas


def _list_schemas_of_property(owners: list[JsonSchema], name: str) -> list[Any]:
    return [schema for owner in owners for schema in list_property_schemas(owner, name)]


def _list_sizes(suggesting: list[JsonSchema], keywords: tuple[str, ...], largest: int) -> list[int]:
    """Return each limit with its neighbors: 4, 5 and 6 for `maxItems: 5`."""
    sizes = []
    for limit in _collect_values(suggesting, *keywords):
        if math.isfinite(limit):
            sizes += [limit - 1, limit, limit + 1]
    return [int(size) for size in sizes if 0 <= size <= largest]


def exceeds_sampled_sizes(schema: JsonSchema) -> bool:
    """Return whether a schema has a limit that no drawn value can reach."""
    limits = {"maxLength": MAX_LENGTH, "maxItems": _MAX_ITEMS, "maxProperties": _MAX_OPTIONAL_FIELDS}
    suggesting = islice(_iter_suggesting([schema]), _MAX_SUBSCHEMAS)
    return any(subschema.get(keyword, 0) >= limit for subschema in suggesting for keyword, limit in limits.items())


def _list_names(suggesting: list[JsonSchema]) -> list[str]:
    """Return the property names that the schemas mention or describe."""
    names: list[str] = []
    for schema in suggesting:
        dependencies = (
            schema.get("dependencies", {}) | schema.get("dependentSchemas", {}) | schema.get("dependentRequired", {})
        )
        names += (*dependencies, *schema.get("required", ()), *schema.get("properties", ()))
        for dependents in dependencies.values():
            if isinstance(dependents, list):
                names += dependents
        for pattern in schema.get("patternProperties", ()):
            sample = sample_string(pattern)
            names += [sample, sample + "a"]

    name_schemas = list(islice(_iter_suggesting(_collect_values(suggesting, "propertyNames")), _MAX_SUBSCHEMAS))
    if name_schemas:
        for schema in name_schemas:
            names += [name for name in _list_constants(schema) if isinstance(name, str)]
        names += _list_strings(name_schemas)
    return list(dict.fromkeys([*names, UNKNOWN_FIELD]))


def _list_scalars(type_name: str, suggesting: list[JsonSchema]) -> list[Any]:
    """Return the candidates for a scalar type. A repeated candidate is drawn more often."""
    if type_name in ("integer", "number"):
        numbers = list(iter_numbers([0, 1000, *_collect_values(suggesting, *_BOUNDS)]))
        return list(map(math.floor, numbers)) if type_name == "integer" else numbers
    if type_name == "string":
        return _list_strings(suggesting)
    return [True, False] if type_name == "boolean" else [None]


def _list_strings(suggesting: list[JsonSchema]) -> list[str]:
    """Return a sample of each pattern and format, variations of those, and a few plain strings."""
    patterns = _collect_values(suggesting, "pattern")
    samples = [sample_string(pattern) for pattern in patterns]
    samples += [REST_SAMPLES[name] for name in _collect_values(suggesting, "format") if name in REST_SAMPLES]

    lengths = _list_sizes(suggesting, ("minLength", "maxLength"), MAX_LENGTH)
    resized = [next(iter_resized(sample, length)) for sample, length in product(["a", *samples], lengths)]
    pattern_characters = dict.fromkeys(re.findall(r"\w", "".join(patterns)))
    extended = [sample + character for sample, character in product(samples, pattern_characters)]
    weighted_samples = samples * 3  # A repeated candidate is drawn more often.
    return weighted_samples + resized + extended[:_MAX_EXTENDED_STRINGS] + ["a", "", "A", "0", "a-b c"]
