"""Combine the description, schema, documented values, examples and badges of a type, field or parameter."""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import lru_cache

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.fields.badges import (
    FIELD_LABELS,
    PARAMETER_LABELS,
    describe_feature_gate,
    is_schema_default,
    label_badges,
)
from apiglot.document.fields.constraints import (
    format_value,
    list_constraints,
    list_rules,
    split_values,
)
from apiglot.document.nodes import Badge, Details, Phrase
from apiglot.kubernetes.badges.deciding import BadgeFact
from apiglot.model.api import Definition, DocumentedValue, Example, Facts, Field, Parameter
from apiglot.model.types import Map
from apiglot.text.blocks import Block, CodeBlock, EnumTable, EnumValue, Paragraph
from apiglot.text.description import parse_description
from apiglot.text.lines import normalize_text

# CRDs repeat the same fields in each version and in each embedded type.


@lru_cache(maxsize=16_384)
def build_details(of: Field | Definition | Parameter, resolved: tuple[BadgeFact, ...]) -> Details:
    """Return the details of a model element, given the badges that hold for it."""
    if of.default is not UNSET and not any(map(is_schema_default, resolved)):
        of = replace(of, default=UNSET)
    badges = label_badges(resolved, PARAMETER_LABELS if isinstance(of, Parameter) else FIELD_LABELS)
    if not isinstance(of, Parameter) and of.since:
        badges += (Badge(id="since", label=phrases.SINCE.filled(release=of.since)),)
    immutable = any(badge.id == "immutable" for badge in badges)
    blocks, values = split_values(parse_description(of.description).blocks, of)
    items = tuple(_items(of))
    documented = next((each for each in (of, *items) if each.values), None)
    if documented:
        blocks, values = parse_description(of.description).blocks, tabulate_values(documented)
    item_texts = (text for each in items for text in (each.title, each.description))
    item_blocks = tuple(block for text in item_texts for block in parse_description(text).blocks)
    # If the description has a table of values, it already covers the items' enum.
    tabulated = (documented,) if documented else (of, of.items) if values else ()
    item_constraints = tuple(fact for each in items for fact in list_constraints(each, listed=each not in tabulated))
    item_constraints += tuple(fact for each in items for fact in _annotate(each))
    item_label = phrases.VALUES_OF_MAP_LABEL if isinstance(of.type, Map) else phrases.ITEMS_LABEL
    return Details(
        title=parse_description(of.title).blocks if of.title else (),
        blocks=blocks + described_examples(of),
        values=values,
        constraints=(
            *list_constraints(of, listed=of not in tabulated),
            *_annotate(of),
            *describe_feature_gate(resolved),
        ),
        item_label=item_label if item_constraints or item_blocks else None,
        item_blocks=item_blocks,
        item_constraints=item_constraints,
        rules=(*list_rules(of, marked=immutable), *(rule for each in items for rule in list_rules(each, marked=False))),
        badges=badges,
        default_json=next((str(each.value) for each in resolved if each.name == "default" and not each.only_in), ""),
    )


def _annotate(of: Facts) -> Iterator[Phrase]:
    """Yield the facts that follow the constraints."""
    yield from describe_discriminator(of)
    yield from plain_examples(of)
    if of.go_type:
        yield phrases.GO_TYPE.filled(name=of.go_type)


def _items(of: Facts) -> Iterator[Facts]:
    """Yield the schema of the items, then of their items, for nested lists and maps."""
    while of.items is not None:
        of = of.items
        yield of


def tabulate_values(of: Facts) -> EnumTable | None:
    """Return every valid value with its meaning, or None if no value has one."""
    if not of.values:
        return None
    documented = {each.value: each for each in of.values}
    rows = (
        _build_row(documented.get(value) or DocumentedValue(value=value))
        for value in dict.fromkeys((*of.enum, *documented))
    )
    return EnumTable(values=tuple(rows), open=not of.enum)


def _build_row(of: DocumentedValue) -> EnumValue:
    blocks = (*parse_description(of.title).blocks, *parse_description(of.description).blocks)
    if blocks and isinstance(blocks[0], Paragraph):
        return EnumValue(
            value=format_value(of.value), text=blocks[0].text, context=blocks[0].context, blocks=blocks[1:]
        )
    return EnumValue(value=format_value(of.value), blocks=blocks)


def describe_discriminator(of: Facts) -> Iterator[Phrase]:
    """Yield the field that selects the type, then the type that each value selects."""
    if of.discriminator:
        yield phrases.DISCRIMINATOR.filled(field=of.discriminator.field)
        for value, name in of.discriminator.mapping:
            yield phrases.DISCRIMINATOR_VALUE.filled(value=value, type=name.rpartition(".")[2])


def example_blocks(example: Example) -> Iterator[Block]:
    """Yield the description of an example, then its value or URL as code."""
    yield from parse_description(example.description).blocks
    if example.value is not UNSET:
        value = example.value.value
        if isinstance(value, str) and value.strip():
            yield CodeBlock(text=normalize_text(value).strip("\n"))
        else:
            yield CodeBlock(text=normalize_text(json.dumps(value, indent=2, ensure_ascii=False)), language="json")
    if example.serialized:
        yield CodeBlock(text=normalize_text(example.serialized).strip("\n"))
    if example.url:
        yield CodeBlock(text=example.url)


def described_examples(of: Facts) -> tuple[Block, ...]:
    """Return the examples that need more than a line. They follow the description."""
    return tuple(block for each in of.examples if _needs_blocks(each) for block in example_blocks(each))


def plain_examples(of: Facts) -> tuple[Phrase, ...]:
    """Return the other examples as one constraint."""
    plain = (each.value for each in of.examples if not _needs_blocks(each))
    values = tuple(format_value(value) for value in plain if value is not UNSET)
    return (phrases.EXAMPLE.filled(value=values),) if values else ()


def _needs_blocks(example: Example) -> bool:
    return bool(example.description or example.serialized or example.url)
