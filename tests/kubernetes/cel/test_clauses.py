"""A CEL rule is reduced to what it says about fields being set."""

import pytest
from apiglot.kubernetes.cel.clauses import parse_clauses


def spell(clause):
    conditions = [
        f"{'!' * each.negated}{each.field}{f'={each.value}' * bool(each.value)}" for each in clause.conditions
    ]
    return " ".join([*conditions, *"?" * clause.needs_unknown_fields, *filter(None, [clause.trigger])])


@pytest.mark.parametrize(
    ("rule", "clauses"),
    [
        ("has(self.a) || has(self.b)", ["a b"]),
        ("!(has(self.a) && self.type != 'A')", ["!a type=A"]),
        ("self.type == 'A' ? has(self.a) : !has(self.a)", ["!type=A a", "type=A !a"]),
        ('self.type in ["A", "B"] ? has(self.a) : true', ["!type=A a", "!type=B a"]),
        ("has(self.a) != has(self.b)", ["a b", "!a !b"]),
        ("(has(self.a) ? 1 : 0) + (has(self.b) ? 1 : 0) <= 1", ["!a !b"]),
        ("[has(self.a), has(self.b)].exists_one(x, x)", ["a b", "!a !b"]),
        ("((has(self.mode) ? self.mode : 'A') == 'A') ? !has(self.b) : true", ["!mode=A !b", "mode !b"]),
        ("self.type == 'a || b ? (' || has(self.a)", ["type=a || b ? ( a"]),
        ("size(self.group) == 0 ? has(self.port) : true", ["port"]),
        ("!has(self.a) || has(self.b.c)", ["!a ?"]),
        ("has(self.a) || self.items.all(x, !has(x.limit))", ["a limit"]),
        ("self.low <= self.high", []),
        ("self.?a.orValue(1) > 0", []),
    ],
)
def test_clauses_of_a_rule(rule, clauses):
    assert clauses == list(map(spell, parse_clauses(rule)))


@pytest.mark.parametrize("rule", ["(" * 500 + "true" + ")" * 500, " || ".join(["has(self.a) && has(self.b)"] * 200)])
def test_a_rule_that_is_too_large_stays_open(rule):
    assert any(clause.needs_unknown_fields for clause in parse_clauses(rule))
