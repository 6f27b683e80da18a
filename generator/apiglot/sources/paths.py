"""Interpret URL paths by the conventions of the Kubernetes API.

Some documents, such as KubeVirt's, lack x-kubernetes-group-version-kind and x-kubernetes-action. Their kinds and
actions are inferred from the paths.
"""

import re
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

import msgspec

from apiglot.model.api import Definition, Operation
from apiglot.model.conventions import is_object
from apiglot.model.order import find_item_type
from apiglot.model.types import GroupVersionKind, Ref
from apiglot.sources.openapi.reader import ParsedOperation

_PATH = re.compile(
    r"/(?:api|apis/(?P<group>[^/{}]+))/(?P<version>[^/{}]+)/"  # /api/v1/, /apis/apps/v1/
    r"(?P<watch>watch/)?"
    r"(?P<namespaced>namespaces/\{namespace\}/)?"
    r"(?P<plural>[^/{}]+)"  # deployments
    r"(?:/\{name\}(?:/(?P<rest>.+))?)?/?\Z",  # /{name}, /{name}/scale, /{name}/proxy/{path}
)
"""Matches `/api/v1/nodes` and `/apis/apps/v1/namespaces/{namespace}/deployments/{name}/scale`."""
_ACTIONS = {"GET": "get", "PUT": "put", "POST": "post", "PATCH": "patch", "DELETE": "delete"}
_COLLECTION_ACTIONS = {"GET": "list", "DELETE": "deletecollection"}
"""The actions that differ on a collection, whose path has no `{name}`."""


class PathParts(NamedTuple):
    """One path, taken apart."""

    group: str
    version: str
    plural: str
    namespaced: bool
    named: bool
    """It names one object."""
    watch: bool
    subresource: str
    """`status`, `proxy`; empty for the resource itself."""

    @property
    def resource(self) -> tuple[str, str, str]:
        """Group, version and plural, which all paths of a resource share."""
        return self.group, self.version, self.plural


@lru_cache(maxsize=8192)
def parse_path(path: str) -> PathParts | None:
    """Split the path of a Kubernetes resource. Any other path gives None."""
    match = _PATH.match(path)
    if match is None or path.endswith("/"):
        return None
    rest = match["rest"] or ""
    return PathParts(
        group=match["group"] or "",
        version=match["version"],
        plural=match["plural"],
        namespaced=bool(match["namespaced"]),
        named="/{name}" in path,
        watch=bool(match["watch"]),
        subresource=rest.partition("/")[0],
    )


_DISCOVERY_PATH = re.compile(
    r"/(?:"
    r"api(?:/v[^/]+)?"  # /api, /api/v1
    r"|apis(?:/[^/{}]+){0,2}"  # /apis, /apis/apps, /apis/apps/v1
    r"|version"
    r"|(?:logs|\.well-known|openid|openapi|healthz|livez|readyz)(?:/.*)?"
    r")?/?\Z"
)
"""The non-resource endpoints of a Kubernetes API server, such as `/apis/apps/v1/`, `/version` and `/healthz`."""
_PREFIX = re.compile(r"/(?:apis?/)?(?:v\d[^/]*/)?")
"""Matches `/api/v2/` in `/api/v2/pets`."""


def is_discovery_path(path: str) -> bool:
    """Return whether every Kubernetes API server has this endpoint."""
    return _DISCOVERY_PATH.match(path) is not None


def choose_tag(operation: Operation, *, kubernetes: bool = True) -> str:
    """Return the page title for an operation without a kind: its tag, or the first meaningful path segment.

    The discovery endpoints of Kubernetes get "", and share one page.
    """
    if operation.webhook:
        return operation.tag or "Webhooks"
    if kubernetes and is_discovery_path(operation.path):
        return ""
    after_prefix = _PREFIX.sub("", operation.path, count=1)
    segment = after_prefix.partition("/")[0].strip("{}")
    return operation.tag or segment.replace(".well-known", "well-known") or "Root"


Uses = list[tuple[PathParts, Operation]]
"""The operations of one resource, each with its parsed path."""


def group_by_resource(operations: Iterable[Operation]) -> dict[tuple[str, str, str], Uses]:
    """Group operations by the group, version and plural in their paths."""
    resources: defaultdict[tuple[str, str, str], Uses] = defaultdict(list)
    for operation in operations:
        if parts := parse_path(operation.path):
            resources[parts.resource].append((parts, operation))
    return resources


def infer_kinds(
    definitions: dict[str, Definition], operations: tuple[ParsedOperation, ...], skipped_sources: Container[str] = ()
) -> tuple[dict[str, Definition], tuple[ParsedOperation, ...]]:
    """Return the definitions and operations with the kinds and actions that their paths imply.

    The operations of `skipped_sources` imply none.

    If `POST /apis/example.com/v1/lamps` takes a `v1.Lamp` with `apiVersion`, `kind` and `metadata`, that type becomes
    the kind `example.com/v1 Lamp`, and `GET` on the same path gets the action `list`.
    """
    candidates = (parsed.operation for parsed in operations if parsed.operation.source not in skipped_sources)
    with_kinds = dict(definitions)
    served: dict[tuple[str, str, str], GroupVersionKind] = {}
    for resource, uses in group_by_resource(candidates).items():
        if any(operation.kind for _, operation in uses):
            continue
        object_type = _find_object_type(uses, definitions)
        if not object_type:
            continue
        group, version, _ = resource
        for name in (object_type, *_find_list_types(object_type, uses, definitions)):
            gvk = GroupVersionKind(group=group, version=version, kind=name.rpartition(".")[2])
            kinds = sorted({*with_kinds[name].kinds, gvk})
            with_kinds[name] = msgspec.structs.replace(with_kinds[name], kinds=tuple(kinds))
            if name == object_type:
                served[resource] = gvk
    operations = tuple(parsed._replace(operation=_with_kind(parsed.operation, served)) for parsed in operations)
    return with_kinds, operations


def _find_object_type(uses: Uses, definitions: Mapping[str, Definition]) -> str:
    """Return the Kubernetes object type that the paths of a resource take or return, or ""."""
    sent = []
    returned = []
    for parts, operation in uses:
        if parts.subresource:
            continue
        if operation.body and operation.method in {"POST", "PUT"}:
            sent.append(operation.body.type)
        # Other servers have paths such as /api/v1/workflows too, so without a group a response alone proves nothing.
        if parts.group and parts.named and operation.method == "GET":
            returned += [response.type for response in operation.responses]
    for type_ in (*sent, *returned):
        if isinstance(type_, Ref) and type_.name in definitions and is_object(definitions[type_.name]):
            return type_.name
    return ""


def _find_list_types(name: str, uses: Uses, definitions: Mapping[str, Definition]) -> Iterator[str]:
    """Yield the List types that the paths of a resource return."""
    for _, operation in uses:
        for used in operation.used_types():
            if used in definitions and find_item_type(definitions[used]) == name:
                yield used


def _with_kind(operation: Operation, served: Mapping[tuple[str, str, str], GroupVersionKind]) -> Operation:
    parts = parse_path(operation.path)
    kind = served.get(parts.resource) if parts else None
    if parts is None or kind is None:
        return operation
    action = _ACTIONS.get(operation.method, "")
    if parts.watch:
        action = "watch" if parts.named else "watchlist"
    elif not parts.named:
        action = _COLLECTION_ACTIONS.get(operation.method, action)
    return msgspec.structs.replace(operation, kind=kind, action=operation.action or action)
