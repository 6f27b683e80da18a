"""The value of a generated sample, with its length and its origin. Lists and objects inherit both from their parts."""

from typing import Any, NamedTuple


class Composed(NamedTuple):
    """A value that is not known to be wrong."""

    value: Any
    has_placeholders: bool = False
    """Whether any part of it is invented."""
    is_shortened: bool = False
    """Whether an object in it lacks optional fields."""
    lines: int = 1
    """Its length as indented JSON."""
    invented_fields: frozenset[str] = frozenset()
    """The fields of an object that have placeholders."""
    is_unchecked: bool = False
    """Whether an invented part has a pattern that could not be evaluated."""
    has_only_defaults: bool = False
    """Whether every part of it is a default."""


def join_items(items: list[Composed]) -> Composed:
    """Return the list with some items."""
    return Composed(
        [item.value for item in items],
        has_placeholders=any(item.has_placeholders for item in items),
        is_shortened=any(item.is_shortened for item in items),
        lines=sum(item.lines for item in items) + 2,
        is_unchecked=any(item.is_unchecked for item in items),
        has_only_defaults=all(item.has_only_defaults for item in items),
    )


def join_fields(fields: dict[str, Composed]) -> Composed:
    """Return the object with some fields."""
    invented = frozenset(name for name, field in fields.items() if field.has_placeholders)
    return Composed(
        {name: field.value for name, field in fields.items()},
        has_placeholders=bool(invented) or not fields,
        is_shortened=any(field.is_shortened for field in fields.values()),
        lines=sum(field.lines for field in fields.values()) + (2 if fields else 1),
        invented_fields=invented,
        is_unchecked=any(field.is_unchecked for field in fields.values()),
        has_only_defaults=bool(fields) and all(field.has_only_defaults for field in fields.values()),
    )


def count_lines(value: Any) -> int:
    """Return the length of a value as indented JSON."""
    if not isinstance(value, dict | list) or not value:
        return 1
    parts = value.values() if isinstance(value, dict) else value
    return 2 + sum(map(count_lines, parts))


def is_default_object(composed: Composed) -> bool:
    """Return whether a value is an object, or a list of objects, that has only defaults."""
    items = composed.value if isinstance(composed.value, list) else [composed.value]
    return composed.has_only_defaults and any(isinstance(item, dict) for item in items)
