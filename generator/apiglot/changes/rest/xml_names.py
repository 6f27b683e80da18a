"""Compare the elements and attributes of XML bodies. A change is reported at the type or field that states the name.

OpenAPI's `xml` object changes what is sent without changing the schema: `attribute: true` turns `<id>` into `@id`. The
comparison walks both schemas breadth-first, computes the XML path of each value, and reports the paths that differ. The
code calls an `xml` object "hints".
"""

from collections import deque
from collections.abc import Iterator, Mapping
from functools import cached_property
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.changes.models import Index, ModelPair
from apiglot.changes.schemas.discriminators import list_subtypes
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.model.api import Keywords, Xml
from apiglot.model.import_gaps import iter_xml_hints
from apiglot.model.resolution import merge_xml
from apiglot.model.types import Array, Map, OneOf, Type

_UNKNOWN_NAME = "*"
"""Stands for a key of a map, and for the root element of an inline schema."""


class _Element(NamedTuple):
    """An element or attribute, with the wrappers of the lists that it is in."""

    node: SchemaNode
    path: tuple[Xml, ...]
    """The wrappers, then the element itself. Each has a name."""
    depth: int
    """The number of lists, wrapped or not."""
    is_named_by_type: bool
    """Neither `xml.name` nor a field names the outermost element, so it has the name of its schema."""


class _Value(NamedTuple):
    """A value whose names are to be compared."""

    usage: Location
    """The value as reached from the body, with its schemas and its direction."""
    report_at: Location
    """Where its changes are reported."""
    name: str
    """Its name unless the schema states one. Empty for a body, which is named after its type."""


class XmlComparer:
    """Compares XML bodies. It enters each pair of types once, which also ends recursion."""

    def __init__(self, models: ModelPair) -> None:
        self._models = models
        self._visited: set[object] = set()

    def compare(self, location: Location, name: str = "") -> Iterator[Change]:
        """Yield the changes to a body, or to the part of a form that has this name."""
        pending = deque([_Value(usage=location, report_at=location, name=name)])
        while pending:
            value = pending.popleft()
            for old, new in _pair_elements(value):
                if self._has_moved(old, new):
                    yield self._report(old, new, value)
                pending += self._iter_unvisited_children(value.usage.with_schemas(old.node, new.node), value.report_at)

    @cached_property
    def _namespaces(self) -> tuple[dict[str, str], dict[str, str]]:
        return _map_prefixes(self._models.base), _map_prefixes(self._models.revision)

    def _has_moved(self, old: _Element, new: _Element) -> bool:
        """Return whether the XML paths differ, both as written and with prefixes resolved to namespaces."""
        if _has_unknown_name(old) != _has_unknown_name(new):
            return False  # The unknown name may well be the known one.
        if _format_path(old.path) == _format_path(new.path):
            return False
        old_namespaces, new_namespaces = self._namespaces
        return _format_path(old.path, old_namespaces) != _format_path(new.path, new_namespaces)

    def _report(self, old: _Element, new: _Element, value: _Value) -> Change:
        """Create the change at the type that causes it, if there is one, so that all uses of that type share it."""
        old_path, new_path = old.path, new.path
        has_same_wrappers = _format_path(old_path[:-1]) == _format_path(new_path[:-1])
        renaming_type = _find_renaming_type(old.node, new.node) if has_same_wrappers else ""
        is_body = not value.name
        type_names = value.usage.context.new.names
        if renaming_type:
            report_at = self._models.locate_definition(renaming_type)
            old_path, new_path = old_path[-1:], new_path[-1:]  # The wrappers belong to the type's users.
        elif is_body and type_names:
            report_at = self._models.locate_definition(type_names[0])
        else:
            report_at = value.report_at

        # A type may have been renamed in the document alone.
        is_renamed_type = old.is_named_by_type and new.is_named_by_type and old_path[0].name != new_path[0].name
        before, after = _format_path(old_path), _format_path(new_path)
        adjustment = "undecided" if is_renamed_type else ""
        return report_at.create_change("serialization-changed", before, after, adjustment=adjustment)

    def _iter_unvisited_children(self, usage: Location, report_at: Location) -> Iterator[_Value]:
        """Yield the values inside an element, and inside the subtypes that can take its place.

        A pair of named types is marked as visited, and yields nothing the next time.
        """
        old, new = usage.context.old, usage.context.new
        if old.names and new.names:
            key = (tuple(old.names), tuple(new.names), usage.direction)
            if key in self._visited:
                return
            self._visited.add(key)

        if isinstance(old.type, Map) and isinstance(new.type, Map):
            yield _Value(usage.enter_items(), report_at, _UNKNOWN_NAME)
        for name in sorted(old.fields.keys() & new.fields.keys()):
            field = usage.enter_field(name, old.get_child(name), new.get_child(name))
            if not field.is_unused:
                owner = self._models.locate_definition(_find_declaring_type(new, name))
                yield _Value(field, owner.enter_field(name, field.context.old, field.context.new), name)
        for name in sorted(list_subtypes(old) & list_subtypes(new)):
            subtypes = self._models.base.get_node(name), self._models.revision.get_node(name)
            yield from self._iter_unvisited_children(usage.with_schemas(*subtypes), report_at)


def _map_prefixes(index: Index) -> dict[str, str]:
    """Return the namespace of each prefix that is declared somewhere."""
    namespaces = {}
    for definition in index.definitions.values():
        for hints in iter_xml_hints(definition):
            if hints.prefix and hints.namespace:
                namespaces[hints.prefix] = hints.namespace
    return namespaces


def _pair_elements(value: _Value) -> Iterator[tuple[_Element, _Element]]:
    """Pair the elements that a value can be. Alternatives are matched by their type, or else by their fields."""
    base = list(_iter_elements(value.usage.context.old, value.name, set()))
    revision = list(_iter_elements(value.usage.context.new, value.name, set()))
    has_alternatives = len(base) > 1 or len(revision) > 1
    old_types = {old.node.declared_type for old in base}
    for old in base:
        candidates = [new for new in revision if new.depth == old.depth]
        if has_alternatives:
            candidates = _select_same_alternative(old, candidates, old_types)
        if candidates:
            # Several lists among the alternatives can have the same items.
            at_same_path = (new for new in candidates if new.path == old.path)
            yield old, next(at_same_path, candidates[0])


def _select_same_alternative(old: _Element, candidates: list[_Element], old_types: set[Type]) -> list[_Element]:
    same_type = [new for new in candidates if new.node.declared_type == old.node.declared_type]
    if same_type:
        return same_type
    # The type may have been renamed.
    added = [new for new in candidates if new.node.declared_type not in old_types]
    return [new for new in added if _has_same_shape(old.node, new.node)]


def _has_same_shape(old: SchemaNode, new: SchemaNode) -> bool:
    return old.type == new.type and old.fields.keys() == new.fields.keys()


def _iter_elements(node: SchemaNode, name: str, outer_types: set[Type]) -> Iterator[_Element]:
    """Yield the elements that a value can be, looking through lists and alternatives.

    `name` is as in `_Value`. `outer_types` are the lists and choices that the recursion is inside.
    """
    if node.type in outer_types:  # A list can be its own item.
        return
    hints = merge_xml(node.layers)
    named = replace(hints, name=hints.name or name or _get_type_name(node))
    is_named_by_type = not (hints.name or name)

    if isinstance(node.type, Array):
        # The name of a list counts only if it is wrapped.
        item_name = named.name if hints.wrapped else name
        items = list(_iter_elements(node.item, item_name, outer_types | {node.type}))
        if not hints.wrapped:
            yield from (item._replace(depth=item.depth + 1) for item in items)
            return
        wrapper = replace(named, attribute=False)
        for item in items:
            yield _Element(item.node, (wrapper, *item.path), item.depth + 1, is_named_by_type)
        if not items:  # A list of itself has only wrappers.
            yield _Element(node, (wrapper,), depth=1, is_named_by_type=is_named_by_type)
    elif isinstance(node.type, OneOf):
        for option in node.type.options:
            alternative = SchemaNode(option, Keywords(xml=hints), node.definitions)
            yield from _iter_elements(alternative, name, outer_types | {node.type})
        if node.fields:  # All alternatives have these.
            yield _Element(node, (named,), depth=0, is_named_by_type=is_named_by_type)
    else:
        yield _Element(node, (named,), depth=0, is_named_by_type=is_named_by_type)


def _get_type_name(node: SchemaNode) -> str:
    """Return the name that the document gives a type. An inline type has a heading instead."""
    is_named = node.names and not node.definitions[node.names[0]].heading
    return node.names[0] if is_named else _UNKNOWN_NAME


def _has_unknown_name(element: _Element) -> bool:
    return element.path[0].name == _UNKNOWN_NAME


def _find_renaming_type(old: SchemaNode, new: SchemaNode) -> str:
    """Return the type whose `xml` changed, or "" if the cause is in the place that uses it."""
    if merge_xml([old.declared_keywords]) == merge_xml([new.declared_keywords]):
        for name in new.names:
            if name in old.names and old.definitions[name].xml != new.definitions[name].xml:
                return name
    return ""


def _find_declaring_type(node: SchemaNode, field: str) -> str:
    """Return the type that declares a field: a parent type if the field is inherited."""
    candidates = list(node.names)
    for name in node.names:
        candidates += [parent for parent in node.definitions[name].bases if parent in node.definitions]
    owners = [name for name in candidates if node.fields[field] in node.definitions[name].fields]
    return owners[-1] if owners else node.names[0]


def _format_path(path: tuple[Xml, ...], namespaces: Mapping[str, str] | None = None) -> str:
    """Return `<title>`, `@id` for an attribute, or `<tags><tag>` for the items of a wrapped list.

    A prefix counts only if it alone identifies the namespace. `namespaces` resolves such prefixes.
    """
    namespaces = namespaces or {}
    text = ""
    for step in path:
        namespace = step.namespace or namespaces.get(step.prefix)
        if namespace:
            name = "{" + namespace + "}" + step.name
        elif step.prefix:
            name = f"{step.prefix}:{step.name}"
        else:
            name = step.name
        text += f"@{name}" if step.attribute else f"<{name}>"
    return text
