"""An API server does what each note of a Delete or Delete Collection operation says."""

import json
import secrets

import pytest
import yaml
from apiglot.bundled import bundled_path
from apiglot.document import phrases
from apiglot.document.structure.outline import build_outline
from apiglot.kubernetes.examples.manifest_yaml import parse_manifest
from apiglot.model.storage.files import load_model
from apiglot.workspace.state import ProjectState

from tests.document.builders import list_delete_notes
from tests.model.short_forms.lamp import LAMP, build_crd
from tests.server.cluster import wait_until
from tests.sources import build

pytestmark = pytest.mark.server

LAMP_DATA = yaml.safe_load(LAMP) | {"group": "deletion.example.com"}
BUILT_IN_KINDS = (
    "CSIDriver", "CSINode", "CSIStorageCapacity", "StorageClass", "VolumeAttachment", "VolumeAttributesClass",
    "FlowSchema", "PriorityLevelConfiguration",
)  # fmt: skip


class Deletion:
    """One new object, and the operation that deletes it. Delete Collection selects the object by its name."""

    def __init__(self, cluster, manifest, anchor, **metadata):
        name = f"deleted-{secrets.token_hex(4)}"
        self._cluster = cluster
        self.manifest = manifest | {"metadata": manifest["metadata"] | {"name": name, **metadata}}
        self._url = f"{cluster.object_path(self.manifest)}?"
        if anchor == "delete-collection":
            self._url = f"{cluster.collection_path(self.manifest)}?fieldSelector=metadata.name={name}&"
        created = cluster.create(self.manifest)
        assert created.ok, created.message

    def send(self, query="", body=None):
        answer = self._cluster.request("DELETE", self._url + query, body)
        assert answer.ok, answer.message
        return answer.body

    def send_to_collection(self, query):
        answer = self._cluster.request("DELETE", f"{self._cluster.collection_path(self.manifest)}?{query}")
        assert answer.ok, answer.message
        return {item["metadata"]["name"] for item in answer.body["items"]}

    def read_state(self):
        """An object with a finalizer stays pending, because no controller runs."""
        answer = self._cluster.get(self.manifest)
        if answer.status == 404:
            return "gone"
        return "pending" if "deletionTimestamp" in answer.body["metadata"] else "kept"

    def has_finalizer(self, name):
        return name in self._cluster.get(self.manifest).body["metadata"].get("finalizers", ())


def confirm_deletes_all(create, values):
    labelled, other = create(labels={"deleted": "yes"}), create()
    names = {deletion.manifest["metadata"]["name"] for deletion in (labelled, other)}
    # This is a dry run, because other tests use the same collections.
    assert names <= other.send_to_collection("dryRun=All")
    labelled.send_to_collection(f"{values['labels']}=deleted=yes")
    assert labelled.read_state() != "kept"
    other.send_to_collection(f"{values['fields']}=metadata.name=another")
    assert other.read_state() == "kept"


def confirm_dry_run(create, values):
    deletion = create()
    deletion.send(f"{values['parameter']}=All")
    deletion.send(body=json.loads(f"{{{values['option']}}}"))
    assert deletion.read_state() == "kept"
    deletion.send(f"{values['parameter']}=All", json.loads(values["empty"]))
    assert deletion.read_state() != "kept"

    # The sentence about the other options is also a note of its own.
    for body, is_orphaning in ((None, True), ({}, False)):
        deletion = create(finalizers=["example.com/hold"])
        deletion.send("propagationPolicy=Orphan", body)
        assert deletion.has_finalizer("orphan") == is_orphaning


def confirm_grace_period(create, values):
    for query, body in ((f"{values['parameter']}=3600", None), ("", {values["parameter"]: 3600})):
        deletion = create()
        deletion.send(query, body)
        assert deletion.read_state() == "gone"


def confirm_list(create, _values):
    deletion = create()
    answer = deletion.send()
    assert answer["kind"] == f"{deletion.manifest['kind']}List"
    assert [item["metadata"]["name"] for item in answer["items"]] == [deletion.manifest["metadata"]["name"]]


def confirm_object(create, values):
    assert create().send()["kind"] == values["type"]
    deletion = create(finalizers=["example.com/hold"])
    assert deletion.send()["kind"] == deletion.manifest["kind"]
    assert deletion.read_state() == "pending"


CONFIRMATIONS = {
    phrases.DELETES_ALL.msgid: confirm_deletes_all,
    phrases.DRY_RUN_IGNORED.msgid: confirm_dry_run,
    phrases.GRACE_PERIOD_IGNORED.msgid: confirm_grace_period,
    phrases.DELETE_RETURNS_LIST.msgid: confirm_list,
    phrases.DELETE_RETURNS_OBJECT.msgid: confirm_object,
}


def confirm_notes(cluster, outline, manifest):
    """Test each note on the page of a manifest's kind, with the values that it shows. Return their number."""
    (page,) = (page for page in outline.pages if getattr(page, "gvk", None) and page.gvk.kind == manifest["kind"])
    count = 0
    for section in page.operations:
        if section.method != "DELETE":
            continue

        def create(anchor=section.anchor, **metadata):
            return Deletion(cluster, manifest, anchor, **metadata)

        for note in section.notes:
            if note.msgid != phrases.RBAC_FOR_KUBECTL.msgid:  # test_commands.py confirms that one.
                CONFIRMATIONS[note.msgid](create, {name: value for name, (value,) in note.values})
                count += 1
    return count


@pytest.fixture(scope="module")
def lamp_api(cluster):
    cluster.install_crds(build_crd(LAMP_DATA))
    return load_model({"deletion/lamp-v1.yaml": json.dumps(LAMP_DATA)})


@pytest.fixture(scope="module")
def built_in():
    """The outline of the built-in model, and an example of each kind."""
    api = ProjectState(bundled_path()).api
    return build_outline(api), {resource.kind: parse_manifest(resource.example) for resource in api.resources}


def test_the_notes_of_a_custom_resource_are_true(cluster, namespace, lamp_api):
    lamp = {"apiVersion": "deletion.example.com/v1", "kind": "Lamp", "metadata": {"namespace": namespace}}

    assert confirm_notes(cluster, build_outline(lamp_api), lamp) == 7


@pytest.mark.parametrize("kind", BUILT_IN_KINDS)
def test_the_notes_of_a_built_in_kind_are_true(cluster, built_in, kind):
    outline, examples = built_in
    cluster.create_namespace(examples[kind]["metadata"].get("namespace", "default"))

    assert confirm_notes(cluster, outline, examples[kind]) >= 4


def test_a_custom_resource_in_the_openapi_document_of_a_cluster_is_recognized(cluster, lamp_api):
    path = "/openapi/v3/apis/deletion.example.com/v1"
    wait_until(lambda: "paths" in cluster.request("GET", path).body, "the CRD's OpenAPI")

    imported = build.api(build.document(cluster.request("GET", path).body))

    # That document has neither a body nor delete options for Delete Collection.
    notes = [phrases.DELETES_ALL.msgid, phrases.DELETE_RETURNS_LIST.msgid]
    expected = list_delete_notes(lamp_api, "Lamp") | {"delete-collection": notes}
    assert list_delete_notes(imported, "Lamp") == expected
