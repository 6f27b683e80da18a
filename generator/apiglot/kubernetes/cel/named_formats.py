"""The string formats of Kubernetes' CEL library, which a rule uses as `format.uuid().validate(self)`."""

import re
from collections.abc import Callable
from functools import partial

from apiglot.kubernetes.cel.syntax import unescape_field
from apiglot.schema.formats import is_label_value, is_qualified_name, matches_format
from apiglot.schema.scalars import SAMPLES

_Check = Callable[[str], bool | None]
_USE = re.compile(r"""\bformat\.(?:named\(["'])?(?P<name>\w+)[^&|]{0,40}?\.validate\(\s*(?P<argument>[\w.]*)""")
"""Captures `uuid` and `self.id` in `format.uuid().validate(self.id)`, and likewise after `format.named('uuid')`."""


def _is_dns_1035_label(text: str) -> bool | None:
    return text[:1].isalpha() and matches_format("k8s-short-name", text)


def _as_prefix(check: _Check) -> _Check:
    """Allow a final hyphen, as in `generateName`. The server then also ignores the character before it."""
    return lambda text: check(f"{text[:-2]}a" if text[1:].endswith("-") else text)


_DNS_FORMATS: dict[str, _Check] = {
    "dns1123Label": partial(matches_format, "k8s-short-name"),
    "dns1123Subdomain": partial(matches_format, "k8s-long-name"),
    "dns1035Label": _is_dns_1035_label,
}
_SCHEMA_FORMATS = {"uri": "uri", "uuid": "uuid", "byte": "byte", "date": "date", "datetime": "date-time"}
"""Those that a schema can also state as its `format`, with their names there."""

FORMATS: dict[str, _Check] = {
    **_DNS_FORMATS,
    **{f"{name}Prefix": _as_prefix(check) for name, check in _DNS_FORMATS.items()},
    "qualifiedName": is_qualified_name,
    "labelValue": is_label_value,
    **{name: partial(matches_format, in_schema) for name, in_schema in _SCHEMA_FORMATS.items()},
}
"""Each check returns whether the server accepts a string, or None if that is not certain."""

LENGTH_LIMITS = (63, 253)
"""The longest label and the longest subdomain."""


def list_format_samples(rule: str, field: str = "") -> list[str]:
    """Return a valid string for each format that a rule uses, or only for those that it applies to one `field`."""
    samples = []
    for name, argument in _USE.findall(rule):
        if field and unescape_field(argument) != f"self.{field}":
            continue
        if name in FORMATS:
            samples.append(SAMPLES[_SCHEMA_FORMATS[name]] if name in _SCHEMA_FORMATS else "example")
    return samples
