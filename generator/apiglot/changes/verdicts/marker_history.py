"""Decide whether a marker that a copy of a Kubernetes type gains, such as `required`, came with an update.

That Kubernetes has the marker proves nothing: the project may have removed it with a patch, and lost the patch.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property

from apiglot.changes.verdicts.copies import Copy, find_copies
from apiglot.kubernetes.stages.tables import UNDATED, Marker, load_tables
from apiglot.model.api import Api


class Embedding:
    """The copies of Kubernetes types in one model, and what they show about the libraries that generated it."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self.copies: Mapping[str, Copy] = find_copies(api)

    @cached_property
    def release(self) -> int:
        """The oldest Kubernetes release that has all the copied fields."""
        release = UNDATED
        for definition in self._api.definitions():
            copy = self.copies.get(definition.name)
            if copy is None or not copy.is_certain:
                continue
            for field in definition.fields:
                if lifetime := copy.original.fields.get(field.name):
                    release = max(release, lifetime.first_at_path)
        return release


def came_with_update(marker: Marker, base: Embedding, revision: Embedding) -> bool:
    """Return whether Kubernetes added a marker between the releases of two models.

    A base without any marker of the kind is no evidence: an older generator looks like a patch that strips them all.
    """
    since = load_tables().markers.get(marker)
    return since is not None and base.release < since <= revision.release
