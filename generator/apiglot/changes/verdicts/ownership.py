"""Tell Kubernetes' own changes to the types that a CRD embeds from the changes of the CRD's author.

A generator copies types such as PodSpec into a CRD, so a dependency bump changes them. An author can patch the copy
too. A change therefore counts as Kubernetes' only if it is to a field of Kubernetes, and of a sort that a bump causes.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cache
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change, fingerprint_changes
from apiglot.kubernetes.metadata import is_custom_resource
from apiglot.kubernetes.stages.embedded import find_embedded_types
from apiglot.kubernetes.stages.tables import KnownType, digest_opening, load_tables
from apiglot.model.api import Api, Definition, Field
from apiglot.model.types import iter_references

_FROM_GO_MARKERS = frozenset(
    {
        "default-added",
        "default-removed",
        "field-became-required",
        "list-type-changed",
        "list-type-stated",
        "list-type-withdrawn",
        "map-keys-changed",
        "map-type-changed",
    }
)
"""What a generator takes from Kubernetes' Go types. New limits, enums, patterns and CEL rules come from patches."""
_MIN_TRIMMED_FIELDS = 6


class _Copy(NamedTuple):
    """A type of a CRD that is a copy of one of Kubernetes."""

    original: KnownType
    outermost: str
    """The full name of the type that the author embedded: PodSpec for its Container."""
    is_nested: bool
    is_trimmed: bool = False
    """It has only some of the fields, so the author maintains it."""


def mark_embedded_changes(changes: Sequence[Change], base: Api, revision: Api) -> list[Change]:
    """Return the changes. Those that Kubernetes made name the embedded type, and share a fingerprint for each type."""
    if not any(change.gvk and change.type for change in changes):
        return list(changes)
    old, new = _find_copies(base), _find_copies(revision)
    groups: defaultdict[str, list[Change]] = defaultdict(list)
    owners = []
    for change in changes:
        owner = _find_owner(change, old.get(change.type), new.get(change.type))
        groups[owner].append(change)
        owners.append(owner)

    fingerprints = {owner: fingerprint_changes(members) for owner, members in groups.items() if owner}
    marked = []
    for change, owner in zip(changes, owners, strict=True):
        marked.append(replace(change, embedded=owner, group=fingerprints[owner]) if owner else change)
    return marked


def _find_owner(change: Change, old: _Copy | None, new: _Copy | None) -> str:
    """Return the embedded type that a change belongs to, or "" if the CRD's author answers for it."""
    if change.cause or old is None or new is None:
        return ""
    if not change.field:
        # What is stated beside the outermost type, such as a default, is stated by the author.
        is_kubernetes = new.is_nested or change.rule == "map-type-changed"
    elif change.rule == "field-removed":
        is_dropped = change.field not in new.original.list_fields(load_tables().releases[-1])
        return new.outermost if change.field in old.original.fields and is_dropped and not new.is_trimmed else ""
    else:
        is_kubernetes = change.field in new.original.fields

    if new.is_trimmed:
        is_from_bump = change.rule == "default-added"
    else:
        is_from_bump = change.effect == "compatible" or change.rule in _FROM_GO_MARKERS
    return new.outermost if is_kubernetes and is_from_bump else ""


def _find_copies(api: Api) -> dict[str, _Copy]:
    """Return the copies among the types of custom resources, by their name in the CRD."""
    definitions: dict[str, Definition] = {}
    for resource in filter(is_custom_resource, api.resources):
        definitions |= {definition.name: definition for definition in resource.definitions}
    originals = find_embedded_types(definitions)

    copies: dict[str, _Copy] = {}
    for name, definition in definitions.items():
        if name in originals and name not in copies:
            copies[name] = _Copy(load_tables().types[originals[name]], originals[name], is_nested=False)
        parent = copies.get(name)
        for field, child in _iter_children(definition, definitions):
            if child.name in copies:
                continue
            if parent and (target := parent.original.targets.get(field.name)) in load_tables().types:
                # The way to a type tells what it is, even if it is too small or too old to be recognized by itself.
                original = load_tables().types[originals.get(child.name, target)]
                copies[child.name] = parent._replace(original=original, is_nested=True)
            elif child.name in originals or definition.kinds:
                continue  # A kind's `spec` is its own, whichever fields it has.
            elif trimmed := _find_trimmed_original(field, child, definitions):
                copies[child.name] = _Copy(trimmed, trimmed.name, is_nested=False, is_trimmed=True)
    return copies


def _iter_children(definition: Definition, definitions: dict[str, Definition]) -> Iterator[tuple[Field, Definition]]:
    for field in definition.fields:
        if child := definitions.get(next(iter_references(field.type), "")):
            yield field, child


def _find_trimmed_original(field: Field, copy: Definition, definitions: dict[str, Definition]) -> KnownType | None:
    """Return the type that Kubernetes has at a field of this name, if the copy has nothing that it lacks."""
    if len(copy.fields) == 1 or not any(_iter_children(copy, definitions)):
        return None
    matches = []
    for original in _index_targets().get(field.name, {}).values():
        verdicts = list(_check_fields(copy, original, definitions))
        if all(verdicts) and len(verdicts) >= _MIN_TRIMMED_FIELDS:
            matches.append(original)
    return matches[0] if len(matches) == 1 else None


def _check_fields(copy: Definition, original: KnownType, definitions: dict[str, Definition]) -> Iterator[bool]:
    """Yield for each field in and below a type whether it is Kubernetes', with its description or with none."""
    for field in copy.fields:
        openings = original.openings.get(field.name)
        yield openings is not None and (not field.description or digest_opening(field.description) in openings)
    for field, child in _iter_children(copy, definitions):
        if target := load_tables().types.get(original.targets.get(field.name, "")):
            yield from _check_fields(child, target, definitions)
        else:
            yield False


@cache
def _index_targets() -> dict[str, dict[str, KnownType]]:
    """Return the types that fields of the core group refer to, by the name of the field and of the type."""
    types = load_tables().types
    index: dict[str, dict[str, KnownType]] = {}
    for known in types.values():
        for name, target in known.targets.items():
            if known.name.startswith("io.k8s.api.core.v1.") and target in types:
                index.setdefault(name, {})[target] = types[target]
    return index
