"""Send each kind of old request to the subtype that the new discriminator selects for it.

It does not help a pet with `kind: cat` that Dog would accept it, if Cat requires a new field.
"""

from collections.abc import Callable
from typing import NamedTuple

from apiglot.changes.schemas.discriminators import (
    always_selects,
    find_selector,
    has_same_selecting_field,
    list_enum_values,
    map_members,
    map_values,
)
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.schemas.selection import map_selected_types
from apiglot.changes.schemas.unions import Alternative, expand_alternatives, is_split, narrow_field
from apiglot.model.api import Discriminator
from apiglot.model.inheritance import list_ancestors
from apiglot.model.types import Json, Object, OneOf, Ref

Accepts = Callable[[SchemaNode, SchemaNode], bool]
"""Returns whether the requests of an old schema are valid for a new one."""


class Routing(NamedTuple):
    """What becomes of the old requests. The default says nothing about them."""

    refused: tuple[Alternative, Alternative] | None = None
    """Some old requests, and the selected subtype that refuses them."""
    unselected: str = ""
    """Why some old requests select no subtype."""
    keeps_subtypes: bool = False
    """Whether one schema is a parent, and the requests for each old subtype stay valid."""


def route_requests(old: SchemaNode, new: SchemaNode, accepts: Accepts) -> Routing:
    """Follow the discriminator of the new schema, if it has one."""
    discriminator = find_selector(new)
    if discriminator and has_same_selecting_field(old, new):
        return _route_subtypes(old, new, discriminator.field, accepts)
    if discriminator and is_split(old, new) and not old.keywords.discriminator:
        return _route_split(old, new, discriminator, accepts)
    return Routing()


def _route_split(whole: SchemaNode, union: SchemaNode, discriminator: Discriminator, accepts: Accepts) -> Routing:
    """Route the requests of an object that had no subtypes, by the values of its enum."""
    field = discriminator.field
    targets = map_members(union, discriminator)
    options = expand_alternatives(union, other=whole)
    for value in whole.get_child(field).keywords.enum if field in whole.fields else ():
        case = narrow_field(whole, field, {value})
        for option in options:
            is_selected = targets.get(str(value.value)) in option.written.names[:1]
            if is_selected and not accepts(case, option.whole):
                return Routing(refused=(Alternative(whole, case), option))
    # For a discriminator of the union itself, this is the variant `split` of `discriminator-added`.
    if not union.keywords.discriminator and not always_selects(whole, field, map_selected_types(union)):
        return Routing(unselected=f"not every old request names an alternative in {field}")
    return Routing()


def _route_subtypes(old: SchemaNode, new: SchemaNode, field: str, accepts: Accepts) -> Routing:
    """Route the requests that named their subtypes already."""
    old_targets, new_targets = map_selected_types(old), map_selected_types(new)
    # The values that both schemas state themselves have rules of their own.
    stated = map_values(old) if new.keywords.discriminator else {}
    for value, name in old_targets.items():
        if value in stated or new_targets.get(value) == name:  # A shared definition reports its own changes.
            continue
        if value not in new_targets:
            if _is_removed_from_parent(value, name, old, new):
                continue
            return Routing(unselected=f"{Json(value)} no longer selects an alternative")
        before = SchemaNode(Ref(name), None, old.definitions)
        after = SchemaNode(Ref(new_targets[value]), None, new.definitions)
        if not accepts(before, after):
            return Routing(refused=(Alternative(before, before), Alternative(after, after)))
    has_parent = isinstance(old.type, Object) or isinstance(new.type, Object)
    return Routing(keeps_subtypes=has_parent and _selects_everything(old, field, old_targets))


def _is_removed_from_parent(value: str, subtype: str, old: SchemaNode, new: SchemaNode) -> bool:
    """Return whether a value left the mapping of a subtype's parent, which then reports that itself.

    True for `cat` and Cat if the mapping of Pet goes from `{cat: Cat, dog: Dog}` to `{dog: Dog}`: Pet gets a
    `discriminator-value-removed`. False if Pet keeps its mapping, and only a `oneOf` stops listing Cat.
    """
    # The name of a type needs no entry in the mapping, so the parent is silent about that one.
    if value in new.definitions or subtype not in old.definitions:
        return False
    for parent in list_ancestors(old.definitions[subtype], old.definitions):
        before, after = (map_values(SchemaNode(Ref(parent.name), None, side.definitions)) for side in (old, new))
        if after and value in before and value not in after:
            return True
    return False


def _selects_everything(node: SchemaNode, field: str, targets: dict[str, str]) -> bool:
    """Return whether the discriminator accounts for each alternative of a union, or each enum value of a parent."""
    if isinstance(node.type, OneOf):
        return set(node.type.options) <= set(map(Ref, targets.values()))
    return bool(targets) and targets.keys() >= set(list_enum_values(node, field))
