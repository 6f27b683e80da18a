"""Read the sample manifests of an Operator Lifecycle Manager bundle."""

import json
from collections.abc import Iterator
from typing import Any

from apiglot.model.storage.yaml_writer import dump_data
from apiglot.model.types import GroupVersionKind
from apiglot.sources.report import Notes


def find_alm_examples(manifest: Any) -> str:
    """Return the `alm-examples` annotation of a ClusterServiceVersion, or "" for any other object."""
    match manifest:
        case {"kind": "ClusterServiceVersion", "metadata": {"annotations": {"alm-examples": str(text)}}}:
            return text
    return ""


def read_samples(manifest: Any, where: str, notes: Notes) -> Iterator[tuple[GroupVersionKind, str]]:
    """Yield the kind and YAML text of each sample in a ClusterServiceVersion, and note the malformed ones."""
    try:
        samples = json.loads(find_alm_examples(manifest))
    except ValueError:
        samples = None
    if not isinstance(samples, list):
        samples = [samples]
    for sample in samples:
        match sample:
            case {"apiVersion": str(api_version), "kind": str(kind)}:
                group, _, version = api_version.rpartition("/")
                yield GroupVersionKind(group=group, version=version, kind=kind), dump_data(sample)
            case _:
                notes.add("bad-sample", "alm-examples", "not a JSON list of manifests", where=where)
