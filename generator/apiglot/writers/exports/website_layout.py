"""Place the pages of Kubernetes' own API where kubernetes.io has them, and keep the URLs of earlier exports.

That site has a kind with a list operation in the folder of its Go package: `storage/csi-driver-v1.md`. Any other type
that has a page is in `definitions/`. A former URL becomes a Hugo alias, which redirects.
"""

import posixpath
from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from msgspec.structs import replace

from apiglot.config import ConfigFile
from apiglot.document.nodes import DefinitionPage, GroupPage, Link, Outline, Page, ResourcePage, Section
from apiglot.document.structure.releases import CHANGES
from apiglot.document.structure.sitemap import DEFINITIONS, DISCOVERY, INDEX
from apiglot.document.website.names import TypeName, find_api_groups, is_built_in_kind, is_listable, parse_type_name
from apiglot.document.website.operations import map_operation_anchors
from apiglot.document.website.outline import GROUP_VERSIONS
from apiglot.document.website.owners import Owners
from apiglot.model.api import Api
from apiglot.model.paths import safe_segment, to_kebab_case
from apiglot.writers.exports.hugo_layout import (
    INDEX_FILE,
    HugoLocation,
    assign_weights,
    name_files,
    name_version,
    page_url,
)


class _Rank(NamedTuple):
    """The sort key of a page in the sidebar. Pages of equal rank stay in reading order."""

    is_hidden: bool = False
    is_after_group_versions: bool = True
    group_order: int = 0
    group_folder: str = ""


class WebsiteLayout:
    """Locates the pages of the outline that `build_website_outline` returns."""

    def __init__(self, api: Api, owners: Owners, settings: ConfigFile) -> None:
        self._owners = owners
        self._group_order = {group.name: group.order for group in settings.groups}
        self._groups = find_api_groups(api)
        self._packages = {group: package for package, group in self._groups.items()}
        built_in = [resource for resource in api.resources if is_built_in_kind(resource)]
        self._unlistable = {resource.gvk for resource in built_in if not is_listable(resource)}
        self._filled_groups = {resource.group for resource in api.resources if resource.gvk not in self._unlistable}
        """The groups that still have a kind after the unlistable ones have moved to `definitions/`."""

    def locate(self, outline: Outline, former: Outline, navigation: Mapping[str, str]) -> dict[str, HugoLocation]:
        """Return the location of each page by its `src_uri`, without the groups that have no kind left.

        Args:
            outline: The pages to locate.
            former: The usual outline, which exports had up to version 0.3.
            navigation: The `src_uri` of every page in reading order, with its sidebar title if that is not its own.
        """
        pages = {page.src_uri: page for page in outline.pages}
        locations: dict[str, HugoLocation] = {}
        for src_uri, file in name_files(outline).items():
            page = pages[src_uri]
            if not isinstance(page, GroupPage) or page.group in self._filled_groups:
                usual = HugoLocation(file=file, link_title=navigation.get(src_uri) or name_version(page))
                locations[src_uri] = self._relocate(page, usual)
        listed = (src_uri for src_uri in navigation if src_uri in locations)
        order = sorted(listed, key=lambda src_uri: self._rank(pages[src_uri], locations[src_uri]))
        return _keep_former_addresses(assign_weights(locations, order), outline, former)

    def _relocate(self, page: Page, usual: HugoLocation) -> HugoLocation:
        if isinstance(page, ResourcePage | DefinitionPage):
            name = parse_type_name(page.sections[0].definition)
            return self._relocate_type(page, name, usual) if name else usual
        if isinstance(page, GroupPage):
            package = self._packages.get(page.group)
            return replace(usual, file=f"{safe_segment(package)}/{INDEX_FILE}") if package else usual
        if page.src_uri == DISCOVERY:
            # Its usual URL is that of the group discovery.k8s.io.
            return replace(usual, file="discovery-endpoints.md", is_hidden=True)
        return replace(usual, is_hidden=page.src_uri in {DEFINITIONS, CHANGES})

    def _relocate_type(self, page: ResourcePage | DefinitionPage, name: TypeName, usual: HugoLocation) -> HugoLocation:
        is_listed = isinstance(page, ResourcePage) and page.gvk not in self._unlistable
        group = self._groups.get(name.package, "" if name.package == "core" else name.package)
        return replace(
            usual,
            file=f"{website_stem(name, is_listed=is_listed)}.md",
            is_hidden=self._owners.is_superseded(page.sections[0].definition),
            api_version=f"{group}/{name.version}".removeprefix("/"),
            anchors=map_operation_anchors(page.operations) if isinstance(page, ResourcePage) else {},
        )

    def _rank(self, page: Page, location: HugoLocation) -> _Rank:
        """Sort like the site: the group versions, then the groups by folder. `groups[].order` comes first."""
        if isinstance(page, GroupPage):
            return _Rank(group_order=self._group_order.get(page.group, 0), group_folder=page_url(location.file))
        return _Rank(is_hidden=location.is_hidden, is_after_group_versions=page.src_uri != GROUP_VERSIONS)


def website_stem(name: TypeName, *, is_listed: bool) -> str:
    """Return a type's file without its suffix. Only a kind that can be listed is in the folder of its group."""
    stem = f"{to_kebab_case(name.name)}-{name.version}"
    if is_listed:
        return f"{safe_segment(name.package)}/{safe_segment(stem)}"
    return "definitions/" + safe_segment(stem if name.package == "core" else f"{stem}-{name.package}")


def _keep_former_addresses(
    locations: Mapping[str, HugoLocation], outline: Outline, former: Outline
) -> dict[str, HugoLocation]:
    """Add an alias for each former URL that is now free, and the anchors of the types that left a page."""
    links = {section.definition: link for section, link in _link_sections(outline)}
    urls = {page_url(location.file) for location in locations.values()}
    former_files = name_files(former)
    aliases: defaultdict[str, list[str]] = defaultdict(list)
    moved: defaultdict[str, list[tuple[Link, tuple[str, ...]]]] = defaultdict(list)
    for page in former.pages:
        sections: tuple[Section, ...] = getattr(page, "sections", ())
        # A former page leads to the page that now has its first type.
        successor = links[sections[0].definition].src_uri if sections else page.src_uri
        if successor not in locations:
            successor = DEFINITIONS if DEFINITIONS in locations else INDEX
        url = page_url(former_files[page.src_uri])
        if url not in urls:
            folder = posixpath.dirname(page_url(locations[successor].file))
            aliases[successor].append(posixpath.relpath(f"/{url}", f"/{folder}"))
        for section in sections:
            link = links[section.definition]
            if link.src_uri != successor:
                field_anchors = [field.anchor for field in section.fields]
                moved[successor].append((link, (section.anchor, *field_anchors)))
    return {
        src_uri: replace(location, aliases=tuple(aliases[src_uri]), moved=tuple(moved[src_uri]))
        for src_uri, location in locations.items()
    }


def _link_sections(outline: Outline) -> Iterator[tuple[Section, Link]]:
    for page in outline.pages:
        for section in getattr(page, "sections", ()):
            yield section, Link(text=section.title, src_uri=page.src_uri, anchor=section.anchor)
