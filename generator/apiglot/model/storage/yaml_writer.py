"""Write records as canonical YAML that is easy to read and edit.

Any YAML 1.1 or 1.2 parser reads the output as the same data. Attributes at their default are left out, and lines are
not wrapped. PyYAML emits the text; this module chooses block, flow and quoting styles.
"""

import json
import re
from functools import cache, lru_cache
from typing import Any

import msgspec
import yaml
from msgspec import NODEFAULT

from apiglot.errors import ModelError
from apiglot.model.storage.yaml_reader import MAX_DEPTH, parse_scalar_1_2
from apiglot.model.types import GroupVersionKind, Json, Type
from apiglot.record import Record

WIDTH = 100
"""A longer string becomes a block scalar, and a longer list gets one line per item."""
_NEVER = 1 << 30
"""A width at which nothing is wrapped."""

_LAST = ("items", "printer_columns", "fields", "definitions", "operations", "parameters", "responses")
"""Attributes that take many lines, and so come last."""
_DEEPEST = MAX_DEPTH - 3
"""The reader would reject deeper nesting."""
_SENTENCE = re.compile(
    r"(?=.{6})"  # Longer than any keyword, such as `false`.
    r"[A-Za-z][A-Za-z0-9_.,()`/'-]*"  # A word that starts with a letter, and has no `:` or `#`.
    r"(?: [A-Za-z0-9_.,()`/'-]+)*"  # Further words, each after one space.
)
"""Text such as `The size, in bytes.`, which needs no quotes and no parser to check that."""
_UNPRINTABLE = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff\ufeff\ufffe\uffff]")
"""Characters that YAML must escape or treats as line breaks."""
_ONLY_OTHER_PARSERS = re.compile(r"[yYnN]|[-+]0o[0-7]+")
"""Booleans and numbers to kubectl, but strings to both PyYAML and YAML 1.2."""
_Dumper: Any = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
_TEXT = "tag:yaml.org,2002:str"
_RESOLVER = yaml.resolver.Resolver()
_END_OF_MAPPING = yaml.MappingEndEvent()
_END_OF_LIST = yaml.SequenceEndEvent()


class _FlowMapping(dict[str, Any]):
    """A mapping that is written as `{group: storage.k8s.io, version: v1, kind: CSIDriver}`."""


class _FlowList(list[Any]):
    """A list that is written as `[a, b]`."""


def dump_record(record: Record, *, schema: str = "") -> str:
    """Return a record as YAML. `schema` is the relative path of its JSON Schema, for editors.

    Raises:
        ModelError: A string contains a lone surrogate, or a value is nested too deeply.
    """
    head = f"# yaml-language-server: $schema={schema}\n" if schema else ""
    return head + _emit(_to_plain_data(record, 0))


def dump_data(data: Any) -> str:
    """Return plain data as YAML in the style of model files, with keys in their given order."""
    return _emit(_to_plain_data(data, 0))


@lru_cache(maxsize=65536)
def format_scalar(text: str) -> str:
    """Return a string as a one-line scalar, quoted only if a parser could misread it."""
    # A flow mapping allows no block scalar, so PyYAML has to use one line.
    return _emit(_FlowMapping(a=text))[len("{a: ") : -len("}\n")]


@lru_cache(maxsize=4096)
def needs_quotes(text: str, *, flow: bool = False) -> bool:
    """Return whether a parser of YAML 1.1 or 1.2 could read a string without quotes as something else.

    Args:
        text: The string.
        flow: It may stand inside `[...]` or `{...}`, where commas and brackets end it.
    """
    if _reads_as_non_string(text) or _UNPRINTABLE.search(text) or text.startswith(("[", "{", "!", "&", "*")):
        return True
    if not flow and _SENTENCE.fullmatch(text):
        return False
    # Try it: write the string without quotes, and see whether it reads back the same.
    try:
        if yaml.safe_load(f"a: {text}") != {"a": text}:
            return True
        return flow and yaml.safe_load(f"[{text}]") != [text]
    except yaml.YAMLError, ValueError, RecursionError:
        return True


def quote(text: str) -> str:
    """Return a string in double quotes, on one line. The result is also JSON."""
    quoted = json.dumps(text, ensure_ascii=False)
    # JSON allows some characters that YAML does not, such as DEL. Each gets its ASCII escape, without the quotes.
    return _UNPRINTABLE.sub(lambda match: json.dumps(match[0])[1:-1], quoted)


def _reads_as_non_string(text: str) -> bool:
    """Return whether a string is a boolean or a number to some parser, even if PyYAML takes it for a string."""
    try:
        return bool(_ONLY_OTHER_PARSERS.fullmatch(text)) or not isinstance(parse_scalar_1_2(text), str)
    except ValueError:  # A number with too many digits.
        return True


def _emit(data: Any) -> str:
    """Write plain data. Giving PyYAML events, and not objects to represent, is three times as fast."""
    events: list[yaml.Event] = [yaml.StreamStartEvent(), yaml.DocumentStartEvent()]
    _add_events(data, events)
    events += (yaml.DocumentEndEvent(), yaml.StreamEndEvent())
    try:
        written: str = yaml.emit(events, Dumper=_Dumper, width=_NEVER, allow_unicode=True)
    except UnicodeEncodeError as error:
        text = error.object[max(0, error.start - 20) : error.end + 20]
        raise ModelError(f"the text {text!r} contains an unpaired surrogate; remove it from the source") from None
    return written


def _add_events(data: Any, events: list[yaml.Event]) -> None:
    if isinstance(data, dict):
        events.append(yaml.MappingStartEvent(None, None, implicit=True, flow_style=isinstance(data, _FlowMapping)))
        for key, value in data.items():
            _add_events(key, events)
            _add_events(value, events)
        events.append(_END_OF_MAPPING)
    elif isinstance(data, list):
        events.append(yaml.SequenceStartEvent(None, None, implicit=True, flow_style=isinstance(data, _FlowList)))
        for item in data:
            _add_events(item, events)
        events.append(_END_OF_LIST)
    elif isinstance(data, str):
        events.append(_describe_string(data))
    else:
        node = yaml.representer.SafeRepresenter().represent_data(data)
        events.append(yaml.ScalarEvent(anchor=None, tag=node.tag, implicit=(True, False), value=node.value))


@lru_cache(maxsize=16_384)
def _describe_string(text: str) -> yaml.ScalarEvent:
    """Return the event for a string. PyYAML quotes one that would otherwise have another type, such as `null`."""
    is_plain = _RESOLVER.resolve(yaml.ScalarNode, text, (True, False)) == _TEXT
    # `implicit` says whether the tag can be left out: of the plain form, and of the quoted form.
    return yaml.ScalarEvent(anchor=None, tag=_TEXT, implicit=(is_plain, True), value=text, style=_choose_style(text))


def _to_plain_data(value: Any, depth: int) -> Any:
    """Convert a value to mappings, lists and scalars, leaving out attributes at their default."""
    if depth > _DEEPEST:
        raise ModelError(
            f"a value is nested about {MAX_DEPTH} levels deep, the limit for model files; flatten it in the source"
        )
    if isinstance(value, str):
        return value
    if isinstance(value, Json):
        value = value.value
    if isinstance(value, Record):
        return _record_to_mapping(value, depth)
    if isinstance(value, dict):
        return {key: _to_plain_data(item, depth + 1) for key, item in value.items()}
    if isinstance(value, tuple | list):
        items = [_to_plain_data(item, depth + 1) for item in value]
        indentation = 2 * depth
        return _FlowList(items) if _is_short(items, WIDTH - indentation) else items
    return value.expression if isinstance(value, Type) else value


def _record_to_mapping(record: Record, depth: int) -> dict[str, Any]:
    mapping: dict[str, Any] = _FlowMapping() if isinstance(record, GroupVersionKind) else {}
    for name, key, default in _list_attributes(record.__class__):
        value = getattr(record, name)
        if value is not default and value != default:
            mapping[key] = _to_plain_data(value, depth + 1)
    return mapping


def _is_short(items: list[Any], width: int) -> bool:
    """Return whether a list has only scalars and fits on one line."""
    words = [str(item) for item in items if not isinstance(item, dict | list)]
    has_only_scalars = len(words) == len(items)
    line = ", ".join(words)
    return has_only_scalars and "\n" not in line and len(line) <= width


def _choose_style(text: str) -> str | None:
    """Return PyYAML's style for a string: a quote, `|` for a block scalar, or None to let it choose."""
    style = None
    if text[:1].isspace() or _UNPRINTABLE.search(text):
        style = '"'
    elif "\n" in text or (len(text) > WIDTH and " " in text):
        style = "|"
    elif _reads_as_non_string(text):
        style = "'"
    return style


@cache
def _list_attributes(type_: type[Record]) -> tuple[tuple[str, str, Any], ...]:
    """Return the name, key and default of each attribute of a record, in file order."""
    fields = {field.name: field for field in msgspec.structs.fields(type_)}
    names = _list_names_subclass_first(type_)
    order = [name for name in names if name not in _LAST]
    order += [name for name in _LAST if name in names]
    return tuple((name, fields[name].encode_name, _default(fields[name])) for name in order)


def _default(field: msgspec.structs.FieldInfo) -> Any:
    return field.default if field.default_factory is NODEFAULT else field.default_factory()


def _list_names_subclass_first(type_: type[Record]) -> list[str]:
    """Return attribute names, a record's own before inherited ones."""
    base = type_.__mro__[1]
    inherited = _list_names_subclass_first(base) if issubclass(base, Record) else []
    own = [name for name in type_.__annotations__ if name in type_.__struct_fields__]
    return own + [name for name in inherited if name not in own]
