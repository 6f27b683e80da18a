"""An `enum` that gives each value together with its meaning, so that the value is written once.

    enum: [{value: Delete, description: The disk is deleted.}, Retain]

stands for `enum: [Delete, Retain]` and one entry of `values`.
"""

import re
from collections.abc import Iterator

from apiglot.model.api import DocumentedValue
from apiglot.model.storage.entries import WrittenEntry
from apiglot.model.types import Json

_SCALAR_TYPE = re.compile(r"(?:\[\]|map\[string\])*(?:string|integer|number|boolean|int-or-string)(?:\(.*\))?")
"""Matches `integer(int32)` and `[]string`. In any other type, a mapping can be a value itself."""


def expand_enums(file: WrittenEntry) -> None:
    """Rewrite the short enums in the data of a file in the long form.

    Raises:
        ModelError: An entry of such an enum has a mistake.
    """
    for schema in find_short_enums(file):
        if schema.get("values").value:
            raise schema.get("values").error("`enum` has meanings too; move these there")
        enum: list[Json] = []
        meanings = []
        for entry in schema.get("enum").as_items():
            value = Json(entry.value)
            if isinstance(entry.value, dict):
                value = entry.convert(DocumentedValue).value
                meanings.append(entry.value)
            if value in enum:
                raise entry.error(f"{value} appears twice; remove one")
            enum.append(value)
        schema.value.update(enum=[value.value for value in enum], values=meanings)


def find_short_enums(file: WrittenEntry) -> Iterator[WrittenEntry]:
    """Yield the types, fields and `items` of a file whose enum has the short form."""
    for part in _iter_written_parts(file):
        if not _SCALAR_TYPE.fullmatch(str(part.get("type").value)):
            continue
        schema = part
        while isinstance(schema.value, dict):
            members = _list_entries(schema, "enum")
            has_documented_member = any(member.get("value").value is not None for member in members)
            if has_documented_member:
                yield schema
            schema = schema.get("items")


def _iter_written_parts(file: WrittenEntry) -> Iterator[WrittenEntry]:
    # An imported file has the enums of its source, even if they are wrong.
    if file.get("source").value:
        return
    for definition in _list_entries(file, "definitions"):
        yield definition
        yield from _list_entries(definition, "fields")


def _list_entries(parent: WrittenEntry, key: str) -> list[WrittenEntry]:
    """Return the items under a key. If they are no list, converting the file reports that."""
    entry = parent.get(key)
    return entry.as_items() if isinstance(entry.value, list) else []
