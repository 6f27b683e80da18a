"""Identify operations by the URLs that clients call, however a document divides them into servers and paths."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache
from itertools import islice, product

from apiglot.changes.models import Index
from apiglot.model.api import Operation, Server

PLACEHOLDER = re.compile(r"\{([^{}]*)\}")
DEFAULT_SERVER = "/"
"""The server of a document that names none, in both Swagger and OpenAPI."""
_ORIGIN = re.compile(r"\A(?:[^/]*:)?//[^/]*")
"""Matches `https://example.com` or `//example.com` at the start of a URL."""
_MAX_EXPANSIONS = 1_000

_Identify = Callable[[Operation, Index], Iterable[str]]


def match_operations(base: Index, revision: Index) -> dict[str, str]:
    """Map the requests of the base to those of the same operations in the revision.

    `GET /api/pets/{id}` matches `GET /pets/{petId}` on the server `/api`. An operation whose URL is gone still
    matches one with its method and path, so that the report names the server that changed.
    """
    # The usual case: an operation keeps its method, its path and at least one URL.
    matches = {}
    for request in base.operations.keys() & revision.operations.keys():
        old, _ = base.operations[request]
        new, _ = revision.operations[request]
        if _list_urls(old, base) & _list_urls(new, revision):
            matches[request] = request

    # From the strongest evidence to the weakest. Each pass sees only the operations that are still unmatched.
    for identify in (_list_urls, _list_url_paths, _list_own_path, _list_path_template):
        matches |= _match_remaining(base, revision, matches, identify)
    return matches | _match_callbacks(base, revision, matches)


def _match_remaining(base: Index, revision: Index, matches: dict[str, str], identify: _Identify) -> dict[str, str]:
    """Pair the unmatched operations that have the same method and share one of the keys that `identify` gives."""
    candidates: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
    unmatched = revision.operations.keys() - matches.values()
    for request in sorted(unmatched):
        operation, _ = revision.operations[request]
        for key in identify(operation, revision):
            candidates[operation.method, key].append(request)

    new_matches = {}
    for request in sorted(base.operations.keys() - matches.keys()):
        operation, _ = base.operations[request]
        partners: set[str] = set()
        for key in identify(operation, base):
            partners.update(unmatched.intersection(candidates[operation.method, key]))
        if partners:
            new_matches[request] = min(partners)
            unmatched.remove(new_matches[request])
    return new_matches


def _match_callbacks(base: Index, revision: Index, matches: dict[str, str]) -> dict[str, str]:
    """Pair the callbacks whose operation has another path now. Their names end with it: `onPaid (POST /orders)`."""
    new_matches = {}
    unmatched = revision.operations.keys() - matches.values()
    for request in base.operations.keys() - matches.keys():
        name, _, caller = request.removesuffix(")").partition(" (")
        if caller not in matches:
            continue
        renamed = f"{name} ({matches[caller]})"
        if renamed in unmatched:
            new_matches[request] = renamed
    return new_matches


def _list_urls(operation: Operation, index: Index) -> set[str]:
    return {join_url(server, operation) for server in list_servers(operation, index) or [DEFAULT_SERVER]}


def _list_url_paths(operation: Operation, index: Index) -> set[str]:
    return set(map(strip_origin, _list_urls(operation, index)))


def _list_own_path(operation: Operation, _index: Index) -> list[str]:
    return [operation.path]


def _list_path_template(operation: Operation, _index: Index) -> list[str]:
    return [PLACEHOLDER.sub("{}", operation.path)]


def join_url(server: str, operation: Operation) -> str:
    """Return the URL of an operation on a server, without the names of path parameters, which are never sent."""
    path = PLACEHOLDER.sub("{}", operation.path)
    return f"{server} {path}" if operation.webhook else server.rstrip("/") + path


def strip_origin(url: str) -> str:
    """Return a URL without its scheme and host."""
    return _ORIGIN.sub("", url)


def may_be_same_url(one: str, other: str) -> bool:
    """Return whether two URLs can be equal. A relative one takes its missing parts from the URL of the document."""
    pairs = zip(_split_url(one), _split_url(other), strict=True)
    return all(first == second for first, second in pairs if first and second)


def _split_url(url: str) -> tuple[str, str, str]:
    """Return the scheme, the host and the absolute path. A part that the URL does not determine is empty."""
    path = strip_origin(url)
    scheme, _, host = url.removesuffix(path).lower().partition("//")
    return scheme, host, path if path.startswith("/") else ""


def list_servers(operation: Operation, index: Index) -> set[str]:
    """Return the base URLs of an operation in any document, with each listed value of their variables."""
    declared = index.get_source(operation).servers
    urls: set[str] = set()
    for server in index.further_servers.get(operation.request, ()):
        urls |= _expand_variables(server)
    for position, template in enumerate(operation.servers):
        servers = [server for server in declared if server.url == template]
        # Several servers can share a URL template and differ in the defaults of its variables.
        if position == 0 and operation.server_defaults:  # An operation stores them only for its first server.
            with_same_defaults = [server for server in servers if server.defaults == operation.server_defaults]
            servers = with_same_defaults or servers
        urls |= _expand_variables(servers[0] if servers else Server(url=template))
    return urls


@lru_cache(maxsize=64)
def _expand_variables(server: Server) -> frozenset[str]:
    return frozenset(islice(_iter_expansions(server), _MAX_EXPANSIONS))


def _iter_expansions(server: Server) -> Iterator[str]:
    choices = [sorted(variable.enum) or [variable.default] for variable in server.variables]
    for values in product(*choices):
        url = server.url
        for variable, value in zip(server.variables, values, strict=True):
            url = url.replace(f"{{{variable.name}}}", value)
        yield url.rstrip("/") or DEFAULT_SERVER
