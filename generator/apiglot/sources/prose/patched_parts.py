"""Find the source positions of the parts that an overlay marks as internal or removes, so that a copy lacks them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from apiglot.model.api import Api, Operation
from apiglot.sources.positions import Positions
from apiglot.text.origins import Origin, get_origins

_Path = tuple[str, ...]
"""Names a part in any form of a model, such as `("operation", "GET /lamps", "response 200")`."""


class _Part(NamedTuple):
    is_marked: bool
    origins: Iterable[Origin]


def locate_patched_parts(
    positions: Positions, imported: Api, patched: Api, shown: Api, *, with_removals: bool
) -> set[Origin]:
    """Return the positions of those parts, except any that a shown part has too.

    `imported` is the stored model, `patched` has its overlays, and `shown` also lacks the internal parts.
    """
    # A patch can rename a parameter, but cannot change its key.
    names = {parameter.key: parameter.name for parameter in (*patched.parameters, *imported.parameters)}
    before, after, published = (dict(_iter_parts(api, names)) for api in (imported, patched, shown))
    traced = dict(_iter_parts(positions.api, {}))
    for request, parameters in positions.parameters.items():
        for parameter in parameters:
            traced["operation", request, f"parameter {parameter.name}"] = _Part(False, get_origins(parameter.name))

    private: set[Origin] = set()
    for path in (before.keys() & traced.keys()) - published.keys():
        # A public `$ref` may lead into a private owner, so only the outermost part counts.
        is_outermost = path[:-1] not in before or path[:-1] in published
        # A patch that lacks a server or a tag has corrected it, and a copy has nothing to put in its place.
        is_removed = with_removals and path not in after and path[0] != "source"
        if is_outermost and (is_removed or (path in after and after[path].is_marked)):
            private.update(traced[path].origins)
    return private.difference(*(traced[path].origins for path in traced.keys() & published.keys()))


def _iter_parts(api: Api, parameter_names: Mapping[str, str]) -> Iterator[tuple[_Path, _Part]]:
    for source in api.sources:
        for scheme in source.security_schemes:
            yield ("source", source.name, "scheme", scheme.name), _Part(scheme.internal, get_origins(scheme.name))
        for server in source.servers:
            yield ("source", source.name, "server", server.url), _Part(server.internal, _locate_owner(server.url))
        for tag in source.tags:
            yield ("source", source.name, "tag", tag.name), _Part(tag.internal, _locate_owner(tag.name))
    for definition in api.definitions():
        yield ("type", definition.name), _Part(definition.internal, get_origins(definition.name))
        for field in definition.documented_fields:
            yield ("type", definition.name, field.name), _Part(field.internal, get_origins(field.name))
    for operation in api.standalone_operations:
        yield from _iter_operation_parts(operation, parameter_names)


def _iter_operation_parts(operation: Operation, parameter_names: Mapping[str, str]) -> Iterator[tuple[_Path, _Part]]:
    path, origins = ("operation", operation.request), get_origins(operation.id)
    yield path, _Part(operation.internal, origins)
    for key in parameter_names.keys() & set(operation.parameters):
        # An overlay's mark on a parameter reaches the copy as a `hide` pattern.
        yield (*path, f"parameter {parameter_names[key]}"), _Part(False, ())
    if body := operation.body:
        # In Swagger 2, the body is a parameter, which only its description locates.
        places = (*(origin.child("requestBody") for origin in origins), *_locate_owner(body.description))
        yield (*path, "body"), _Part(body.internal, places)
    for response in operation.responses:
        response_path = (*path, f"response {response.code}")
        yield response_path, _Part(response.internal, get_origins(response.code))
        for header in response.headers:
            yield (*response_path, header.name), _Part(header.internal, get_origins(header.name))


def _locate_owner(text: str) -> list[Origin]:
    """Return the positions of the objects that have a text as one of their values."""
    return [Origin(file, pointer[:-1]) for file, pointer in get_origins(text)]
