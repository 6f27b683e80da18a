"""Compare two records with a table that has a row for each attribute."""

from collections.abc import Callable, Iterator
from typing import Any

from msgspec import UNSET, to_builtins
from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.model.api import Keywords, RequiredSet
from apiglot.model.types import Array, Json, Map, OneOf, Type

Comparison = tuple[tuple[str, ...], Callable[[Any, Any, Location], Iterator[Change]] | None]
"""A row: attribute names, and the function that compares them. None ignores the attributes."""


def value_row(attribute: str, rule: str) -> Comparison:
    """Return a row that reports any difference under one rule."""

    def compare(base: Any, revision: Any, location: Location) -> Iterator[Change]:
        old, new = _format_operands(attribute, base, revision)
        yield location.create_change(rule, old or "", new or "")

    return (attribute,), compare


def optional_row(attribute: str, rule: str) -> Comparison:
    """Return a row with the rules `<rule>-added`, `-removed` and `-changed`."""

    def compare(base: Any, revision: Any, location: Location) -> Iterator[Change]:
        yield location.compare_optional(rule, *_format_operands(attribute, base, revision))

    return (attribute,), compare


def flag_row(attribute: str, on: str, off: str) -> Comparison:
    """Return a row for a boolean, with one rule for each direction."""

    def compare(_base: Any, revision: Any, location: Location) -> Iterator[Change]:
        yield location.create_change(on if getattr(revision, attribute) else off)

    return (attribute,), compare


def set_row(attribute: str, rule: str) -> Comparison:
    """Return a row that reports each added or removed value."""

    def compare(base: Any, revision: Any, location: Location) -> Iterator[Change]:
        yield from location.compare_sets(rule, getattr(base, attribute), getattr(revision, attribute))

    return (attribute,), compare


def _format_operands(attribute: str, *records: Any) -> Iterator[str | None]:
    """Yield each record's attribute as text, or None if it is unset."""
    for record in records:
        value = getattr(record, attribute)
        yield None if value is None or value is UNSET else str(value)


def compare_records(
    base: Any, revision: Any, location: Location, comparisons: tuple[Comparison, ...]
) -> Iterator[Change]:
    """Yield the changes between two records of the same class.

    A difference that no row reports becomes an `unclassified` error, so that a new attribute is never ignored.
    """
    if base == revision:
        return
    unhandled = {name for name in base.__struct_fields__ if getattr(base, name) != getattr(revision, name)}
    for attributes, comparison in comparisons:
        if unhandled.isdisjoint(attributes):
            continue
        unequal = [name for name in attributes if name in unhandled]
        significant = [name for name in unequal if _normalize(base, name) != _normalize(revision, name)]
        if significant and comparison:
            changes = tuple(comparison(base, revision, location))
            yield from changes or _unclassified(base, revision, location, significant)
        unhandled.difference_update(attributes)
    yield from _unclassified(base, revision, location, sorted(unhandled))


_DEFAULT_KEYWORDS = Keywords()
_UNORDERED = frozenset(
    {
        *("enum", "list_map_keys", "validations", "required_sets", "unions", "other_rules"),
        *("short_names", "categories", "selectable_fields", "printer_columns", "kinds"),
        *("consumes", "produces", "responses", "examples"),
    }
)
"""Attributes that are compared as sets."""
_COMPARED_APART = frozenset({"any_of", "discriminator", "xml"})
"""Keywords without a function in their row. The first two belong to the type, and `XmlComparer` compares the last."""


def _normalize(record: Any, attribute: str) -> Any:
    """Return an attribute without insignificant order and duplicates.

    `items` also loses `_COMPARED_APART`, so no row runs for list items or map values that differ only in those.
    """
    value = getattr(record, attribute)
    if isinstance(value, Type):
        return normalize_type(value)
    if isinstance(value, Keywords):
        return _normalize_keywords(value) or None
    if attribute in _UNORDERED:
        return {repr(_sort_members(member)) for member in value}
    return value


def _normalize_keywords(keywords: Keywords) -> dict[str, Any]:
    """Return the keywords that differ from their defaults, by name."""
    stated = {}
    for name in Keywords.__struct_fields__:
        if name not in _COMPARED_APART and getattr(keywords, name) != getattr(_DEFAULT_KEYWORDS, name):
            stated[name] = _normalize(keywords, name)
    if stated.get("items") is None:  # Items without a keyword are the same as no `items`.
        stated.pop("items", None)
    return stated


def normalize_type(type_: Type) -> str:
    """Return a type's expression with the options of each `oneOf` sorted."""
    match type_:
        case OneOf(options):
            return f"oneOf({', '.join(sorted(map(normalize_type, options)))})"
        case Array(inner):
            return f"[]{normalize_type(inner)}"
        case Map(inner):
            return f"map[string]{normalize_type(inner)}"
        case _:
            return type_.expression


def _sort_members(value: Any) -> Any:
    """Sort the members of a `RequiredSet`. Other values stay as they are."""
    if not isinstance(value, RequiredSet):
        return value
    return replace(value, members=tuple(sorted(tuple(sorted(member)) for member in value.members)))


def _unclassified(base: Any, revision: Any, location: Location, attributes: list[str]) -> Iterator[Change]:
    for name in attributes:
        yield location.extend(f" {name}").create_change(
            "unclassified", format_value(getattr(base, name)), format_value(getattr(revision, name))
        )


def format_value(value: object) -> str:
    """Format a value as JSON, or as an empty string if it is unset."""
    if value is None or value is UNSET or value == ():
        return ""
    if isinstance(value, str):
        return value
    data = to_builtins(value, enc_hook=lambda item: item.value if isinstance(item, Json) else str(item))
    return Json(data).text
