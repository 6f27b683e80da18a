"""Decide which page shows each type. This uses the whole import, so that `--only` does not move types.

A type belongs to the nearest kind that refers to it, by breadth-first search over reversed references. Container is two
steps from Pod and further from Deployment, so Pod's page shows it. After a tie, a type gets a common page of its own.
`PodSpec`, `PodStatus` and `PodList` stay with Pod, whoever else uses them.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from apiglot.model.api import Definition
from apiglot.model.conventions import is_common, is_kind
from apiglot.model.order import find_item_type, sort_for_reading, used_types
from apiglot.model.types import Ref


class Ownership(NamedTuple):
    """The page of each definition."""

    pages: dict[str, tuple[str, ...]]
    """Owner's full name -> full names of the definitions on its page, in the order of the page; the owner first."""
    common: tuple[str, ...]
    """The first type of each common page, sorted."""


def assign_pages(
    definitions: Mapping[str, Definition], page_kinds: Iterable[str], roots: Mapping[str, str] | None = None
) -> Ownership:
    """Assign every definition to a page.

    `page_kinds` has the full names of the kinds with a page. `roots` maps each inline type to the named type that
    contains it, whose page it shares.
    """
    roots = roots or {}
    served_kinds = frozenset(page_kinds)
    lists = _find_lists(definitions, served_kinds)
    # A kind that no path serves owns its types too.
    all_kinds = {name for name, definition in definitions.items() if is_kind(definition)}
    owners = served_kinds | (all_kinds - lists.keys() - roots.keys())
    fixed_owners = {}
    for kind in sorted(owners):
        for name in _find_spec_and_status(definitions[kind], definitions):
            fixed_owners[name] = kind
    fixed_owners |= lists
    users = _index_users(definitions)
    pages: defaultdict[str, list[str]] = defaultdict(list)
    for name in definitions:
        outermost = name
        while outermost in roots:
            outermost = roots[outermost]
        owner = outermost if outermost in owners else fixed_owners.get(outermost, "")
        if not owner and not is_common(outermost):
            owner = _nearest_owner(outermost, users, owners)
        # A type that no kind owns starts a common page.
        pages[owner or outermost].append(name)
    return Ownership(
        pages={owner: _in_order(owner, names, definitions) for owner, names in pages.items()},
        common=tuple(sorted(pages.keys() - served_kinds)),
    )


def _find_lists(definitions: Mapping[str, Definition], kinds: frozenset[str]) -> dict[str, str]:
    """Map each List type to the kind that it lists."""
    lists = {}
    for name in definitions.keys() - kinds:
        item = definitions.get(find_item_type(definitions[name]))
        metadata_types = [str(field.type) for field in definitions[name].fields if field.name == "metadata"]
        if item and is_kind(item) and all(type_.endswith(".ListMeta") for type_ in metadata_types):
            lists[name] = item.name
    return lists


def _find_spec_and_status(kind: Definition, definitions: Mapping[str, Definition]) -> Iterable[str]:
    """The kind's field types called `<Kind>Spec` and `<Kind>Status`."""
    called = {f"{kind.short_name}Spec", f"{kind.short_name}Status"}
    for field in kind.fields:
        if isinstance(field.type, Ref) and not is_common(field.type.name):
            named = definitions.get(field.type.name)
            if named and named.short_name in called:
                yield named.name


def _index_users(definitions: Mapping[str, Definition]) -> Mapping[str, set[str]]:
    """Map each definition to the definitions that reference it."""
    users: defaultdict[str, set[str]] = defaultdict(set)
    for user, definition in definitions.items():
        for name in used_types(definition):
            users[name].add(user)
    return users


def _nearest_owner(name: str, users: Mapping[str, set[str]], owners: frozenset[str]) -> str:
    """Return the closest kind that references a type, or "" if there is a tie or none."""
    level = {name}
    seen = {name}
    while level:
        level = {user for inner in level for user in users.get(inner, ())} - seen
        seen |= level
        if nearest := level & owners:
            return nearest.pop() if len(nearest) == 1 else ""
    return ""


def _in_order(owner: str, members: Iterable[str], definitions: Mapping[str, Definition]) -> tuple[str, ...]:
    others = (definitions[name] for name in members if name != owner)
    return tuple(definition.name for definition in sort_for_reading((definitions[owner], *others)))
