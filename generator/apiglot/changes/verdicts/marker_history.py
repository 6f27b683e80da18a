"""Decide whether a marker that a copy of a Kubernetes type gains, such as `required`, came with an update.

That Kubernetes has the marker proves nothing: the project may have removed it with a patch, and lost the patch.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import NamedTuple

from msgspec import UNSET

from apiglot.changes.verdicts.copies import Copy, find_copies
from apiglot.kubernetes.stages.tables import UNDATED, Marker, load_tables
from apiglot.model.api import Api, Field
from apiglot.model.types import iter_references

_PROTOCOL = "protocol"
"""Generators wrote the default of this field long before they read Kubernetes' other defaults."""


class _CopiedField(NamedTuple):
    field: Field
    owner: Copy | None
    target: Copy | None


class Embedding:
    """The copies of Kubernetes types in one model, and what they show about the libraries that generated it."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self.copies: Mapping[str, Copy] = find_copies(api)

    @cached_property
    def release(self) -> int:
        """The oldest Kubernetes release that has all the copied fields."""
        release = UNDATED
        for field, owner, _ in self._iter_fields():
            if owner and owner.is_certain and field.name in owner.original.fields:
                release = max(release, owner.original.fields[field.name].first_at_path)
        return release

    @cached_property
    def unwritten_markers(self) -> set[str]:
        """The kinds of marker that older generators ignore, and that no copy has."""
        kinds = {"default", "map-type"}
        for field, owner, target in self._iter_fields():
            if target and (field.items or field).map_type == "atomic":
                kinds.discard("map-type")
            if owner and field.default is not UNSET and field.name != _PROTOCOL:
                marker = Marker(owner.original.name, field.name, "default", str(field.default))
                if marker in load_tables().markers:
                    kinds.discard("default")
        return kinds

    def _iter_fields(self) -> Iterator[_CopiedField]:
        for definition in self._api.definitions():
            for field in definition.fields:
                target = next(iter_references(field.type), "")
                yield _CopiedField(field, self.copies.get(definition.name), self.copies.get(target))


def came_with_update(marker: Marker, base: Embedding, revision: Embedding) -> bool:
    """Return whether Kubernetes added a marker between the releases of two models, or the generator learned it."""
    since = load_tables().markers.get(marker)
    if since is None:
        return False
    if base.release < since <= revision.release:
        return True
    return marker.kind in base.unwritten_markers and marker.field != _PROTOCOL
