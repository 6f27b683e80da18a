"""Find where an API document has a name. A new field is often called `timeout`, as fields of other types long were."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Any, NamedTuple

Place = tuple[str, ...]
"""The keys that lead to a name. Versions and parameters are identified by their content, and not by their index."""

_IDENTIFYING_KEYS = ("group", "names", "kind", "version", "name", "served", "in", "servers", "host", "basePath")
_LOCAL_REFERENCE = "#/"


class _Occurrence(NamedTuple):
    place: Place
    component: tuple[str, ...]
    """The part of the document that has it, such as `components`, `schemas`, `Pet`."""


class _UnclearReferenceError(Exception):
    """The document has a `$ref` that only an import can follow."""


def find_places(documents: Sequence[Any], names: Collection[str]) -> frozenset[Place] | None:
    """Return the places of some lower-case names, and of the references that lead to them, or None if that is unclear.

    A document has no field, value or operation of such a name that another one with all of its places lacks.
    A name that starts with a slash is a segment of a path.
    """
    places: set[Place] = set()
    for document in documents:
        search = _Search(names)
        try:
            search.visit(document, (), ())
        except (_UnclearReferenceError, RecursionError):
            return None
        places.update(search.iter_places())
    return frozenset(places)


class _Search:
    def __init__(self, names: Collection[str]) -> None:
        self._names = names
        self._segments = [name for name in names if name.startswith("/")]
        self._occurrences: list[_Occurrence] = []
        self._references: dict[tuple[str, ...], list[_Occurrence]] = {}
        """By the component that they refer to."""

    def visit(self, value: Any, place: Place, pointer: tuple[str, ...]) -> None:
        """Record the names and the references in a value."""
        if isinstance(value, dict):
            self._visit_mapping(value, place, pointer)
        elif isinstance(value, list):
            for item in value:
                self.visit(item, place, pointer)
        elif isinstance(value, str) and value.startswith(_LOCAL_REFERENCE):
            target = _name_component(value.split("/")[1:])
            self._references.setdefault(target, []).append(_Occurrence((*place, value), _name_component(pointer)))
        elif isinstance(value, str) and pointer[-1:] == ("$ref",):
            raise _UnclearReferenceError
        elif (text := str(value).lower()) in self._names:
            self._record((*place, text), pointer)

    def iter_places(self) -> Iterator[Place]:
        """Yield the places of the names, and those of the references that lead to them."""
        pending = list(self._occurrences)
        while pending:
            place, component = pending.pop()
            yield place
            pending += self._references.pop(component, ())

    def _visit_mapping(self, mapping: dict[Any, Any], place: Place, pointer: tuple[str, ...]) -> None:
        if pointer[-1:] != ("properties",):
            place = (*place, *(f"{key}={mapping[key]}" for key in _IDENTIFYING_KEYS if key in mapping))
        for raw_key, value in mapping.items():
            key = str(raw_key)
            if key.lower() in self._names:
                self._record((*place, key), (*pointer, key))
            if self._segments and pointer in (("paths",), ("webhooks",)):
                self._record_operations(key, value, place)
            self.visit(value, (*place, key), (*pointer, key))

    def _record_operations(self, path: str, item: Any, place: Place) -> None:
        if not (isinstance(item, dict) and any(segment in path.lower() for segment in self._segments)):
            return
        if "$ref" in item or "additionalOperations" in item:
            raise _UnclearReferenceError
        for method, operation in item.items():
            servers = [part.get("servers") for part in (item, operation) if isinstance(part, dict)]
            self._record((*place, path, str(method), str(servers)), ())

    def _record(self, place: Place, pointer: tuple[str, ...]) -> None:
        self._occurrences.append(_Occurrence(place, _name_component(pointer)))


def _name_component(pointer: Sequence[str]) -> tuple[str, ...]:
    """Return the start of a pointer. Where a reference would have to escape a name, only the section is given."""
    length = 3 if pointer[:1] and pointer[0] == "components" else 2
    start = tuple(pointer[:length])
    is_plain = all(part.isascii() and not set(part) & set("/~% {") for part in start)
    return start if is_plain else start[:1]
