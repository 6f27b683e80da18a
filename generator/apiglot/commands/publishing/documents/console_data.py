"""Find what the API console needs to know about a download: its operations, its servers and the hosts that it calls."""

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
from apiglot.document.requests import Request
from apiglot.document.rest.curl import format_server
from apiglot.document.rest.server_urls import fill_server, find_server, iter_values, list_servers
from apiglot.document.rest.variables import VariableNames
from apiglot.model.api import Operation, Server, Source
from apiglot.model.views.servers import add_scheme, order_urls
from apiglot.site.records import Download

_ORIGIN = re.compile(r"https?://(\*\.)?[a-z0-9-]+(\.[a-z0-9-]+)*(:[0-9]{1,5})?")
"""`https://*.example.com:8443`. A character such as `;` could add a directive to the Content Security Policy."""
_MAX_COMBINATIONS = 256


def add_console_data(
    download: Download, bundle: JsonObject, source: Source, operations: Iterable[Operation], configured: tuple[str, ...]
) -> Download:
    """Return a download with the data of its console.

    Args:
        download: The download.
        bundle: Its parsed content.
        source: Its source, as pages show it.
        operations: The operations of all sources, as pages show them.
        configured: The URLs of the `servers` setting.
    """
    declared = index_servers(bundle)
    # A Swagger document has only the first server of the setting.
    uses_setting = configured and configured[0] in declared
    servers = [find_server(url, source) for url in (configured if uses_setting else order_urls(declared))]
    calls = [operation for operation in operations if not operation.webhook]
    shown = {call.request: call for call in calls if call.source == source.name}
    requests: list[str] = []
    own_servers = {}
    for path, item in iter_paths(bundle):
        for method, written in list_operations(item).items():
            request = f"{method} {path}"
            requests.append(request)
            if request in shown and shown[request].servers:
                own = list_servers(shown[request], source)
                # Without a declaration, they can still differ, as when a Swagger operation has its own `schemes`.
                if written.get("servers") or item.get("servers") or (servers and own != servers):
                    own_servers[request] = _list_menu_entries(own, source, {})
    server_urls = [url for server in source.servers for url in _expand_variables(server)]
    return replace(
        download,
        requests=tuple(requests),
        source=source.name,
        servers=_list_menu_entries(servers, source, declared),
        own_servers=own_servers,
        server_origins=_list_origins(server_urls),
        origins=_list_origins([*server_urls, *_iter_login_urls(source)]),
    )


def _list_menu_entries(
    servers: Iterable[Server], source: Source, declared: dict[str, JsonObject]
) -> tuple[dict[str, str], ...]:
    """Return the entries that a page's menu has for some servers, with the descriptions of the `declared` ones."""
    variables = VariableNames(source.security_schemes)
    entries: dict[str, dict[str, str]] = {}
    for server in servers:
        description = declared.get(server.url, {}).get("description", "")
        for values in iter_values(server, source):
            key = format_server(fill_server(server.url, values, variables), Request(method="GET", path=()))
            entries.setdefault(key, {"url": _fill_values(server.url, values), "key": key, "description": description})
    return tuple(entries.values())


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
    defaults = {name: str(each.get("default", "")) for name, each in variables.items() if isinstance(each, dict)}
    return add_scheme(_fill_values(url, defaults))


def _fill_values(url: str, values: dict[str, str]) -> str:
    for name, value in values.items():
        url = url.replace(f"{{{name}}}", value)
    return url


def _iter_login_urls(source: Source) -> Iterator[str]:
    for scheme in source.security_schemes:
        yield scheme.discovery_url
        for flow in scheme.flows:
            yield from (flow.token_url, flow.refresh_url)


def _expand_variables(server: Server) -> Iterator[str]:
    """Yield a server's URL with each listed value. A free subdomain, such as a customer's name, is also `*`."""
    choices = {}
    for variable in server.variables:
        # As in `https://{customer}.example.com`.
        is_subdomain = re.search(rf"//\{{{re.escape(variable.name)}\}}\.[^/]+\.", server.url)
        options = [variable.default, *variable.enum]
        if is_subdomain and not variable.enum:
            options.append("*")
        choices[variable.name] = dict.fromkeys(options)
    for values in islice(product(*choices.values()), _MAX_COMBINATIONS):
        yield _fill_values(server.url, dict(zip(choices, values, strict=True)))


def _list_origins(urls: Iterable[str]) -> tuple[str, ...]:
    origins = set()
    for url in urls:
        with suppress(ValueError):
            parts = urlsplit(url)
            host = (parts.hostname or "").encode("idna").decode()
            origins.add(f"{parts.scheme}://{host}:{parts.port}" if parts.port else f"{parts.scheme}://{host}")
    return tuple(sorted(filter(_ORIGIN.fullmatch, origins)))
