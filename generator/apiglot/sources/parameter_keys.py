"""Choose the key under which each distinct parameter is stored and translated once.

The key is the parameter's name. Different parameters with one name are told apart by the operations that use them
(`fieldManager.patch`), or else by a hash.
"""

from __future__ import annotations

import hashlib
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from itertools import count

import msgspec

from apiglot.model.api import Facts, Operation, Parameter
from apiglot.model.parameter_identity import strip_wording
from apiglot.model.types import Json
from apiglot.sources.openapi.reader import ParsedOperation
from apiglot.sources.paths import parse_path

_OF_A_KIND = re.compile(r"(?:The )?name of the (\S+?)\.?\Z")
_HASHED = re.compile(r"\.[0-9a-f]{6}\Z")
_UNSAFE = re.compile(r"[^A-Za-z0-9_.$~-]+")


def assign_keys(found: Iterable[ParsedOperation]) -> dict[Parameter, str]:
    """Return the key of each distinct parameter of some operations.

    Parameters that differ only in what a hash ignores had one key in format 3. The first keeps it, and the others
    get a number after it.
    """
    stated: defaultdict[Parameter, list[Operation]] = defaultdict(list)
    for operation, parameters, _ in found:
        for parameter in parameters:
            stated[parameter].append(operation)
    twins: defaultdict[bytes, list[Parameter]] = defaultdict(list)
    for parameter in stated:
        twins[_identity(parameter)].append(parameter)

    keys = _assign_distinct_keys(
        {group[0]: [user for each in group for user in stated[each]] for group in twins.values()}
    )
    taken = {key.lower() for key in keys.values()}
    for first, *others in twins.values():
        numbered = (f"{keys[first]}.{number}" for number in count(2))
        keys.update(zip(others, (key for key in numbered if key.lower() not in taken), strict=False))
    return keys


def _assign_distinct_keys(users: Mapping[Parameter, list[Operation]]) -> dict[Parameter, str]:
    by_name: defaultdict[str, list[Parameter]] = defaultdict(list)
    for parameter in sorted(users, key=_identity):
        by_name[parameter.name].append(parameter)
    keys: dict[Parameter, str] = {}
    for name, namesakes in by_name.items():
        keys |= _distinguish_namesakes(name, namesakes, users)
    # A key that two would share, letter case aside since it names a file, goes to neither without a hash.
    counts = Counter(key.lower() for key in keys.values())
    return {
        parameter: key if counts[key.lower()] == 1 else f"{key}.{_hash(parameter)}" for parameter, key in keys.items()
    }


def reuse_hashed_keys(keys: dict[Parameter, str], existing: tuple[Parameter, ...]) -> dict[Parameter, str]:
    """Keep the hashed key of a parameter whose constraints or words change, because overlays and pages name it."""
    taken = set(keys.values())
    free = {
        (each.name, each.location, each.description): each.key
        for each in existing
        if _HASHED.search(each.key) and each.key not in taken
    }
    known = {each.key for each in existing}
    unknown = [each for each, key in keys.items() if _HASHED.search(key) and key not in known]
    reused = {}
    for each in unknown:
        if key := free.pop((each.name, each.location, each.description), ""):
            reused[each] = key
    gone = [each for each in existing if each.key in free.values()]
    return keys | reused | _match_reworded([each for each in unknown if each not in reused], gone)


def _match_reworded(new: list[Parameter], gone: list[Parameter]) -> dict[Parameter, str]:
    """Return the former key of each new query parameter that is the only successor of the only one like it."""
    counts = Counter(map(strip_wording, new))
    former: defaultdict[Parameter, list[str]] = defaultdict(list)
    for parameter in gone:
        former[strip_wording(parameter)].append(parameter.key)
    matches = {}
    for parameter in new:
        schema = strip_wording(parameter)
        if parameter.location == "query" and counts[schema] == len(former[schema]) == 1:
            matches[parameter] = former[schema][0]
    return matches


def _distinguish_namesakes(
    name: str, parameters: list[Parameter], users: Mapping[Parameter, list[Operation]]
) -> dict[Parameter, str]:
    """Return keys for parameters with the same name. At most one gets the bare name."""
    keys: dict[Parameter, str] = {}
    for parameter in parameters:
        if parameter.location == "path" and (kind := _OF_A_KIND.match(parameter.description)):
            keys[parameter] = f"{name}.{kind[1]}"
    rest = [parameter for parameter in parameters if parameter not in keys]
    if len(rest) > 1:
        for labels in zip(*(_candidate_labels(users[parameter]) for parameter in rest), strict=True):
            for parameter, label in zip(rest, labels, strict=True):
                if label and labels.count(label) == 1:
                    keys.setdefault(parameter, f"{name}.{label}")
        rest = [parameter for parameter in rest if parameter not in keys]
    if rest:
        keys[max(rest, key=lambda parameter: len(users[parameter]))] = name
    for parameter in rest:
        keys.setdefault(parameter, f"{name}.{_hash(parameter)}")
    return {parameter: _UNSAFE.sub("-", key) for parameter, key in keys.items()}


def _candidate_labels(users: list[Operation]) -> tuple[str, ...]:
    """Return possible suffixes for a key, best first. One is empty if the operations disagree on it."""
    parts = [parse_path(operation.path) for operation in users]
    plural = _common_value(each.plural if each else "" for each in parts)
    subresource = _common_value(each.subresource if each else "" for each in parts)
    action = _common_value(operation.action or operation.method.lower() for operation in users)
    return (
        subresource,
        "" if action == "connect" else action,
        plural,
        f"{plural}.{subresource}" if plural and subresource else "",
    )


def _common_value(values: Iterable[str]) -> str:
    found = set(values)
    return found.pop() if len(found) == 1 else ""


def _identity(parameter: Parameter) -> bytes:
    return msgspec.json.encode(_hashed_attributes(parameter), enc_hook=_encode)


def _encode(value: object) -> str:
    return value.text if isinstance(value, Json) else str(value)


_HASHED_FACTS = (
    "title", "description", "default", "example", "examples", "enum", "values", "go_type", "nullable", "read_only",
    "deprecated", "minimum", "exclusive_minimum", "maximum", "exclusive_maximum", "multiple_of", "min_length",
    "max_length", "pattern", "min_items", "max_items", "unique_items", "min_properties", "max_properties", "list_type",
    "list_map_keys", "map_type", "patch_strategy", "patch_merge_key", "preserve_unknown_fields", "embedded_resource",
    "validations", "unions", "required_sets", "discriminator", "any_of", "other_rules", "badges", "items",
)  # fmt: skip
_HASH_INPUT = (*_HASHED_FACTS, "key", "name", "location", "type", "required", "style", "explode", "allow_reserved")
"""The attributes of format 3. Never extend or reorder them: hashes are part of keys, which overlays and pages use."""
_SINCE_FORMAT_2 = frozenset({"badges", "examples", "style", "explode"})
"""Attributes that count toward a hash only when set."""


def _hashed_attributes(parameter: Parameter) -> dict[str, object]:
    attributes = {name: getattr(parameter, name) for name in _HASH_INPUT}
    attributes["items"] = _remove_later_facts(parameter.items)
    attributes["examples"] = tuple(sorted(parameter.examples, key=lambda example: example.name))
    return {
        name: value for name, value in attributes.items() if value not in (None, "", ()) or name not in _SINCE_FORMAT_2
    }


def _remove_later_facts(items: Facts | None) -> Facts | None:
    if items is None:
        return None
    attributes = {name: getattr(items, name) for name in _HASHED_FACTS}
    attributes["items"] = _remove_later_facts(items.items)
    plain = Facts(**attributes)
    return None if plain == Facts() and plain != items else plain


def _hash(parameter: Parameter) -> str:
    return hashlib.sha256(_identity(parameter)).hexdigest()[:6]
