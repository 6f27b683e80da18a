"""Mark the descriptions that are CommonMark: those of REST APIs, imported or hand-written.

`CommonMark` is a subclass of `str`, so the mark travels with the text to the parser of descriptions.
"""

from functools import cache
from typing import Any, get_args, get_type_hints

from msgspec.structs import replace

from apiglot.model.api import Api, CommonDefinition
from apiglot.model.rest import find_rest_pages
from apiglot.record import Record
from apiglot.text.commonmark import CommonMark


def list_rest_sources(api: Api) -> frozenset[str]:
    """Return the sources that have REST operations and no kinds, and "" if there are hand-written REST operations."""
    with_operations = {operation.source for operation in api.standalone_operations if operation.is_rest}
    return frozenset(with_operations - {page.source for page in api.resources if page.source})


def find_commonmark_pages(api: Api, rest_sources: frozenset[str]) -> tuple[CommonDefinition, ...]:
    """Return the pages of the types that are described in CommonMark.

    A model without REST operations has none: its schemas, imported or not, may well come from Go comments.
    """
    if not rest_sources:
        return ()
    handwritten_rest_ids = {id(page) for page in find_rest_pages(api) if not page.source}

    def is_commonmark(page: CommonDefinition) -> bool:
        if not page.source:
            return id(page) in handwritten_rest_ids
        # A REST document can embed the types of Kubernetes.
        return page.source in rest_sources and not page.definitions[0].name.startswith("io.k8s.")

    return tuple(filter(is_commonmark, api.common))


def mark_commonmark(api: Api, rest_sources: frozenset[str]) -> Api:
    """Return an equal model whose REST descriptions are `CommonMark`. Titles and summaries stay plain text."""
    rest_operations = [operation for operation in api.standalone_operations if operation.is_rest]
    if not rest_sources and not rest_operations:
        return api
    keys = {key for operation in rest_operations for key in operation.parameters}
    page_ids = {id(page) for page in find_commonmark_pages(api, rest_sources)}
    return replace(
        api,
        sources=_mark(api.sources),
        common=tuple(_mark(page) if id(page) in page_ids else page for page in api.common),
        standalone_operations=tuple(
            _mark(operation) if operation.is_rest else operation for operation in api.standalone_operations
        ),
        parameters=tuple(_mark(parameter) if parameter.key in keys else parameter for parameter in api.parameters),
    )


def _mark[T](node: T) -> T:
    """Return a record or a tuple in which every `description`, at any depth, is a `CommonMark`."""
    if isinstance(node, tuple):
        return tuple(map(_mark, node))  # type: ignore[return-value]
    changes = {}
    cls: type = type(node)
    for name in _list_described_attributes(cls):
        if value := getattr(node, name):
            changes[name] = CommonMark(value) if name == "description" else _mark(value)
    return replace(node, **changes) if changes else node  # type: ignore[type-var]


@cache
def _list_described_attributes(cls: type) -> tuple[str, ...]:
    """Return the attributes of a record class that are a description, or whose type can contain one."""
    hints = get_type_hints(cls) if issubclass(cls, Record) else {}
    return tuple(name for name, hint in hints.items() if name == "description" or _has_description(hint, frozenset()))


def _has_description(hint: Any, seen: frozenset[type]) -> bool:
    if isinstance(hint, type) and issubclass(hint, Record) and hint not in seen:
        hints = get_type_hints(hint)
        return "description" in hints or any(_has_description(inner, seen | {hint}) for inner in hints.values())
    return any(_has_description(inner, seen) for inner in get_args(hint))
