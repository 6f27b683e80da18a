"""The titles, order and anchors of operations, which follow the Kubernetes API reference.

`GET .../pods/{name}/log` is titled "Read Log", and has the anchor `read-log`.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from apiglot.document import phrases
from apiglot.document.anchors import anchor_id
from apiglot.document.nodes import Phrase
from apiglot.kubernetes.commands import subresource_path
from apiglot.model.api import Api, Operation, Parameter, Resource, Response
from apiglot.model.types import GroupVersionKind

_PLAIN = {
    "post": phrases.CREATE,
    "patch": phrases.PATCH,
    "put": phrases.REPLACE,
    "delete": phrases.DELETE,
    "deletecollection": phrases.DELETE_COLLECTION,
    "get": phrases.READ,
    "list": phrases.LIST,
    "watch": phrases.WATCH,
    "watchlist": phrases.WATCH_LIST,
}
_ALL_NAMESPACES = {"list": phrases.LIST_ALL, "watchlist": phrases.WATCH_LIST_ALL}
_STATUS = {"patch": phrases.PATCH_STATUS, "get": phrases.READ_STATUS, "put": phrases.REPLACE_STATUS}
_SUBRESOURCE = {
    "post": phrases.CREATE_SUB,
    "patch": phrases.PATCH_SUB,
    "get": phrases.READ_SUB,
    "put": phrases.REPLACE_SUB,
    "delete": phrases.DELETE_SUB,
}
_CONNECT = {
    "GET": phrases.GET_CONNECT,
    "POST": phrases.CREATE_CONNECT,
    "PUT": phrases.REPLACE_CONNECT,
    "PATCH": phrases.PATCH_CONNECT,
    "DELETE": phrases.DELETE_CONNECT,
    "HEAD": phrases.HEAD_CONNECT,
    "OPTIONS": phrases.OPTIONS_CONNECT,
}


# The categories of a kind's operations, in page order. Within each, the tables above give the order.
_OBJECT_RANK, _STATUS_RANK, _SUBRESOURCE_RANK, _CONNECT_RANK, _UNKNOWN_RANK = range(5)


class TitledOperation(NamedTuple):
    """An operation with its heading."""

    operation: Operation
    title: Phrase
    anchor: str


class _RankedTitle(NamedTuple):
    operation: Operation
    title: Phrase
    rank: tuple[object, ...]


def _choose_title(operation: Operation, resource: Resource) -> _RankedTitle:
    """Return an operation's title, such as `Read Log`, and its sort key."""
    action = operation.action
    segments = subresource_path(operation, resource)
    # `Proxy Path` for ("proxy", "{path}").
    subresource = " ".join(segment.strip("{}").capitalize() for segment in segments)

    rank: tuple[object, ...]
    if action == "connect" and operation.method in _CONNECT:
        title = _CONNECT[operation.method].filled(subresource=subresource)
        rank = (_CONNECT_RANK, segments, list(_CONNECT).index(operation.method))
    elif segments == ("status",) and action in _STATUS:
        title = _STATUS[action]
        rank = (_STATUS_RANK, list(_STATUS).index(action), operation.path)
    elif segments and action in _SUBRESOURCE:
        title = _SUBRESOURCE[action].filled(subresource=subresource)
        rank = (_SUBRESOURCE_RANK, segments, list(_SUBRESOURCE).index(action))
    elif action in _PLAIN:
        omits_namespace = resource.scope == "Namespaced" and "{namespace}" not in operation.path
        spans_namespaces = omits_namespace and action in _ALL_NAMESPACES
        title = _ALL_NAMESPACES[action] if spans_namespaces else _PLAIN[action]
        rank = (_OBJECT_RANK, list(_PLAIN).index(action), spans_namespaces, operation.path)
    else:
        title = path_title(operation)
        rank = (_UNKNOWN_RANK, operation.path, operation.method)
    return _RankedTitle(operation, title, rank)


def path_title(operation: Operation) -> Phrase:
    """Return the method and path as the title of an operation without a known action."""
    return phrases.OTHER_OPERATION.filled(method=operation.method, path=operation.path)


def _title_anchor(phrase: Phrase) -> str:
    """The English title in lower case with hyphens: `list-all-namespaces`, `get-connect-exec`."""
    return anchor_id("-".join(str(phrase).lower().split()))


def title_operations(resource: Resource) -> Iterator[TitledOperation]:
    """Yield a kind's operations in page order, each with its title and anchor."""
    titles = [_choose_title(operation, resource) for operation in resource.operations]
    seen: set[str] = set()
    for operation, phrase, _ in sorted(titles, key=lambda title: title.rank):
        # If two paths serve one kind, the path distinguishes the second.
        unique = path_title(operation) if _title_anchor(phrase) in seen else phrase
        anchor = _title_anchor(unique)
        seen.add(anchor)
        yield TitledOperation(operation, unique, anchor)


def title_operations_by_path(operations: Iterable[Operation]) -> Iterator[TitledOperation]:
    """Yield operations sorted by path and method, each with its title and an anchor like `get-apis-apps-v1`."""
    seen: set[str] = set()
    for operation in sorted(operations, key=lambda operation: (operation.path, operation.method)):
        segments = (segment.strip("{}") for segment in operation.path.split("/"))
        anchor = anchor_id("-".join((operation.method.lower(), *filter(None, segments))))
        # `/api` and `/api/` are two paths. `~2f` is an escaped slash.
        while anchor in seen:
            anchor += "~2f"
        seen.add(anchor)
        yield TitledOperation(operation, path_title(operation), anchor)


def parameter_anchor(anchor: str, parameter: Parameter) -> str:
    """Return the anchor of a parameter, given that of its operation."""
    return f"{anchor}-{parameter.location}-{anchor_id(parameter.name)}"


def response_anchor(anchor: str, response: Response) -> str:
    """Return the anchor of a response, given that of its operation."""
    return f"{anchor}-response-{anchor_id(response.code)}"


def operation_anchors(resource: Resource, parameters: Mapping[str, Parameter]) -> Iterator[str]:
    """Yield every anchor that a kind's operations use, so that types can avoid them."""
    for operation, _, anchor in title_operations(resource):
        yield anchor
        yield f"{anchor}-body"
        yield from (parameter_anchor(anchor, parameters[key]) for key in operation.parameters)
        yield from (response_anchor(anchor, response) for response in operation.responses)


def find_unserved_anchors(api: Api, served: Api) -> dict[GroupVersionKind, list[str]]:
    """Return the anchors that each kind's page would lose with the operations that `served` lacks."""
    parameters = {parameter.key: parameter for parameter in api.parameters}
    lost_anchors = {}
    for resource, shown in zip(api.resources, served.resources, strict=True):
        if len(shown.operations) == len(resource.operations):
            continue
        # Since 0.24.0, its page has had no Delete Collection. New anchors would only make a committed page stale.
        if resource.kind == "Namespace":
            continue
        kept = set(operation_anchors(shown, parameters))
        anchors = [anchor for anchor in operation_anchors(resource, parameters) if anchor not in kept]
        if not shown.operations:
            anchors.append("Operations")  # The heading goes with the last operation.
        lost_anchors[resource.gvk] = anchors
    return lost_anchors
