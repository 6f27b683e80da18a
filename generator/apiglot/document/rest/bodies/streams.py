"""Write the items of a stream: JSON Lines, or server-sent events."""

import json
from typing import Any

from apiglot.model.api import MediaType

_EVENT_FIELDS = frozenset({"event", "data", "id", "retry"})


def is_event_stream(media: MediaType) -> bool:
    """Return whether the type of a format describes its server-sent events."""
    return media.stream and media.name.lower().startswith("text/event-stream")


def format_records(media: MediaType, records: list[Any]) -> str:
    """Return the body of a stream with these items."""
    if is_event_stream(media):
        return "".join(map(_format_event, records))
    return "".join(f"{json.dumps(record, ensure_ascii=False)}\n" for record in records)


def _format_event(event: Any) -> str:
    # An item with other fields cannot be a whole event, so it is the event's data.
    is_whole_event = isinstance(event, dict) and bool(event) and event.keys() <= _EVENT_FIELDS
    fields = event if is_whole_event else {"data": event}
    lines: list[str] = []
    for name, value in fields.items():
        text = value if isinstance(value, str) else json.dumps(value, ensure_ascii=False)
        lines += (f"{name}: {line}\n" for line in text.split("\n"))
    return "".join(lines) + "\n"
