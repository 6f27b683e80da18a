"""Decide whether a new CRD constraint could be an old one in another place or form."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

from apiglot.changes.change import Change
from apiglot.changes.schemas.nodes import Route, SchemaNode
from apiglot.kubernetes.cel.syntax import tokenize, unescape_field
from apiglot.model.types import Array, Map

_ARBITRARY = ("validation-", "pattern-", "schema-rule-")
"""Constraints that may accept every value. Only a refused value shows that they do not."""
_SMALL_LIMIT = 2
_KEYWORDS = ("bound-", "enum-", "one-of-", "list-type-stated", "field-became-required")


def may_be_restated(change: Change, root: SchemaNode, route: Route, *, refuses_a_value: bool) -> bool:
    """Return whether the old schema may already refuse everything that a change refuses.

    Args:
        change: A change whose rule is breaking.
        root: The old schema of the kind.
        route: The way from the root to the changed value.
        refuses_a_value: The change refuses a value that is valid by the old schema of that value alone.
    """
    is_narrowed = (change.rule, change.variant) == ("type-changed", "narrowed")
    if not (is_narrowed or change.rule.startswith(_ARBITRARY + _KEYWORDS)):
        return False
    if _tightens_the_only_limit(change, root, route):
        return False
    if any(_iter_words_from_above(root, route)):
        return True
    if refuses_a_value or change.rule == "field-became-required" or not (node := root.follow(route)):
        return False
    if change.rule.startswith(_ARBITRARY) or node.facts.validations or node.facts.other_rules:
        return change.rule != "enum-value-removed"
    return is_narrowed or _has_indirect_limits(change, node)


def _tightens_the_only_limit(change: Change, root: SchemaNode, route: Route) -> bool:
    """Return whether an existing `maxItems` or `maxProperties` shrinks, and no old rule has a number that could be it.

    Lists that are long enough to show this are often too hard to build. Rules compare counts with 0 and 1 to say "none"
    and "at most once", so those two only count against a limit that is as small.
    """
    keyword, _, limit = change.revision.partition(" ")
    node = root.follow(route)
    if change.rule != "bound-tightened" or not change.base or keyword not in ("maxItems", "maxProperties") or not node:
        return False
    if node.item.list_all_values() or node.facts.list_type == "map" or node.fields:
        return False  # Distinct items or declared fields may run out.
    words = _collect_words(node).union(*_iter_words_from_above(root, route))
    numbers = {int(word) for word in words if word.isdecimal()}
    return not any(number <= int(limit) + 1 and (number > 1 or int(limit) <= _SMALL_LIMIT) for number in numbers)


def _iter_words_from_above(root: SchemaNode, route: Route) -> Iterator[frozenset[str]]:
    """Yield the words of each enclosing schema whose rules can reach the value, by naming every field on the way."""
    for depth in range(len(route)):
        node, names = root.follow(route[:depth]), {step for step in route[depth:] if step is not None}
        if node and (words := _collect_words(node)) and names <= words:
            yield words


@lru_cache(maxsize=256)
def _collect_words(node: SchemaNode) -> frozenset[str]:
    facts = node.facts
    texts = (*(each.rule for each in facts.validations), *(each.text for each in facts.other_rules))
    members = (name for choice in facts.required_sets for member in choice.members for name in member)
    return frozenset({unescape_field(token).strip('"') for text in texts for token in tokenize(text)}.union(members))


def _has_indirect_limits(change: Change, node: SchemaNode) -> bool:
    """Return whether a keyword of another kind limits the value, as a format limits a length."""
    facts = node.facts
    if change.rule == "enum-value-removed":
        return False
    if node.scalar == "string":
        return bool(facts.pattern or node.format)
    if isinstance(node.type, Array | Map):
        return facts.list_type in ("set", "map")
    return bool(facts.multiple_of or facts.required_sets) and change.rule.startswith(("bound-", "enum-"))
