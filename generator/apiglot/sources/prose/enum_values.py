"""Find the places at which a source names the enum values that patches remove.

A patch limits `enum: [basic, staff]` to `basic`. A copy of the source then lacks `staff`, its entries in extensions
such as `x-enumDescriptions`, and a default or example that has it. A value stays if another published part shares its
schema and still lists it.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from apiglot.model.types import Json
from apiglot.sources.prose.files import Pointer
from apiglot.sources.prose.internal_nodes import NodeId, identify
from apiglot.sources.prose.places import ENUM_TEXTS, LIST, MAP, ProseDocument, SourceNode
from apiglot.text.origins import Origin

_NESTING_KEYS = ("schema", "content", "items", "additionalProperties", "allOf", "oneOf", "anyOf")


class EnumValues(NamedTuple):
    """The enum values of one part of a model, before the patches and on its page."""

    stated: set[Json]
    shown: set[Json]


def locate_omitted_values(
    document: ProseDocument, nodes: Iterable[SourceNode], enums: Mapping[Origin, list[EnumValues]]
) -> set[NodeId]:
    """Return the positions to remove from some nodes. `enums` has the values of the parts at each position."""
    schemas = {}
    merged: defaultdict[NodeId, EnumValues] = defaultdict(lambda: EnumValues(set(), set()))
    for owner in nodes:
        for stated, shown in enums.get(owner.origin, ()):
            for node in _iter_schemas(document, owner):
                schemas[identify(node)] = node
                merged[identify(node)].stated.update(stated)
                merged[identify(node)].shown.update(shown)

    removed: set[NodeId] = set()
    for key, (stated, shown) in merged.items():
        if omitted := stated - shown:
            node = schemas[key]
            removed.update((node.file, (*node.pointer, *steps)) for steps in _iter_mentions(node, omitted))
    for node in schemas.values():
        for child in document.list_children(node):
            options = document.list_children(child) if child.kind.startswith(LIST) else []
            if options and removed.issuperset(map(identify, options)):
                removed.add(identify(child))  # `oneOf: []` would be invalid.
    return removed


def _iter_schemas(document: ProseDocument, node: SourceNode) -> Iterator[SourceNode]:
    """Yield a part and the schemas that describe its value. The target of a schema's `$ref` is another part."""
    node = node if node.kind == "schema" else document.resolve(node)
    is_collection = node.kind.startswith((LIST, MAP))
    if not is_collection and isinstance(node.value, dict):
        yield node
    for child in document.list_children(node):
        if is_collection or child.pointer[-1] in _NESTING_KEYS:
            yield from _iter_schemas(document, child)


def _iter_mentions(node: SourceNode, omitted: set[Json]) -> Iterator[Pointer]:
    """Yield the pointers, relative to a node, of whatever names one of the omitted values."""
    for key in ("const", "default", "example", "examples"):
        if key in node.value and _names_any(node.value[key], omitted):
            yield (key,)
    enum = node.value.get("enum", [node.value["const"]] if "const" in node.value else [])
    if not isinstance(enum, list) or omitted.isdisjoint(map(Json, enum)):
        return
    if len(enum) == 1 and node.pointer[-2:-1] in (("oneOf",), ("anyOf",)):
        yield ()  # The title and description of such an alternative are those of its value.
    indexes = [index for index, value in enumerate(enum) if Json(value) in omitted]
    is_emptied = len(indexes) == len(enum)
    for key, notes in node.value.items():
        if "enum" not in key.lower():
            continue
        if isinstance(notes, list) and len(notes) == len(enum) and not is_emptied:
            yield from ((key, index) for index in indexes)
        elif isinstance(notes, dict) and key in ENUM_TEXTS and not is_emptied:
            yield from ((key, value.value if isinstance(value.value, str) else value.text) for value in omitted)
        else:
            yield (key,)  # Another tool's extension, such as `x-ms-enum`, can describe the values in any form.


def _names_any(example: Any, values: set[Json]) -> bool:
    if Json(example) in values:
        return True
    members = list(example.values()) if isinstance(example, dict) else example
    return isinstance(members, list) and any(_names_any(member, values) for member in members)
