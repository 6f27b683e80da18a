"""The fields of a kind say what is theirs, not what every kind says."""

from __future__ import annotations

import pytest
from apiglot.model.api import Definition, Field
from apiglot.model.types import GroupVersionKind, Scalar
from apiglot.model.views.boilerplate import trim_field_description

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
        MORE,
    ],
)
def test_metadata_says_nothing_that_its_type_says(text: str):
    assert "" == trim(text)


def test_metadata_keeps_what_only_this_kind_says():
    assert "The name is that of the node." == trim(f"Standard object's metadata. The name is that of the node. {MORE}")
    assert "ObjectMeta describes the pod that is evicted." == trim("ObjectMeta describes the pod that is evicted.")


def test_version_and_kind_of_a_kind_are_values():
    assert "" == trim("The version of the schema.", "apiVersion")
    assert "" == trim("A string value.", "kind")


def test_other_types_keep_their_texts():
    other = Definition(name="a.v1.Template")

    assert "Standard object's metadata." == trim("Standard object's metadata.", owner=other)
    assert "A string value." == trim("A string value.", "kind", other)
