"""Where things stand: the address of each page, the anchor of each type, what leads there.

In: an Api. Out: src_uris, the versions of one kind, redirects from addresses without a version or with an old name;
anchors that stand once on a page and are the same in every locale; types as a reader sees them, linked (TypeText).
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Mapping
from itertools import groupby

import msgspec

from apiglot.document.anchors import anchor_id, claim_anchor
from apiglot.document.nodes import Link, TypeText
from apiglot.document.operation_titles import operation_anchors
from apiglot.document.splitting import MAX_PAGE_SIZE, split_resource
from apiglot.model.api import Api, Operation, Page, Resource
from apiglot.model.paths import Stems, kebab, safe_segment
from apiglot.model.types import (
    AnyType,
    Array,
    IntOrString,
    Map,
    Object,
    OneOf,
    Ref,
    Scalar,
    Type,
    refs,
    version_priority,
)

ROOT = "reference"
INDEX = f"{ROOT}/index.md"
DEFINITIONS = f"{ROOT}/definitions/index.md"
DISCOVERY = f"{ROOT}/discovery.md"

Family = tuple[Resource, ...]
"""The versions of one kind, the preferred one first."""
OPERATIONS_ANCHOR = "Operations"
_OPERATIONS = f"{ROOT}/operations"
EXAMPLE_ANCHOR = "example"
MORE_ANCHOR = "more-types"
# Their names say nothing of what they hold, and their schemas little.
_GLOSSES = {
    "io.k8s.apimachinery.pkg.util.intstr.IntOrString": "integer or string",
    "io.k8s.apimachinery.pkg.runtime.RawExtension": "any JSON",
    "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSON": "any JSON",
}
_NAMES: dict[type[Type], str] = {
    IntOrString: "IntOrString (integer or string)",
    Object: "object",
    AnyType: "any JSON",
}


def group_versions(api: Api) -> tuple[Family, ...]:
    """The kinds of an API by group and name, in byte order."""
    ordered = sorted(api.resources, key=_group_kind)
    return tuple(
        tuple(sorted(versions, key=lambda resource: version_priority(resource.version), reverse=True))
        for _, versions in groupby(ordered, key=_group_kind)
    )


def _group_kind(resource: Resource) -> tuple[str, str]:
    return resource.group, resource.kind


class SiteMap:
    """Where the pages and the types of an API stand, and how a reader sees a type."""

    def __init__(self, api: Api, *, heaviest: int = MAX_PAGE_SIZE, outside: Mapping[str, str] | None = None) -> None:
        """Take how many bytes a page may have, and the addresses of definitions that stand elsewhere, by full name."""
        self.families = group_versions(api)
        self.splits = {resource.gvk: split_resource(resource, heaviest) for resource in api.resources}
        parameters = {parameter.key: parameter for parameter in api.parameters}
        self.taken = {resource.gvk: tuple(operation_anchors(resource, parameters)) for resource in api.resources}
        """The anchors that the operations of each kind have on its page."""
        self._stems = Stems(api)
        self._outside = outside or {}
        self._links: dict[str, Link] = {}
        for resource in api.resources:
            parts = self.splits[resource.gvk].parts
            moved = {each.name: self.part(resource, part.slug) for part in parts for each in part.definitions}
            self._place(resource, moved, self.taken[resource.gvk])
        for common in api.common:
            self._place(common, {}, ())

    def _place(self, page: Page, moved: Mapping[str, str], taken: Iterable[str]) -> None:
        """The types of a page, each under its short name, or under the full one where that is taken."""
        anchors = {OPERATIONS_ANCHOR, EXAMPLE_ANCHOR, MORE_ANCHOR, *taken}
        for each in page.definitions:
            src_uri = moved.get(each.name) or self.page(page)
            anchor = claim_anchor(anchors, anchor_id(each.short_name), anchor_id(each.name))
            self._links[each.name] = Link(text=each.short_name or each.name, src_uri=src_uri, anchor=anchor)

    def page(self, page: Page) -> str:
        """`reference/storage/csi-driver-v1.md`, `reference/definitions/quantity.md`; a kind in parts is their index."""
        in_parts = isinstance(page, Resource) and self.splits[page.gvk].parts
        return f"{ROOT}/{self._stems.of(page)}{'/index' if in_parts else ''}.md"

    def part(self, resource: Resource, slug: str) -> str:
        """`reference/core/pod-v1/containers.md`: types that a field of a kind leads to."""
        return f"{ROOT}/{self._stems.of(resource)}/{slug}.md"

    def folder(self, group: str) -> str:
        """The folder of a group: `storage`."""
        return self._stems.group(group)

    def link(self, name: str) -> Link:
        """A link to a definition, by its full name; without a target when the model does not hold it."""
        return self._links.get(name) or Link(text=name.rpartition(".")[2] or name, url=self._outside.get(name, ""))

    def field_link(self, name: str, field: str, text: str) -> Link:
        """A link to a field of a definition that the model holds."""
        place = self.link(name)
        return Link(text=text, src_uri=place.src_uri, anchor=f"{place.anchor}-{anchor_id(field)}")

    def type_text(self, type_: Type) -> TypeText:
        """A type in words: `TokenRequest array`, `integer (int32)`, `map[string]Quantity`."""
        if isinstance(type_, OneOf):
            parts: list[Link] = []
            for option in type_.options:
                parts += [*([Link(text=" | ")] if parts else []), *self.type_text(option).parts]
            return TypeText(parts=tuple(parts))
        target = next(refs(type_), "")
        text = self._text(type_)
        return TypeText(parts=(msgspec.structs.replace(self.link(target), text=text) if target else Link(text=text),))

    def _text(self, type_: Type) -> str:
        match type_:
            case Ref(name):
                gloss = _GLOSSES.get(name)
                short = self.link(name).text
                return f"{short} ({gloss})" if gloss else short
            case Scalar(name, format_):
                return f"{name} ({format_})" if format_ else name
            case Array(items):
                return f"{self._text(items)} array"
            case Map(values):
                # Brackets tell a map of arrays from an array of maps.
                inner = self._text(values)
                return f"map[string]({inner})" if isinstance(values, Array | OneOf) else f"map[string]{inner}"
            case OneOf(options):
                return " | ".join(map(self._text, options))
            case _:
                return _NAMES.get(type(type_), str(type_))


def folder_uri(src_uri: str) -> str:
    """The address of a page relative to its locale: `reference/storage/csi-driver-v1/`; empty for the home page."""
    folder, name = posixpath.split(src_uri.removesuffix(".md"))
    stem = folder if name in {"index", "README"} else posixpath.join(folder, name)
    return f"{stem}/" if stem else ""


def group_operations_by_page(api: Api) -> dict[str, tuple[Operation, ...]]:
    """src_uri -> the operations of no kind that stand there: a page a tag, and one for what each API server offers."""

    def page(operation: Operation) -> str:
        return f"{_OPERATIONS}/{safe_segment(kebab(operation.tag))}.md" if operation.tag else DISCOVERY

    return {src_uri: tuple(rows) for src_uri, rows in groupby(sorted(api.discovery, key=page), key=page)}
