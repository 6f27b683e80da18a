"""Find what the API console needs to know about a download: its operations, its servers and the hosts that it calls."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from contextlib import suppress
from itertools import islice, product
from urllib.parse import urlsplit

from msgspec.structs import replace

from apiglot.commands.publishing.documents.download_servers import (
    JsonObject,
    index_servers,
    iter_paths,
    list_operations,
)
from apiglot.config import FILE_NAME
from apiglot.model.api import Server, Source
from apiglot.model.views.servers import add_scheme, order_urls
from apiglot.site.records import Download

_ORIGIN = re.compile(r"https?://(\*\.)?[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?")
"""`https://*.example.com:8443`. A character such as `;` could add a directive to the Content Security Policy."""
_MAX_COMBINATIONS = 256


def add_console_data(download: Download, bundle: JsonObject, source: Source, configured: tuple[str, ...]) -> Download:
    """Return a download with its `requests`, `source`, `servers` and `origins`.

    Args:
        download: The download.
        bundle: Its parsed content.
        source: Its source, as pages show it.
        configured: The URLs of the `servers` setting.
    """
    declared = index_servers(bundle)
    # A Swagger document has only the first server of the setting.
    uses_setting = configured and configured[0] in declared
    urls = configured if uses_setting else order_urls(declared)
    requests: list[str] = []
    for path, item in iter_paths(bundle):
        requests += (f"{method} {path}" for method in list_operations(item))
    return replace(
        download,
        requests=tuple(requests),
        source=source.name,
        servers=tuple(declared.get(url, {}) | {"url": url} for url in urls),
        origins=_list_origins(_iter_called_urls(source)),
    )


def find_server_notice(bundle: JsonObject, source: str) -> str:
    """Return a notice if the console has no server of a document that a reader could reach, or else ""."""
    for _, item in iter_paths(bundle):
        for operation in list_operations(item).values():
            servers = index_servers(operation) or index_servers(item) or index_servers(bundle)
            urls = [_fill_defaults(url, server) for url, server in servers.items()]
            hosted = [url for url in urls if "://" in url]
            if all(map(_is_local, hosted)):
                target = hosted[0] if hosted else "the site's own host"
                fix = f"list the API's base URLs under `servers` in {FILE_NAME}"
                if not urls:
                    return f"{source} names no server, so the console offers readers only {target}; {fix}"
                return f"the console sends requests of {source} to {target}; {fix}"
    return ""


def _is_local(url: str) -> bool:
    """Return whether a URL names the reader's own machine, which is when it would get HTTP by default."""
    return add_scheme("//" + url.partition("://")[2]).startswith("http:")


def _fill_defaults(url: str, server: JsonObject) -> str:
    variables = server.get("variables")
    if not isinstance(variables, dict):
        return add_scheme(url)
    for name, variable in variables.items():
        if isinstance(variable, dict):
            url = url.replace(f"{{{name}}}", str(variable.get("default", "")))
    return add_scheme(url)


def _iter_called_urls(source: Source) -> Iterator[str]:
    for server in source.servers:
        yield from _expand_variables(server)
    for scheme in source.security_schemes:
        yield scheme.discovery_url
        for flow in scheme.flows:
            yield from (flow.token_url, flow.refresh_url)


def _expand_variables(server: Server) -> Iterator[str]:
    """Yield a server's URL with each listed value. A free subdomain, such as a customer's name, is also `*`."""
    choices = []
    for variable in server.variables:
        # As in `https://{customer}.example.com`.
        is_subdomain = re.search(rf"//\{{{re.escape(variable.name)}\}}\.[^/]+\.", server.url)
        options = [variable.default, *variable.enum]
        if is_subdomain and not variable.enum:
            options.append("*")
        choices.append(dict.fromkeys(options))
    for values in islice(product(*choices), _MAX_COMBINATIONS):
        url = server.url
        for variable, value in zip(server.variables, values, strict=True):
            url = url.replace(f"{{{variable.name}}}", value)
        yield url


def _list_origins(urls: Iterable[str]) -> tuple[str, ...]:
    origins = set()
    for url in urls:
        with suppress(ValueError):
            parts = urlsplit(url)
            host = (parts.hostname or "").encode("idna").decode()
            origins.add(f"{parts.scheme}://{host}:{parts.port}" if parts.port else f"{parts.scheme}://{host}")
    return tuple(sorted(filter(_ORIGIN.fullmatch, origins)))
