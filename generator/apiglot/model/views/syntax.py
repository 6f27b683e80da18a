"""Mark the descriptions that are CommonMark: those of the sources that the import recognized as REST APIs.

`CommonMark` is a subclass of `str`, so the mark travels with the text to the parser of descriptions.
"""

from __future__ import annotations

from functools import cache
from typing import Any, TypeVar, get_args, get_type_hints

from msgspec.structs import replace

from apiglot.model.api import Api, CommonDefinition
from apiglot.record import Record
from apiglot.text.commonmark import CommonMark

_T = TypeVar("_T")


def list_rest_sources(api: Api) -> frozenset[str]:
    """Return the sources that have REST operations and no kinds."""
    with_operations = {operation.source for operation in api.standalone_operations if operation.is_rest}
    return frozenset(with_operations - {page.source for page in api.resources})


def is_commonmark_page(page: CommonDefinition, rest_sources: frozenset[str]) -> bool:
    """Return whether a type is described in CommonMark. A REST API can embed those of Kubernetes."""
    return page.source in rest_sources and not page.definitions[0].name.startswith("io.k8s.")


def mark_commonmark(api: Api, rest_sources: frozenset[str]) -> Api:
    """Return an equal model whose REST descriptions are `CommonMark`. Titles and summaries stay plain text."""
    rest_operations = [operation for operation in api.standalone_operations if operation.is_rest]
    if not rest_sources and not rest_operations:
        return api
    keys = {key for operation in rest_operations for key in operation.parameters}
    return replace(
        api,
        sources=_mark(api.sources),
        common=tuple(_mark(page) if is_commonmark_page(page, rest_sources) else page for page in api.common),
        standalone_operations=tuple(
            _mark(operation) if operation.is_rest else operation for operation in api.standalone_operations
        ),
        parameters=tuple(_mark(parameter) if parameter.key in keys else parameter for parameter in api.parameters),
    )


def _mark(node: _T) -> _T:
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
