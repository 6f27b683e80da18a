"""The server accepts every example as printed. All of them are sent as dry runs."""

import pytest
from apiglot.bundled import bundled_path
from apiglot.kubernetes.examples.choosing import built_in_examples, choose_example
from apiglot.kubernetes.examples.manifest_yaml import parse_manifest
from apiglot.workspace.state import ProjectState

from tests.kubernetes.cases import definitions_of, read_documents
from tests.sources import build, real

UNVERIFIED = {
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicy"),
    ("admissionregistration.k8s.io/v1", "MutatingAdmissionPolicyBinding"),
    ("admissionregistration.k8s.io/v1beta1", "ValidatingAdmissionPolicy"),
    ("admissionregistration.k8s.io/v1beta1", "ValidatingAdmissionPolicyBinding"),
    ("authentication.k8s.io/v1beta1", "SelfSubjectReview"),
    ("certificates.k8s.io/v1", "ClusterTrustBundle"),
    ("certificates.k8s.io/v1", "PodCertificateRequest"),
    ("certificates.k8s.io/v1beta1", "PodCertificateRequest"),
    ("resource.k8s.io/v1", "DeviceTaintRule"),
    ("resource.k8s.io/v1beta2", "DeviceTaintRule"),
    ("scheduling.k8s.io/v1alpha2", "PodGroup"),
    ("scheduling.k8s.io/v1alpha2", "Workload"),
    ("scheduling.k8s.io/v1alpha3", "CompositePodGroup"),
    ("scheduling.k8s.io/v1alpha3", "PodGroup"),
    ("scheduling.k8s.io/v1alpha3", "Workload"),
    ("scheduling.k8s.io/v1beta1", "CompositePodGroup"),
    ("scheduling.k8s.io/v1beta1", "PodGroup"),
    ("scheduling.k8s.io/v1beta1", "Workload"),
    ("storagemigration.k8s.io/v1", "StorageVersionMigration"),
    ("storagemigration.k8s.io/v1beta1", "StorageVersionMigration"),
}
"""Kubernetes 1.34 does not serve these. docs/en/guides/examples.md describes them too."""


def examples_of(api):
    definitions = definitions_of(api)
    return {each.gvk: found.text for each in api.resources if (found := choose_example(each, definitions))}


def refusals(cluster, texts):
    messages = []
    for text in texts:
        manifest = parse_manifest(text)
        key = (manifest["apiVersion"], manifest["kind"])
        if key not in UNVERIFIED or cluster.serves(*key):
            cluster.create_namespace(manifest.get("metadata", {}).get("namespace", "default"))
            path = f"{cluster.collection_path(manifest)}?dryRun=All&fieldValidation=Strict"
            messages.append(cluster.request("POST", path, text).message)
    assert messages
    return list(filter(None, messages))


@pytest.fixture(scope="module", autouse=True)
def _pod_for_the_binding(cluster):
    response = cluster.create(parse_manifest(built_in_examples()["v1", "Pod"]) | {"metadata": {"name": "shop-0"}})
    assert response.ok or response.status == 409


def test_built_in_examples_are_accepted(cluster):
    assert [] == refusals(cluster, built_in_examples().values())


@pytest.mark.repeats("test_our_own_crds_and_their_examples_are_accepted")
def test_examples_of_real_crds_are_accepted(cluster, data):
    texts = []
    for path in sorted(data.glob("crds/*.yaml")):
        if examples := examples_of(real.imported(f"crds/{path.name}").api):
            kinds = {gvk.kind for gvk in examples}
            cluster.install_crds(*(crd for crd in read_documents(path) if crd["spec"]["names"]["kind"] in kinds))
            texts += examples.values()

    assert len(texts) >= 15
    assert [] == refusals(cluster, texts)


@pytest.mark.parametrize("file", ["docs/en/guides/greenhouse.yaml", "tests/specs/validation/rules-crds.yaml"])
def test_our_own_crds_and_their_examples_are_accepted(cluster, root, file):
    cluster.install_crds(*read_documents(root / file))

    assert [] == refusals(cluster, examples_of(build.api(build.text((root / file).read_bytes()))).values())


def test_the_sample_project_has_valid_examples_and_reclaim_policies(cluster):
    api = ProjectState(bundled_path()).api
    fields = definitions_of(api)["io.k8s.api.storage.v1.StorageClass"].fields
    policies = next(field.enum for field in fields if field.name == "reclaimPolicy")
    head = "apiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: a}\nprovisioner: example.com/a"

    assert [] == refusals(cluster, [each.example for each in api.resources])
    assert [] == refusals(cluster, [f"{head}\nreclaimPolicy: {policy}" for policy in policies])
