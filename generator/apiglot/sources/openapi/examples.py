"""Read the Example objects of OpenAPI 3, whose value can be under four keys since 3.2."""

import json
from contextlib import suppress
from typing import Any

from msgspec import UNSET

from apiglot.model.api import Example
from apiglot.model.media_types import find_syntax
from apiglot.model.types import Json
from apiglot.sources.reading.position import Position
from apiglot.sources.schemas.keywords import INTERNAL, join_paragraphs, read_mark

EXAMPLE_KEYS = frozenset({"summary", "description", "value", "dataValue", "serializedValue", "externalValue", INTERNAL})


def read_example(name: str, data: dict[str, Any], at: Position, media_type: str) -> Example:
    """Return one example.

    Args:
        name: Its key in `examples`.
        data: The Example object.
        at: The position of that object.
        media_type: The format of the body that it is for. Empty for a parameter or header.
    """
    value = data.get("dataValue", data.get("value", UNSET))
    serialized = "" if data.get("serializedValue") is None else str(data["serializedValue"])
    is_for_body = bool(media_type)
    if is_for_body and serialized:
        value = _choose_body(value, serialized, media_type)
        serialized = ""
    return Example(
        name=name,
        media_type=media_type,
        description=join_paragraphs(at.read_text(data, "summary"), at.read_text(data)),
        value=UNSET if value is UNSET else Json(value, keep_order=True),
        serialized="" if serialized == value else serialized,
        url=at.read_text(data, "externalValue"),
        internal=read_mark(data.get(INTERNAL)),
    )


def _choose_body(value: Any, serialized: str, media_type: str) -> Any:
    """Return the data if that determines the body, and can be validated. Otherwise return the author's exact text."""
    syntax = find_syntax(media_type)
    if value is not UNSET and syntax in ("json", "form", "multipart", "yaml", "json-lines"):
        return value
    if syntax == "json":
        with suppress(ValueError, RecursionError):
            parsed = json.loads(serialized)
            json.dumps(parsed, allow_nan=False)  # Python reads `NaN`, which is not JSON.
            return parsed
    return serialized
