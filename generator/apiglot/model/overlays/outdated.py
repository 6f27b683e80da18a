"""Make the keys of a patch follow the source after it has changed their fact.

A patch sets `max_length: 254` over the source's 300. The import that finds 10 there adds a line to `based_on`:

    /patch/definitions/org.example.v1.Lamp/fields/label/max_length: 300

Pages say 10 until the author deletes that line. A key stays in force if the source's value could be private.

A list or a record, such as `responses` or `body`, gets a three-way merge instead:

    patch: 201, 409, 429    recorded: 201, 409    source: 201 reworded    pages: 201 reworded, 429

A patch that only adds items gets the source's new ones. Under any other, they wait for review, even if they seem to
replace others: nothing tells a renamed item from a private one.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from copy import deepcopy
from functools import reduce
from operator import getitem
from typing import Any, NamedTuple

from apiglot.model.api import Parameter
from apiglot.model.overlays.patches import CHILDREN, entry_name
from apiglot.model.storage.yaml_reader import join_pointer
from apiglot.model.types import Json, iter_references, parse_type

_SINGLE_FACTS = frozenset({
    "type", "default", "pattern", "sunset", "style", "list_type", "map_type", "scope", "version", "stage",
    "feature_gate",
})  # fmt: skip
"""Keys whose value a patch corrects as a whole. So is any key with a number or a boolean."""
_COMPOSITE_FACTS = frozenset({
    "enum", "items", "validations", "required_sets", "other_rules", "list_map_keys", "badges", "short_names",
    "categories", "parameters", "body", "responses", "consumes", "produces", "security", "headers", "content", "facts",
})  # fmt: skip
"""Keys whose list or record is merged. All other keys hold texts, examples, names or addresses."""
_NESTED_LISTS = ("examples", "values")
"""Inside a merged record these are merged too: the source can mark an example, or describe a private value."""


class PatchedKey(NamedTuple):
    """A key that a patch sets or removes, other than a list of named entries."""

    location: tuple[str, ...]
    """Its entry, such as `("operations", "GET /lamps")`; empty for a key of the page."""
    key: str
    value: Any
    entry: Mapping[str, Any] | None
    """That entry in the model file, if the file has it."""

    @property
    def pointer(self) -> str:
        """Its name under `based_on`."""
        return join_pointer(("patch", *self.location, self.key))

    @property
    def stated(self) -> Any:
        """The value in the model file."""
        return (self.entry or {}).get(self.key)

    @property
    def is_plain_correction(self) -> bool:
        """Whether it replaces one fact, as `maximum: 60` does. Removing a default could withhold a private URL."""
        if self.value is None:
            return isinstance(self.stated, int | float | None)
        return self.key in _SINGLE_FACTS or isinstance(self.value, int | float)

    @property
    def is_merged(self) -> bool:
        """Whether pages combine its value with the source's changes."""
        return self.key in _COMPOSITE_FACTS and self.value is not None and self.entry is not None

    def is_outdated(self, based_on: Mapping[str, Json]) -> bool:
        """Return whether it was written for another value than the model file has."""
        return self.pointer in based_on and based_on[self.pointer] != Json(self.stated)

    def may_omit_items(self, previous: Any) -> bool:
        """Return whether it removes a value, or does more than add to the list or record that it was written for."""
        if self.key == "type":
            return "oneOf(" in str(self.value)
        if not isinstance(self.value, list | dict):
            return self.value is None and not isinstance(previous, int | float)
        return not _only_adds(self.value, _or_empty(previous, like=self.value), Json(self.stated).value)

    def follows_source(self, previous: Any) -> bool:
        """Return whether pages take the source's change, given the value that the patch was written for."""
        if self.entry is None or self.is_merged:
            return True
        if self.key == "type" and self.value is not None:
            replaced_types = _list_types(previous) - _list_types(self.value)
            # The source may have renamed the type that the patch keeps off the pages.
            return not replaced_types or _list_types(self.stated) <= _list_types(self.value)
        return self.is_plain_correction


def iter_patched_keys(
    patch: Mapping[str, Any], entry: Mapping[str, Any] | None, location: tuple[str, ...] = ()
) -> Iterator[PatchedKey]:
    """Yield the keys of a patch that can become outdated. `entry` is the data of the model file.

    The removal of an entry and the mark `internal: true` always apply, so they are not among them.
    """
    section = location[-2] if location else ""
    if "values" in patch and "enum" not in patch:  # Pages list a described value as valid.
        yield PatchedKey(location, "enum", (), entry)
    for key, value in patch.items():
        if key not in CHILDREN.get(section, ()):
            if not (key == "internal" and value):
                yield PatchedKey(location, key, value, entry)
        elif isinstance(value, dict):
            children = {entry_name(key, child): child for child in (entry or {}).get(key, ())}
            for name, changes in value.items():
                if isinstance(changes, dict):
                    yield from iter_patched_keys(changes, children.get(name), (*location, key, name))


def omit_outdated_keys(
    patch: dict[str, Any], data: Mapping[str, Any], based_on: Mapping[str, Json], parameters: Iterable[Parameter]
) -> dict[str, Any]:
    """Return a patch whose outdated keys are merged, or left to the source. `data` is that of the model file."""
    result = deepcopy(patch)
    # Fields come first, because their type can be removed too.
    for patched in sorted(iter_patched_keys(patch, data), key=lambda patched: -len(patched.location)):
        if not patched.is_outdated(based_on):
            continue
        previous = based_on[patched.pointer].value
        if not patched.follows_source(previous):
            continue
        if patched.entry is None:  # The patch would bring back an entry that the source has removed.
            reduce(getitem, patched.location[:-1], result)[patched.location[-1]] = None
            continue
        changes = reduce(getitem, patched.location, result)
        stated = Json(patched.stated).value  # A model has tuples where a patch has lists.
        if patched.is_merged and patched.key in changes:
            own, old = patched.value, _or_empty(previous, like=patched.value)
            takes_new = _only_adds(own, old, stated)
            if patched.key == "parameters":
                changes[patched.key] = _merge_parameters(own, old, stated or [], parameters, takes_new=takes_new)
            else:
                changes[patched.key] = _merge(patched.key, own, old, stated, takes_new=takes_new)
        else:
            _suspend(changes, patched.key)
        if patched.key == "enum":
            _drop_invalid_meanings(changes, valid=changes.get("enum") or stated)
    return result


def _drop_invalid_meanings(changes: dict[str, Any], valid: Any) -> None:
    """Remove a patch's descriptions of the values that an enum lacks, because pages list each described value."""
    if valid and changes.get("values"):
        changes["values"] = [meaning for meaning in changes["values"] if meaning["value"] in valid]


def _suspend(changes: dict[str, Any], key: str) -> None:
    changes.pop(key, None)
    changes.pop(f"exclusive_{key}", None)  # It was written for the patch's limit.


def _or_empty(previous: Any, like: Any) -> Any:
    """Return a recorded list or record, or an empty one if the source had none or the author has edited `based_on`."""
    return previous if isinstance(previous, type(like)) else type(like)()


def _only_adds(own: Any, old: Any, new: Any) -> bool:
    """Return whether a patched value is the source's old one with additions that the source has never had.

    Any other patch may be meant to leave a new item out. Even a mere copy may: the source can drop a private item and
    bring it back.
    """
    return _leaves_out(own, old) and _leaves_out(own, new) and not (_leaves_out(old, own) or _marks_internal(own))


def _merge(key: str, own: Any, old: Any, new: Any, *, takes_new: bool) -> Any:
    """Return a patch's list or record with the source's changes from `old` to `new`.

    `takes_new` says whether to include the items and texts that only `new` has.
    """
    # Without an enum, every value is valid. So the patch has only left values out, or the source now takes them all.
    if key == "enum" and not (old and new):
        return [value for value in new or () if value in own]
    if isinstance(own, list):
        merged = _merge_items(key, own, old, new or [], takes_new=takes_new)
        # An empty `security` would say that no credential is needed.
        return own if key == "security" and new and not merged else merged
    if key == "body" and new is None:
        return None
    return _merge_keys(own, old, new or {}, takes_new=takes_new)


def _merge_keys(own: dict[str, Any], old: dict[str, Any], new: dict[str, Any], *, takes_new: bool) -> dict[str, Any]:
    """Merge a record, such as one response. A key that both sides have changed is treated like a key of the patch."""
    merged = dict(own)
    for key in old | new:
        patched, previous = PatchedKey((), key, own.get(key), new), old.get(key)
        if previous == patched.stated or (key == "internal" and patched.value):
            continue
        is_copy = patched.value == previous
        # A response's first header waits like a new item. Its first type is a plain fact.
        must_wait = previous is None and not takes_new and key not in _SINGLE_FACTS
        if patched.is_merged or (key in _NESTED_LISTS and patched.value):
            previous = _or_empty(previous, like=patched.value)
            value = _merge(key, patched.value, previous, patched.stated, takes_new=takes_new)
        elif (is_copy and not must_wait) or patched.follows_source(previous):
            value = patched.stated
        else:
            continue
        merged[key] = value
        if value is None:
            del merged[key]
    return merged


def _merge_items(key: str, own: list[Any], old: list[Any], new: list[Any], *, takes_new: bool) -> list[Any]:
    """Merge a list. The patch's additions and omissions stay, and the source's changes and removals apply."""
    own_items, old_items, new_items = (_index_items(key, items) for items in (own, old, new))
    dropped = old_items.keys() - new_items.keys()
    shown_new = new_items if takes_new else {}

    merged = {name: item for name, item in shown_new.items() if name not in old_items}
    for name, item in own_items.items():
        if name in dropped:
            continue
        if isinstance(item, dict) and name in new_items:
            merged[name] = _merge_keys(item, old_items.get(name, {}), new_items[name], takes_new=takes_new)
        else:
            merged[name] = item
    return [merged[name] for name in shown_new | own_items if name in merged]


def _merge_parameters(
    own: list[str], old: list[Any], new: list[str], parameters: Iterable[Parameter], *, takes_new: bool
) -> list[str]:
    """Merge the keys of an operation's parameters by their stems: a reworded `limit` can get the key `limit.tarts`."""
    stems = [{key: key.partition(".")[0] for key in map(str, keys)} for keys in (own, old, new)]
    # A stem identifies neither `id` beside `id.2`, nor a parameter with a dot in its name, such as `filter.age`.
    shared = {stem for version in stems for stem, count in Counter(version.values()).items() if count > 1}
    dotted_keys = {parameter.key for parameter in parameters if "." in parameter.name}
    shared |= {stem for key, stem in stems[-1].items() if key in dotted_keys}
    records = []
    for version in stems:
        records.append([{"name": key if stem in shared else stem, "key": key} for key, stem in version.items()])
    return [record["key"] for record in _merge_items("parameters", *records, takes_new=takes_new)]


def _index_items(key: str, items: list[Any]) -> dict[Json, Any]:
    """Return the items of a list by what identifies them: a code, a name, or the whole item."""
    indexed = {}
    for item in items:
        is_record = isinstance(item, dict) and key != "enum"
        name = item.get("code", item.get("name")) if is_record else None
        indexed[Json([name, item.get("media_type")] if name else item)] = item
    return indexed


def _list_types(expression: Any) -> set[str]:
    with suppress(ValueError):  # The source can have no type, and the author can edit `based_on`.
        return set(iter_references(parse_type(str(expression))))
    return set()


def _marks_internal(value: Any) -> bool:
    if isinstance(value, dict):
        return bool(value.get("internal")) or any(map(_marks_internal, value.values()))
    return isinstance(value, list) and any(map(_marks_internal, value))


def _leaves_out(stated: Any, patched: Any, key: str = "") -> bool:
    """Return whether a patched value lacks an item or a text of the source's, such as one of its responses."""
    if key in _SINGLE_FACTS and patched is not None:
        return False
    if isinstance(stated, dict) and isinstance(patched, dict):
        return any(_leaves_out(value, patched.get(name), name) for name, value in stated.items())
    if isinstance(stated, list) and isinstance(patched, list):
        return any(all(_leaves_out(item, other) for other in patched) for item in stated)
    # A number is no limit if it is an item of a list, or the value of an example.
    is_limit_or_flag = key not in ("", "value") and isinstance(stated, int | float | None)
    return stated != patched and not is_limit_or_flag
