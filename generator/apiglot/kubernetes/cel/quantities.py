"""The quantities of Kubernetes' CEL library.

On the server, `quantity('1000m') == quantity('1')`, yet only the second `isInteger()`: that depends on how Go stores
it. A quantity here is a list of its exact value and a zero, whose sign records the difference and does not affect `==`.
"""

import math
import re
from decimal import Decimal
from typing import Any

from apiglot.schema.formats import parse_quantity

Quantity = list[Any]
_PARTS = re.compile(r"[-+]?0*(\d*)\.?(\d*)(.*)")
"""Splits `1.5Gi` into `1`, `5` and `Gi`."""
_MAX_DIGITS = 18
_MAX_BINARY_DIGITS = {"Ki": 11, "Mi": 8, "Gi": 5, "Ti": 2, "Pi": 0, "Ei": 0}
"""With more digits, Go stores a quantity as a decimal of arbitrary precision."""


def parse(text: str) -> Quantity:
    """Return a quantity, or raise ValueError."""
    amount = parse_quantity(text)
    if amount is None:
        raise ValueError(f"invalid quantity {text!r}")
    return _create(amount, is_whole=_is_stored_as_integer(text))


def get_amount(quantity: Quantity) -> Decimal:
    """Return the exact value."""
    return Decimal(quantity[0])


def compare(left: Quantity, right: Quantity) -> int:
    """Return -1, 0 or 1."""
    return int(get_amount(left).compare(get_amount(right)))


def is_integer(quantity: Quantity) -> bool:
    """Return whether the server can convert a quantity to a 64-bit integer."""
    signed_zero = quantity[1]
    is_whole = math.copysign(1, signed_zero) > 0
    return is_whole and abs(get_amount(quantity)) < 2**63


def convert_to_integer(quantity: Quantity) -> int:
    """Return the value, or raise ValueError."""
    if not is_integer(quantity):
        raise ValueError(f"invalid quantity for an integer: {get_amount(quantity):f}")
    return int(get_amount(quantity))


def add(left: Quantity, right: Quantity | int, *, sign: int = 1) -> Quantity:
    """Return the sum, or with a `sign` of -1 the difference."""
    other = parse(str(right)) if isinstance(right, int) else right
    # Go skips a zero, so adding `0m` leaves an integer as it is.
    is_whole = all(is_integer(operand) for operand in (left, other) if get_amount(operand))
    return _create(get_amount(left) + sign * get_amount(other), is_whole=is_whole)


def _create(amount: Decimal, *, is_whole: bool) -> Quantity:
    # Equal amounts need equal texts, also `-0` and `0`.
    text = str(amount.normalize() or 0)
    signed_zero = 0.0 if is_whole else -0.0
    return [text, signed_zero]


def _is_stored_as_integer(text: str) -> bool:
    """Return whether the last digit is worth at least 1, as in `1.5k`. Before a binary suffix, no fraction counts."""
    whole, fraction, suffix = _PARTS.findall(text)[0]
    digits = len(whole or "0") + len(fraction)
    if suffix in _MAX_BINARY_DIGITS:
        return not fraction and digits <= _MAX_BINARY_DIGITS[suffix]
    unit = parse_quantity(f"1{suffix}")
    return unit is not None and digits <= _MAX_DIGITS and unit.adjusted() >= len(fraction)
