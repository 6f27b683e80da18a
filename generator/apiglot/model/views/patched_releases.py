"""Remove from recorded releases what today's overlays keep off the pages.

A release can be older than an overlay, or come from two source documents, which have none. If a patch now limits
`Oven.mode` to "bake", the record that it also accepts "steam" must not be shown.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from msgspec.structs import replace

from apiglot.model.api import Api, Release, ReleaseChange
from apiglot.model.overlays.patches import to_data
from apiglot.model.views.hiding import filter_changes
from apiglot.model.views.idioms import resolve_idioms
from apiglot.record import Record

_SOURCES = "api.yaml"
"""Stands for the servers and security schemes of all sources, which a change to any operation can name."""
_SHARED = "several operations"
_NAME_KEYS = ("name", "code", "url", "scheme", "rule")
"""The keys that name an item of a list, such as a response, a server or a validation rule."""
_REQUEST = re.compile(r"[A-Z]+ \S+")
"""The `GET /plots` of the label `GET /plots query debug`."""
_DOCUMENTED_VALUE = re.compile(r"\S+(?=: | \()")
"""The `"steam"` of `"steam": With water.` The diff compares the meanings of values as one description."""


class PatchedParts:
    """The types, fields, operations and list items of an imported model that its published form lacks."""

    def __init__(self, imported: Api, published: Api, patches: Iterable[Mapping[str, Any]]) -> None:
        before, after = _index_parts(imported), _index_parts(published)
        # A patch still names a part that the source has dropped since.
        self._removed = (before.keys() - after.keys()).union(*map(_iter_null_entries, patches))
        self._lost_items: dict[str, set[str]] = {}
        for name, records in before.items():
            if records != after.get(name):
                self._lost_items[name] = _collect_items(records) - _collect_items(after.get(name, ()))
        # A change that several operations share names none of them, so it stays if any of them has the item.
        lost = {item for operation in imported.operations() for item in self._lost_items.get(operation.request, ())}
        for operation in published.operations():
            if lost:
                lost -= _collect_items(after[operation.request])
        self._lost_items[_SHARED] = lost

    def withhold(self, releases: Iterable[Release]) -> tuple[Release, ...]:
        """Return the releases without the changes that concern or name one of these parts."""
        kept = []
        for release in releases:
            changes = filter_changes(release.changes, self._removed.__contains__)
            kept.append(replace(release, changes=tuple(change for change in changes if not self._reveals(change))))
        return tuple(kept)

    def _reveals(self, change: ReleaseChange) -> bool:
        request = _REQUEST.match(change.label)
        owners: tuple[str, ...]
        if change.type:
            owners, part = (change.kind, f"{change.type}.{change.field}".rstrip(".")), ""
        elif request and request[0] in self._removed:
            return True
        elif request:
            owners, part = (_SOURCES, request[0]), change.label[request.end() :]
        else:
            owners, part = (_SOURCES, change.kind, _SHARED), change.label
        values = f"{change.base} {change.revision}"
        if change.rule == "description-changed":  # A parameter can be named like an ordinary word of some prose.
            values = " ".join(_DOCUMENTED_VALUE.findall(values))
        text = f"{part} {values}"
        items = (item for owner in owners for item in self._lost_items.get(owner, ()))
        # The diff spells the name of a header in lowercase.
        return any(re.search(rf"(?<![\w-]){re.escape(item)}(?![\w-])", text, re.IGNORECASE) for item in items)


def _index_parts(api: Api) -> dict[str, tuple[Record, ...]]:
    """Return the records of each kind, type, field and operation, by the name that a recorded change has for it."""
    api = resolve_idioms(api, moves_enums=False)  # As for the diff, a `oneOf` of constants is an `enum`.
    parameters = {parameter.key: parameter for parameter in api.parameters}
    parts: dict[str, tuple[Record, ...]] = {_SOURCES: api.sources}
    for resource in api.resources:
        parts[str(resource.gvk)] = (replace(resource, definitions=(), operations=()),)
    for definition in api.definitions():
        parts |= {f"{definition.name}.{field.name}": (field,) for field in definition.fields}
    for definition in api.definitions():  # An inline type has the name of its field.
        parts[definition.name] = (*parts.get(definition.name, ()), replace(definition, fields=()))
    for operation in api.operations():
        parts[operation.request] = (operation, *map(parameters.__getitem__, operation.parameters))
    return parts


def _collect_items(records: Iterable[Record]) -> set[str]:
    return set(_iter_items([to_data(record) for record in records])) - {""}


def _iter_items(value: Any) -> Iterator[str]:
    """Yield the items of every list in some data, such as the values of an `enum` and the names of headers."""
    if isinstance(value, dict):
        yield from (str(value[key]) for key in _NAME_KEYS if key in value)
        for member in value.values():
            if isinstance(member, dict | list | tuple):
                yield from _iter_items(member)
    elif isinstance(value, list | tuple):
        for item in value:
            yield from _iter_items(item)
    else:
        yield str(value)


def _iter_null_entries(patch: Mapping[str, Any]) -> Iterator[str]:
    """Yield the full name of each type, field and operation that a patch removes."""
    for section in ("definitions", "operations"):
        for name, changes in (patch.get(section) or {}).items():
            if changes is None:
                yield name
            else:
                yield from (f"{name}.{key}" for key, field in (changes.get("fields") or {}).items() if field is None)
