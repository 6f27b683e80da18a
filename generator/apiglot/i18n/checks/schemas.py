"""Collect what the schema says about the field that each message describes."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.po.entries import MessageKey
from apiglot.model.api import Api, Definition, Field, Parameter
from apiglot.model.types import Json, iter_references
from apiglot.record import Record

_Subject = Definition | Field | Parameter


class FieldSchema(Record, frozen=True, kw_only=True):
    """The literal values of a field, type or parameter, spelled as a description would spell them."""

    values: frozenset[str] = frozenset()
    """The allowed values of the field or of its items."""
    defaults: frozenset[str] = frozenset()
    """There are several if fields with different defaults share the message."""


def collect_schemas(api: Api, messages: Iterable[Message]) -> dict[MessageKey, FieldSchema]:
    """Return the schema of each message whose field has an enum or a default."""
    definitions = {definition.name: definition for definition in api.definitions()}
    subjects: dict[tuple[str, str], _Subject] = {(f"parameters/{each.key}", ""): each for each in api.parameters}
    for name, definition in definitions.items():
        subjects[name, ""] = definition
        subjects.update(((name, field.name), field) for field in definition.fields)

    schemas = {}
    for message in messages:
        described = [subjects[place] for path in message.paths if (place := (path.owner, path.field)) in subjects]
        values = _spell(value for subject in described for value in _iter_allowed_values(subject, definitions))
        defaults = _spell(subject.default for subject in described if isinstance(subject.default, Json))
        if values or defaults:
            schemas[message.key] = FieldSchema(values=values, defaults=defaults)
    return schemas


def _iter_allowed_values(subject: _Subject, definitions: Mapping[str, Definition]) -> Iterator[Json]:
    yield from subject.enum
    if subject.items is not None:
        yield from subject.items.enum
    for name in iter_references(subject.type):
        if name in definitions:
            yield from definitions[name].enum


def _spell(values: Iterable[Json]) -> frozenset[str]:
    """Return strings without their quotes, and other scalars as JSON."""
    scalars = (each for each in values if not isinstance(each.value, dict | list))
    return frozenset(each.value if isinstance(each.value, str) else str(each) for each in scalars) - {""}
