"""Redirects from unversioned URLs, and from URLs that pages had before.

For example, `reference/storage/csi-driver/` leads to `reference/storage/csi-driver-v1.md`. Each `_from_*` function
yields pairs of a URL and its target. If several have the same URL, the first wins.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from apiglot.document.nodes import DefinitionPage, Redirect, Section, SplitPage
from apiglot.document.structure.sitemap import INDEX, ROOT, SiteMap, folder_uri
from apiglot.model.api import Api, Page, Resource
from apiglot.model.paths import RESERVED, former_operation_stem, operation_stem, safe_segment, to_kebab_case
from apiglot.model.types import strip_version

_EMPHASIS = re.compile(r"(?:^|-)_.*_")
"""`_36_user_`. Markdown would read it as emphasis in a heading's attributes, so the first section gets such an id."""
_META = "io.k8s.apimachinery.pkg.apis.meta."


def build_redirects(api: Api, sitemap: SiteMap, src_uris: Iterable[str]) -> tuple[Redirect, ...]:
    """Return all redirects, sorted. None of them shadows a page in `src_uris`."""
    targets: dict[str, str] = {}
    for list_redirects in (
        _from_unversioned_urls,
        _from_short_group_names,
        _from_old_meta_urls,
        _from_old_tag_urls,
        _from_own_pages,
        _from_removed_pages,
        _from_removed_subpages,
    ):
        for uri, target in list_redirects(api, sitemap):
            targets.setdefault(uri, target)
    pages = set(map(folder_uri, src_uris))
    return tuple(Redirect(uri=uri, target=target) for uri, target in sorted(targets.items()) if uri not in pages)


def find_former_title_anchor(api: Api, page: Page) -> str:
    """Return the anchor that a type's title had while its group and version were unknown, or ""."""
    name = page.definitions[0].short_name
    was_published = any(former.stem == f"definitions/{to_kebab_case(name)}" for former in api.former)
    # The automatic id of a title is in lower case, while the anchor of a type keeps its capitals.
    had_other_anchor = name.isalnum() and not name.islower()
    return name.lower() if was_published and had_other_anchor else ""


def keep_anchor_of[TypePageT: (DefinitionPage, SplitPage)](title: str, page: TypePageT) -> TypePageT:
    """Return a page whose heading has the automatic id of another title: `Chat.jsonld` has that of `jsonld`."""
    from markdown.extensions.toc import slugify, unique  # noqa: PLC0415 - most commands do not convert Markdown

    # MkDocs numbers an id that is empty, or that a section has.
    taken = {section.anchor for section in page.sections}
    anchor = unique(slugify(f"{title} {getattr(page, 'version', '')}", "-"), taken)
    if not _EMPHASIS.search(anchor):
        return replace(page, source_title=title, former_anchor=anchor)
    first: Section = page.sections[0]
    anchored = replace(first, former_anchors=(*first.former_anchors, anchor))
    return replace(page, source_title=title, sections=(anchored, *page.sections[1:]))


def _from_unversioned_urls(_: Api, sitemap: SiteMap) -> Iterator[tuple[str, str]]:
    for family in sitemap.families:
        newest = family[0]
        yield f"{ROOT}/{sitemap.folder(newest.group)}/{_kind_slug(newest)}/", sitemap.page(newest)


def _kind_slug(resource: Resource) -> str:
    return safe_segment(to_kebab_case(resource.kind))


def _from_short_group_names(api: Api, sitemap: SiteMap) -> Iterator[tuple[str, str]]:
    """Redirect unambiguous URLs of groups that use their full names because the short ones collide.

    With the groups `app.a.org` and `app.b.org`, `app/one-v1/` leads to `app.a.org/one-v1.md`, unless both have that
    kind.
    """
    folders = {sitemap.folder(resource.group) for resource in api.resources}
    targets_by_url: defaultdict[str, set[str]] = defaultdict(set)
    for family in sitemap.families:
        preferred = family[0]
        folder = sitemap.folder(preferred.group)
        short = preferred.group.partition(".")[0].lower()
        is_taken = short in folders or short in RESERVED
        if is_taken or short != safe_segment(short):
            continue
        targets_by_url[f"{ROOT}/{short}/"] = {INDEX}
        targets_by_url[f"{ROOT}/{short}/print/"] = {INDEX}
        targets_by_url[f"{ROOT}/{short}/{_kind_slug(preferred)}/"].add(sitemap.page(preferred))
        for resource in family:
            url = folder_uri(sitemap.page(resource)).replace(f"/{folder}/", f"/{short}/", 1)
            targets_by_url[url].add(sitemap.page(resource))

    for url, targets in targets_by_url.items():
        if len(targets) == 1:
            yield url, targets.pop()


def _from_old_meta_urls(api: Api, sitemap: SiteMap) -> Iterator[tuple[str, str]]:
    """Redirect the URLs that meta/v1 types had when they were imported as core or ungrouped types."""
    for common in api.common:
        name = common.definitions[0].name
        if name.startswith(_META):
            short = to_kebab_case(name.rpartition(".")[2])
            for stem in (f"core-{short}-{common.version.lower()}", short):
                yield f"{ROOT}/definitions/{safe_segment(stem)}/", sitemap.page(common)


def _from_old_tag_urls(api: Api, _: SiteMap) -> Iterator[tuple[str, str]]:
    for operation in api.standalone_operations:
        yield f"{ROOT}/{former_operation_stem(operation)}/", f"{ROOT}/{operation_stem(operation)}.md"


def _from_own_pages(api: Api, sitemap: SiteMap) -> Iterator[tuple[str, str]]:
    """Redirect the URL of each inline type that is on a shared page."""
    for common in api.common:
        if common.definitions[0].name in sitemap.shared_pages:
            yield folder_uri(sitemap.own_page(common)), sitemap.page(common)


def _from_removed_pages(api: Api, sitemap: SiteMap) -> Iterator[tuple[str, str]]:
    """Redirect each removed page to the same type's current page, or to its preferred version."""
    # The last page with a name wins, so the preferred version comes last.
    pages: list[Page] = [*api.common]
    for family in sitemap.families:
        pages += reversed(family)
    by_type = {strip_version(page.definitions[0].name): page for page in pages}
    by_type |= {page.definitions[0].name: page for page in pages}
    requests = {operation.request: sitemap.page(page) for page in api.resources for operation in page.operations}
    requests |= {operation.request: f"{ROOT}/{operation_stem(operation)}.md" for operation in api.standalone_operations}
    for former in api.former:
        # A removed page of operations is identified by a request, such as `GET /pets`, in place of a type.
        if former.type in requests:
            yield f"{ROOT}/{former.stem}/", requests[former.type]
        elif successor := by_type.get(former.type) or by_type.get(strip_version(former.type)):
            yield f"{ROOT}/{former.stem}/", sitemap.page(successor)


def _from_removed_subpages(api: Api, sitemap: SiteMap) -> Iterator[tuple[str, str]]:
    """Redirect each previous subpage to the page that now has its first type."""
    for resource in api.resources:
        for slug, name in sitemap.splits[resource.gvk].former:
            yield folder_uri(sitemap.part(resource, slug)), sitemap.link(name).src_uri
