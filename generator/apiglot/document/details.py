"""X."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.constraints import (
    format_value,
    is_immutable,
    list_constraints,
    list_rules,
    split_values,
)
from apiglot.document.nodes import Badge, Details, Phrase
from apiglot.model.api import Definition, Facts, Field, Parameter
from apiglot.model.text import parse
from apiglot.model.text_blocks import with_contexts
from apiglot.model.text_marks import Marks
from apiglot.model.types import Map, Scalar

_NO_MARKS = Marks()


def build_details(of: Field | Definition | Parameter) -> Details:
    """Text, facts and marks of a field, a type or a parameter."""
    description = parse(of.description)
    blocks, values = split_values(description.blocks, of)
    items = tuple(_items(of))
    item_texts = (text for each in items for text in (each.title, each.description))
    item_blocks = tuple(block for text in item_texts for block in parse(text).blocks)
    # The table of values in the text is of the items where the value itself has no enum.
    item_constraints = tuple(
        fact
        for each in items
        for fact in list_constraints(each, _NO_MARKS, listed=values is None or each is not of.items)
    )
    item_label = phrases.VALUES_OF_MAP_LABEL if isinstance(of.type, Map) else phrases.ITEMS_LABEL
    return Details(
        title=parse(of.title).blocks if of.title else (),
        blocks=blocks,
        values=values,
        constraints=list_constraints(of, description.marks, listed=values is None),
        item_label=item_label if item_constraints or item_blocks else None,
        item_blocks=item_blocks,
        item_constraints=item_constraints,
        rules=(*list_rules(of, marked=True), *(rule for each in items for rule in list_rules(each, marked=False))),
        badges=tuple(_list_badges(of, description.marks)),
    )


def _items(of: Facts) -> Iterator[Facts]:
    """What is stated of each item, then of each item's items: a list of lists, a map of lists."""
    while of.items is not None:
        of = of.items
        yield of


def _list_badges(of: Field | Definition | Parameter, marks: Marks) -> Iterator[Badge]:
    if default := _stated_default(of, marks):
        yield Badge(id="default", label=default, origin="inferred", note=phrases.STATED_IN_TEXT)
    if is_immutable(of, marks):
        yield Badge(id="immutable", label=phrases.IMMUTABLE)
    if of.read_only or marks.read_only:
        yield Badge(id="read-only", label=phrases.READ_ONLY)
    if not isinstance(of, Parameter) and of.since:
        yield Badge(id="since", label=phrases.SINCE.filled(release=of.since))
    if of.deprecated or marks.deprecated:
        label = phrases.DEPRECATED_PARAMETER if isinstance(of, Parameter) else phrases.DEPRECATED_FIELD
        yield Badge(id="deprecated", label=label, warning=True)
    if marks.stage:
        yield Badge(id=marks.stage, label=phrases.ALPHA if marks.stage == "alpha" else phrases.BETA, warning=True)


def _stated_default(of: Field | Definition | Parameter, marks: Marks) -> Phrase | None:
    """The default that the description states, unless the schema has the same."""
    if marks.default is None:
        return None
    # An integer of seconds `defaults to 600s`, which no manifest could hold.
    is_integer = isinstance(of.type, Scalar) and of.type.type == "integer"
    value = marks.default.removesuffix("s") if is_integer else marks.default
    if of.default is not UNSET and format_value(of.default) == value:
        return None
    return phrases.DEFAULT_IN_TEXT.filled(value=value or '""')


def apply_contexts(details: Details, contexts: Mapping[str, str]) -> Details:
    """The same with the contexts of its texts: (text -> msgctxt)."""
    if not contexts:
        return details
    values = with_contexts((details.values,), contexts)[0] if details.values else None
    return replace(details, blocks=with_contexts(details.blocks, contexts), values=values)
