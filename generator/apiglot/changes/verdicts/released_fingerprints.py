"""Rebuild changes as earlier releases reported them, because stored acknowledgements have those fingerprints.

Only acknowledgements.py uses this module. Nothing here affects which changes the diff finds, or their levels.
"""

import json
from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import Any

from msgspec.structs import replace

from apiglot.changes.change import Change, is_at_or_below
from apiglot.changes.rules import generalize_variant
from apiglot.changes.shared_changes import assign_operations, get_part, split_by_operation
from apiglot.model.conditions import is_condition
from apiglot.model.types import Json


class FormerForms:
    """The changes of one comparison, as releases up to 0.9 reported moved fields and conditions."""

    def __init__(self, changes: Sequence[Change]) -> None:
        self._current = changes
        self._before_move = _find_moved_fields(changes)
        before_move = (self._before_move.get(change, change) for change in changes)
        self.changes = tuple(part for change in before_move for part in _split_condition(change, changes))
        """All former changes. Each keyword of a condition also counted in the fingerprint of a subtree."""

    def list_forms(self, change: Change) -> list[list[Change]]:
        """Return each set of changes that once stood for this one."""
        change = self._before_move.get(change, change)
        forms = [_split_condition(change, self._current)]
        if condition := _read_condition(change):
            # 0.8 left out the unchanged keywords too, and put each condition after the first into an `allOf`.
            changed_keywords = Json(_find_changed_keywords(change, self._current), keep_order=True)
            forms.append([_with_schema_rule(change, changed_keywords)])
            forms.append([_with_schema_rule(change, Json({"allOf": [condition]}))])
        return forms


def join_split_changes(changes: Iterable[Change]) -> dict[Change, Change]:
    """Map each change that Apiglot 0.5 merged with others to that merged change. Other changes are left out.

    That release merged the changes to operations that differ only in a deprecation, a tag or `contents`.
    """
    groups: defaultdict[tuple[str, ...], list[Change]] = defaultdict(list)
    for change in changes:
        if change.operations and change.rule not in ("operation-added", "operation-removed"):
            variant = generalize_variant(change.variant)
            groups[change.rule, variant, get_part(change), change.base, change.revision].append(change)

    joined: dict[Change, Change] = {}
    for group in groups.values():
        if len(group) > 1:
            owners = {}
            for change in group:
                for single in split_by_operation(change):
                    owners[single.operations[0]] = single.gvk, single.page
            merged = assign_operations(group[0], get_part(group[0]), owners)
            joined.update(dict.fromkeys(group, merged))
    return joined


def _find_moved_fields(changes: Sequence[Change]) -> dict[Change, Change]:
    """Map each change at or below a moved field to the removal or addition of the field, which stood for them all.

    When `Pet` was split into `Cat` and `Dog`, releases up to 0.9 reported `Pet.name` as removed.
    """
    former_changes: dict[Change, Change] = {}
    for move in changes:
        if move.rule != "field-moved":
            continue
        former = replace(move, rule="field-removed" if move.base else "field-added")
        former_changes |= {change: former for change in changes if is_at_or_below(change.path, move.path)}
    return former_changes


def _split_condition(change: Change, changes: Iterable[Change]) -> list[Change]:
    """Return one change for each changed keyword of a condition, as up to 0.7. Any other change is returned alone.

    Today, an edit of only `then` is reported as the removal and the addition of the whole `if`, `then` and `else`.
    """
    keywords = _find_changed_keywords(change, changes)
    if not keywords:
        return [change]
    return [_with_schema_rule(change, Json({keyword: schema})) for keyword, schema in keywords.items()]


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
