"""X."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from apiglot.document.nodes import Redirect
from apiglot.document.sitemap import INDEX, ROOT, SiteMap, folder_uri
from apiglot.model.api import Api, Page, Resource
from apiglot.model.paths import RESERVED, kebab, safe_segment
from apiglot.model.types import (
    versionless,
)

_META = "io.k8s.apimachinery.pkg.apis.meta."


def build_redirects(api: Api, places: SiteMap, src_uris: Iterable[str]) -> tuple[Redirect, ...]:
    """Addresses without a version, short ones of groups that need their full names, and others that pages had.

    No redirect meets a page's address.
    """
    found: dict[str, str] = {}
    for former in (_unversioned, _moved, _of_meta, _gone, _of_parts):
        for uri, target in former(api, places):
            found.setdefault(uri, target)
    pages = set(map(folder_uri, src_uris))
    return tuple(Redirect(uri=uri, target=target) for uri, target in sorted(found.items()) if uri not in pages)


def _unversioned(_: Api, places: SiteMap) -> Iterator[tuple[str, str]]:
    for family in places.families:
        newest = family[0]
        yield f"{ROOT}/{places.folder(newest.group)}/{_versionless(newest)}/", places.page(newest)


def _versionless(resource: Resource) -> str:
    return safe_segment(kebab(resource.kind))


def _moved(api: Api, places: SiteMap) -> Iterator[tuple[str, str]]:
    """The short addresses of groups that came together and have their full names: a page's, where one can be meant."""
    folders = {places.folder(resource.group) for resource in api.resources}
    old: dict[str, set[str]] = {}
    for family in places.families:
        short = family[0].group.partition(".")[0].lower()
        folder = places.folder(family[0].group)
        if short == safe_segment(short) and short != folder and short not in folders | RESERVED:
            for address in ("", "print/"):
                old[f"{ROOT}/{short}/{address}"] = {INDEX}
            old.setdefault(f"{ROOT}/{short}/{_versionless(family[0])}/", set()).add(places.page(family[0]))
            for resource in family:
                address = folder_uri(places.page(resource)).replace(f"/{folder}/", f"/{short}/", 1)
                old.setdefault(address, set()).add(places.page(resource))
    yield from ((uri, min(targets)) for uri, targets in old.items() if len(targets) == 1)


def _of_meta(api: Api, places: SiteMap) -> Iterator[tuple[str, str]]:
    """The addresses that types of meta/v1 had while they were taken for types of the core group, or of none."""
    for common in api.common:
        name = common.definitions[0].name
        if name.startswith(_META):
            short = kebab(name.rpartition(".")[2])
            for stem in (f"core-{short}-{common.version.lower()}", short):
                yield f"{ROOT}/definitions/{safe_segment(stem)}/", places.page(common)


def _gone(api: Api, places: SiteMap) -> Iterator[tuple[str, str]]:
    """The recorded addresses of pages that are gone, where the same type has a page, or the preferred version of it."""
    pages: tuple[Page, ...] = (
        *api.common,
        *(resource for family in places.families for resource in reversed(family)),
    )
    found = {versionless(page.definitions[0].name): page for page in pages}
    found |= {page.definitions[0].name: page for page in pages}
    for former in api.former:
        if successor := found.get(former.type) or found.get(versionless(former.type)):
            yield f"{ROOT}/{former.stem}/", places.page(successor)


def _of_parts(api: Api, places: SiteMap) -> Iterator[tuple[str, str]]:
    """The addresses that parts of heavy kinds had, and where the first of their types stands."""
    for resource in api.resources:
        for slug, name in places.splits[resource.gvk].former:
            yield folder_uri(places.part(resource, slug)), places.link(name).src_uri
