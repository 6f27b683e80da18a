"""The RBAC rule that allows an operation, and the further permissions that it or its kubectl command can need."""

import json
from collections.abc import Iterator
from typing import Literal

from apiglot.kubernetes.commands import STREAMING_SUBRESOURCES, kubectl_verb, subresource_path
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
_READ_THE_OBJECT_FIRST = frozenset({"attach", "certificate", "debug", "exec", "logs", "port-forward"})
"""The kubectl commands for a subresource that get its object before they send the request."""
_SIGNER_VERBS = {
    "certificatesigningrequests/approval": "approve",
    "certificatesigningrequests/status": "sign",
    "clustertrustbundles": "attest",
    "podcertificaterequests/status": "sign",
}
_ESCALATIONS = {
    "roles": ("escalate", "roles"),
    "clusterroles": ("escalate", "clusterroles"),
    "rolebindings": ("bind", "roles"),
    "clusterrolebindings": ("bind", "clusterroles"),
}
"""The verb and resource that let a user grant more permissions than they have."""


class ExtraPermission(Record, frozen=True, kw_only=True):
    """A permission that the rule of an operation does not include. It is in the same API group."""

    reason: Literal["kubectl", "signer", "escalation"]
    verbs: tuple[str, ...]
    resource: str


class RbacRule(Record, frozen=True, kw_only=True):
    """One rule of a Role or ClusterRole."""

    api_group: str
    resource: str
    """The plural, with the subresource if there is one: `pods/log`."""
    verbs: tuple[str, ...]
    watchable: bool = False
    """Whether the operation takes `?watch=true`, which requires the verb `watch` instead."""
    extras: tuple[ExtraPermission, ...] = ()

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
    is_core_group = not resource.group
    is_streaming = bool(subresource) and subresource[0] in STREAMING_SUBRESOURCES
    # Since Kubernetes 1.35, opening a WebSocket to a pod requires `create` as well.
    is_websocket = verb == "get" and is_core_group and is_streaming
    target = "/".join((resource.plural, *subresource))
    return RbacRule(
        api_group=resource.group,
        resource=target,
        verbs=(verb, "create") if is_websocket else (verb,),
        watchable=verb == "list" and _is_watchable(resource),
        extras=(
            *_list_admission_needs(verb, resource.group, target),
            *_list_kubectl_needs(operation, resource, target),
        ),
    )


def _list_admission_needs(verb: str, group: str, target: str) -> Iterator[ExtraPermission]:
    """Yield what the server checks after it has authorized a request, depending on the object."""
    if verb not in {"create", "update", "patch"}:
        return
    if group == "certificates.k8s.io" and target in _SIGNER_VERBS:
        yield ExtraPermission(reason="signer", verbs=(_SIGNER_VERBS[target],), resource="signers")
    if group == "rbac.authorization.k8s.io" and target in _ESCALATIONS:
        needed_verb, roles = _ESCALATIONS[target]
        yield ExtraPermission(reason="escalation", verbs=(needed_verb,), resource=roles)


def _list_kubectl_needs(operation: Operation, resource: Resource, target: str) -> Iterator[ExtraPermission]:
    """Yield the permissions for the other requests that the operation's kubectl command sends."""
    command = kubectl_verb(operation, resource)
    if not command:
        return
    if command in _READ_THE_OBJECT_FIRST:
        yield ExtraPermission(reason="kubectl", verbs=("get",), resource=resource.plural)
    elif command in {"patch", "replace"} or operation.action == "watch":
        yield ExtraPermission(reason="kubectl", verbs=("get",), resource=target)
    elif operation.action == "watchlist":
        yield ExtraPermission(reason="kubectl", verbs=("list",), resource=target)
    elif operation.action == "deletecollection":
        # It lists the objects, then deletes them one by one.
        yield ExtraPermission(reason="kubectl", verbs=("list", "delete"), resource=target)


def _is_watchable(resource: Resource) -> bool:
    """Every List declares the `watch` parameter, but computed kinds such as ComponentStatus refuse it."""
    return any(operation.action in {"watch", "watchlist", "put"} for operation in resource.operations)
