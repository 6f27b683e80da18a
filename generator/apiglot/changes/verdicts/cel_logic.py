"""Prove that a CEL rule holds for every value that was valid before.

Only the logical skeleton of a rule is parsed: `&&`, `||`, `!`, `?:`, `has`, `all`, `exists` and comparisons with a
literal. Everything else is opaque text. The proof is therefore incomplete: "not proven" does not mean "breaks".

The new rule is the goal, and the old rules are premises. There are two ways to prove the goal `self.watts <= 100`:

    _Scope.decide   abstract interpretation in three-valued logic: `watts` was required, with `maximum: 60`
    _implies        implication between two syntax trees: an old rule said `self.watts <= 60`
"""

import math
import re
from bisect import bisect
from functools import lru_cache
from typing import Any, NamedTuple

from apiglot.changes.schemas.nodes import SchemaNode
from apiglot.kubernetes.cel.syntax import COMPARISONS, parse_literal, parse_operation, tokenize, unescape_field
from apiglot.model.api import Keywords, Validation
from apiglot.model.types import Array, Json, Map

_PATH = r"\w+(?: \. \w+)*"
"""Matches `self . spec . watts`. All texts here are tokens joined by spaces."""
_SIZE_CALL = " . size ( )"
_FLIPPED = {"<": ">", "<=": ">=", ">": "<", ">=": "<=", "==": "==", "!=": "!="}
"""Each comparison operator, and the one that says the same with the operands swapped."""
_MAX_TOKENS = 2000
_MAX_PREMISES = 32


class Expression(NamedTuple):
    """A node of the skeleton."""

    operator: str
    """A CEL operator or macro, or "" for opaque text."""
    operands: tuple[Expression, ...] = ()
    text: str = ""
    """The opaque text, the target of a macro, or the left side of a comparison. Tokens are joined by spaces."""
    value: Any = None
    """The variable of a macro, or the literal of a comparison."""


class _Schemas(NamedTuple):
    """The schemas of one value in the base and in the revision."""

    old: SchemaNode
    new: SchemaNode


_Interval = tuple[float, float]
"""The lowest and the highest number, both inclusive."""


def always_holds(rule: Validation, old: SchemaNode, new: SchemaNode) -> bool:
    """Return whether the old schema and its rules guarantee that `rule` passes."""
    tokens = tokenize(rule.rule)
    if len(tokens) > _MAX_TOKENS:
        return False
    # The server skips a rule with `oldSelf` if there is no old value, unless the rule has `optionalOldSelf`.
    only_updates = "oldSelf" in tokens and not rule.optional_old_self
    variables = ("self", "oldSelf") if only_updates else ("self",)
    scope = _Scope(dict.fromkeys(variables, _Schemas(old, new)), present=frozenset())

    def runs_whenever_rule_does(old_rule: Validation) -> bool:
        if "oldSelf" not in old_rule.rule:
            return True
        return "oldSelf" in tokens and old_rule.optional_old_self == rule.optional_old_self

    try:
        old_rules = filter(runs_whenever_rule_does, _select_premises(old, rule.rule))
        premises = [_parse_rule(old_rule.rule) for old_rule in old_rules]
        goal = _parse(tokens)
        conditions = goal.operands if goal.operator == "&&" else (goal,)
        return all(_is_guaranteed(condition, premises, scope) for condition in conditions)
    except RecursionError:
        return False


def _is_guaranteed(condition: Expression, premises: list[Expression], scope: _Scope) -> bool:
    """Return whether a condition follows from the old schema alone, or from one of its rules."""
    if scope.decide(condition):
        return True
    return any(_implies(premise, condition, scope) for premise in premises)


def _select_premises(node: SchemaNode, goal: str) -> list[Validation]:
    """Return a schema's rules or, if there are very many, those that sort next to the goal."""
    rules = _sort_rules(node)
    centered_start = bisect(rules, goal, key=lambda validation: validation.rule) - _MAX_PREMISES // 2
    last_start = len(rules) - _MAX_PREMISES
    start = max(0, min(centered_start, last_start))
    return rules[start : start + _MAX_PREMISES]


@lru_cache(maxsize=8)
def _sort_rules(node: SchemaNode) -> list[Validation]:
    return sorted(node.keywords.validations, key=lambda validation: validation.rule)


@lru_cache(maxsize=1024)
def _parse_rule(rule: str) -> Expression:
    return _parse(tokenize(rule))


def _parse(tokens: list[str]) -> Expression:
    operator, operands = parse_operation(tokens)
    if operator in ("?", "||", "&&", "!"):
        return Expression(operator, tuple(map(_parse, operands)))
    if operator in COMPARISONS:
        return _parse_comparison(" ".join(operands[0]), operator, " ".join(operands[1]))
    if operator == "(":
        return _parse(operands[0])
    if operator == "call":
        function = " ".join(operands[0])
        arguments = operands[1]
        if function == "has":
            return Expression("has", text=" ".join(arguments))
        # For example, `self.ports.all(p, p > 0)`.
        macro = re.fullmatch(rf"(?P<target>{_PATH}) \. (?P<name>all|exists|filter)", function)
        match arguments:
            case [variable, ",", *condition] if macro:
                return Expression(macro["name"], (_parse(condition),), text=macro["target"], value=variable)
    return Expression("", text=" ".join(tokens))


def _parse_comparison(left: str, operator: str, right: str) -> Expression:
    """Normalize a comparison, so that equivalent spellings give equal trees.

    `5 > size(x)` becomes `x.size() < 5`, and `x in [1, 2]` becomes `x == 1 || x == 2`.
    """
    if operator in _FLIPPED and parse_literal(left) is not None:
        left, operator, right = right, _FLIPPED[operator], left
    left = re.sub(rf"\Asize \( ({_PATH}) \)\Z", r"\1 . size ( )", left)
    value = parse_literal(right)
    if operator == "in" and isinstance(value, list):
        return Expression("||", tuple(Expression("==", text=left, value=item) for item in value))
    if operator in ("==", "!=") and value is None:
        # Neither side is a literal, as in `has(self.a) == has(self.b)`.
        return Expression(operator, tuple(_parse(tokenize(side)) for side in sorted((left, right))))
    if operator == "in" or value is None:
        return Expression("", text=f"{left} {operator} {right}")
    return Expression(operator, text=left, value=value)


def _implies(premise: Expression, goal: Expression, scope: _Scope) -> bool:
    """Return whether the goal is certain to hold whenever the premise does."""
    if premise == goal:
        return True
    if goal.operator == "&&":
        return all(_implies(premise, part, scope) for part in goal.operands)
    if premise.operator in ("||", "&&"):
        is_alternative_of_goal = goal.operator == "||" and premise in goal.operands
        # `a || b` implies the goal if both do, and `a && b` if either does.
        combine = all if premise.operator == "||" else any
        return is_alternative_of_goal or combine(_implies(part, goal, scope) for part in premise.operands)
    if goal.operator == "||":
        return any(_implies(premise, part, scope) for part in goal.operands)
    # With the same macro, list and variable, only the conditions need comparing.
    if goal.operator in ("all", "exists"):
        is_same_loop = (premise.operator, premise.text, premise.value) == (goal.operator, goal.text, goal.value)
        if is_same_loop:
            return _implies(premise.operands[0], goal.operands[0], scope)
    # Two comparisons of the same value: `x <= 60` implies `x <= 100`.
    return premise.text == goal.text and _is_within(scope.find_interval(premise), scope.find_interval(goal))


def _is_within(inner: _Interval | None, outer: _Interval | None) -> bool:
    if inner is None or outer is None:
        return False
    inner_low, inner_high = inner
    outer_low, outer_high = outer
    return outer_low <= inner_low and inner_high <= outer_high


def _negate(result: bool | None) -> bool | None:  # noqa: FBT001 - a value of three-valued logic
    return None if result is None else not result


class _Scope(NamedTuple):
    """Evaluates expressions over all old values at once. None means "it depends", or "it may be an error"."""

    variables: dict[str, _Schemas]
    """The old and the new schema of `self`, `oldSelf` and the variables of enclosing macros."""
    present: frozenset[str]
    """The paths that an enclosing `has` guards."""

    def decide(self, expression: Expression) -> bool | None:
        result = None
        match expression:
            case Expression("&&", operands):
                result = self._decide_and(operands)
            case Expression("||", operands):
                result = self._decide_or(operands)
            case Expression("!", (operand,)):
                result = _negate(self.decide(operand))
            case Expression("?", (condition, then, otherwise)):
                result = self._decide_conditional(condition, then, otherwise)
            case Expression("has"):
                result = self._decide_presence(expression.text)
            # The list may be empty, so `all` can only be proven true, and `exists` only false.
            case Expression("all"):
                result = True if self._decide_body(expression) is True else None
            case Expression("exists"):
                result = False if self._decide_body(expression) is False else None
            case Expression(operator) if operator in _FLIPPED:
                result = self._decide_comparison(expression)
            case _:
                result = {"true": True, "false": False}.get(expression.text)
        return result

    def _decide_and(self, operands: tuple[Expression, ...]) -> bool | None:
        scope = self
        results = []
        for operand in operands:
            results.append(scope.decide(operand))
            # What follows `has(x) &&` only matters when x is present.
            if scope._is_guard(operand):
                scope = scope._assume(operand)
        if False in results:
            return False
        return None if None in results else True

    def _decide_or(self, operands: tuple[Expression, ...]) -> bool | None:
        scope = self
        results = []
        for operand in operands:
            results.append(scope.decide(operand))
            # What follows `!has(x) ||` only matters when x is present.
            if operand.operator == "!" and scope._is_guard(operand.operands[0]):
                scope = scope._assume(operand.operands[0])
        if scope.covers_enum(operands) or True in results:
            return True
        return None if None in results else False

    def _decide_conditional(self, condition: Expression, then: Expression, otherwise: Expression) -> bool | None:
        is_met = self.decide(condition)
        if is_met is not None:
            return self.decide(then if is_met else otherwise)
        # `has(x) ? a : b` holds if both branches do.
        if self._is_guard(condition) and self._assume(condition).decide(then) and self.decide(otherwise):
            return True
        return None

    def _is_guard(self, expression: Expression) -> bool:
        """Return whether an expression is `has(a.b)` and cannot be an error, because `a` is always present."""
        parent_path, _, _ = expression.text.rpartition(" . ")
        return expression.operator == "has" and self._resolve(parent_path) is not None

    def _assume(self, guard: Expression) -> _Scope:
        return self._replace(present=self.present | {guard.text})

    def _decide_presence(self, path: str) -> bool | None:
        """Evaluate `has(path)`."""
        parent_path, _, identifier = path.rpartition(" . ")
        parent = self._resolve(parent_path)
        name = unescape_field(identifier)
        if parent is None or name not in parent.new.fields:
            return None
        if name not in parent.old.fields:
            # If the old schema pruned unknown fields, only a default can set a new field.
            return parent.new.get_child(name).has_default if parent.old.prunes else None
        always_has_value = parent.old.is_always_set(name) and not parent.old.fields[name].nullable
        return True if always_has_value or path in self.present else None

    def _resolve(self, path: str) -> _Schemas | None:
        """Return the old and new schema of a path, if its value is certain to be present."""
        parent_path, _, identifier = path.rpartition(" . ")
        if not parent_path:
            return self.variables.get(path)
        if not self._decide_presence(path):
            return None
        parent = self._resolve(parent_path)
        assert parent
        name = unescape_field(identifier)
        new = parent.new.get_child(name)
        if name in parent.old.fields:
            return _Schemas(parent.old.get_child(name), new)
        # In an old manifest, a new field can only have its default.
        default = new.keywords.default
        if new.scalar and isinstance(default, Json):
            only_default = SchemaNode(new.type, Keywords(enum=(default,)), {})
            return _Schemas(only_default, new)
        return None

    def _decide_body(self, macro: Expression) -> bool | None:
        """Evaluate the condition of `all`, `exists` or `filter` for an arbitrary item of its list."""
        target = self._resolve(macro.text)
        shadows_variable = macro.value in self.variables
        if target is None or not isinstance(target.old.type, Array) or shadows_variable:
            return None
        variables = self.variables | {macro.value: _Schemas(target.old.item, target.new.item)}
        return self._replace(variables=variables).decide(macro.operands[0])

    def covers_enum(self, alternatives: tuple[Expression, ...]) -> bool:
        """Return whether `x == a || x == b || ...` lists every value of x."""
        if not alternatives:  # `x in []`
            return False
        path = alternatives[-1].text
        listed = [option.value for option in alternatives if option.operator == "==" and option.text == path]
        values = self._list_old_values(path)
        return bool(values) and all(value in listed for value in values)

    def _list_old_values(self, path: str) -> list[Any]:
        """Return every value that the old schema allows at a path, or [] if they cannot be listed."""
        schemas = self._resolve(path)
        return schemas.old.list_all_values() if schemas else []

    def _decide_comparison(self, comparison: Expression) -> bool | None:
        """Evaluate a comparison from the values, sizes or numeric range that the old schema allows."""
        if comparison.operands:  # Two conditions, as in `has(self.a) == has(self.b)`.
            left, right = map(self.decide, comparison.operands)
            is_equal = None if None in (left, right) else left == right
        elif comparison.text.endswith(_SIZE_CALL):
            return self._decide_range(comparison, self._find_size_range(comparison.text.removesuffix(_SIZE_CALL)))
        elif comparison.operator in ("==", "!=") and (values := self._list_old_values(comparison.text)):
            results = {value == comparison.value for value in values}
            is_equal = results.pop() if len(results) == 1 else None
        else:
            return self._decide_range(comparison, self._find_number_range(comparison.text))
        return is_equal if comparison.operator == "==" else _negate(is_equal)

    def _decide_range(self, comparison: Expression, old_range: _Interval | None) -> bool | None:
        return True if _is_within(old_range, self.find_interval(comparison)) else None

    def _find_size_range(self, target: str) -> _Interval | None:
        """Return the sizes that the old schema allows for a path, or for the result of a `filter`."""
        expression = _parse(tokenize(target))
        if expression.operator == "filter" and self._decide_body(expression) is False:
            return 0, 0
        schemas = self._resolve(target)
        if schemas and (schemas.old.scalar == "string" or isinstance(schemas.old.type, Array | Map)):
            return schemas.old.size_range
        return None

    def _find_number_range(self, path: str) -> _Interval | None:
        schemas = self._resolve(path)
        if schemas and schemas.old.scalar in ("integer", "number"):
            return schemas.old.value_range
        return None

    def find_interval(self, comparison: Expression) -> _Interval | None:
        """Return the range of numbers that satisfy a comparison, or None if they form no range.

        `x < 5` gives `(-inf, 4)` for an integer or a size. Otherwise the range ends at the last float below 5.
        """
        value = comparison.value
        if not isinstance(value, int | float) or abs(value) > 2**64:
            return None
        below, above = math.nextafter(value, -math.inf), math.nextafter(value, math.inf)
        if isinstance(value, int) and self._is_integer(comparison.text):
            below, above = value - 1, value + 1
        intervals: dict[str, _Interval] = {
            "<": (-math.inf, below),
            "<=": (-math.inf, value),
            "==": (value, value),
            ">=": (value, math.inf),
            ">": (above, math.inf),
        }
        return intervals.get(comparison.operator)

    def _is_integer(self, text: str) -> bool:
        if text.endswith("size ( )"):
            return True
        schemas = self._resolve(text)
        return schemas is not None and schemas.old.scalar == "integer"
