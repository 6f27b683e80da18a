"""Report the `if`, `then` and `else` of a schema as one change. The model keeps each keyword as a rule of its own."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable
from typing import Any

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.model.types import Json

_KEYWORDS = ("if", "then", "else")


def join_conditions(changes: Iterable[Change]) -> list[Change]:
    """Return the changes, with one for the keywords of a condition that have the same location and verdict."""
    others = []
    groups: defaultdict[Change, list[Change]] = defaultdict(list)
    for change in changes:
        if _read_condition(change):
            groups[replace(change, base="", revision="")].append(change)
        else:
            others.append(change)
    return others + [change for parts in groups.values() for change in _join(parts)]


def split_condition(change: Change) -> list[Change]:
    """Return one change for each keyword of a condition, as up to Apiglot 0.7. Any other is returned alone."""
    keywords = _read_condition(change).items()
    return [_set_rule(change, Json({keyword: schema})) for keyword, schema in keywords] or [change]


def _join(parts: list[Change]) -> list[Change]:
    """Leave the parts alone if a keyword repeats: the type inherits a second condition."""
    stated = {keyword: schema for part in parts for keyword, schema in _read_condition(part).items()}
    if len(parts) == 1 or len(stated) != len(parts):
        return parts
    in_reading_order = {keyword: stated[keyword] for keyword in _KEYWORDS if keyword in stated}
    return [_set_rule(parts[0], Json(in_reading_order, keep_order=True))]


def _read_condition(change: Change) -> dict[str, Any]:
    """Return the added or removed rule if it has only the keywords of a condition, and otherwise nothing."""
    text = change.base or change.revision
    if not (change.rule.startswith("schema-rule-") and text.startswith("{")):
        return {}
    rule: dict[str, Any] = json.loads(text)
    return rule if rule.keys() <= set(_KEYWORDS) else {}


def _set_rule(change: Change, rule: Json) -> Change:
    return replace(change, base=str(rule)) if change.base else replace(change, revision=str(rule))
