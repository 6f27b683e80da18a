"""The shortest paths from a kind to each of its types, such as `spec.template.spec.containers[].ports`."""

from collections import deque
from collections.abc import Iterable, Iterator

from apiglot.document.nodes import FieldPaths, Link
from apiglot.document.structure.sitemap import SiteMap
from apiglot.model.api import Definition, Field, Resource
from apiglot.model.types import Array, Map, Type, iter_references

_PATHS_SHOWN = 3
_PATHS_SHOWN_IF_COMPACT = 8
"""The compact layout names a repeated type after only one of its paths, so readers need to see the others."""
_MAX_PATHS = 100
"""How many paths to one type are followed further. Types that contain each other have exponentially many."""


def find_field_paths(resources: Iterable[Resource], sitemap: SiteMap) -> dict[str, FieldPaths]:
    """Return the paths to each type that a kind owns, by the type's full name. Recursion adds no paths."""
    shown = _PATHS_SHOWN_IF_COMPACT if sitemap.is_compact else _PATHS_SHOWN
    paths = {}
    for resource in resources:
        for name, links in _paths_in_kind(resource, sitemap).items():
            paths[name] = FieldPaths(kind=resource.kind, paths=tuple(links[:shown]), more=len(links[shown:]))
    return paths


def _paths_in_kind(resource: Resource, sitemap: SiteMap) -> dict[str, list[Link]]:
    """Return the links to the fields that have each type. The search is breadth first, so short paths come first."""
    definitions = {definition.name: definition for definition in resource.definitions}
    kind = resource.definitions[0]
    links_by_type: dict[str, list[Link]] = {}
    # Each item is a type, the path that leads to it, and the types on that path, which must not recur.
    queue = deque([(kind, "", frozenset({kind.name}))])
    while queue:
        owner, prefix, ancestors = queue.popleft()
        for field, name in referenced_types(owner):
            if name not in definitions or name in ancestors:
                continue
            links = links_by_type.setdefault(name, [])
            path = prefix + field.name
            links.append(sitemap.field_link(owner.name, field.name, path))
            if len(links) <= _MAX_PATHS:
                inner_prefix = f"{path}{path_suffix(field.type)}."
                queue.append((definitions[name], inner_prefix, ancestors | {name}))
    return links_by_type


def path_suffix(type_: Type) -> str:
    """Return what follows a field's name in a path: `[]` for each list and `{}` for each map."""
    match type_:
        case Array(items):
            return f"[]{path_suffix(items)}"
        case Map(values):
            return f"{{}}{path_suffix(values)}"
        case _:
            return ""


def referenced_types(definition: Definition) -> Iterator[tuple[Field, str]]:
    """Yield each field of a definition with the full name of each type that it refers to."""
    for field in definition.documented_fields:
        for name in iter_references(field.type):
            yield field, name
