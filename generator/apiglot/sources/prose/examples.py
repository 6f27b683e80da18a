"""The strings in the examples of an OpenAPI document. They are data, but some teams translate them."""

from collections.abc import Iterator
from typing import Any

from apiglot.sources.prose.files import Pointer
from apiglot.sources.prose.places import REF, ProsePlace, SourceNode

_KEYS = {
    "schema": ("example", "examples"),
    "parameter": ("example", "x-example"),
    "media type": ("example",),
    "example": ("value", "dataValue"),
    "response": ("examples",),
}
"""The keys that hold example values, by the kind of their object."""


def list_example_strings(node: SourceNode) -> list[ProsePlace]:
    """Return a place for each string in a node's own examples, except the values of its enum."""
    if not isinstance(node.value, dict):
        return []
    enum = node.value.get("enum")
    constants = enum if isinstance(enum, list) else []
    places = []
    for key in _KEYS.get(node.kind, ()):
        for steps, text in _iter_strings(node.value.get(key), (key,)):
            if text.strip() and text not in constants:
                places.append(ProsePlace(node, ".".join(map(str, steps)), text, node.file, (*node.pointer, *steps)))
    return places


def _iter_strings(value: Any, steps: Pointer) -> Iterator[tuple[Pointer, str]]:
    if isinstance(value, str):
        yield steps, value
    elif isinstance(value, dict | list):
        members = value.items() if isinstance(value, dict) else enumerate(value)
        for key, item in members:
            if key != REF:
                yield from _iter_strings(item, (*steps, key))


def has_words(text: str) -> bool:
    """Return whether a string can be in a language: `Berlin` and `Order 7` can, an id or a timestamp cannot."""
    has_letters = any(map(str.isalpha, text))
    return has_letters and (text.isalpha() or not text.isascii() or len(text.split()) > 1)
