"""Remove text that readers and translators do not need from descriptions.

A page already shows the values of `apiVersion` and `kind`, the type of `metadata` and the title of an operation. The
results are msgids: changing a pattern here needs a catalog migration.
"""

from __future__ import annotations

import re
from typing import Any

import msgspec

from apiglot.model.api import Api, Definition, Field, Operation
from apiglot.record import Record
from apiglot.text.contexts import add_contexts, read_contexts
from apiglot.text.description import strip_internal_notes

_TEXTS = frozenset({"title", "description", "message", "deprecation_warning"})
"""The attributes that contain prose."""
_FIXED = frozenset({"apiVersion", "kind"})
_METADATA = re.compile(
    r"(?:`?metadata`? (?:is|contains) )?(?:the )?"
    r"(?:(?:standard )?(?:object|list)(?:'s)? metadata|standard metadata of the (?:object|list))"
    r"(?:[.;]|(?= More info:)|$)",
    re.IGNORECASE,
)
_CONVENTIONS = re.compile(r"More info: <?https?://\S+/api-conventions\.md#(?:metadata|types-kinds)>?\.?", re.IGNORECASE)
_TITLE = re.compile(
    r"(?:create|read|replace|delete|list|watch|partially update|update parts of|connect [A-Z]+ requests to)\b"
    r"[^.]*(?:\.\s*|$)",
    re.IGNORECASE,
)


def strip_internal_texts(api: Api) -> Api:
    """Return the model without notes to the API's own developers, such as TODO lines."""
    parts = ("resources", "common", "discovery", "parameters")
    return msgspec.structs.replace(api, **{part: _strip_internal(getattr(api, part)) for part in parts})


def _strip_internal(value: Any) -> Any:
    """Strip developer notes from every text in a record or a tuple of records."""
    if isinstance(value, tuple):
        return tuple(map(_strip_internal, value))
    if not isinstance(value, Record):
        return value
    stated = {name: getattr(value, name) for name in value.__struct_fields__}
    read = {
        name: strip_internal_notes(each) if name in _TEXTS else _strip_internal(each) for name, each in stated.items()
    }
    return msgspec.structs.replace(value, **read)


def trim_field_description(field: Field, owner: Definition) -> str:
    """Return the description of a field without the sentences that every kind repeats."""
    if len(owner.kinds) != 1:
        return field.description
    if field.name in _FIXED:
        return ""
    if field.name != "metadata":
        return field.description
    rest = _METADATA.sub("", field.description, count=1)
    return add_contexts(_CONVENTIONS.sub("", rest).strip(), read_contexts(field.description))


def trim_operation_description(operation: Operation) -> str:
    """Return the description of a Kubernetes operation without a first sentence that repeats its title."""
    said = _TITLE.match(operation.description) if operation.action else None
    if not said:
        return operation.description
    return add_contexts(operation.description[said.end() :], read_contexts(operation.description))
