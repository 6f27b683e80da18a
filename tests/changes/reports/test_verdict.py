"""Whether a run passes, and the line that says why."""

import pytest
from apiglot.changes.change import Change
from apiglot.changes.notices import DiffNotice
from apiglot.changes.pages import PageDiff, PageProblem, TranslationChange
from apiglot.changes.reports.content import NotCompared, Report, format_summary, reaches_threshold
from apiglot.changes.reports.verdict import format_verdict, shorten_notices
from apiglot.changes.verdicts.acknowledgements import Acknowledged
from apiglot.diagnostics.finding import create_finding


def notice(level="note", reason="not-checked"):
    return DiffNotice(reason=reason, what="api.yaml", explanation="it could not be read", level=level)


def removed(level, field="a", **facts):
    return Change(rule="field-removed", level=level, effect="breaking", path=f"A.{field}", field=field, **facts)


def omitted(reason):
    return NotCompared(reason=reason, what="../models/Loaf.yaml", explanation="left out", side="both")


def translations(*severities):
    changes = []
    for levels in severities:
        findings = tuple(create_finding("number-different", "uk.po", "Fix it.", severity=level) for level in levels)
        texts = {"english": "Five.", "before": None, "after": None}
        changes.append(TranslationChange(locale="uk", state="added", causes=(), findings=findings, **texts))
    return PageDiff(translations=tuple(changes))


def pages(level, reason=""):
    return PageDiff(problems=(PageProblem(rule="url-removed", path="a/", locales=("en",), level=level, reason=reason),))


@pytest.mark.parametrize(
    ("content", "expected"),
    [
        ({"is_api_only": True}, "Passed: no API errors"),
        ({"changes": (removed("error"),)}, "Failed: 1 API error"),
        ({"changes": (removed("warning"),), "fail_on": "warning"}, "Failed: 1 API warning"),
        ({"changes": (removed("warning"),)}, "Passed: 1 breaking change below error level"),
        ({"changes": (removed("hidden"),)}, "Passed: 1 breaking change below error level"),
        ({"changes": (removed("hidden", cause="0a1b2c3d4e5f"),)}, "Passed: no errors"),
        (
            {"changes": (removed("error"), removed("info", "b")), "pages": pages("warning"), "fail_on": "warning"},
            "Failed: 1 API error, 1 page warning, and 1 breaking change below warning level",
        ),
        (
            {"changes": (removed("info", unreleased="v1"), removed("info", "b", unreleased="v1", embedded="PodSpec"))},
            "Passed: 2 breaking changes below error level (1 unreleased, 1 by Kubernetes)",
        ),
        (
            {"changes": (removed("error"), removed("info", "b")), "pages": pages("error"), "fail_on": "none"},
            "Passed: --fail-on is none, despite 1 API error, 1 page error, and 1 breaking change below error level",
        ),
        ({"pages": pages("error")}, "Failed: 1 page error"),
        ({"pages": pages("warning")}, "Passed: no errors"),
        (
            {
                "pages": pages("error", "Moved."),
                "acknowledged": (Acknowledged(change=removed("error"), reason="Old."),),
            },
            "Passed: no errors (2 changes acknowledged)",
        ),
        ({"not_compared": (omitted("dangling-ref"),)}, "Passed: no errors, but not everything was checked"),
        ({"not_compared": (omitted("vendor-extension"),)}, "Passed: no errors"),
        ({"pages": translations(["warning"], [])}, "Passed: no errors"),
        (
            {"pages": translations(["error", "error"], ["warning"], ["warning", "error"])},
            "Passed: no errors, but apiglot check fails on 2 translations",
        ),
        (
            {
                "changes": (removed("error"),),
                "not_compared": (omitted("dangling-ref"),),
                "pages": translations(["error"]),
            },
            "Failed: 1 API error; not everything was checked; apiglot check fails on 1 translation",
        ),
        ({"notices": (notice("error"), notice())}, "Failed: 1 input not checked"),
        ({"notices": (notice("error"),), "fail_on": "none"}, "Passed: --fail-on is none, despite 1 input not checked"),
        (
            {"notices": (notice("warning"), notice(reason="policy-changed"))},
            "Passed: no errors, but not everything was checked and the policy changed",
        ),
    ],
)
def test_the_verdict_agrees_with_the_exit_code_and_hides_no_break(content, expected):
    report = Report(base="main", revision="model", **content)

    assert format_verdict(report) == expected
    assert reaches_threshold(report, report.fail_on) == expected.startswith("Failed")


@pytest.mark.parametrize("level", ["error", "warning"])
def test_folded_notices_keep_the_most_severe_level(level):
    notices = [notice(each) for each in [level] * 6 + ["info", "note"]]

    *listed, rest = shorten_notices(notices)

    assert listed == notices[:5]
    assert (rest.what, rest.level) == ("3 more", level)


def test_notices_of_one_reason_do_not_crowd_out_those_of_another():
    notices = [*[notice()] * 6, notice(reason="policy-changed")]

    assert [each.what for each in shorten_notices(notices)][-2:] == ["1 more", "api.yaml"]


@pytest.mark.parametrize("content", [{}, {"is_api_only": True}, {"pages": pages("error", "Moved.")}])
def test_the_summary_does_not_deny_an_acknowledged_change(content):
    acknowledged = (Acknowledged(change=removed("error"), reason="Old."),)

    summary = format_summary(Report(base="main", revision="model", acknowledged=acknowledged, **content))

    assert summary.startswith("only acknowledged API changes")
