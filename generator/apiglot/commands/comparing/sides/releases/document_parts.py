"""Divide an OpenAPI document into its paths and components without parsing them.

Releases share most of these parts, so a search of many tags can parse each part once.

`{"openapi": "3.1.0", "paths": {"/a": {}, "/b": {}}}` gives the section `("paths",)` with two entries, and the root
section `()` with one. YAML is split by its indentation.
"""

import re
from collections.abc import Iterator
from typing import Any, NamedTuple

import msgspec

from apiglot.errors import SourceError
from apiglot.model.storage.limits import Limits, LimitUsage
from apiglot.sources.reading.documents import InputFile, parse_values

Pointer = tuple[str, ...]
Entry = tuple[str | None, bytes]
"""A key and its value in JSON, or None and some lines of a YAML mapping, which have the key."""

_SECTIONS = ("paths", "webhooks", "definitions", "parameters", "responses", "components")
_PARENTS = ((), ("components",))
"""The mappings that have sections."""
_JSON_OBJECT = msgspec.json.Decoder(dict[str, msgspec.Raw])
_JSON_START = re.compile(rb"\s*\{")
_YAML_HEADING = re.compile(rb" *(\w+): *\r?\n")
"""A key alone on its line, such as `paths:`."""
_YAML_INDENT = re.compile(rb"^( *)[^\s#]", re.MULTILINE)
"""The indentation of a line that is neither blank nor a comment."""


class MappingSection(NamedTuple):
    """Entries of one mapping, such as `components`, `schemas`."""

    pointer: Pointer
    entries: list[Entry]


class IndivisibleError(Exception):
    """The parts do not mean the same by themselves, so the document must be parsed as a whole."""


def split_document(content: bytes) -> list[MappingSection]:
    """Return the sections of a document. The last one has the other entries of its root.

    The division is only right if `parse_entry` accepts every entry.

    Raises:
        IndivisibleError: The document is not one JSON object or one YAML mapping in block style.
    """
    if not _JSON_START.match(content):
        if b"\n---" in content:  # It may have several documents.
            raise IndivisibleError
        return list(_split_yaml(content, ()))
    try:
        return list(_split_json(content, ()))
    except msgspec.DecodeError, UnicodeError, RecursionError:
        raise IndivisibleError from None


def parse_entry(entry: Entry) -> dict[Any, Any]:
    """Return an entry as a mapping.

    Raises:
        IndivisibleError: It depends on other entries, as an alias or a string that continues there does.
    """
    key, text = entry
    try:
        if key is not None:
            return {key: msgspec.json.decode(text)}
        document = InputFile(name="part.yaml", source="part.yaml", data=text)
        values = [value for value, _ in parse_values(document, Limits(), LimitUsage(), yaml_1_2=True)]
    except SourceError, msgspec.DecodeError, UnicodeError, RecursionError:
        raise IndivisibleError from None
    if len(values) > 1 or not all(isinstance(value, dict) for value in values):
        raise IndivisibleError
    return values[0] if values else {}


def _is_section(parent: Pointer, key: str) -> bool:
    return parent == ("components",) or key in _SECTIONS


def _split_json(text: bytes | msgspec.Raw, pointer: Pointer) -> Iterator[MappingSection]:
    members = _JSON_OBJECT.decode(text)
    if pointer in _PARENTS:
        for key in list(members):
            if _is_section(pointer, key) and _JSON_START.match(members[key]):
                yield from _split_json(members.pop(key), (*pointer, key))
    yield MappingSection(pointer, list(zip(members, map(bytes, members.values()), strict=True)))


def _split_yaml(text: bytes, pointer: Pointer) -> Iterator[MappingSection]:
    first = _YAML_INDENT.search(text)
    indent = first[1] if first else b""
    # A key starts at this indentation. So may a list item (`-`) or the value of an explicit key (`:`).
    before_key = rb"\n(?=%s[^\s#:-])" % indent
    entries: list[Entry] = []
    for lines in re.split(before_key, text):
        heading = _YAML_HEADING.match(lines) if pointer in _PARENTS else None
        key = heading[1].decode() if heading else ""
        if heading and _is_section(pointer, key):
            yield from _split_yaml(lines[heading.end() :], (*pointer, key))
        else:
            entries.append((None, lines))
    yield MappingSection(pointer, entries)
