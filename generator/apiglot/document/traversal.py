"""Find where nodes contain translatable text. It follows from their annotations, so new nodes need no code here."""

from functools import cache
from typing import Any, get_args, get_type_hints

from apiglot.document.nodes import Example, GroupRow, TypeText
from apiglot.record import Record
from apiglot.text.blocks import CodeBlock, Divider, EnumTable, Fold, ListBlock, Paragraph, Quote, Table

BLOCK_TYPES = (Paragraph, ListBlock, Table, CodeBlock, EnumTable, Quote, Fold, Divider)


def attributes_with_text(node: object) -> tuple[str, ...]:
    """Return the names of a node's attributes that can contain text, at any depth."""
    cls: type = type(node)
    return _attributes_with_text(cls)


@cache
def _attributes_with_text(cls: type) -> tuple[str, ...]:
    return tuple(name for name, annotation in get_type_hints(cls).items() if _contains_text(annotation))


def _contains_text(annotation: Any) -> bool:
    # These two nodes have no blocks, but a title or YAML comments that `localize` translates.
    if annotation in BLOCK_TYPES or annotation in (GroupRow, Example):
        return True
    if annotation is TypeText:  # It contains others of its kind, and no description.
        return False
    if isinstance(annotation, type) and issubclass(annotation, Record):
        return bool(_attributes_with_text(annotation))
    return any(map(_contains_text, get_args(annotation)))
