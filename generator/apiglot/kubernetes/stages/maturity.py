"""Combine the tables into the maturity of one type or field: in one release, and over all of them.

A field's condition names its feature gates: `A,B` needs both, and `A|B` either. A field that needs an alpha and a beta
gate is alpha. Among alternatives, one that is on by default wins, and then the most mature one. A release is a minor
number: 34 is Kubernetes 1.34.
"""

import re
from functools import cache
from typing import NamedTuple

from apiglot.kubernetes.stages.tables import UNDATED, GateState, Lifetime, load_tables
from apiglot.record import Record

_STAGES = ("alpha", "beta", "stable")


class Subject(NamedTuple):
    """A field of a Kubernetes type, or the type itself if `field` is empty."""

    type: str
    field: str = ""


class Maturity(NamedTuple):
    """The state of a gated type or field in one release."""

    stage: str
    """`alpha`, `beta` or `stable`."""
    gates: tuple[str, ...]
    """The gates that it needs, without those that are stable and on."""
    disabled_gates: tuple[str, ...]
    """Those of them that are off by default."""


class StageHistory(Record, frozen=True, kw_only=True):
    """The milestones of a type or field. One that it has not reached, or that has no date, is 0."""

    added: int = 0
    on_from: int = 0
    stable_from: int = 0
    off_as_of: int = 0
    """The last release that is known to have it, if it is off by default there."""


def find_lifetime(subject: Subject) -> Lifetime | None:
    """Return the releases that have a type or field, or None if the tables do not know it."""
    known = load_tables().types.get(subject.type)
    if known is None:
        return None
    return known.fields.get(subject.field) if subject.field else known.lifetime


def find_own_first_release(subject: Subject) -> int:
    """Return the release that added a type or field. It is UNDATED for a field that came with its type."""
    lifetime = find_lifetime(subject)
    if lifetime is None:
        return UNDATED
    of_type = load_tables().types[subject.type].lifetime
    came_with_type = bool(subject.field) and lifetime.first_at_path <= of_type.first_at_path
    return UNDATED if came_with_type else lifetime.first_at_path


def list_all_gates(subject: Subject) -> set[str]:
    """Return the gates that a type or field has had in any release."""
    conditions = load_tables().conditions.get(subject, ())
    return {gate for _, condition in conditions for gate in re.split("[,|]", condition)}


@cache
def find_maturity(subject: Subject, release: int) -> Maturity | None:
    """Return the state of a type or field in a release, or None if the tables know no gate for it there."""
    conditions = load_tables().conditions.get(subject)
    if not conditions:
        return None
    # Kubernetes often names a gate late, so the first condition also holds for the releases before it.
    _, condition = conditions[0]
    for start, later_condition in conditions:
        if start <= release:
            condition = later_condition
    alternatives = [_require_all(gates.split(","), release) for gates in condition.split("|")]
    return max(filter(None, alternatives), key=_rank_usability, default=None)


def _rank_usability(maturity: Maturity) -> tuple[bool, int]:
    is_on = not maturity.disabled_gates
    return is_on, _STAGES.index(maturity.stage)


def _require_all(gates: list[str], release: int) -> Maturity | None:
    states = []
    for gate in gates:
        if state := _find_gate_state(gate, release):
            states.append(state)
    if not states:
        return None
    return Maturity(
        stage=min((state.stage for state in states), key=_STAGES.index),
        gates=tuple(state.gate for state in states if state.stage != "stable" or not state.is_on),
        disabled_gates=tuple(state.gate for state in states if not state.is_on),
    )


def _find_gate_state(gate: str, release: int) -> GateState | None:
    """Return the state of a gate in a release, or None if it does not exist. A deprecated gate keeps its last stage."""
    states = [state for state in load_tables().gates.get(gate, ()) if state.release <= release]
    stages = [state.stage for state in states if state.stage in _STAGES]
    if not stages or states[-1].stage == "removed":
        return None
    return states[-1]._replace(stage=stages[-1])


@cache
def find_history(subject: Subject) -> StageHistory:
    """Return the milestones of a type or field, up to the newest release of the tables."""
    lifetime = find_lifetime(subject)
    if lifetime is None:
        return StageHistory()
    if subject not in load_tables().conditions:
        return StageHistory(added=find_own_first_release(subject))
    on_from = stable_from = 0
    maturity = None
    for release in range(lifetime.first_at_path, lifetime.last + 1):
        maturity = find_maturity(subject, release)
        # Each milestone is the start of the latest unbroken run, so a gate that is turned off again resets it.
        if maturity is None or maturity.disabled_gates:
            on_from = 0
        elif not on_from:
            on_from = release
        if maturity is None or maturity.gates:
            stable_from = 0
        elif not stable_from:
            stable_from = release
    return StageHistory(
        added=lifetime.first_at_path,
        on_from=on_from,
        stable_from=stable_from,
        off_as_of=lifetime.last if maturity and maturity.disabled_gates else 0,
    )


@cache
def list_unusable_releases(subject: Subject, *, ignore_gates: bool = False) -> tuple[int, ...]:
    """Return the covered releases that lack a field, or have it off by default."""
    lifetime = find_lifetime(subject)
    if lifetime is None:
        return ()
    unusable = []
    for release in load_tables().releases:
        maturity = None if ignore_gates else find_maturity(subject, release)
        exists = lifetime.first_at_path <= release <= lifetime.last
        if not exists or (maturity and maturity.disabled_gates):
            unusable.append(release)
    return tuple(unusable)
