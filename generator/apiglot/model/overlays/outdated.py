"""Suspend the keys of a patch whose fact the source has changed.

A patch sets `max_length: 254` over the source's 300. The import that finds 10 there adds a line to `based_on`:

    /patch/definitions/org.example.v1.Lamp/fields/label/max_length: 300

Pages say 10 until the author deletes that line. A key stays in force if the source's value could be private.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from copy import deepcopy
from functools import reduce
from operator import getitem
from typing import Any, NamedTuple

from apiglot.model.overlays.patches import CHILDREN, entry_name
from apiglot.model.storage.yaml_reader import join_pointer
from apiglot.model.types import Json, iter_references, parse_type

_SINGLE_FACTS = frozenset({
    "type", "default", "pattern", "rule", "sunset", "style", "list_type", "map_type", "scope", "version", "stage",
    "feature_gate",
})  # fmt: skip
"""Keys whose value a patch corrects as a whole. So is any key with a number or a boolean."""
_COMPOSITE_FACTS = frozenset({
    "items", "validations", "required_sets", "other_rules", "list_map_keys", "badges", "short_names", "categories",
    "parameters", "body", "responses", "consumes", "produces", "security",
})  # fmt: skip
"""Keys from whose value a patch can leave out a part. All other keys hold texts, examples, names or addresses."""


class PatchedKey(NamedTuple):
    """A key that a patch sets or removes, other than a list of named entries."""

    location: tuple[str, ...]
    """Its entry, such as `("operations", "GET /lamps")`; empty for a key of the page."""
    key: str
    value: Any
    entry: Mapping[str, Any] | None
    """That entry in the model file, if the file has it."""

    @property
    def pointer(self) -> str:
        """Its name under `based_on`."""
        return join_pointer(("patch", *self.location, self.key))

    @property
    def stated(self) -> Any:
        """The value in the model file."""
        return (self.entry or {}).get(self.key)

    @property
    def is_plain_correction(self) -> bool:
        """Whether it replaces one fact, as `maximum: 60` does. Removing a default could withhold a private URL."""
        if self.value is None:
            return isinstance(self.stated, int | float | None)
        return self.key in _SINGLE_FACTS or isinstance(self.value, int | float)

    def is_outdated(self, based_on: Mapping[str, Json]) -> bool:
        """Return whether it was written for another value than the model file has."""
        return self.pointer in based_on and based_on[self.pointer] != Json(self.stated)

    def follows_source(self, previous: Any) -> bool:
        """Return whether pages take the source's new value, given the value that the patch was written for."""
        if self.entry is None or (self.key == "enum" and self.value is not None):
            return True
        if self.key == "type" and self.value is not None:
            replaced_types = _list_types(previous) - _list_types(self.value)
            # The source may have renamed the type that the patch keeps off the pages.
            return not replaced_types or _list_types(self.stated) <= _list_types(self.value)
        if self.key in _COMPOSITE_FACTS and self.value is not None:
            return not (_marks_internal(self.value) or _leaves_out(previous, self.value))
        return self.is_plain_correction


def iter_patched_keys(
    patch: Mapping[str, Any], entry: Mapping[str, Any] | None, location: tuple[str, ...] = ()
) -> Iterator[PatchedKey]:
    """Yield the keys of a patch that can become outdated. `entry` is the data of the model file.

    The removal of an entry and the mark `internal: true` always apply, so they are not among them.
    """
    section = location[-2] if location else ""
    if "values" in patch and "enum" not in patch:  # Pages list a described value as valid.
        yield PatchedKey(location, "enum", (), entry)
    for key, value in patch.items():
        if key not in CHILDREN.get(section, ()):
            if not (key == "internal" and value):
                yield PatchedKey(location, key, value, entry)
        elif isinstance(value, dict):
            children = {entry_name(key, child): child for child in (entry or {}).get(key, ())}
            for name, changes in value.items():
                if isinstance(changes, dict):
                    yield from iter_patched_keys(changes, children.get(name), (*location, key, name))


def omit_outdated_keys(patch: dict[str, Any], data: Mapping[str, Any], based_on: Mapping[str, Json]) -> dict[str, Any]:
    """Return a patch without the keys in which pages follow the source. `data` is that of the model file."""
    result = deepcopy(patch)
    # Fields come first, because their type can be removed too.
    for patched in sorted(iter_patched_keys(patch, data), key=lambda patched: -len(patched.location)):
        if not patched.is_outdated(based_on):
            continue
        previous = based_on[patched.pointer].value
        if not patched.follows_source(previous):
            continue
        if patched.entry is None:  # The patch would bring back an entry that the source has removed.
            reduce(getitem, patched.location[:-1], result)[patched.location[-1]] = None
            continue
        changes = reduce(getitem, patched.location, result)
        if patched.key == "enum":
            _update_enum(changes, previous if isinstance(previous, list) else (), patched.stated or ())
        else:
            changes.pop(patched.key, None)
            changes.pop(f"exclusive_{patched.key}", None)  # It was written for the patch's limit.
    return result


def _update_enum(changes: dict[str, Any], previous: Any, stated: Any) -> None:
    """Take the source's values, except those that the patch removed. Drop the meanings of values that are gone."""
    if "enum" in changes:
        changes["enum"] = [value for value in stated if value in changes["enum"] or value not in previous]
    if changes.get("values") and stated:
        changes["values"] = [meaning for meaning in changes["values"] if meaning["value"] in stated]


def _list_types(expression: Any) -> set[str]:
    with suppress(ValueError):  # The author can edit `based_on`.
        return set(iter_references(parse_type(str(expression or "any"))))
    return set()


def _marks_internal(value: Any) -> bool:
    if isinstance(value, dict):
        return bool(value.get("internal")) or any(map(_marks_internal, value.values()))
    return isinstance(value, list) and any(map(_marks_internal, value))


def _leaves_out(stated: Any, patched: Any, key: str = "") -> bool:
    """Return whether a patched value lacks an item or a text of the source's, such as one of its responses."""
    if key in _SINGLE_FACTS and patched is not None:
        return False
    if isinstance(stated, dict) and isinstance(patched, dict):
        return any(_leaves_out(value, patched.get(name), name) for name, value in stated.items())
    if isinstance(stated, list) and isinstance(patched, list):
        return any(all(_leaves_out(item, other) for other in patched) for item in stated)
    return stated != patched and not isinstance(stated, int | float | None)
