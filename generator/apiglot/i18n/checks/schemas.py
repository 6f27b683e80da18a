"""Collect what the schema says about the field that each message describes."""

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
    # The keys are the owner and the field of a path.
    subjects: dict[tuple[str, str], _Subject] = {}
    for parameter in api.parameters:
        subjects[f"parameters/{parameter.key}", ""] = parameter
    for name, definition in definitions.items():
        subjects[name, ""] = definition
        subjects.update(((name, field.name), field) for field in definition.fields)

    schemas = {}
    for message in messages:
        places = [(path.owner, path.field) for path in message.paths]
        described = [subjects[place] for place in places if place in subjects]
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
    spellings = set()
    for json in values:
        if isinstance(json.value, str):
            spellings.add(json.value)
        elif not isinstance(json.value, dict | list):
            spellings.add(str(json))
    return frozenset(spellings - {""})
