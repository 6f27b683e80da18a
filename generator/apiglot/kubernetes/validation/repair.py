"""Make a generated value satisfy its CEL rules, by giving it the literals that the failing rules name.

With the rule `self.all(t, t.kind == 'Gateway')`, `[{"kind": "a", "name": "a"}]` becomes
`[{"kind": "Gateway", "name": "a"}]`. The search is greedy: it keeps the first edit that only removes errors.
"""

from collections.abc import Callable, Collection, Iterator
from itertools import chain, combinations, islice, product
from typing import Any

from apiglot.kubernetes.cel.literals import Route, find_literals
from apiglot.kubernetes.schema import Path
from apiglot.kubernetes.validation.problem import Problem
from apiglot.kubernetes.validation.rules import KEYWORD
from apiglot.kubernetes.validation.validator import Result

_MAX_ROUNDS = 8
_MAX_EDITS = 64
"""How many edits are tried in one round. The limits keep a schema with thousands of rules from stalling a build."""


def apply_literals(value: Any, validate: Callable[[Any], Result], frozen: Collection[str] = ()) -> Any:
    """Return a value with as few errors as the literals of its rules allow. It may still be invalid.

    Args:
        value: The value to start from, which is not modified.
        validate: Validates a candidate. The caller counts these calls against its budget.
        frozen: The fields of the value that must not be set or replaced. Their own fields may be.
    """
    result = validate(value)
    for _ in range(_MAX_ROUNDS):
        improved = _find_improvement(value, result, validate, frozen)
        if not improved:
            break
        value, result = improved
    return value


def names_literals(problem: Problem) -> bool:
    """Return whether a problem is a failing rule that `apply_literals` may repair."""
    return problem.keyword == KEYWORD and bool(find_literals(problem.rule))


def _find_improvement(
    value: Any, result: Result, validate: Callable[[Any], Result], frozen: Collection[str]
) -> tuple[Any, Result] | None:
    """Return the first edited value whose problems are a proper subset of the present ones, with its result."""
    failures = _identify_failures(result)
    failing_rules = filter(names_literals, result.errors)
    edits = chain.from_iterable(_iter_edits(value, problem, frozen) for problem in failing_rules)
    for edited in islice(edits, _MAX_EDITS):
        edited_result = validate(edited)
        if _identify_failures(edited_result) < failures:
            return edited, edited_result
    return None


def _identify_failures(result: Result) -> set[tuple[Path, str, str]]:
    """Return the problems without their messages, which can quote the value."""
    return {(problem.path, problem.keyword, problem.rule) for problem in result.strict_errors}


def _iter_edits(value: Any, problem: Problem, frozen: Collection[str]) -> Iterator[Any]:
    """Yield copies of a value with the literals of one rule: first in one place, then in two, and so on."""
    frozen_routes = {(name,) for name in frozen}
    literals = {}
    for route, values in find_literals(problem.rule).items():
        whole_route = (*problem.path, *route)
        if whole_route not in frozen_routes:
            literals[whole_route] = values
    for count in range(1, len(literals) + 1):
        for routes in combinations(literals, count):
            for chosen in product(*(literals[route] for route in routes)):
                edited = value
                for route, literal in zip(routes, chosen, strict=True):
                    edited = _assign(edited, route, literal)
                yield edited


def _assign(value: Any, route: Route, literal: Any) -> Any:
    """Return a copy of a value that has a literal at a route. A missing object or list on the way is created."""
    if not route:
        return literal
    step, rest = route[0], route[1:]
    if isinstance(step, str):
        fields = value if isinstance(value, dict) else {}
        return fields | {step: _assign(fields.get(step), rest, literal)}
    if not isinstance(value, list) or not value:
        return [_assign(None, rest, literal)]
    items = list(value)
    for index, item in enumerate(value):
        if step in (None, index):
            items[index] = _assign(item, rest, literal)
    return items
