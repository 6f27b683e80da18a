"""Remove hidden fields from a manifest that an author wrote. The rest keeps its comments and layout.

PyYAML drops comments when it writes, so the text is edited in place. To hide `spec.debugUrl`:

1. Filter the parsed data. The result is called `kept`.
2. Delete the comments that name `debugUrl`, and the lines of that field, using the parser's positions.
3. Parse the edited text. If it differs from `kept`, write `kept` afresh, without comments.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from functools import partial
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from apiglot.errors import SourceError
from apiglot.kubernetes.examples.manifest_yaml import format_manifest, parse_manifest
from apiglot.kubernetes.examples.yaml_editing import remove_comments, remove_fields
from apiglot.kubernetes.schema import Path
from apiglot.model.api import Api, Definition, Resource
from apiglot.model.types import Ref
from apiglot.model.views.hidden_values import ValueFilter

_LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
"""An object that was saved from a cluster has a copy of itself in this annotation."""
_WORD = re.compile(r"[\w-]+")


class ManifestFilter:
    """Filters the manifests of one API."""

    def __init__(self, definitions: Mapping[str, Definition], hidden: Collection[str]) -> None:
        """Take all definitions, and the full names of the hidden types and fields."""
        self._hidden = hidden
        self._values = ValueFilter(definitions, hidden, obeys_marks=False)

    def filter_api(self, api: Api) -> Api:
        """Return a model in which the overlay's example and the samples of each kind are filtered."""
        resources = []
        for kind in api.resources:
            samples = tuple(self.filter_text(kind, text) for text in kind.samples)
            resources.append(replace(kind, example=self.filter_text(kind, kind.example), samples=samples))
        return replace(api, resources=tuple(resources))

    def filter_text(self, resource: Resource, text: str) -> str:
        """Return a manifest without its hidden fields, and without the comments that name one."""
        manifest = _parse(text) if self._hidden and text else None
        if not isinstance(manifest, dict):
            return text  # No page shows it.
        kept = self._filter_manifest(resource, manifest)
        hidden_names = self._values.list_hidden_fields(Ref(resource.definitions[0].name))
        has_nothing_to_hide = kept == manifest and not hidden_names
        if kept is UNSET or has_nothing_to_hide:
            return text

        removed = {path[-1] for path in _iter_removed_paths(manifest, kept, ())}
        # A comment that names a hidden field may be that field, disabled.
        names_field = partial(_names_field, hidden=hidden_names, removed=removed)
        edited = remove_fields(remove_comments(text, names_field), manifest, kept)
        # An alias or a merge key, for example, cannot be edited in place.
        return edited if _parse(edited) == kept else f"{format_manifest(kept)}\n"

    def list_hidden_paths(self, resource: Resource, text: str) -> list[Path]:
        """Return the paths of the fields that `filter_text` removes."""
        manifest = _parse(text) if self._hidden else None
        if not isinstance(manifest, dict):
            return []
        return list(_iter_removed_paths(manifest, self._filter_manifest(resource, manifest), ()))

    def _filter_manifest(self, resource: Resource, manifest: dict[str, Any]) -> Any:
        """Return the data without its hidden fields, and without kubectl's stored copy if that names one."""
        type_ = Ref(resource.definitions[0].name)
        kept = self._values.filter_value(type_, manifest)
        if kept is UNSET:
            return kept
        kept = _extract_identity(manifest) | kept
        match kept:
            case {"metadata": {"annotations": dict(annotations)}}:
                words = _WORD.findall(str(annotations.get(_LAST_APPLIED, "")))
                copy_names_hidden_field = not self._values.list_hidden_fields(type_).isdisjoint(words)
                if copy_names_hidden_field:
                    del annotations[_LAST_APPLIED]
        return kept


def _extract_identity(manifest: dict[str, Any]) -> dict[str, Any]:
    """Return what identifies an object. Projects hide these fields to shorten a page, but a manifest needs them."""
    identity: dict[str, Any] = {key: manifest[key] for key in ("apiVersion", "kind") if key in manifest}
    metadata = manifest.get("metadata")
    if isinstance(metadata, dict):
        identity["metadata"] = {key: metadata[key] for key in ("name", "generateName", "namespace") if key in metadata}
    return identity


def _parse(text: str) -> Any:
    try:
        return parse_manifest(text)
    except SourceError:
        return None


def _iter_removed_paths(value: Any, kept: Any, path: Path) -> Iterator[Path]:
    if isinstance(value, dict) and isinstance(kept, dict):
        for key, inner in value.items():
            yield from _iter_removed_paths(inner, kept.get(key, UNSET), (*path, key))
    elif isinstance(value, list) and isinstance(kept, list) and len(value) == len(kept):
        for index, item in enumerate(value):
            yield from _iter_removed_paths(item, kept[index], (*path, index))
    elif value != kept:
        yield path


def _names_field(comment: str, hidden: Collection[str], removed: Collection[str | int]) -> bool:
    """Return whether a comment names a hidden field.

    A name that was not removed from this manifest counts only as code: `status: up`, `.status` or `debugUrl`,
    but not "the status page".
    """
    for word in _WORD.finditer(comment):
        name = word[0]
        if name not in hidden:
            continue
        is_ordinary_word = name.isalpha() and name.islower()
        is_path_or_code = comment.endswith((".", "`"), 0, word.start())
        is_key = comment.startswith((":", '":'), word.end())
        if name in removed or is_path_or_code or is_key or not is_ordinary_word:
            return True
    return False
