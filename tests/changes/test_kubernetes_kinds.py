"""The diff judges Kubernetes' own kinds as their pages and the API server do."""

import pytest
from apiglot.changes.diff import find_changes
from apiglot.model.api import Api, Resource
from apiglot.model.types import Json

from tests.changes.builders import definition, field

POLICY = 'What happens to a released volume. Defaults to "Delete".'


def storage_class(*fields, source="kubernetes.json", version="v1", package="io.k8s.api.storage", **facts):
    group = "storage.k8s.io" if package.startswith("io.k8s") else "example.com"
    root = definition(*fields, name=f"{package}.{version}.StorageClass")
    names = {"group": group, "version": version, "kind": "StorageClass", "plural": "storageclasses"}
    return Api(resources=(Resource(**names, scope="Cluster", source=source, definitions=(root,), **facts),))


def list_errors(base, revision):
    return [change.rule for change in find_changes(base, revision) if change.level == "error"]


@pytest.mark.parametrize(
    ("options", "verdict"),
    [
        ({}, ("warning", "newly-marked")),
        ({"source": ""}, ("error", "")),
        ({"version": "v1beta1"}, ("warning", "")),
        ({"package": "com.example"}, ("error", "")),
    ],
    ids=["imported", "hand-written", "beta", "custom"],
)
def test_a_new_required_mark_only_corrects_the_document_of_a_stable_type(options, verdict):
    (change,) = find_changes(storage_class(field(), **options), storage_class(field(required=True), **options))

    assert verdict == (change.level, change.adjustment)


def test_a_short_name_that_the_page_still_shows_was_not_removed():
    assert [] == list(find_changes(storage_class(short_names=("sc",)), storage_class()))
    assert 1 == len(list_errors(storage_class(short_names=("sc", "class")), storage_class()))


@pytest.mark.parametrize(
    ("default", "description", "options", "is_removed"),
    [
        ("Delete", POLICY, {}, False),
        ("Retain", POLICY, {}, True),
        ("Delete", "What happens to a released volume.", {}, True),
        ("Delete", POLICY, {"package": "com.example"}, True),
    ],
)
def test_a_default_that_the_page_still_shows_was_not_removed(default, description, options, is_removed):
    base = storage_class(field(default=Json(default), description=description), **options)
    revision = storage_class(field(description=description), **options)

    assert ["default-removed"] * is_removed == list_errors(base, revision)
