"""The CEL environment: the standard extensions, and the most common functions that Kubernetes adds.

A function that is missing here makes a rule unchecked. So does one that raises NotImplementedError for an argument.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal
from typing import Any

from cel_expr_python import cel  # type: ignore[import-untyped]
from cel_expr_python.ext import ext_lists, ext_optional, ext_strings  # type: ignore[import-untyped]

from apiglot.kubernetes.formats import is_request_uri, parse_ip, parse_quantity

_BOOL, _DYN, _INT, _LIST, _STRING = cel.Type.BOOL, cel.Type.DYN, cel.Type.INT, cel.Type.LIST, cel.Type.STRING
# Python functions cannot return opaque CEL types. A quantity is its exact value in bytes, a type with no such methods.
_QUANTITY = cel.Type.BYTES


def _is_ip(text: str) -> bool:
    address = parse_ip(text)
    return address is not None and getattr(address, "ipv4_mapped", None) is None


def _is_cidr(text: str) -> bool:
    host, _, length = text.partition("/")
    limit = 128 if ":" in host else 32
    return _is_ip(host) and re.fullmatch(r"0|[1-9][0-9]{0,2}", length) is not None and int(length) <= limit


def _is_url(text: str) -> bool:
    result = is_request_uri(text)
    if result is None:
        raise NotImplementedError("the URL has an unusual form")
    return result


def _quantity(text: str) -> bytes:
    amount = parse_quantity(text)
    if amount is None:
        raise ValueError(f"invalid quantity {text!r}")
    return str(amount.normalize()).encode()


def _compare(left: bytes, right: bytes) -> int:
    return int(Decimal(left.decode()).compare(Decimal(right.decode())))


def _contains_all(items: list[Any], wanted: list[Any]) -> bool:
    return all(item in items for item in wanted)


_Signatures = dict[str, tuple[list[cel.Type], cel.Type, Callable[..., Any]]]
_FUNCTIONS: _Signatures = {
    "isIP": ([_STRING], _BOOL, _is_ip),
    "isCIDR": ([_STRING], _BOOL, _is_cidr),
    "isURL": ([_STRING], _BOOL, _is_url),
    "isQuantity": ([_STRING], _BOOL, lambda text: parse_quantity(text) is not None),
    "quantity": ([_STRING], _QUANTITY, _quantity),
    "sets.contains": ([_LIST, _LIST], _BOOL, _contains_all),
    "sets.equivalent": ([_LIST, _LIST], _BOOL, lambda a, b: _contains_all(a, b) and _contains_all(b, a)),
    "sets.intersects": ([_LIST, _LIST], _BOOL, lambda a, b: any(item in a for item in b)),
}
_METHODS: _Signatures = {
    "compareTo": ([_QUANTITY, _QUANTITY], _INT, _compare),
    "isGreaterThan": ([_QUANTITY, _QUANTITY], _BOOL, lambda a, b: _compare(a, b) > 0),
    "isLessThan": ([_QUANTITY, _QUANTITY], _BOOL, lambda a, b: _compare(a, b) < 0),
    "isSorted": ([_LIST], _BOOL, lambda items: items == sorted(items)),
    "sum": ([_LIST], _DYN, sum),
    "min": ([_LIST], _DYN, min),
    "max": ([_LIST], _DYN, max),
}


def create_environment() -> cel.Env:
    """Create the environment in which all rules and patterns are compiled."""
    return cel.NewEnv(
        variables=dict.fromkeys(("self", "oldSelf", "pattern"), _DYN),
        extensions=[ext_lists.ExtLists(), ext_optional.ExtOptional(), ext_strings.ExtStrings()],
        functions=[
            cel.FunctionDecl(name, [cel.Overload(f"kubernetes_{name}", result, parameters, name in _METHODS, function)])
            for name, (parameters, result, function) in (_FUNCTIONS | _METHODS).items()
        ],
    )
