"""Order the types of a page the way a reader meets them.

The kind comes first, then the types of its fields (Spec, Status), then the types below each of those, breadth first.
Unreferenced types and the kind's list come last. Everything below Spec precedes everything below Status: after
Container, a reader wants its ports. The outline sorts the sections of a custom kind again, depth first.
"""

from collections.abc import Collection, Iterable, Mapping
from itertools import pairwise

from msgspec.structs import replace

from apiglot.model.api import CommonDefinition, Definition, Resource
from apiglot.model.types import Array, Ref, Scalar, iter_references


def used_types(definition: Definition) -> tuple[str, ...]:
    """Return the full names of the types that a definition references, in field order, without duplicates."""
    names = list(iter_references(definition.type))
    for field in definition.documented_fields:
        if not isinstance(field.type, Scalar):
            names += iter_references(field.type)
    return tuple(dict.fromkeys(names))


def find_item_type(definition: Definition) -> str:
    """Return the full name of the type in a definition's `items` list, or "" if it has none."""
    for field in definition.fields:
        if field.name == "items" and isinstance(field.type, Array) and isinstance(field.type.items, Ref):
            return field.type.items.name
    return ""


def is_list(definition: Definition, kind: Definition) -> bool:
    """Return whether a definition is the list of a kind. Its name is no guide, because a CRD can set `listKind`."""
    return bool(definition.kinds) and find_item_type(definition) == kind.name


def group_by_branch(definitions: Iterable[Definition]) -> Mapping[str, tuple[str, ...]]:
    """Map each type that the first definition references to the types first reached through it."""
    types = {definition.name: definition for definition in definitions}
    if not types:
        return {}
    first = next(iter(types))
    heads = [name for name in used_types(types[first]) if name in types and name != first]
    taken = {first, *heads}
    return {head: claim_reachable([head], types, taken) for head in heads}


def sort_for_reading(definitions: Iterable[Definition]) -> tuple[Definition, ...]:
    """Return the definitions of a page in page order. The first one stays first."""
    types = {definition.name: definition for definition in definitions}
    if not types:
        return ()
    first = next(iter(types.values()))
    branches = group_by_branch(types.values())
    names = [first.name, *branches]
    for below in branches.values():
        names += below
    # No field leads from the first type to these.
    unreferenced = sorted(types.keys() - set(names), key=lambda name: (types[name].short_name.encode(), name))
    lists = [name for name in unreferenced if is_list(types[name], first)]
    taken = {*names, *lists}
    for name in unreferenced:
        if name not in taken:
            taken.add(name)
            names += (name, *claim_reachable([name], types, taken))
    return tuple(types[name] for name in (*names, *lists))


def claim_reachable(starts: Collection[str], types: Mapping[str, Definition], taken: set[str]) -> tuple[str, ...]:
    """Return the `types` that `starts` lead to, breadth first. Skip those in `taken`, and add the rest to it."""
    reached = [*starts]
    for name in reached:  # It grows during the loop.
        following = [inner for inner in used_types(types[name]) if inner in types and inner not in taken]
        taken.update(following)
        reached += following
    return tuple(reached[len(starts) :])


def sort_page_fields[PageT: Resource | CommonDefinition](page: PageT) -> PageT:
    """Return a page with the fields of each type sorted by name."""
    if all(map(_has_sorted_fields, page.definitions)):
        return page
    definitions = []
    for definition in page.definitions:
        fields = sorted(definition.fields, key=lambda field: field.name)
        definitions.append(replace(definition, fields=tuple(fields)))
    # The order of the types on a page follows from the order of the fields.
    return replace(page, definitions=sort_for_reading(definitions))


def _has_sorted_fields(definition: Definition) -> bool:
    return all(first.name <= second.name for first, second in pairwise(definition.fields))
