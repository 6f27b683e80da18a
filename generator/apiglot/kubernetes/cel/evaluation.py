"""Evaluate CEL expressions with cel-expr-python, which is loaded on first use."""

import json
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, lru_cache
from typing import TYPE_CHECKING, Any

from apiglot.schema.cel_support import find_library_fault, request_library

if TYPE_CHECKING:
    from cel_expr_python.cel import Env, Expression  # type: ignore[import-untyped]

_MAX_LENGTH = 100_000
_SERVER_ERRORS = (
    "Key not found in map",
    "Index error",
    "divide by zero",
    "modulus by zero",
    "cannot convert string to",
    "String to Duration conversion failed",
    "String to Timestamp conversion failed",
    "integer overflow",
    "optional.none() dereference",
    "<string>.substring(",
    "<string>.charAt(",
    "invalid substring range",
    "invalid quantity",
    "invalid URL",
    "invalid IP address",
    "invalid CIDR",
    "invalid semantic version",
    "repeated key in",
)
"""Runtime errors that the server raises too. Any other error may be a limit of this implementation."""
_UNKNOWN_NAME = re.compile(r"(?:undeclared reference to|no matching overload for) '([\w.]+)'")
"""Matches the compiler's "undeclared reference to 'unwrap'"."""


class UnsupportedError(Exception):
    """The expression cannot be evaluated here, so the server's result is unknown."""


class EvaluationError(Exception):
    """The expression fails on the server too, for example because it reads a missing field."""


@dataclass(frozen=True)
class Call:
    """A value that the library cannot take from Python, as the CEL call that creates it: `duration("1h")`."""

    function: str
    arguments: tuple[Any, ...] = ()


def evaluate(expression: str, variables: Mapping[str, Any]) -> Any:
    """Return the value of an expression over the variables `self` and `oldSelf`.

    Raises:
        EvaluationError: The expression fails for these values.
        UnsupportedError: It uses unknown syntax or functions, exceeds the iteration budget, or the library is missing.
    """
    if not request_library():
        raise UnsupportedError(find_library_fault())
    data = {}
    for name, value in variables.items():
        if _needs_literal(value):
            # Write the value into the expression. Mapping over a list of one item binds the variable, like `let`. The
            # line break ends a `//` comment at the end of the rule.
            expression = f"[dyn({_literal(value)})].map({name}, {expression}\n)[0]"
        else:
            data[name] = value
    program = _compile(expression)
    if isinstance(program, str):
        raise UnsupportedError(program)
    try:
        result = program.eval(data=data)
        if result.type().name() != "ERROR":
            return result.plain_value()
        message = str(result.value()).partition(": ")[2]
    except (RuntimeError, ValueError) as error:
        raise UnsupportedError(str(error).partition("\n")[0]) from None
    if message.startswith(_SERVER_ERRORS):
        raise EvaluationError(message.replace("Key not found in map :", "no such key:"))
    raise UnsupportedError(message)


def _needs_literal(value: Any) -> bool:
    if isinstance(value, dict):
        return any(map(_needs_literal, value.values()))
    if isinstance(value, list):
        return any(map(_needs_literal, value))
    # The library cuts Python strings and bytes off at the first NUL.
    return isinstance(value, Call | bytes) or (isinstance(value, str) and "\0" in value)


def _literal(value: Any) -> str:
    match value:
        case Call(function, arguments):
            return f"{function}({', '.join(map(_literal, arguments))})"
        case dict():
            return "{" + ", ".join(f"{_literal(key)}: {_literal(item)}" for key, item in value.items()) + "}"
        case list():
            return f"[{', '.join(map(_literal, value))}]"
        case bytes():
            return 'b"' + "".join(f"\\x{byte:02x}" for byte in value) + '"'
    return json.dumps(value, ensure_ascii=False)


@lru_cache(maxsize=2048)
def _compile(expression: str) -> Expression | str:
    """Return the program, or the reason why there is none. An exception would not be cached."""
    from apiglot.kubernetes.cel.library import adapt_expression  # noqa: PLC0415 - as in `_environment`

    if len(expression) > _MAX_LENGTH:
        return "it is too long"
    environment, adapted = _environment(), adapt_expression(expression)
    try:
        return environment.compile(adapted)
    except (RuntimeError, TypeError, ValueError) as error:
        message = str(error)
    # The compiler also lists the variables of an unknown macro, which are not called.
    calls = [f"{name}()" for name in _UNKNOWN_NAME.findall(message) if f"{name}(" in expression]
    if calls:
        return f"unsupported call of {', '.join(dict.fromkeys(calls))}"
    # Kubernetes allows `1 < 2.5`, which only this library's type checker refuses.
    if re.search(r"overload for '_[<>]=?_'", message):
        with suppress(RuntimeError):
            return environment.compile(adapted, disable_check=True)
    return "unsupported syntax"


@cache
def _environment() -> Env:
    from apiglot.kubernetes.cel.library import create_environment  # noqa: PLC0415 - many builds evaluate no rule

    return create_environment()
