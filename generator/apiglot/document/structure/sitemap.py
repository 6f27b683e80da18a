"""The path of each page and the anchor of each type, which are the same in every locale.

`link("io.k8s.api.core.v1.PodSpec")` leads to `reference/core/pod-v1.md#PodSpec`.

splitting.py decides which types move to subpages, and type_speller.py displays types with these links.
"""

import posixpath
from collections.abc import Iterable, Mapping
from itertools import groupby

from apiglot.config import ConfigFile
from apiglot.document import nodes
from apiglot.document.anchors import anchor_id, claim_anchor
from apiglot.document.nodes import Link
from apiglot.document.rest.inline_types import find_shared_pages
from apiglot.document.structure.operation_titles import operation_anchors
from apiglot.document.structure.splitting import (
    MAX_PAGE_SIZE,
    Subpage,
    split_resource,
    split_shared_type,
    split_type_list,
)
from apiglot.document.structure.type_speller import TypeSpeller
from apiglot.kubernetes.linking import load_website_urls
from apiglot.model.api import Api, CommonDefinition, Operation, Page, Resource
from apiglot.model.paths import Stems, operation_stem
from apiglot.model.rest import find_rest_pages
from apiglot.model.types import version_priority

ROOT = "reference"
INDEX = f"{ROOT}/index.md"
DEFINITIONS = f"{ROOT}/definitions/index.md"
DISCOVERY = f"{ROOT}/discovery.md"

Family = tuple[Resource, ...]
"""The versions of one kind, the preferred one first."""
OPERATIONS_ANCHOR = "Operations"
EXAMPLE_ANCHOR = "example"
MORE_ANCHOR = "more-types"


def group_versions(api: Api) -> tuple[Family, ...]:
    """Group an API's resources by kind, sorted by group and name."""
    families = []
    for _, versions in groupby(sorted(api.resources, key=_group_kind), key=_group_kind):
        preferred_first = sorted(versions, key=lambda resource: version_priority(resource.version), reverse=True)
        families.append(tuple(preferred_first))
    return tuple(families)


def _group_kind(resource: Resource) -> tuple[str, str]:
    return resource.group, resource.kind


class SiteMap:
    """Assigns pages and anchors to the types of an API, and creates links to them."""

    def __init__(
        self,
        api: Api,
        *,
        max_page_size: int = MAX_PAGE_SIZE,
        external_urls: Mapping[str, str] | None = None,
        is_compact: bool = False,
        sizing_api: Api | None = None,
    ) -> None:
        """Lay out an API.

        Args:
            api: The visible model.
            max_page_size: The estimated bytes of HTML above which a kind is split into subpages.
            external_urls: The URLs of types that are documented elsewhere, by full name.
            is_compact: Whether the inline types of kinds are always called `object`, because fields may share them.
            sizing_api: `api` before `complete_nested_objects`, whose copies must move no type to another URL.
        """
        self.is_compact = is_compact
        self.families = group_versions(api)
        self._stems = Stems(api)
        self._external_urls = external_urls or {}
        self._rest_types = {
            definition.name: definition for page in find_rest_pages(api) for definition in page.definitions
        }
        self.dotted_names = frozenset(name for name, type_ in self._rest_types.items() if type_.shows_dotted_name)
        """The types whose names have a dot, but no package."""

        self.splits = {resource.gvk: split_resource(resource, max_page_size) for resource in api.resources}
        self.shared_pages = find_shared_pages(sizing_api or api, self._stems)
        """The page of each type that has none of its own, by the full name of the type."""
        self.type_parts = self._split_rest_types(sizing_api or api, max_page_size)
        """The subpages of each page of REST types, by its `src_uri`."""
        self._moved_rest_types = self._locate_moved_rest_types()

        parameters = {parameter.key: parameter for parameter in api.parameters}
        self.taken = {resource.gvk: tuple(operation_anchors(resource, parameters)) for resource in api.resources}
        """The anchors that the operations of each kind have on its page."""
        self._links: dict[str, Link] = {}
        for resource in api.resources:
            self._assign_anchors(resource, self._locate_moved_types(resource), self.taken[resource.gvk])
        for common in api.common:
            self._assign_anchors(common, self._moved_rest_types, taken=())

        self.speller = TypeSpeller(api, self._rest_types, self.link, is_compact=is_compact)

    def _split_rest_types(self, api: Api, max_page_size: int) -> dict[str, tuple[Subpage, ...]]:
        pages: dict[str, list[CommonDefinition]] = {}
        for common in api.common:
            if common.definitions[0].name in self._rest_types:
                pages.setdefault(self.page(common), []).append(common)
        parts = {}
        for src_uri, types in pages.items():
            if types[0].definitions[0].name in self.shared_pages:
                parts[src_uri] = split_type_list(types, max_page_size)
            else:
                parts[src_uri] = split_shared_type(types[0], max_page_size)
        return parts

    def _locate_moved_types(self, resource: Resource) -> dict[str, str]:
        """Return the subpage of each type that has left a kind's page, by the type's full name."""
        src_uris = {}
        for part in self.splits[resource.gvk].parts:
            for definition in part.definitions:
                src_uris[definition.name] = self.part(resource, part.slug)
        return src_uris

    def _locate_moved_rest_types(self) -> dict[str, str]:
        src_uris = {}
        for parent_uri, parts in self.type_parts.items():
            for part in parts:
                for definition in part.definitions:
                    src_uris[definition.name] = locate_subpage(parent_uri, part.slug)
        return src_uris

    def is_moved(self, name: str) -> bool:
        """Return whether a type of a REST API is on a subpage."""
        return name in self._moved_rest_types

    def _assign_anchors(self, page: Page, moved: Mapping[str, str], taken: Iterable[str]) -> None:
        """Give each type its short name as an anchor, or its full name if that is taken."""
        anchors = {OPERATIONS_ANCHOR, EXAMPLE_ANCHOR, MORE_ANCHOR, *taken}
        for definition in page.definitions:
            src_uri = moved.get(definition.name) or self.page(page)
            anchor = claim_anchor(anchors, anchor_id(definition.short_name), anchor_id(definition.name))
            text = definition.display_name or definition.name
            self._links[definition.name] = Link(text=text, src_uri=src_uri, anchor=anchor)

    def page(self, page: Page) -> str:
        """Return a page's path, such as `reference/storage/csi-driver-v1.md`."""
        shared = self.shared_pages.get(page.definitions[0].name)
        return f"{ROOT}/{shared.stem}.md" if shared else self.own_page(page)

    def own_page(self, page: Page) -> str:
        """Return the path that a page has unless its types are on a shared page."""
        return f"{ROOT}/{self._stems.of(page)}.md"

    def part(self, resource: Resource, slug: str) -> str:
        """Return a subpage's path, such as `reference/core/pod-v1/containers.md`."""
        return f"{ROOT}/{self._stems.of(resource)}/{slug}.md"

    def folder(self, group: str) -> str:
        """Return the folder of a group, such as `storage`."""
        return self._stems.group(group)

    def link(self, name: str) -> Link:
        """Return a link to a type by its full name. An unknown type gets no target."""
        if name in self._links:
            return self._links[name]
        short_name = name.rpartition(".")[2]
        return Link(text=short_name or name, url=self._external_urls.get(name, ""))

    def field_link(self, name: str, field: str, text: str) -> Link:
        """Return a link to a field of a type in the model."""
        place = self.link(name)
        return Link(text=text, src_uri=place.src_uri, anchor=f"{place.anchor}-{anchor_id(field)}")


def locate_subpage(src_uri: str, slug: str) -> str:
    """Return the path of a subpage of a tag or a shared type. That page keeps its file, to which users may link."""
    return f"{src_uri.removesuffix('.md')}/{slug}.md"


def find_parent(page: nodes.Page) -> str:
    """Return the `src_uri` of the tag, kind or shared type that a subpage belongs to, or ""."""
    if isinstance(page, nodes.OperationPage):
        return page.tag.src_uri
    if isinstance(page, nodes.SplitPage):
        return page.kind.src_uri
    return ""


def list_external_urls(config: ConfigFile) -> dict[str, str]:
    """Return the URL of each type that another site documents, by the type's full name."""
    website_urls = load_website_urls() if config.layout == "compact" else {}
    return {**website_urls, **config.definition_links}


def folder_uri(src_uri: str) -> str:
    """Return a page's URL relative to its locale, such as `reference/storage/csi-driver-v1/`."""
    folder, name = posixpath.split(src_uri.removesuffix(".md"))
    stem = folder if name in {"index", "README"} else posixpath.join(folder, name)
    return f"{stem}/" if stem else ""


def group_operations_by_page(api: Api) -> dict[str, tuple[Operation, ...]]:
    """Group the operations that belong to no kind by `src_uri`: one page per tag, and one for discovery."""

    def page(operation: Operation) -> str:
        return f"{ROOT}/{operation_stem(operation)}.md"

    return {src_uri: tuple(rows) for src_uri, rows in groupby(sorted(api.standalone_operations, key=page), key=page)}
