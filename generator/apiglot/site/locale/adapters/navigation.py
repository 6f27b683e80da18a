"""Apply the Document's page order to MkDocs' automatic navigation, and nest a page's table of contents.

MkDocs mirrors the folders in alphabetical order, as in Reference > Apps > Deployment. `arrange_navigation` rewrites
that tree in passes: it drops unlisted pages, lifts the groups out of Reference, sorts and titles the items, nests
subpages, and hides a very long list of types. A section has no path, so `_first_path` identifies it by its first page.

With awesome-nav or awesome-pages, nav_files/ decides the order instead.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from html import escape

import msgspec
from mkdocs.plugins import get_plugin_logger
from mkdocs.structure import StructureItem
from mkdocs.structure.nav import Link, Navigation, Section
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import AnchorLink, TableOfContents

from apiglot.document import phrases
from apiglot.document.structure.sitemap import DEFINITIONS
from apiglot.fragments.theme_strings import HOME, Translator
from apiglot.indexes.records import Indexes, PageIndex
from apiglot.indexes.urls import OPERATIONS, REFERENCE
from apiglot.listing.files import COVERAGE_PAGE
from apiglot.model.suggestions import suggest_name
from apiglot.site.locale.folders import BorrowedFile
from apiglot.site.locale.home import INTRODUCTION

_log = get_plugin_logger(__name__)
MAX_LISTED = 50
"""The sidebar is part of every page. It lists no more types than this, and no more tags at its top level."""
MAX_SUBPAGES = 300
"""If a page has more subpages than this, the sidebar lists none of them. The page itself links to them."""


class _NavGroupSection(Section):
    """A section of several tags or API groups. Its title is already translated."""


class _IndexOnlySection(Section):
    """A section of which the sidebar shows only the index page, which links to the others."""

    def __init__(self, section: Section) -> None:
        super().__init__(section.title, section.children[:1])
        self.parent = section.parent
        self.all_children = section.children
        for child in self.all_children:
            child.parent = self


class _SubpageSection(_IndexOnlySection):
    """A tag or a shared type with its subpages. The sidebar has plain links to them, so it is the same on each."""

    def __init__(self, page: Page, subpages: list[Page], indexes: Indexes) -> None:
        section = Section(str(page.title), [page, *subpages])
        section.parent = page.parent
        super().__init__(section)
        # The theme takes an index page for the link of its section. The page's URL is already settled.
        page.file.name = "index"
        if len(subpages) > MAX_SUBPAGES:
            return
        for subpage in subpages:
            link = Link(_title_subpage(subpage, indexes[subpage.file.src_uri]), subpage.url)
            link.parent = self
            self.children.append(link)


def arrange_navigation(
    nav: Navigation,
    indexes: Indexes,
    translate: Translator,
    *,
    order: Callable[[list[StructureItem]], list[StructureItem]] | None = None,
) -> None:
    """Sort and name the navigation in place: the home page, the reference, then users' pages by title.

    The groups replace the `reference` folder, which saves readers a click. The coverage page is left out, because every
    page's footer links to it. All pages must have been read, since their titles are needed.

    `order` replaces the passes that lift, sort and title the items, for a navigation that a plugin has ordered.
    """
    subpages = find_subpages(nav, indexes)
    nested = {page.file.src_uri for pages in subpages.values() for page in pages}

    items = _drop_unlisted_pages(nav.items, nested)
    items = order(items) if order else _arrange(_list_top_level(items, indexes), None, indexes, translate)
    items = _nest_subpages(items, subpages, indexes)
    nav.items = [_collapse_definitions(item) for item in items]
    if nav.homepage:
        nav.homepage.title = translate(phrases.OVERVIEW.msgid if INTRODUCTION in nav.homepage.meta else HOME)
    link_pages(nav)


def link_pages(nav: Navigation) -> None:
    """List the pages in the order of the items, and give each its previous and next one."""
    nav.pages = list(iter_pages(nav.items))
    for number, page in enumerate(nav.pages):
        page.previous_page = nav.pages[number - 1] if number > 0 else None
        page.next_page = nav.pages[number + 1] if number + 1 < len(nav.pages) else None


def find_subpages(nav: Navigation, indexes: Indexes) -> dict[str, list[Page]]:
    """Return the pages that belong below another, such as a tag's operations, by that page's `src_uri`."""
    pages = {page.file.src_uri: page for page in iter_pages(nav.items)}
    subpages: dict[str, list[Page]] = {}
    for src_uri in sorted(indexes, key=lambda uri: indexes[uri].position):
        parent = indexes[src_uri].nav_parent
        if src_uri in pages and parent in pages:
            subpages.setdefault(parent, []).append(pages[src_uri])
    return subpages


def _list_top_level(items: list[StructureItem], indexes: Indexes) -> list[StructureItem]:
    top_level: list[StructureItem] = []
    for item in items:
        if isinstance(item, Section) and _first_path(item).startswith(REFERENCE):
            top_level += _lift_reference(item.children, indexes)
        elif _first_path(item) != COVERAGE_PAGE:
            top_level.append(item)
    return top_level


def _lift_reference(items: list[StructureItem], indexes: Indexes) -> Iterator[StructureItem]:
    """Yield the items of the reference, with the tags of a REST API and their groups in place of their folder."""
    others = []
    for item in items:
        if not (isinstance(item, Section) and _first_path(item).startswith(OPERATIONS)):
            others.append(item)
            continue
        item.children = gather_nav_groups(item.children, indexes)
        yield from item.children if can_lift_tags(item) else [item]
    yield from gather_nav_groups(others, indexes)


def can_lift_tags(operations: Section) -> bool:
    """Return whether the tags can replace their folder. A user's own index page makes it a section."""
    return len(operations.children) <= MAX_LISTED and not any(map(_is_index, operations.children))


def gather_nav_groups(items: list[StructureItem], indexes: Indexes) -> list[StructureItem]:
    """Return the items with those of each `nav_group` in one section."""
    others: list[StructureItem] = []
    sections: dict[str, Section] = {}
    for item in items:
        path = _first_path(item)
        title = indexes[path].nav_group if path in indexes else ""
        if title:
            sections.setdefault(title, _NavGroupSection(escape(title), [])).children.append(item)
            item.parent = sections[title]
        else:
            others.append(item)
    return [*others, *sections.values()]


def _collapse_definitions(item: StructureItem) -> StructureItem:
    """Reduce the section of common definitions to its index page if it has too many for the sidebar."""
    if isinstance(item, Section) and len(item.children) > MAX_LISTED and _first_path(item) == DEFINITIONS:
        return _IndexOnlySection(item)
    return item


def _nest_subpages(
    items: list[StructureItem], subpages: Mapping[str, list[Page]], indexes: Indexes
) -> list[StructureItem]:
    """Replace each page that has subpages with a section."""
    nested: list[StructureItem] = []
    for item in items:
        if isinstance(item, Section):
            item.children = _nest_subpages(item.children, subpages, indexes)
        if isinstance(item, Page) and item.file.src_uri in subpages:
            create_section = create_kind_section if is_kind(item) else _SubpageSection
            nested.append(create_section(item, subpages[item.file.src_uri], indexes))
        else:
            nested.append(item)
    return nested


def is_kind(parent: Page) -> bool:
    """Return whether a page with subpages is a kind, and not a tag or a shared type."""
    return not parent.file.src_uri.startswith((OPERATIONS, DEFINITIONS.removesuffix("index.md")))


def create_kind_section(page: Page, subpages: list[Page], indexes: Indexes) -> Section:
    """List a kind's few subpages as pages, not plain links, so that the sidebar on a phone has their contents."""
    section = Section(str(page.title), [page, *subpages])
    section.parent, page.parent = page.parent, section
    page.file.name = "index"  # As in `_SubpageSection`.
    for subpage in subpages:
        subpage.title = _title_subpage(subpage, indexes[subpage.file.src_uri])
        subpage.parent = section
    return section


def _title_subpage(page: Page, index: PageIndex) -> str:
    title = escape(index.nav_title) or str(page.title)
    # The subpage of an operation has its method here, and that of a type has none.
    for anchor in index.methods:
        title = _label_operation(title, anchor, index.methods, index.webhooks)
        if anchor in index.deprecated:
            title = _strike_out(title, index.deprecated[anchor])
    return title


def is_linked_subpage(page: Page) -> bool:
    """Return whether the sidebar has a plain link to a page, which the theme does not mark as the current one."""
    return isinstance(page.parent, _SubpageSection) and not page.is_index


def _drop_unlisted_pages(items: list[StructureItem], subpages: set[str]) -> list[StructureItem]:
    """Remove subpages, the pages that only forward old links or repeat the home page, and the folders left empty."""
    kept = []
    for item in items:
        if isinstance(item, Section):
            item.children = _drop_unlisted_pages(item.children, subpages)
            if not item.children:
                continue
        if isinstance(item, Page):
            if "on_home_page" in item.meta:
                # The page is still built, and would link to the neighbours that MkDocs gave it.
                item.parent = item.previous_page = item.next_page = None
                continue
            if "forwards_anchors" in item.meta or item.file.src_uri in subpages:
                continue
        kept.append(item)
    return kept


def find_unlisting_section(page: Page) -> Section | None:
    """Return a page's section if the sidebar does not list the page, and so is the same for all its siblings."""
    return page.parent if isinstance(page.parent, _IndexOnlySection) and not page.is_index else None


def _arrange(
    items: list[StructureItem], parent: Section | None, indexes: Indexes, translate: Translator
) -> list[StructureItem]:
    """Give items their parent and title at every level, and return them sorted."""
    for item in items:
        item.parent = parent
        if isinstance(item, Section):
            item.children = _arrange(item.children, item, indexes, translate)
            index_pages = [child for child in item.children if _is_index(child)]
            if index_pages:
                item.title = str(index_pages[0].title)
            elif not isinstance(item, _NavGroupSection):
                item.title = translate(item.title)
        elif (index := indexes.get(_first_path(item))) and index.nav_title:
            item.title = escape(index.nav_title)

    def order(item: StructureItem) -> tuple[bool, bool, int, str]:
        return *rank_item(item, parent, indexes), "" if _is_index(item) else str(item.title)

    return apply_nav_sections(sorted(items, key=order), parent)


def rank_item(item: StructureItem, parent: Section | None, indexes: Indexes) -> tuple[bool, bool, int]:
    """Return a key that sorts the folder's index page first, then the reference in its own order, then other pages."""
    path = _first_path(item)
    # The top level also has the index of the reference, which must not displace the home page.
    is_lifted = parent is None and "/" in path
    is_first = _is_index(item) and not is_lifted
    position = indexes[path].position if path in indexes else len(indexes)
    return not is_first, not path.startswith(REFERENCE), position


def apply_nav_sections(items: list[StructureItem], parent: Section | None) -> list[StructureItem]:
    """Group a folder's items by the `nav_sections` in its index page's front matter. Unlisted items come last.

    `nav_sections: {Basics: [install.md]}` puts that page into a section "Basics".
    """
    index = items[0] if items else None
    if not isinstance(index, Page) or not index.is_index or "nav_sections" not in index.meta:
        return items
    uri = index.file.src_uri
    try:
        layout = msgspec.convert(index.meta["nav_sections"], dict[str, list[str]])
    except msgspec.ValidationError:
        _log.warning(
            "Doc file '%s': nav_sections must map titles to lists of pages, such as `Basics: [install.md]`", uri
        )
        return items
    depth = uri.count("/")
    # At the top level, the groups of the reference all have the name of their shared folder.
    unlisted: dict[str, list[StructureItem]] = {}
    for item in items[1:]:
        name_in_folder = _first_path(item).split("/")[depth]
        unlisted.setdefault(name_in_folder, []).append(item)
    known = tuple(unlisted)
    sections = []
    for title, entries in layout.items():
        section = Section(escape(title), [])
        section.parent = parent
        for entry in entries:
            name = entry.removeprefix("./").removesuffix("/")
            if name in unlisted:
                section.children += unlisted.pop(name)
            # The source language may list a page that this one excludes. Its own build reports a mistake.
            elif not isinstance(index.file, BorrowedFile):
                _warn_of_entry(uri, name, known)
        for child in section.children:
            child.parent = section
        if section.children:
            sections.append(section)
    remaining = [item for group in unlisted.values() for item in group]
    return [index, *sections, *remaining]


def _warn_of_entry(uri: str, name: str, known: tuple[str, ...]) -> None:
    if name in known:
        _log.warning("Doc file '%s': nav_sections lists %r twice; remove one", uri, name)
    else:
        hint = suggest_name(name, known) or "; list only the other pages and subfolders of this folder"
        _log.warning("Doc file '%s': unknown page %r in nav_sections%s", uri, name, hint)


def _is_index(item: StructureItem) -> bool:
    return isinstance(item, Page) and item.is_index


def _first_path(item: StructureItem) -> str:
    return next((page.file.src_uri for page in iter_pages([item])), "")


def iter_pages(items: Iterable[StructureItem]) -> Iterator[Page]:
    """Yield the pages of a navigation in order."""
    for item in items:
        if isinstance(item, Page):
            yield item
        # mkdocs-section-index makes items that are both.
        if isinstance(item, Section):
            yield from iter_pages(item.all_children if isinstance(item, _IndexOnlySection) else item.children)


def label_operations(page: Page, methods: Mapping[str, str], webhooks: Mapping[str, str]) -> None:
    """Put each operation's method before its title in a page's table of contents.

    operations.css shows that table below the page's entry in the sidebar, which leaves its column to the samples.
    """
    for entry in _walk_contents(page.toc):
        is_labelled = entry.title.startswith("<b ")
        if entry.id in methods and not is_labelled:
            entry.title = _label_operation(entry.title, entry.id, methods, webhooks)


def _walk_contents(entries: Iterable[AnchorLink]) -> Iterator[AnchorLink]:
    for entry in entries:
        yield entry
        yield from _walk_contents(entry.children)


def _label_operation(title: str, anchor: str, methods: Mapping[str, str], webhooks: Mapping[str, str]) -> str:
    """Return `<b data-method="GET">GET</b> <span>List pets</span>`. A webhook's label replaces its method."""
    method = escape(methods[anchor])
    title = title.removeprefix(f"{method} ")
    if anchor in webhooks:
        return f'<b data-method="event">{escape(webhooks[anchor])}</b> <span>{title}</span>'
    return f'<b data-method="{method}">{method}</b> <span>{title}</span>'


def mark_deprecated(page: Page, words: Mapping[str, str]) -> None:
    """Mark the deprecated operations that `label_operations` has labelled. `words` has the mark by their anchor."""
    for entry in _walk_contents(page.toc):
        is_marked = "<s>" in entry.title
        if entry.id in words and not is_marked:
            entry.title = _strike_out(entry.title, words[entry.id])


def _strike_out(label: str, word: str) -> str:
    """Strike out the title in a result of `_label_operation`, and put `word` after it."""
    method, _, title = label.removesuffix("</span>").partition("<span>")
    return f'{method}<span><s>{title}</s> <small class="deprecated">{escape(word)}</small></span>'


def nest_contents(contents: TableOfContents, parents: Mapping[str, str]) -> None:
    """Move each entry of a table of contents below its parent, if the two are siblings."""
    for siblings in (contents.items, *(top.children for top in contents.items)):
        by_anchor = {entry.id: entry for entry in siblings}
        for entry in tuple(siblings):
            parent = by_anchor.get(parents.get(entry.id, ""))
            if parent is not None and parent is not entry:
                # A nested object is named by its path, which starts with its parent's.
                entry.title = entry.title.removeprefix(f"{parent.title}.")
                parent.children.append(entry)
                siblings.remove(entry)
