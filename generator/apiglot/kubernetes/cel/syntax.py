"""Read the logical skeleton of a CEL rule: conditionals, `||`, `&&`, comparisons, `!`, parentheses and calls.

The CEL library evaluates rules, but does not expose their syntax tree. A rule is read one level at a time, because
each reader understands only some forms and treats the others as opaque text.
"""

from __future__ import annotations

import json
import re
from collections.abc import Container
from typing import Any, NamedTuple

COMPARISONS = ("<", "<=", ">", ">=", "==", "!=", "in")

_TOKEN = re.compile(
    r"""//[^\n]*|("{3}.*?"{3}|'{3}.*?'{3}|[rR]"[^"]*"|[rR]'[^']*'|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""
    r"|\d+\.\d+|\w+|&&|\|\||[<>=!]=|\.\?|\S)",
    re.DOTALL,
)
_ESCAPES = {"dash": "-", "dot": ".", "slash": "/", "underscores": "__"}


class CelOperation(NamedTuple):
    """The outermost operation of an expression."""

    operator: str
    """One of COMPARISONS, `?`, `||`, `&&`, `!`, `(` for parentheses, `call`, or "" for anything else."""
    operands: tuple[list[str], ...] = ()
    """The tokens of each operand. A call has two: the function with its target, and all the arguments."""


def tokenize(rule: str) -> list[str]:
    """Split a rule into tokens, without comments and with uniform quotes."""
    return [re.sub(r"""\A'([^'"\\]*)'\Z""", r'"\1"', token) for token in _TOKEN.findall(rule) if token]


def parse_operation(tokens: list[str]) -> CelOperation:
    """Split an expression at the operator that binds most weakly. Malformed input gives some result, never an error."""
    outer = _list_outer_positions(tokens)

    def find(*wanted: str) -> list[int]:
        return [position for position in outer if tokens[position] in wanted]

    for operator, cuts in (("?", find("?")[:1] + find(":")[:1]), ("||", find("||")), ("&&", find("&&"))):
        if cuts:
            return CelOperation(operator, _cut(tokens, cuts))
    if cuts := find(*COMPARISONS):
        return CelOperation(tokens[cuts[-1]], _cut(tokens, cuts[-1:]))
    if tokens[:1] == ["!"]:
        return CelOperation("!", (tokens[1:],))
    if not outer or tokens[outer[-1]] != "(":
        return CelOperation("")
    function, inside = tokens[: outer[-1]], tokens[outer[-1] + 1 : -1]
    return CelOperation("call", (function, inside)) if function else CelOperation("(", (inside,))


def parse_literal(text: str) -> Any:
    """Return the value of a literal, or None if the text is something else."""
    try:
        return json.loads(re.sub(r"\A- ", "-", text))
    except ValueError:
        return None


def append_to_calls(rule: str, functions: Container[str], suffix: str) -> str:
    """Return a rule with a suffix after each call of some functions or methods, outside strings and comments."""
    copied, previous = 0, ""
    pieces: list[str] = []
    open_calls: list[str] = []
    for match in _TOKEN.finditer(rule):
        if match[1] == "(":
            open_calls.append(previous)
        elif match[1] == ")" and open_calls and open_calls.pop() in functions:
            pieces += (rule[copied : match.end()], suffix)
            copied = match.end()
        previous = match[1] or previous
    return "".join(pieces) + rule[copied:]


def unescape_field(name: str) -> str:
    """Return the field that a CEL identifier refers to: `max__dash__age` is `max-age`."""
    return re.sub(r"__([a-z]+)__", lambda match: _ESCAPES.get(match[1], match[1]), name)


def _list_outer_positions(tokens: list[str]) -> list[int]:
    """Return the positions outside brackets. A bracketed group counts once, at its opening bracket."""
    positions, depth = [], 0
    for position, token in enumerate(tokens):
        if depth == 0:
            positions.append(position)
        depth += (token in ("(", "[", "{")) - (token in (")", "]", "}"))
    return positions


def _cut(tokens: list[str], positions: list[int]) -> tuple[list[str], ...]:
    """Return the runs of tokens before, between and after the positions."""
    spans = zip([-1, *positions], [*positions, len(tokens)], strict=True)
    return tuple(tokens[start + 1 : end] for start, end in spans)
