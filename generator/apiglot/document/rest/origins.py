"""Find the origins that the console calls, for the site's Content Security Policy.

The server `https://{customer}.example.com/v1`, with the default `demo`, gives `https://demo.example.com` and
`https://*.example.com`.
"""

import re
from collections.abc import Iterator
from urllib.parse import urlsplit

from apiglot.document.rest.server_urls import list_combinations, list_servers
from apiglot.model.api import Api, Operation, Server, Source

_ORIGIN = re.compile(r"https?://(\*\.)?[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?")
"""`https://*.example.com:8443`. A character such as `;` could add a directive to the policy."""
_SUBDOMAIN_VARIABLE = re.compile(r"//\{([^{}]+)\}\.[^/]+\.")
"""`//{customer}.example.` in the URL of a server."""


def list_origins(api: Api) -> tuple[str, ...]:
    """Return the sorted origins of the servers that readers can choose."""
    origins: set[str] = set()
    for _, urls in iter_called_urls(api):
        origins.update(map(_format_origin, urls))
    return tuple(sorted(filter(_ORIGIN.fullmatch, origins)))


def iter_called_urls(api: Api) -> Iterator[tuple[Operation, list[str]]]:
    """Yield each REST operation that readers can call, with the URLs of its servers, the default first."""
    sources = {source.name: source for source in api.sources}
    for operation in api.standalone_operations:
        if not operation.is_rest or operation.webhook:
            continue
        source = sources.get(operation.source) or Source(name="", format="openapi-v3")
        urls: list[str] = []
        for server in list_servers(operation, source):
            urls += _expand_variables(server)
        yield operation, urls


def _expand_variables(server: Server) -> Iterator[str]:
    """Yield a server's URL with each listed value. A subdomain without an `enum` is also `*`."""
    combinations = list_combinations(server)
    listed = {variable.name for variable in server.variables if variable.enum}
    subdomain = _SUBDOMAIN_VARIABLE.search(server.url)
    if subdomain and subdomain[1] not in listed:
        combinations += [values | {subdomain[1]: "*"} for values in combinations]
    for values in combinations:
        url = server.url
        for name, value in values.items():
            url = url.replace(f"{{{name}}}", value)
        yield url


def _format_origin(url: str) -> str:
    """Return the origin of a URL, with its host in ASCII, or "" if the URL is malformed."""
    try:
        parts = urlsplit(url, "https")
        host = (parts.hostname or "").encode("idna").decode()
        port = f":{parts.port}" if parts.port else ""
    except ValueError:
        return ""
    return f"{parts.scheme}://{host}{port}"
