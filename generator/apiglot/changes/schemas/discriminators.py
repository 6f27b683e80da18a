"""Compare discriminators by the values that select a type, whether a mapping states them or not.

With `oneOf: [Cat, Dog]` and no mapping, the values are `Cat` and `Dog`. A new mapping from `cat` to Cat therefore
removes the value `Cat` and adds `cat`. A "member" is one alternative of the `oneOf`.
"""

from collections.abc import Iterator, Mapping

from msgspec.structs import replace

from apiglot.changes.change import Change, Wording
from apiglot.changes.location import Location
from apiglot.changes.rules import classify
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.schemas.unions import is_split, list_alternatives
from apiglot.model.api import Discriminator
from apiglot.model.types import Json, OneOf, Ref
from apiglot.model.views.idioms import read_discriminator


def compare_discriminators(location: Location) -> Iterator[Change]:
    """Yield the changes to the discriminating field and to its values."""
    old, new = location.context.old, location.context.new
    old_field, new_field = _find_field(old), _find_field(new)
    has_moved = old_field != new_field and has_same_selecting_field(old, new)  # Between a union and a parent.
    if old_field != new_field and not has_moved:
        is_added_or_removed = old_field is None or new_field is None
        side_with_field = old if old_field else new
        is_redundant = is_added_or_removed and _members_identify_themselves(side_with_field)
        adjustment = "implied" if is_redundant else ""
        is_unselected = is_split(old, new) and not always_selects(old, new_field or "", map_values(new))
        variant = "split" if old_field is None and is_unselected else ""
        yield location.compare_optional("discriminator", old_field, new_field, variant=variant, adjustment=adjustment)
        return

    find = find_selector if has_moved else _find_discriminator
    old_targets, new_targets = map_members(old, find(old)), map_members(new, find(new))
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


def always_selects(whole: SchemaNode, field: str, targets: Mapping[str, str]) -> bool:
    """Return whether each object that was valid before a split has one of the values that select a subtype."""
    values = list_enum_values(whole, field)
    return bool(values) and whole.fields[field].required and targets.keys() >= set(values)


def map_values(node: SchemaNode) -> dict[str, str]:
    """Return the name of the type that each value selects, by the node's own mapping and members."""
    return map_members(node, _find_discriminator(node))


def map_members(node: SchemaNode, discriminator: Discriminator | None) -> dict[str, str]:
    """Return the mapping of a discriminator, completed for the members of a union.

    A member that the mapping leaves out is selected by the enum of its discriminating field, or else by its name.
    """
    if not discriminator:
        return {}
    mapped = {name for _, name in discriminator.mapping}
    values = {}
    for member in _list_members(node):
        type_name = member.names[0]
        # An inline member has a heading, and no name that a client could send.
        public_names = [name for name in member.names if not node.definitions[name].heading]
        implicit_values = public_names[:1]
        is_mapped = any(name in mapped for name in (type_name, *implicit_values))
        if not is_mapped:
            for value in _list_own_values(member, node, discriminator.field) or implicit_values:
                values[value] = type_name
    return dict(sorted((values | dict(discriminator.mapping)).items()))


def _list_own_values(member: SchemaNode, union: SchemaNode, field: str) -> list[str]:
    """Return the enum of a member's field, unless it names other subtypes, as an inherited `enum: [Cat, Dog]` does."""
    values = list_enum_values(member, field)
    if len(values) <= 1:
        return values
    members = _list_members(union)
    parents = [SchemaNode(Ref(name), None, member.definitions) for name in member.names[1:]]
    relatives = [other for other in (*members, *parents) if other.names != member.names]
    is_shared = any(list_enum_values(relative, field) == values for relative in relatives)
    has_type_names = any(other.names[0] in values for other in members)
    return [] if is_shared and has_type_names else values


def find_selector(node: SchemaNode) -> Discriminator | None:
    """Return the discriminator of a schema or, as springdoc writes it, the one that all its members inherit."""
    own = _find_discriminator(node)
    if own or not isinstance(node.type, OneOf):
        return own
    inherited = {option.keywords.discriminator for option in list_alternatives(node)}
    return inherited.pop() if len(inherited) == 1 else None


def has_same_selecting_field(old: SchemaNode, new: SchemaNode) -> bool:
    """Return whether one field selects the subtypes of both schemas."""
    before, after = find_selector(old), find_selector(new)
    return before is not None and after is not None and before.field == after.field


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


def list_enum_values(member: SchemaNode, field: str) -> list[str]:
    """Return the enum of a field as the keys of a mapping, or nothing if there is no such field."""
    if field not in member.fields:
        return []
    return [str(option.value) for option in member.get_child(field).keywords.enum]


def _members_identify_themselves(node: SchemaNode) -> bool:
    """Return whether a discriminator only repeats what the schemas of its members require."""
    field = _find_field(node) or ""
    selecting = map_values(node).keys()
    for member in _list_members(node):
        values = list_enum_values(member, field)
        if not (values and member.fields[field].required and selecting >= set(values)):
            return False
    return True


def _selects_subtype(value: str, parent: SchemaNode) -> bool:
    """Return whether a value is the name of a type that extends the discriminator's own."""
    if isinstance(parent.type, OneOf) or not parent.names or value not in parent.definitions:
        return False
    parent_name = parent.names[0]
    subtype = SchemaNode(Ref(value), None, parent.definitions)
    return parent_name in subtype.names or parent_name in map(str, parent.definitions[value].bases)
