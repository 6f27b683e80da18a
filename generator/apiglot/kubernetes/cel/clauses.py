"""Reduce a CEL rule on an object to clauses about which of its fields are set, and to which values.

Only the logic around `has(self.x)` and `self.x == 'value'` is read. Any other test is opaque: a clause that has one may
hold although none of its conditions does.

The result is in conjunctive normal form (CNF): all clauses must hold, and each is an "or" of conditions. `self.type ==
'S3' ? has(self.s3) : !has(self.s3)` gives two clauses:

    type is not S3, or s3 is set
    type is S3, or s3 is not set
"""

import re
from functools import lru_cache
from itertools import combinations, product

from msgspec.structs import replace

from apiglot.kubernetes.cel.syntax import parse_operation, tokenize
from apiglot.record import Record

_MAX_CLAUSES = 64
_MAX_NESTING = 24
_STRING = r"""'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*\""""
_STRING_LIST = rf"\[(?:(?:{_STRING}),)*(?:{_STRING})\]"
_HAS = re.compile(r"has\(self\.(\w+)\)")
_NESTED_HAS = re.compile(r"(!?)has\([^()]*\.(\w+)\)")
"""Matches `has()` on any path, such as `!has(p.tls.key)`, and captures the `!` and the last name."""
_TERM = r"\(has\(self\.\w+\)\?1:0\)"
_COUNT = re.compile(rf"\(?{_TERM}(?:\+{_TERM})+\)?(?P<relation>==|<=|>=)1")
"""Matches `(has(self.a)?1:0)+(has(self.b)?1:0)<=1`."""
_EXISTS_ONE = re.compile(r"\[(?:has\(self\.\w+\),?)+\]\.exists_one\((\w+),\1(?:==true)?\)")
"""Matches `[has(self.a),has(self.b)].exists_one(x,x)`."""
_DIFFERENT = re.compile(r"has\(self\.\w+\)!=has\(self\.\w+\)")
"""Matches `has(self.a)!=has(self.b)`, which also means "exactly one"."""
_COMPARISON = re.compile(
    rf"(?:self\.(?P<field>\w+)|\(has\(self\.(?P<guarded>\w+)\)\?self\.(?P=guarded):(?P<fallback>{_STRING})\))"
    rf"(?P<relation>==|!=| in )(?P<values>{_STRING}|{_STRING_LIST})"
)
"""Matches `self.type=="A"`, `self.type in ["A","B"]` and `(has(self.type)?self.type:"A")!="B"`."""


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
"""All of the clauses hold. So `[]` is true, `[Clause()]` is false, and `+` is "and"."""


@lru_cache(maxsize=2048)
def parse_clauses(rule: str) -> tuple[Clause, ...]:
    """Return the clauses of a rule that can make a field necessary, or fix its value."""
    return tuple(filter(_is_about_fields, _parse(tokenize(rule), negated=False, depth=0)))


def parse_allowed_values(rule: str) -> tuple[str, ...]:
    """Return the strings in a rule such as `self in ['a', 'b']`, and nothing for any other rule."""
    text = _join(tokenize(rule))
    if not re.fullmatch(rf"self in {_STRING_LIST}", text):
        return ()
    return tuple(literal[1:-1] for literal in re.findall(_STRING, text))


def require_any(*names: str) -> Clause:
    """Return the clause that at least one of the fields is set."""
    return Clause(conditions=tuple(Condition(field=name) for name in names))


def _is_about_fields(clause: Clause) -> bool:
    """Return False for a clause that only restricts values in an opaque way, such as `self.min < self.max`."""
    asks_for_field = any(condition.value is None and not condition.negated for condition in clause.conditions)
    return not clause.tests_values or asks_for_field or clause.needs_unknown_fields


def _parse(tokens: list[str], *, negated: bool, depth: int) -> _Formula:
    """Convert an expression, or its negation, to CNF. De Morgan's laws push each `!` down to the single tests."""

    def parse(part: list[str], *, negate: bool = negated) -> _Formula:
        return _parse(part, negated=negate, depth=depth + 1)

    if depth > _MAX_NESTING:
        return [Clause(needs_unknown_fields=True)]
    match parse_operation(tokens):
        case "?", (test, then, otherwise):
            # `a ? b : c` is `(!a || b) && (a || c)`. Its negation negates only `b` and `c`.
            if_true = _either(parse(test, negate=True), parse(then))
            if_false = _either(parse(test, negate=False), parse(otherwise))
            return if_true + if_false
        case "||" | "&&" as operator, (first, *_):
            # Each further operand counts as a level of nesting, which bounds the work for a long chain.
            left, right = parse(first), parse(tokens[len(first) + 1 :])
            is_disjunction = operator == ("&&" if negated else "||")
            return _either(left, right) if is_disjunction else left + right
        case "(", (inner,):
            return parse(inner)
        case "!", (inner,):
            return parse(inner, negate=not negated)
        case _:
            return _parse_test(_join(tokens), negated=negated)


def _join(tokens: list[str]) -> str:
    """Return the text that the patterns match, which has spaces only around `in`."""
    return "".join(" in " if token == "in" else token for token in tokens)  # noqa: S105 - not a secret


def _parse_test(text: str, *, negated: bool) -> _Formula:
    if text in {"true", "false"}:
        holds = text == ("false" if negated else "true")
        return [] if holds else [Clause()]
    if match := _HAS.fullmatch(text):
        return [Clause(conditions=(Condition(field=match[1], negated=negated),))]
    if match := _COMPARISON.fullmatch(text):
        return _parse_comparison(match, negated=negated)
    if not negated:
        if match := _COUNT.fullmatch(text):
            return _count_fields(_HAS.findall(text), match["relation"])
        if _EXISTS_ONE.fullmatch(text) or _DIFFERENT.fullmatch(text):
            return _count_fields(_HAS.findall(text), "==")
    return [_parse_opaque_test(text, negated=negated)]


def _parse_opaque_test(text: str, *, negated: bool) -> Clause:
    """In `self.ports.all(p, !has(p.tls) || has(p.key))`, `tls` is the trigger that demands a field."""
    trigger = ""
    demands_field = False
    for prefix, name in _NESTED_HAS.findall(text):
        tests_absence = prefix == ("" if negated else "!")
        if tests_absence:
            trigger = name
        else:
            demands_field = True
    return Clause(trigger=trigger, needs_unknown_fields=demands_field, tests_values=True)


def _parse_comparison(match: re.Match[str], *, negated: bool) -> _Formula:
    name = match["field"] or match["guarded"]
    literals = [quoted[1:-1] for quoted in re.findall(_STRING, match["values"])]
    conditions = [Condition(field=name, value=value) for value in literals]
    # An absent field compares as its fallback.
    if match["fallback"] and match["fallback"][1:-1] in literals:
        conditions.append(Condition(field=name, negated=True))
    needs_listed_value = negated if match["relation"] == "!=" else not negated
    if needs_listed_value:
        return [Clause(conditions=tuple(conditions))]
    # `self.name != ""` requires the field, because reading one that is not set is an error.
    if literals == [""] and not match["guarded"]:
        return [require_any(name)]
    return [Clause(conditions=(replace(condition, negated=not condition.negated),)) for condition in conditions]


def _count_fields(names: list[str], relation: str) -> _Formula:
    """Return the clauses for at most (`<=`), at least (`>=`) or exactly (`==`) one of the fields being set."""
    absent = [Condition(field=name, negated=True) for name in names]
    at_most_one = [Clause(conditions=pair) for pair in combinations(absent, 2)]
    return {"<=": at_most_one, ">=": [require_any(*names)], "==": [require_any(*names), *at_most_one]}[relation]


def _either(left: _Formula, right: _Formula) -> _Formula:
    """Return `left || right` by the distributive law, or one opaque clause if the result would be too large."""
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
