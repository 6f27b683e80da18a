"""Name a change inside an operation's inline type after that operation.

The record has the importer's name, `replacePet.body.name`. Readers know the place as `PUT /pets body.name`.
"""

import re
from collections import Counter
from collections.abc import Iterator

from apiglot.changes.labels import parse_label
from apiglot.changes.wording import is_alternative
from apiglot.document.structure.release_labels import INLINE_TYPE, mask_variables
from apiglot.model.api import Api, ReleaseChange
from apiglot.model.types import iter_references

_NEW_IDENTITY_RULES = ("operation-added", "operation-id-changed")
_VERSION = re.compile(r"v?(?P<major>\d{1,3})(\.\d.*)?")
"""Matches `v2` and `2.1.0-beta`, but neither a year nor a commit's hash."""


class InlineTypes:
    """Knows the part of today's operations after which the importer names a type."""

    def __init__(self, api: Api) -> None:
        self._labels = dict(_iter_part_labels(api))
        self._of_other_operations = set(self._iter_changes_of_other_operations(api))
        self._before_unrecorded_version = set(_iter_changes_before_unrecorded_version(api))
        # A type that several parts share has the name of the first, but a change to it concerns them all.
        for name in _iter_shared_types(api):
            self._labels.pop(name, None)

    def _iter_changes_of_other_operations(self, api: Api) -> Iterator[ReleaseChange]:
        """Yield the changes to a type whose operation got its path or ID in that release or a later one."""
        new_requests: set[str] = set()
        for release in api.releases:  # Newest first.
            for change in release.changes:
                if change.rule in _NEW_IDENTITY_RULES:
                    new_requests.add(mask_variables(change.label))
            for change in release.changes:
                label = self._labels.get(change.page)
                if label and mask_variables(parse_label(label).request) in new_requests:
                    yield change

    def is_of_other_operation(self, change: ReleaseChange) -> bool:
        """Return whether the name of a change's type has passed on, as with an ID that moved from `/v1` to `/v2`."""
        return change in self._of_other_operations

    def relabel(self, change: ReleaseChange, label: str) -> str:
        """Return `PUT /pets body.name` for `replacePet.body.name`, or "" if the request is not known."""
        if change.page not in self._labels or self.is_of_other_operation(change):
            return ""
        if change in self._before_unrecorded_version:
            return ""
        type_name = change.page.removeprefix(INLINE_TYPE)
        if not label.startswith(type_name):
            return ""
        return self._labels[change.page] + label.removeprefix(type_name)


def _iter_changes_before_unrecorded_version(api: Api) -> Iterator[ReleaseChange]:
    """Yield the changes that a major version without a record follows. It may have moved `/v1/pets` to `/v2/pets`."""
    next_major = min((_parse_major(source.version) or 0 for source in api.sources), default=0)
    has_gap = False
    for release in api.releases:  # Newest first.
        major = _parse_major(release.name)
        if major is not None and major < next_major:
            has_gap = True
        if has_gap:
            yield from release.changes
        next_major = _parse_major(release.base) or 0


def _parse_major(version: str) -> int | None:
    match = _VERSION.fullmatch(version)
    return int(match["major"]) if match else None


def _iter_part_labels(api: Api) -> Iterator[tuple[str, str]]:
    """Yield the name that an inline type would have in each part of an operation, with the label of that part."""
    parameters = {parameter.key: parameter for parameter in api.parameters}
    for operation in api.standalone_operations:
        prefix, request = f"{INLINE_TYPE}{operation.id}", operation.request
        for key in operation.parameters:
            parameter = parameters[key]
            yield f"{prefix}.{parameter.name}", f"{request} {parameter.location} {parameter.name}"
        for response in operation.responses:
            yield f"{prefix}.response.{response.code}", f"{request} response {response.code}"
        yield f"{prefix}.body", f"{request} body"


def _iter_shared_types(api: Api) -> Iterator[str]:
    """Yield the names of the types that operations use more than once. An alternative stands for its union."""
    parameters = {parameter.key: parameter for parameter in api.parameters}
    uses: Counter[str] = Counter()
    for operation in api.standalone_operations:
        uses.update(operation.used_types())
        for key in operation.parameters:
            uses.update(iter_references(parameters[key].type))
    for name, count in uses.items():
        if count > 1:
            yield name.rpartition(".")[0] if is_alternative(name) else name
