"""Find CRD versions that differ from the storage version although no webhook converts between them.

Without a webhook the server only rewrites `apiVersion`, then drops the fields that the target version lacks.

For example, if v2 has `spec.color` and the storage version v1 does not, a color that is sent to v2 is lost.
"""

from collections.abc import Iterator
from typing import NamedTuple

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.changes.models import Index, ModelPair, locate_resource
from apiglot.changes.schemas.constraints import KEYWORD_COMPARISONS
from apiglot.changes.schemas.nodes import Route, SchemaNode
from apiglot.changes.tables import compare_records
from apiglot.changes.verdicts.effects import SurroundingSchemas
from apiglot.model.types import Array, GroupVersionKind, Map

_MAX_DEPTH = 64
_ROWS_WITHOUT_ITEMS = ((("items",), None), *KEYWORD_COMPARISONS)
"""The comparison table for constraints. It skips `items`, which `_walk` visits itself."""


class Mismatch(NamedTuple):
    """A value whose schema differs between a served version and the storage version."""

    route: Route
    is_dropped: bool = False
    """Whether storing the object drops the value."""


def compare_conversions(models: ModelPair) -> Iterator[Change]:
    """Yield the mismatches that appeared or disappeared. Those that both models have are not changes."""
    base, revision = models.base.resources, models.revision.resources
    versions = sorted(base.keys() | revision.keys())
    changed_kinds = {(gvk.group, gvk.kind) for gvk in versions if base.get(gvk) != revision.get(gvk)}
    for gvk in versions:
        if (gvk.group, gvk.kind) not in changed_kinds:
            continue
        old = find_mismatches(models.base, gvk)
        new = find_mismatches(models.revision, gvk)
        location = locate_resource(revision.get(gvk) or base[gvk])
        if old - new and gvk in revision:  # Another rule reports a version that is gone.
            yield location.compare_optional("version-mismatch", _format_mismatches(old - new), None)
        if new - old:
            variant = "data-loss" if list_lost_fields(models, gvk) else ""
            yield location.compare_optional("version-mismatch", None, _format_mismatches(new - old), variant=variant)


def list_lost_fields(models: ModelPair, gvk: GroupVersionKind) -> list[Route]:
    """Return the fields of a version that were stored before and are dropped now."""
    if gvk not in models.base.resources:
        return []
    root = models.base.get_root(gvk)
    added = find_mismatches(models.revision, gvk) - find_mismatches(models.base, gvk)
    lost = [mismatch.route for mismatch in added if mismatch.is_dropped and root.follow(mismatch.route)]
    return sorted(lost, key=str)


def find_mismatches(index: Index, gvk: GroupVersionKind) -> set[Mismatch]:
    """Return the differences between a served version and the storage version."""
    resource = index.resources.get(gvk)
    stored = index.storage_versions.get((gvk.group, gvk.kind))
    if resource is None or resource.conversion or stored is None or stored == gvk:
        return set()
    return set(_walk(index.get_root(gvk), index.get_root(stored), ()))


def _walk(served: SchemaNode, stored: SchemaNode, route: Route) -> Iterator[Mismatch]:
    """Compare two schemas recursively, and yield each value that the two versions treat differently."""
    is_same_definition = bool(served.names) and served.names == stored.names
    if is_same_definition or len(route) > _MAX_DEPTH:
        return
    if type(served.type) is not type(stored.type) or served.scalar != stored.scalar:
        yield Mismatch(route)
        return
    # Writing converts to the storage version and reading converts back, so both directions must be compatible.
    if not (_has_compatible_constraints(served, stored) and _has_compatible_constraints(stored, served)):
        yield Mismatch(route)
    if isinstance(served.type, Array | Map):
        yield from _walk(served.item, stored.item, (*route, None))
    yield from _walk_fields(served, stored, route)


def _walk_fields(served: SchemaNode, stored: SchemaNode, route: Route) -> Iterator[Mismatch]:
    # A version without a field still keeps its value if it preserves unknown fields.
    if stored.prunes:
        for name in served.fields.keys() - stored.fields.keys():
            yield Mismatch((*route, name), is_dropped=True)
    if served.prunes:
        for name in stored.fields.keys() - served.fields.keys():
            yield Mismatch((*route, name))
    for name in served.fields.keys() & stored.fields.keys():
        if served.is_always_set(name) != stored.is_always_set(name):
            yield Mismatch((*route, name))
        yield from _walk(served.get_child(name), stored.get_child(name), (*route, name))


def _has_compatible_constraints(source: SchemaNode, target: SchemaNode) -> bool:
    location = Location(context=SurroundingSchemas(source, target, is_crd=True))
    changes = compare_records(source.keywords, target.keywords, location, _ROWS_WITHOUT_ITEMS)
    return all(change.effect == "compatible" for change in changes)


def _format_mismatches(mismatches: set[Mismatch]) -> str:
    paths = [_format_route(route) for route, _ in mismatches]
    return ", ".join(sorted(paths))


def _format_route(route: Route) -> str:
    """Return a route as a path, such as `.spec.ports[].name`. The root is `.`."""
    steps = ["[]" if step is None else f".{step}" for step in route]
    return "".join(steps) or "."
