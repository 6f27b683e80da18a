"""What the paths of an import say: which resource an operation is of, and of which kind that is.

In: definitions and operations, their paths as a document writes them. Out: the parts of a path, by the conventions of
the Kubernetes API; for an operation that belongs to no kind, the title of the page on which it stands; and the kinds
and actions that a document of Kubernetes states by x-kubernetes-group-version-kind and x-kubernetes-action. KubeVirt
and others that describe their API by hand leave both out. A resource of which the document names a kind is left as it
is.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from functools import lru_cache
from typing import NamedTuple

import msgspec

from apiglot.model.api import Definition, Operation
from apiglot.model.order import find_item_type
from apiglot.model.types import GroupVersionKind, Ref
from apiglot.sources.openapi import Found
from apiglot.sources.ownership import is_object

_PATH = re.compile(
    r"/(?:api|apis/(?P<group>[^/{}]+))/(?P<version>[^/{}]+)/(?P<watch>watch/)?"
    r"(?P<namespaced>namespaces/\{namespace\}/)?(?P<plural>[^/{}]+)"
    r"(?:/\{name\}(?:/(?P<rest>.+))?)?/?\Z",
)
_ACTIONS = {"GET": "get", "PUT": "put", "POST": "post", "PATCH": "patch", "DELETE": "delete"}
_OF_ALL = {"GET": "list", "DELETE": "deletecollection"}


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
        return self[:3]


@lru_cache(maxsize=8192)
def path_parts(path: str) -> PathParts | None:
    """The parts of a resource's path."""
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


_OF_THE_SERVER = re.compile(
    r"/(?:api(?:/v[^/]+)?|apis(?:/[^/{}]+){0,2}|version|logs(?:/.*)?|(?:\.well-known|openid|openapi|healthz|livez|readyz)(?:/.*)?)?/?\Z"
)
"""Where a Kubernetes API server says what it offers."""
_PREFIX = re.compile(r"/(?:apis?/)?(?:v\d[^/]*/)?")


def subject(operation: Operation) -> str:
    """What an operation without a kind is about: its tag, or the first segment of its path that says something.

    Empty for what each API server has; these operations stand together.
    """
    if _OF_THE_SERVER.match(operation.path):
        return ""
    return operation.tag or _PREFIX.sub("", operation.path, count=1).partition("/")[0].strip("{}") or operation.path


Uses = list[tuple[PathParts, Operation]]


def by_resource(operations: Iterable[Operation]) -> dict[tuple[str, str, str], Uses]:
    """Group, version and plural -> the operations on the paths of that resource."""
    resources: defaultdict[tuple[str, str, str], Uses] = defaultdict(list)
    for operation in operations:
        if split := path_parts(operation.path):
            resources[split.resource].append((split, operation))
    return resources


def with_kinds(
    definitions: dict[str, Definition], operations: tuple[Found, ...]
) -> tuple[dict[str, Definition], tuple[Found, ...]]:
    """The definitions and operations of documents with the kinds that follow from paths."""
    kinds: defaultdict[str, set[GroupVersionKind]] = defaultdict(set)
    served: dict[tuple[str, str, str], GroupVersionKind] = {}
    for resource, uses in by_resource(found.operation for found in operations).items():
        if any(operation.kind for _, operation in uses) or not (name := _object(uses, definitions)):
            continue
        for each in (name, *_lists(name, uses, definitions)):
            gvk = GroupVersionKind(group=resource[0], version=resource[1], kind=each.rpartition(".")[2])
            kinds[each].add(gvk)
            served.setdefault(resource, gvk)
    stated = {
        name: msgspec.structs.replace(definitions[name], kinds=tuple(sorted({*definitions[name].kinds, *found})))
        for name, found in kinds.items()
    }
    return definitions | stated, tuple(
        found._replace(operation=_with_kind(found.operation, served)) for found in operations
    )


def _object(uses: Uses, definitions: Mapping[str, Definition]) -> str:
    """The type of a resource's objects: what is sent to its paths, or what they answer; empty where it is no object."""
    own = [(split, operation) for split, operation in uses if not split.subresource]
    sent = [operation.body.type for _, operation in own if operation.body and operation.method in {"POST", "PUT"}]
    # Other servers have paths such as /api/v1/workflows, too: there an answer alone proves nothing.
    given = [
        response.type
        for split, operation in own
        if split.group and split.named and operation.method == "GET"
        for response in operation.responses
    ]
    names = (type_.name for type_ in (*sent, *given) if isinstance(type_, Ref))
    return next((name for name in names if name in definitions and is_object(definitions[name])), "")


def _lists(name: str, uses: Uses, definitions: Mapping[str, Definition]) -> Iterator[str]:
    """What the paths of a resource answer that holds several of its objects."""
    for _, operation in uses:
        for given in operation.used_types():
            if given in definitions and find_item_type(definitions[given]) == name:
                yield given


def _with_kind(operation: Operation, served: Mapping[tuple[str, str, str], GroupVersionKind]) -> Operation:
    split = path_parts(operation.path)
    kind = served.get(split.resource) if split else None
    if split is None or kind is None:
        return operation
    action = _ACTIONS.get(operation.method, "")
    if split.watch:
        action = "watch" if split.named else "watchlist"
    elif not split.named:
        action = _OF_ALL.get(operation.method, action)
    return msgspec.structs.replace(operation, kind=kind, action=operation.action or action)
