"""Compose one short, valid value from the author's examples, defaults and enums, with placeholders for the rest.

An object that requires a string `name` and an integer `age` with `example: 3` gives `{"name": "string", "age": 3}`.

The method is generate and test. The `_iter_*` methods lazily propose candidates, the best first, and `_first_valid`
takes the first that the validator does not reject. So a candidate may be invalid. "Stated" candidates come from the
document, and "generated" ones are built from the schema. shapes.py explains shapes, layers and selectors.

`compose_body` uses iterative deepening: it allows optional fields at one level, then at two and three, and keeps the
last result that is short enough.
"""

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from itertools import chain

from msgspec import UNSET, UnsetType

from apiglot.document.rest.bodies.adaptation import ExampleAdapter
from apiglot.document.rest.bodies.composed import Composed, count_lines, is_default_object, join_fields, join_items
from apiglot.document.rest.bodies.placeholders import MAX_LENGTH, iter_placeholders, iter_variations
from apiglot.document.rest.bodies.references import choose_naming_fields, says_nothing
from apiglot.document.rest.bodies.shapes import Shape, ShapeFinder
from apiglot.document.rest.bodies.suggestions import (
    MAX_SUGGESTED_FIELDS,
    find_tags,
    suggest_body_fields,
    suggest_inner_field,
)
from apiglot.kubernetes.schema import NO_KEYWORDS
from apiglot.model.api import Definition, Field, Keywords
from apiglot.model.types import AnyType, Array, Json, Map, Object, Ref, Type, iter_references
from apiglot.schema.conversion import Converter
from apiglot.schema.ecmascript import matches_rest
from apiglot.schema.pattern_samples import sample_string
from apiglot.schema.validation import RestValidator

MAX_LINES = 60
"""Optional fields are added only while a sample has fewer lines as JSON."""
_MAX_REQUIRED_LINES = 300
"""No value is composed if even its required parts need more."""
_MAX_STEPS = 4_000
"""The total work on one sample. Trying a candidate is one step, and so is validating one of its parts."""
_MAX_LEVELS = 3
"""The levels of objects that can get optional fields."""
_MAX_DEPTH = 24
"""The deepest nesting of values, required ones included."""


class _BudgetError(Exception):
    """The sample has used up its steps, or another level of optional fields would make it too long."""


class ValueComposer:
    """Composes one sample. It shares nothing with other samples, so the result depends only on the schema.

    `levels` always counts the levels of objects, from the current one down, that get optional fields.
    """

    def __init__(self, finder: ShapeFinder, converter: Converter) -> None:
        self._finder = finder
        self._converter = converter
        self._adapter = ExampleAdapter(finder, converter)
        self._validator = RestValidator(_MAX_STEPS)
        self._composed: dict[tuple[Type, int, int], Composed | None] = {}
        """The results of `_compose`, by the type, the `id()` of its keywords, and `levels`."""
        self._parents: list[tuple[Type, int]] = []
        """The values that are being composed, outermost first: the type and the `id()` of its keywords."""
        self._cycles = 0
        """How often `_compose` has given up on a type inside itself, or at `_MAX_DEPTH`."""
        self._top_levels = 0
        """The `levels` of the whole body in the current attempt."""

    def compose_body(self, type_: Type, keywords: Keywords, shapes: tuple[Shape, ...] = ()) -> Composed | None:
        """Return the fullest value that fits the budget, or None if no valid one was found.

        Args:
            type_: The type of the body.
            keywords: The constraints beside that type.
            shapes: The shapes of one alternative of the body or of its items. The default is any alternative.
        """
        best = None
        with suppress(_BudgetError, RecursionError):
            for levels in range(1, _MAX_LEVELS + 1):
                self._top_levels = levels
                if shapes:
                    candidates = self._iter_alternative(type_, keywords, shapes, levels)
                    fuller = self._first_valid(type_, keywords, candidates)
                else:
                    fuller = self._compose(type_, keywords, levels)
                if fuller is None:
                    break
                # The first result is kept at any length. Its optional fields never take it over the limit.
                if best and fuller.lines > MAX_LINES:
                    break
                best = fuller
                if not best.is_shortened:
                    break
        return best

    def compose_parameter(self, type_: Type, keywords: Keywords) -> Composed | None:
        """Return the first example that is not wrong, else a value without optional fields, else None."""
        with suppress(_BudgetError, RecursionError):
            example = self._first_valid(type_, keywords, self._iter_text_examples(type_, keywords))
            return example or self._compose(type_, keywords, levels=0)
        return None

    def find_stated(self, type_: Type, keywords: Keywords) -> Composed | None:
        """Return the first example, default or enum value that is not wrong."""
        shapes = self._finder.list_shapes(type_, keywords)
        with suppress(_BudgetError, RecursionError):
            stated = self._iter_all_stated(shapes)
            return self._first_valid(type_, keywords, stated)
        return None

    def find_stated_alternative(self, shape: Shape) -> Composed | None:
        """Return the first example of an alternative's own type that is not wrong."""
        if shape.alternative is None:
            return None
        stated = self.find_stated(Ref(shape.alternative.name), NO_KEYWORDS)
        return stated if stated and _is_selected(shape, stated) else None

    def _iter_text_examples(self, type_: Type, keywords: Keywords) -> Iterator[Composed]:
        """Yield the examples of a parameter as a server reads them. Its named ones override that of its schema."""
        shapes = self._finder.list_shapes(type_, keywords)
        for stated in (*(example.value for example in keywords.examples), keywords.example):
            if stated is not UNSET and stated.text != "null":
                as_text = self._adapter.read_as_text(shapes, stated.value)
                yield Composed(stated.value)
                yield Composed(as_text)

    def _compose(self, type_: Type, keywords: Keywords, levels: int) -> Composed | None:
        """Return a valid value of a type, or None. Results are memoized, and a type inside itself gives None."""
        key = (type_, id(keywords), levels)
        if key in self._composed:
            return self._composed[key]
        schema_key = (type_, id(keywords))
        if schema_key in self._parents or len(self._parents) > _MAX_DEPTH:
            self._cycles += 1
            return None

        cycles_before = self._cycles
        self._parents.append(schema_key)
        composed = self._first_valid(type_, keywords, self._iter_candidates(type_, keywords, levels))
        self._parents.pop()
        # A failure inside a cycle says nothing about the same type elsewhere.
        met_cycle = self._cycles != cycles_before
        if composed or not met_cycle:
            self._composed[key] = composed
        return composed

    def _first_valid(self, type_: Type, keywords: Keywords, candidates: Iterable[Composed]) -> Composed | None:
        """Return the first candidate that is not proved wrong. A placeholder that was checked in full is preferred."""
        schema = self._converter.refer(type_, keywords)
        unchecked = None
        for candidate in candidates:
            self._validator.steps -= 1
            verdict = self._validator.check(schema, candidate.value)
            if self._validator.steps < 0:
                raise _BudgetError
            if verdict.violation is not None:
                continue
            is_invented_scalar = candidate.has_placeholders and not isinstance(candidate.value, dict | list)
            if verdict.is_certain or not is_invented_scalar:
                return candidate
            # The validator could not evaluate some rule, such as a pattern. Later placeholders follow it more closely.
            unchecked = candidate

        if unchecked and isinstance(unchecked.value, str):
            return unchecked._replace(is_unchecked=self._has_unchecked_pattern(type_, keywords, unchecked.value))
        return unchecked

    def _has_unchecked_pattern(self, type_: Type, keywords: Keywords, text: str) -> bool:
        for shape in self._finder.list_shapes(type_, keywords):
            for layer in shape.layers:
                if layer.pattern and matches_rest(layer.pattern, text) is None:
                    return True
        return False

    def _iter_candidates(self, type_: Type, keywords: Keywords, levels: int) -> Iterator[Composed]:
        shapes = self._finder.list_shapes(type_, keywords)
        yield from self._iter_all_stated(shapes)
        for shape in shapes:
            yield from self._iter_generated(shape, levels)

    def _iter_alternative(
        self, type_: Type, keywords: Keywords, shapes: tuple[Shape, ...], levels: int
    ) -> Iterator[Composed]:
        """Yield candidates for one alternative of a body. An alternative of its items is wrapped in a list."""
        body_shapes = self._finder.list_shapes(type_, keywords)
        for shape in shapes:
            stated = self._iter_stated(shape, _list_alternative_layers(shape), (shape,))
            selected = (candidate for candidate in stated if _is_selected(shape, candidate))
            for candidate in chain(selected, self._iter_generated(shape, levels)):
                is_list_item = shape not in body_shapes
                if is_list_item:
                    length = _count_items(body_shapes[0])
                    yield join_items(_repeat(candidate, length))
                else:
                    yield candidate

    def _iter_all_stated(self, shapes: tuple[Shape, ...]) -> Iterator[Composed]:
        for shape in shapes:
            yield from self._iter_stated(shape, shape.layers, shapes)

    def _iter_stated(self, shape: Shape, layers: Iterable[Keywords], shapes: tuple[Shape, ...]) -> Iterator[Composed]:
        """Yield the values that the document itself provides: examples, then defaults, then enum values.

        Args:
            shape: The shape that needs a value.
            layers: Those of its layers that may supply one.
            shapes: All shapes that such a value may have been written for.
        """
        examples: list[Json | UnsetType] = []
        defaults: list[Json | UnsetType] = []
        constants: list[Json] = []
        for layer in layers:
            examples += [layer.example, *(example.value for example in layer.examples)]
            if not shape.fields:
                defaults.append(layer.default)
            constants += layer.enum
        for stated in (*examples, *defaults, *constants):
            if stated is not UNSET and stated.text != "null":
                value = self._adapter.remove_absent_fields(shapes, stated.value)
                lines = count_lines(value)
                # An enum allows nothing else, so its values count at any length.
                if lines <= MAX_LINES or stated in constants:
                    is_default = stated in defaults and stated not in examples
                    yield Composed(value, lines=lines, has_only_defaults=is_default)

    def _iter_generated(self, shape: Shape, levels: int) -> Iterator[Composed]:
        if isinstance(shape.type, Ref) or shape.is_dynamic:
            return  # The type is not defined, or is not known.
        if isinstance(shape.type, Array):
            if shortest := self._compose_list(shape, shape.type.items, levels):
                yield shortest
            yield Composed([], has_placeholders=True)
        elif _is_map(shape):
            yield from self._iter_maps(shape, max(levels - 1, 0))
            yield Composed({}, has_placeholders=True)
        elif _is_object(shape):
            yield from self._iter_objects(shape, levels)
        else:
            for value in iter_placeholders(shape):
                yield Composed(value, has_placeholders=True)
        # `_iter_stated` skips null, which may be the only value that an enum allows.
        if any(layer.nullable and layer.enum and layer.enum[0].text == "null" for layer in shape.layers):
            yield Composed(None)

    def _compose_list(self, shape: Shape, item_type: Type, levels: int) -> Composed | None:
        """Return the shortest list that has an item, or a whole tuple. None if an item fails, or it is too long."""
        items = [self._compose(type_, keywords, levels) for type_, keywords in shape.positions[:MAX_LENGTH]]
        missing = _count_items(shape) - len(items)
        if missing > 0:
            type_, keywords = shape.further_items or (item_type, shape.items)
            first = self._compose(type_, keywords, levels)
            if first is None:
                return None
            if missing > 1 and any(layer.unique_items for layer in shape.layers):
                items += self._list_distinct(type_, keywords, first, missing)
            else:
                items += _repeat(first, missing)

        valid_items = [item for item in items if item]
        if len(valid_items) < len(items):
            return None
        if sum(item.lines for item in valid_items) > _MAX_REQUIRED_LINES:
            return None
        return join_items(valid_items)

    def _list_distinct(self, type_: Type, keywords: Keywords, first: Composed, count: int) -> list[Composed]:
        """Return up to `count` different values: the first, others that the document states, then variations."""
        shapes = self._finder.list_shapes(type_, keywords)
        items = [first]
        for number in range(1, count):
            taken = [item.value for item in items]
            stated = self._iter_all_stated(shapes)
            variations = iter_variations(first.value, number)
            varied = (first._replace(value=value, has_placeholders=True) for value in variations)
            unused = (candidate for candidate in chain(stated, varied) if candidate.value not in taken)
            item = self._first_valid(type_, keywords, unused)
            if item is None:
                break
            items.append(item)
        return items

    def _iter_maps(self, shape: Shape, levels: int) -> Iterator[Composed]:
        """Yield objects with one invented key."""
        entries: list[tuple[str, Type, Keywords]] = []
        for field in shape.pattern_fields:
            entries.append((sample_string(field.name) or "key", field.type, field))
        if isinstance(shape.type, Map):
            entries.append(("key", shape.type.values, shape.items))
            # If `propertyNames` rejects "key", the next candidate has a key that follows that rule.
            key = self._compose(*shape.key_rule, levels=0) if shape.key_rule else None
            if key and isinstance(key.value, str):
                entries.append((key.value, shape.type.values, shape.items))
        for name, type_, keywords in entries:
            if inner := self._compose(type_, keywords, levels):
                yield join_fields({name: inner})._replace(has_placeholders=True, has_only_defaults=False)

    def _iter_objects(self, shape: Shape, levels: int) -> Iterator[Composed]:
        """Yield objects that have all required fields, each with another set of optional ones."""
        fields, required_names = self._list_sendable_fields(shape)
        needed = {}
        for name, field in fields.items():
            if name in required_names:
                composed = self._compose_field(shape, field, levels)
                if composed is None:
                    return
                needed[name] = composed
        if join_fields(needed).lines > _MAX_REQUIRED_LINES:
            return

        optional = [field for field in fields.values() if field.name not in required_names and not field.deprecated]
        tag_names = {field.name for field in find_tags(shape, list(fields.values()))}
        for chosen in self._iter_tagged_sets(shape, optional, levels, needed=needed):
            values = self._add_optional(shape, needed, chosen, levels)
            # A tag such as `"type": "remind"` chooses an alternative, so it says something even if it is a default.
            has_only_defaults = join_fields(values).has_only_defaults and tag_names.isdisjoint(values)
            for kept in _try_without_default_objects(values, needed):
                in_authors_order = {name: kept[name] for name in fields if name in kept}
                candidate = join_fields(in_authors_order)
                is_shortened = candidate.is_shortened or any(field.name not in kept for field in optional)
                yield candidate._replace(is_shortened=is_shortened, has_only_defaults=has_only_defaults)

    def _list_sendable_fields(self, shape: Shape) -> tuple[dict[str, Field], frozenset[str]]:
        """Return the fields that the sender of an object can set, and the names of those that it must set."""
        fields = {name: field for name, field in shape.fields.items() if not self._converter.is_absent(field)}
        # In OpenAPI, a required field that is read-only is required only in responses, and the reverse for write-only.
        absent_names = shape.fields.keys() - fields.keys()
        required = shape.required - absent_names

        # With at most `{"type": "user"}` left, the object is a reference, and needs its ID even if that is read-only.
        if self._converter.side == "request" and says_nothing(shape, fields):
            required |= set(choose_naming_fields(shape, shape.fields))
            fields = {name: field for name, field in shape.fields.items() if name in fields or name in required}

        required |= {name for name, values in shape.selectors.items() if values}
        # `required` and a discriminator can name fields that `properties` lacks.
        for name in sorted(required - shape.fields.keys()):
            type_ = shape.type.values if isinstance(shape.type, Map) else AnyType()
            fields[name] = Field(name=name, type=type_)
        return fields, required

    def _add_optional(
        self, shape: Shape, needed: dict[str, Composed], optional: list[Field], levels: int
    ) -> dict[str, Composed]:
        """Return the required values together with each optional one that fits into `MAX_LINES`."""
        values = dict(needed)
        lines = join_fields(needed).lines
        for field in optional:
            if lines < MAX_LINES:
                composed = self._compose_field(shape, field, levels)
                if composed is None:
                    continue
                if lines + composed.lines <= MAX_LINES:
                    values[field.name] = composed
                    lines += composed.lines
                    continue
            # The field does not fit. Fall back to an earlier attempt: it has more outer fields, which matter more.
            has_earlier_attempt = self._top_levels > 1
            if has_earlier_attempt:
                raise _BudgetError
        return values

    def _iter_tagged_sets(
        self, shape: Shape, optional: list[Field], levels: int, *, needed: Collection[str]
    ) -> Iterator[list[Field]]:
        """Yield each set of optional fields with the constants that name an alternative, and then without them."""
        tags = find_tags(shape, optional)
        for chosen in self._iter_field_sets(shape, optional, levels, needed=needed):
            missing = [tag for tag in tags if tag not in chosen]
            if missing:
                yield missing + chosen
            yield chosen

    def _iter_field_sets(
        self, shape: Shape, optional: list[Field], levels: int, *, needed: Collection[str]
    ) -> Iterator[list[Field]]:
        """Yield the optional fields to try, the most informative set first. `needed` names the required ones."""
        allows_optional = levels > 0
        if allows_optional:
            yield self._choose_optional_fields(shape, optional, levels)
        if says_nothing(shape, needed):
            # The object may be a reference, such as `{"id": 1}`.
            id_names = choose_naming_fields(shape, [field.name for field in optional])
            if id_names:
                yield [field for field in optional if field.name in id_names]
        if not needed:
            yield optional[:1]  # One field shows more than `{}`.
        yield []
        # One more field may be what tells this alternative from the others.
        for field in optional[:MAX_SUGGESTED_FIELDS]:
            yield [field]

    def _choose_optional_fields(self, shape: Shape, optional: list[Field], levels: int) -> list[Field]:
        """Return the fields that have examples, or else a few others if the request would say nothing without them."""
        with_examples = [field for field in optional if self._has_example(field, levels)]
        sent_names = shape.required | {field.name for field in with_examples}
        data_names = _find_data_fields(shape)
        if data_names & sent_names:
            return with_examples

        data_fields = [field for field in optional if field.name in data_names]
        is_top_level = levels == self._top_levels
        suggested = suggest_body_fields(data_fields) if is_top_level else suggest_inner_field(data_fields)
        return with_examples + suggested

    def _has_example(self, field: Field, levels: int) -> bool:
        """Return whether the author gave an example for a field, or for a field of its own if it is not recursive."""
        shapes = self._finder.list_shapes(field.type, field)
        if not shapes:
            return False
        outer_types = {name for type_, _ in self._parents for name in iter_references(type_)}
        looks_inside = levels > 1 and outer_types.isdisjoint(iter_references(field.type))

        # Only the first alternative counts, and the first alternative of its items.
        item_shapes = self._finder.list_item_shapes(shapes[0])
        schemas: list[Keywords] = []
        for shape in shapes[:1] + item_shapes[:1]:
            schemas += shape.layers
            if looks_inside:
                schemas += shape.fields.values()
        return any(schema.example is not UNSET or schema.examples for schema in schemas)

    def _compose_field(self, shape: Shape, field: Field, levels: int) -> Composed | None:
        """Return the value of a field. A discriminator gets the value that selects the shape, if that is valid."""
        selectors = map(Composed, shape.selectors.get(field.name, ()))
        return self._first_valid(field.type, field, selectors) or self._compose(field.type, field, max(levels - 1, 0))


def _is_map(shape: Shape) -> bool:
    """Return whether the sender chooses all keys of an object."""
    if shape.fields or shape.required:
        return False
    return isinstance(shape.type, Map) or bool(shape.pattern_fields)


def _is_object(shape: Shape) -> bool:
    """Return whether a value is an object. A schema with `properties` or `required` need not state its type."""
    if shape.fields or shape.required:
        return isinstance(shape.type, Object | Map | AnyType)
    return isinstance(shape.type, Object)


def _list_alternative_layers(shape: Shape) -> list[Definition]:
    """Return an alternative's type, and those chosen inside it. An example further out may be of any alternative."""
    if shape.alternative is None:
        return []
    chosen = [definition for definition in shape.definitions if Ref(definition.name) in shape.options]
    return chosen[chosen.index(shape.alternative) :]


def _find_data_fields(shape: Shape) -> set[str]:
    """Return the names of the fields that carry the reader's data. A constant or a discriminator names only the type.

    In an alternative, only its own fields count, and not those that it shares with the others.
    """
    fields: Iterable[Field] = shape.fields.values()
    if shape.alternative and shape.alternative.fields:
        fields = shape.alternative.fields
    return {field.name for field in fields if len(field.enum) != 1} - shape.selectors.keys()


def _try_without_default_objects(values: dict[str, Composed], needed: Collection[str]) -> Iterator[dict[str, Composed]]:
    """Yield the values without the optional objects that have only defaults, and then all of them.

    For example, an optional filter that is made only of defaults can empty the results.
    """
    useful = {name: value for name, value in values.items() if name in needed or not is_default_object(value)}
    if len(useful) < len(values):
        yield useful
    yield values


def _is_selected(shape: Shape, candidate: Composed) -> bool:
    """Return whether a value has the discriminators of a shape, or the constants that stand in for them."""
    for name, values in shape.selectors.items():
        constants = [member.value for member in shape.fields[name].enum] if name in shape.fields else []
        if not isinstance(candidate.value, dict) or candidate.value.get(name) not in (*values, *constants):
            return False
    return True


def _count_items(shape: Shape) -> int:
    """Return the length of a sample list: its `minItems`, but at least one."""
    shortest = max(layer.min_items or 1 for layer in shape.layers)
    return min(shortest, MAX_LENGTH)


def _repeat(item: Composed, count: int) -> list[Composed]:
    """Return an item `count` times. The copies count as invented, even if the item is an example."""
    copy = item._replace(has_placeholders=True)
    return [item] + [copy] * (count - 1)
