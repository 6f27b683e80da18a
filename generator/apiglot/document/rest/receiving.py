"""Decide what a sample does with a successful response: print it, print it as it arrives, or save it.

`application/json` is printed, `text/event-stream` is streamed, and `image/png` is saved as `response.png`.
"""

import re
from collections.abc import Iterable

from apiglot.document.requests import ExpectedResponse
from apiglot.document.rest.bodies.choices import is_success
from apiglot.document.rest.bodies.samples import BodySamples
from apiglot.kubernetes.schema import NO_KEYWORDS
from apiglot.model.api import MediaType, Operation
from apiglot.model.media_types import choose_extension, find_syntax, is_text

_STREAM = re.compile(r"(?:(?<!octet)-stream|json-seq|/stream\+json)\Z")
"""The end of a media type such as `text/event-stream` or `application/vnd.docker.raw-stream`."""


def list_expected_responses(operation: Operation, samples: BodySamples) -> dict[str, ExpectedResponse | None]:
    """Return the media types of an operation's successful responses. None stands for text that is printed whole."""
    if operation.method == "HEAD":
        return {}
    successes = [response for response in operation.responses if is_success(response, operation)]
    formats = [media for response in successes for media in operation.list_content(response)]
    has_schemas = any(response.type or response.content for response in successes)
    if not has_schemas and any(response.code == "200" for response in successes):
        # Swagger 2 can name the media type of a response that has no schema.
        formats = [MediaType(name=name) for name in operation.produces]

    expected: dict[str, ExpectedResponse | None] = {}
    for media in formats:
        has_binary_schema = media.type is not None and samples.is_file(media.type, media.facts or NO_KEYWORDS)
        expected.setdefault(media.name, _classify(media, has_binary_schema=has_binary_schema))
    return expected


def find_common_response(responses: Iterable[ExpectedResponse | None]) -> ExpectedResponse | None:
    """Return how to receive a response whose media type the server chooses. Different files get a neutral name."""
    distinct = set(responses)
    if len(distinct) == 1:
        return distinct.pop()
    are_files = all(response and response.file for response in distinct)
    return ExpectedResponse(file="response.bin") if distinct and are_files else None


def _classify(media: MediaType, *, has_binary_schema: bool) -> ExpectedResponse | None:
    name = media.name.partition(";")[0].strip().lower()
    if media.stream or _STREAM.search(name) or find_syntax(name) == "json-lines":
        return ExpectedResponse(is_stream=True)
    if has_binary_schema or not is_text(name):
        return ExpectedResponse(file=f"response.{choose_extension(name)}")
    return None
