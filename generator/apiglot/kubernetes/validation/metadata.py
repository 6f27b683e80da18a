"""The server's checks of object metadata, which no schema states."""

from collections.abc import Iterator
from typing import Any

from apiglot.kubernetes.validation.problem import Problem
from apiglot.model.api import Definition, Field, Resource
from apiglot.model.types import parse_type
from apiglot.schema.formats import is_label_value, is_qualified_name, matches_format

_FIELDS_BY_TYPE = {
    "string": "name generateName namespace resourceVersion selfLink uid",
    "string(date-time)": "creationTimestamp deletionTimestamp",
    "integer": "deletionGracePeriodSeconds generation",
    "map[string]string": "annotations labels",
    "[]string": "finalizers",
    "[]object": "managedFields ownerReferences",
}
OBJECT_META = Definition(
    name="io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta",
    fields=tuple(
        Field(name=name, type=parse_type(type_)) for type_, names in _FIELDS_BY_TYPE.items() for name in names.split()
    ),
)
"""The structure of metadata, for models made from CRDs, which refer to it without defining it."""


def check_metadata(resource: Resource, manifest: dict[str, Any], *, is_custom: bool) -> Iterator[Problem]:
    """Yield the problems of a manifest's apiVersion, kind, name, namespace, labels and annotations."""
    for key, expected in (("apiVersion", resource.gvk.api_version), ("kind", resource.kind)):
        if manifest.get(key) != expected:
            yield Problem(path=(key,), keyword="const", message=f"must be {expected}")
    metadata = _mapping(manifest.get("metadata"))
    name, namespace = metadata.get("name"), metadata.get("namespace")
    # Each built-in kind has its own rules for names.
    if is_custom:
        if not name and not metadata.get("generateName"):
            yield _problem("name or generateName is required")
        elif name and not matches_format("k8s-long-name", str(name)):
            yield _problem(f"{name!r} is not a DNS subdomain; use lowercase letters, digits, '-' and '.'", "name")
    if namespace and resource.scope == "Namespaced" and not matches_format("k8s-short-name", str(namespace)):
        yield _problem(f"{namespace!r} is not a DNS label; use lowercase letters, digits and '-'", "namespace")
    yield from _check_labels_and_annotations(metadata)


def _check_labels_and_annotations(metadata: dict[str, Any]) -> Iterator[Problem]:
    for key, value in _mapping(metadata.get("labels")).items():
        if not is_qualified_name(key) or not is_label_value(str(value or "")):
            yield _problem("invalid label; use up to 63 letters, digits, '-', '_' and '.'", "labels", key)
    for key in _mapping(metadata.get("annotations")):
        if not is_qualified_name(key.lower()):
            yield _problem("invalid key; use up to 63 letters, digits, '-', '_' and '.'", "annotations", key)


def _mapping(value: Any) -> dict[str, Any]:
    return value if isinstance(value, dict) else {}


def _problem(message: str, *path: str) -> Problem:
    return Problem(path=("metadata", *path), keyword="metadata", message=message)
