"""Decide which servers the pages of a REST API name: apply the `servers` setting, and choose between HTTP and HTTPS.

`//api.example.com` becomes `https://api.example.com`, but `//localhost:8000` becomes `http://localhost:8000`.
"""

from collections.abc import Callable, Iterable, Sequence
from ipaddress import ip_address
from urllib.parse import urlsplit

from msgspec.structs import replace

from apiglot.model.api import Api, Operation, Server, Source


def resolve_servers(api: Api, get_configured: Callable[[str], tuple[str, ...]]) -> Api:
    """Return a model with the servers that readers should call.

    Args:
        api: The model.
        get_configured: Returns the URLs that the settings give to a source, if any.
    """
    sources = {source.name: source for source in api.sources}
    resolved: dict[str, Operation] = {}
    for name in list_callable_sources(api):
        source = sources.get(name) or Source(name=name, format="openapi-v3")
        servers = [replace(server, url=add_scheme(server.url)) for server in source.servers]
        source = replace(source, servers=tuple(servers))
        operations = []
        for operation in api.standalone_operations:
            if _is_callable(operation) and operation.source == name:
                operations.append(replace(operation, servers=order_urls(operation.servers)))
        if urls := get_configured(name):
            source, operations = _replace_servers(source, operations, urls)
        sources[name] = source
        resolved |= {operation.request: operation for operation in operations}
    if not resolved:
        return api
    return replace(
        api,
        sources=tuple(sources[source.name] for source in api.sources),
        standalone_operations=tuple(
            resolved[old.request] if _is_callable(old) else old for old in api.standalone_operations
        ),
    )


def list_callable_sources(api: Api) -> list[str]:
    """Return the sorted names of the sources that have REST operations other than webhooks."""
    return sorted({operation.source for operation in api.standalone_operations if _is_callable(operation)})


def add_scheme(url: str) -> str:
    """Complete a URL that starts with `//`: with HTTP for the reader's own machine, and otherwise with HTTPS."""
    if not url.startswith("//"):
        return url
    return f"http:{url}" if is_loopback(url) else f"https:{url}"


def order_urls(urls: Iterable[str]) -> tuple[str, ...]:
    """Return complete URLs in the author's order. If a server has both schemes, that of `add_scheme` comes first."""
    complete = [add_scheme(url) for url in urls]
    ordered = []
    for url in complete:
        preferred = add_scheme(_strip_scheme(url))
        ordered += [other for other in complete if other.rstrip("/") == preferred]
        ordered.append(url)
    return tuple(dict.fromkeys(ordered))


def _replace_servers(
    source: Source, operations: Sequence[Operation], urls: tuple[str, ...]
) -> tuple[Source, list[Operation]]:
    """Give the URLs to the operations that are on the document's first server, or on none."""
    # `source.servers` also lists the servers of single operations. If some operation has no server at all, the
    # document has no default, and the first entry is one of those.
    has_default = source.servers and all(operation.servers for operation in operations)
    default_url = _strip_scheme(source.servers[0].url) if has_default else None
    changed = []
    kept_urls: set[str] = set()
    for operation in operations:
        is_on_default = any(_strip_scheme(url) == default_url for url in operation.servers)
        if operation.servers and not is_on_default:
            kept_urls.update(operation.servers)
            changed.append(operation)
        else:
            changed.append(replace(operation, servers=urls, server_defaults=()))

    descriptions: dict[str, str] = {}
    for server in source.servers:
        if not server.internal:
            descriptions.setdefault(server.url.rstrip("/"), server.description)
    servers = [Server(url=url, description=descriptions.get(url, "")) for url in urls]
    servers += [server for server in source.servers if server.url in kept_urls and server.url not in urls]
    return replace(source, servers=tuple(servers)), changed


def _is_callable(operation: Operation) -> bool:
    return operation.is_rest and not operation.webhook


def _strip_scheme(url: str) -> str:
    return url.removeprefix("https:").removeprefix("http:").rstrip("/")


def is_loopback(url: str) -> bool:
    """Return whether a URL names the machine on which it is opened."""
    try:
        host = urlsplit(url).hostname or ""
        if host.rpartition(".")[2] == "localhost":
            return True
        address = ip_address(host)
    except ValueError:
        return False
    # Frameworks write the address that they listen on, which is often 0.0.0.0.
    return address.is_loopback or address.is_unspecified
