"""Build a whole manifest around one value, and take manifests apart.

The value 61 at the route `("spec", "watts")` gives a Lamp with `spec.watts: 61`, a name, and every required field.

A `Route` locates a schema, as in `("spec", "ports", None)`. A `Path` locates a value, as in `("spec", "ports", 0)`.
`UNSET` means that no valid value was found.
"""

from collections.abc import Iterator
from typing import Any

from msgspec import UNSET

from apiglot.changes.counterexamples.sampling import Sampler
from apiglot.changes.models import ModelPair
from apiglot.changes.schemas.nodes import Route
from apiglot.kubernetes.examples.object_names import DEFAULT_NAME, count_objections, derive_names, list_allowed_names
from apiglot.kubernetes.schema import Path
from apiglot.model.types import GroupVersionKind

_MAX_REDUCED_ENTRIES = 16


class ManifestBuilder:
    """Builds manifests of one kind, for the base's schema."""

    def __init__(
        self, gvk: GroupVersionKind, models: ModelPair, sampler: Sampler, examples: list[dict[str, Any]]
    ) -> None:
        self.gvk = gvk
        self._sampler = sampler
        self._root = models.base.get_root(gvk)
        self._definition = models.base.resources[gvk].definitions[0]
        self._names = _choose_names(gvk, models, examples)

    def add_names_to_sampler(self) -> None:
        """Make the kind's allowed names candidates. A change to the root or the name samples `metadata` as a field."""
        if self._names != [DEFAULT_NAME]:
            for name in self._names:
                self._sampler.add_example(self._root.get_child("metadata"), {"name": name})

    def embed(self, value: Any, route: Route) -> Any:
        """Return a manifest that has a value at a route, or UNSET. It is built from the inside out."""
        for depth in reversed(range(len(route))):
            step = route[depth]
            parent = self._root.follow(route[:depth])
            if value is UNSET or parent is None:
                return UNSET
            if step is None:  # A list item or map value.
                value = self._sampler.wrap_item(parent, value)
            elif depth > 0:
                value = self._sampler.complete_object(parent, {step: value})
            else:
                value = self._complete_manifest({step: value})
        if not isinstance(value, dict):
            return UNSET

        manifest = value | self._make_header(self._names[0])
        if value.get("metadata"):
            manifest["metadata"] = value["metadata"]
        return manifest

    def _make_header(self, name: str) -> dict[str, Any]:
        return {"apiVersion": self.gvk.api_version, "kind": self.gvk.kind, "metadata": {"name": name}}

    def _complete_manifest(self, fixed: dict[str, Any]) -> Any:
        """Return a manifest that has the `fixed` fields and a name that suits them, or UNSET."""
        for name in dict.fromkeys((*self._derive_names(fixed), *self._names)):
            manifest = self._sampler.complete_object(self._root, self._make_header(name) | fixed)
            if manifest is not UNSET:
                return manifest
        return UNSET

    def _derive_names(self, fixed: dict[str, Any]) -> list[str]:
        """Return the object names that the kind's CEL rules compute from other fields, such as those of `spec`."""
        lacks_spec = "spec" in self._root.fields and "spec" not in fixed
        if self._definition.validations and lacks_spec:
            spec = self._sampler.find_simplest(self._root.get_child("spec"))
            if spec is UNSET:
                return []
            return derive_names(self._definition, fixed | {"spec": spec})
        return derive_names(self._definition, fixed)


def _choose_names(gvk: GroupVersionKind, models: ModelPair, examples: list[dict[str, Any]]) -> list[str]:
    """Return a few names that the base may accept for a kind. Those that the revision accepts too come first."""
    old = models.base.resources[gvk]
    new = models.revision.resources.get(gvk, old)
    example_names = []
    for example in examples:
        for _, example_name in iter_values_at(example, ("metadata", "name")):
            example_names.append(str(example_name))
    allowed = list_allowed_names(old.definitions[0], example_names)
    return sorted(allowed, key=lambda name: count_objections(new.definitions[0], name))


def iter_values_at(value: Any, route: Route, path: Path = ()) -> Iterator[tuple[Path, Any]]:
    """Yield the path and the value of everything that a route matches in a manifest."""
    if not route:
        yield path, value
        return
    for key, child in _list_entries(value):
        if route[0] in (None, key):
            yield from iter_values_at(child, route[1:], (*path, key))


def iter_reductions(value: Any) -> Iterator[Any]:
    """Yield copies of a value that each lack one field or item, at any depth."""
    for key, child in _list_entries(value)[:_MAX_REDUCED_ENTRIES]:
        without_child = value.copy()
        del without_child[key]
        yield without_child
        for smaller_child in iter_reductions(child):
            copy = value.copy()
            copy[key] = smaller_child
            yield copy


def _list_entries(value: Any) -> list[tuple[Any, Any]]:
    """Return the children of an object or a list, each after its key or index."""
    if isinstance(value, dict):
        return list(value.items())
    if isinstance(value, list):
        return list(enumerate(value))
    return []
