"""The order of the reference's pages and their titles in the sidebar."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from apiglot.document.nodes import (
    DefinitionPage,
    GroupPage,
    GroupRow,
    OperationPage,
    Outline,
    Page,
    ReferencePage,
    SplitPage,
    TagPage,
)
from apiglot.model.types import version_priority


class SharedSection(NamedTuple):
    """The place of an API group in a section that it shares with the other groups of its title."""

    title: str
    """`Workloads`."""
    subtitle: str
    """The name of the group, by which the section lists it: `apps`."""


class _NavEntry(NamedTuple):
    src_uri: str
    """Empty for an optional page that the reference lacks."""
    title: str = ""
    """Empty if the sidebar shows the page's own title."""


def find_shared_sections(groups: tuple[GroupRow, ...]) -> dict[str, SharedSection]:
    """Return the section of each group whose title is not its alone, by the `src_uri` of the group's page."""
    counts = Counter(row.title for row in groups)
    return {row.src_uri: SharedSection(row.title, row.group or "core") for row in groups if counts[row.title] > 1}


def build_navigation(outline: Outline, groups: tuple[GroupRow, ...] = ()) -> dict[str, str]:
    """Return each page's `src_uri` in reading order, with its sidebar title if that differs from its own.

    Groups and kinds are in the order of the index pages, which applies `groups[].order`. Pass `Document.groups` for
    the order of one language.
    """
    pages = {page.src_uri: page for page in outline.pages}
    root = next((page for page in outline.pages if isinstance(page, ReferencePage)), None)
    listed = {}
    if root:
        entries = _iter_entries(root, groups or root.groups, pages)
        listed = {uri: title for uri, title in entries if uri}
    return listed | {uri: "" for uri in pages if uri not in listed}


def _iter_entries(root: ReferencePage, groups: tuple[GroupRow, ...], pages: dict[str, Page]) -> Iterator[_NavEntry]:
    subpages = _index_subpages(pages)
    yield _NavEntry(root.src_uri)
    # The groups of one title follow the first of them, whatever their own `order` is.
    titles = [row.title for row in groups]
    for row in sorted(groups, key=lambda row: titles.index(row.title)):
        yield from _iter_group(pages[row.src_uri], subpages)
    for tag in root.tags:
        yield from _iter_tag(tag.src_uri, pages)

    yield _NavEntry(root.definitions)
    definitions = [page for page in pages.values() if isinstance(page, DefinitionPage)]
    for entry in _iter_definitions(definitions):
        yield entry
        yield from subpages[entry.src_uri]

    yield _NavEntry(root.parameters)
    yield from _iter_tag(root.discovery, pages)
    yield _NavEntry(root.changes)


def _index_subpages(pages: dict[str, Page]) -> defaultdict[str, list[_NavEntry]]:
    """Return the subpages of each split page. Below Pod, the title "Pod spec.volumes" becomes "spec.volumes"."""
    subpages: defaultdict[str, list[_NavEntry]] = defaultdict(list)
    for page in sorted(pages.values(), key=lambda page: page.title):
        if isinstance(page, SplitPage):
            parent = pages[page.kind.src_uri]
            title = page.title.removeprefix(f"{parent.title} ")
            subpages[parent.src_uri].append(_NavEntry(page.src_uri, title))
    return subpages


def _iter_group(group: Page, subpages: defaultdict[str, list[_NavEntry]]) -> Iterator[_NavEntry]:
    """Yield the index of an API group, then each version of its kinds."""
    yield _NavEntry(group.src_uri)
    if not isinstance(group, GroupPage):
        return
    for kind in group.kinds:
        version_uris = [version.src_uri for version in kind.versions]
        for src_uri in dict.fromkeys((kind.src_uri, *version_uris)):
            yield _NavEntry(src_uri)
            yield from subpages[src_uri]


def _iter_tag(src_uri: str, pages: dict[str, Page]) -> Iterator[_NavEntry]:
    """Yield a page of operations, then the pages of its operations if they have their own."""
    yield _NavEntry(src_uri)
    tag = pages.get(src_uri)
    if not isinstance(tag, TagPage):
        return
    for linked in tag.subpages:
        page = pages[linked.link.src_uri]
        yield _NavEntry(page.src_uri)
        if isinstance(page, OperationPage):
            for continuation in page.moved:
                yield _NavEntry(continuation.page.src_uri)


def _iter_definitions(pages: list[DefinitionPage]) -> Iterator[_NavEntry]:
    """Yield definitions by name. Where names repeat, all but the newest show their version."""
    newest_first = sorted(pages, key=lambda page: version_priority(page.version), reverse=True)
    seen = set()
    for page in sorted(newest_first, key=lambda page: (page.package, page.title)):
        title = f"{page.title} {page.version}".rstrip() if page.title in seen else ""
        yield _NavEntry(page.src_uri, title)
        seen.add(page.title)
