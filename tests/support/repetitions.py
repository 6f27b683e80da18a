"""Decide which tests are repetitions. They get the marker `exhaustive`, and `.ci/run` leaves them out.

    @pytest.mark.repeats("test_x")        the whole test repeats test_x, with more or larger inputs
    @pytest.mark.ci_cases(locale=["uk"])  only the cases with these values of a parameter stay in CI
    @pytest.mark.ci_each_value            of the combinations of several parameters, CI has enough to use each value

The last two also see the parameters of fixtures. In `pytestmark`, they leave a test without such parameters alone.
`ci_each_value` does not suit a parameter that decides the outcome: CI could try an input only where nothing happens.
If `ci_cases` matches no case of a test, all of its cases stay.
"""

from collections import defaultdict

import pytest


def mark_repetitions(items: list[pytest.Item]) -> None:
    """Add the marker `exhaustive` to the items that CI leaves out."""
    cases_by_test = defaultdict(list)
    for item in items:
        cases_by_test[item.nodeid.partition("[")[0]].append(item)

    for cases in cases_by_test.values():
        kept = [] if cases[0].get_closest_marker("repeats") else _choose_cases(cases)
        for case in set(cases) - set(kept):
            case.add_marker("exhaustive")


def _choose_cases(cases: list[pytest.Item]) -> list[pytest.Item]:
    listed = [case for case in cases if _has_listed_values(case)] or cases
    return _cover_each_value(listed) if cases[0].get_closest_marker("ci_each_value") else listed


def _get_parameters(case: pytest.Item) -> dict[str, object]:
    return case.callspec.params if hasattr(case, "callspec") else {}


def _has_listed_values(case: pytest.Item) -> bool:
    parameters = _get_parameters(case)
    for marker in case.iter_markers("ci_cases"):
        for name in marker.kwargs.keys() & parameters.keys():
            if parameters[name] not in marker.kwargs[name]:
                return False
    return True


def _cover_each_value(cases: list[pytest.Item]) -> list[pytest.Item]:
    """Return few cases that together have every value. Of 10 pages in 3 locales, these are 10, in rotating locales."""
    values = {case: {(name, repr(value)) for name, value in _get_parameters(case).items()} for case in cases}
    uses = {value: 0 for case in cases for value in values[case]}

    def rank(case: pytest.Item) -> tuple[int, int]:
        counts = [uses[value] for value in values[case]]
        return -counts.count(0), sum(counts)

    kept = []
    while 0 in uses.values():
        best = min(cases, key=rank)
        kept.append(best)
        for value in values[best]:
            uses[value] += 1
    return kept or cases
