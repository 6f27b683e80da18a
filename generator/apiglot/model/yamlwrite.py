"""The canonical YAML of a record: one form for one value, made to be read and edited by hand.

In: a record. Out: block YAML that PyYAML, and any YAML 1.1 or 1.2 parser, reads back as the same data. Attributes with
their default are left out; lines are not wrapped. PyYAML's C emitter writes it; what is decided here is which texts
become blocks, which lists and records stand on one line, and which texts are quoted so that nobody misreads them.
"""

from __future__ import annotations

import re
from functools import cache, lru_cache
from typing import Any

import msgspec
import yaml
from msgspec import NODEFAULT

from apiglot.errors import ModelError
from apiglot.model.record import Record
from apiglot.model.types import GroupVersionKind, Json, Type
from apiglot.model.yamlread import MAX_DEPTH, core_scalar

WIDTH = 100
"""A longer text becomes a block, a list that goes further one item a line."""
_NEVER = 1 << 30
"""A width at which nothing is wrapped."""

_LAST = ("items", "printer_columns", "fields", "definitions", "operations", "parameters", "responses")
"""The attributes that take many lines stand at the end."""
_DEEPEST = MAX_DEPTH - 3
"""Below this a reader of the file would refuse what stands there."""
_UNPRINTABLE = re.compile("[^\t\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd\U00010000-\U0010ffff]")
"""What YAML holds only as an escape, or takes for the end of a line."""
_LETTERS_OF_1_1 = frozenset("yYnN")
"""Booleans of YAML 1.1 that PyYAML does not know, and other parsers do."""
_TEXT, _LIST, _MAP = (f"tag:yaml.org,2002:{kind}" for kind in ("str", "seq", "map"))


class _FlowMapping(dict[str, Any]):
    """A mapping that is written as `{group: storage.k8s.io, version: v1, kind: CSIDriver}`."""


class _FlowList(list[Any]):
    """A list that is written as `[a, b]`."""


class _Dumper(getattr(yaml, "CSafeDumper", yaml.SafeDumper)):  # type: ignore[misc]
    """PyYAML's emitter with our choice of styles."""

    def ignore_aliases(self, _: Any) -> bool:
        """What stands twice is written twice."""
        return True


def dumped(record: Record, *, schema: str = "") -> str:
    """The YAML text of a record; `schema` is the address for editors, relative to the file.

    Raises:
        ModelError: a text holds half of a surrogate pair, which no YAML file can, or a value nests too deep.
    """
    head = f"# yaml-language-server: $schema={schema}\n" if schema else ""
    return head + _emitted(_data(record, 0))


def dump_data(data: Any) -> str:
    """Return plain data as YAML in the style of model files, with keys in their given order."""
    return _emitted(_data(data, 0))


@lru_cache(maxsize=65536)
def scalar_text(text: str) -> str:
    """A text as a scalar on one line: plain where nobody can misread it, else in quotes."""
    return _emitted(_FlowMapping(a=text))[len("{a: ") : -len("}\n")]


def _emitted(data: Any) -> str:
    try:
        written: str = yaml.dump(data, Dumper=_Dumper, sort_keys=False, width=_NEVER, allow_unicode=True)
    except UnicodeEncodeError as error:
        text = error.object[max(0, error.start - 20) : error.end + 20]
        raise ModelError(f"the text {text!r} holds half of a surrogate pair; take it out of the source") from None
    return written


def _data(value: Any, depth: int) -> Any:
    """A value as mappings, lists and scalars, without the attributes that are as by default."""
    if depth > _DEEPEST:
        raise ModelError(
            f"a value nests about {MAX_DEPTH} deep, which no file of the model may; flatten it in the source"
        )
    if isinstance(value, Json):
        value = value.value
    if isinstance(value, Record):
        made = _FlowMapping if isinstance(value, GroupVersionKind) else dict
        return made(
            (key, _data(item, depth + 1))
            for name, key, default in _attributes(value.__class__)
            if (item := getattr(value, name)) is not default and item != default
        )
    if isinstance(value, dict):
        return {key: _data(item, depth + 1) for key, item in value.items()}
    if isinstance(value, tuple | list):
        items = [_data(item, depth + 1) for item in value]
        return _FlowList(items) if _is_short(items, WIDTH - 2 * depth) else items
    return value.expression if isinstance(value, Type) else value


def _is_short(items: list[Any], width: int) -> bool:
    """Whether a list holds nothing but words and numbers that fit into one line."""
    words = [str(item) for item in items if not isinstance(item, dict | list)]
    short = len(words) == len(items) and not any("\n" in word for word in words)
    return short and len(", ".join(words)) <= width


def _represented_text(dumper: Any, text: str) -> yaml.ScalarNode:
    style = None
    if text[:1].isspace() or _UNPRINTABLE.search(text):
        style = '"'
    elif "\n" in text or (len(text) > WIDTH and " " in text):
        style = "|"
    elif text in _LETTERS_OF_1_1 or not isinstance(core_scalar(text), str):
        style = "'"
    node: yaml.ScalarNode = dumper.represent_scalar(_TEXT, text, style)
    return node


_Dumper.add_representer(str, _represented_text)
_Dumper.add_representer(_FlowList, lambda dumper, items: dumper.represent_sequence(_LIST, items, flow_style=True))
_Dumper.add_representer(list, lambda dumper, items: dumper.represent_sequence(_LIST, items, flow_style=False))
_Dumper.add_representer(_FlowMapping, lambda dumper, pairs: dumper.represent_mapping(_MAP, pairs, flow_style=True))
_Dumper.add_representer(dict, lambda dumper, pairs: dumper.represent_mapping(_MAP, pairs, flow_style=False))


@cache
def _attributes(type_: type[Record]) -> tuple[tuple[str, str, Any], ...]:
    """(name, key, default) of the attributes of a record, in the order of the file."""
    fields = {field.name: field for field in msgspec.structs.fields(type_)}
    order = sorted(_own_first(type_), key=lambda name: _LAST.index(name) if name in _LAST else -1)
    return tuple((name, fields[name].encode_name, _default(fields[name])) for name in order)


def _default(field: msgspec.structs.FieldInfo) -> Any:
    return field.default if field.default_factory is NODEFAULT else field.default_factory()


def _own_first(type_: type[Record]) -> list[str]:
    """The attributes, those that the record itself declares before those of its base."""
    base = type_.__mro__[1]
    inherited = _own_first(base) if issubclass(base, Record) else []
    own = [name for name in type_.__annotations__ if name in type_.__struct_fields__]
    return own + [name for name in inherited if name not in own]
