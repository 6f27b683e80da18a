"""Summarize the differences between a type and its replacement as one change.

If the type of `Order.buyer` goes from `User` to `Customer`, which has no `email`, the summary is a breaking
`type-changed` whose `differences` hold the `field-removed`. replacements.py later lists those as changes of their own.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from apiglot.changes.change import Change, fingerprint_changes, severity_order
from apiglot.changes.location import Location
from apiglot.changes.replacements import split_replacement
from apiglot.changes.rules import classify, format_change
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.model.types import Array, Map, Type


def summarize_differences(location: Location, base: str, revision: str, differences: list[Change]) -> Change:
    """Return one change for a replaced type, with the verdict of the most severe difference inside it."""
    if not differences:
        return location.create_change("type-changed", base, revision, variant="same-shape")
    worst = min(differences, key=severity_order)
    change = location.create_change("type-changed", base, revision)
    change = replace(change, contents=_fingerprint_inner_breaks(differences, location))
    # A change of the value's own type is the summary itself, so it is not also a difference inside it.
    is_summary_itself = _is_own_type(worst, location)
    inside = differences
    if is_summary_itself:
        inside = [other for other in differences if other is not worst]
    if not location.context.is_crd:  # A CRD's types have no names.
        change = replace(change, differences=_flatten(inside, location))
    if is_summary_itself:
        return classify(replace(change, variant=worst.variant, wording=worst.wording), worst.adjustment)

    variant = "compatible" if worst.effect == "compatible" else ""
    change = replace(change, variant=variant, detail=worst.detail or _describe_from_field(worst, location))
    return classify(change, "undecided" if worst.effect == "may-break" else "")


def _fingerprint_inner_breaks(differences: list[Change], location: Location) -> str:
    """Return the fingerprint of the differences inside a type that may break clients, or "" if there are none."""
    incompatible = [difference for difference in differences if difference.effect != "compatible"]
    inside = [difference for difference in incompatible if not _is_own_type(difference, location)]
    if not inside:
        return ""
    # Without the kind, the fingerprint is the same in every operation that shares the change.
    return fingerprint_changes(replace(difference, gvk=None) for difference in inside)


def _describe_from_field(difference: Change, location: Location) -> str:
    """Describe `Order.buyer.email` as `buyer.email`, so that reports can group the same replacement in many places."""
    owner = location.label.rpartition(f".{location.field}")[0] if location.field else ""
    return format_change(replace(difference, label=difference.label.removeprefix(f"{owner}.")))


def _is_own_type(difference: Change, location: Location) -> bool:
    """Return whether a difference changes the type of the value itself or of its items, and not of a field in it."""
    return difference.rule == "type-changed" and difference.path.rstrip("[]") == location.path


def _flatten(differences: Iterable[Change], location: Location) -> tuple[Change, ...]:
    """Return the changes at any depth of a replaced type, each with the definition that has it."""
    element = _get_innermost_item(location.context.new)
    parts = {}
    for difference in differences:
        is_in_field = difference.path.rstrip("[]") != location.path
        field = difference.field if is_in_field else ""
        owner = _find_declaring_type(element, field)
        inner_field = (owner, field) if owner else None
        for part in split_replacement(difference):
            parts[part.fingerprint] = replace(part, replacement=None, inner_field=part.inner_field or inner_field)
    return tuple(parts.values())


def _get_innermost_item(node: SchemaNode) -> SchemaNode:
    seen: set[Type] = set()  # A list can be its own item.
    while isinstance(node.type, Array | Map) and node.type not in seen:
        seen.add(node.type)
        node = node.item
    return node


def _find_declaring_type(node: SchemaNode, field_name: str) -> str:
    """Return the nearest definition of a schema that has a field, or else the nearest one, or "" if it has none."""
    for name in node.names:
        if any(field.name == field_name for field in node.definitions[name].fields):
            return name
    return node.names[0] if node.names else ""
