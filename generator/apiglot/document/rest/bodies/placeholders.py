"""Invent a string, number or boolean for a field that has no example, default or enum.

The caller validates the candidates, and takes the first that passes. A string with `maxLength: 3` is offered `string`,
which fails, and then shorter texts.
"""

from collections.abc import Iterator
from string import ascii_lowercase
from typing import Any

from apiglot.document.rest.bodies.shapes import Shape
from apiglot.model.types import Scalar
from apiglot.schema.pattern_samples import sample_string
from apiglot.schema.scalars import REST_SAMPLES, iter_numbers, iter_resized

FILE_PLACEHOLDER = "<file>"
MAX_LENGTH = 100
"""No value is invented for a list or string that must be longer."""
_DECIMALS = ("1.00", "1", ".1")
"""A pattern may limit the digits on either side of the point."""


def iter_placeholders(shape: Shape) -> Iterator[Any]:
    """Yield candidates for a scalar, the plainest first. Some are invalid."""
    scalar = shape.type if isinstance(shape.type, Scalar) else Scalar("string")
    if scalar.type == "boolean":
        yield from (False, True)
    elif scalar.type == "string":
        yield from _iter_strings(shape, scalar.format)
    else:
        bounds = [bound for layer in shape.layers for bound in (layer.minimum, layer.maximum)]
        step = next((layer.multiple_of for layer in shape.layers if layer.multiple_of), None)
        yield 0
        yield from iter_numbers(bounds, step)
        yield 1


def iter_variations(value: Any, number: int) -> Iterator[Any]:
    """Yield values that differ a little from `value`. `number` decides by how much. Some are invalid.

    They fill a list with `uniqueItems`: after `string` come `string1` and `string2`.
    """
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, int | float):
        yield from (value + number, value - number)
    elif isinstance(value, str):
        letter = ascii_lowercase[number % len(ascii_lowercase)]
        yield from (f"{value}{number}", f"{number}{value}")
        yield from (f"{value[:-1]}{last}" for last in (number, letter, letter.upper()))
        yield f"{value[:3]}{number}{value[4:]}"  # The year of a date.
    elif isinstance(value, dict):
        for name, inner in value.items():
            yield from (value | {name: varied} for varied in iter_variations(inner, number))
    elif value:  # A list varies in its first item.
        first, *others = value
        for varied in iter_variations(first, number):
            yield [varied, *others]


def _iter_strings(shape: Shape, format_: str) -> Iterator[str]:
    if format_ in REST_SAMPLES:
        yield REST_SAMPLES[format_]
    elif format_ == "binary":
        yield FILE_PLACEHOLDER
    elif format_ == "decimal":
        yield from _DECIMALS
    shortest = max(layer.min_length or 0 for layer in shape.layers)
    longest = min(MAX_LENGTH if layer.max_length is None else layer.max_length for layer in shape.layers)
    patterns = [layer.pattern for layer in shape.layers if layer.pattern]
    for seed in ("string", *map(sample_string, patterns)):
        yield seed
        length = min(max(len(seed), shortest), longest, MAX_LENGTH)
        if length != len(seed):
            yield from iter_resized(seed or "a", length)
