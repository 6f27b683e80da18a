"""Find the shapes that a kind repeats, so that its page describes each of them once.

A CRD has no named types, so a type that its author uses in ten fields is in the schema ten times.

A shape is a definition without its name. If `Lamp.spec.client` and `Lamp.spec.server` have the same shape, both fields
refer to the first, and the anchor of the second leads there too.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping

from msgspec.structs import replace

from apiglot.model.api import Definition, Resource
from apiglot.model.order import claim_reachable, sort_for_reading, used_types
from apiglot.model.types import iter_references
from apiglot.model.views.retargeting import retarget_definition
from apiglot.record import Record

_MIN_SHARED_FIELDS = 4
"""Fewer fields are quicker to read again than to look up."""
_MAX_NAMES_IN_TITLE = 3


class Subset(Record, frozen=True, kw_only=True):
    """A type whose fields are all described in a neighbouring type, as Crossplane's `initProvider` in `forProvider`."""

    of: str
    """The full name of that type."""
    without: tuple[str, ...] = ()
    """The fields of that type which this one lacks."""


class MergedKind(Record, frozen=True, kw_only=True):
    """A kind without its repeated types."""

    resource: Resource
    replaced: dict[str, str]
    """The type that stands for each removed one, by full name."""
    subsets: dict[str, Subset]
    """The types that keep their section but not their fields, by full name."""


def merge_repeats(resource: Resource, is_pinned: Callable[[Definition], bool]) -> MergedKind:
    """Merge the inline types of a kind that have the same fields, descriptions and constraints.

    Args:
        resource: The kind. Other kinds are left alone, so that each page is complete.
        is_pinned: Returns whether a type must keep its own section.
    """
    types = {definition.name: definition for definition in resource.definitions}
    kind = resource.definitions[0]
    # Readers look for `spec` and `status` by name.
    top_level = {kind.name, *used_types(kind)}
    mergeable = set()
    for name, definition in types.items():
        is_inline = bool(definition.heading)
        if is_inline and name not in top_level and not is_pinned(definition):
            mergeable.add(name)
    constrained = _find_constrained_types(types[name] for name in top_level if name in types)
    replaced = _find_repeats(types, mergeable - constrained)

    merged_headings: defaultdict[str, list[str]] = defaultdict(list)
    for name, target in replaced.items():
        merged_headings[target] += (types[name].heading, *types[name].former_headings)
    kept = {}
    for name, definition in types.items():
        if name not in replaced:
            headings = (*definition.former_headings, *merged_headings[name])
            kept[name] = replace(retarget_definition(definition, replaced), former_headings=headings)

    subsets = dict(_find_subsets(kept, mergeable))
    for name in subsets:
        kept[name] = replace(kept[name], fields=())
    definitions = sort_for_reading(kept.values()) if replaced else tuple(kept.values())
    return MergedKind(resource=replace(resource, definitions=definitions), replaced=replaced, subsets=subsets)


def title_shared_shape(definition: Definition) -> str:
    """Return a title for an inline type that several fields share, or "" if it has only one path, or has a label.

    The title is the common end of the fields' paths, or else a list of their names. If the names are many, it lists the
    type's own fields: `{name, namespace, policy}`.
    """
    has_several_paths = bool(definition.heading and definition.former_headings)
    if definition.label or not has_several_paths:
        return ""
    paths = [heading.split(".") for heading in (definition.heading, *definition.former_headings)]
    ending = _find_common_ending(paths)
    if ending:
        return ".".join(ending[-2:])

    names = list(dict.fromkeys(path[-1] for path in paths))
    if len(names) <= _MAX_NAMES_IN_TITLE or not definition.fields:
        return _list_names(names)
    field_names = [field.name for field in definition.fields]
    return "{" + _list_names(field_names) + "}"


def _find_common_ending(paths: list[list[str]]) -> list[str]:
    """Return the segments that all paths end with: `tls.ca` for `client.tls.ca` and `server.tls.ca`."""
    ending: list[str] = []
    for segments in zip(*map(reversed, paths), strict=False):
        if len(set(segments)) > 1:
            break
        ending.insert(0, segments[0])
    return ending


def _list_names(names: list[str]) -> str:
    return ", ".join(names[:_MAX_NAMES_IN_TITLE]) + (", …" if len(names) > _MAX_NAMES_IN_TITLE else "")


def _find_constrained_types(parents: Iterable[Definition]) -> set[str]:
    """Return the types whose fields a rule of their parent is about. Such a rule does not hold for a lookalike."""
    constrained: set[str] = set()
    for parent in parents:
        for field in parent.fields:
            if any(f"self.{field.name}." in validation.rule for validation in parent.validations):
                constrained.update(iter_references(field.type))
    return constrained


def _find_repeats(types: Mapping[str, Definition], mergeable: set[str]) -> dict[str, str]:
    """Map each repeated type to the one of its shape that a reader meets first.

    This is hash consing, from the leaves up: once equal children have one name, their parents compare equal too.
    """
    shape_ids: dict[str, str] = {}  # The id of a shape is the name of any one type that has it.
    shapes: dict[Definition, str] = {}
    # An inline type is named after its path, so the types inside it have longer names and come before it.
    for name in sorted(mergeable, key=len, reverse=True):
        shape = replace(retarget_definition(types[name], shape_ids), name="", heading="", former_headings=())
        shape_ids[name] = shapes.setdefault(shape, name)

    first_of_shape: dict[str, str] = {}
    replaced = {}
    for name in _list_shallowest_first(types):
        if name not in mergeable:
            continue
        first = first_of_shape.setdefault(shape_ids[name], name)
        if first != name:
            replaced[name] = first
    return replaced


def _list_shallowest_first(types: Mapping[str, Definition]) -> list[str]:
    """Return the types of `spec` breadth first, and then those of the kind's later fields."""
    kind = next(iter(types.values()))
    taken = {kind.name}
    names: list[str] = []
    for top_level_type in used_types(kind):
        if top_level_type in types:
            names += claim_reachable([top_level_type], types, taken)
    return names


def _find_subsets(kept: Mapping[str, Definition], mergeable: set[str]) -> Iterator[tuple[str, Subset]]:
    """Yield each type that has most of the fields of an earlier sibling (its base), and no others.

    A subset loses its fields, so no type may be both a subset and a base.
    """
    subset_names: set[str] = set()
    base_names: set[str] = set()
    for parent in kept.values():
        siblings = [kept[name] for name in used_types(parent) if name in kept]
        for position, definition in enumerate(siblings):
            is_already_paired = definition.name in subset_names or definition.name in base_names
            if definition.name not in mergeable or is_already_paired:
                continue
            for base in siblings[:position]:
                if base.name not in subset_names and _is_subset(definition, base):
                    subset_names.add(definition.name)
                    base_names.add(base.name)
                    without = tuple(field.name for field in base.fields if field not in definition.fields)
                    yield definition.name, Subset(of=base.name, without=without)
                    break


def _is_subset(definition: Definition, base: Definition) -> bool:
    count = len(definition.fields)
    has_most_fields = 2 * count > len(base.fields)
    return count >= _MIN_SHARED_FIELDS and has_most_fields and set(definition.fields) <= set(base.fields)
