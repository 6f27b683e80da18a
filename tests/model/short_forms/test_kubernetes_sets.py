"""A hand-written kind of Kubernetes itself gets the operations that Kubernetes' OpenAPI document gives it."""

import pytest
import yaml
from apiglot.errors import ModelError
from apiglot.model.api import Resource
from apiglot.model.paths import Stems, to_kebab_case
from apiglot.model.storage.files import load_model
from apiglot.model.views.unserved import omit_unserved_operations
from apiglot.project import Project

from tests.support.data_folder import require_data

WATCHES = {"watch", "watchlist"}
STRATEGIC_PATCH = "application/strategic-merge-patch+json"
EVICTION = "namespaces/{namespace}/pods/{name}/eviction"
WITHOUT_LIST = ["delete", "deletecollection", "get", "patch", "post", "put"]
PROXY = {"proxy", "proxy/{path}"}
OF_POD = {"attach", "binding", "dynamic", "ephemeralcontainers", "eviction", "exec", "log", "portforward", "resize"}
DIFFERENT_KINDS = {
    # These have subresources of their own, which an author adds.
    "v1 Namespace": {"finalize"},
    "v1 Node": PROXY,
    "v1 Pod": PROXY | OF_POD,
    "v1 Service": PROXY,
    "v1 ServiceAccount": {"token"},
    "certificates.k8s.io/v1 CertificateSigningRequest": {"approval"},
}
"""The subresources in which a kind differs from the document."""


def load_operations(operations, *, group="coordination.k8s.io", kind="Lease", sets=None):
    page = {"group": group, "version": "v1", "kind": kind, "plural": f"{kind.lower()}s", "scope": "Namespaced"}
    page |= {"operations": operations, "definitions": [{"name": kind}]}
    path = f"{group.partition('.')[0] or 'core'}/{to_kebab_case(kind)}-v1.yaml"
    files = {path: yaml.safe_dump(page), "operations.yaml": yaml.safe_dump({"sets": sets or {}})}
    (resource,) = omit_unserved_operations(load_model(files)).resources
    return {operation.id: operation for operation in resource.operations}


def write_by_hand(resource):
    """Return the file that an author would write for an imported kind."""
    paths = {operation.path.rpartition("/")[2] for operation in resource.operations}
    page = {key: getattr(resource, key) for key in ("group", "version", "kind", "plural", "scope")}
    page |= {"operations": "kubernetes", "status_subresource": "status" in paths}
    if "scale" in paths:
        page["scale_subresource"] = {"spec_replicas_path": ".spec.replicas", "status_replicas_path": ".status.replicas"}
    return yaml.safe_dump(page | {"definitions": [{"name": resource.definitions[0].name}]})


def describe_operations(api, resource):
    """Return everything but the prose of a kind's operations, by request."""
    slots = {parameter.key: parameter.slot for parameter in api.parameters}
    return {
        operation.request: (
            operation.id,
            operation.action,
            {slots[key] for key in operation.parameters},
            set(operation.consumes),
            set(operation.produces),
            operation.body and (operation.body.type, operation.body.required),
            {response.code: response.type for response in operation.responses},
        )
        for operation in resource.operations
    }


@pytest.mark.data
def test_the_set_kubernetes_equals_the_document_of_1_38():
    real = Project.from_sources(require_data("kubernetes/upstream/kubernetes-1.38-swagger.json")).api
    kinds = {stem: page for stem, page in Stems(real).pages(real) if isinstance(page, Resource)}

    different = {}
    for stem, kind in kinds.items():
        written = omit_unserved_operations(load_model({f"{stem}.yaml": write_by_hand(kind)}))
        ours, theirs = describe_operations(written, written.resources[0]), describe_operations(real, kind)
        requests = [request for request in ours | theirs if ours.get(request) != theirs.get(request)]
        if requests:
            different[str(kind.gvk)] = {request.rpartition("{name}")[2].strip("/") or request for request in requests}

    assert (len(kinds), different) == (97, DIFFERENT_KINDS)


def test_standard_gives_a_kind_of_kubernetes_its_real_operations_without_the_watches():
    standard, kubernetes = load_operations("standard"), load_operations("kubernetes")

    assert STRATEGIC_PATCH in standard["patchCoordinationV1NamespacedLease"].consumes
    assert standard == {name: operation for name, operation in kubernetes.items() if operation.action not in WATCHES}
    assert len(kubernetes) == len(standard) + 3


@pytest.mark.parametrize(
    ("group", "operations", "has_it"),
    [
        ("", "standard", False),
        ("", {"extends": "kubernetes", "drop": ["delete-collection"]}, False),
        ("", {"add": {"delete-collection": {"id": "purge", "action": "deletecollection", "path": "/purge"}}}, True),
        ("example.com", "standard", True),
    ],
)
def test_a_namespace_gets_no_delete_collection_unless_an_author_wrote_one(group, operations, has_it):
    actions = {operation.action for operation in load_operations(operations, group=group, kind="Namespace").values()}

    assert ("deletecollection" in actions) is has_it


@pytest.mark.parametrize(
    ("group", "kind", "operations", "actions"),
    [
        ("authorization.k8s.io", "LocalSubjectAccessReview", "kubernetes", ["post"]),
        ("", "Binding", {"extends": "standard", "drop": ["list"], "all": {"summary": "Bind"}}, ["post"]),
        ("", "Binding", {"extends": "standard", "change": {"read": {"path": "<<base>>/ours"}}}, ["get", "post"]),
        ("example.com", "TokenReview", {"extends": "standard", "drop": ["list", "list-all-namespaces"]}, WITHOUT_LIST),
        ("policy", "Eviction", "standard", []),
        (
            "policy",
            "Eviction",
            {"extends": "standard", "change": {"create": {"path": f"/api/v1/{EVICTION}"}}},
            ["post"],
        ),
    ],
)
def test_a_kind_gets_only_the_operations_that_exist_or_that_its_author_stated(group, kind, operations, actions):
    served = load_operations(operations, group=group, kind=kind)

    assert actions == sorted(operation.action for operation in served.values())


def test_a_custom_resource_in_a_group_of_kubernetes_keeps_its_operations():
    operations = load_operations("standard", group="snapshot.storage.k8s.io", kind="Snapshot")

    assert STRATEGIC_PATCH not in operations["patchSnapshotStorageK8sIoV1NamespacedSnapshot"].consumes


def test_a_kind_that_apiglot_does_not_know_can_name_the_set_kubernetes():
    operations = load_operations("kubernetes", kind="Truce")

    assert STRATEGIC_PATCH in operations["patchCoordinationV1NamespacedTruce"].consumes
    assert "watchCoordinationV1NamespacedTruce" in operations


@pytest.mark.parametrize("kind", ["Lease", "Truce"])
@pytest.mark.parametrize(
    "sets",
    [
        {"standard": {"extends": "standard", "drop": ["delete"]}},
        {"standard": {"extends": "kubernetes", "drop": ["delete"]}},
        {"kubernetes": {"extends": "kubernetes", "drop": ["delete"]}},
        {"other": {"extends": "kubernetes"}, "standard": {"extends": "kubernetes", "drop": ["delete"]}},
    ],
)
def test_the_set_kubernetes_has_the_changes_of_the_project(sets, kind):
    unchanged = load_operations("kubernetes", kind=kind)
    del unchanged[f"deleteCoordinationV1Namespaced{kind}"]

    assert unchanged == load_operations("kubernetes", kind=kind, sets=sets)


@pytest.mark.parametrize("name", ["standard", "kubernetes"])
def test_a_project_keeps_its_own_watch_operation(name):
    watch = {"id": "follow", "action": "watch", "path": "<<base>>/watch/<<collection>>/{name}"}

    operations = load_operations(name, sets={name: {"extends": "standard", "add": {"watch": watch}}})

    assert ["follow"] == [name for name, operation in operations.items() if operation.action in WATCHES]


def test_a_misspelled_set_suggests_kubernetes():
    with pytest.raises(ModelError, match="did you mean kubernetes"):
        load_operations("kubernets")
