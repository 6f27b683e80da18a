"""Read the logical skeleton of a CEL rule: conditionals, `||`, `&&`, comparisons, `!`, parentheses and calls.

The CEL library evaluates rules, but does not expose their syntax tree. A rule is read one level at a time, because
each reader understands only some forms and treats the others as opaque text.

For `has(self.a) || self.b > 1`, `parse_operation` gives `||` and the tokens of both sides. The caller parses a side
again if it needs to go deeper.
"""

import json
import re
from collections.abc import Callable
from itertools import pairwise
from typing import Any, NamedTuple

COMPARISONS = ("<", "<=", ">", ">=", "==", "!=", "in")

_TOKEN = re.compile(
    r"//[^\n]*"  # A comment, which is not captured.
    r"""|("{3}.*?"{3}|'{3}.*?'{3}"""  # A triple-quoted string.
    r"""|[rR]"[^"]*"|[rR]'[^']*'"""  # A raw string.
    r"""|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'"""  # A plain string.
    r"|\d+\.\d+|\w+"  # A number or a word.
    r"|&&|\|\||[<>=!]=|\.\?"  # An operator of two characters.
    r"|\S)",  # Any other character.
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
    """Split a rule into tokens, without comments. A simple string such as `'a'` becomes `"a"`."""
    return [re.sub(r"""\A'([^'"\\]*)'\Z""", r'"\1"', token) for token in _TOKEN.findall(rule) if token]


def parse_operation(tokens: list[str]) -> CelOperation:
    """Split an expression at the operator that binds most weakly. Malformed input gives some result, never an error."""
    outer = _list_outer_positions(tokens)

    def find(*wanted: str) -> list[int]:
        return [position for position in outer if tokens[position] in wanted]

    # Conditionals group from the right, so the first is the outermost. Comparisons group from the left.
    first_conditional = find("?")[:1] + find(":")[:1]
    cuts_by_operator = {"?": first_conditional, "||": find("||"), "&&": find("&&")}
    for operator, cuts in cuts_by_operator.items():
        if cuts:
            return CelOperation(operator, _cut(tokens, cuts))
    if cuts := find(*COMPARISONS):
        return CelOperation(tokens[cuts[-1]], _cut(tokens, cuts[-1:]))
    if tokens[:1] == ["!"]:
        return CelOperation("!", (tokens[1:],))
    if not outer or tokens[outer[-1]] != "(":
        return CelOperation("")
    parenthesis = outer[-1]
    function = tokens[:parenthesis]
    inside = tokens[parenthesis + 1 : -1]
    return CelOperation("call", (function, inside)) if function else CelOperation("(", (inside,))


def parse_literal(text: str) -> Any:
    """Return the value of a literal, or None if the text is something else."""
    try:
        # Callers join tokens with spaces, so -1 arrives as `- 1`.
        return json.loads(re.sub(r"\A- ", "-", text))
    except ValueError:
        return None


def parse_string(token: str) -> str | None:
    r"""Return the text of a string token, or None for another token. Only the escape `\\` is resolved, for patterns."""
    if not token.endswith(("'", '"')):
        return None
    text = token[1:].strip(token[-1])
    is_raw = token[0] in "rR"
    return text if is_raw else text.replace("\\\\", "\\")


def rewrite_calls(rule: str, rewrite: Callable[[str, list[str]], str | None]) -> str:
    """Return a rule with some calls replaced, from the innermost outward.

    For `a.f(b, c)`, `rewrite` gets `f` and the text of each argument. It returns what replaces `f(b, c)`, or None.
    """
    pieces: list[str] = []
    brackets: list[list[int]] = []  # For each open bracket, its position in `pieces` and those of its commas.
    copied = 0
    for match in _TOKEN.finditer(rule):
        pieces += (rule[copied : match.start()], match[0])
        copied = match.end()
        position = len(pieces) - 1
        if match[0] in ("(", "[", "{"):
            brackets.append([position])
        elif match[0] == "," and brackets:
            brackets[-1].append(position)
        elif match[0] in (")", "]", "}") and brackets:
            cuts = [*brackets.pop(), position]
            arguments = ["".join(pieces[start + 1 : end]) for start, end in pairwise(cuts)]
            name_position = max(cuts[0] - 2, 0)  # Tokens alternate with the space between them.
            if match[0] == ")" and (replacement := rewrite(pieces[name_position], arguments)):
                pieces[name_position:] = [replacement]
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
        if token in ("(", "[", "{"):
            depth += 1
        elif token in (")", "]", "}"):
            depth -= 1
    return positions


def _cut(tokens: list[str], positions: list[int]) -> tuple[list[str], ...]:
    """Return the runs of tokens before, between and after the positions."""
    spans = pairwise([-1, *positions, len(tokens)])
    return tuple(tokens[start + 1 : end] for start, end in spans)
