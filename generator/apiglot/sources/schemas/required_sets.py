"""Recognize oneOf, anyOf and not over `required` as rules such as "exactly one of these fields".

With `R(a)` for `{required: [a]}`:

    oneOf: [R(a), R(b)]           exactly one of a and b
    anyOf: [R(a), R(b)]           at least one
    not: R(a, b)                  at most one
    not: {anyOf: [R(a), R(b)]}    none

A "member" is the tuple of fields that one branch requires together.
"""

from collections import Counter
from itertools import combinations
from typing import Any, Literal

from apiglot.model.api import RequiredSet

_SET_RULES: dict[str, Literal["exactly-one", "at-least-one"]] = {"oneOf": "exactly-one", "anyOf": "at-least-one"}


def read_required_sets(keyword: str, value: Any) -> tuple[RequiredSet, ...]:
    """Return the rules that a combination amounts to, or nothing if it concerns more than the presence of fields."""
    rule = _read_negation(value) if keyword == "not" else _read_choice(keyword, value)
    if rule:
        return (rule,)
    return _read_exclusive_choice(value) if keyword == "oneOf" else ()


def _required_fields(branch: Any) -> tuple[str, ...] | None:
    """Return the fields of a branch that consists of `required` alone."""
    if not isinstance(branch, dict) or branch.keys() != {"required"} or not isinstance(branch["required"], list):
        return None
    return tuple(map(str, branch["required"])) or None


def _read_choice(keyword: str, branches: list[dict[str, Any]]) -> RequiredSet | None:
    members: list[tuple[str, ...]] = []
    other_branches: list[dict[str, Any]] = []
    for branch in branches:
        member = _required_fields(branch)
        if member is None:
            other_branches.append(branch)
        else:
            members.append(member)
    if not members:
        return None
    if not other_branches:
        return RequiredSet(rule=_SET_RULES[keyword], members=tuple(members))
    if keyword == "oneOf" and len(other_branches) == 1 and _is_none_of(other_branches[0], members):
        return RequiredSet(rule="at-most-one", members=tuple(members))
    return None


def _read_exclusive_choice(branches: list[dict[str, Any]]) -> tuple[RequiredSet, ...]:
    """Read branches that each require some fields and forbid those of the others as "exactly one of".

    Any further field that a branch forbids gives an "at most one of" rule.
    """
    members: list[tuple[str, ...]] = []
    forbidden: list[list[str]] = []
    for branch in branches:
        needed = _required_fields({"required": branch.get("required")})
        negation = _read_negation(branch.get("not"))
        if branch.keys() != {"required", "not"} or needed is None:
            return ()
        if negation is None or negation.rule != "none":
            return ()
        members.append(needed)
        forbidden.append([name for (name,) in negation.members])
    # Each branch must forbid a field of every other branch, or two members could be set together.
    for index, names in enumerate(forbidden):
        other_members = members[:index] + members[index + 1 :]
        if any(set(names).isdisjoint(member) for member in other_members):
            return ()
    rules = [RequiredSet(rule="exactly-one", members=tuple(members))]
    # That rule already forbids a field that is a member by itself.
    covered = {member[0] for member in members if len(member) == 1}
    for member, names in zip(members, forbidden, strict=True):
        for name in names:
            if name not in covered:
                rules.append(RequiredSet(rule="at-most-one", members=(member, (name,))))
    return tuple(dict.fromkeys(rules))


def _is_none_of(branch: dict[str, Any], members: list[tuple[str, ...]]) -> bool:
    """Whether a branch is `not: {anyOf: [...]}` over just these members: Istio's way to say "at most one of"."""
    if branch.keys() != {"not"} or not isinstance(branch["not"], dict):
        return False
    forbidden = [_required_fields(alternative) for alternative in _list_alternatives(branch["not"])]
    return Counter(forbidden) == Counter(members)


def _list_alternatives(schema: dict[str, Any]) -> list[Any]:
    """Return the branches of a schema that is only an `anyOf`, or else the schema itself."""
    if schema.keys() == {"anyOf"} and isinstance(schema["anyOf"], list):
        return schema["anyOf"]
    return [schema]


def _read_negation(schema: Any) -> RequiredSet | None:
    """Read `not` over required fields as "none of" or "at most one of"."""
    if not isinstance(schema, dict):
        return None
    members = [_required_fields(branch) or () for branch in _list_alternatives(schema)]
    if not members or () in members:
        return None
    if all(len(member) == 1 for member in members):
        return RequiredSet(rule="none", members=tuple(members))
    names = list(dict.fromkeys(name for member in members for name in member))
    # "At most one" holds only if every pair of the fields is forbidden.
    if {frozenset(member) for member in members} == {frozenset(pair) for pair in combinations(names, 2)}:
        return RequiredSet(rule="at-most-one", members=tuple((name,) for name in names))
    return None
