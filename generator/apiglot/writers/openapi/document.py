"""Write the hand-written REST API of a model as one OpenAPI 3.1 document."""

from collections.abc import Collection, Iterator, Sequence
from typing import NamedTuple

from apiglot.model.api import Api, Operation, Source
from apiglot.model.rest import find_rest_pages
from apiglot.schema.refinements import resolve_subtypes
from apiglot.writers.openapi.operations import OperationWriter
from apiglot.writers.openapi.output import JsonObject, Limitations, drop_empty, name_components
from apiglot.writers.openapi.overview import write_info, write_scheme, write_tags
from apiglot.writers.openapi.schemas import SchemaWriter


class OpenApiDocument(NamedTuple):
    """The result of `write_openapi`."""

    data: JsonObject
    limitations: tuple[str, ...]
    """One line for each kind of fact that the document lacks."""


def write_openapi(api: Api, operations: Sequence[Operation], hidden: Collection[str] = ()) -> OpenApiDocument:
    """Return the document of some operations, with the hand-written REST types and all other types that they use.

    Args:
        api: The model as pages show it: with its overlays, and without its hidden and internal parts.
        operations: Its hand-written REST operations.
        hidden: The names of the hidden types and fields. A value of such a type can be anything.
    """
    source = next((source for source in api.sources if not source.name), Source(name="", format="openapi-v3"))
    limitations = Limitations()
    schemas = SchemaWriter(resolve_subtypes(api).definitions(), frozenset(hidden), limitations)
    schemes = {
        scheme.name: written for scheme in source.security_schemes if (written := write_scheme(scheme, limitations))
    }
    scheme_names = name_components(schemes)
    writer = OperationWriter(source, api.parameters, scheme_names, schemas, limitations)

    operations = _sort_as_pages(operations, source)
    data = {"openapi": "3.1.0", "info": write_info(source, source.title or api.title or "API", limitations)}
    data |= write_tags(source, operations) | writer.write(operations)
    parameters = writer.write_components()  # They can refer to types, so those come last.
    for name in _iter_own_types(api):
        schemas.refer(name)
    components = drop_empty(
        schemas=schemas.write_components({page.definitions[0].name: page.links for page in api.common}),
        parameters=parameters,
        securitySchemes={scheme_names[name]: scheme for name, scheme in schemes.items()},
    )
    return OpenApiDocument(data | drop_empty(components=components), limitations.describe())


def _sort_as_pages(operations: Sequence[Operation], source: Source) -> list[Operation]:
    places = [(tag.name, request) for tag in source.tags for request in tag.operations]
    ranks = {place: rank for rank, place in enumerate(places)}
    return sorted(operations, key=lambda operation: ranks.get((operation.tag, operation.request), len(ranks)))


def _iter_own_types(api: Api) -> Iterator[str]:
    """Yield the hand-written types that have a page even if no operation uses them, such as a subtype."""
    for page in find_rest_pages(api):
        if not page.source:
            # A type that an import found inside another one, such as `Payment.option2`, has a `heading`.
            yield from (definition.name for definition in page.definitions if not definition.heading)
