"""Find the literals with which a CEL rule compares the parts of its value.

`self.all(t, t.kind == 'Gateway' || t.kind == 'Service')` gives both strings for the route `(None, "kind")`, which is
the `kind` of each item. The logic around a comparison is not read, so a literal is only a candidate to validate.
"""

from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Any

from apiglot.kubernetes.cel.syntax import parse_literal, parse_string, tokenize, unescape_field
from apiglot.schema.pattern_samples import sample_string

Route = tuple[str | int | None, ...]
"""The field names and indexes that lead from `self` to a part of it. None stands for each item of a list."""

_MACROS = frozenset({"all", "exists", "exists_one", "filter", "map"})
_FILLER = "example"
_LOOKAHEAD = 64
"""How many tokens after a variable are read."""


@lru_cache(maxsize=2048)
def find_literals(rule: str) -> Mapping[Route, list[Any]]:
    """Return the values that a rule suggests for each part of `self`, in the rule's order."""
    tokens = tokenize(rule)
    variables: dict[str, Route] = {"self": ()}
    literals: dict[Route, list[Any]] = {}
    for position, token in enumerate(tokens):
        before = tokens[max(position - 2, 0) : position]
        is_field_name = before[-1:] in (["."], [".?"])
        if token not in variables or is_field_name:
            continue
        route, after = _read_selection(variables[token], tokens[position + 1 : position + _LOOKAHEAD])
        match after:
            case [".", macro, "(", variable, ",", *_] if macro in _MACROS:
                variables[variable] = (*route, None)
                continue
        if before[-1:] == ["in"]:  # `'TLS' in self.protocols`
            route = (*route, None)
        for value in _iter_compared_values(before, after):
            if value is not None and value not in literals.get(route, ()):
                literals.setdefault(route, []).append(value)
    return literals


def _read_selection(route: Route, tokens: list[str]) -> tuple[Route, list[str]]:
    """Extend a route by a selection such as `.refs[0].kind`, and return it with the remaining tokens."""
    while True:
        match tokens:
            case [".", "orValue", "(", _, ")", *rest] | [".", "lowerAscii" | "upperAscii", "(", ")", *rest]:
                tokens = rest
            case ["." | ".?", name, *rest] if rest[:1] != ["("]:
                route, tokens = (*route, unescape_field(name)), rest
            case ["[", key, "]", *rest] if isinstance(step := _parse_value(key), str | int):
                route, tokens = (*route, step), rest
            case _:
                return route, tokens


def _iter_compared_values(before: list[str], after: list[str]) -> Iterator[Any]:
    """Yield the values that the tokens around a selection suggest, and None for an operand that is no literal."""
    match after:
        # `!=` counts too, as in `!self.exists(t, t.kind != 'Gateway')`.
        case ["==" | "!=" | "<=" | ">=", operand, *_]:
            yield _parse_value(operand)
        case ["<" | ">" as operator, operand, *_] if operand.isdecimal():
            yield int(operand) + (1 if operator == ">" else -1)
        case ["in", "[", *rest] if "]" in rest:
            yield from map(_parse_value, rest[: rest.index("]")])
        case [".", function, "(", argument, ")", *_] if text := parse_string(argument):
            yield _satisfy_function(function, text)
    match before:
        case [operand, "==" | "!=" | "in"]:
            yield _parse_value(operand)


def _satisfy_function(function: str, argument: str) -> str | None:
    """Return a string for which a call such as `startsWith('db-')` is true, or None for an unknown function."""
    match function:
        case "startsWith":
            return argument + _FILLER
        case "endsWith" | "contains":
            return _FILLER + argument
        case "matches":
            return sample_string(argument)
    return None


def _parse_value(token: str) -> Any:
    text = parse_string(token)
    return parse_literal(token) if text is None else text
