"""Find `x-internal`, called a "mark", on the objects for which a model has no `internal` flag.

Such a mark passes to a flag where one fits: that of a tag group to its tags, and that of a CRD to its kinds. Otherwise
the import leaves the object out. Copies of a source follow the same rules; see prose/withholding.py.
"""

from collections.abc import Iterator
from typing import Any

from apiglot.sources.schemas.keywords import INTERNAL, read_mark

DETAILS = frozenset(
    {
        "additionalPrinterColumns", "contact", "discriminator", "externalDocs", "license", "selectableFields",
        "x-kubernetes-validations", "xml",
    }
)  # fmt: skip
"""The keys whose value, or each of whose items, is left out if it has a mark."""


def has_mark(data: Any, *steps: str) -> bool:
    """Return whether an object has a mark, or any object on the way down the keys `steps`."""
    if not isinstance(data, dict):
        return False
    return read_mark(data.get(INTERNAL)) or (bool(steps) and has_mark(data.get(steps[0]), *steps[1:]))


def iter_marked_details(data: dict[str, Any], keys: frozenset[str] = DETAILS) -> Iterator[tuple[str] | tuple[str, int]]:
    """Yield the steps to the marked values of some keys, such as `("xml",)` or `("selectableFields", 1)`."""
    for key in sorted(keys.intersection(data)):
        if has_mark(data[key]):
            yield (key,)
        elif isinstance(data[key], list):
            yield from ((key, index) for index, item in enumerate(data[key]) if has_mark(item))


def is_version_marked(version: Any) -> bool:
    """Return whether a version of a CRD, or its schema, has a mark."""
    return has_mark(version, "schema", "openAPIV3Schema")


def is_document_marked(document: dict[str, Any]) -> bool:
    """Return whether an OpenAPI document or a CRD has a mark in its header, or a CRD in each of its versions."""
    match document:
        case {"spec": {"versions": [_, *_] as versions}} if all(map(is_version_marked, versions)):
            return True
    return has_mark(document, "info") or has_mark(document, "metadata") or has_mark(document, "spec", "names")


def find_internal_group_tags(document: dict[str, Any]) -> list[str]:
    """Return the tags that only marked entries of `x-tagGroups` list."""
    groups = document.get("x-tagGroups")
    internal: list[str] = []
    public: list[str] = []
    for group in groups if isinstance(groups, list) else ():
        if isinstance(group, dict) and isinstance(group.get("tags"), list):
            (internal if has_mark(group) else public).extend(map(str, group["tags"]))
    return [tag for tag in internal if tag not in public]
