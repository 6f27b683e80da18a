"""`checks.levels`, on findings in memory. tests/commands/checking/test_levels.py tries it in a project."""

import pytest
from apiglot.diagnostics.finding import create_finding
from apiglot.diagnostics.registry import CHECKS, SEVERITIES
from apiglot.diagnostics.suppression import apply_levels


@pytest.mark.parametrize("level", SEVERITIES)
def test_every_check_takes_a_level_by_its_id_or_name(level):
    for id_, check in CHECKS.items():
        for name in {id_, check.name or id_}:
            assert [level] == [each.severity for each in apply_levels([create_finding(id_, "a")], {name: level})]


def test_a_raised_finding_comes_first_and_the_others_stay():
    findings = [create_finding("link-unresolved", "a"), create_finding("type-undefined", "a")]

    raised, other = apply_levels(findings, {"type-undefined": "error"})

    assert ("type-undefined", findings[0]) == (raised.check, other)


def test_a_former_id_selects_no_more_than_it_did():
    findings = [create_finding("catalog-stale", file) for file in ("a.po", "a.pot")]

    result = apply_levels(findings, {"pot-outdated": "notice"})

    assert {"a.po": "error", "a.pot": "notice"} == {each.file: each.severity for each in result}


@pytest.mark.parametrize("order", [list, reversed])
def test_the_level_of_a_check_wins_over_that_of_its_group(order):
    levels = dict(order([("sentence-missing", "error"), ("length-unusual", "notice")]))

    result = apply_levels([create_finding("sentence-missing", "a"), create_finding("sentence-added", "a")], levels)

    assert {"sentence-missing": "error", "sentence-added": "notice"} == {each.check: each.severity for each in result}


def test_an_unknown_check_is_an_error_with_a_suggestion():
    [finding] = apply_levels([], {"type-undefind": "error", "ignore-wrong": "notice"})

    assert ("error", "apiglot.yml") == (finding.severity, finding.file)
    assert "unknown check 'type-undefind' in checks.levels; did you mean 'type-undefined'?" == finding.advice
