"""The CEL environment: the standard extensions, and the functions that Kubernetes adds for the rules of CRDs.

A function that is missing here makes a rule unchecked. So does one that raises NotImplementedError for an argument.
"""

import re
from collections import ChainMap, defaultdict
from collections.abc import Callable
from datetime import timedelta
from functools import partial
from ipaddress import ip_address
from typing import Any
from urllib.parse import parse_qs

from cel_expr_python import cel  # type: ignore[import-untyped]

from apiglot.kubernetes.cel import addresses, quantities, semver
from apiglot.kubernetes.cel.named_formats import FORMATS
from apiglot.kubernetes.cel.syntax import rewrite_calls
from apiglot.schema.formats import is_request_uri, parse_quantity
from apiglot.schema.patterns import find_matches

_CONFIG = "extensions: [name: lists, name: optional, name: strings, name: two-var-comprehensions]"
_BOOL, _DYN, _INT, _LIST, _STRING = cel.Type.BOOL, cel.Type.DYN, cel.Type.INT, cel.Type.LIST, cel.Type.STRING
# Python functions cannot return opaque CEL types, so other types stand in for them.
_QUANTITY = _LIST
_OPTIONAL = cel.Type.List(_DYN)
"""Nor can they return an optional value. It is a list of at most one item, which `adapt_expression` converts."""
# A format is its name. A URL, an IP address, a CIDR range and a version are their text.

_ORIGIN = r"(?P<scheme>[A-Za-z][A-Za-z0-9+.-]*)://(?P<host>(?P<hostname>[\w.-]*)(?::(?P<port>\d*))?)"
_NO_ORIGIN = r"(?!//)"
_PATH = r"(?P<path>/[\w./~-]*)"
_QUERY = r"(?:\?[\w=&.-]*)"
# This pattern has only the URLs that Go does not rewrite.
_URL = re.compile(f"(?:{_ORIGIN}|{_NO_ORIGIN}){_PATH}?{_QUERY}?", re.ASCII)
"""Matches `https://example.com:8443/a?b=c` and `/a`."""


def _is_url(text: str) -> bool:
    result = is_request_uri(text)
    if result is None:
        raise NotImplementedError("isURL() got a URL of an unusual form")
    return result


def _url(text: str) -> str:
    if not _is_url(text):
        raise ValueError(f"invalid URL {text!r}")
    if not _URL.fullmatch(text):
        raise NotImplementedError("url() got a URL of an unusual form")
    return text


def _get_url_part(name: str) -> Callable[[str], str]:
    def get(url: str) -> str:
        match = _URL.fullmatch(url)
        part = match.groupdict(default="")[name] if match else ""
        return part.lower() if name == "scheme" else part

    return get


def _find_all(text: str, pattern: str, limit: int = -1) -> list[str]:
    matches = find_matches(pattern, text)
    if matches is None:
        raise NotImplementedError("find() or findAll() got an unsupported pattern")
    return matches if limit < 0 else matches[:limit]


def _substring(text: str, start: int, end: int) -> str:
    if not 0 <= start <= end <= len(text):
        raise ValueError(f"invalid substring range {start} to {end}")
    return text[start:end]


def _list_positions(items: list[Any], wanted: Any) -> list[int]:
    return [position for position, item in enumerate(items) if item == wanted]


def _merge_maps(maps: list[dict[Any, Any]]) -> dict[Any, Any]:
    merged = dict(ChainMap(*maps))
    if len(merged) < sum(map(len, maps)):
        raise ValueError("repeated key in transformMapEntry()")
    return merged


def _sum(items: list[Any]) -> list[Any]:
    """Return a list with the total. That of durations is a text, which the CEL in `_AGGREGATES` converts."""
    if items and isinstance(items[0], timedelta):
        return [f"{sum(items, timedelta()).total_seconds():f}s"]
    return [sum(items)]


def _contains_all(items: list[Any], wanted: list[Any]) -> bool:
    return all(item in items for item in wanted)


def _validate_format(name: str, text: str) -> list[list[None]]:
    """Return the optional list of errors. Their wording is the server's, so an expression that reads one fails."""
    is_valid = FORMATS[name](text)
    if is_valid is None:
        raise NotImplementedError(f"validate() got a {name} of an unusual form")
    unreadable_errors = [None]
    return [] if is_valid else [unreadable_errors]


_Overloads = list[tuple[str, list[cel.Type], cel.Type, Callable[..., Any]]]
"""The name, parameters, result and implementation of each. A method's first parameter is its target."""


def _list_comparisons(type_: cel.Type, compare: Callable[[Any, Any], int]) -> _Overloads:
    return [
        ("compareTo", [type_, type_], _INT, compare),
        ("isGreaterThan", [type_, type_], _BOOL, lambda a, b: compare(a, b) > 0),
        ("isLessThan", [type_, type_], _BOOL, lambda a, b: compare(a, b) < 0),
    ]


_FUNCTIONS: _Overloads = [
    ("isURL", [_STRING], _BOOL, _is_url),
    ("url", [_STRING], _STRING, _url),
    ("isIP", [_STRING], _BOOL, addresses.is_ip),
    ("ip", [_STRING], _STRING, addresses.normalize_ip),
    ("ip.isCanonical", [_STRING], _BOOL, lambda text: addresses.normalize_ip(text) == text),
    ("isCIDR", [_STRING], _BOOL, addresses.is_cidr),
    ("cidr", [_STRING], _STRING, addresses.normalize_cidr),
    ("isQuantity", [_STRING], _BOOL, lambda text: parse_quantity(text) is not None),
    ("quantity", [_STRING], _QUANTITY, quantities.parse),
    ("sign", [_QUANTITY], _INT, lambda quantity: int(quantities.get_amount(quantity).compare(0))),
    ("isSemver", [_STRING], _BOOL, semver.is_version),
    ("isSemver", [_STRING, _BOOL], _BOOL, semver.is_version),
    ("semver", [_STRING], _STRING, semver.parse),
    ("semver", [_STRING, _BOOL], _STRING, semver.parse),
    *((f"format.{name}", [], _STRING, partial(str, name)) for name in FORMATS),
    ("format.named", [_STRING], _OPTIONAL, lambda name: [name] if name in FORMATS else []),
    ("sets.contains", [_LIST, _LIST], _BOOL, _contains_all),
    ("sets.equivalent", [_LIST, _LIST], _BOOL, lambda a, b: _contains_all(a, b) and _contains_all(b, a)),
    ("sets.intersects", [_LIST, _LIST], _BOOL, lambda a, b: any(item in a for item in b)),
]
_METHODS: _Overloads = [
    ("getScheme", [_STRING], _STRING, _get_url_part("scheme")),
    ("getHost", [_STRING], _STRING, _get_url_part("host")),
    ("getHostname", [_STRING], _STRING, _get_url_part("hostname")),
    ("getPort", [_STRING], _STRING, _get_url_part("port")),
    ("getEscapedPath", [_STRING], _STRING, _get_url_part("path")),
    ("getQuery", [_STRING], cel.Type.MAP, lambda url: parse_qs(url.partition("?")[2], keep_blank_values=True)),
    ("family", [_STRING], _INT, lambda ip: ip_address(ip).version),
    ("isUnspecified", [_STRING], _BOOL, lambda ip: ip_address(ip).is_unspecified),
    ("isLoopback", [_STRING], _BOOL, lambda ip: ip_address(ip).is_loopback),
    ("isLinkLocalUnicast", [_STRING], _BOOL, lambda ip: ip_address(ip).is_link_local),
    ("isLinkLocalMulticast", [_STRING], _BOOL, addresses.is_link_local_multicast),
    ("isGlobalUnicast", [_STRING], _BOOL, addresses.is_global_unicast),
    ("ip", [_STRING], _STRING, lambda cidr: cidr.partition("/")[0]),
    ("prefixLength", [_STRING], _INT, lambda cidr: int(cidr.partition("/")[2])),
    ("masked", [_STRING], _STRING, addresses.mask),
    ("containsIP", [_STRING, _STRING], _BOOL, addresses.contains_ip),
    ("containsCIDR", [_STRING, _STRING], _BOOL, addresses.contains_cidr),
    *_list_comparisons(_QUANTITY, quantities.compare),
    ("isInteger", [_QUANTITY], _BOOL, quantities.is_integer),
    ("asInteger", [_QUANTITY], _INT, quantities.convert_to_integer),
    ("asApproximateFloat", [_QUANTITY], cel.Type.DOUBLE, lambda quantity: float(quantities.get_amount(quantity))),
    *(("add", [_QUANTITY, other], _QUANTITY, quantities.add) for other in (_QUANTITY, _INT)),
    *(("sub", [_QUANTITY, other], _QUANTITY, partial(quantities.add, sign=-1)) for other in (_QUANTITY, _INT)),
    *_list_comparisons(_STRING, semver.compare),
    ("major", [_STRING], _INT, lambda version: semver.list_numbers(version)[0]),
    ("minor", [_STRING], _INT, lambda version: semver.list_numbers(version)[1]),
    ("patch", [_STRING], _INT, lambda version: semver.list_numbers(version)[2]),
    ("validate", [_STRING, _STRING], _OPTIONAL, _validate_format),
    ("find", [_STRING, _STRING], _STRING, lambda text, pattern: "".join(_find_all(text, pattern, 1))),
    ("findAll", [_STRING, _STRING], _LIST, _find_all),
    ("findAll", [_STRING, _STRING, _INT], _LIST, _find_all),
    ("isSorted", [_LIST], _BOOL, lambda items: items == sorted(items)),
    # Only `adapt_expression` writes these calls.
    ("_sum", [_LIST], _LIST, _sum),
    ("_indexOf", [_STRING, _LIST], _INT, lambda text, wanted: text.find(*wanted)),
    ("_indexOf", [_LIST, _LIST], _INT, lambda items, wanted: min(_list_positions(items, *wanted), default=-1)),
    ("_lastIndexOf", [_STRING, _LIST], _INT, lambda text, wanted: text.rfind(*wanted)),
    ("_lastIndexOf", [_LIST, _LIST], _INT, lambda items, wanted: max(_list_positions(items, *wanted), default=-1)),
    ("_substring", [_STRING, _INT, _INT], _STRING, _substring),
    ("_mergeMaps", [_LIST], cel.Type.MAP, _merge_maps),
]


_AGGREGATES = {
    "min": "sort()[0]",
    "max": "sort().reverse()[0]",
    "sum": "_sum().map(total, type(total) == string ? dyn(duration(total)) : total)[0]",
}
"""These are written in CEL, because a Python function with a result of any type cannot return a duration."""


def adapt_expression(expression: str) -> str:
    """Rewrite the calls that cel-expr-python cannot run as written: `self.min()` becomes `self.sort()[0]`."""
    return rewrite_calls(expression, _adapt_call)


def _adapt_call(name: str, arguments: list[str]) -> str | None:  # noqa: PLR0911 - one return for each form
    match name, arguments:
        case _, [""]:  # A call without arguments.
            return _AGGREGATES.get(name)
        # These return an `_OPTIONAL` list, which `[?0]` turns into a real optional value.
        case "named" | "validate", [argument]:
            return f"{name}({argument})[?0]"
        # The strings extension has these names, which cannot be declared twice. Only a list passes any type to Python.
        case "indexOf" | "lastIndexOf", [argument]:
            return f"_{name}([{argument}])"
        # cel-expr-python 0.1.4 refuses a range that ends with the string, as in `'ab'.substring(0, 2)`.
        case "substring", [start, end]:
            return f"_substring({start},{end})"
        # cel-expr-python 0.1.4 parses these two macros, but cannot run them.
        case "transformMap", [key, *others, value]:
            return _adapt_call("transformMapEntry", [key, *others, f"{{{key}: {value}}}"])
        case "transformMapEntry", _:
            return f"transformList({','.join(arguments)})._mergeMaps()"
    return None


def create_environment() -> cel.Env:
    """Create the environment in which all rules are compiled."""
    overloads: defaultdict[str, list[cel.Overload]] = defaultdict(list)
    for table in (_FUNCTIONS, _METHODS):
        for name, parameters, result, function in table:
            unique_id = f"kubernetes_{name}_{len(overloads[name])}"
            overloads[name].append(cel.Overload(unique_id, result, parameters, table is _METHODS, function))
    return cel.NewEnv(
        config=cel.NewEnvConfigFromYaml(_CONFIG),
        variables=dict.fromkeys(("self", "oldSelf"), _DYN),
        functions=[cel.FunctionDecl(name, signatures) for name, signatures in overloads.items()],
    )
