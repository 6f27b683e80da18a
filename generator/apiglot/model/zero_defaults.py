"""The defaults `false` and `0` that an import of a REST API treats differently since model format 10.

Earlier imports took them for Go's zero values on required fields and list items, and dropped them. They kept a `0` that
an exclusive or an upper bound rejects.
"""

from typing import Any, cast

from msgspec import UNSET
from msgspec.structs import asdict, replace

from apiglot.model.api import Field, Keywords
from apiglot.record import Record


def excludes_zero(bounds: Keywords) -> bool:
    """Return whether 0 is outside the range of a number."""
    low, high = bounds.minimum, bounds.maximum
    is_below = low is not None and (low > 0 or (low == 0 and bounds.exclusive_minimum))
    is_above = high is not None and (high < 0 or (high == 0 and bounds.exclusive_maximum))
    return is_below or is_above


def remove_zero_defaults[PartT: Record](part: PartT) -> PartT:
    """Return a page, an operation or a parameter without those defaults, at any depth."""
    return cast("PartT", _remove(part))


def _remove(value: Any, *, is_item: bool = False) -> Any:
    if type(value) is tuple:
        return tuple(map(_remove, value))
    if not isinstance(value, Record):
        return value
    attributes = {name: _remove(inner, is_item=name == "items") for name, inner in asdict(value).items()}
    if isinstance(value, Keywords) and value.default is not UNSET and value.default.text in ("false", "0"):
        is_required = isinstance(value, Field) and value.required
        if is_item or is_required or excludes_zero(value):
            attributes["default"] = UNSET
    # An import stores no keywords for items that have none.
    if attributes.get("items") == Keywords():
        attributes["items"] = None
    return replace(value, **attributes)
