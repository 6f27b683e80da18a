"""The value objects of the model: types, JSON values, and group, version and kind.

A Type compares by its expression (`[]io.k8s.api.core.v1.Pod`) and can be matched by class. Constraints are not part
of a type. A Json compares as canonical JSON, so `false`, `0` and `"0"` stay distinct and records stay hashable.
"""

import json
import re
import sys
from collections.abc import Callable, Iterator
from functools import lru_cache
from typing import Any, Final

from apiglot.record import Record

SCALARS = ("boolean", "integer", "number", "string")
_FORMATTED = re.compile(r"(boolean|integer|number|string)(?:\(([^()\n]+)\))?\Z")
"""Matches `string` and `integer(int32)`."""
_PLAIN_FORMAT = re.compile(r'[^()\n"][^()\n]*\Z')
"""A format that needs no quotes: `date-time`."""
_PLAIN_NAME = re.compile(r"[A-Za-z_][\w-]*(?:\.[\w-]+)+\Z", re.ASCII)
"""A name that needs no `ref("...")`, because it has a dot: `org.example.v1.Lamp`."""


class Type:
    """The type of a field, parameter, body or response. `str()` gives its expression."""

    __slots__ = ("expression",)

    def __init__(self, expression: str) -> None:
        self.expression: Final = expression

    def __str__(self) -> str:
        return self.expression

    def __repr__(self) -> str:
        return f"parse_type({self.expression!r})"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Type) and self.expression == other.expression

    def __hash__(self) -> int:
        return hash(self.expression)

    def __reduce__(self) -> tuple[object, ...]:
        return (parse_type, (self.expression,))


class Scalar(Type):
    """A boolean, integer, number or string; `string(date-time)` has a format."""

    __slots__ = ("format", "type")
    __match_args__ = ("type", "format")

    def __init__(self, type: str, format: str = "") -> None:  # noqa: A002 - OpenAPI's own words
        written = format if _PLAIN_FORMAT.match(format) else json.dumps(format)
        super().__init__(f"{type}({written})" if format else type)
        self.type = type
        self.format = format


class Ref(Type):
    """A definition, by its full name."""

    __slots__ = ("name",)
    __match_args__ = ("name",)

    def __init__(self, name: str) -> None:
        super().__init__(name if _PLAIN_NAME.match(name) else f"ref({json.dumps(name)})")
        self.name = name


class Array(Type):
    """A list of items: `[]string`."""

    __slots__ = ("items",)
    __match_args__ = ("items",)

    def __init__(self, items: Type) -> None:
        super().__init__(f"[]{items}")
        self.items = items


class Map(Type):
    """An object with free keys: `map[string]string`."""

    __slots__ = ("values",)
    __match_args__ = ("values",)

    def __init__(self, values: Type) -> None:
        super().__init__(f"map[string]{values}")
        self.values = values


class IntOrString(Type):
    """An integer or a string: x-kubernetes-int-or-string, or the format int-or-string."""

    __slots__ = ()

    def __init__(self) -> None:
        super().__init__("int-or-string")


class AnyType(Type):
    """Any JSON value: a schema that states no type."""

    __slots__ = ()

    def __init__(self) -> None:
        super().__init__("any")


class Object(Type):
    """An object without listed properties. As the type of a definition: an object with that definition's fields."""

    __slots__ = ()

    def __init__(self) -> None:
        super().__init__("object")


class OneOf(Type):
    """A value of one of several types: `oneOf(string, []string)`."""

    __slots__ = ("options",)
    __match_args__ = ("options",)

    def __init__(self, options: tuple[Type, ...]) -> None:
        super().__init__(f"oneOf({', '.join(map(str, options))})")
        self.options = options


_Resolve = Callable[[str], str] | None
_WORDS = {"int-or-string": IntOrString, "any": AnyType, "object": Object}


@lru_cache(maxsize=65536)
def parse_type(expression: str) -> Type:
    """Parse a type expression.

    Raises:
        ValueError: The expression is invalid. The message explains why.
    """
    return parse_short_type(expression, None)


def parse_short_type(expression: str, resolve: _Resolve) -> Type:
    """Like `parse_type`, but `resolve` gives the full name for each name without a dot."""
    type_, rest = _parse_at(expression, 0, resolve)
    if rest != len(expression):
        msg = f"{expression!r} is not a type: nothing may follow {expression[:rest]!r}"
        raise ValueError(msg)
    return type_


def _parse_at(text: str, start: int, resolve: _Resolve, depth: int = 0) -> tuple[Type, int]:
    """Parse the type at a position by recursive descent. Return it with the position after it."""
    if depth > 64:  # noqa: PLR2004 - deeper nesting is an attack, not an API
        msg = f"{text[:40]!r}... nests types more than 64 deep"
        raise ValueError(msg)
    if text.startswith("[]", start):
        items, end = _parse_at(text, start + len("[]"), resolve, depth + 1)
        return Array(items), end
    if text.startswith("map[string]", start):
        values, end = _parse_at(text, start + len("map[string]"), resolve, depth + 1)
        return Map(values), end
    if text.startswith("oneOf(", start):
        return _parse_one_of(text, start + len("oneOf("), resolve, depth)
    if text.startswith('ref("', start):
        name, end = json.JSONDecoder().raw_decode(text, start + len("ref("))
        if text[end : end + 1] != ")":
            msg = f"{text!r} is not a type: ref(...) is not closed"
            raise ValueError(msg)
        return Ref(name), end + 1
    return _parse_name(text, start, resolve)


def _parse_one_of(text: str, start: int, resolve: _Resolve, depth: int) -> tuple[Type, int]:
    options: list[Type] = []
    while True:
        option, start = _parse_at(text, start, resolve, depth + 1)
        options.append(option)
        if text.startswith(", ", start):
            start += len(", ")
        elif text.startswith(")", start):
            return OneOf(tuple(options)), start + 1
        else:
            msg = f"{text!r} is not a type: oneOf(...) is not closed"
            raise ValueError(msg)


def _parse_name(text: str, start: int, resolve: _Resolve) -> tuple[Type, int]:
    """Parse `string`, `string(date)`, `string("a (b)")`, a word such as `any`, or the name of a definition."""
    end = start
    while end < len(text) and text[end] not in "(), ":
        end += 1
    word = text[start:end]
    if word in SCALARS and text.startswith('("', end):
        format_, end = json.JSONDecoder().raw_decode(text, end + 1)
        if text[end : end + 1] != ")":
            msg = f"{text!r} is not a type: {word}(...) is not closed"
            raise ValueError(msg)
        return Scalar(word, format_), end + 1
    if word in SCALARS and text[end : end + 1] == "(":
        closing = text.find(")", end)
        end = closing + 1 if closing >= 0 else len(text)
    whole = text[start:end]
    match = _FORMATTED.match(whole)
    if match:
        return Scalar(match[1], match[2] or ""), end
    if whole in _WORDS:
        return _WORDS[whole](), end
    if _PLAIN_NAME.match(whole):
        return Ref(whole), end
    if resolve and whole:
        return Ref(resolve(whole)), end
    msg = f"{text!r} is not a type; use string, integer(int32), []string, map[string]any or a definition's full name"
    if whole[:1].isupper():
        msg += f', such as com.example.v1.{whole}, or ref("{whole}") for a name without dots'
    raise ValueError(msg)


def iter_references(type_: Type) -> Iterator[str]:
    """Yield the full names of the definitions that a type references directly."""
    if isinstance(type_, Ref):
        yield type_.name
    elif isinstance(type_, Array):
        yield from iter_references(type_.items)
    elif isinstance(type_, Map):
        yield from iter_references(type_.values)
    elif isinstance(type_, OneOf):
        for option in type_.options:
            yield from iter_references(option)


class Json:
    """One JSON value. `text` is its canonical JSON: keys sorted, no white space but after `,` and `:`.

    With `keep_order`, `value` and `str()` have the keys in their given order. The order does not affect equality.
    """

    __slots__ = ("_written", "text")

    def __init__(self, value: Any, *, keep_order: bool = False) -> None:
        self.text: Final = json.dumps(value, ensure_ascii=False, sort_keys=True)
        self._written = self.text
        if keep_order and isinstance(value, dict | list):
            self._written = json.dumps(value, ensure_ascii=False)

    @property
    def value(self) -> Any:
        """The value as plain data: a new object each time."""
        return json.loads(self._written)

    def __str__(self) -> str:
        return self._written

    def __repr__(self) -> str:
        return f"Json({json.loads(self.text)!r})"

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Json) and self.text == other.text

    def __hash__(self) -> int:
        return hash(self.text)


_BOOLEAN_OR_NUMBER = re.compile(r"true|false|-?(?:0|[1-9][0-9]{0,17})(?:\.[0-9]+)?")


def unquote_scalar(value: Json) -> Json:
    """Return the boolean or number in a string such as `"false"` or `"20"`, and any other value as it is."""
    text = value.value
    return Json(json.loads(text)) if isinstance(text, str) and _BOOLEAN_OR_NUMBER.fullmatch(text) else value


_VERSION = re.compile(r"v(\d+)(?:(alpha|beta)(\d+))?\Z")
_STAGES = {"": 2, "beta": 1, "alpha": 0}


class GroupVersionKind(Record, frozen=True, kw_only=True, order=True):
    """The identity of a Kubernetes kind in one version of one group."""

    group: str = ""
    """`storage.k8s.io`; the core group is empty."""
    version: str
    """`v1`, `v1beta1`."""
    kind: str
    """`StorageClass`."""

    @property
    def api_version(self) -> str:
        """The value of `apiVersion` in a manifest: `storage.k8s.io/v1`, or `v1` in the core group."""
        return f"{self.group}/{self.version}" if self.group else self.version

    def __str__(self) -> str:
        return f"{self.api_version} {self.kind}"


def custom_resource_name(gvk: GroupVersionKind) -> str:
    """Return the name that an API server gives the schema of a custom resource: `io.cert-manager.v1.Issuer`."""
    return ".".join((*reversed(gvk.group.split(".")), gvk.version, gvk.kind))


@lru_cache(maxsize=4096)
def version_priority(version: str) -> tuple[int, int, int, str]:
    """A sort key by which the preferred version comes last: v1alpha1 < v1beta1 < v1 < v2.

    Source: "Version priority" in the Kubernetes documentation of custom resource versions. Names that are not of the
    form v<major>[alpha|beta<minor>] come before all others, in reverse byte order.
    """
    match = _VERSION.match(version)
    if match is None:
        # Kubernetes lists these last, by name; this key is ascending, so their order is turned round.
        inverted_name = "".join(chr(sys.maxunicode - ord(letter)) for letter in version)
        return (-1, 0, 0, inverted_name)
    major, stage, minor = match.groups()
    # GA sorts before beta whatever the number: Kubernetes version priority.
    return (_STAGES[stage or ""], int(major), int(minor or 0), "")


def strip_version(name: str) -> str:
    """Return a full name without its version, so that v1 and v1beta1 of a type compare equal."""
    return ".".join(word for word in name.split(".") if not _VERSION.match(word))


def has_stage(version: str) -> bool:
    """Return whether a version follows the Kubernetes naming scheme: `v2` does, `v2025preview` does not."""
    return _VERSION.match(version) is not None


def stability(version: str) -> str:
    """Return "alpha" or "beta" for such a version, and "" for any other."""
    match = _VERSION.match(version)
    return (match[2] or "") if match else ""
