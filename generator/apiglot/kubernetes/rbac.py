"""The RBAC rule that allows an operation."""

from __future__ import annotations

import json

from apiglot.kubernetes.commands import STREAMING_SUBRESOURCES, subresource_path
from apiglot.model.api import Operation, Resource
from apiglot.record import Record

_VERBS = {
    "post": "create",
    "put": "update",
    "patch": "patch",
    "delete": "delete",
    "deletecollection": "deletecollection",
    "get": "get",
    "head": "get",
    "list": "list",
    "watch": "watch",
    "watchlist": "watch",
}


class RbacRule(Record, frozen=True, kw_only=True):
    """One rule of a Role or ClusterRole."""

    api_group: str
    resource: str
    """The plural, with the subresource if there is one: `pods/log`."""
    verbs: tuple[str, ...]
    watchable: bool = False
    """Whether the operation takes `?watch=true`, which requires the verb `watch` instead."""

    @property
    def api_groups_yaml(self) -> str:
        """The rule's API group as written in a Role: `apiGroups: [""]`."""
        return f"apiGroups: {json.dumps([self.api_group])}"


def rbac_rule(operation: Operation, resource: Resource) -> RbacRule | None:
    """Return the rule that allows an operation of a kind, or None if the operation has no RBAC verb."""
    # A connect operation is authorized by its HTTP method.
    verb = _VERBS.get(operation.method.lower() if operation.action == "connect" else operation.action)
    if verb is None:
        return None
    subresource = subresource_path(operation, resource)[:1]
    # Since Kubernetes 1.35, opening a WebSocket to a pod requires `create` as well.
    is_websocket = verb == "get" and not resource.group and not STREAMING_SUBRESOURCES.isdisjoint(subresource)
    return RbacRule(
        api_group=resource.group,
        resource="/".join((resource.plural, *subresource)),
        verbs=(verb, "create") if is_websocket else (verb,),
        watchable=verb == "list" and _is_watchable(resource),
    )


def _is_watchable(resource: Resource) -> bool:
    """Every List declares the `watch` parameter, but computed kinds such as ComponentStatus refuse it."""
    return any(operation.action in {"watch", "watchlist", "put"} for operation in resource.operations)
