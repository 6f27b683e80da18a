"""List the alternatives of a body, name them, and tell which one an example is.

A body with `oneOf: [Cat, Dog]` has two alternatives, and so does a list of such items. Each is named by its
discriminator value, or else by its title or its type's name.
"""

from collections import Counter
from typing import Any, NamedTuple

from apiglot.document.rest.bodies.shapes import Shape, ShapeFinder
from apiglot.model.types import AnyType, Array, Map, Object, Ref, Scalar, Type
from apiglot.schema.conversion import Converter
from apiglot.schema.validation import ExampleBudget

_TYPE_NAMES = {Array: "array", Map: "object", Object: "object"}


class BodyAlternative(NamedTuple):
    """One of the types that a body, or each item of a list, can have."""

    name: str
    type: Type
    shapes: tuple[Shape, ...]
    is_item: bool

    @property
    def definition(self) -> str:
        """The full name of its type, if it has one."""
        return self.type.name if isinstance(self.type, Ref) else ""

    @property
    def title(self) -> str:
        """Its name, if that is the author's title and not the value of a discriminator."""
        shape = self.shapes[0]
        is_value = any(self.name in values for values in shape.selectors.values())
        is_title = shape.alternative is not None and shape.alternative.title == self.name
        return self.name if is_title and not is_value else ""


def list_alternatives(finder: ShapeFinder, shapes: tuple[Shape, ...]) -> list[BodyAlternative]:
    """Return the alternatives of a body in the author's order. A body of one type has none."""
    is_list = len(shapes) == 1 and isinstance(shapes[0].type, Array)
    if is_list:
        shapes = finder.list_item_shapes(shapes[0])
    # An alternative that contains a further choice has several shapes.
    groups: dict[Type, list[Shape]] = {}
    for shape in shapes:
        has_nothing_to_show = isinstance(shape.type, AnyType) and not shape.fields
        is_alternative = bool(shape.options)
        if is_alternative and not has_nothing_to_show:
            option = Ref(shape.alternative.name) if shape.alternative else shape.options[-1]
            groups.setdefault(option, []).append(shape)
    if len(groups) < 2:  # noqa: PLR2004 - a choice
        return []

    # Alternatives that share a discriminator value or a title fall back to their next name.
    candidates = {type_: _list_names(finder, group[0]) for type_, group in groups.items()}
    counts = Counter(name for names in candidates.values() for name in set(names))
    alternatives = []
    for number, (type_, group) in enumerate(groups.items(), 1):
        names = candidates[type_]
        unique_names = [name for name in names if counts[name] == 1]
        name = unique_names[0] if unique_names else f"{names[0]} ({number})"
        alternatives.append(BodyAlternative(name, type_, tuple(group), is_list))
    return alternatives


def identify_alternative(
    alternatives: list[BodyAlternative], value: Any, converter: Converter, budget: ExampleBudget
) -> BodyAlternative | None:
    """Return the alternative that a value has: the one that its discriminator selects, else the closest that fits.

    Returns None if the budget does not suffice to tell.
    """
    if alternatives and alternatives[0].is_item and isinstance(value, list):
        value = value[0] if value else None  # A list is judged by its first item.
    fields = value if isinstance(value, dict) else {}
    for alternative in alternatives:
        selectors = alternative.shapes[0].selectors.items()
        if selectors and all(fields.get(name) in values for name, values in selectors):
            return alternative

    def count_common_fields(alternative: BodyAlternative) -> int:
        return len(fields.keys() & alternative.shapes[0].fields.keys())

    closest_first = sorted(alternatives, key=count_common_fields, reverse=True)
    with budget.lend_validator(value) as validator:
        for alternative in closest_first:
            if not validator.check(converter.refer(alternative.type), value).violation:
                # A validator that ran out of steps may have missed a violation.
                return alternative if validator.steps >= 0 else None
    return None


def name_type(type_: Type) -> str:
    """Return the JSON Schema name of a type without references or alternatives."""
    return type_.type if isinstance(type_, Scalar) else _TYPE_NAMES.get(type(type_), "any")


def _list_names(finder: ShapeFinder, shape: Shape) -> list[str]:
    """Return the names that an alternative can have, the best first."""
    names = []
    for field_name, values in shape.selectors.items():
        constants = _list_constants(finder, shape, field_name)
        # Prefer a discriminator value that the field's `enum` confirms, then that constant, then any value.
        confirmed = [value for value in values if value in constants]
        if best := confirmed or constants or list(values):
            names.append(best[0])
    if owner := shape.alternative:
        names.append(owner.title)
        is_inline = bool(owner.heading)
        if is_inline:
            # An inline type has a label such as `Payment (card)`, where `card` tells it from its siblings.
            names.append(owner.label.rpartition(" (")[2].removesuffix(")"))
        else:
            names.append(owner.display_name)
    return [*filter(None, names), name_type(shape.type)]


def _list_constants(finder: ShapeFinder, shape: Shape, field_name: str) -> list[str]:
    """Return the only value of a field, or nothing if it can have several."""
    field = shape.fields.get(field_name)
    if field:
        first_shape = finder.list_shapes(field.type, field)[0]
        for layer in first_shape.layers:
            if len(layer.enum) == 1:
                return [str(layer.enum[0].value)]
    return []
