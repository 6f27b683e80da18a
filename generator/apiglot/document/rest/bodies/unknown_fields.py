"""Find the fields of an example that its type does not have.

JSON Schema allows them, so they do not make an example invalid. But they remain after a field is renamed or removed.
"""

from collections.abc import Iterator
from typing import Any, NamedTuple

from apiglot.document.rest.bodies.shapes import Shape, ShapeFinder
from apiglot.model.types import Map, Ref

_OPENING_RULES = frozenset({"additionalProperties", "patternProperties", "unevaluatedProperties", "properties"})
"""The keywords by which a rule in `other_rules` can admit further fields."""


class UnknownField(NamedTuple):
    """A field that no type declares."""

    location: str
    """Its path in the example: `$.items[0].colour`."""
    name: str
    known: tuple[str, ...]
    """The fields that its object can have."""


def find_unknown_fields(
    finder: ShapeFinder, shapes: tuple[Shape, ...], value: Any, location: str = "$"
) -> Iterator[UnknownField]:
    """Yield the unknown fields at any depth. An object that has no declared fields, or admits others, has none."""
    if not isinstance(value, dict | list):
        return
    closest = finder.find_closest(shapes, value)
    items = tuple(inner for shape in closest for inner in finder.list_item_shapes(shape))
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from find_unknown_fields(finder, items, item, f"{location}[{index}]")
        return

    # With `anyOf`, a value can have the fields of several alternatives.
    known = tuple(dict.fromkeys(name for shape in shapes for name in shape.fields))
    is_open = not closest or any(map(_admits_other_fields, closest))
    for name, child in value.items():
        fields = [shape.fields[name] for shape in closest if name in shape.fields]
        if name not in known and not is_open:
            yield UnknownField(f"{location}.{name}", str(name), known)
        inner = tuple(shape for field in fields for shape in finder.list_shapes(field.type, field))
        yield from find_unknown_fields(finder, inner if fields else items, child, f"{location}.{name}")


def _admits_other_fields(shape: Shape) -> bool:
    # A reference that remains in a shape is to an undefined type.
    if not shape.fields or shape.pattern_fields or isinstance(shape.type, Map | Ref):
        return True
    rules = (rule.value for layer in shape.layers for rule in layer.other_rules)
    has_opening_rule = any(isinstance(rule, dict) and _OPENING_RULES & rule.keys() for rule in rules)
    return has_opening_rule or any(layer.preserve_unknown_fields for layer in shape.layers)
