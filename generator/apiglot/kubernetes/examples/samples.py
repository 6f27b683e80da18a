"""Extract manifests from the author's sample files, such as those in an operator's config/samples."""

import re
from collections.abc import Iterable, Iterator
from typing import Any

from msgspec.structs import replace

from apiglot.kubernetes.examples.manifest_yaml import format_manifest, parse_manifest
from apiglot.model.api import Api
from apiglot.model.storage.limits import Limits
from apiglot.model.storage.yaml_reader import parse_source_yaml
from apiglot.record import Record

_BOUNDARY = re.compile(r"(?:---|\.\.\.)(?:\s|$)")
"""YAML's document markers, `---` and `...`."""


class SampleManifest(Record, frozen=True, kw_only=True):
    """One manifest of a sample file."""

    api_version: str
    kind: str
    text: str
    file: str
    line: int
    """Where the YAML document that holds it starts, counted from 1."""
    verbatim: bool
    """Whether `text` is the author's own, with its comments and line numbers."""


def parse_samples(text: str, file: str) -> list[SampleManifest]:
    """Return the manifests of a YAML or JSON file, including those in a List or in OLM's `alm-examples`.

    Raises:
        SourceError: The file, or its `alm-examples` annotation, cannot be parsed.
    """
    lines = re.split(r"\r\n?|\n", text)
    samples = []
    for document, line in parse_source_yaml(text, file, Limits()):
        start, source = _document_source(lines, line - 1)
        for manifest in _unpack(document, file):
            # Only a whole document in block YAML has `kind:` at the start of a line. JSON and items are rewritten.
            verbatim = manifest is document and re.search(r"^kind:", source, re.MULTILINE) is not None
            samples.append(
                SampleManifest(
                    api_version=str(manifest["apiVersion"]),
                    kind=str(manifest["kind"]),
                    text=source if verbatim else format_manifest(manifest),
                    file=file,
                    line=start + 1,
                    verbatim=verbatim,
                )
            )
    return samples


def add_samples(api: Api, samples: Iterable[SampleManifest]) -> Api:
    """Return the API with each sample added to its kind, ahead of those that were imported."""
    texts: dict[tuple[str, str], list[str]] = {}
    for sample in samples:
        texts.setdefault((sample.api_version, sample.kind), []).append(sample.text)
    if not texts:
        return api
    resources = []
    for resource in api.resources:
        added = texts.get((resource.gvk.api_version, resource.kind), [])
        resources.append(replace(resource, samples=(*added, *resource.samples)))
    return replace(api, resources=tuple(resources))


def _document_source(lines: list[str], start: int) -> tuple[int, str]:
    """Return the first line and text of a document. Comments above it are left out: most are licence headers."""
    # Skip directives such as `%YAML 1.1`, the `---`, blank lines and comments.
    while start < len(lines) and re.fullmatch(r"%.*|(?:---)?\s*(?:#.*)?", lines[start]):
        start += 1
    end = next((index for index in range(start, len(lines)) if _BOUNDARY.match(lines[index])), len(lines))
    return start, "\n".join(lines[start:end]).rstrip() + "\n"


def _unpack(document: Any, file: str) -> Iterator[dict[str, Any]]:
    match document:
        case [*items] | {"kind": "List", "items": [*items]}:
            for item in items:
                yield from _unpack(item, file)
        case {"kind": "ClusterServiceVersion", "metadata": {"annotations": {"alm-examples": str(examples)}}}:
            yield from _unpack(parse_manifest(examples, f"{file} (alm-examples)"), file)
        case {"apiVersion": _, "kind": _}:
            yield document
