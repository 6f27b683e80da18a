"""Attributes of document nodes that templates and programs written for earlier releases use.

This layer is below `apiglot.document`, so it cannot name the node types.

An old template's `entry.says`, for example, is a property that returns `entry.details`.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

_Class = TypeVar("_Class", bound=type)

# The getter of each former attribute, by the name of its class.
_ATTRIBUTES: dict[str, dict[str, Callable[[Any], Any]]] = {
    "Details": {
        "facts": lambda node: tuple(constraint for constraint in node.constraints if not constraint.link),
        "names": lambda node: next((constraint.link for constraint in node.constraints if constraint.link), None),
        "item_facts": lambda node: node.item_constraints,
        "marks": lambda node: tuple(
            badge.label for badge in node.badges if not badge.warning and badge.id != "default"
        ),
        "warnings": lambda node: tuple(badge.label for badge in node.badges if badge.warning),
        "default": lambda node: next((badge.label for badge in node.badges if badge.id == "default"), None),
        "has_marks": lambda node: bool(node.badges),
    },
    "Entry": {"says": lambda node: node.details},
    "OperationSection": {
        "rbac_verb": lambda node: next(iter(node.rbac_verbs), ""),
        "path_parameters": lambda node: _entries(node, "path"),
        "query_parameters": lambda node: _entries(node, "query"),
        "header_parameters": lambda node: _entries(node, "header"),
        "cookie_parameters": lambda node: _entries(node, "cookie"),
        "parameters": lambda node: _entries(node, "path", "query", "header", "cookie"),
        "body": lambda node: next(iter(_entries(node, "body")), None),
    },
    "KindRow": {"target": lambda _: ""},
    # The first release listed moved types as index rows.
    "MovedTypes": {
        "title": lambda node: node.page.text,
        "src_uri": lambda node: node.page.src_uri,
        "anchor": lambda node: node.types[0].anchor,
        "target": lambda node: node.types[0].anchor,
        "versions": lambda _: (),
        "blocks": lambda _: (),
    },
    "Section": {
        "says": lambda node: node.details,
        "appears_in": lambda node: tuple(link for uses in _containing_types(node) for link in uses.links),
        "appears_fold": lambda node: next((uses.fold for uses in _containing_types(node)), None),
    },
    "Uses": {"note": lambda _: None},
}


def _containing_types(section: Any) -> list[Any]:
    return [uses for uses in section.uses if uses.label.msgid == "Appears in:"]


def _entries(operation: Any, *locations: str) -> tuple[Any, ...]:
    """Select parameters by their anchors, which start with the operation's anchor and their location."""
    prefixes = tuple(f"{operation.anchor}-{location}" for location in locations)
    return tuple(entry for group in operation.groups for entry in group.entries if entry.anchor.startswith(prefixes))


def with_released_attributes(cls: _Class) -> _Class:
    """Add a node class's earlier attribute names to it as read-only properties."""
    for name, getter in _ATTRIBUTES.get(cls.__name__, {}).items():
        setattr(cls, name, property(getter))
    return cls
