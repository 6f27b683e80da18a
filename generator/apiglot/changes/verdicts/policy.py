"""Apply a project's stability setting and level overrides."""

from collections.abc import Iterable

from msgspec.structs import replace

from apiglot.changes.change import LEVELS, Change
from apiglot.changes.pages import PAGE_RULES
from apiglot.changes.rules import RULE_IDS, SUBTYPE_ADDED, SUBTYPE_ADDED_KEY, classify
from apiglot.config import FILE_NAME, Diff
from apiglot.errors import ConfigError
from apiglot.model.suggestions import suggest_name

_STABLE = 0
_ALPHA = 2


def apply_policy(changes: Iterable[Change], policy: Diff) -> list[Change]:
    """Return the changes with the levels that the policy gives them. Their effects stay the same.

    Raises:
        ConfigError: The policy names an unknown rule.
    """
    check_policy(policy, where=FILE_NAME)
    return [_limit_level(_apply_stability_and_overrides(change, policy), policy) for change in changes]


def check_policy(policy: Diff, *, where: str) -> None:
    """Raise a ConfigError if the policy names an unknown rule. `where` is the file that has the policy."""
    known = (*RULE_IDS, *PAGE_RULES, SUBTYPE_ADDED_KEY)
    for rule in policy.levels:
        if rule not in known:
            hint = suggest_name(rule, known) or "; reports show each rule id in brackets"
            raise ConfigError(f"Unknown rule {rule!r} in diff.levels{hint}", where=where)


def _limit_level(change: Change, policy: Diff) -> Change:
    """Limit the level of a change that is unreleased, announced, or made by Kubernetes or an overlay."""
    # `LEVELS` starts with the most severe, so `max` picks the milder level.
    level = change.level
    if change.unreleased:
        level = max(level, policy.unreleased, key=LEVELS.index)
    if change.embedded:
        level = max(level, policy.embedded, key=LEVELS.index)
    if change.by_overlay:  # An overlay corrects the reference. The server that clients use stays as it is.
        level = max(level, "warning", key=LEVELS.index)
    if change.is_due:
        level = max(level, policy.deprecated, key=LEVELS.index)
    return change if level == change.level else replace(change, level=level, lowered_from=change.level)


def _apply_stability_and_overrides(change: Change, policy: Diff) -> Change:
    if change.level == "hidden":
        return change
    if change.unstable:
        change = classify(replace(change, stage=_ALPHA), change.adjustment)
    elif policy.stability == "stable":
        change = classify(replace(change, stage=_STABLE), change.adjustment)
    # An override can hide a change without effect, but not raise its level.
    has_no_effect = change.adjustment in ("equivalent", "respelled", "implied") or change.variant == "same-shape"
    level = policy.levels.get(change.rule, change.level)
    if change.variant == SUBTYPE_ADDED:
        level = policy.levels.get(SUBTYPE_ADDED_KEY, level)
    if has_no_effect and level != "hidden":
        return change
    return replace(change, level=level)
