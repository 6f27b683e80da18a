"""Remove the types, tags, servers and security schemes that the published operations do not need.

This is the garbage collection after withholding.py has removed operations and fields. `before` is the model with
those parts, and `after` the model without them. A part that nothing used in `before` stays, except an internal tag.

`withhold_access` then removes the servers and security schemes that are themselves marked `x-internal`.
"""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.model.api import Api, Body, Credential, Definition, Keywords, Operation, Response, SecurityScheme, Source
from apiglot.model.types import Type, iter_references

TypeGraph = dict[str, set[str]]
"""The types that each type uses directly, by full name."""
ROOT = ""
"""The node of a `TypeGraph` that stands for all operations, parameters and kinds."""
RAW_REFERENCE = re.compile(r'"\$ref": "[^"]*/([^"/]+)"')
"""Captures `Audit` in the JSON of a rule: `"$ref": "#/components/schemas/Audit"`."""
_INLINE_PAYLOAD_PREFIX = "operations."


def build_type_graph(api: Api) -> TypeGraph:
    """Return the graph of a model's types."""
    entry_points = {resource.definitions[0].name for resource in api.resources}
    for operation in api.operations():
        entry_points.update(_iter_payload_types(operation))
    for parameter in api.parameters:
        entry_points.update(_iter_value_types(parameter.type, parameter))

    graph = {ROOT: entry_points}
    for page in api.pages():
        first_type = page.definitions[0].name
        for definition in page.definitions:
            graph[definition.name] = _collect_mentioned_types(definition)
            # The inline alternatives of a body share a page whose first type nothing refers to.
            if first_type.startswith(_INLINE_PAYLOAD_PREFIX):
                graph[definition.name].add(first_type)
    return graph


def _collect_mentioned_types(definition: Definition) -> set[str]:
    """Return the types that a type uses directly: in its fields, parents, raw rules and discriminators."""
    names = {*definition.bases, *_iter_value_types(definition.type, definition)}
    for field in definition.documented_fields:
        names.update(_iter_value_types(field.type, field))
    return names


def list_payloads(operation: Operation) -> list[Body | Response]:
    """Return the responses of an operation, and then its body."""
    payloads: list[Body | Response] = [*operation.responses]
    if operation.body:
        payloads.append(operation.body)
    return payloads


def _iter_payload_types(operation: Operation) -> Iterator[str]:
    for payload in list_payloads(operation):
        schemas = [(payload.type, payload.facts), *((media.type, media.facts) for media in payload.content)]
        for type_, keywords in schemas:
            if type_:
                yield from _iter_value_types(type_, keywords)
    for response in operation.responses:
        for header in response.headers:
            yield from _iter_value_types(header.type, header)


def _iter_value_types(type_: Type, keywords: Keywords | None) -> Iterator[str]:
    """Yield the types that a value refers to, also in its keywords and in those of its items."""
    yield from iter_references(type_)
    while keywords:
        for rule in keywords.other_rules:
            yield from RAW_REFERENCE.findall(rule.text)
        if keywords.discriminator:
            yield from (subtype for _, subtype in keywords.discriminator.mapping)
        keywords = keywords.items


def find_reachable(starts: Iterable[str], graph: TypeGraph) -> set[str]:
    """Return the `starts` and all types that they use, directly or not."""
    reached = set(starts)
    waiting = list(reached)
    while waiting:
        new_types = graph.get(waiting.pop(), set()) - reached
        reached |= new_types
        waiting += new_types
    return reached


def find_orphans(before: Api, after: Api) -> set[str]:
    """Return the types that only removed parts used."""
    old_graph = build_type_graph(before)
    new_graph = build_type_graph(after)
    lost_a_user: set[str] = set()
    for user, used in old_graph.items():
        lost_a_user |= used - new_graph.get(user, set())
    candidates = find_reachable(lost_a_user, old_graph)
    still_used = find_reachable(new_graph.keys() - candidates, new_graph)
    return candidates - still_used


class _Usage(NamedTuple):
    """The parts of a source that its operations name."""

    tags: set[str]
    server_urls: set[str]
    schemes: set[str]
    scopes: set[tuple[str, str]]
    """Each with the name of its scheme."""


def _collect_usage(api: Api, source: Source) -> _Usage:
    usage = _Usage(tags=set(), server_urls=set(), schemes=set(), scopes=set())
    for operation in api.standalone_operations:
        if operation.source == source.name:
            usage.tags.update(operation.tags)
            usage.server_urls.update(operation.servers)
            for credentials in operation.security:
                usage.schemes.update(_name_schemes(credentials))
                usage.scopes.update((each.scheme, scope) for each in credentials for scope in each.scopes)
    return usage


def _name_schemes(credentials: Iterable[Credential]) -> set[str]:
    return {credential.scheme for credential in credentials}


def list_unused_schemes(source: Source, before: Api, after: Api) -> list[str]:
    """Return the security schemes of a source that only removed operations used."""
    unused = _collect_usage(before, source).schemes - _collect_usage(after, source).schemes
    return [scheme.name for scheme in source.security_schemes if scheme.name in unused]


def prune_source(source: Source, before: Api, after: Api, removed_requests: set[str], *, obeys_marks: bool) -> Source:
    """Remove the tags, servers, security schemes and scopes that only removed operations used.

    With `obeys_marks`, an internal tag also goes if it never had an operation.
    """
    old_usage = _collect_usage(before, source)
    new_usage = _collect_usage(after, source)
    internal_tags = {tag.name for tag in source.tags if tag.internal and obeys_marks}
    unused_tags = (old_usage.tags | internal_tags) - new_usage.tags
    unused_urls = old_usage.server_urls - new_usage.server_urls
    unused_schemes = old_usage.schemes - new_usage.schemes
    unused_scopes = old_usage.scopes - new_usage.scopes

    def prune_scheme(scheme: SecurityScheme) -> SecurityScheme:
        flows = []
        for flow in scheme.flows:
            scopes = tuple(scope for scope in flow.scopes if (scheme.name, scope.name) not in unused_scopes)
            flows.append(replace(flow, scopes=scopes))
        return replace(scheme, flows=tuple(flows))

    schemes = [prune_scheme(scheme) for scheme in source.security_schemes if scheme.name not in unused_schemes]
    tags = []
    for tag in source.tags:
        if tag.name not in unused_tags:
            requests = tuple(request for request in tag.operations if request not in removed_requests)
            tags.append(replace(tag, operations=requests))
    groups = []
    for group in source.tag_groups:
        members = tuple(name for name in group.tags if name not in unused_tags)
        if members:
            groups.append(replace(group, tags=members))
    return replace(
        source,
        tags=tuple(tags),
        tag_groups=tuple(groups),
        servers=tuple(server for server in source.servers if server.url not in unused_urls),
        security_schemes=tuple(schemes),
    )


def withhold_access(api: Api) -> Api:
    """Return a model without its internal servers and schemes. Its internal operations must be gone already."""
    for source in api.sources:
        has_internal_server = any(server.internal for server in source.servers)
        has_internal_scheme = any(scheme.internal for scheme in source.security_schemes)
        if has_internal_server or has_internal_scheme:
            api = _withhold_from_source(api, source)
    return api


def _withhold_from_source(api: Api, source: Source) -> Api:
    public_servers = tuple(server for server in source.servers if not server.internal)
    removed_urls = {server.url for server in source.servers} - {server.url for server in public_servers}
    removed_schemes = _find_removable_schemes(api, source)

    def filter_operation(operation: Operation) -> Operation:
        if operation.source != source.name:
            return operation
        # `server_defaults` are those of the first server.
        if operation.servers and operation.servers[0] in removed_urls:
            operation = replace(operation, server_defaults=())
        urls = [url for url in operation.servers if url not in removed_urls]
        security = [
            credentials for credentials in operation.security if not _name_schemes(credentials) & removed_schemes
        ]
        return replace(operation, servers=tuple(urls), security=tuple(security))

    public_schemes = tuple(scheme for scheme in source.security_schemes if scheme.name not in removed_schemes)
    public_source = replace(source, servers=public_servers, security_schemes=public_schemes)
    return replace(
        api,
        sources=tuple(public_source if other is source else other for other in api.sources),
        standalone_operations=tuple(map(filter_operation, api.standalone_operations)),
    )


def _find_removable_schemes(api: Api, source: Source) -> set[str]:
    """Return the internal schemes, except those of an operation that has no public way to authenticate.

    Without its schemes, the page of such an operation would say that no credential is needed.
    """
    internal = {scheme.name for scheme in source.security_schemes if scheme.internal}
    needed: set[str] = set()
    for operation in api.standalone_operations:
        if operation.source != source.name:
            continue
        alternatives = [_name_schemes(credentials) for credentials in operation.security]
        has_public_alternative = any(schemes.isdisjoint(internal) for schemes in alternatives)
        if not has_public_alternative:
            needed.update(*alternatives)
    return internal - needed
