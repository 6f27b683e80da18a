"""Place the reference in a host's navigation, whichever setting or plugin produced that.

The entry `CRDs: reference/index.md` becomes a section "CRDs" with the pages of the reference. An "adopted" page is one
of a previous generator, which now only forwards its anchors.
"""

import posixpath
import re
from collections.abc import Collection, Iterator, Mapping
from html import escape
from itertools import pairwise
from typing import Any

from mkdocs.structure import StructureItem
from mkdocs.structure.files import Files
from mkdocs.structure.nav import Navigation, Section
from mkdocs.structure.pages import Page

from apiglot.indexes.navigation import SharedSection
from apiglot.site.locale.adapters.navigation import iter_pages, link_pages

_LARGE_PAGE = 250_000
"""In characters."""
_INDENTATION = re.compile(r"\n\s+(?=<)")


def insert_reference(  # noqa: PLR0913 - the last three describe the reference
    nav: Navigation,
    files: Files,
    title: str,
    titles: Mapping[str, str],
    shared: Mapping[str, SharedSection],
    *,
    split_kinds: Collection[str],
) -> None:
    """Expand the entry of the reference's index page into a section, or else append that section.

    Pages that the navigation already lists stay where they are.

    Args:
        nav: The host's navigation.
        files: The site's files.
        title: The title of the section, unless the navigation gives it one.
        titles: The title of each page by its path, in reading order, starting with the index page.
        shared: The sections that API groups share, by the path of a group's page.
        split_kinds: The pages that become a section with their subpages.
    """
    pages = {}
    for uri in titles:
        file = files.get_file_from_path(uri)
        if file and file.page:
            pages[uri] = file.page
    index_uri = next(iter(titles))
    index = pages.pop(index_uri)
    listed = {id(page) for page in iter_pages(nav.items)}
    added = {uri: page for uri, page in pages.items() if id(page) not in listed}
    root = _create_root(nav, index, title)
    sections = {posixpath.dirname(index_uri): root}
    shared_sections: dict[str, Section] = {}
    section_titles = {posixpath.dirname(uri): titles[uri] for uri in titles if uri.endswith("/index.md")}
    section_titles |= {uri.removesuffix(".md"): titles[uri] for uri in split_kinds}
    for uri, page in added.items():
        directory = posixpath.dirname(uri)
        if uri in split_kinds:
            directory = uri.removesuffix(".md")
            # Material takes an index page for the link of its section. The page's URL is already settled.
            page.file.name = "index"
        if group := shared.get(uri):
            if group.title not in shared_sections:
                shared_sections[group.title] = _add_section(root, escape(group.title))
            sections[directory] = _add_section(shared_sections[group.title], escape(group.subtitle))
        _append(_ensure_section(directory, sections, section_titles), page)
    nav.pages = list(iter_pages(nav.items))
    ours = {id(page) for page in (index, *added.values())}
    # MkDocs has set the previous and next links already. Change only those beside a page of the reference.
    for previous, following in pairwise(nav.pages):
        if id(previous) in ours or id(following) in ours:
            previous.next_page = following
            following.previous_page = previous


def replace_old_entries(nav: Navigation, files: Files, old_uris: Collection[str], index_uri: str) -> None:
    """Remove the entries of adopted pages. The reference's index takes the place of the first, unless it is listed."""
    old_files = {id(files.get_file_from_path(uri)) for uri in old_uris}
    listed = list(iter_pages(nav.items))
    # With mkdocs-section-index, a page can be the section of other pages.
    old_pages = [page for page in listed if id(page.file) in old_files and not page.children]
    index = getattr(files.get_file_from_path(index_uri), "page", None)
    if not (old_pages and index):
        return
    is_index_listed = any(page is index for page in listed)
    if not is_index_listed:
        # A single old page was the whole reference, so its title fits. One of several names only its kind or group.
        if len(old_pages) == 1 and old_pages[0].title:
            index.title = old_pages[0].title
        index.parent = old_pages[0].parent
        siblings = index.parent.children if index.parent else nav.items
        siblings.insert(siblings.index(old_pages[0]), index)
    _remove_entries(nav.items, set(map(id, old_pages)))
    link_pages(nav)


def _remove_entries(items: list[StructureItem], unwanted: set[int]) -> None:
    """Remove some items, given their `id`, and the sections that become empty."""
    kept = []
    for item in items:
        if isinstance(item, Section) and item.children:
            _remove_entries(item.children, unwanted)
            if not item.children and not item.is_page:
                continue
        if id(item) not in unwanted:
            kept.append(item)
    items[:] = kept


def iter_untitled_entries(nav: object) -> Iterator[str]:
    """Yield the paths that a `nav` setting lists without a title."""
    if not isinstance(nav, list):
        return
    for entry in nav:
        if path := _get_untitled_path(entry):
            yield path
        elif isinstance(entry, dict):
            for children in entry.values():
                yield from iter_untitled_entries(children)


def remove_untitled_entries(nav: list[Any], paths: Collection[str]) -> list[Any]:
    """Return a `nav` setting without the untitled entries of some pages, and without sections that become empty."""
    kept = []
    for entry in nav:
        if isinstance(entry, dict) and len(entry) == 1:
            [(title, children)] = entry.items()
            if children and isinstance(children, list):
                if remaining := remove_untitled_entries(children, paths):
                    kept.append({title: remaining})
                continue
        if _get_untitled_path(entry) not in paths:
            kept.append(entry)
    return kept


def _get_untitled_path(entry: object) -> str:
    """Return the path of a `nav` entry that has no title, or else ""."""
    # literate-nav lists the pages of a directory as `{None: path}`.
    path = entry.get(None) if isinstance(entry, dict) else entry
    return path if isinstance(path, str) else ""


def place_subpages(files: Files, parents: Mapping[str, str]) -> None:
    """Let each unlisted subpage open the section of the page that it belongs to. `parents` has that page's path."""
    pages = {file.src_uri: file.page for file in files.documentation_pages()}
    for src_uri, parent_uri in parents.items():
        page, parent = pages.get(src_uri), pages.get(parent_uri)
        if page and parent and page.parent is None:
            page.parent = parent.parent


def unindent_navigation(html: str) -> str:
    """Remove the indentation of the menus on a large page. In Material, indentation is a third of their HTML."""
    if len(html) <= _LARGE_PAGE:
        return html
    reference_start = html.find('<div class="apiglot')
    if reference_start < 0:
        return html
    start = html.find("<nav", 0, reference_start)
    end = html.rfind("</nav>", 0, reference_start)
    if not 0 <= start < end:
        return html
    return html[:start] + _INDENTATION.sub("\n", html[start:end]) + html[end:]


def _ensure_section(directory: str, sections: dict[str, Section], titles: Mapping[str, str]) -> Section:
    """Return the section of the nearest directory that has a title, and create it and its parents if needed."""
    if directory in sections:
        return sections[directory]
    parent = _ensure_section(posixpath.dirname(directory), sections, titles)
    if directory not in titles:
        return parent
    sections[directory] = _add_section(parent, titles[directory])
    return sections[directory]


def _add_section(parent: Section, title: str) -> Section:
    section = Section(title, [])
    _append(parent, section)
    return section


def _create_root(nav: Navigation, index: Page, title: str) -> Section:
    """Put the index page into a section of its own in `nav`, and return that section."""
    # mkdocs-section-index has made a section of the page.
    if isinstance(index, Section):
        return index
    parent = index.parent
    # The host has given the index page a section of its own.
    if parent is not None and len(parent.children) == 1:
        return parent
    section = Section(index.title or title, [])
    siblings = parent.children if parent else nav.items
    for position, item in enumerate(siblings):
        if item is index:
            siblings[position] = section
            break
    else:
        siblings.append(section)
    section.parent = parent
    _append(section, index)
    return section


def _append(section: Section, item: StructureItem) -> None:
    section.children.append(item)
    item.parent = section
