"""Give the types in a discriminator's `mapping` their full names. They are strings, so converting leaves them short."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from msgspec.structs import asdict, replace

from apiglot.model.api import Discriminator
from apiglot.record import Record


def resolve_mappings(value: Any, resolve: Callable[[str], str]) -> Any:
    """Return a record, or a part of one, with `resolve` applied to the types of every mapping in it."""
    match value:
        case Discriminator():
            return replace(value, mapping=tuple((key, resolve(name)) for key, name in value.mapping))
        case Record() if not getattr(value, "source", None):  # An import writes full names.
            return replace(value, **{key: resolve_mappings(part, resolve) for key, part in asdict(value).items()})
        case tuple():
            return tuple(resolve_mappings(part, resolve) for part in value)
    return value
