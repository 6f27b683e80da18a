"""String formats, as the API server checks them in custom resources, and as far as REST APIs agree with it.

A check has three results, because some of the server's parsers are only approximated here:

>>> [matches_format("email", text) for text in ("a@example.com", "A <a@example.com>", "a")]
[True, None, False]
"""

import ipaddress
import re
from collections.abc import Callable
from datetime import date
from decimal import Decimal

_NUMBER = r"(?:\d+(?:\.\d*)?|\.\d+)"
# What Go's `time.ParseDuration` reads: `1h30m`, `-1.5s`.
GO_DURATION = rf"[-+]?(?:0|(?:{_NUMBER}(?:ns|us|\u00b5s|ms|s|m|h))+)"
# A DNS label, such as `my-host`.
_LABEL = r"[a-z0-9](?:[-a-z0-9]*[a-z0-9])?"
# The value of a Kubernetes label, such as `v1.2_Beta`.
_LABEL_VALUE = r"(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?"
_HEX = "[0-9a-fA-F]"
# What follows the date in a timestamp: `T12:00:00.5+02:00`.
_TIME = r"[Tt](?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:.\d+)?(?:[Zz]|[-+]\d\d:\d\d)"
# The factor of each suffix of a quantity: `m` is 0.001, `k` is 1000, and `Ki` is 1024.
_POWERS_OF_1000 = {"n": -3, "u": -2, "m": -1, "": 0, "k": 1, "M": 2, "G": 3, "T": 4, "P": 5, "E": 6}
_POWERS_OF_1024 = {"Ki": 1, "Mi": 2, "Gi": 3, "Ti": 4, "Pi": 5, "Ei": 6}
_SUFFIXES = {suffix: Decimal(1000) ** power for suffix, power in _POWERS_OF_1000.items()}
_SUFFIXES |= {suffix: Decimal(1024) ** power for suffix, power in _POWERS_OF_1024.items()}

_Check = Callable[[str], bool | None]


def matches_format(name: str, text: str) -> bool | None:
    """Return whether the server accepts a string for a format, or None if that is not certain.

    The server ignores formats that it does not know, and hyphens in their names.
    """
    check = _CHECKS.get(name.replace("-", ""))
    return check(text) if check else True


def matches_rest_format(name: str, text: str) -> bool | None:
    """Return whether a string has a format of JSON Schema or OpenAPI, or None if servers may disagree."""
    if name == "duration":
        # JSON Schema has the durations of ISO 8601, such as `P1DT2H`. Any other, such as Go's `1h`, is undecided.
        return True if re.fullmatch(r"P(?:\d+[YMWD])*(?:T(?:\d+[HMS])+)?(?<!P)", text) else None
    if name == "date-time":
        text = text.replace(":59:60", ":59:59")  # RFC 3339 has leap seconds.

    verdict = matches_format(name, text)
    if verdict or name in ("date", "date-time", "email", "ipv4", "ipv6", "uuid"):
        return verdict
    if name == "byte":
        # Base64 that is URL-safe, unpadded or wrapped is undecided.
        return None if re.fullmatch(r"[-\w+/=\s]*", text, re.ASCII) else False
    # For the remaining formats, a rejection by Kubernetes proves nothing about a REST server.
    return None


def is_label_value(text: str) -> bool:
    """Return whether a string can be the value of a label. It may be empty."""
    return re.fullmatch(_LABEL_VALUE, text) is not None


def is_qualified_name(text: str) -> bool:
    """Return whether a string can be the key of a label: a name with an optional prefix, as in `example.com/tier`."""
    prefix, slash, name = text.rpartition("/")
    if not name or not is_label_value(name):
        return False
    return not slash or bool(matches_format("k8s-long-name", prefix))


def parse_quantity(text: str) -> Decimal | None:
    """Return the value of a quantity such as `500m` or `1Gi`, or None if it is invalid."""
    # The groups are the sign, the number, and either an exponent (`e3`) or a suffix (`Gi`).
    match = re.fullmatch(rf"([-+]?)({_NUMBER}|\.?)(?:([eE][-+]?\d{{1,4}})|([a-zA-Z]*))", text, re.ASCII)
    if not text or not match:
        return None
    sign, number, exponent, suffix = match.groups(default="")
    if suffix not in _SUFFIXES:
        return None
    # The added 0 makes an empty number, or a lone dot, count as zero.
    return Decimal(f"{sign}0{number}{exponent}") * _SUFFIXES[suffix]


def parse_ip(text: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    """Return an IP address, or None if it is invalid or has a zone."""
    try:
        return None if "%" in text else ipaddress.ip_address(text)
    except ValueError:
        return None


def _regex(valid: str, possible: str = "") -> _Check:
    """Create a check that accepts `valid`, is undecided about the rest of `possible`, and rejects everything else."""

    def check(text: str) -> bool | None:
        if re.fullmatch(valid, text, re.ASCII):
            return True
        return None if possible and re.fullmatch(possible, text, re.DOTALL) else False

    return check


_SCHEME = "[a-zA-Z][-+.a-zA-Z0-9]*:"
_AUTHORITY = r"(?:[-\w.:]+@)?[-\w.]*(?::\d*)?"  # `user@example.com:8080`
# Text without control characters, in which each `%` starts an escape such as `%20`.
_URI_REST = rf"(?:[^%\x00-\x1f\x7f]|%{_HEX}{{2}})*"
_URI_WITH_HOST = f"{_SCHEME}//{_AUTHORITY}(?:[/?]{_URI_REST})?"  # `https://example.com/a`
_URI_WITHOUT_HOST = f"(?:/|{_SCHEME}(?!//)){_URI_REST}"  # `/a`, `mailto:a@example.com`
is_request_uri = _regex(f"{_URI_WITH_HOST}|{_URI_WITHOUT_HOST}", possible=rf"\*|(?:/|{_SCHEME}).*")


def _is_date(text: str) -> bool:
    try:
        return date.fromisoformat(text).isoformat() == text
    except ValueError:
        return False


def _is_lenient_ip(text: str) -> bool:
    """The formats `ipv4` and `cidr` allow leading zeros."""
    return parse_ip(re.sub(r"\b0+(?=\w)", "", text)) is not None


def _is_cidr(text: str) -> bool:
    host, _, length = text.partition("/")
    limit = 128 if ":" in host else 32
    return _is_lenient_ip(host) and re.fullmatch(r"[0-9]{1,9}", length) is not None and int(length) <= limit


def _uuid(version: str = _HEX, variant: str = _HEX) -> _Check:
    return _regex(f"{_HEX}{{8}}-?{_HEX}{{4}}-?{version}{_HEX}{{3}}-?{variant}{_HEX}{{3}}-?{_HEX}{{12}}")


_CHECKS: dict[str, _Check] = {
    "bsonobjectid": _regex(f"{_HEX}{{24}}"),
    # Base64 that is padded and not empty: `YQ==`.
    "byte": _regex(r"(?=.)(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?"),
    "cidr": _is_cidr,
    "date": _is_date,
    "datetime": lambda text: _is_date(text[:10]) and re.fullmatch(_TIME, text[10:], re.ASCII) is not None,
    "duration": _regex(
        valid=rf"{GO_DURATION}|\d+ ?(?:d|w|(?:second|minute|hour|day|week)s?)",  # `1h30m`, `2d`, `3 weeks`
        possible=r".*\d\s*[^\W\d].*",  # Any text with a digit and then a letter: `5 min`.
    ),
    "email": _regex(r"[-+\w]+(?:\.[-+\w]+)*@[-\w]+(?:\.[-\w]+)*", possible=r"[^@]+@.+"),
    "hexcolor": _regex(f"#?(?:{_HEX}{{3}}){{1,2}}"),
    "hostname": _regex(
        valid=rf"(?i)(?=.{{1,63}}$)(?:[a-z0-9]+|(?:{_LABEL}\.)+[a-z]{{2,}})",  # `db1` or `a.com`, up to 63 characters.
        possible=r"(?![-.])[^\s_/:@*]+",  # Other names without URL syntax, such as longer or international ones.
    ),
    "ipv4": lambda text: "." in text and _is_lenient_ip(text),
    "ipv6": lambda text: ":" in text and parse_ip(text) is not None,
    "k8slongname": _regex(rf"(?=.{{1,253}}$){_LABEL}(?:\.{_LABEL})*"),
    "k8sshortname": _regex(rf"(?=.{{1,63}}$){_LABEL}"),
    # Six bytes with the same separator: `00:00:5e:00:53:01`. Other notations are undecided.
    "mac": _regex(rf"{_HEX}{{2}}([:-]){_HEX}{{2}}(?:\1{_HEX}{{2}}){{4}}", possible=r"[-:.0-9a-fA-F]{12,}"),
    "uri": is_request_uri,
    "uuid": _uuid(),
    "uuid3": _uuid("3"),
    "uuid4": _uuid("4", "[89abAB]"),
    "uuid5": _uuid("5", "[89abAB]"),
    # These formats are always undecided.
    **dict.fromkeys(("creditcard", "isbn", "isbn10", "isbn13", "rgbcolor", "ssn"), lambda _: None),
}
