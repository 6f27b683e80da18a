"""Compose the sample of a body that the API sends. Nobody sends it back, so it is abridged instead of kept valid.

It has every top-level field and one item in each list. Deeper objects are shortened until the sample fits.

A page of results with very large items becomes `{"content": [{"id": 0, "…": "…"}], "size": 0}`. serializer.py turns the
last field of the item into a comment.

The method is trial and error within a budget of lines. `compose_body` tries each layout of `_WIDTHS`, and `_spend`
abandons an attempt that gets too long. A "stated" value is an example, default or enum value from the document.
shapes.py explains shapes.
"""

from contextlib import suppress
from typing import Any, NamedTuple

from apiglot.document.rest.bodies.choices import MORE
from apiglot.document.rest.bodies.composed import Composed, count_lines, join_fields, join_items
from apiglot.document.rest.bodies.placeholders import iter_placeholders
from apiglot.document.rest.bodies.shapes import Shape, ShapeFinder
from apiglot.document.rest.bodies.values import ValueComposer
from apiglot.model.api import Field, Keywords
from apiglot.model.types import AnyType, Array, Map, Object, Ref, Type
from apiglot.schema.conversion import Converter
from apiglot.schema.pattern_samples import sample_string

MAX_NESTED_LINES = 60
"""The lines that a sample may have in addition to one for each top-level field."""
_MAX_STATED_LINES = 20
"""A longer example of a nested value would leave no room for the other fields."""
_MAX_NESTING = 12
"""The most objects, lists and maps around a value."""
_MAX_TUPLES = 2
"""Each further tuple inside the others would multiply the work."""
_WIDTHS = ((40, 40, 40, 40), (40, 20, 6), (40, 20), (20, 8), (20, 3), (40,), (20,), (10,), (6,))
"""The layouts to try, the fullest first.

`(20, 3)` shows up to 20 fields of an object one level below the top, 3 at the next level, and none further down.
"""
_NARROWEST = (3,)
"""The layout of last resort, which has no limit on its lines."""
_RECURSIVE_WIDTH = 3
"""The fields shown of a type inside itself."""
_LEFT_OUT = Composed(MORE, is_shortened=True)


class _TooLongError(Exception):
    """The layout has more lines than allowed."""


class _Position(NamedTuple):
    """Where a value is in its sample. The default is the whole body."""

    level: int = 0
    """The number of objects around it. The items of a body that is a list are at the top too."""
    parents: tuple[Shape, ...] = ()
    """The objects, lists and maps around it."""

    @property
    def is_top(self) -> bool:
        return self.level == 0

    @property
    def is_too_deep(self) -> bool:
        tuples = [parent for parent in self.parents if parent.positions]
        return len(self.parents) > _MAX_NESTING or len(tuples) > _MAX_TUPLES

    def enter_object(self, shape: Shape) -> _Position:
        return _Position(self.level + 1, (*self.parents, shape))

    def enter_collection(self, shape: Shape) -> _Position:
        return _Position(self.level, (*self.parents, shape))


class Abridger:
    """Composes the abridged samples of one API. It remembers the values of fields, which many samples share.

    `_compose` and `_compose_container` recurse through objects, lists and maps. Scalars come from `ValueComposer`.
    """

    def __init__(self, finder: ShapeFinder, converter: Converter) -> None:
        self._finder = finder
        self._converter = converter
        self._values: dict[tuple[Type, int, bool], tuple[Composed | None, Keywords]] = {}
        # The layout and the budget of the current attempt.
        self._widths: tuple[int, ...] = ()
        self._lines_left = 0.0

    def compose_body(self, type_: Type, keywords: Keywords, alternative: Shape | None = None) -> Composed:
        """Return the fullest sample that fits. `MORE` marks where something is left out.

        Args:
            type_: The type of the body.
            keywords: The constraints beside that type.
            alternative: The shape of the body or of its items. The default is the first that has something to show.
        """
        for widths in _WIDTHS:
            self._widths = widths
            self._lines_left = MAX_NESTED_LINES
            with suppress(_TooLongError):
                return self._compose_top(type_, keywords, alternative)
        self._widths = _NARROWEST
        self._lines_left = float("inf")
        return self._compose_top(type_, keywords, alternative)

    def _compose_top(self, type_: Type, keywords: Keywords, alternative: Shape | None) -> Composed:
        if alternative is None:
            return self._compose(type_, keywords, _Position())
        stated = ValueComposer(self._finder, self._converter).find_stated_alternative(alternative)
        composed = self._compose_container(alternative, stated, _Position())
        if composed is None:
            valid = ValueComposer(self._finder, self._converter).compose_body(type_, keywords, (alternative,))
            return valid or _LEFT_OUT
        is_list_item = alternative not in self._finder.list_shapes(type_, keywords)
        return join_items([composed]) if is_list_item else composed

    def _compose(self, type_: Type, keywords: Keywords, position: _Position) -> Composed:
        shapes = self._finder.list_shapes(type_, keywords)
        if not shapes or position.is_too_deep:
            return _LEFT_OUT
        shape = _choose_shape(shapes)

        stated = None
        if shape.fields or isinstance(shape.type, Array | Map | Object):
            stated = self._find_value(type_, keywords, stated_only=True)
        # A nested example is used as it is. One at the top only supplies values, because it may lack fields.
        if stated and not position.is_top and _is_worth_showing(stated):
            self._spend(stated.lines - 1)  # The parent has paid for the first line.
            return stated

        # With several shapes, the example may be that of another alternative.
        shape_example = stated if len(shapes) == 1 else None
        if composed := self._compose_container(shape, shape_example, position):
            return composed
        return self._find_value(type_, keywords, stated_only=False) or (
            _LEFT_OUT if shape.is_dynamic else _invent(shape)
        )

    def _compose_container(self, shape: Shape, stated: Composed | None, position: _Position) -> Composed | None:
        """Return an object, list or map. None leaves the value to `ValueComposer`, as for a scalar."""
        if shape.fields:
            return self._compose_object(shape, stated, position)
        if isinstance(shape.type, Array):
            return self._compose_list(shape, shape.type.items, position)
        if shape.required:
            return None  # An object with `required` but no `properties` needs those keys, not an invented one.
        if shape.pattern_fields:
            field = shape.pattern_fields[0]
            key = sample_string(field.name) or "key"
            return self._compose_map(key, field.type, field, position.enter_collection(shape))
        if isinstance(shape.type, Map):
            key = self._invent_key(shape)
            return self._compose_map(key, shape.type.values, shape.items, position.enter_collection(shape))
        return None

    def _invent_key(self, shape: Shape) -> str:
        """Return a key that follows the `propertyNames` of a map, or else "key"."""
        if shape.key_rule:
            key = self._find_value(*shape.key_rule, stated_only=False)
            if key and isinstance(key.value, str):
                return key.value
        return "key"

    def _compose_map(self, key: str, value_type: Type, keywords: Keywords, value_position: _Position) -> Composed:
        """Return a map with one invented key."""
        self._spend(2)  # The entry and the closing brace.
        value = self._compose(value_type, keywords, value_position)
        return join_fields({key: value})._replace(has_placeholders=True)

    def _compose_list(self, shape: Shape, item_type: Type, position: _Position) -> Composed | None:
        """Return a list with one item, or a tuple; None if it must be empty, or must have further scalars."""
        item_schemas = shape.positions or ((item_type, shape.items),)
        self._spend(len(item_schemas) + 1)  # The items and the closing bracket.
        item_position = position.enter_collection(shape)
        items = [self._compose(type_, keywords, item_position) for type_, keywords in item_schemas]

        if any(layer.max_items == 0 for layer in shape.layers):
            return None
        # Scalars are cheap enough to repeat up to `minItems`. A longer item is shown once.
        is_too_short = any(len(items) < layer.min_items for layer in shape.layers if layer.min_items)
        if is_too_short and items[-1].lines == 1:
            return None
        return join_items(items)

    def _compose_object(self, shape: Shape, stated: Composed | None, position: _Position) -> Composed:
        """Return an object. At the top, it has all fields at no cost, and takes their values from `stated`."""
        fields = [field for field in shape.fields.values() if not self._converter.is_absent(field)]
        example: dict[str, Any] = {}
        if position.is_top:
            shown = fields
            if stated and isinstance(stated.value, dict):
                example = stated.value
        else:
            shown = self._choose_fields(shape, fields, position)
            if shown:
                self._spend(len(shown) + 1)  # The fields and the closing brace.

        values = self._compose_fields(shape, shown, example, position.enter_object(shape))
        if shown:
            # A discriminator can name a field that the schema does not declare.
            for name, selecting_values in shape.selectors.items():
                if selecting_values and name not in shape.fields:
                    values[name] = Composed(selecting_values[0])
        if len(shown) < len(fields):
            values[MORE] = _LEFT_OUT
        return join_fields(values)

    def _compose_fields(
        self, shape: Shape, fields: list[Field], example: dict[str, Any], position: _Position
    ) -> dict[str, Composed]:
        values = {}
        for field in fields:
            # An empty list in the example would not show what its items look like.
            if field.name in example and example[field.name] != []:
                value = example[field.name]
                values[field.name] = Composed(value, lines=count_lines(value))
            elif selector := _find_selector(shape, field):
                values[field.name] = selector
            else:
                values[field.name] = self._compose(field.type, field, position)
        return values

    def _choose_fields(self, shape: Shape, fields: list[Field], position: _Position) -> list[Field]:
        """Return the fields to show of a nested object, in the author's order."""
        width = self._find_width(shape, position)
        if width == 0:
            return []
        # In a page of results, the list is the payload, and often follows many required fields.
        payload = next((field for field in fields if self._lists_objects(field)), None)

        def rate_importance(field: Field) -> tuple[bool, ...]:
            is_discriminator = field.name in shape.selectors
            is_needed = field.name in shape.required or isinstance(field.type, Array)
            return is_discriminator, field is payload, is_needed, not field.deprecated

        excluded = find_excluded_fields(shape)
        candidates = [field for field in fields if field.name not in excluded]
        candidates.sort(key=rate_importance, reverse=True)
        chosen = {field.name for field in candidates[:width]}
        return [field for field in fields if field.name in chosen]

    def _find_width(self, shape: Shape, position: _Position) -> int:
        """Return how many fields a nested object may show."""
        if position.level > len(self._widths):
            return 0
        # A type inside itself, such as `Node.parent`, shows a few fields at the first level, and none deeper.
        type_names = _list_type_names(shape)
        if any(_list_type_names(parent) == type_names for parent in position.parents):
            return _RECURSIVE_WIDTH if position.level == 1 else 0
        return self._widths[position.level - 1]

    def _lists_objects(self, field: Field) -> bool:
        """Return whether a field is a list of objects, and not deprecated."""
        shapes = self._finder.list_shapes(field.type, field)
        if field.deprecated or not shapes or not isinstance(shapes[0].type, Array):
            return False
        return any(item.fields for item in self._finder.list_item_shapes(shapes[0]))

    def _find_value(self, type_: Type, keywords: Keywords, *, stated_only: bool) -> Composed | None:
        """Return a valid value: one that the document states, or without `stated_only` also an invented one."""
        # The keywords are kept, so that their id stays unique.
        key = (type_, id(keywords), stated_only)
        if key not in self._values:
            composer = ValueComposer(self._finder, self._converter)
            value = composer.find_stated(type_, keywords) if stated_only else composer.compose_body(type_, keywords)
            self._values[key] = (value, keywords)
        value, _ = self._values[key]
        return value

    def _spend(self, lines: int) -> None:
        """Take lines from the budget of the current attempt, and abandon the attempt if there are too few."""
        self._lines_left -= lines
        if self._lines_left < 0:
            raise _TooLongError


def find_excluded_fields(shape: Shape) -> set[str]:
    """Return the fields that an object cannot have together with the first choice of each exclusive set.

    If exactly one of `card` and `iban` must be set, the result is `{"iban"}`.
    """
    excluded: set[str] = set()
    for layer in shape.layers:
        for choice in layer.required_sets:
            if choice.rule in ("exactly-one", "at-most-one") and choice.members:
                first, *others = choice.members
                excluded |= {name for member in others for name in member} - set(first)
    return excluded & shape.fields.keys()


def _choose_shape(shapes: tuple[Shape, ...]) -> Shape:
    """Prefer an alternative that says more than "any value"."""
    for shape in shapes:
        if shape.fields or not isinstance(shape.type, AnyType):
            return shape
    return shapes[0]


def _is_worth_showing(example: Composed) -> bool:
    """Return whether a nested example is neither empty nor too long."""
    return bool(example.value) and example.lines <= _MAX_STATED_LINES


def _list_type_names(shape: Shape) -> list[str]:
    return [definition.name for definition in shape.definitions]


def _find_selector(shape: Shape, field: Field) -> Composed | None:
    """Return the value by which a discriminator selects a shape, unless the field allows only others."""
    allowed = [member.value for member in field.enum]
    for value in shape.selectors.get(field.name, ()):
        if not allowed or value in allowed:
            return Composed(value)
    return None


def _invent(shape: Shape) -> Composed:
    """Return an unchecked placeholder, or the mark of an omission, where no valid value was found."""
    if isinstance(shape.type, Ref | Array | Map | Object):
        return _LEFT_OUT
    return Composed(next(iter_placeholders(shape)), has_placeholders=True)
