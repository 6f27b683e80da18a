"""Show the `examples` of values, requests and responses."""

from __future__ import annotations

import json
from collections.abc import Iterator

from msgspec import UNSET

from apiglot.document import phrases
from apiglot.document.fields.constraints import format_value
from apiglot.document.nodes import Phrase
from apiglot.model.api import Example, Facts
from apiglot.text.blocks import Block, CodeBlock
from apiglot.text.description import parse_description
from apiglot.text.lines import normalize_text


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
