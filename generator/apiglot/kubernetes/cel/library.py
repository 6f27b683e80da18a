"""The CEL environment: the standard extensions, and the most common functions that Kubernetes adds.

A function that is missing here makes a rule unchecked. So does one that raises NotImplementedError for an argument.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from decimal import Decimal
from functools import partial
from typing import Any

from cel_expr_python import cel  # type: ignore[import-untyped]
from cel_expr_python.ext import ext_lists, ext_optional, ext_strings  # type: ignore[import-untyped]

from apiglot.kubernetes.cel.named_formats import FORMATS
from apiglot.kubernetes.cel.syntax import append_to_calls
from apiglot.schema.formats import is_request_uri, parse_ip, parse_quantity

_BOOL, _DYN, _INT, _LIST, _STRING = cel.Type.BOOL, cel.Type.DYN, cel.Type.INT, cel.Type.LIST, cel.Type.STRING
# Python functions cannot return opaque CEL types. A quantity is its exact value in bytes, a type with no such methods.
_QUANTITY = cel.Type.BYTES
_OPTIONAL = cel.Type.List(_DYN)
"""Nor can they return an optional value. It is a list of at most one item, which `adapt_expression` converts."""
# A format is its name. A URL, an IP address and a CIDR range are their text.
# This pattern has only the URLs that Go does not rewrite.
_URL = re.compile(
    r"(?:(?P<scheme>[A-Za-z][A-Za-z0-9+.-]*)://(?P<host>(?P<hostname>[\w.-]*)(?::(?P<port>\d*))?)|(?!//))"
    r"(?P<path>/[\w./~-]*)?(?:\?[\w=&.-]*)?",
    re.ASCII,
)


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


def _url(text: str) -> str:
    if not _is_url(text) or not _URL.fullmatch(text):
        raise NotImplementedError("the URL is invalid or has an unusual form")
    return text


def _get_url_part(name: str) -> Callable[[str], str]:
    def get(url: str) -> str:
        part = (match := _URL.fullmatch(url)) and match[name]
        return (part or "").lower() if name == "scheme" else part or ""

    return get


def _checked(is_valid: Callable[[str], bool]) -> Callable[[str], str]:
    def convert(text: str) -> str:
        if not is_valid(text):
            raise NotImplementedError("the address is invalid")
        return text

    return convert


def _quantity(text: str) -> bytes:
    amount = parse_quantity(text)
    if amount is None:
        raise ValueError(f"invalid quantity {text!r}")
    return str(amount.normalize()).encode()


def _compare(left: bytes, right: bytes) -> int:
    return int(Decimal(left.decode()).compare(Decimal(right.decode())))


def _contains_all(items: list[Any], wanted: list[Any]) -> bool:
    return all(item in items for item in wanted)


def _validate_format(name: str, text: str) -> list[list[None]]:
    """Return the optional list of errors. Their wording is the server's, so an expression that reads one fails."""
    is_valid = FORMATS[name](text)
    if is_valid is None:
        raise NotImplementedError(f"the {name} has an unusual form")
    return [] if is_valid else [[None]]


_Signatures = dict[str, tuple[list[cel.Type], cel.Type, Callable[..., Any]]]
_FUNCTIONS: _Signatures = {
    "isIP": ([_STRING], _BOOL, _is_ip),
    "isCIDR": ([_STRING], _BOOL, _is_cidr),
    "isURL": ([_STRING], _BOOL, _is_url),
    "url": ([_STRING], _STRING, _url),
    "ip": ([_STRING], _STRING, _checked(_is_ip)),
    "cidr": ([_STRING], _STRING, _checked(_is_cidr)),
    "isQuantity": ([_STRING], _BOOL, lambda text: parse_quantity(text) is not None),
    "quantity": ([_STRING], _QUANTITY, _quantity),
    **{f"format.{name}": ([], _STRING, partial(str, name)) for name in FORMATS},
    "format.named": ([_STRING], _OPTIONAL, lambda name: [name] if name in FORMATS else []),
    "sets.contains": ([_LIST, _LIST], _BOOL, _contains_all),
    "sets.equivalent": ([_LIST, _LIST], _BOOL, lambda a, b: _contains_all(a, b) and _contains_all(b, a)),
    "sets.intersects": ([_LIST, _LIST], _BOOL, lambda a, b: any(item in a for item in b)),
}
_METHODS: _Signatures = {
    "getScheme": ([_STRING], _STRING, _get_url_part("scheme")),
    "getHost": ([_STRING], _STRING, _get_url_part("host")),
    "getHostname": ([_STRING], _STRING, _get_url_part("hostname")),
    "getPort": ([_STRING], _STRING, _get_url_part("port")),
    "getEscapedPath": ([_STRING], _STRING, _get_url_part("path")),
    "family": ([_STRING], _INT, lambda address: 6 if ":" in address else 4),
    "prefixLength": ([_STRING], _INT, lambda network: int(network.partition("/")[2])),
    "compareTo": ([_QUANTITY, _QUANTITY], _INT, _compare),
    "isGreaterThan": ([_QUANTITY, _QUANTITY], _BOOL, lambda a, b: _compare(a, b) > 0),
    "isLessThan": ([_QUANTITY, _QUANTITY], _BOOL, lambda a, b: _compare(a, b) < 0),
    "validate": ([_STRING, _STRING], _OPTIONAL, _validate_format),
    "isSorted": ([_LIST], _BOOL, lambda items: items == sorted(items)),
    "sum": ([_LIST], _DYN, sum),
    "min": ([_LIST], _DYN, min),
    "max": ([_LIST], _DYN, max),
}


def adapt_expression(expression: str) -> str:
    """Return an expression in which the functions that return `_OPTIONAL` give CEL's own optional values."""
    names = {name.rpartition(".")[2] for name, (_, result, _) in (_FUNCTIONS | _METHODS).items() if result is _OPTIONAL}
    return append_to_calls(expression, names, "[?0]")


def create_environment() -> cel.Env:
    """Create the environment in which all rules and patterns are compiled."""
    return cel.NewEnv(
        variables=dict.fromkeys(("self", "oldSelf"), _DYN),
        extensions=[ext_lists.ExtLists(), ext_optional.ExtOptional(), ext_strings.ExtStrings()],
        functions=[
            cel.FunctionDecl(name, [cel.Overload(f"kubernetes_{name}", result, parameters, name in _METHODS, function)])
            for name, (parameters, result, function) in (_FUNCTIONS | _METHODS).items()
        ],
    )
