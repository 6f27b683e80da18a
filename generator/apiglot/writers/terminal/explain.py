"""Write the answers of `apiglot explain` as Markdown or JSON, and the parts that the terminal writer shares."""

import json
from collections.abc import Iterable, Iterator
from typing import Any

from apiglot.document import phrases
from apiglot.document.briefs import Brief
from apiglot.document.phrases import SEPARATOR
from apiglot.document.query import Answer, NestedField, Reference, list_fields
from apiglot.document.texts import first_sentence
from apiglot.output import sanitize_value
from apiglot.text.blocks import Block, EnumValue, Paragraph
from apiglot.writers import markdown
from apiglot.writers.plain_text import as_typed, plain_lines

SCHEMA_VERSION = 1
"""The version of the JSON output. Adding a field does not change it."""


def answer_title(answer: Answer) -> str:
    """Return the full path of an answer, such as `Deployment.spec.replicas`."""
    return sanitize_value(".".join((answer.start, *answer.path)))


def answer_sections(reference: Reference, answer: Answer) -> Iterator[tuple[Block, ...]]:
    """Return the non-empty groups of blocks between an answer's title and its fields."""
    brief = answer.brief
    values: tuple[Block, ...] = ()
    if brief.values:
        label = phrases.KNOWN_VALUES if brief.values.open else phrases.VALUES_LABEL
        values = (Paragraph(text=reference.labels[label.msgid]), brief.values)
    constraints = (*brief.more, *_type_constraints(reference, answer))
    return filter(None, (_notices(reference, answer), brief.text, values, constraints, _properties(answer)))


def flatten_fields(fields: Iterable[NestedField], depth: int = 0) -> Iterator[tuple[int, Brief]]:
    """Yield the fields of a tree in reading order, each with its depth."""
    for field in fields:
        yield depth, field.brief
        yield from flatten_fields(field.children or (), depth + 1)


def format_markdown(reference: Reference, answer: Answer, *, recursive: bool = False) -> str:
    """Return an answer as Markdown. `recursive` lists nested fields too, without descriptions."""
    brief = answer.brief
    colon = reference.punctuation.colon
    prose = markdown.ProseOptions(marks=markdown.NoMarks(), punctuation=reference.punctuation)
    described = (block for blocks in answer_sections(reference, answer) for block in blocks)
    parts = [
        markdown.heading(answer_title(answer), 1),
        _format_term(answer.kind.api_version if answer.kind else "", brief),
        markdown.blocks(described, prose),
    ]
    lines = []
    for depth, field in flatten_fields(list_fields(reference, answer, recursive=recursive)):
        summary = "" if recursive else markdown.linked(first_sentence(field.text).text, prose)
        item = "  " * depth + f"- {_format_term(field.name, field)}"
        lines.append(f"{item}{colon}{summary}" if summary else item)
    if lines:
        title = reference.labels[phrases.FIELDS_LABEL.msgid].rstrip(f":{colon}")
        parts += [markdown.heading(title, 2), "\n".join(lines)]
    if answer.type:
        parts += map(markdown.inline, answer.type.uses)
    parts.append(f"<{brief.address}>" if "://" in brief.address else markdown.code_span(brief.address))
    return "\n\n".join(filter(None, parts))


def format_json(reference: Reference, answer: Answer, *, recursive: bool = False) -> str:
    """Return an answer as JSON. With `recursive`, fields contain their nested fields."""
    data = {
        "schema_version": SCHEMA_VERSION,
        "api_version": answer.kind.api_version if answer.kind else None,
        "kind": answer.kind.kind if answer.kind else None,
        "path": ".".join(answer.path),
        **_to_json(NestedField(answer.brief, list_fields(reference, answer, recursive=recursive))),
        "used_in": [as_typed(line) for line in answer.type.uses] if answer.type else [],
        "type_facts": _to_lines(_type_constraints(reference, answer)),
        "notices": _to_lines(_notices(reference, answer)),
        "properties": [line.removeprefix("- ") for line in _to_lines(_properties(answer))],
    }
    return json.dumps(data, ensure_ascii=False, indent=2)


def _notices(reference: Reference, answer: Answer) -> tuple[Block, ...]:
    return reference.types[answer.kind.definition].notices if answer.kind else ()


def _properties(answer: Answer) -> tuple[Block, ...]:
    return answer.type.properties if answer.type and not answer.path else ()


def _type_constraints(reference: Reference, answer: Answer) -> tuple[Block, ...]:
    """Return the constraints of a field's type, which pages show in that type's own section."""
    type_ = reference.types.get(answer.brief.target)
    if type_ is None:
        return ()
    values = (type_.itself.values,) if type_.itself.values and not answer.brief.values else ()
    return tuple(block for block in (*values, *type_.itself.more) if block not in answer.brief.more)


def _format_term(name: str, brief: Brief) -> str:
    parts = (markdown.code_span(name), markdown.code_span(brief.type_label), *map(markdown.inline, brief.marks))
    return SEPARATOR.join(filter(None, parts))


def _to_lines(blocks: Iterable[Block]) -> list[str]:
    return list(filter(None, plain_lines(blocks)))


def _describe_value(value: EnumValue) -> str:
    return "\n".join(filter(None, (as_typed(value.text), *plain_lines(value.blocks))))


def _to_json(field: NestedField) -> dict[str, Any]:
    brief = field.brief
    values = brief.values.values if brief.values else ()
    data: dict[str, Any] = {
        "name": brief.name,
        "type": brief.type or "object",
        "required": brief.required,
        "deprecated": brief.deprecated,
        "marks": list(map(as_typed, brief.marks)),
        "description": "\n".join(plain_lines(brief.text)),
        "values": [{"value": value.value, "description": _describe_value(value)} for value in values],
        "facts": _to_lines(brief.more),
        "url": brief.address,
    }
    if field.children is not None:
        data["fields"] = [_to_json(child) for child in field.children]
    return data
