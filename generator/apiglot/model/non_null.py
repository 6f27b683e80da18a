"""Remember `nullable: false` on a field of a hand-written subtype.

Elsewhere, that is the same as leaving the key out. In a subtype, a field without the key inherits `nullable: true`.
"""

from collections.abc import Collection
from typing import Any

from msgspec.structs import asdict, replace

from apiglot.model.api import CommonDefinition, Definition, Field, Resource
from apiglot.model.types import Ref


class NonNullField(Field, frozen=True, kw_only=True):
    """A field that refuses null, even if the one that it refines accepts it."""


def read_non_null[ContentT](content: ContentT, data: Any) -> ContentT:
    """Return a file's record, with a `NonNullField` for each subtype's field that has `nullable: false`."""
    places = set()
    # Implied types and fields follow the written ones.
    for owner, written in zip(getattr(content, "definitions", ()), data.get("definitions", ()), strict=False):
        for field, keys in zip(owner.fields, written.get("fields", ()), strict=False):
            if isinstance(owner.type, Ref) and keys.get("nullable") is False:
                places.add((owner.name, field.name))
    return _mark(content, places)


def restore_non_null[ContentT](content: ContentT, original: ContentT) -> ContentT:
    """Return the record of a file with the marks that it had before it was converted to plain data and back."""
    places: set[tuple[str, str]] = set()
    for owner in getattr(original, "definitions", ()):
        places.update((owner.name, field.name) for field in owner.fields if isinstance(field, NonNullField))
    return _mark(content, places)


def _mark[ContentT](content: ContentT, places: Collection[tuple[str, str]]) -> ContentT:
    if not places or not isinstance(content, Resource | CommonDefinition):
        return content

    def mark_field(owner: Definition, field: Field) -> Field:
        return NonNullField(**asdict(field)) if (owner.name, field.name) in places and not field.nullable else field

    def mark_type(owner: Definition) -> Definition:
        return replace(owner, fields=tuple(mark_field(owner, field) for field in owner.fields))

    return replace(content, definitions=tuple(map(mark_type, content.definitions)))
