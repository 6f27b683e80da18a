"""Report the changes whose verdict needed the CEL library, on a machine that lacks it."""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.changes.change import Change
from apiglot.changes.notices import Notice, report_unchecked_api
from apiglot.changes.reports.content import FailOn, Report, list_failing_levels
from apiglot.changes.rules import classify
from apiglot.changes.verdicts.policy import apply_policy
from apiglot.config import Diff
from apiglot.schema.cel_support import explain_library_fault


def report_untried_changes(report: Report, policy: Diff, fail_on: FailOn) -> Iterator[Notice]:
    """Yield notices for the changes that got no search for a counterexample, because the CEL library is missing.

    Each change that passes, but would fail with a counterexample, gets a notice that fails the run. If there is no such
    change, one notice says that no values were tried, and fails nothing. Acknowledged changes are skipped.
    """
    failing = {"error", *list_failing_levels(fail_on)}
    untried = [change for change in report.changes if _is_judged_by_values(change)]
    proven = apply_policy((classify(change, "proven") for change in untried), policy)
    undecided = [
        change
        for change, worst in zip(untried, proven, strict=True)
        if worst.level in failing and change.level not in failing
    ]
    for change in undecided:
        explanation = f"{change.rule} may be breaking, but {explain_library_fault()}"
        yield report_unchecked_api(change.label or change.path, explanation)
    if untried and not undecided:
        explanation = f"no values were tried against them, because {explain_library_fault()}"
        yield Notice(reason="not-checked", what="CEL rules and patterns", explanation=explanation)


def _is_judged_by_values(change: Change) -> bool:
    """Return whether trying values can change a verdict. Any rule or pattern of a kind can stop the search in it."""
    if change.cause:
        return False
    if change.rule.startswith("schema-rule-"):
        return change.adjustment != "equivalent"
    is_searched = bool(change.gvk) or change.rule.startswith("pattern-") or change.adjustment == "unproven"
    return is_searched and change.effect != "compatible"
