"""Give the types in a discriminator's `mapping` their full names. They are strings, so converting leaves them short."""

from collections.abc import Callable
from typing import Any

from msgspec.structs import asdict, replace

from apiglot.model.api import Discriminator, Parameter
from apiglot.record import Record


def resolve_mappings(value: Any, resolve: Callable[[str], str]) -> Any:
    """Return a record, or a part of one, with `resolve` applied to the types of every mapping in it."""
    match value:
        case Discriminator():
            return replace(value, mapping=tuple((key, resolve(name)) for key, name in value.mapping))
        # A change to an imported record would count as an edit, and a parameter does not say who wrote it.
        case Record() if not (isinstance(value, Parameter) or getattr(value, "source", None)):
            return replace(value, **{key: resolve_mappings(part, resolve) for key, part in asdict(value).items()})
        case tuple():
            return tuple(resolve_mappings(part, resolve) for part in value)
    return value
