"""Generate small valid values for a CRD schema, and values at its boundaries.

This is boundary-value testing by generate and test: `_iter_candidates` proposes values, and `iter_valid` keeps those
that the validator accepts. For a list with the rule `self.size() <= 5`, the number 5 is a hint, so lists of 4, 5 and 6
items are proposed. An object starts with its required fields, and `_repair` adds what its rules demand.

`UNSET` means that no value was found, because None is JSON's null.
"""

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from functools import lru_cache, partial
from itertools import chain, islice, product
from typing import Any, NamedTuple

from msgspec import UNSET

from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.schemas.strings import iter_strings
from apiglot.changes.verdicts.effects import iter_subsets
from apiglot.kubernetes.cel.literals import find_literals
from apiglot.kubernetes.cel.named_formats import LENGTH_LIMITS, list_format_samples
from apiglot.kubernetes.cel.syntax import parse_literal, parse_string, tokenize, unescape_field
from apiglot.kubernetes.validation.repair import apply_literals
from apiglot.kubernetes.validation.validator import Result, Validator
from apiglot.model.types import AnyType, Array, IntOrString, Json, Map, Object, Ref
from apiglot.schema.pattern_samples import sample_string
from apiglot.schema.scalars import iter_numbers

_MAX_ITEMS = 300
_MAX_REPAIRS = 6
_MAX_ALTERNATIVES = 12
_MAX_FIELD_SUBSETS = 40
_MAX_OBJECT_SIZES = 6
_MAX_COMBINED_VALUES = 6
"""The values of each field that are tried in every combination with those of the other fields."""
_EMBEDDED = {"apiVersion": "v1", "kind": "Example"}
_ADDRESSES = (
    "192.0.2.1", "2001:db8::1", "192.0.2.1/32", "10.0.0.0/8", "0.0.0.0/0", "2001:db8::/64", "10.0.0.1/8",
    "2001:DB8::1", "127.0.0.1", "::", "169.254.0.1", "224.0.0.1",
)  # fmt: skip
_ARGUMENTS = {
    ("isIP", "ip", "isCIDR", "cidr"): _ADDRESSES,
    ("isQuantity", "quantity"): ("1", "0", "-1", "1m", "1Gi", "1E"),
    ("isSemver", "semver"): ("1.0.0", "0.0.0", "999.999.999", "1.0.0-rc.1", "v1.0"),
}
"""For the CEL functions that parse a string, one string of each class that a rule can tell apart."""
_CHARACTERS_PER_STEP = 200
_ORDINARY_RULES = 20
"""Beyond this number, each CEL rule of a schema costs an extra step."""
_ENUM_VALUES_PER_STEP = 100
UNKNOWN_FIELD = "unlisted"
"""The name of a property that the schema does not declare."""


class BudgetError(Exception):
    """The search has used up its steps."""


class Hints(NamedTuple):
    """The literals and identifiers of some constraints. Values near them are the most likely to cross a boundary."""

    numbers: tuple[float, ...] = ()
    strings: tuple[str, ...] = ()
    words: frozenset[str] = frozenset()

    @property
    def sizes(self) -> list[int]:
        """The lengths next to each number."""
        sizes: set[int] = set()
        for number in self.numbers:
            sizes.update(int(number) + offset for offset in (-1, 0, 1) if number + offset >= 0)
        return sorted(sizes)


NO_HINTS = Hints()


def extract_hints(*texts: str) -> Hints:
    """Collect hints from CEL rules, patterns, JSON or bounds.

    `self.mode == 'Eco' || self.watts > 40` gives the number 40, the string `Eco`, and words such as `mode` and `watts`.
    """
    text = "\n".join(texts)
    numbers = list(map(parse_literal, re.findall(r"-?\d{1,18}(?:\.\d+)?", text)))
    tokens = tokenize(text)
    strings = [literal for literal in map(parse_literal, tokens) if isinstance(literal, str)]
    if "isURL" in tokens or "url" in tokens:
        strings += _list_urls(strings)
    strings += _sample_patterns(tokens)
    # The function takes an address, so `10.0.0.0/8` suggests `10.0.0.0`.
    if "containsIP" in tokens:
        strings += [cidr.partition("/")[0] for cidr in strings]
    for functions, arguments in _ARGUMENTS.items():
        if any(function in tokens for function in functions):
            strings += arguments
    if samples := list_format_samples(text):
        strings += samples
        numbers += LENGTH_LIMITS
    # The second pattern keeps a field name such as `example.com/tier` in one piece.
    words = re.findall(r"\w+", text) + re.findall(r"[\w./-]+", text)
    return Hints(
        numbers=tuple(dict.fromkeys(number for number in numbers if number is not None)),
        strings=tuple(dict.fromkeys(strings)),
        words=frozenset(map(unescape_field, words)),
    )


def _sample_patterns(tokens: list[str]) -> Iterator[str]:
    """Yield a match for the pattern in each call such as `matches('^v[0-9]+$')`."""
    for function, argument in zip(tokens, tokens[2:], strict=False):  # The token between them is `(`.
        if function in ("matches", "find", "findAll") and (pattern := parse_string(argument)) is not None:
            yield sample_string(pattern)


def _list_urls(literals: list[str]) -> list[str]:
    """Return URLs that have each literal as their scheme, host, port or path."""
    urls = ["https://example.com", "http://example.com", "https://example.com:8443/a", "/a", "https://a/?b=c"]
    for text in literals:
        word = text.strip(":/")
        urls += (f"{word}://example.com", f"https://{word}", f"https://a{text}", f"https://example.com/{word}")
        if word.isdigit():
            urls.append(f"https://example.com:{word}")
    return urls


@lru_cache(maxsize=256)
def _extract_schema_hints(node: SchemaNode) -> Hints:
    """Collect the hints of a schema's CEL rules, raw rules and choices between required fields."""
    texts = [validation.rule for validation in node.keywords.validations]
    texts += [str(rule) for rule in node.keywords.other_rules]
    for choice in node.keywords.required_sets:
        for field_names in choice.members:
            texts += field_names
    return extract_hints(*texts)


class Sampler:
    """Generates values within a budget of steps, so that results do not depend on the speed of the machine.

    Attributes:
        steps_left: The remaining steps. A step is one validation of a small value.
        weighted_steps_left: The same, with extra steps for unusually long enums and lists of rules.
        obstacle: Why the last candidate that may be valid could not be confirmed, if a CEL rule was the reason.
    """

    def __init__(self) -> None:
        self.steps_left = self.weighted_steps_left = 0
        self.obstacle = ""
        self._examples: defaultdict[SchemaNode, list[Any]] = defaultdict(list)
        self._simplest: dict[SchemaNode, tuple[Any, str]] = {}
        """The result of `find_simplest`, and the `obstacle` that its search left."""
        self._results: dict[tuple[SchemaNode, str], Result] = {}

    def add_example(self, node: SchemaNode, value: Any) -> None:
        """Use a value and all its parts as candidates."""
        self._examples[node].append(value)
        if isinstance(value, dict):
            for key, inner in value.items():
                self.add_example(_get_property_schema(node, key), inner)
        elif isinstance(value, list):
            for inner in value:
                self.add_example(node.item, inner)

    def charge(self, node: SchemaNode, value: Any, *, is_cached: bool = False) -> None:
        """Spend the steps for validating a value. A cached result costs no extra steps.

        Raises:
            BudgetError: No steps are left.
        """
        steps = 1 + len(repr(value)) // _CHARACTERS_PER_STEP
        self.steps_left -= steps
        extra_steps = 0 if is_cached else _count_extra_steps(node, value)
        self.weighted_steps_left -= steps + extra_steps
        if self.steps_left < 0 or self.weighted_steps_left < 0:
            raise BudgetError

    def validate(self, node: SchemaNode, value: Any, old: Any = UNSET) -> Result:
        """Validate a value against one schema."""
        key = (node, repr((value, old)))
        is_cached = key in self._results
        self.charge(node, value, is_cached=is_cached)
        if not is_cached:
            validator = Validator(node.definitions)
            self._results[key] = validator.validate_value(node.declared_type, node.declared_keywords, value, old)
        return self._results[key]

    def iter_valid(self, node: SchemaNode, hints: Hints = NO_HINTS) -> Iterator[Any]:
        """Yield distinct valid values, simplest first. A candidate that cannot be evaluated sets `obstacle`."""
        schema_hints = _extract_schema_hints(node)
        all_hints = Hints(hints.numbers + schema_hints.numbers, hints.strings + schema_hints.strings, hints.words)
        declared = [
            stated.value for stated in (node.keywords.example, node.keywords.default) if isinstance(stated, Json)
        ]
        generated = self._iter_candidates(node, all_hints)
        seen = set()
        # The simplest generated value, then the author's values, then all other generated ones.
        for value in chain(islice(generated, 1), self._examples[node], declared, generated):
            if value is UNSET or value is None or repr(value) in seen:
                continue
            seen.add(repr(value))
            result = self.validate(node, value)
            if result.is_valid and not result.pruned:
                yield value
            self.note_obstacle(result)

    def note_obstacle(self, result: Result) -> None:
        """Set `obstacle` if a value has no errors, but a CEL rule could not be evaluated."""
        if result.errors:
            return
        for problem in result.unchecked:
            if problem.obstacle:
                self.obstacle = problem.obstacle
                return

    def find_simplest(self, node: SchemaNode) -> Any:
        """Return a valid value, or UNSET. A cached failure sets `obstacle` again, as its search did."""
        if node not in self._simplest:
            simplest = next(self.iter_valid(node), UNSET)
            self._simplest[node] = simplest, self.obstacle
        value, obstacle = self._simplest[node]
        if value is UNSET and obstacle:
            self.obstacle = obstacle
        return value

    def _iter_candidates(self, node: SchemaNode, hints: Hints) -> Iterator[Any]:
        """Yield values of the schema's type, which may be invalid or UNSET."""
        if node.keywords.enum:
            yield from (option.value for option in node.keywords.enum)
        elif node.scalar == "boolean":
            yield from (False, True)
        elif isinstance(node.type, Array | Map):
            yield from self._iter_collections(node, hints)
        elif isinstance(node.type, Object):
            yield from self._iter_objects(node, hints)
        elif isinstance(node.type, Ref):  # ObjectMeta, which a CRD uses without defining it
            yield from ({"name": name} for name in iter_strings(node, hints.strings, hints.sizes))
        else:
            if isinstance(node.type, AnyType):
                yield from ("a", True, {UNKNOWN_FIELD: "a"}, ["a"])
            if node.scalar != "string":
                edges = (1, *hints.numbers, node.keywords.minimum, node.keywords.maximum, 0, 10**9)
                yield from iter_numbers(edges, node.keywords.multiple_of)
            if node.scalar == "string" or isinstance(node.type, AnyType | IntOrString):
                yield from iter_strings(node, hints.strings, hints.sizes)

    def _iter_collections(self, node: SchemaNode, hints: Hints) -> Iterator[Any]:
        """Yield lists or maps: first of each interesting size, then with each interesting key and item."""
        min_size, max_size = node.size_range
        if min_size == 0:
            yield _make_collection(node, [])
        first = self.find_simplest(node.item)
        if first is UNSET:
            return
        if _list_constrained_fields(node):
            first = self.wrap_item(node, first)[0]
        for size in sorted({min_size, 1, 2, *hints.sizes}):
            if max(min_size, 1) <= size <= min(max_size, _MAX_ITEMS):
                yield _make_collection(node, [first] * size)
                yield _make_collection(node, list(islice(self._iter_distinct(node, first), size)))
        if isinstance(node.type, Map):
            yield from ({key: first} for key in (*hints.strings, "A b"))
        for item in self.iter_valid(node.item, hints):
            yield self.wrap_item(node, item)
            yield _make_collection(node, [item, item])
            yield _make_collection(node, [first, item])

    def _iter_distinct(self, collection: SchemaNode, first: Any) -> Iterator[Any]:
        """Yield `first`, then items that differ from it in their value or key."""
        yield first
        node = collection.item
        if not isinstance(first, dict):
            yield from self._iter_other_values(node, first)
            return
        fields_to_vary = collection.keywords.list_map_keys or (*first, *node.fields)
        constrained = _list_constrained_fields(collection)
        for name in sorted(fields_to_vary, key=lambda name: name in constrained):
            if name in node.fields:
                for value in self._iter_other_values(node.get_child(name), first.get(name)):
                    yield first | {name: value}

    def _iter_other_values(self, node: SchemaNode, first: Any) -> Iterator[Any]:
        """Return values other than `first`: a series such as `a1`, `a2` if its start is valid, or else samples."""
        has_fixed_values = node.keywords.enum or node.scalar == "boolean"
        if isinstance(first, str | int) and not has_fixed_values:
            series = [f"{first}{step}" if isinstance(first, str) else first + step for step in range(1, _MAX_ITEMS)]
            if self.validate(node, series[0]).is_valid:
                return iter(series)
        return (value for value in self.iter_valid(node) if value != first)

    def wrap_item(self, node: SchemaNode, item: Any) -> Any:
        """Return the smallest list or map that contains an item, with the literals that the list's rules demand."""
        min_size, _ = node.size_range
        size = min(max(min_size, 1), _MAX_ITEMS)
        # These list types refuse duplicates, and a CEL rule may do so too.
        if node.keywords.list_type in ("set", "map") or node.keywords.validations:
            collection = _make_collection(node, list(islice(self._iter_distinct(node, item), size)))
        else:
            collection = _make_collection(node, [item] * size)
        if _list_constrained_fields(node):
            return apply_literals(collection, partial(self.validate, node))
        return collection

    def _iter_objects(self, node: SchemaNode, hints: Hints) -> Iterator[Any]:
        """Yield the smallest object, then vary which fields are set, the value of one, and the values of several."""
        yield self.complete_object(node, {})
        if not node.prunes:
            yield from (self.complete_object(node, {UNKNOWN_FIELD: value}) for value in ("a", 1))
        hinted_fields = sorted(hints.words & node.fields.keys())
        for names in _list_field_sets(node, hinted_fields, hints.sizes):
            yield self.complete_object(node, self._fill_fields(node, names))

        for name in hinted_fields or list(node.fields)[:1]:
            for value in self._iter_field_values(node, name, hints, limit=3 * _MAX_ALTERNATIVES):
                yield self.complete_object(node, {name: value})

        options = [self._iter_field_values(node, name, hints, limit=_MAX_COMBINED_VALUES) for name in hinted_fields]
        for values in product(*options):
            yield self.complete_object(node, dict(zip(hinted_fields, values, strict=True)))

    def _fill_fields(self, node: SchemaNode, names: Iterable[str]) -> dict[str, Any]:
        """Return the simplest value, or UNSET, for each of some fields of an object."""
        return {name: self.find_simplest(node.get_child(name)) for name in names}

    def _iter_field_values(self, node: SchemaNode, name: str, hints: Hints, limit: int) -> Iterator[Any]:
        return islice(self.iter_valid(node.get_child(name), hints), limit)

    def complete_object(self, node: SchemaNode, fixed: dict[str, Any], omit: Collection[str] = ()) -> Any:
        """Return a valid object that has the `fixed` values and lacks the fields in `omit`, or UNSET."""
        required = [name for name, field in node.fields.items() if field.required and field.default is UNSET]
        smallest = self._fill_fields(node, (name for name in required if name not in fixed))
        if node.keywords.embedded_resource:
            smallest |= _EMBEDDED
        examples = [example for example in self._examples[node] if isinstance(example, dict)]
        for start in (smallest, *examples):
            candidate = {name: value for name, value in (start | fixed).items() if name not in omit}
            if UNSET in candidate.values():
                continue
            repaired = self._repair(node, candidate, frozen={*fixed, *omit})
            if repaired is not UNSET:
                return repaired
        return UNSET

    def _repair(self, node: SchemaNode, value: dict[str, Any], frozen: set[str]) -> Any:
        """Greedily set other fields until the object satisfies its own rules."""
        errors = self._count_errors(node, value)
        if not errors:
            return value
        for _ in range(_MAX_REPAIRS):
            best = value
            for edit in self._iter_edits(node, frozen):
                if UNSET in edit.values():
                    continue
                edited = value | edit
                remaining = self._count_errors(node, edited)
                if not remaining:
                    return edited
                if remaining < errors:
                    best, errors = edited, remaining
            if best is value:  # No edit removed an error.
                break
            value = best
        # The edits above replace whole fields. A rule such as `self.target.kind == 'Gateway'` needs one further down.
        edited = apply_literals(value, partial(self.validate, node), frozen)
        return UNSET if self._count_errors(node, edited) else edited

    def _count_errors(self, node: SchemaNode, value: dict[str, Any]) -> int:
        result = self.validate(node, value)
        # Each property that is missing for `minProperties` counts, so that adding one of several is progress.
        min_properties, _ = node.size_range
        return len(result.errors) + max(0, min_properties - len(result.value))

    def _iter_edits(self, node: SchemaNode, frozen: set[str]) -> Iterator[dict[str, Any]]:
        """Yield the field assignments that `_repair` tries, simplest first. No `frozen` field is among them."""
        hints = _extract_schema_hints(node)
        free = node.fields.keys() - frozen
        for choice in node.keywords.required_sets:
            for member in choice.members:
                yield self._fill_fields(node, sorted(free.intersection(member)))

        # Any field helps to reach `minProperties`. Otherwise, only those that a rule names can help.
        names = sorted(free if node.keywords.min_properties else free & hints.words)
        for name in names:
            yield self._fill_fields(node, [name])
        scalars_first = sorted(names, key=lambda name: not node.get_child(name).scalar)
        for name in scalars_first:
            for value in self._iter_field_values(node, name, hints, limit=_MAX_ALTERNATIVES):
                yield {name: value}
        # A rule such as `self.source == 'Secret' && has(self.secretRef)` needs two edits at once.
        yield from islice(self._iter_paired_edits(node, names, hints), _MAX_ALTERNATIVES)

    def _iter_paired_edits(self, node: SchemaNode, names: list[str], hints: Hints) -> Iterator[dict[str, Any]]:
        """Yield each enum value that a rule names, together with each other field that the rules name."""
        for selector in names:
            choices = [
                option.value for option in node.get_child(selector).keywords.enum if option.value in hints.strings
            ]
            for choice, member in product(choices, names):
                if member != selector:
                    yield {selector: choice, member: self.find_simplest(node.get_child(member))}


def _list_field_sets(node: SchemaNode, hinted_fields: list[str], sizes: list[int]) -> list[Sequence[str]]:
    """Return the fields to set together: non-empty subsets of the hinted ones, then enough fields for each size."""
    field_sets: list[Sequence[str]] = list(islice(iter_subsets(hinted_fields), 1, _MAX_FIELD_SUBSETS))
    for size in (1, *sizes[:_MAX_OBJECT_SIZES]):
        field_sets.append(list(node.fields)[:size])
    # Fields that no rule mentions are the easiest way to grow an object.
    unconstrained = sorted(node.fields.keys() - _extract_schema_hints(node).words)
    field_sets.append(unconstrained[: max(sizes, default=0)])
    return field_sets


def _list_constrained_fields(node: SchemaNode) -> list[str]:
    """Return the fields of a list's items that its rules compare with a literal, as in `self.all(t, t.kind == 'A')`."""
    names = []
    if isinstance(node.type, Array):
        for validation in node.keywords.validations:
            for route in find_literals(validation.rule):
                match route:
                    case (_item, str(name), *_):
                        names.append(name)
    return names


def _get_property_schema(node: SchemaNode, key: str) -> SchemaNode:
    return node.get_child(key) if key in node.fields else node.item


def _count_extra_steps(node: SchemaNode, value: Any) -> int:
    """Return what the long enums and lists of rules that apply to a value add to the cost of its validation."""
    steps = max(0, len(node.keywords.validations) - _ORDINARY_RULES) + len(node.keywords.enum) // _ENUM_VALUES_PER_STEP
    if isinstance(value, dict):
        for key, child in value.items():
            steps += _count_extra_steps(_get_property_schema(node, key), child)
    elif isinstance(value, list) and value:
        steps += len(value) * _count_extra_steps(node.item, value[-1])
    return steps


def _make_collection(node: SchemaNode, items: list[Any]) -> Any:
    """Return the items as a list, or as a map with the keys `key`, `key1`, `key2` and so on."""
    if isinstance(node.type, Array):
        return items
    return {f"key{index or ''}": item for index, item in enumerate(items)}
