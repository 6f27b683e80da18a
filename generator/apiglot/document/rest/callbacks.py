"""Connect callbacks with the operations that cause them."""

import re
from collections import defaultdict

from msgspec.structs import replace

from apiglot.document import phrases
from apiglot.document.nodes import Link, Phrase
from apiglot.document.structure.operation_titles import title_operations_by_path
from apiglot.document.structure.sitemap import group_operations_by_page
from apiglot.model.api import Api, Operation

_CALLBACK_PATH = re.compile(r"(?P<name>.+) \((?P<caller>[A-Z]+ /.*)\)")
"""The model has a callback as a webhook with a name such as `onDelay (POST /bookings)`."""


class CallbackNotes:
    """Says which operation causes a callback, and which callbacks an operation has."""

    def __init__(self, api: Api) -> None:
        self._links = _link_operations(api) if any(map(_parse_callback, api.standalone_operations)) else {}
        self._callbacks: defaultdict[str, list[Phrase]] = defaultdict(list)
        for operation in api.standalone_operations:
            if callback := _parse_callback(operation):
                link = replace(self._links[operation.request], text=callback["name"])
                fact = phrases.HAS_CALLBACK.filled(name=link.text)
                self._callbacks[callback["caller"]].append(replace(fact, link=link))

    def describe_cause(self, operation: Operation) -> Phrase | None:
        """Return the sentence that opens a callback, or None for any other operation."""
        if callback := _parse_callback(operation):
            caller = callback["caller"]
            return replace(phrases.CALLBACK_OF.filled(request=caller), link=self._links.get(caller))
        return None

    def list_callbacks(self, operation: Operation) -> list[Phrase]:
        """Return a fact with a link for each callback of an operation."""
        return self._callbacks.get(operation.request, [])


def _parse_callback(operation: Operation) -> re.Match[str] | None:
    return _CALLBACK_PATH.fullmatch(operation.path) if operation.webhook else None


def _link_operations(api: Api) -> dict[str, Link]:
    links = {}
    for src_uri, operations in group_operations_by_page(api).items():
        for operation, _, anchor in title_operations_by_path(operations):
            links[operation.request] = Link(text=operation.request, src_uri=src_uri, anchor=anchor)
    return links
