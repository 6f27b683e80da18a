"""Keep the two statements of an operation's media types in step when a patch changes only one of them.

`consumes` and `produces` list the media types of a whole operation. Since model format 3, each REST payload also has
its own `content`, which pages prefer. A patch can name either, and those of earlier releases know only the first.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, TypeVar

from msgspec.structs import replace

from apiglot.model.api import Body, MediaType, Operation, Response

_Payload = TypeVar("_Payload", Body, Response)


def align_media_types(operation: Operation, patch: Mapping[str, Any]) -> Operation:
    """Return a patched operation whose payloads and lists of media types agree, unless its patch sets both."""
    body, responses = operation.body, operation.responses
    if body and body.content:
        if "consumes" in patch and "body" not in patch:
            operation = replace(operation, body=_set_formats(body, operation.consumes))
        elif "body" in patch and "consumes" not in patch:
            operation = replace(operation, consumes=_list_formats([body]))
    if stated := _list_formats(responses):
        if "produces" in patch and "responses" not in patch:
            operation = replace(operation, responses=_spread_formats(responses, operation.produces))
        elif "responses" in patch and "produces" not in patch and _all_state_formats(responses):
            operation = replace(operation, produces=stated)
    return operation


def _list_formats(payloads: Sequence[Body | Response]) -> tuple[str, ...]:
    return tuple(sorted({media.name for payload in payloads for media in payload.content}))


def _all_state_formats(responses: Sequence[Response]) -> bool:
    """A response that has a type but no `content` relies on `produces`."""
    return all(response.content or not response.type for response in responses)


def _spread_formats(responses: Sequence[Response], produces: Sequence[str]) -> tuple[Response, ...]:
    """Give each response with a body the new formats, and those of its own that are still produced."""
    previous = _list_formats(responses)
    changed = []
    for response in responses:
        own = _list_formats([response])
        names = [name for name in produces if name in own or name not in previous]
        changed.append(_set_formats(response, names or produces) if own else response)
    return tuple(changed)


def _set_formats(payload: _Payload, names: Sequence[str]) -> _Payload:
    """Return a payload with exactly these formats. A new one takes over the examples of those that are gone."""
    known = {media.name: media for media in payload.content}
    content = tuple(known.get(name) or MediaType(name=name) for name in sorted(set(names)))
    successor = next((name for name in names if name not in known), "")
    examples = []
    for example in payload.examples:
        is_orphaned = example.media_type in known and example.media_type not in names
        examples.append(replace(example, media_type=successor) if is_orphaned and successor else example)
    return replace(payload, content=content, examples=tuple(examples))
