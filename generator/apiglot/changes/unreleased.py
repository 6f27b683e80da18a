"""Find the changes to fields, versions and operations that the last release does not have."""

from __future__ import annotations

from collections.abc import Sequence

from apiglot.changes.change import Change, is_at_or_below
from apiglot.changes.diff import find_changes
from apiglot.model.api import Api

_NEW_KINDS = ("kind-added", "version-added")
_NEW_PLACES = ("field-added", "parameter-added", "response-added", "body-added")


def find_unreleased_changes(changes: Sequence[Change], release: Api, base: Api, revision: Api) -> list[Change]:
    """Return those of the changes from the base to the revision that cannot affect the users of a release.

    Such a change is to something that was added after the release, and leaves nothing there that breaks the release.
    A new field that becomes required is therefore not among them.
    """
    additions = _Additions(list(find_changes(release, base, search=False)))
    candidates = [change for change in changes if change.effect != "compatible" and additions.include(change)]
    if not candidates:
        return []

    harms = [each for each in find_changes(release, revision, search=False) if each.effect != "compatible"]
    return [change for change in candidates if not any(_may_cause(change, harm) for harm in harms)]


def _may_cause(change: Change, harm: Change) -> bool:
    """Return whether a change may be the reason for a difference that breaks the release."""
    if harm.rule == "version-mismatch-added" and _is_stored_for(change, harm):
        return True
    if harm.operations and change.operations and set(harm.operations).isdisjoint(change.operations):
        return False
    if is_at_or_below(change.path, harm.path):
        return True
    # A renamed type looks new, and the release's users meet its changes as a changed type.
    return harm.rule == "type-changed" and not (change.gvk or change.operations)


def _is_stored_for(change: Change, mismatch: Change) -> bool:
    """Return whether a change is at a field in which another version differs from the one that stores its objects."""
    version, other = change.gvk, mismatch.gvk
    if not (version and other) or version == other or (version.group, version.kind) != (other.group, other.kind):
        return False
    labels = (version.kind + path.replace("[]", "").rstrip(".") for path in mismatch.revision.split(", "))
    return any(is_at_or_below(change.label, label) for label in labels)


class _Additions:
    """What the base has and the release lacks."""

    def __init__(self, since_release: Sequence[Change]) -> None:
        self._kinds = {each.gvk for each in since_release if each.rule in _NEW_KINDS}
        self._groups = {each.path for each in since_release if each.rule == "group-added"}
        self._types = {each.type for each in since_release if each.rule == "definition-added"}
        self._operations = {each.path for each in since_release if each.rule == "operation-added"}
        self._places = [each for each in since_release if each.rule in _NEW_PLACES]
        self._values = {(each.path, each.revision) for each in since_release if each.rule == "enum-value-added"}

    def include(self, change: Change) -> bool:
        """Return whether the subject of a change is new."""
        if change.gvk in self._kinds or change.path in self._groups or change.type in self._types:
            return True
        if change.rule == "enum-value-removed" and (change.path, change.base) in self._values:
            return True
        older_operations = set(change.operations) - self._operations
        if change.operations and not older_operations:
            return True
        for place in self._places:
            if is_at_or_below(change.path, place.path) and older_operations.issubset(place.operations):
                return True
        return False
