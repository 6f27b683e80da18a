"""A position in the API, and how two records are compared there: by a table with a row for each of their attributes.

In: two records of one class, and the table. Out: Changes with the level that their rule has for the position's
stability. A difference that no row of the table names is reported as `unclassified`, so that none is dropped.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterable, Iterator
from typing import Any

import msgspec
from msgspec import UNSET

from apiglot.changes.change import Change
from apiglot.changes.rules import get_rule
from apiglot.model.api import Facts, RequiredSet
from apiglot.model.record import Record
from apiglot.model.types import Array, GroupVersionKind, Json, Map, OneOf, Type


class ApiPlace(Record, frozen=True, kw_only=True):
    """A position in the API."""

    type: str = ""
    field: str = ""
    path: str = ""
    label: str = ""
    gvk: GroupVersionKind | None = None
    page: str = ""
    stage: int = 0
    """0 GA, 1 beta, 2 alpha; 3 is an alpha field behind a gate."""
    used_by: int = 0
    first_enums: bool = False
    """The base's source holds no enums at all, and the revision's does."""
    last_enums: bool = False
    """The revision's source holds no enums at all, and the base's does."""
    open_set: bool = False
    """The description says that values may be added."""
    same_type: Callable[[Type, Type], bool] = operator.eq
    """Whether a type of the base has the same shape as one of the revision, under whatever name."""

    def change(self, rule: str, base: object = "", revision: object = "", *, variant: str = "") -> Change:
        """The change that a rule names here."""
        return Change(
            rule=rule,
            level=get_rule(rule).level(self.stage, variant),
            type=self.type,
            field=self.field,
            path=self.path,
            label=self.label,
            base=str(base),
            revision=str(revision),
            used_by=self.used_by,
            gvk=self.gvk,
            page=self.page,
            variant=variant,
        )

    def presence(self, rule: str, base: object | None, revision: object | None, *, variant: str = "") -> Change:
        """`<rule>-added` where the base states nothing, `<rule>-removed` where the revision does, else `-changed`."""
        verb = "added" if base is None else "removed" if revision is None else "changed"
        old, new = ("" if value is None else value for value in (base, revision))
        return self.change(f"{rule}-{verb}", old, new, variant=variant)

    def set_changes(
        self, rule: str, base: Iterable[object], revision: Iterable[object], *, variant: str = ""
    ) -> Iterator[Change]:
        """`<rule>-removed` for what only the base holds, `<rule>-added` for what only the revision does."""
        old, new = set(base), set(revision)
        for value in sorted(old - new, key=str):
            yield self.presence(rule, value, None)
        for value in sorted(new - old, key=str):
            yield self.presence(rule, None, value, variant=variant)

    def inside(self, part: str) -> ApiPlace:
        """The same place, one step further: `[]` for the items of a list."""
        return msgspec.structs.replace(self, path=self.path + part, label=self.label + part)


Comparison = tuple[tuple[str, ...], Callable[[Any, Any, ApiPlace], Iterator[Change]] | None]
"""Attributes of a record, and the function that names their difference; None: compared elsewhere, or not of the API.

A table of these says how a whole record is compared. The functions below make the rows that need no function of their
own.
"""


def changed(attribute: str, rule: str) -> Comparison:
    """A row for an attribute with one rule, whatever it was and became."""

    def found(base: Any, revision: Any, place: ApiPlace) -> Iterator[Change]:
        yield place.change(rule, *(operand or "" for operand in _operands(attribute, base, revision)))

    return (attribute,), found


def optional(attribute: str, rule: str) -> Comparison:
    """A row for an attribute that may be absent, with rules that end in `-added`, `-removed` and `-changed`."""

    def found(base: Any, revision: Any, place: ApiPlace) -> Iterator[Change]:
        yield place.presence(rule, *_operands(attribute, base, revision))

    return (attribute,), found


def switched(attribute: str, on: str, off: str) -> Comparison:
    """A row for an attribute that is true or false, with a rule for each direction."""

    def found(_base: Any, revision: Any, place: ApiPlace) -> Iterator[Change]:
        yield place.change(on if getattr(revision, attribute) else off)

    return (attribute,), found


def listed(attribute: str, rule: str, part: str = "") -> Comparison:
    """A row for a set of values, with the rules `<rule>-added` and `<rule>-removed`, at a part of the place."""

    def found(base: Any, revision: Any, place: ApiPlace) -> Iterator[Change]:
        yield from place.inside(part).set_changes(rule, getattr(base, attribute), getattr(revision, attribute))

    return (attribute,), found


def _operands(attribute: str, *records: Any) -> Iterator[str | None]:
    """The attribute of each record as text; None where it states nothing."""
    for record in records:
        value = getattr(record, attribute)
        yield None if value is None or value is UNSET else str(value)


def compared(base: Any, revision: Any, place: ApiPlace, comparisons: tuple[Comparison, ...]) -> Iterator[Change]:
    """The changes between two records of one class.

    A difference in an attribute that no comparison lists, or of which its comparison finds nothing to say, is
    `unclassified`, so that none is dropped.
    """
    if base == revision:
        return
    differing = {name for name in base.__struct_fields__ if getattr(base, name) != getattr(revision, name)}
    for attributes, comparison in comparisons:
        if differing.isdisjoint(attributes):
            continue
        stated = [name for name in attributes if name in differing and _stated(base, name) != _stated(revision, name)]
        if stated and comparison:
            found = tuple(comparison(base, revision, place))
            yield from found or _unclassified(base, revision, place, stated)
        differing.difference_update(attributes)
    yield from _unclassified(base, revision, place, sorted(differing))


_UNORDERED = frozenset(
    {
        *("enum", "list_map_keys", "validations", "required_sets", "unions", "other_rules"),
        *("short_names", "categories", "selectable_fields", "printer_columns", "kinds"),
        *("consumes", "produces", "responses"),
    }
)
"""Attributes whose order has no meaning, nor whether they say a thing twice."""


def _stated(record: Any, attribute: str) -> Any:
    """An attribute's value, free of order and repetition that have no meaning."""
    value = getattr(record, attribute)
    if isinstance(value, Type):
        return unordered(value)
    if isinstance(value, Facts):
        return [_stated(value, name) for name in Facts.__struct_fields__]
    return sorted(set(map(repr, map(_in_order, value)))) if attribute in _UNORDERED else value


def unordered(type_: Type) -> str:
    """The expression of a type, the options of a oneOf sorted: their order has no meaning."""
    match type_:
        case OneOf(options):
            return f"oneOf({', '.join(sorted(map(unordered, options)))})"
        case Array(inner):
            return f"[]{unordered(inner)}"
        case Map(inner):
            return f"map[string]{unordered(inner)}"
        case _:
            return type_.expression


def _in_order(value: Any) -> Any:
    """A choice whose members, and the fields of each, are sorted; anything else as it is."""
    if not isinstance(value, RequiredSet):
        return value
    return msgspec.structs.replace(value, members=tuple(sorted(tuple(sorted(member)) for member in value.members)))


def _unclassified(base: Any, revision: Any, place: ApiPlace, attributes: list[str]) -> Iterator[Change]:
    for name in attributes:
        yield place.inside(f" {name}").change(
            "unclassified", shown(getattr(base, name)), shown(getattr(revision, name))
        )


def shown(value: object) -> str:
    """A value as an operand: JSON for what JSON can say, the expression of a type, '' for what is not stated."""
    if value is None or value is UNSET or value == ():
        return ""
    if isinstance(value, str):
        return value
    data = msgspec.to_builtins(value, enc_hook=lambda each: each.value if isinstance(each, Json) else str(each))
    return Json(data).text
