"""Reduce a CEL rule on an object to clauses about which of its fields are set, and to which values.

Only the logic around `has(self.x)` and `self.x == 'value'` is read. Any other test is opaque: a clause that has one may
hold although none of its conditions does.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import lru_cache
from itertools import combinations, product

from msgspec.structs import replace

from apiglot.record import Record

_MAX_CLAUSES = 64
_MAX_NESTING = 24
_STRING = r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*\""""
_STRING_LIST = rf"\[(?:\s*(?:{_STRING})\s*,)*\s*(?:{_STRING})\s*\]"
_TOKEN = re.compile(rf"""{_STRING}|\|\||&&|[=!<>]=|[.\[]\?|\S""")
_HAS = re.compile(r"has\(self\.(\w+)\)")
_NESTED_HAS = re.compile(r"(!?)\s*has\([^()]*\.(\w+)\)")
_TERM = r"\(has\(self\.\w+\)\s*\?\s*1\s*:\s*0\)"
_COUNT = re.compile(rf"\(?{_TERM}(?:\s*\+\s*{_TERM})+\)?\s*(?P<relation>==|<=|>=)\s*1")
_EXISTS_ONE = re.compile(r"\[(?:\s*has\(self\.\w+\)\s*,?)+\]\.exists_one\((\w+),\s*\1(?:\s*==\s*true)?\)")
_DIFFERENT = re.compile(r"has\(self\.\w+\)\s*!=\s*has\(self\.\w+\)")
_COMPARISON = re.compile(
    rf"(?:self\.(?P<field>\w+)|\(has\(self\.(?P<guarded>\w+)\)\s*\?\s*self\.(?P=guarded)\s*:\s*(?P<fallback>{_STRING})\))"
    rf"\s*(?P<relation>==|!=|in)\s*(?P<values>{_STRING}|{_STRING_LIST})"
)


class Condition(Record, frozen=True, kw_only=True):
    """A field is set, or has a certain value."""

    field: str
    value: str | None = None
    negated: bool = False


class Clause(Record, frozen=True, kw_only=True, rename="camel"):
    """Conditions of which at least one must hold."""

    conditions: tuple[Condition, ...] = ()
    trigger: str = ""
    """The name of a field further down. Without that field, the clause does not apply."""
    within: str = ""
    """The name of a field further up, to which the clause is restricted."""
    needs_unknown_fields: bool = False
    """Whether fields that no condition names can satisfy it."""
    tests_values: bool = False
    """Whether values that no condition names can satisfy it."""


_Formula = list[Clause]
"""All of the clauses hold."""


@lru_cache(maxsize=2048)
def parse_clauses(rule: str) -> tuple[Clause, ...]:
    """Return the clauses of a rule that can make a field necessary, or fix its value."""
    return tuple(filter(_is_about_fields, _parse(rule, negated=False, depth=0)))


def parse_allowed_values(rule: str) -> tuple[str, ...]:
    """Return the strings in a rule such as `self in ['a', 'b']`, and nothing for any other rule."""
    found = re.fullmatch(rf"self in {_STRING_LIST}", rule.strip())
    return tuple(each[1:-1] for each in re.findall(_STRING, rule)) if found else ()


def require_any(*names: str) -> Clause:
    """Return the clause that at least one of the fields is set."""
    return Clause(conditions=tuple(Condition(field=name) for name in names))


def _is_about_fields(clause: Clause) -> bool:
    asks_for_field = any(each.value is None and not each.negated for each in clause.conditions)
    return not clause.tests_values or asks_for_field or clause.needs_unknown_fields


def _parse(text: str, *, negated: bool, depth: int) -> _Formula:
    def parse(part: str, *, negate: bool = negated) -> _Formula:
        return _parse(part, negated=negate, depth=depth + 1)

    text = text.strip()
    if depth > _MAX_NESTING:
        return [Clause(needs_unknown_fields=True)]
    outer = list(_iter_outer_tokens(text))
    if parts := _split_conditional(text, outer):
        test, then, otherwise = parts
        return _either(parse(test, negate=True), parse(then)) + _either(parse(test, negate=False), parse(otherwise))
    for operator in ("||", "&&"):
        if found := next((token for token in outer if token[0] == operator), None):
            left, right = parse(text[: found.start()]), parse(text[found.end() :])
            return _either(left, right) if (operator == "||") != negated else left + right
    if [token[0] for token in outer] == ["(", ")"]:
        return parse(text[1:-1])
    if text.startswith("!"):
        return parse(text[1:], negate=not negated)
    return _parse_test(text, negated=negated)


def _iter_outer_tokens(text: str) -> Iterator[re.Match[str]]:
    """Yield the tokens outside brackets, and the outermost brackets."""
    depth = 0
    for token in _TOKEN.finditer(text):
        depth -= token[0] in {")", "]", "}"}
        if depth == 0:
            yield token
        depth += token[0] in {"(", "[", "[?", "{"}


def _split_conditional(text: str, outer: list[re.Match[str]]) -> tuple[str, str, str] | None:
    """Return the three parts of `test ? then : otherwise`."""
    question, colon = (next((token for token in outer if token[0] == mark), None) for mark in "?:")
    if not question or not colon or colon.start() < question.end():
        return None
    return text[: question.start()], text[question.end() : colon.start()], text[colon.end() :]


def _parse_test(text: str, *, negated: bool) -> _Formula:
    if text in {"true", "false"}:
        return [] if (text == "true") != negated else [Clause()]
    if found := _HAS.fullmatch(text):
        return [Clause(conditions=(Condition(field=found[1], negated=negated),))]
    if found := _COMPARISON.fullmatch(text):
        return _parse_comparison(found, negated=negated)
    count = _COUNT.fullmatch(text)
    if not negated and (count or _EXISTS_ONE.fullmatch(text) or _DIFFERENT.fullmatch(text)):
        return _count_fields(_HAS.findall(text), count["relation"] if count else "==")
    mentions = [(name, bool(mark) != negated) for mark, name in _NESTED_HAS.findall(text)]
    triggers = [name for name, is_negated in mentions if is_negated]
    is_demand = any(not is_negated for _, is_negated in mentions)
    return [Clause(trigger="".join(triggers[-1:]), needs_unknown_fields=is_demand, tests_values=True)]


def _parse_comparison(found: re.Match[str], *, negated: bool) -> _Formula:
    name, literals = found["field"] or found["guarded"], [each[1:-1] for each in re.findall(_STRING, found["values"])]
    conditions = [Condition(field=name, value=value) for value in literals]
    if found["fallback"] and found["fallback"][1:-1] in literals:
        conditions.append(Condition(field=name, negated=True))
    if (found["relation"] == "!=") == negated:
        return [Clause(conditions=tuple(conditions))]
    if literals == [""] and found["field"]:  # Reading a field that is not set is an error.
        return [require_any(name)]
    return [Clause(conditions=(replace(each, negated=not each.negated),)) for each in conditions]


def _count_fields(names: list[str], relation: str) -> _Formula:
    absent = [Condition(field=name, negated=True) for name in names]
    at_most_one = [Clause(conditions=pair) for pair in combinations(absent, 2)]
    return {"<=": at_most_one, ">=": [require_any(*names)], "==": [require_any(*names), *at_most_one]}[relation]


def _either(left: _Formula, right: _Formula) -> _Formula:
    if len(left) * len(right) > _MAX_CLAUSES:
        return [Clause(needs_unknown_fields=True)]
    return [
        Clause(
            conditions=tuple(dict.fromkeys(first.conditions + second.conditions)),
            trigger=second.trigger or first.trigger,
            needs_unknown_fields=first.needs_unknown_fields or second.needs_unknown_fields,
            tests_values=first.tests_values or second.tests_values,
        )
        for first, second in product(left, right)
    ]
