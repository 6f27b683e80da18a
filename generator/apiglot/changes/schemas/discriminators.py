"""Compare discriminators by the values that select a type, whether a mapping states them or not.

With `oneOf: [Cat, Dog]` and no mapping, the values are `Cat` and `Dog`. A new mapping from `cat` to Cat therefore
removes the value `Cat` and adds `cat`. A "member" is one alternative of the `oneOf`.
"""

from __future__ import annotations

from collections.abc import Iterator

from msgspec.structs import replace

from apiglot.changes.change import Change, Wording
from apiglot.changes.location import Location
from apiglot.changes.rules import classify
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.schemas.unions import is_split
from apiglot.model.api import Discriminator
from apiglot.model.types import Json, OneOf, Ref
from apiglot.model.views.idioms import read_discriminator


def compare_discriminators(location: Location) -> Iterator[Change]:
    """Yield the changes to the discriminating field and to its values."""
    old, new = location.context.old, location.context.new
    old_field, new_field = _find_field(old), _find_field(new)
    if old_field != new_field:
        is_added_or_removed = old_field is None or new_field is None
        side_with_field = old if old_field else new
        is_redundant = is_added_or_removed and _members_identify_themselves(side_with_field)
        adjustment = "implied" if is_redundant else ""
        variant = "split" if old_field is None and is_split(old, new) and not _always_selects(old, new) else ""
        yield location.compare_optional("discriminator", old_field, new_field, variant=variant, adjustment=adjustment)
        return

    old_targets, new_targets = map_values(old), map_values(new)
    # The name of a subtype selects it without a mapping, so such an entry may come and go.
    removed = [value for value in old_targets if value not in new_targets and not _selects_subtype(value, new)]
    added = [value for value in new_targets if value not in old_targets and not _selects_subtype(value, old)]
    for value in removed:
        change = location.compare_optional("discriminator-value", Json(value), None)
        yield _link_to_alternative(change, old_targets[value], old, other=new)
    for value in added:
        change = location.compare_optional("discriminator-value", None, Json(value))
        change = _link_to_alternative(change, new_targets[value], new, other=old)
        # A value that replaces a removed one of the same type reaches old clients. Any other new value only may.
        is_renamed = any(old_targets[old_value] == new_targets[value] for old_value in removed)
        yield classify(change, "breaks-readers") if is_renamed and change.effect == "may-break" else change


def _link_to_alternative(change: Change, target: str, union: SchemaNode, other: SchemaNode) -> Change:
    """Mark the change of a value that comes or goes with its alternative, so that a report shows the two as one."""
    has_target, other_has_target = (
        any(target in member.names for member in _list_members(node)) for node in (union, other)
    )
    return replace(change, wording=Wording(follows_alternative=True)) if has_target and not other_has_target else change


def _always_selects(whole: SchemaNode, union: SchemaNode) -> bool:
    """Return whether each object that was valid before a split has a value by which the union selects a subtype."""
    field = _find_field(union) or ""
    values = _list_enum_values(whole, field)
    return bool(values) and whole.fields[field].required and map_values(union).keys() >= set(values)


def map_values(node: SchemaNode) -> dict[str, str]:
    """Return the name of the type that each value selects.

    A member that the mapping leaves out is selected by the enum of its discriminating field, or else by its name.
    """
    discriminator = _find_discriminator(node)
    if not discriminator:
        return {}
    values = dict(discriminator.mapping)
    mapped = set(values.values())
    for member in _list_members(node):
        type_name = member.names[0]
        # An inline member has a heading, and no name that a client could send.
        public_names = [name for name in member.names if not node.definitions[name].heading]
        implicit_values = public_names[:1]
        is_mapped = any(name in mapped for name in (type_name, *implicit_values))
        if not is_mapped:
            for value in _list_enum_values(member, discriminator.field) or implicit_values:
                values[value] = type_name
    return dict(sorted(values.items()))


def list_subtypes(node: SchemaNode) -> set[str]:
    """Return the names of the types that can take the place of a type with a discriminator."""
    if not (node.names and node.definitions[node.names[0]].discriminator):
        return set()
    mapped = set(map_values(node).values())
    return {name for name in node.definitions if name in mapped or _selects_subtype(name, node)}


def _find_discriminator(node: SchemaNode) -> Discriminator | None:
    if node.keywords.discriminator:
        return node.keywords.discriminator
    # On the page of a Kubernetes kind, a model of format 1 or 2 still has the discriminator as a raw rule.
    for rule in node.keywords.other_rules:
        if rule.text.startswith('{"discriminator":'):
            return read_discriminator(rule.value["discriminator"])
    return None


def _find_field(node: SchemaNode) -> str | None:
    discriminator = _find_discriminator(node)
    return discriminator.field if discriminator else None


def _list_members(node: SchemaNode) -> list[SchemaNode]:
    options = node.type.options if isinstance(node.type, OneOf) else ()
    members = (SchemaNode(option, None, node.definitions) for option in options if isinstance(option, Ref))
    return [member for member in members if member.names]


def _list_enum_values(member: SchemaNode, field: str) -> list[str]:
    if field not in member.fields:
        return []
    return [str(option.value) for option in member.get_child(field).keywords.enum]


def _members_identify_themselves(node: SchemaNode) -> bool:
    """Return whether a discriminator only repeats what the schemas of its members require."""
    field = _find_field(node) or ""
    return all(_list_enum_values(member, field) and member.fields[field].required for member in _list_members(node))


def _selects_subtype(value: str, parent: SchemaNode) -> bool:
    """Return whether a value is the name of a type that extends the discriminator's own."""
    if isinstance(parent.type, OneOf) or not parent.names or value not in parent.definitions:
        return False
    parent_name = parent.names[0]
    subtype = SchemaNode(Ref(value), None, parent.definitions)
    return parent_name in subtype.names or parent_name in map(str, parent.definitions[value].bases)
