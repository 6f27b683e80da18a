"""The forms in which earlier releases reported a changed `if`, `then` and `else`. Acknowledgements refer to them.

An edit of only `then` is reported as the removal and the addition of the whole condition. Stored acknowledgements can
have the fingerprints of `{"then": ...}` alone, so these functions rebuild the changes that have those fingerprints.
"""

from __future__ import annotations

import json
from collections.abc import Iterable
from typing import Any

from msgspec.structs import replace

from apiglot.changes.change import Change
from apiglot.model.conditions import is_condition
from apiglot.model.types import Json


def split_condition(change: Change, changes: Iterable[Change]) -> list[Change]:
    """Return one change for each changed keyword of a condition, as up to 0.7. Any other change is returned alone."""
    keywords = _find_changed_keywords(change, changes)
    if not keywords:
        return [change]
    return [_with_schema_rule(change, Json({keyword: schema})) for keyword, schema in keywords.items()]


def list_former_forms(change: Change, changes: Iterable[Change]) -> list[list[Change]]:
    """Return each set of changes that once stood for this one.

    0.8 left out the unchanged keywords too, and put each condition after the first into an `allOf`.
    """
    forms = [split_condition(change, changes)]
    if condition := _read_condition(change):
        changed_keywords = Json(_find_changed_keywords(change, changes), keep_order=True)
        inside_all_of = Json({"allOf": [condition]})
        forms.append([_with_schema_rule(change, changed_keywords)])
        forms.append([_with_schema_rule(change, inside_all_of)])
    return forms


def _find_changed_keywords(change: Change, changes: Iterable[Change]) -> dict[str, Any]:
    """Return the keywords in which a removed condition differs from the one added at its path, or vice versa."""
    keywords = _read_condition(change)
    if not keywords:
        return {}
    for other in changes:
        if other.path == change.path and other.rule != change.rule:
            counterpart = _read_condition(other)
            keywords = {keyword: schema for keyword, schema in keywords.items() if counterpart.get(keyword) != schema}
    return keywords


def _read_condition(change: Change) -> dict[str, Any]:
    """Return the added or removed rule if it is a condition, and otherwise nothing."""
    text = change.base or change.revision
    if not (change.rule.startswith("schema-rule-") and text.startswith("{")):
        return {}
    rule: dict[str, Any] = json.loads(text)
    return rule if is_condition(rule) else {}


def _with_schema_rule(change: Change, rule: Json) -> Change:
    return replace(change, base=str(rule)) if change.base else replace(change, revision=str(rule))
