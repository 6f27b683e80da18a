"""Flatten a type into the shapes that a value can take: one for each way to choose among its alternatives.

This is the disjunctive normal form of a schema. `allOf: [Base, {oneOf: [Cat, Dog]}]` has two shapes: Base with Cat, and
Base with Dog. The schemas that apply together are a shape's "layers". Its "selectors" are the discriminator values that
choose it, such as `{"kind": ("Cat",)}`.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import islice
from typing import Any

from apiglot.document.rest.bodies.raw_parts import RawPart, read_positions, read_rule
from apiglot.kubernetes.schema import NO_KEYWORDS
from apiglot.model.api import Definition, Discriminator, Field, Keywords
from apiglot.model.inheritance import get_withheld_fields, list_ancestors
from apiglot.model.subtypes import Subtypes
from apiglot.model.types import AnyType, Array, Map, Object, OneOf, Ref, Scalar, Type
from apiglot.model.views.narrowing import narrow_parent

FILE = Scalar("string", "binary")

_MAX_SHAPES = 128
"""Each further `oneOf` multiplies the number of shapes."""


@dataclass(frozen=True, eq=False)
class Shape:
    """A type without references or alternatives, with everything that constrains it."""

    type: Type
    layers: tuple[Keywords, ...]
    """The constraints of the value itself, then the definitions that apply to it."""
    options: tuple[Type, ...] = ()
    """The alternatives that lead to this shape, the outermost first."""

    @cached_property
    def definitions(self) -> list[Definition]:
        """The named and inline types among the layers."""
        return [layer for layer in self.layers if isinstance(layer, Definition)]

    @cached_property
    def fields(self) -> dict[str, Field]:
        """The fields of an object in the author's order. A field of an alternative refines a shared one."""
        fields: dict[str, Field] = {}
        for owner in self.definitions:
            for field in owner.fields:
                # The first declaration wins, unless a later one adds an enum, such as `kind: cat`.
                if field.name not in fields or (field.enum and not fields[field.name].enum):
                    fields[field.name] = field
        return fields

    @cached_property
    def required(self) -> frozenset[str]:
        """The names of the required fields. Where one of several is required, that is the first."""
        names = {field.name for owner in self.definitions for field in owner.fields if field.required}
        for layer in self.layers:
            for rule in layer.other_rules:
                match rule.value:
                    case {"required": list(listed)}:
                        names.update(map(str, listed))
            for choice in layer.required_sets:
                if choice.rule in ("exactly-one", "at-least-one") and choice.members:
                    names.update(choice.members[0])
        return frozenset(names)

    @property
    def items(self) -> Keywords:
        """The constraints on each item of a list or each value of a map."""
        return next((layer.items for layer in self.layers if layer.items), NO_KEYWORDS)

    @property
    def is_dynamic(self) -> bool:
        """Whether a `$dynamicRef` decides its type. Nothing follows one, so any invented value could be wrong."""
        rules = (rule.text for layer in self.layers for rule in layer.other_rules)
        return any(text.startswith(('{"$dynamicRef"', '{"$recursiveRef"')) for text in rules)

    @cached_property
    def positions(self) -> tuple[RawPart, ...]:
        """The type of each position of a tuple."""
        return read_positions(self.layers)

    @cached_property
    def further_items(self) -> RawPart | None:
        """The type of the items that follow those positions."""
        return read_rule(self.layers, "items") or read_rule(self.layers, "additionalItems")

    @cached_property
    def key_rule(self) -> RawPart | None:
        """The type of the keys of a map, if they are restricted."""
        return read_rule(self.layers, "propertyNames")

    @cached_property
    def pattern_fields(self) -> list[Field]:
        """The fields whose names are regular expressions."""
        return [field for owner in self.definitions for field in owner.pattern_fields]

    @cached_property
    def alternative(self) -> Definition | None:
        """The chosen type that readers know this shape by: the outermost one that has fields, else the innermost."""
        named = {owner.name: owner for owner in self.definitions}
        chosen = [named[option.name] for option in self.options if isinstance(option, Ref) and option.name in named]
        for owner in chosen:
            if owner.fields:
                return owner
        return chosen[-1] if chosen else None

    @cached_property
    def selectors(self) -> dict[str, tuple[str, ...]]:
        """The values that select this type, by discriminator field: `{"petType": ("cat",)}` for a `Cat`."""
        selectors: dict[str, tuple[str, ...]] = {}
        for index, layer in enumerate(self.layers):
            if layer.discriminator is None:
                continue
            if not isinstance(layer, Definition) or isinstance(layer.type, OneOf):
                # The chosen type of a `oneOf` is a later layer. The mapping may lead to any type of this shape.
                implicit_values = _list_sendable_names(self.layers[index + 1 :])[:1]
                selectable_types = [owner.name for owner in self.definitions]
            else:
                # The discriminator is on a parent type. No ancestor's value selects the subtype.
                implicit_values = self._list_subtypes(layer, layer.discriminator)[:1]
                selectable_types = implicit_values
            mapped_values: list[str] = []
            for name in selectable_types:
                mapped_values += [value for value, target in layer.discriminator.mapping if target == name]
            # Without a mapping, the value is the name of the chosen alternative or of the subtype.
            selectors.setdefault(layer.discriminator.field, tuple(mapped_values or implicit_values))
        return selectors

    def _list_subtypes(self, parent: Definition, discriminator: Discriminator) -> list[str]:
        """Return the names of the types by which a parent's discriminator may select this shape, the best first.

        The shape of `AnyPet: oneOf(Cat, Dog)` is selected as a `Cat`, unless the mapping lists `AnyPet` itself.
        """
        named = {owner.name: owner for owner in self.definitions}
        mapped = {name for _, name in discriminator.mapping}
        names = _list_sendable_names(self.layers)
        family = []
        for name in names:
            lineage = (named[name], *list_ancestors(named[name], named))
            if name in mapped or any(owner is parent for owner in lineage):
                family.append(name)
        if family and family[0] in mapped:
            return family
        # A union can extend the parent too. It is the subtype only if its members are not.
        members = [name for name in family if Ref(name) in self.options]
        selectable = [name for name in members if name in mapped or not isinstance(named[name].type, OneOf)]
        return selectable or family or names


class ShapeFinder:
    """Finds the shapes of the types of one API."""

    def __init__(self, definitions: Mapping[str, Definition]) -> None:
        self._definitions = definitions
        self._subtypes = Subtypes(definitions)
        self._shapes: dict[tuple[Type, int], tuple[tuple[Shape, ...], Keywords]] = {}

    def list_shapes(self, type_: Type, keywords: Keywords) -> tuple[Shape, ...]:
        """Return the shapes of a value in the order of its alternatives. Their number is limited."""
        # Hashing the keywords would visit all their parts. They are kept, so that their id stays unique.
        key = (type_, id(keywords))
        if key not in self._shapes:
            types = (self._choose_subtypes(type_, keywords), *_list_raw_types(keywords))
            expanded = self._expand(Shape(AnyType(), layers=(keywords,)), types)
            self._shapes[key] = (tuple(islice(expanded, _MAX_SHAPES)), keywords)
        shapes, _ = self._shapes[key]
        return shapes

    def list_item_shapes(self, shape: Shape) -> tuple[Shape, ...]:
        """Return the shapes of the items of a list or the values of a map."""
        match shape.type:
            case Array(inner) | Map(inner):
                return self.list_shapes(inner, shape.items)
        return ()

    def find_closest(self, shapes: tuple[Shape, ...], value: Any) -> list[Shape]:
        """Return the shapes that a value was most likely written for, judging by its type and its field names."""
        if isinstance(value, list):
            return [shape for shape in shapes if isinstance(shape.type, Array)]
        if not isinstance(value, dict):
            return [shape for shape in shapes if isinstance(shape.type, Scalar)]

        def rate(shape: Shape) -> tuple[int, int]:
            matching_discriminators = [name for name, values in shape.selectors.items() if value.get(name) in values]
            common_fields = value.keys() & shape.fields.keys()
            return len(matching_discriminators), len(common_fields)

        objects = [shape for shape in shapes if not isinstance(shape.type, Scalar | Array)]
        best = max(map(rate, objects), default=None)
        return [shape for shape in objects if rate(shape) == best]

    def is_file(self, type_: Type, keywords: Keywords) -> bool:
        """Return whether a value is a file or a list of files."""
        shapes = self.list_shapes(type_, keywords)
        if shapes and isinstance(shapes[0].type, Array):
            shapes = self.list_item_shapes(shapes[0])
        return bool(shapes) and shapes[0].type == FILE

    def _choose_subtypes(self, type_: Type, keywords: Keywords) -> Type:
        """Replace a parent type that has a discriminator with its subtypes, since it is seldom sent itself."""
        names = self._subtypes.find(type_.name, keywords.discriminator) if isinstance(type_, Ref) else ()
        return OneOf(tuple(map(Ref, names))) if names else type_

    def _expand(self, shape: Shape, pending: tuple[Type, ...]) -> Iterator[Shape]:
        """Add the `pending` types to a shape, and yield one result for each choice among their alternatives."""
        while pending:
            type_, pending = pending[0], pending[1:]
            if isinstance(type_, OneOf):
                # If `Cat` extends `Pet`, which is a `Cat` or a `Dog`, then a `Cat` has made that choice already.
                earlier_types = shape.definitions[:-1]  # `Cat`, without `Pet`, which was added last.
                if any(Ref(owner.name) in type_.options for owner in earlier_types):
                    continue
                for option in type_.options:
                    chosen = replace(shape, options=(*shape.options, option))
                    yield from self._expand(chosen, (option, *pending))
                return

            if isinstance(type_, Ref) and type_.name in self._definitions:
                definition = self._definitions[type_.name]
                is_applied = any(definition.name == owner.name for owner in shape.definitions)
                if not is_applied:
                    withheld = frozenset[str]().union(*map(get_withheld_fields, shape.definitions))
                    definition = narrow_parent(definition, withheld)
                    shape = replace(shape, layers=(*shape.layers, definition))
                    bases = map(Ref, definition.bases)
                    pending = (definition.type, *bases, *_list_raw_types(definition), *pending)
            elif _narrows(type_, shape.type):
                shape = replace(shape, type=type_)
        yield shape


def _narrows(new: Type, current: Type) -> bool:
    """Return whether a type replaces that of a shape. The first specific one wins over "any" and a plain object."""
    if isinstance(new, Ref):
        # An undefined type stays a reference, for which no value is generated.
        return isinstance(current, AnyType)
    return isinstance(current, AnyType | Object) and not isinstance(new, AnyType)


def _list_sendable_names(layers: tuple[Keywords, ...]) -> list[str]:
    """Return the type names that a discriminator can have as its value. An inline type has only a `heading`."""
    return [layer.name for layer in layers if isinstance(layer, Definition) and not layer.heading]


def _list_raw_types(keywords: Keywords) -> Iterator[Type]:
    """Yield the choices between named types that the model keeps as raw JSON Schema, such as a second `oneOf`."""
    for rule in keywords.other_rules:
        match rule.value:
            case {"oneOf": list(options)} | {"anyOf": list(options)}:
                refs = [option["$ref"] for option in options if isinstance(option, dict) and "$ref" in option]
                if refs:
                    names = [str(ref).rpartition("/")[2] for ref in refs]
                    yield OneOf(tuple(map(Ref, names)))
