"""Finish a navigation that awesome-pages or awesome-nav has built.

The plugin's order stands, and so do the titles in a language's own files. A title from a borrowed file is in the source
language, so a translated page replaces it with its own. The reference keeps its usual form unless a file orders it.
"""

import posixpath
from collections import defaultdict
from collections.abc import Collection, Iterator
from html import escape
from pathlib import PurePosixPath

from mkdocs.structure import StructureItem
from mkdocs.structure.files import File, Files
from mkdocs.structure.nav import Navigation, Section
from mkdocs.structure.pages import Page

from apiglot.fragments.theme_strings import API_REFERENCE, Translator
from apiglot.indexes.records import Indexes
from apiglot.indexes.urls import OPERATIONS, REFERENCE
from apiglot.listing.files import COVERAGE_PAGE
from apiglot.mkdocs_helpers import dirname_to_title
from apiglot.site.locale.adapters.nav_files.syntax import LIST_KEYS, ROOT, parse_nav_file, split_entry
from apiglot.site.locale.adapters.navigation import (
    apply_nav_sections,
    arrange_navigation,
    can_lift_tags,
    gather_nav_groups,
    iter_pages,
    rank_item,
)
from apiglot.site.locale.folders import BorrowedFile

_ORDER_KEYS = (*LIST_KEYS, "order", "order_by", "sort", "sort_type")
_REFERENCE = PurePosixPath(REFERENCE)
_OPERATIONS = PurePosixPath(OPERATIONS)
_FOLDER_LABELS = {_REFERENCE: API_REFERENCE, _OPERATIONS: "Operations"}
"""Built-in labels for the folders that no index page names: that of the reference is called "Contents"."""


class NavLayout:
    """What the nav files of one build have decided. A section is a folder, or a group such as `Basics: [start.md]`."""

    def __init__(self, file_names: Collection[str], files: Files, indexes: Indexes, translate: Translator) -> None:
        self._indexes = indexes
        self._translate = translate
        self._ordered_folders: set[PurePosixPath] = set()
        self._borrowed_folders: set[PurePosixPath] = set()
        self._listed: set[PurePosixPath] = set()
        self._own_titles: dict[PurePosixPath, list[str]] = defaultdict(list)
        self._borrowed_titles: dict[PurePosixPath, list[str]] = defaultdict(list)
        self._groups: set[tuple[PurePosixPath, str]] = set()
        """The folder of each group's file, and its title."""
        self._folders: dict[Section, PurePosixPath] = {}
        self._titled: set[Section] = set()
        """The sections whose title is from a file."""
        for file in files:
            if posixpath.basename(file.src_uri) in file_names:
                self._read_file(file)

    def _read_file(self, file: File) -> None:
        folder = PurePosixPath(file.src_uri).parent
        values = parse_nav_file(file.content_bytes)
        titles = self._own_titles
        if isinstance(file, BorrowedFile):
            self._borrowed_folders.add(folder)
            titles = self._borrowed_titles
        if any(values.get(key) for key in _ORDER_KEYS):
            self._ordered_folders.add(folder)
        if values.get("title"):
            titles[folder].append(str(values["title"]))
        for title, target in _iter_entries(values.get("nav") or values.get("arrange")):
            if isinstance(target, list):
                self._groups.add((folder, title))
            elif isinstance(target, str):
                self._listed.add(folder / target)
                if title:
                    titles[folder / target].append(title)

    def has_borrowed_title(self, page: Page) -> bool:
        """Return whether a page has the title that a file of the source language gives it."""
        return page.title in self._borrowed_titles[PurePosixPath(page.file.src_uri)]

    def restore_page_titles(self, nav: Navigation) -> None:
        """Let translated and generated pages take their own titles. Call it before they are read."""
        for page in nav.pages:
            if self.has_borrowed_title(page) and not isinstance(page.file, BorrowedFile):
                del page.title

    def finish(self, nav: Navigation, written_nav: object, *, is_automatic: bool) -> None:
        """Title the sections, and arrange a navigation that is not from `nav`. All pages must have been read."""
        _drop_empty_sections(nav.items)
        self._restore_section_titles(nav.items, ROOT)
        if is_automatic:
            arrange_navigation(nav, self._indexes, self._translate, order=lambda items: self._arrange(items, None))
            if nav.homepage:
                self._title_page(nav.homepage)
        else:
            self._title_reference_folders(written_nav)

    def _title_reference_folders(self, written_nav: object) -> None:
        """Title the folders that a `...` in `nav` adds, which would have their English names in every language."""
        written_titles = {title for title, _ in _iter_entries(written_nav)}
        for section, folder in self._folders.items():
            if section in self._titled or section.title in written_titles:
                continue
            if folder.is_relative_to(_REFERENCE) and section.title == dirname_to_title(folder.name):
                section.title = self._translate_title(section)

    def _restore_section_titles(self, items: list[StructureItem], folder: PurePosixPath) -> None:
        """Find the folder of each section, and translate borrowed titles."""
        for section in (item for item in items if isinstance(item, Section)):
            if (folder, section.title) in self._groups and not _repeats_parent(section):
                self._restore_section_titles(section.children, folder)
                if folder in self._borrowed_folders:
                    section.title = self._translate_title(section)
                continue
            path = self._folders[section] = self._find_folder(section, folder)
            self._restore_section_titles(section.children, path)
            own_titles = self._own_titles[path]
            if section.title in own_titles:
                self._titled.add(section)
            elif section.title in self._borrowed_titles[path]:
                self._titled.add(section)
                section.title = own_titles[0] if own_titles else self._translate_title(section)

    def _find_folder(self, section: Section, parent: PurePosixPath) -> PurePosixPath:
        """Return a section's folder, which MkDocs does not record. Its title selects a common parent of its pages."""
        folders = [posixpath.dirname(page.file.src_uri) for page in iter_pages([section])]
        deepest = PurePosixPath(posixpath.commonpath(folders)) if folders else parent
        for path in reversed(deepest.parents):
            titles = (path.name, dirname_to_title(path.name), *self._own_titles[path], *self._borrowed_titles[path])
            if parent in path.parents and section.title in titles:
                return path
        return deepest

    def _translate_title(self, section: Section) -> str:
        """Return the title of a section's translated index page, or else its own, translated if ui.po has it."""
        if label := _FOLDER_LABELS.get(self._folders.get(section, ROOT)):
            return self._translate(label)
        index = _find_index(section)
        if index and not isinstance(index.file, BorrowedFile):
            return str(index.title)
        translated = self._translate(section.title)
        # A title in a file can have HTML, which the translator escapes.
        return section.title if translated == escape(section.title) else translated

    def _arrange(self, items: list[StructureItem], parent: Section | None) -> list[StructureItem]:
        arranged = []
        for item in items:
            if isinstance(item, Section):
                item.children = self._arrange(item.children, item)
                if not item.children:
                    continue
                if item in self._folders and item not in self._titled:
                    index = _find_index(item)
                    item.title = str(index.title) if index else self._translate(item.title)
            elif isinstance(item, Page):
                if item.file.src_uri == COVERAGE_PAGE and PurePosixPath(COVERAGE_PAGE) not in self._listed:
                    continue
                self._title_page(item)
            arranged.append(item)

        folder = self._folders.get(parent) if parent else ROOT
        is_open = folder is not None and folder not in self._ordered_folders
        if is_open and folder and (folder == ROOT or folder.is_relative_to(_REFERENCE)):
            arranged = self._sort(arranged, parent)
        arranged = [lifted for item in arranged for lifted in self._lift(item)]
        for item in arranged:
            item.parent = parent
        return apply_nav_sections(arranged, parent) if is_open else arranged

    def _sort(self, items: list[StructureItem], parent: Section | None) -> list[StructureItem]:
        """Put the index page first, then the reference in its own order and groups. Other pages keep their order."""

        def rank(item: StructureItem) -> tuple[bool, bool, int]:
            return rank_item(item, parent, self._indexes)

        items = sorted(items, key=rank)
        if parent and self._folders[parent] in {_REFERENCE, _OPERATIONS}:
            # The tags have been grouped within their own folder.
            tags = [item for item in items if isinstance(item, Section) and self._folders.get(item) == _OPERATIONS]
            items = tags + gather_nav_groups([item for item in items if item not in tags], self._indexes)
        return sorted(items, key=rank)

    def _lift(self, item: StructureItem) -> list[StructureItem]:
        """Replace the folders of the reference and of its tags with their items, unless a file gives them a title."""
        if isinstance(item, Section) and item not in self._titled:
            folder = self._folders.get(item)
            if folder == _REFERENCE or (folder == _OPERATIONS and can_lift_tags(item)):
                return item.children
        return [item]

    def _title_page(self, page: Page) -> None:
        """awesome-nav cannot give a title to a generated page, because Apiglot has created it before."""
        index = self._indexes.get(page.file.src_uri)
        if titles := self._own_titles[PurePosixPath(page.file.src_uri)]:
            page.title = titles[0]
        elif index and index.nav_title:
            page.title = escape(index.nav_title)


def _iter_entries(entries: object) -> Iterator[tuple[str, object]]:
    """Yield the title and the target of the entries at any depth."""
    for entry in entries if isinstance(entries, list) else ():
        title, target = split_entry(entry)
        yield title, target
        yield from _iter_entries(target)


def _drop_empty_sections(items: list[StructureItem]) -> None:
    """Remove the groups whose patterns match no page of this language."""
    for item in items:
        if isinstance(item, Section):
            _drop_empty_sections(item.children)
    items[:] = [item for item in items if item.is_page or item.is_link or getattr(item, "children", None)]


def _repeats_parent(section: Section) -> bool:
    """Return whether a section is the folder in a group of the same name: `Reference: [cli.md, reference]`."""
    return section.parent is not None and section.parent.title == section.title


def _find_index(section: Section) -> Page | None:
    pages = (child for child in section.children if isinstance(child, Page))
    return next((page for page in pages if page.is_index and "/" in page.file.src_uri), None)
