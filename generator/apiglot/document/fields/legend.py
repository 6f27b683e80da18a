"""Build the legend, which explains the badges that an API uses."""

from collections.abc import Iterable, Iterator

from apiglot.document import phrases
from apiglot.document.fields.badges import BADGE_TYPES, add_short_default
from apiglot.document.nodes import (
    Badge,
    BodyFields,
    Details,
    Entry,
    LegendRow,
    Page,
    Partial,
    PathDetails,
    ResourcePage,
    Section,
)
from apiglot.document.traversal import BLOCK_TYPES, attributes_with_text

LEGEND_ANCHOR = "Badges"
BREAKING = Badge(id="breaking", label=phrases.CHANGE_BREAKS, warning=True)
MAY_BREAK = Badge(id="may-break", label=phrases.CHANGE_MAY_BREAK, warning=True)


def format_legend_anchor(badge: Badge) -> str:
    """Return the anchor of a badge's line in the legend, as `parts/legend.md.j2` prints it."""
    return f"{LEGEND_ANCHOR}-{badge.id}"


def build_legend(
    nodes: Iterable[Page | Partial], *, is_kubernetes: bool, has_releases: bool = False
) -> tuple[LegendRow, ...]:
    """Return a row for every type of badge, and mark the rows of the badges that the nodes show.

    Args:
        nodes: The pages and partials of the reference.
        is_kubernetes: Whether the API has built-in kinds. The alpha version of a CRD is served like any other.
        has_releases: Whether the site has a page of changes, whose badges then follow the others.
    """
    on_pages: set[str] = set()
    in_trees: set[str] = set()
    for node in _walk(nodes):
        on_pages.update(_iter_page_badges(node))
        in_trees.update(_iter_tree_badges(node))
    # The home page and the field trees link to the legend, so it is never empty.
    used = (on_pages | in_trees) or {"required"}
    tree_only = in_trees - on_pages

    rows = []
    for name, badge_type in BADGE_TYPES.items():
        label = badge_type.label
        if badge_type.placeholder:
            label = label.filled(**{badge_type.placeholder: "…"})
        meaning = phrases.CUSTOM_ALPHA_MEANING if name == "alpha" and not is_kubernetes else badge_type.meaning
        badge = Badge(id=name, label=label, warning=badge_type.is_warning)
        rows.append(LegendRow(badge=badge, meaning=meaning, is_used=name in used, is_tree_only=name in tree_only))
    if has_releases:
        rows.append(LegendRow(badge=BREAKING, meaning=phrases.CHANGE_BREAKS_MEANING))
        rows.append(LegendRow(badge=MAY_BREAK, meaning=phrases.CHANGE_MAY_BREAK_MEANING))
    return tuple(rows)


def _walk(roots: Iterable[object]) -> Iterator[object]:
    """Yield the nodes and all nodes below them in any order, without the blocks of descriptions."""
    pending = list(roots)
    while pending:
        node = pending.pop()
        if isinstance(node, tuple):
            pending += node
        elif node and not isinstance(node, BLOCK_TYPES):
            yield node
            if not isinstance(node, Details):
                pending += [getattr(node, attribute) for attribute in attributes_with_text(node)]


def _iter_page_badges(node: object) -> Iterator[str]:
    """Yield the names of the badges that a node shows in every output."""
    if isinstance(node, Entry) and node.required:
        yield "required"
    for badge in getattr(node, "badges", ()):
        yield badge.id


def _iter_tree_badges(node: object) -> Iterator[str]:
    """Yield the names of the badges in a node's field tree, which adds short defaults and the badges of each path."""
    rows: Iterable[Details | PathDetails] = ()
    if isinstance(node, Section):
        rows = (entry.details for entry in node.fields)
    elif isinstance(node, BodyFields):
        rows = (entry.details for entry in node.entries)
    elif isinstance(node, ResourcePage):
        rows = node.path_facts

    for row in rows:
        for badge in add_short_default(row.badges, row.default_json):
            yield badge.id
