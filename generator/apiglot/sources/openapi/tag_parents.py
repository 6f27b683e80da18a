"""Turn the `parent` of OpenAPI 3.2's tags into groups. The sidebar has one level of those."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping


def group_by_root(parents: Mapping[str, str]) -> dict[str, list[str]]:
    """Return each outermost tag that has nested ones, with itself and then all of those, depth first.

    Args:
        parents: The parent of each tag, or "", in the author's order. A tag in or below a cycle is in no group.
    """
    children: defaultdict[str, list[str]] = defaultdict(list)
    for name, parent in parents.items():
        if parent:
            children[parent].append(name)

    groups: dict[str, list[str]] = {}
    for root, parent in parents.items():
        waiting = [root] if not parent and root in children else []
        while waiting:
            name = waiting.pop()
            groups.setdefault(root, []).append(name)
            waiting += reversed(children.get(name, ()))
    return groups
