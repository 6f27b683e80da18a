"""Give display labels to the badges that `kubernetes.badges.deciding` decides on.

A `BadgeFact` states what is true: `immutable`, but only in a Pod. `label_badges` turns it into a `Badge`, whose label
is a UI string: "immutable in Pod". A new badge needs a row in `BADGE_TYPES`; CONTRIBUTING.md has the other steps.
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Literal, NamedTuple

from apiglot.document import phrases
from apiglot.document.fields.constraints import format_default, format_value
from apiglot.document.nodes import Badge, Phrase
from apiglot.kubernetes.badges.record import BadgeFact, BadgeName
from apiglot.kubernetes.stages.maturity import StageHistory
from apiglot.kubernetes.stages.tables import format_release
from apiglot.model.types import Json


class BadgeType(NamedTuple):
    """How pages show one type of badge."""

    label: Phrase
    meaning: Phrase
    """Its explanation in the legend."""
    is_warning: bool = False
    placeholder: str = ""
    """The name of the label's placeholder, if it has one."""


BADGE_TYPES: dict[BadgeName | Literal["required", "changed"], BadgeType] = {
    "required": BadgeType(phrases.REQUIRED_FIELD, phrases.REQUIRED_MEANING),
    "default": BadgeType(phrases.DEFAULT_IN_TEXT, phrases.DEFAULT_MEANING, placeholder="value"),
    "immutable": BadgeType(phrases.IMMUTABLE, phrases.IMMUTABLE_MEANING),
    "read-only": BadgeType(phrases.READ_ONLY, phrases.READ_ONLY_MEANING),
    "deprecated": BadgeType(phrases.DEPRECATED_FIELD, phrases.DEPRECATED_MEANING, is_warning=True),
    "sunset": BadgeType(phrases.SUNSET, phrases.SUNSET_MEANING, is_warning=True, placeholder="date"),
    "alpha": BadgeType(phrases.ALPHA, phrases.ALPHA_MEANING, is_warning=True),
    "beta": BadgeType(phrases.BETA, phrases.BETA_MEANING, is_warning=True),
    "off-by-default": BadgeType(phrases.OFF_BY_DEFAULT, phrases.OFF_BY_DEFAULT_MEANING, is_warning=True),
    "since": BadgeType(phrases.SINCE, phrases.SINCE_MEANING, placeholder="release"),
    "changed": BadgeType(phrases.CHANGED_IN, phrases.CHANGED_MEANING, placeholder="release"),
}
"""The badges that stand beside a name, in the order of the legend. Pages, exports and search need no other list."""

FIELD_LABELS: dict[str, Phrase] = {name: badge_type.label for name, badge_type in BADGE_TYPES.items()}
# Many languages inflect "deprecated" to agree with its subject.
PARAMETER_LABELS = FIELD_LABELS | {"deprecated": phrases.DEPRECATED_PARAMETER}
OPERATION_LABELS = FIELD_LABELS | {"deprecated": phrases.DEPRECATED_OPERATION}
VERSION_LABELS = FIELD_LABELS | {"deprecated": phrases.DEPRECATED_VERSION}

# The wordings of a badge that is not true everywhere, by the badge's name.
_IN_KIND = {"default": phrases.DEFAULT_IN, "immutable": phrases.IMMUTABLE_IN, "read-only": phrases.READ_ONLY_IN}
_OUTSIDE_TEMPLATES = {"immutable": phrases.IMMUTABLE_OUTSIDE, "read-only": phrases.READ_ONLY_OUTSIDE}
_ELSEWHERE = {"default": phrases.DEFAULT_ELSEWHERE, "immutable": phrases.UPDATES_ELSEWHERE}

_MAX_DEFAULT_LENGTH = 32
"""The longest JSON of a schema's default that `add_short_default` shows as a badge."""

# The wordings of a stage, by the badge's name.
_GATE_WORDINGS_BY_STAGE = {"alpha": phrases.FEATURE_GATE_ALPHA, "beta": phrases.FEATURE_GATE_BETA}
_UNCONFIRMED = {"alpha": phrases.ALPHA_UNCONFIRMED, "beta": phrases.BETA_UNCONFIRMED}
_DATED_STAGES = {"alpha": phrases.ALPHA_AS_OF, "beta": phrases.BETA_AS_OF}
_STABLE = {"stable": phrases.STABLE_SINCE, "ungated": phrases.UNGATED_SINCE}
AMONG_CONSTRAINTS = frozenset({*_STABLE, "history", "feature-gate", "outdated-status"})
"""The badges that are shown as a constraint below the description, and so need no row in `BADGE_TYPES`."""
_HISTORIES = {
    ("added",): phrases.HISTORY_ADDED,
    ("added", "off"): phrases.HISTORY_ADDED_OFF,
    ("added", "on"): phrases.HISTORY_ADDED_ON,
    ("added", "stable"): phrases.HISTORY_ADDED_STABLE,
    ("added", "on", "stable"): phrases.HISTORY_ADDED_ON_STABLE,
    ("off",): phrases.HISTORY_OFF,
    ("on",): phrases.HISTORY_ON,
    ("stable",): phrases.HISTORY_STABLE,
}
"""The wording of a history, by the milestones whose release it names."""


def label_badges(resolved: Iterable[BadgeFact], labels: Mapping[str, Phrase] = FIELD_LABELS) -> tuple[Badge, ...]:
    """Return the badges to show beside a name. Feature gates and schema defaults are shown as constraints instead."""
    badges = []
    for fact in resolved:
        if fact.name in AMONG_CONSTRAINTS or is_schema_default(fact):
            continue
        is_inferred_default = fact.name == "default" and fact.origin == "inferred"
        badge = Badge(
            id=fact.name,
            label=_choose_label(fact, labels),
            warning=BADGE_TYPES[fact.name].is_warning,
            origin=fact.origin,
            note=phrases.STATED_IN_TEXT if is_inferred_default else None,
        )
        badges.append(badge)
    return tuple(badges)


def add_short_default(badges: tuple[Badge, ...], default_json: str) -> tuple[Badge, ...]:
    """Add a badge for a schema's default if it is short, for views that do not show the constraints."""
    if not default_json or len(default_json) > _MAX_DEFAULT_LENGTH:
        return badges
    if any(badge.id == "default" for badge in badges):
        return badges
    default = Json(json.loads(default_json))
    label = FIELD_LABELS["default"].filled(value=format_default(default))
    return (Badge(id="default", label=label), *badges)


def explain_missing_badges(stated: Iterable[BadgeFact], at_path: Iterable[BadgeFact]) -> Iterator[Phrase]:
    """Yield a note for each statement of a shared description that does not hold at a path.

    A container's `env` says "Cannot be updated." In a Deployment it has no `immutable` badge, so a note says where
    that sentence applies.
    """
    present = {badge.name for badge in at_path}
    for badge in stated:
        if badge.name in present:
            continue
        if badge.only_in and badge.name in _ELSEWHERE:
            yield _ELSEWHERE[badge.name].filled(kind=badge.only_in)
        elif badge.outside_templates and badge.name == "immutable":
            yield phrases.UPDATES_OUTSIDE


def is_schema_default(badge: BadgeFact) -> bool:
    """Return whether a badge is the schema's own default, which can be too long to show beside a name."""
    return badge.name == "default" and badge.origin == "schema" and not badge.only_in


def describe_feature_gate(resolved: tuple[BadgeFact, ...]) -> Iterator[Phrase]:
    """Yield the constraints that state a field's release history and feature gates, given its badges."""
    by_name = {}
    for badge in resolved:
        by_name[badge.name] = badge
        if badge.name in _STABLE:
            yield _STABLE[badge.name].filled(release=badge.release)
        elif badge.name == "history" and badge.history:
            yield _describe_history(badge.history)

    needed = by_name.get("feature-gate")
    disabled = by_name.get("off-by-default")
    if needed:
        # A gate that is off by default gets a constraint of its own below.
        disabled_gates = disabled.gates if disabled else ()
        other_gates = tuple(gate for gate in needed.gates if gate not in disabled_gates)
        if other_gates:
            stage = next((name for name in by_name if name in _GATE_WORDINGS_BY_STAGE), "")
            yield _describe_needed_gates(needed, other_gates, stage)
    if disabled:
        for gate in disabled.gates:
            yield _describe_disabled_gate(disabled, gate)

    if "outdated-status" in by_name:
        yield phrases.OUTDATED_STATUS


def is_about_gate(constraint: Phrase) -> bool:
    """Return whether a constraint names a feature gate."""
    return any(name == "gate" for name, _ in constraint.values)


def _describe_needed_gates(badge: BadgeFact, gates: tuple[str, ...], stage: str) -> Phrase:
    if badge.release:
        return phrases.FEATURE_GATE_ON.filled(gate=gates, release=badge.release)
    if badge.is_unconfirmed:
        return phrases.FEATURE_GATE_UNCONFIRMED.filled(gate=gates)
    return _GATE_WORDINGS_BY_STAGE.get(stage, phrases.FEATURE_GATE).filled(gate=gates)


def _describe_disabled_gate(badge: BadgeFact, gate: str) -> Phrase:
    if badge.history:  # The label of the badge has the release.
        return phrases.FEATURE_GATE.filled(gate=gate)
    return phrases.FEATURE_GATE_OFF.filled(gate=gate, release=badge.release)


def _describe_history(history: StageHistory) -> Phrase:
    """Return a sentence such as "In Kubernetes: added in 1.27, available by default from 1.29, stable from 1.33"."""
    milestones = {
        "added": history.added,
        "on": history.on_from,
        "stable": history.stable_from,
        "off": history.off_as_of,
    }
    # Once a field is stable, "available by default" is worth naming only as a step between the other two.
    has_three_steps = 0 < history.added < history.on_from < history.stable_from
    if history.stable_from and not has_three_steps:
        del milestones["on"]
    releases = {name: format_release(release) for name, release in milestones.items() if release}
    return _HISTORIES[tuple(releases)].filled(**releases)


def _choose_label(badge: BadgeFact, labels: Mapping[str, Phrase]) -> Phrase:
    """Return the UI string of a badge with its values. A badge that has no special case here takes it from `labels`."""
    if badge.name == "since":
        return phrases.SINCE.filled(release=badge.release)
    # With a known history, a label says as of which release it is true.
    if badge.name == "off-by-default":
        return phrases.OFF_BY_DEFAULT_AS_OF.filled(release=badge.release) if badge.history else phrases.OFF_BY_DEFAULT
    if badge.is_unconfirmed:
        return _UNCONFIRMED[badge.name]
    if badge.history and badge.name in _DATED_STAGES:
        return _DATED_STAGES[badge.name].filled(release=badge.release)

    values = {}
    if badge.name == "sunset" and badge.value:
        values["date"] = badge.value.value
    elif badge.value:
        is_parameter = labels is PARAMETER_LABELS
        # A parameter goes into a URL, where quotes would be wrong.
        formatter = format_value if is_parameter else format_default
        values["value"] = formatter(badge.value)

    if badge.only_in:
        return _IN_KIND[badge.name].filled(kind=badge.only_in, **values)
    wordings = _OUTSIDE_TEMPLATES if badge.outside_templates else labels
    return wordings[badge.name].filled(**values)
