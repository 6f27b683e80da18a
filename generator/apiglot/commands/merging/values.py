"""Merge three versions of the plain data of a model file or a record. None stands for an absent value.

This is a three-way merge by key. From `{"a": 1, "b": 1}`, the versions `{"a": 2, "b": 1}` and `{"a": 1, "b": 3}` give
`{"a": 2, "b": 3}`. Types, fields and operations are matched by name, not by position.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any

from apiglot.model.overlays.patches import CHILDREN, IDENTITY

_NAMED_LISTS = ("groups", "former")
"""The lists at the top of api.yaml whose items are independent of each other."""


def merge_value(base: Any, first: Any, second: Any) -> Any:
    """Return the version that changed. If both did, the first wins."""
    return second if _is_same(first, base) else first


def merge_mappings[KeyT](
    base: Mapping[KeyT, Any], first: Mapping[KeyT, Any], second: Mapping[KeyT, Any]
) -> dict[KeyT, Any]:
    """Apply `merge_value` to each key."""
    merged = {key: merge_value(base.get(key), first.get(key), second.get(key)) for key in _unite_keys(first, second)}
    return {key: value for key, value in merged.items() if value is not None}


def merge_entry(base: Any, first: Any, second: Any, section: str = "") -> Any:
    """Merge a model file, or one of the entries in its list `section`. Where both changed one attribute, `first` wins.

    An attribute is never merged inside, because the record of the import has one digest for it.
    """
    if not (isinstance(first, dict) and isinstance(second, dict)):
        return merge_value(base, first, second)
    base = base if isinstance(base, dict) else {}
    # `default: null` is a value, but None means absent to `merge_mappings`. So each value is wrapped in a list.
    wrapped = merge_mappings(_wrap_values(base), _wrap_values(first), _wrap_values(second))
    merged = {key: value for key, [value] in wrapped.items()}

    list_keys = list(CHILDREN.get(section, ()))
    if not section:  # The top level of a file.
        list_keys += _NAMED_LISTS
    for key in list_keys:
        lists = [version.get(key, []) for version in (base, first, second)]
        if any(lists) and all(isinstance(items, list) for items in lists):
            merged[key] = _merge_list(key, *lists)
    return merged


def _wrap_values(mapping: Mapping[str, Any]) -> dict[str, list[Any]]:
    return {key: [value] for key, value in mapping.items()}


def _merge_list(section: str, *versions: list[Any]) -> list[Any]:
    base, first, second = (_index_items(section, version) for version in versions)
    merged = []
    for key in _unite_keys(first, second):
        item = merge_entry(base.get(key), first.get(key), second.get(key), section)
        if item is not None:
            merged.append(item)
    return merged


def _index_items(section: str, items: list[Any]) -> dict[str, Any]:
    return {_identify(section, item): item for item in items}


def _identify(section: str, item: Any) -> str:
    if section in IDENTITY and isinstance(item, dict):
        return repr([item.get(key) for key in IDENTITY[section]])
    return repr(item)


def _unite_keys[KeyT](first: Iterable[KeyT], second: Iterable[KeyT]) -> list[KeyT]:
    """Return the keys of both. One that only `second` has follows the same key as it does there."""
    shared = dict.fromkeys(first)
    followers: defaultdict[KeyT | None, list[KeyT]] = defaultdict(list)
    last_shared = None
    for key in second:
        if key in shared:
            last_shared = key
        else:
            followers[last_shared].append(key)

    keys = list(followers[None])
    for key in shared:
        keys += [key, *followers[key]]
    return keys


def _is_same(one: Any, other: Any) -> bool:
    # As text, since True equals 1.
    return repr(one) == repr(other)
