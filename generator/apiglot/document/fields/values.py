"""Describe the documented values and the discriminator of a schema."""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.document import phrases
from apiglot.document.fields.constraints import format_value
from apiglot.document.nodes import Phrase
from apiglot.model.api import DocumentedValue, Facts
from apiglot.text.blocks import EnumTable, EnumValue, Paragraph
from apiglot.text.description import parse_description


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
