"""JSON Schema's `if`, `then` and `else`, which mean something only together, and so are one of the `other_rules`.

`join_conditions` turns the two rules `{"if": A}` and `{"then": B}` of an older model into `{"if": A, "then": B}`.
"""

from typing import Any

from apiglot.model.types import Json

CONDITION_KEYWORDS = ("if", "then", "else")


def extract_condition(schema: dict[str, Any]) -> dict[str, Any]:
    """Return the keywords of a schema's condition, in reading order."""
    return {keyword: schema[keyword] for keyword in CONDITION_KEYWORDS if keyword in schema}


def is_condition(rule: Any) -> bool:
    """Return whether a rule has keywords of a condition, and no others."""
    return isinstance(rule, dict) and bool(rule) and rule.keys() <= set(CONDITION_KEYWORDS)


def is_complete(condition: dict[str, Any]) -> bool:
    """Return whether a condition has an `if` and a consequence. Otherwise it accepts every value."""
    return "if" in condition and len(condition) > 1


def join_conditions(rules: tuple[Json, ...]) -> tuple[Json, ...]:
    """Return the rules of one schema, with one for each condition, in reading order.

    Up to format 8, each keyword of the first condition was a rule. A further condition was inside an `allOf`, without
    the keywords that it shared with the first.
    """
    first: dict[str, Any] = {}
    conditions = []
    others = []
    for rule in rules:
        match rule.value:
            case part if is_condition(part) and not is_complete(part):
                first |= part
            case condition if is_condition(condition):
                conditions.append(condition)
            case {"allOf": [condition]} if is_condition(condition):
                conditions.append(condition)
            case _:
                others.append(rule)
    if first:
        conditions.insert(0, first)
    if not conditions:
        return rules
    for condition in conditions:
        complete = condition if is_complete(condition) else first | condition
        others.append(Json(extract_condition(complete), keep_order=True))
    return tuple(others)
