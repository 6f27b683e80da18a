"""Let Apiglot arrange a navigation in which a plugin, such as section-index, has merged sections with their pages."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure import StructureItem
from mkdocs.structure.nav import Navigation, Section
from mkdocs.structure.pages import Page

from apiglot.indexes.records import Indexes
from apiglot.mkdocs_helpers import dirname_to_title
from apiglot.site.locale.adapters.navigation import create_kind_section, find_subpages, is_kind, iter_pages, link_pages
from apiglot.site.locale.adapters.private_api import merge_section_page, split_section_page

_Merged = dict[Section, tuple[Page, type]]
"""For each section, the page that stood for it, and the class that the plugin gave that page."""


def join_kind_folders(nav: Navigation, indexes: Indexes) -> None:
    """Join a split kind with the folder of its subpages, which a plugin such as literate-nav lists beside it."""
    pages = {page.file.src_uri: page for page in iter_pages(nav.items)}
    for src_uri, subpages in find_subpages(nav, indexes).items():
        kind = pages[src_uri]
        siblings = kind.parent.children if kind.parent else nav.items
        title = dirname_to_title(kind.file.name)
        folder = next((item for item in siblings if isinstance(item, Section) and item.title == title), None)
        if is_kind(kind) and folder and len(list(iter_pages([folder]))) == len(subpages):
            siblings[:] = [item for item in siblings if item is not folder]
            if isinstance(folder, Page):  # section-index has made the first subpage stand for the folder.
                split_section_page(folder)
            siblings[siblings.index(kind)] = create_kind_section(kind, subpages, indexes)
            link_pages(nav)


@contextmanager
def split_section_pages(nav: Navigation, config: MkDocsConfig) -> Iterator[None]:
    """During the block, each item that is both a section and a page is a section whose first child is that page."""
    merged: _Merged = {}
    if config.nav is None:  # Apiglot arranges no other navigation.
        _split(nav.items, merged)
    yield
    # The theme then merges index pages itself. Only so does a pruned section link to its index page.
    if "navigation.indexes" in (config.theme.get("features") or ()):
        merged = {section: (page, kind) for section, (page, kind) in merged.items() if not page.is_index}
    if merged:
        _merge(nav.items, merged)


def _split(items: list[Any], merged: _Merged) -> None:
    for position, item in enumerate(items):
        _split(item.children or [], merged)
        if not (item.is_section and item.is_page):
            continue
        section = Section(item.title, [item, *item.children])
        section.parent = item.parent
        for child in section.children:
            child.parent = section
        items[position] = section
        # The first tag of an API happens to be first in its folder, but does not introduce the others.
        if item.is_index or "generated_by" not in item.meta:
            merged[section] = (item, type(item))
        split_section_page(item)


def _merge(items: list[StructureItem], merged: _Merged) -> None:
    for position, section in enumerate(items):
        if not isinstance(section, Section):
            continue
        _merge(section.children, merged)
        if section not in merged:
            continue
        page, merged_class = merged[section]
        children = [child for child in section.children if child is not page]
        if len(children) == len(section.children):
            continue  # The page is no longer listed there.
        merge_section_page(page, merged_class, section, children)
        items[position] = page
