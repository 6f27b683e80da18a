"""The events of the CommonMark library, with positions in characters instead of bytes.

>>> list(iter_events("Öl"))
[('Paragraph', None, 0, 2), ('Text', 'Öl', 0, 2), ('End', 'Paragraph', 0, 2)]
"""

from collections.abc import Iterator
from itertools import accumulate
from typing import Any

import pyromark


def iter_events(text: str) -> Iterator[tuple[str, Any, int, int]]:
    """Yield the name, the value and the range in characters of each event. A code block comes with its content."""
    events: Any = iter(pyromark.events_with_range(text, options=pyromark.Options.ENABLE_TABLES))
    if text.isascii():
        indexes: Any = range(len(text) + 1)
    else:
        offsets = accumulate((len(character.encode()) for character in text), initial=0)
        indexes = {offset: index for index, offset in enumerate(offsets)}

    for event, span in events:
        name, value = _unwrap(event)
        if name == "End":
            value, _ = _unwrap(value)
        elif name == "Start":
            name, value = _unwrap(value)
        if name == "CodeBlock":
            value = value, _take_code(events)
        yield name, value, indexes[span["start"]], indexes[span["end"]]


def _take_code(events: Iterator[Any]) -> str:
    """Consume the events of a code block, including its end, and return its content."""
    parts = []
    for event, _ in events:
        if "Text" not in event:
            break
        parts.append(event["Text"])
    return "".join(parts)


def _unwrap(event: Any) -> tuple[str, Any]:
    """Return the name and the value of an event such as `"Rule"` or `{"Text": "a"}`."""
    return (event, None) if isinstance(event, str) else next(iter(event.items()))
