"""YAML text -> plain data or a record, with file, line and JSON Pointer of everything that is wrong.

In: the text of one file, and the class of its record where there is one. Out: dicts, lists and scalars, or the record.
One reader serves two kinds of files. Files of a project follow the core schema of YAML 1.2, as editors do (`on` and
`2020-01-01` are text), without anchors, aliases and tags. Source documents follow YAML 1.1, as an API server does, with
aliases up to a limit. msgspec makes the record and knows the pointer of an error; the text is read once more to find
its line.

PyYAML's C parser does the work. Its safe loader does not fit: it turns dates into objects and keys such as `on` into
booleans, refuses `- =`, lets the last of two equal keys win, and expands aliases without a limit. And what it composes
has to be in memory as nodes, several times the data, before anything can be counted.
"""

from __future__ import annotations

import difflib
import math
import re
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from itertools import takewhile
from typing import Any, NamedTuple, TypeVar

import msgspec
import yaml

from apiglot.errors import ApiglotError, ModelError, SourceError
from apiglot.model.record import Record
from apiglot.model.types import Json, Type, parse_type

MAX_DEPTH = 100
"""How deep a file of a project may nest; more is an attack, not an API."""

Loader: Any = getattr(yaml, "CSafeLoader", yaml.SafeLoader)
_UNREADABLE = re.compile(
    "[^\t\n\r\x20-\x7e\x85\xa0-\ud7ff\ue000-\ufefe\uff00-\ufffd\U00010000-\U0010ffff]",
)
"""A character that may not stand in a YAML file but as an escape."""

_TAG = "tag:yaml.org,2002:"
_PLAIN_TAGS = tuple(f"{_TAG}{word}" for word in ("null", "bool", "int", "float"))
_SCALAR_TAGS = ("!", *_PLAIN_TAGS, *(f"{_TAG}{word}" for word in ("str", "value", "timestamp", "binary")))
_CONTAINER_TAGS = ("!", f"{_TAG}map", f"{_TAG}seq")
_MERGE = object()
"""The key `<<`."""


def _spellings(words: dict[str, Any]) -> dict[str, Any]:
    """`true`, `True` and `TRUE` for each word."""
    return {spelling: value for word, value in words.items() for spelling in (word, word.capitalize(), word.upper())}


_CORE_WORDS = {"": None, "~": None} | _spellings({"null": None, "true": True, "false": False})
_CORE_INTEGER = re.compile(r"[-+]?[0-9]+\Z")  # -7
_CORE_BASED = re.compile(r"0(?:o[0-7]+|x[0-9a-fA-F]+)\Z")  # 0o17, 0xff
_CORE_FLOAT = re.compile(r"[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?\Z")  # .5, 1e3
_CORE_SPECIAL = re.compile(r"(?:([-+]?)\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))\Z")  # -.inf
_MAYBE_NUMBER = frozenset("+-.0123456789")

_WORDS = _CORE_WORDS | _spellings({"yes": True, "on": True, "no": False, "off": False})
_INTEGER = re.compile(r"[-+]?(?:0b[01_]+|0x[0-9a-fA-F_]+|0o?[0-7_]*|[1-9][0-9_]*)\Z")  # 0b11, 017, 1_000
_FLOAT = re.compile(r"[-+]?(?:[0-9][0-9_]*\.?[0-9_]*|\.[0-9][0-9_]*)(?:[eE][-+]?[0-9]+)?\Z")  # 1_0.5e3
_LONGEST_NUMBER = 1000


class Limits(Record, frozen=True, kw_only=True):
    """Beyond any of these a source document is refused."""

    size: int = 64 * 1024 * 1024
    """Bytes of one document."""
    depth: int = 200
    """Levels of mappings and lists inside one another in YAML; JSON ends where Python's own reader does, near 1,000."""
    nodes: int = 5_000_000
    """Values of a YAML file after its aliases are expanded."""
    aliases: int = 200_000
    """Values that aliases may add to one YAML file. A long string counts once per 200 characters."""
    schema_depth: int = 48
    """Levels of schemas inside one schema; 60 at the most, for the model holds no deeper types."""


def suggest_limit(name: str) -> str:
    """Return the end of an error message that names the setting for a limit."""
    return f", or raise `limits.{name}` in apiglot.yml"


def core_scalar(text: str) -> Any:
    """The value of a plain scalar by YAML 1.2's core schema: None, a bool, an int, a float or the text itself.

    Raises:
        ValueError: a number has more digits than Python reads.
    """
    if text[:1] not in _MAYBE_NUMBER:
        return _CORE_WORDS.get(text, text)
    if _CORE_INTEGER.match(text):
        return int(text)
    if _CORE_BASED.match(text):
        return int(text, 0)
    if _CORE_FLOAT.match(text):
        return float(text)
    if special := _CORE_SPECIAL.match(text):
        return float("nan") if special[1] is None else float(f"{special[1]}inf")
    return text


@lru_cache(maxsize=4096)
def server_scalar(text: str) -> Any:
    """The value of a plain scalar by YAML 1.1, as an API server reads it: JSON's null, booleans and numbers.

    Numbers of base 60, dates and infinity stay text: JSON has none of them.
    """
    if text in _WORDS:
        return _WORDS[text]
    if _INTEGER.match(text) and len(text) < _LONGEST_NUMBER:
        digits = text.replace("_", "")
        if re.match(r"[-+]?0[0-7]", digits):  # YAML 1.1 writes octal numbers as C does
            return int(digits, 8)
        return int(digits, 0)
    if _FLOAT.match(text):
        number = float(text.replace("_", ""))
        return text if math.isinf(number) else number
    return text


class _Rules(NamedTuple):
    """What a kind of files may hold, and how it is refused."""

    error: type[ApiglotError]
    scalar: Callable[[str], Any]
    limits: Limits
    extras: bool
    """Whether it may have anchors, aliases, merge keys, and tags that JSON has types for."""


def plain_data(text: str, *, where: str, error: type[ApiglotError] = ModelError) -> Any:
    """The one document of a project's YAML file as dicts, lists and scalars; None when it is empty.

    Raises:
        ApiglotError: of the class `error`; its `where` has the line.
    """
    rules = _Rules(error, core_scalar, Limits(depth=MAX_DEPTH), extras=False)
    result, line = None, 0
    for value, begin in _documents(text, where, rules):
        if line:
            raise error("holds a second document; split the file at the ---", where=f"{where}:{begin}")
        result, line = value, begin
    return result


def source_documents(text: str, where: str, limits: Limits) -> Iterator[tuple[Any, int]]:
    """Each document of a source's YAML file, and the line where it begins, counted from 1.

    Raises:
        SourceError: it is not YAML, holds what JSON cannot, or is beyond a limit.
    """
    return _documents(text, where, _Rules(SourceError, server_scalar, limits, extras=True))


def _documents(text: str, where: str, rules: _Rules) -> Iterator[tuple[Any, int]]:
    try:
        yield from _Reader(text, where, rules).documents()
    except yaml.MarkedYAMLError as problem:
        mark = problem.problem_mark or problem.context_mark
        place = f"{where}:{mark.line + 1}" if mark else where
        if problem.context_mark and "quoted scalar" in (problem.context or "") and "unexpected" in str(problem.problem):
            message = "not YAML: the quote on this line is never closed; add the closing quote"
            raise rules.error(message, where=f"{where}:{problem.context_mark.line + 1}") from None
        message = f"not YAML: {problem.problem or problem.context}; {_suggest_fix(text, mark.line if mark else 0)}"
        raise rules.error(message, where=place) from None
    except (yaml.reader.ReaderError, UnicodeError):
        bad = _UNREADABLE.search(text)
        position, name = (bad.start(), f"U+{ord(bad[0]):04X}") if bad else (0, "of an unknown kind")
        place = f"{where}:{text.count(chr(10), 0, position) + 1}"
        raise rules.error(f"holds a character that YAML forbids, {name}; take it out", where=place) from None


def _suggest_fix(text: str, line: int) -> str:
    """Name an invisible character near a syntax error, if there is one."""
    for nearby in text.split("\n")[max(0, line - 1) : line + 1]:
        if found := re.search("^ *[\t\xa0]|[:-]\xa0", nearby):
            name = "tab" if found[0].endswith("\t") else "no-break space (U+00A0)"
            return f"replace the {name} with ordinary spaces"
    return "correct this line or one above it"


def line_numbers(text: str) -> dict[str, int]:
    """JSON Pointer -> the line on which its key or item begins, counted from 1, in a YAML text that can be read."""
    lines: dict[str, int] = {}
    waiting = [("", yaml.compose(text, Loader=Loader))]
    while waiting:
        pointer, node = waiting.pop()
        steps: list[tuple[object, Any, Any]] = []
        if isinstance(node, yaml.MappingNode):
            steps = [(key.value, key, value) for key, value in node.value]
        elif isinstance(node, yaml.SequenceNode):
            steps = [(index, item, item) for index, item in enumerate(node.value)]
        for step, start, value in steps:
            below = f"{pointer}/{escaped(step)}"
            lines[below] = start.start_mark.line + 1
            waiting.append((below, value))
    return lines


def escaped(key: object) -> str:
    """One step of a JSON Pointer."""
    return str(key).replace("~", "~0").replace("/", "~1")


class _Reader:
    """One pass over the parser's events."""

    def __init__(self, text: str, where: str, rules: _Rules) -> None:
        self._events: Iterator[Any] = yaml.parse(text, Loader=Loader)
        self._where = where
        self._rules = rules
        self._aliased = 0
        self._steps: list[Any] = []
        """Of each mapping and sequence that is open, the key or index that is being read."""
        self._anchors: dict[str, tuple[Any, int]] = {}
        """Anchor -> its value and size; the size is 0 while it is open."""

    def documents(self) -> Iterator[tuple[Any, int]]:
        """Each document, and the line where it begins."""
        for event in self._events:
            line = event.start_mark.line + 1
            if event.__class__ is yaml.DocumentStartEvent:
                self._anchors = {}
                yield self._value(next(self._events))[0], line

    def _value(self, event: Any) -> tuple[Any, int]:
        """The value that begins here, and how many values it holds, itself among them and its aliases expanded."""
        kind = event.__class__
        if kind is yaml.AliasEvent:
            return self._expanded(event)
        if event.tag is not None or event.anchor is not None:
            self._check_properties(event)
        value: Any = None
        size = 1
        if kind is yaml.ScalarEvent:
            value = self._scalar(event)
            size += len(event.value) // 200
        else:
            if len(self._steps) >= self._rules.limits.depth:
                message = f"nested more than {self._rules.limits.depth} deep; write it flatter"
                raise self._error(message + self._suggest_limit("depth"), event)
            value = {} if kind is yaml.MappingStartEvent else []
            if event.anchor:
                self._anchors[event.anchor] = (value, 0)
            self._steps.append(None)
            size = self._read_pairs(value) if kind is yaml.MappingStartEvent else self._read_items(value)
            self._steps.pop()
        if event.anchor:
            self._anchors[event.anchor] = (value, size)
        return value, size

    def _scalar(self, event: Any) -> Any:
        if event.implicit[0] if event.tag is None else event.tag in _PLAIN_TAGS:
            try:
                return self._rules.scalar(event.value)
            except ValueError:
                raise self._error("a number with too many digits; put it in quotes", event) from None
        return event.value

    def _read_items(self, items: list[Any]) -> int:
        """Fills a list up to its end; its size."""
        size = 1
        while (event := next(self._events)).__class__ is not yaml.SequenceEndEvent:
            self._steps[-1] = len(items)
            value, more = self._value(event)
            items.append(value)
            size = self._allowed(size + more, event)
        return size

    def _read_pairs(self, pairs: dict[str, Any]) -> int:
        """Fills a mapping up to its end; its size."""
        size = 1
        merged: list[dict[str, Any]] = []
        while (event := next(self._events)).__class__ is not yaml.MappingEndEvent:
            key = self._key(event)
            if key in pairs:
                raise self._error(f"the key {key!r} stands twice; keep one of them", event)
            self._steps[-1] = key
            event = next(self._events)
            value, more = self._value(event)
            size = self._allowed(size + more, event)
            if key is _MERGE:
                merged += value if isinstance(value, list) else [value]
                if not all(isinstance(each, dict) for each in merged):
                    raise self._error("<< must name a mapping or a list of mappings", event)
            else:
                pairs[key] = value
            self._steps[-1] = None
        for each in merged:
            for key, value in each.items():
                pairs.setdefault(key, value)
        return size

    def _key(self, event: Any) -> Any:
        if event.__class__ is yaml.AliasEvent:
            return str(self._expanded(event)[0])
        if event.tag is not None or event.anchor is not None:
            self._check_properties(event)
        if event.__class__ is not yaml.ScalarEvent:
            raise self._error("a key must be text; put it in quotes", event)
        return _MERGE if self._rules.extras and event.value == "<<" and event.implicit[0] else event.value

    def _expanded(self, event: Any) -> tuple[Any, int]:
        """What an alias stands for, and its size."""
        if not self._rules.extras:
            raise self._error(f"refers to another place (*{event.anchor}); write the value out", event)
        if event.anchor not in self._anchors:
            raise self._error(f"alias *{event.anchor} has no anchor; define &{event.anchor} before it", event)
        value, size = self._anchors[event.anchor]
        if not size:
            raise self._error(f"alias *{event.anchor} holds itself; write the value out", event)
        self._aliased += size
        if self._aliased > (limit := self._rules.limits.aliases):
            message = f"expands to more than {limit:,} values; use fewer aliases{suggest_limit('aliases')}"
            raise self._error(message, event)
        return value, size

    def _allowed(self, size: int, event: Any) -> int:
        if size > self._rules.limits.nodes:
            message = f"expands to more than {self._rules.limits.nodes:,} values; split the file"
            raise self._error(message + self._suggest_limit("nodes"), event)
        return size

    def _suggest_limit(self, name: str) -> str:
        return suggest_limit(name) if self._rules.extras else ""

    def _check_properties(self, event: Any) -> None:
        """Refuses an anchor or a tag that may not stand here."""
        if not self._rules.extras:
            found = f"&{event.anchor}" if event.anchor is not None else event.tag
            raise self._error(f"has the mark {found}; anchors and tags have no use here, take it away", event)
        tags = _SCALAR_TAGS if event.__class__ is yaml.ScalarEvent else _CONTAINER_TAGS
        if event.tag is not None and event.tag not in tags:
            raise self._error(f"tag {event.tag!r} is not plain data; write the value without it", event)

    def _error(self, message: str, event: Any) -> ApiglotError:
        steps = () if self._rules.extras else (step for step in self._steps if step is not None)
        pointer = "".join(f"/{escaped(step)}" for step in steps)
        return self._rules.error(message, where=f"{self._where}:{event.start_mark.line + 1}", pointer=pointer)


_Record = TypeVar("_Record", bound=Record)
_Error = TypeVar("_Error", bound=ApiglotError)

_PLACE = re.compile(r" - at `(?:key in )?\$(.*)`\Z", re.DOTALL)
_STEP = re.compile(r"\[(\d+|\.\.\.)\]|\.([^.\[]+)")
_UNKNOWN = re.compile(r"Object contains unknown field `(.*)`\Z", re.DOTALL)
_MISSING = re.compile(r"Object missing required field `(.*)`\Z", re.DOTALL)
_NOT_ONE_OF = re.compile(r"Invalid enum value (.*)\Z", re.DOTALL)
_EXPECTED = re.compile(r"Expected `(.*)`, got `(.*)`\Z")
_JSON_NAMES = {"str": "text", "int": "a whole number", "float": "a number", "bool": "true or false", "null": "nothing"}
_JSON_NAMES |= {"array": "a list", "object": "a mapping"}

_QUOTABLE = {"a whole number", "a number", "true or false"}


def record(text: str, type_: type[_Record], *, where: str, error: type[ApiglotError] = ModelError) -> _Record:
    """The record that a YAML text holds.

    Raises:
        ApiglotError: of the class `error`; it has file, line and pointer.
    """
    try:
        return convert_data(plain_data(text, where=where, error=error), type_)
    except ConversionError as problem:
        raise located(problem.message, text, problem.pointer, where=where, error=error) from None


class ConversionError(ValueError):
    """Plain data does not match a record."""

    def __init__(self, message: str, pointer: str) -> None:
        super().__init__(message, pointer)
        self.message = message
        self.pointer = pointer


def convert_data(data: Any, type_: type[_Record]) -> _Record:
    """Convert plain data to a record.

    Raises:
        ConversionError: The data does not match the record.
    """
    try:
        return msgspec.convert(data, type_, dec_hook=_decoded)
    except msgspec.ValidationError as problem:
        pointer, message = _explained(str(problem), type_)
    except RecursionError:
        pointer, message = "", "nests too deep; write it flatter"
    raise ConversionError(message, pointer) from None


def located(message: str, text: str, pointer: str, *, where: str, error: type[_Error]) -> _Error:
    """The error with the line on which the pointer's value begins, or that of the nearest value that holds it."""
    lines = line_numbers(text)
    known = pointer
    while known and known not in lines:
        known = known.rpartition("/")[0]
    return error(message, where=f"{where}:{lines.get(known, 1)}", pointer=pointer)


def nearest(name: str, names: Iterable[str]) -> str:
    """`; did you mean attachRequired?`, or nothing when no name is like it."""
    close = difflib.get_close_matches(name, sorted(names), n=1)
    return f"; did you mean {close[0]}?" if close else ""


def _decoded(type_: type, value: Any) -> Any:
    """The hook by which msgspec makes our own types."""
    if type_ is Json:
        return Json(value)
    if type_ is Type and isinstance(value, str):
        return parse_type(value)
    raise ValueError(f"{value!r} is not a type; write string, integer(int32), []string or a definition's full name")


def _explained(message: str, type_: type[Record]) -> tuple[str, str]:
    """Pointer and message in our words of what msgspec found wrong."""
    place = _PLACE.search(message)
    steps = [index or name for index, name in _STEP.findall(place[1])] if place else []
    message = message[: place.start()] if place else message
    # msgspec does not say which key of a mapping it means.
    pointer = "".join(f"/{escaped(step)}" for step in takewhile(lambda step: step != "...", steps))
    if unknown := _UNKNOWN.match(message):
        key = unknown[1]
        keys = sorted(_keys_at(type_, steps))
        advice = nearest(key, keys) or f"; take it out, or write one of {', '.join(keys)}"
        return f"{pointer}/{escaped(key)}", f"unknown key {key!r}{advice}"
    if missing := _MISSING.match(message):
        return pointer, f"the key {missing[1]!r} is missing; add it"
    if wrong := _NOT_ONE_OF.match(message):
        return pointer, f"{wrong[1]} is not one of {', '.join(_words_at(type_, steps))}"
    if expected := _EXPECTED.match(message):
        wanted, found = (_named(part) for part in expected.groups())
        quotes = "; put it in quotes" if wanted.startswith("text") and found in _QUOTABLE else ""
        return pointer, f"expected {wanted}, found {found}{quotes}"
    return pointer, message


def _named(types: str) -> str:
    return " or ".join(_JSON_NAMES.get(part, part) for part in types.split(" | "))


def _keys_at(type_: type[Record], steps: Iterable[str]) -> list[str]:
    """The keys that may stand at a place of a record."""
    return [field.encode_name for part in _types_at(type_, steps) for field in getattr(part, "fields", ())]


def _words_at(type_: type[Record], steps: Iterable[str]) -> list[str]:
    """The words that may stand at a place of a record."""
    return sorted(str(word) for part in _types_at(type_, steps) for word in getattr(part, "values", ()))


def _types_at(type_: type[Record], steps: Iterable[str]) -> list[msgspec.inspect.Type]:
    found = [msgspec.inspect.type_info(type_)]
    for step in steps:
        below: list[msgspec.inspect.Type] = []
        for part in found:
            match part:
                case msgspec.inspect.StructType(fields=fields):
                    below += [field.type for field in fields if field.encode_name == step]
                case msgspec.inspect.VarTupleType(item_type=item) | msgspec.inspect.DictType(value_type=item):
                    below.append(item)
                case msgspec.inspect.TupleType(item_types=items):
                    below.append(items[int(step)])
        found = [option for part in below for option in getattr(part, "types", (part,))]
    return found
