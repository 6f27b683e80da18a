"""Replace the stage and feature gate that a description states with those of the built-in tables.

Descriptions go stale: a field can still say "This is an alpha field" after it has become stable. It then loses the
`alpha` badge, and gets `stable` and `outdated-status`. A release is a minor number here: 34 is Kubernetes 1.34.
"""

import re
from collections.abc import Collection, Iterable, Iterator

from msgspec.structs import replace

from apiglot.kubernetes.badges.record import STAGES, BadgeFact, BadgeName, Badges
from apiglot.kubernetes.stages.lookup import Placement, names_kubernetes_gate
from apiglot.kubernetes.stages.maturity import (
    Maturity,
    StageHistory,
    Subject,
    find_history,
    find_maturity,
    find_own_first_release,
    list_all_gates,
)
from apiglot.kubernetes.stages.tables import format_release, load_tables
from apiglot.model.api import BadgeOverrides
from apiglot.model.types import Json, stability
from apiglot.text.inference import infer_gate_default, infer_status

_STAGES_AND_GATE: tuple[BadgeName, ...] = (*STAGES, "feature-gate")
_LAST_UNDATED = 19
"""The tables date the fields that came after 1.19."""
_STATUS_NOTES: tuple[BadgeName, ...] = ("stable", "ungated", "history", "outdated-status")


def apply_tables(badges: Badges, placement: Placement | None, description: str) -> None:
    """Correct the badges that a description gave a type or field. `placement` is None unless it is Kubernetes' own."""
    if placement is None:
        if "feature-gate" in badges and names_kubernetes_gate(", ".join(badges["feature-gate"].gates)):
            mark_unconfirmed(badges)
        return
    subject, release = placement.subject, placement.release
    if release is None:
        # Another API embeds the type, so there is no single release to describe.
        _apply_history(badges, subject, description)
        return
    if added := find_own_first_release(subject):
        badges["since"] = BadgeFact(name="since", origin="built-in", release=format_release(added))
    if on_from := _find_late_enabling(subject):
        badges["history"] = BadgeFact(name="history", origin="built-in", history=StageHistory(on_from=on_from))

    maturity = find_maturity(subject, release) if placement.is_covered else None
    if maturity:
        _replace_status(badges, _describe_maturity(subject, maturity, release, description))
    else:
        _apply_without_maturity(badges, subject, release, description)


def _apply_without_maturity(badges: Badges, subject: Subject, release: int, description: str) -> None:
    """Apply the facts that hold although the tables give no stage in this release, or the release is uncertain."""
    history = find_history(subject)
    # A stable feature stays stable, so this holds even if the release is only a lower bound.
    if history.stable_from and history.stable_from <= release:
        _replace_status(badges, _describe_stable(subject, description))
        return

    mark_unconfirmed(badges)
    newest = load_tables().releases[-1]
    last_known = find_maturity(subject, newest) if release > newest else None
    if last_known:
        _replace_status(badges, _describe_last_known(subject, last_known, newest, badges))
    elif history.stable_from:
        # The tables cannot give the current stage, but the release of a later graduation is still a fact.
        if not _find_late_enabling(subject):
            history = StageHistory(stable_from=history.stable_from)
        badges["history"] = BadgeFact(name="history", origin="built-in", history=history)


def _find_late_enabling(subject: Subject) -> int:
    """Return the release that turned an existing field on by default, or 0 if it is not known to have been off."""
    history = find_history(subject)
    # A field without a date can be younger than its gate, and would get a release that lacks it.
    certainly_present_in = history.added or _LAST_UNDATED
    is_type = not subject.field
    if is_type or history.on_from <= certainly_present_in:
        return 0
    # A gate can be younger than its field, which then worked without one.
    before = find_maturity(subject, history.on_from - 1)
    return history.on_from if before and before.disabled_gates else 0


def mark_unconfirmed(badges: Badges) -> None:
    """Mark an inferred stage and feature gate as resting on the description alone."""
    for name in _STAGES_AND_GATE:
        if name in badges and badges[name].origin == "inferred":
            badges[name] = replace(badges[name], is_unconfirmed=True)


def _replace_status(badges: Badges, status: Iterable[BadgeFact]) -> None:
    """Replace the stage and the feature gate in `badges` with the tables' `status`."""
    for name in _STAGES_AND_GATE:
        badges.pop(name, None)
    badges.update((badge.name, badge) for badge in status)


def _describe_maturity(subject: Subject, maturity: Maturity, release: int, description: str) -> Iterator[BadgeFact]:
    is_ungated = not maturity.gates
    if is_ungated:
        yield from _describe_stable(subject, description)
        return
    # A type is no more stable than its API version.
    version_stage = "" if subject.field else _find_version_stage(subject)
    for stage in STAGES:  # The least stable comes first.
        if stage in (maturity.stage, version_stage):
            yield BadgeFact(name=stage, origin="built-in")
            break
    yield _create_gate_badge("feature-gate", maturity.gates, release)
    if maturity.disabled_gates:
        yield _create_gate_badge("off-by-default", maturity.disabled_gates, release)
    if _contradicts(description, subject, maturity):
        yield BadgeFact(name="outdated-status", origin="built-in")


def _describe_last_known(subject: Subject, maturity: Maturity, release: int, stated: Badges) -> list[BadgeFact]:
    """Return the facts of the tables' last release with their date, for a model of a later one.

    A feature never goes back to an earlier stage. So the description is newer than the tables if it states a later
    stage, and out of date if it states an earlier one.
    """
    history = find_history(subject)
    status = []
    for badge in _describe_maturity(subject, maturity, release, description=""):
        is_dated = badge.name in (*STAGES, "off-by-default")
        status.append(replace(badge, release=format_release(release), history=history) if is_dated else badge)
    stages = [badge.name for badge in status if badge.name in STAGES]
    if stages == ["alpha"] and "beta" in stated:
        return [stated["beta"], *(badge for badge in status if badge.name != "alpha")]
    if stages == ["beta"] and "alpha" in stated:
        status.append(BadgeFact(name="outdated-status", origin="built-in"))
    return status


def _describe_stable(subject: Subject, description: str) -> Iterator[BadgeFact]:
    """Yield nothing, unless the description still speaks of an earlier stage or of the gate."""
    stable_from = find_history(subject).stable_from
    if stable_from and _contradicts(description, subject, Maturity("stable", gates=(), disabled_gates=())):
        is_prerelease_version = bool(_find_version_stage(subject))
        name: BadgeName = "ungated" if is_prerelease_version else "stable"
        yield BadgeFact(name=name, origin="built-in", release=format_release(stable_from))
        yield BadgeFact(name="outdated-status", origin="built-in")


def _apply_history(badges: Badges, subject: Subject, description: str) -> None:
    """Date every statement, because the reader's cluster can have any release."""
    history = find_history(subject)
    if list_all_gates(subject):
        _replace_status(badges, _describe_gated_history(subject, history, description))
        return
    mark_unconfirmed(badges)
    if history.added and subject.field:
        badges["history"] = BadgeFact(name="history", origin="built-in", history=history)


def _describe_gated_history(subject: Subject, history: StageHistory, description: str) -> Iterator[BadgeFact]:
    has_milestones = history != StageHistory()
    if has_milestones:
        yield BadgeFact(name="history", origin="built-in", history=history)
    latest = history.off_as_of or history.stable_from or history.on_from
    maturity = find_maturity(subject, latest)
    if maturity is None:
        return
    if maturity.gates:
        yield BadgeFact(name="feature-gate", origin="built-in", value=Json(", ".join(maturity.gates)))
    if maturity.disabled_gates:
        yield replace(_create_gate_badge("off-by-default", maturity.disabled_gates, latest), history=history)
    if _contradicts(description, subject, maturity):
        yield BadgeFact(name="outdated-status", origin="built-in")


def _create_gate_badge(name: BadgeName, gates: Iterable[str], release: int) -> BadgeFact:
    return BadgeFact(name=name, origin="built-in", value=Json(", ".join(gates)), release=format_release(release))


def _find_version_stage(subject: Subject) -> str:
    """Return the stage of the API version in a type's name: `beta` for `io.k8s.api.batch.v1beta1.CronJob`."""
    return stability(subject.type.split(".")[-2])


def _contradicts(description: str, subject: Subject, maturity: Maturity) -> bool:
    """Return whether a description states another stage, gate or default than the tables."""
    stated = infer_status(description)
    if stated.stage not in ("", maturity.stage, _find_version_stage(subject)):
        return True
    if not maturity.gates:
        return any(_names_gate(description, gate) for gate in list_all_gates(subject))
    stated_gates = set(stated.feature_gate.split(", ")) - {""}
    if stated_gates and stated_gates.isdisjoint(maturity.gates):
        return True
    stated_as_enabled = infer_gate_default(description)
    is_enabled = not maturity.disabled_gates
    return stated_as_enabled is not None and stated_as_enabled != is_enabled


def _names_gate(description: str, gate: str) -> bool:
    """Return whether a description uses a name as that of a feature gate. Many gates are called like a kind or a type.

    "Requires the RuntimeClass feature" does, and "Refers to a RuntimeClass object" does not.
    """
    name = rf"[`'\"]?\b{re.escape(gate)}\b[`'\"]?"
    term = r"(?i:features?|gates?|flags?)"
    others = r"(?:(?:,| and| or)+ \S+)*"
    # For a gate Foo: "Foo and Bar feature gates", "feature gates Bar and Foo", and "Foo=true" or "Foo is enabled".
    uses = (
        rf"{name}{others}(?: alpha| beta)? {term}\b",
        rf"\b{term}:?(?: \S+(?:,| and| or)+)* {name}",
        rf"{name}(?:=| (?:is|to be|must be) (?:enabled|disabled))",
    )
    return gate in description and re.search("|".join(uses), " ".join(description.split())) is not None


def inherit_disabled_gates(badges: Badges, above: BadgeFact | None) -> None:
    """Add the `off-by-default` badge of the field above, since a server drops that field with all its content."""
    if above is not None:
        badge = badges.get("off-by-default", above)
        gates = dict.fromkeys((*above.gates, *badge.gates))
        badges["off-by-default"] = replace(badge, value=Json(", ".join(gates)))


def generalize_disabled_gates(uses: Collection[tuple[BadgeFact, ...]]) -> Iterator[BadgeFact]:
    """Yield a badge if a field is off by default in all its uses. It names the gates that they have in common."""
    disabled = []
    for badges in uses:
        disabled += [badge for badge in badges if badge.name == "off-by-default"]
    if len(disabled) == len(uses):
        common = [gate for gate in disabled[0].gates if all(gate in badge.gates for badge in disabled)]
        yield replace(disabled[0], value=Json(", ".join(common)) if common else None)


def drop_overridden_status(badges: Badges, overrides: BadgeOverrides) -> None:
    """Remove the statements of the tables that an overlay's stage or feature gate would contradict."""
    names: list[BadgeName] = []
    if overrides.stage or overrides.feature_gate:
        names += _STATUS_NOTES
    if overrides.stage == "stable" or overrides.feature_gate is not None:
        names += ("off-by-default", "feature-gate", "history")
    for name in names:
        if name in badges and badges[name].origin == "built-in":
            del badges[name]
