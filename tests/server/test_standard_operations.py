"""An API server answers each operation of `operations: standard` as the model says."""

import json
import re

import pytest
import yaml
from apiglot.model.short_forms.implied import read_built_in_parameters
from apiglot.model.storage.files import load_model

from tests.model.short_forms.lamp import LAMP, PAGE, build_crd
from tests.server.cluster import CRDS, PATCH_TYPES, wait_until

pytestmark = pytest.mark.server


@pytest.mark.parametrize(("scope", "count"), [("Namespaced", 14), ("Cluster", 13)])
def test_the_server_answers_each_standard_operation(cluster, namespace, scope, count):
    group = f"light.{scope.lower()}.example.com"
    data = yaml.safe_load(LAMP) | {"group": group, "scope": scope, "status_subresource": True}
    data["scale_subresource"] = {"spec_replicas_path": ".spec.watts", "status_replicas_path": ".status.watts"}
    (resource,) = load_model({PAGE: json.dumps(data)}).resources
    assert cluster.request("POST", CRDS, build_crd(data)).ok
    wait_until(lambda: cluster.serves(f"{group}/v1", "Lamp"), "the CRD")
    assert len(resource.operations) == count

    for number, operation in enumerate(resource.operations):
        metadata = {"name": f"lamp-{number}", "namespace": namespace}
        lamp = {"apiVersion": f"{group}/v1", "kind": "Lamp", "metadata": metadata, "spec": {"watts": 40}}
        path = operation.path.format(**metadata)
        assert operation.method == "POST" or cluster.create(lamp).ok
        body = {"POST": lamp, "PUT": cluster.request("GET", path).body, "PATCH": {}}.get(operation.method)
        headers = {"Content-Type": PATCH_TYPES["merge"]} if operation.method == "PATCH" else {}

        answer = cluster.request(operation.method, path, body, headers)

        assert answer.ok, (operation.request, answer.message)
        documented = {response.code: str(response.type) for response in operation.responses}[str(answer.status)]
        # The server's own OpenAPI document also says Status for a deleted collection, but it sends the list.
        kind = "LampList" if operation.action == "deletecollection" else documented.rpartition(".")[2]
        assert answer.body["kind"] == kind, operation.request


def test_the_server_accepts_the_media_type_that_field_manager_names(cluster, namespace):
    (media_type,) = re.findall(r"`(application/\S+)`", read_built_in_parameters()["fieldManager.patch"].description)
    manifest = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "applied", "namespace": namespace}}

    path = f"{cluster.object_path(manifest)}?fieldManager=test"
    answer = cluster.request("PATCH", path, manifest, {"Content-Type": media_type})

    assert answer.ok, answer.message
