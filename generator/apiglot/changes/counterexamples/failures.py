"""Tell whether a manifest fails because of one particular change.

A revision usually has several changes, so an error alone proves nothing. If the `maximum` of `spec.watts` was lowered,
only an error with the keyword `maximum` and the path `spec.watts` counts.
"""

import math
from typing import Any, NamedTuple

from msgspec.structs import replace

from apiglot.changes.change import Change, Outcome
from apiglot.changes.conversion import list_lost_fields
from apiglot.changes.counterexamples.manifests import iter_values_at
from apiglot.changes.models import ModelPair
from apiglot.changes.schemas.nodes import Route, SchemaNode
from apiglot.kubernetes.schema import Path
from apiglot.kubernetes.validation.problem import Problem
from apiglot.kubernetes.validation.validator import Result
from apiglot.model.types import Array, GroupVersionKind, Json, Map

UNSERVED_RULES = ("kind-removed", "version-removed", "version-unserved")
DEFAULT_RULES = ("default-added", "default-changed", "default-removed")
PRUNING_RULES = (
    "field-removed", "field-added", "type-changed", "preserve-unknown-fields-removed", "embedded-resource-removed",
    "status-subresource-added", "version-mismatch-added",
)  # fmt: skip
"""The rules whose proof can be a value that the server drops instead of refusing it."""
_KEYWORDS_BY_PREFIX = {
    "enum-": ("enum",),
    "pattern-": ("pattern",),
    "list-type-": ("x-kubernetes-list-type",),
    "map-keys-": ("x-kubernetes-list-type",),
    "one-of-": ("oneOf", "anyOf", "not"),
    "type-": ("type", "format"),
    "embedded-resource-added": ("required",),
}
"""The validator's keywords for the rules that start with each prefix."""
PROVABLE_PREFIXES = (
    *UNSERVED_RULES, *DEFAULT_RULES, *PRUNING_RULES, *_KEYWORDS_BY_PREFIX,
    "field-", "nullable-", "bound-", "validation-", "schema-",
)  # fmt: skip
"""The starts of the ids of all rules whose failures this module recognizes."""
_ANY_DEPTH = math.inf


class Failure(NamedTuple):
    """What the revision does to a manifest. The attributes are those of `Counterexample`."""

    outcome: Outcome
    path: Path
    message: str


class FailureMatcher:
    """Recognizes the failures that one change causes. `route` leads to the changed value."""

    def __init__(self, change: Change, route: Route) -> None:
        self._change = change
        self._route = route

    def find_failure(self, before: Result, after: Result) -> Failure | None:
        """Return a failure that the change causes, given a manifest's results with the base and with the revision."""
        rule = self._change.rule
        if rule in UNSERVED_RULES:
            return Failure("unserved", (), "The server answers 404 Not Found")

        old_values = dict(iter_values_at(before.value, self._route))
        if rule == "enum-value-removed":
            # Each removed value is a change of its own, and another removed value does not prove it.
            has_removed_value = any(Json(value).text == self._change.base for value in old_values.values())
            if not has_removed_value:
                return None

        for problem in after.errors:
            if self.matches(problem):
                return Failure("refused", problem.path, problem.message)
        if after.is_valid and rule in DEFAULT_RULES:
            new_values = dict(iter_values_at(after.value, self._route))
            return _find_changed_value(old_values, new_values)
        if after.is_valid and rule in PRUNING_RULES:
            return self._find_dropped_value(old_values, after)
        return None

    def _find_dropped_value(self, old_values: dict[Path, Any], after: Result) -> Failure | None:
        rule = self._change.rule
        if rule in ("status-subresource-added", "version-mismatch-added"):
            # The schema still has the field, but the endpoint or the storage version drops any value of it.
            dropped = list(old_values)
        elif rule in ("preserve-unknown-fields-removed", "embedded-resource-removed"):
            # These two markers are on an object, and the server drops that object's direct children.
            dropped = [path for path in after.pruned if _is_at(path, self._route, max_depth=1)]
        else:
            dropped = [path for path in after.pruned if _is_at(path, self._route, max_depth=_ANY_DEPTH)]
        for path in dropped:
            if path:  # The empty path is the manifest itself.
                return Failure("pruned", path, "the server does not store this value")
        return None

    def matches(self, problem: Problem) -> bool:
        """Return whether a manifest's validation error has the keyword and the location of the change."""
        change = self._change
        if problem.keyword == "format" and problem.rule == "int32":
            return False  # The server does not enforce it.
        if change.rule.startswith("nullable-"):
            # The server either refuses the null, or drops it and then misses the field.
            return _is_at(problem.path, self._route) or self._matches_omission(problem)
        if is_shown_by_omission(change):
            return self._matches_omission(problem)
        if change.rule == "field-added":
            return _is_at(problem.path, self._route, max_depth=_ANY_DEPTH)
        if change.rule.startswith(("validation-", "schema-")):
            new_rule = change.revision_expression or change.revision
            return problem.rule == new_rule and _is_at(problem.path, self._route, max_depth=_ANY_DEPTH)
        return problem.keyword in _list_keywords(change) and _is_at(problem.path, self._route, _get_error_depth(change))

    def matches_in_value(self, problem: Problem) -> bool:
        """Like `matches`, for the changed value validated alone, so that the error's path starts at that value."""
        return self.matches(replace(problem, path=(*self._route, *problem.path)))

    def _matches_omission(self, problem: Problem) -> bool:
        """Return whether the enclosing object has an error because the manifest omits the changed field."""
        if not _is_at(problem.path, self._route[:-1]):
            return False
        if problem.keyword == "required":
            return self._change.field in problem.missing
        # A default decides whether the field is set, which matters to keywords such as `maxProperties` and `oneOf`.
        depends_on_set_fields = problem.keyword.endswith(("Properties", "Of", "not"))
        return depends_on_set_fields and self._change.adjustment == "undecided"


def is_shown_by_omission(change: Change) -> bool:
    """Return whether a change shows in a manifest that omits the field, as a default or a required field does."""
    if change.rule == "field-added":
        # A new field in an object that kept unknown fields shows in a manifest that sets it.
        return change.adjustment != "was-unchecked"
    return change.rule in DEFAULT_RULES or change.rule == "field-became-required"


def find_route(change: Change, gvk: GroupVersionKind, models: ModelPair) -> Route:
    """Return the route from a kind to the value at which a change shows. It is empty if the base has no such value."""
    # These two changes are reported for the whole kind, but show at one field.
    if change.rule == "version-mismatch-added":
        lost_fields = list_lost_fields(models, gvk)
        return lost_fields[0] if lost_fields else ()
    if change.rule == "status-subresource-added":
        return ("status",)

    route = _find_route_to_type(models.base.get_root(gvk), change.type)
    if route is None:
        return ()
    owner = change.type
    if change.field:
        route = (*route, change.field)
        owner += f".{change.field}"
    # The path `Lamp.grid[][] maximum` is two lists below its owner, `Lamp.grid`.
    brackets, _, _ = change.path.removeprefix(owner).partition(" ")
    item_steps = (None,) * brackets.count("[]")
    return route + item_steps


def _find_route_to_type(root: SchemaNode, type_name: str) -> Route | None:
    """Return the shortest route to a definition, by breadth-first search."""
    queue: list[tuple[Route, SchemaNode]] = [((), root)]
    seen: set[str] = set()
    for route, node in queue:
        if type_name in node.names:
            return route
        if seen.isdisjoint(node.names):
            seen.update(node.names)
            for name in node.fields:
                queue.append(((*route, name), node.get_child(name)))
            if isinstance(node.type, Array | Map):
                queue.append(((*route, None), node.item))
    return None


def _find_changed_value(old_values: dict[Path, Any], new_values: dict[Path, Any]) -> Failure | None:
    for path in old_values | new_values:
        if old_values.get(path) != new_values.get(path):
            old = Json(old_values[path]) if path in old_values else "unset"
            new = Json(new_values[path]) if path in new_values else "unset"
            return Failure("changed", path, f"was {old}, is now {new}")
    return None


def _list_keywords(change: Change) -> tuple[str, ...]:
    """Return the keywords with which the validator reports a violation of a changed constraint."""
    if change.rule.startswith("bound-"):
        _, _, keyword = change.path.rpartition(" ")  # `Lamp.watts maximum`
        return (keyword,)
    for prefix, keywords in _KEYWORDS_BY_PREFIX.items():
        if change.rule.startswith(prefix):
            return keywords
    return ()


def _get_error_depth(change: Change) -> float:
    """Return how many steps below the changed value the validator may report the error."""
    if change.rule == "type-changed":
        return _ANY_DEPTH
    if change.rule.startswith(("list-", "map-")):
        return 1  # A duplicate is reported at the item.
    return 0


def _is_at(path: Path, route: Route, max_depth: float = 0) -> bool:
    """Return whether a path follows a route to its end, and goes at most `max_depth` steps further."""
    # In a route, None matches any index or key.
    follows_route = all(step in (None, key) for step, key in zip(route, path, strict=False))
    return follows_route and 0 <= len(path) - len(route) <= max_depth
