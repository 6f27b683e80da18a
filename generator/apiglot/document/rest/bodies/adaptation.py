"""Fit an author's example to the body that it is shown for.

A type's example serves both requests and responses. If `id` is read-only, `{"id": "1", "name": "Rex"}` becomes
`{"name": "Rex"}` in a request. Each method walks the value and its schema together; shapes.py explains shapes.
"""

import json
from contextlib import suppress
from typing import Any

from apiglot.document.rest.bodies.references import choose_naming_fields, says_nothing
from apiglot.document.rest.bodies.shapes import Shape, ShapeFinder
from apiglot.model.types import Scalar
from apiglot.schema.conversion import Converter

_PYTHON_TYPES = {"boolean": (bool,), "integer": (int,), "number": (int, float)}


class ExampleAdapter:
    """Adapts examples either for requests or for responses. Keys keep their order."""

    def __init__(self, finder: ShapeFinder, converter: Converter) -> None:
        self._finder = finder
        self._converter = converter

    def remove_absent_fields(self, shapes: tuple[Shape, ...], value: Any) -> Any:
        """Return a value without the read-only fields of a request, or the write-only fields of a response.

        A reference in a request keeps the fields that name its target.
        """
        if not isinstance(value, dict | list):
            return value
        closest = self._finder.find_closest(shapes, value)
        if isinstance(value, list):
            item_shapes = self._list_inner_shapes(closest, name=None)
            return [self.remove_absent_fields(item_shapes, item) for item in value]

        absent = [name for name in value if self._is_absent(closest, name)]
        kept = value.keys() - absent
        # Without its read-only ID, `{"id": "2", "type": "user"}` would no longer say which user is meant.
        if absent and self._converter.side == "request" and says_nothing(closest[0], kept):
            kept.update(choose_naming_fields(closest[0], absent))
        return {
            name: self.remove_absent_fields(self._list_inner_shapes(closest, name), inner)
            for name, inner in value.items()
            if name in kept
        }

    def _is_absent(self, shapes: list[Shape], name: str) -> bool:
        fields = [shape.fields[name] for shape in shapes if name in shape.fields]
        return bool(fields) and all(map(self._converter.is_absent, fields))

    def read_as_text(self, shapes: tuple[Shape, ...], value: Any) -> Any:
        """Return a value as a server would read it from a form, a URL or XML, where `5` and `"5"` look the same."""
        closest = self._finder.find_closest(shapes, value)
        if isinstance(value, list):
            item_shapes = self._list_inner_shapes(closest, name=None)
            return [self.read_as_text(item_shapes, item) for item in value]
        if isinstance(value, dict):
            return {name: self.read_as_text(self._list_inner_shapes(closest, name), value[name]) for name in value}
        types = [shape.type.type for shape in closest if isinstance(shape.type, Scalar)]
        return _convert_scalar(value, types[0]) if len(types) == 1 else value

    def _list_inner_shapes(self, shapes: list[Shape], name: str | None) -> tuple[Shape, ...]:
        """Return the shapes that a field, or an item if `name` is None, has in any of `shapes`."""
        inner: dict[Shape, None] = {}
        for shape in shapes:
            field = None if name is None else shape.fields.get(name)
            if field:
                inner_shapes = self._finder.list_shapes(field.type, field)
            else:  # An item of a list, or a value of a map.
                inner_shapes = self._finder.list_item_shapes(shape)
            inner |= dict.fromkeys(inner_shapes)
        return tuple(inner)


def _convert_scalar(value: Any, type_name: str) -> Any:
    """Return `5` as `"5"` for a string, and `"5"` as `5` for an integer. A value that does not convert is unchanged."""
    if type_name == "string" and isinstance(value, int | float):
        return json.dumps(value)
    if type_name in _PYTHON_TYPES and isinstance(value, str):
        with suppress(ValueError, RecursionError):
            parsed = json.loads(value)
            # The conversion must not change the text that is sent, as it would for "1.50".
            if type(parsed) in _PYTHON_TYPES[type_name] and json.dumps(parsed) == value:
                return parsed
    return value
