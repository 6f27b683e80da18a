"""The line that every report starts with: whether the run passes, and why."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import groupby

from msgspec.structs import replace

from apiglot.changes.change import LEVELS, Level
from apiglot.changes.notices import Notice, NoticeReason
from apiglot.changes.reports.content import Report, count_levels, list_failing_levels, reaches_threshold
from apiglot.output import format_count

_CAVEATS: dict[NoticeReason, str] = {
    "not-checked": "not everything was checked",
    "base-fault": "faulty files in the base were not compared",
    "base-empty": "the base is empty",
    "policy-changed": "the policy changed",
}
_LISTED_NOTICES = 5
"""For each reason."""


def format_verdict(report: Report) -> str:
    """Return the verdict as `Failed: 2 API errors` or `Passed: no errors, but the policy changed`."""
    if reaches_threshold(report, report.fail_on):
        return f"Failed: {', '.join(_count_findings(report, list_failing_levels(report.fail_on)))}"
    reasons = {notice.reason for notice in report.notices}
    if any(notice.level == "error" for notice in report.notices):
        reasons.discard("not-checked")  # It is counted among the errors.
    caveats = [text for reason, text in _CAVEATS.items() if reason in reasons]
    if errors := ", ".join(_count_findings(report, ["error"])):
        verdict = f"Passed: --fail-on is none, despite {errors}"
    else:
        verdict = "Passed: no API errors" if report.is_api_only else "Passed: no errors"
    problems = report.pages.problems if report.pages else ()
    if accepted := len(report.acknowledged) + sum(bool(problem.reason) for problem in problems):
        verdict += f" ({format_count(accepted, 'change')} acknowledged)"
    return f"{verdict}, but {' and '.join(caveats)}" if caveats else verdict


def _count_findings(report: Report, levels: Sequence[Level]) -> Iterator[str]:
    changes = count_levels(report.changes)
    problems = Counter(problem.level for problem in (report.pages.open_problems if report.pages else ()))
    for level in levels:
        if changes[level]:
            yield format_count(changes[level], f"API {level}")
        if problems[level]:
            yield format_count(problems[level], f"page {level}")
    if unchecked := sum(notice.level in levels for notice in report.notices):
        yield f"{format_count(unchecked, 'input')} not checked"


def shorten_notices(notices: Sequence[Notice]) -> Iterator[Notice]:
    """Yield the first few notices of each reason, and one that counts the rest."""
    for _, group in groupby(notices, lambda notice: notice.reason):
        same_reason = list(group)
        yield from same_reason[:_LISTED_NOTICES]
        if rest := same_reason[_LISTED_NOTICES:]:
            level = min((notice.level for notice in rest), key=LEVELS.index)
            explanation = "the JSON and HTML reports list them"
            yield replace(rest[0], what=f"{len(rest)} more", explanation=explanation, detail="", rules=(), level=level)
