"""Build the legend, which explains the badges that an API uses."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from apiglot.document import phrases
from apiglot.document.fields.badges import BADGE_TYPES, add_short_default
from apiglot.document.nodes import Badge, Details, Entry, LegendRow, Page, Partial
from apiglot.document.traversal import BLOCK_TYPES, attributes_with_text


def build_legend(nodes: Iterable[Page | Partial], *, is_kubernetes: bool) -> tuple[LegendRow, ...]:
    """Return a row for every type of badge, and mark the rows of the badges that the nodes show.

    Args:
        nodes: The pages and partials of the reference.
        is_kubernetes: Whether the API has built-in kinds. The alpha version of a CRD is served like any other.
    """
    # The home page and the field trees link to the legend, so it is never empty.
    used = set(_iter_badge_names(tuple(nodes))) or {"required"}
    rows = []
    for name, badge_type in BADGE_TYPES.items():
        label = badge_type.label
        if badge_type.placeholder:
            label = label.filled(**{badge_type.placeholder: "…"})
        meaning = phrases.CUSTOM_ALPHA_MEANING if name == "alpha" and not is_kubernetes else badge_type.meaning
        badge = Badge(id=name, label=label, warning=badge_type.is_warning)
        rows.append(LegendRow(badge=badge, meaning=meaning, is_used=name in used))
    return tuple(rows)


def _iter_badge_names(node: object) -> Iterator[str]:
    if isinstance(node, tuple):
        for child in node:
            yield from _iter_badge_names(child)
    elif isinstance(node, Details):
        yield from _list_own_badges(node)
    elif node and not isinstance(node, BLOCK_TYPES):
        if isinstance(node, Entry) and node.required:
            yield "required"
        for holder in (node, *getattr(node, "path_facts", ())):
            yield from _list_own_badges(holder)
        for attribute in attributes_with_text(node):
            yield from _iter_badge_names(getattr(node, attribute))


def _list_own_badges(node: object) -> list[str]:
    """Return the names of a node's badges, including the short default that the field tree shows as one."""
    badges = add_short_default(getattr(node, "badges", ()), getattr(node, "default_json", ""))
    return [badge.id for badge in badges]
