"""Make an object that gains its first field, or loses its last, comparable.

The model stores an object without fields as the type `object`, with its constraints on the enclosing field. Once it
has a field, it becomes a definition and the constraints move there. That move is not an API change.

If `Lamp.spec` gains its first field, `watts`, the base gets an empty definition `Lamp.spec`. The comparison then finds
one added field instead of a changed type.
"""

from collections.abc import Mapping
from typing import Any

from msgspec.structs import replace

from apiglot.model.api import OBJECT_KEYWORDS, Definition, Field, Keywords
from apiglot.model.types import Array, Map, Ref, Type


def define_empty_objects(own: dict[str, Definition], other: Mapping[str, Definition]) -> dict[str, str]:
    """Add an empty definition to `own` for each inline object that has fields only in `other`.

    Returns:
        The name of each added definition, mapped to the name of the definition that contains it.
    """
    owners: dict[str, str] = {}

    def define[HolderT: (Field, Definition)](holder: HolderT, other_type: Type, owner: str) -> HolderT:
        """Point a field or definition at a new, empty definition, if only the other side defines its object.

        The new definition is added to `own` and `owners`.
        """
        leaf, depth = _find_leaf(other_type)
        if not isinstance(leaf, Ref) or leaf.name in own:
            return holder
        # An inline type is named after its owner. A type with a name of its own is a real change of type.
        if not leaf.name.startswith(f"{owner}."):
            return holder
        # Without its fields, the other side's `[]Lamp.bulbs` would be `[]object`. This side must have that type.
        target = other.get(leaf.name)
        if target is None or _replace_leaf(other_type, target.type) != holder.type:
            return holder
        rest, keywords = _split_object_keywords(holder, depth)
        own[target.name] = Definition(name=target.name, heading=target.heading, type=target.type, **keywords)
        owners[target.name] = owner
        return replace(rest, type=other_type)

    for name in sorted(own.keys() & other.keys()):
        if own[name] != other[name]:
            other_types = {field.name: field.type for field in other[name].fields}
            fields = tuple(define(field, other_types.get(field.name, field.type), name) for field in own[name].fields)
            definition = define(own[name], other[name].type, name)  # It can itself be a list of objects.
            own[name] = replace(definition, fields=fields)
    return owners


def _find_leaf(type_: Type) -> tuple[Type, int]:
    """Return the innermost type, and the number of lists and maps around it: `Bulb` and 2 for `[][]Bulb`."""
    depth = 0
    while isinstance(type_, Array | Map):
        type_ = type_.items if isinstance(type_, Array) else type_.values
        depth += 1
    return type_, depth


def _replace_leaf(type_: Type, leaf: Type) -> Type:
    match type_:
        case Array(inner):
            return Array(_replace_leaf(inner, leaf))
        case Map(inner):
            return Map(_replace_leaf(inner, leaf))
        case _:
            return leaf


def _split_object_keywords[RecordT: Keywords](holder: RecordT, depth: int) -> tuple[RecordT, dict[str, Any]]:
    """Separate the constraints of an object, `depth` lists or maps down, from those of its holder."""
    defaults = Keywords()
    if depth == 0:
        keywords = {name: getattr(holder, name) for name in OBJECT_KEYWORDS}
        cleared = {name: getattr(defaults, name) for name in OBJECT_KEYWORDS}
        return replace(holder, **cleared), keywords

    items, keywords = _split_object_keywords(holder.items or defaults, depth - 1)
    if depth == 1:
        # The text about each item is the text of the item's own section.
        keywords["description"] = items.description
        items = replace(items, description="")
    return replace(holder, items=None if items == defaults else items), keywords
