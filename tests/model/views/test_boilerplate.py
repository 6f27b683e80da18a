"""Pages leave out what every kind says, and nothing that an author wrote."""

import json

import pytest
from apiglot.model.api import Definition, Field, Operation
from apiglot.model.short_forms import implied
from apiglot.model.storage.files import load_model
from apiglot.model.types import GroupVersionKind, Scalar
from apiglot.model.views.boilerplate import trim_field_description, trim_operation_description

from tests.model.short_forms.lamp import LAMP, PAGE

MORE = "More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata"
KIND = Definition(name="a.v1.Tree", kinds=(GroupVersionKind(group="a", version="v1", kind="Tree"),))


def trim(description: str, name: str = "metadata", owner: Definition = KIND) -> str:
    return trim_field_description(Field(name=name, type=Scalar("string"), description=description), owner)


@pytest.mark.parametrize(
    "text",
    [
        f"Standard object's metadata. {MORE}",
        f"Standard object's metadata {MORE}",
        f"metadata is the standard object metadata; {MORE}.",
        "`metadata` is the standard list metadata.",
        "metadata contains the object metadata.",
        f"Standard metadata of the object.\n\n{MORE}",
        "metadata is a standard object metadata",
        MORE,
    ],
)
def test_metadata_says_nothing_that_its_type_says(text: str):
    assert "" == trim(text)


def test_metadata_keeps_what_only_this_kind_says():
    assert "The name is that of the node." == trim(f"Standard object's metadata. The name is that of the node. {MORE}")
    assert "ObjectMeta describes the pod that is evicted." == trim("ObjectMeta describes the pod that is evicted.")


@pytest.mark.parametrize(
    "text", ["The zone is in the object metadata.", "Object metadata; the name is the zone.", "Has no list metadata"]
)
def test_a_sentence_that_mentions_metadata_stays_whole(text):
    assert text == trim(text)


def test_version_and_kind_lose_only_their_usual_descriptions():
    assert "" == trim(implied.API_VERSION, "apiVersion")
    assert "" == trim(implied.KIND.replace(" ", "\n", 3), "kind")
    assert "" == trim("Kind is a string value representing the", "kind")
    assert "Older clients send Plant." == trim("Older clients send Plant.", "kind")


def trim_operation(description):
    path = "/apis/a/v1/trees/{name}/status"
    operation = Operation(id="x", action="get", method="GET", path=path, kind=KIND.kinds[0], description=description)
    return trim_operation_description(operation)


@pytest.mark.parametrize(
    "text",
    [
        "List the lamps in the order of spec.watts and then by name.",
        "Delete a Tree only after it has dried for ten minutes.",
        "Read-only. Needs a token.",
        "Create a Backup.",
        "Read a Tree.spec first.",
        "Read the height of a Tree.",
        "Delete a Tree\nonly in winter.",
        "Watch out! It falls",
    ],
)
def test_an_authors_description_of_an_operation_stays_whole(text):
    assert text == trim_operation(text)


@pytest.mark.parametrize(
    "title", ["read status of the specified Tree\n\n", "Delete a Tree. ", "Watch the changes to a Tree.\n\n"]
)
def test_the_text_after_a_known_title_stays(title):
    assert trim_operation(f"{title}It is slow.") == "It is slow."


def test_the_standard_operations_have_only_titles():
    scale = "scale_subresource: {spec_replicas_path: .spec.watts, status_replicas_path: .status.watts}"
    api = load_model({PAGE: f"{LAMP}status_subresource: true\n{scale}\n"})

    assert [trim_operation_description(operation) for operation in api.operations()] == [""] * 14


@pytest.mark.data
def test_kubernetes_keeps_only_the_deprecations_of_its_operations(data):
    document = json.loads((data / "kubernetes/kubernetes-1.34-swagger.json").read_bytes())
    openings = set()
    for path, methods in document["paths"].items():
        for stated in (each for each in methods.values() if "x-kubernetes-action" in each):
            operation = Operation(
                id=stated["operationId"], action="get", method="GET", path=path, description=stated["description"]
            )
            openings.add(trim_operation_description(operation).partition(":")[0])

    assert openings == {"", "deprecated"}


def test_other_types_keep_their_texts():
    other = Definition(name="a.v1.Template")

    assert "Standard object's metadata." == trim("Standard object's metadata.", owner=other)
    assert "A string value." == trim("A string value.", "kind", other)
