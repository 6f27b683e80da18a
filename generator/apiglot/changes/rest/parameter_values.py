"""Judge a parameter by the text that clients send, which several types can share.

`?limit=5` is valid for an integer and for a string. In the exploded form style, it is also a list of one item.
"""

import math

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.changes.location import Location
from apiglot.changes.rules import classify
from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.changes.schemas.structure import SchemaComparer
from apiglot.model.api import Parameter
from apiglot.model.types import Array, IntOrString, OneOf, Scalar
from apiglot.model.views.idioms import move_enum_to_items

_VALUE_RULES = ("bound-", "enum-", "pattern-", "schema-rule-")
"""The rules for the constraints that move from a single value to the items of its list."""
_LIST_LIMITS = (" minItems", " maxItems", " uniqueItems")
"""How the path of a change to a limit of the list itself ends."""


def excuse_same_text(changes: list[Change], parameter: Parameter, location: Location) -> list[Change]:
    """Return the changes to a request's parameter, which break nothing if its new type accepts the old texts."""
    old, new = location.context.old, location.context.new
    if isinstance(new.type, Array) and _is_single_value(old) and parameter.serialization == ("form", True):
        return _excuse_only_item(changes, location)
    if isinstance(old.type, Array) and isinstance(new.type, Array) and not (old.names or new.names):
        old, new = old.item, new.item
    return list(map(_excuse_type, changes)) if _becomes_any_string(old, new) else changes


def _excuse_type(change: Change) -> Change:
    if change.rule != "type-changed" or change.effect == "compatible":
        return change
    return classify(replace(change, variant="widened", detail="", differences=()), "request-only")


def _excuse_only_item(changes: list[Change], location: Location) -> list[Change]:
    """Compare the constraints of a single value with those of the items, if each old value is a valid only item."""
    in_item = _compare_with_item(location)
    if in_item is None:
        return changes
    old, new = location.context.old.keywords.default, location.context.new.keywords.default
    has_same_default = old is not UNSET and new is not UNSET and [old.value] == new.value

    excused = []
    for change in changes:
        if change.rule == "default-changed" and has_same_default:
            excused.append(classify(change, "respelled"))
        elif change.rule.startswith("bound-") and change.path.endswith(_LIST_LIMITS):
            excused.append(change if change.effect == "compatible" else classify(change, "implied"))
        elif not change.rule.startswith(_VALUE_RULES):
            excused.append(_excuse_type(change))
    return excused + in_item


def _compare_with_item(location: Location) -> list[Change] | None:
    """Return how the constraints of a list's only item differ from those of a single value, or None if they break."""
    old, new = location.context.old, location.context.new
    keywords = move_enum_to_items(new.type, new.keywords)
    fewest, most = new.size_range
    if not fewest <= 1 <= most or keywords.enum or keywords.other_rules:
        return None
    item = SchemaNode(new.item.declared_type, keywords.items, new.definitions)
    differences = SchemaComparer().compare_structure(location.with_schemas(old, item))
    if _becomes_any_string(old, item):
        differences = list(map(_excuse_type, differences))
    # The other keywords, such as `default`, stay on the parameter.
    constraints = [change for change in differences if change.rule.startswith(("type-changed", *_VALUE_RULES))]
    if any(change.effect == "breaking" for change in constraints):
        return None
    return [change for change in constraints if change.rule != "type-changed"]


def _becomes_any_string(old: SchemaNode, new: SchemaNode) -> bool:
    """Return whether a single value, such as an integer, becomes a string without constraints."""
    is_restricted = (
        new.keywords.enum or new.keywords.pattern or new.keywords.other_rules or new.size_range != (0, math.inf)
    )
    return _is_single_value(old) and new.type == Scalar("string") and not is_restricted


def _is_single_value(node: SchemaNode) -> bool:
    if isinstance(node.type, OneOf):
        return all(SchemaNode(option, None, node.definitions).scalar for option in node.type.options)
    return isinstance(node.type, Scalar | IntOrString)
