"""Give display labels to the badges that `kubernetes.badges.deciding` decides on."""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping
from typing import Literal, NamedTuple

from apiglot.document import phrases
from apiglot.document.fields.constraints import format_default, format_value
from apiglot.document.nodes import Badge, Phrase
from apiglot.kubernetes.badges.deciding import BadgeFact
from apiglot.kubernetes.badges.record import BadgeName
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

_IN_KIND = {"default": phrases.DEFAULT_IN, "immutable": phrases.IMMUTABLE_IN, "read-only": phrases.READ_ONLY_IN}
_OUTSIDE_TEMPLATES = {"immutable": phrases.IMMUTABLE_OUTSIDE, "read-only": phrases.READ_ONLY_OUTSIDE}
_ELSEWHERE = {"default": phrases.DEFAULT_ELSEWHERE, "immutable": phrases.UPDATES_ELSEWHERE}
_MAX_DEFAULT_LENGTH = 32
_GATES = {"alpha": phrases.FEATURE_GATE_ALPHA, "beta": phrases.FEATURE_GATE_BETA}
_UNCONFIRMED = {"alpha": phrases.ALPHA_UNCONFIRMED, "beta": phrases.BETA_UNCONFIRMED}
_DATED_STAGES = {"alpha": phrases.ALPHA_AS_OF, "beta": phrases.BETA_AS_OF}
_STABLE = {"stable": phrases.STABLE_SINCE, "ungated": phrases.UNGATED_SINCE}
AMONG_CONSTRAINTS = frozenset({*_STABLE, "history", "feature-gate", "outdated-status"})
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


def label_badges(resolved: Iterable[BadgeFact], labels: Mapping[str, Phrase] = FIELD_LABELS) -> tuple[Badge, ...]:
    """Return the badges to show beside a name. Feature gates and schema defaults are shown as constraints instead."""
    return tuple(
        Badge(
            id=each.name,
            label=_label(each, labels),
            warning=BADGE_TYPES[each.name].is_warning,
            origin=each.origin,
            note=phrases.STATED_IN_TEXT if (each.name, each.origin) == ("default", "inferred") else None,
        )
        for each in resolved
        if each.name not in AMONG_CONSTRAINTS and not is_schema_default(each)
    )


def add_short_default(badges: tuple[Badge, ...], default_json: str) -> tuple[Badge, ...]:
    """Add a badge for a schema's default if it is short, for views that do not show the constraints."""
    if not 0 < len(default_json) <= _MAX_DEFAULT_LENGTH or any(badge.id == "default" for badge in badges):
        return badges
    label = FIELD_LABELS["default"].filled(value=format_default(Json(json.loads(default_json))))
    return (Badge(id="default", label=label), *badges)


def explain_missing_badges(stated: Iterable[BadgeFact], at_path: Iterable[BadgeFact]) -> Iterator[Phrase]:
    """Yield a note for each statement of a shared description that does not hold at a path."""
    present = {each.name for each in at_path}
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
    """Yield the constraints that give the history and the feature gates among some badges."""
    badges = {badge.name: badge for badge in resolved}
    for badge in resolved:
        if badge.name in _STABLE:
            yield _STABLE[badge.name].filled(release=badge.release)
        elif badge.name == "history" and badge.history:
            yield _describe_history(badge.history)
    needed, disabled = badges.get("feature-gate"), badges.get("off-by-default")
    disabled_gates = disabled.gates if disabled else ()
    if needed and (other_gates := tuple(gate for gate in needed.gates if gate not in disabled_gates)):
        stage = next((badge.name for badge in resolved if badge.name in _GATES), "")
        yield _describe_needed_gates(needed, other_gates, stage)
    if disabled:
        yield from (_describe_disabled_gate(disabled, gate) for gate in disabled.gates)
    if "outdated-status" in badges:
        yield phrases.OUTDATED_STATUS


def is_about_gate(constraint: Phrase) -> bool:
    """Return whether a constraint names a feature gate."""
    return any(name == "gate" for name, _ in constraint.values)


def _describe_needed_gates(badge: BadgeFact, gates: tuple[str, ...], stage: str) -> Phrase:
    if badge.release:
        return phrases.FEATURE_GATE_ON.filled(gate=gates, release=badge.release)
    if badge.is_unconfirmed:
        return phrases.FEATURE_GATE_UNCONFIRMED.filled(gate=gates)
    return _GATES.get(stage, phrases.FEATURE_GATE).filled(gate=gates)


def _describe_disabled_gate(badge: BadgeFact, gate: str) -> Phrase:
    if badge.history:  # The label of the badge has the release.
        return phrases.FEATURE_GATE.filled(gate=gate)
    return phrases.FEATURE_GATE_OFF.filled(gate=gate, release=badge.release)


def _describe_history(history: StageHistory) -> Phrase:
    milestones = {
        "added": history.added,
        "on": history.on_from,
        "stable": history.stable_from,
        "off": history.off_as_of,
    }
    if history.stable_from and not 0 < history.added < history.on_from < history.stable_from:
        del milestones["on"]
    releases = {name: format_release(release) for name, release in milestones.items() if release}
    return _HISTORIES[tuple(releases)].filled(**releases)


def _label(badge: BadgeFact, labels: Mapping[str, Phrase]) -> Phrase:
    if badge.name == "since":
        return phrases.SINCE.filled(release=badge.release)
    if badge.name == "off-by-default":
        return phrases.OFF_BY_DEFAULT_AS_OF.filled(release=badge.release) if badge.history else phrases.OFF_BY_DEFAULT
    if badge.is_unconfirmed:
        return _UNCONFIRMED[badge.name]
    if badge.history and badge.name in _DATED_STAGES:
        return _DATED_STAGES[badge.name].filled(release=badge.release)
    # A parameter goes into a URL, where quotes would be wrong.
    formatter = format_value if labels is PARAMETER_LABELS else format_default
    values = {"value": formatter(badge.value)} if badge.value else {}
    if badge.only_in:
        return _IN_KIND[badge.name].filled(kind=badge.only_in, **values)
    return (_OUTSIDE_TEMPLATES if badge.outside_templates else labels)[badge.name].filled(**values)
