"""Remove the servers and security schemes that are marked `x-internal` from a model."""

from __future__ import annotations

from msgspec.structs import replace

from apiglot.model.api import Api, Operation, Source


def withhold_access(api: Api) -> Api:
    """Return a model without its internal servers and schemes. Its internal operations must be gone already."""
    for source in api.sources:
        if any(each.internal for each in source.servers) or any(each.internal for each in source.security_schemes):
            api = _withhold_from_source(api, source)
    return api


def find_needed_schemes(api: Api, source: Source) -> set[str]:
    """Return the internal schemes that stay, because a page without them would say that no credential is needed."""
    marked = {each.name for each in source.security_schemes if each.internal}
    needed: set[str] = set()
    for operation in api.discovery if marked else ():
        alternatives = [marked.intersection(each.scheme for each in group) for group in operation.security]
        if operation.source == source.name and all(alternatives):
            needed.update(*alternatives)
    return needed


def _withhold_from_source(api: Api, source: Source) -> Api:
    servers = tuple(each for each in source.servers if not each.internal)
    urls = {each.url for each in source.servers} - {each.url for each in servers}
    schemes = {each.name for each in source.security_schemes if each.internal} - find_needed_schemes(api, source)

    def filter_operation(operation: Operation) -> Operation:
        if operation.source != source.name:
            return operation
        return replace(
            operation,
            servers=tuple(url for url in operation.servers if url not in urls),
            server_defaults=operation.server_defaults if urls.isdisjoint(operation.servers[:1]) else (),
            security=tuple(group for group in operation.security if schemes.isdisjoint(each.scheme for each in group)),
        )

    kept = tuple(each for each in source.security_schemes if each.name not in schemes)
    public = replace(source, servers=servers, security_schemes=kept)
    return replace(
        api,
        sources=tuple(public if each is source else each for each in api.sources),
        discovery=tuple(map(filter_operation, api.discovery)),
    )
