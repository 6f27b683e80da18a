"""Spell the names and types of a change for people. JSON and fingerprints keep the model's own spelling.

For example, `operations.pay.body.option2` is shown as `pay.body (alternative 2)`.
"""

from __future__ import annotations

import re
from collections import Counter

from apiglot.changes.change import Change
from apiglot.model.types import Array, Map, OneOf, Ref, Type, parse_type

_TYPE_RULES = frozenset(
    {
        "type-changed",
        "field-added",
        "field-removed",
        "parameter-added",
        "parameter-removed",
        "body-added",
        "body-removed",
    }
)
"""The rules whose `base` and `revision` are type expressions."""
_OPERATIONS = "operations."
_ALTERNATIVE = re.compile(r"\.option(\d+)(?=\.|\[|\s|\Z)")
"""Matches `.option2` in `Payment.option2.iban`: the importer's name for an alternative without a title."""
_INLINE = "inline schema"
_MAX_REPEATED_ALTERNATIVES = 1


def format_name(name: str, field: str = "") -> str:
    """Return a type's name or a path without the parts that the importer made up. A final `field` is left alone."""
    if field and f".{field}" in name:
        owner, dotted_field, rest = name.rpartition(f".{field}")
        return format_name(owner) + dotted_field + rest
    return _ALTERNATIVE.sub(r" (alternative \1)", name.removeprefix(_OPERATIONS))


def format_placeholders(change: Change) -> dict[str, str]:
    """Return the values for the placeholders of a rule's sentence."""
    base, revision = change.base, change.revision
    if change.rule in _TYPE_RULES:
        base, revision = _format_types(change)
    is_in_kind = bool(change.gvk)
    if is_in_kind:
        return {"label": change.label, "type": change.type, "base": base, "revision": revision}
    label, name = format_name(change.label, change.field), format_name(change.type)
    return {"label": label, "type": name, "base": base, "revision": revision}


def _format_types(change: Change) -> tuple[str, str]:
    """Format both operands. The alternatives that two long unions share become a count."""
    try:
        old = _list_options(change.base)
        new = _list_options(change.revision)
    except ValueError:
        return change.base, change.revision
    shared = set(old) & set(new)
    if len(shared) <= _MAX_REPEATED_ALTERNATIVES:
        shared = set()
    return _format_options(old, shared, change), _format_options(new, shared, change)


def _format_options(options: tuple[Type, ...], shared: set[Type], change: Change) -> str:
    names = [_format_type(option, change) for option in options if option not in shared]
    if shared:
        names.append(f"{len(shared)} unchanged alternatives")
    return _join(names)


def _list_options(expression: str) -> tuple[Type, ...]:
    if not expression:
        return ()
    type_ = parse_type(expression)
    return type_.options if isinstance(type_, OneOf) else (type_,)


def _format_type(type_: Type, change: Change) -> str:
    match type_:
        case Ref(name):
            is_inline = name.startswith((_OPERATIONS, f"{change.type}.")) or _ALTERNATIVE.search(name)
            if not is_inline:
                return name
            return "object" if change.gvk else _INLINE
        case Array(inner):
            return f"[]{_format_type(inner, change)}"
        case Map(inner):
            return f"map[string]{_format_type(inner, change)}"
        case OneOf(options):
            names = [_format_type(option, change) for option in options]
            return f"({_join(names)})"
    return str(type_)


def _join(alternatives: list[str]) -> str:
    """Return a text such as `Card or 2 inline schemas`."""
    names = []
    for name, count in Counter(alternatives).items():
        names.append(f"{count} {name}s" if name == _INLINE and count > 1 else name)
    return " or ".join(names)
