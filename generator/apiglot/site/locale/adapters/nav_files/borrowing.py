"""Give a language the nav files of the source language, for each folder in which it has none.

docs/en/.pages may list tax.md, which Ukrainian excludes, and cannot list docs/uk/visa.md. The plugin would stop at the
first and hide the second. So it gets a version of the file without tax.md, and with visa.md at the end.
"""

import glob
import re
from collections.abc import Iterable
from pathlib import PurePosixPath

import yaml
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import Files, InclusionLevel
from mkdocs.structure.nav import Navigation

from apiglot.files.ownership.signatures import is_generated_page
from apiglot.listing.files import is_page
from apiglot.site.locale.adapters.file_paths import store_generated_files
from apiglot.site.locale.adapters.nav_files.syntax import (
    AWESOME_NAV,
    LIST_KEYS,
    find_nav_plugins,
    parse_nav_file,
    split_entry,
)
from apiglot.site.locale.folders import BorrowedFile, SiteFolders

_REST = "..."
"""In awesome-pages, the pages that no entry names. A filter can follow: `... | *.md`."""


def borrow_nav_files(folders: SiteFolders, nav: Navigation, files: Files, config: MkDocsConfig) -> None:
    """Add the files to a build. Call it with MkDocs' own navigation, once plugins have settled the pages."""
    own, source = folders.folder(folders.locale), folders.folder(folders.lender)
    has_own_nav = own.settings.values.get("nav") != source.settings.values.get("nav")
    for file_name, plugin in find_nav_plugins(own.settings).items():
        adapter = _Adapter(plugin, folders, nav, files)
        for path in map(PurePosixPath, sorted(source.names)):
            src_uri = str(path)
            if path.name != file_name or src_uri in own.names:
                continue
            if unadapted := files.get_file_from_path(src_uri):
                files.remove(unadapted)
            if has_own_nav:
                continue
            content = adapter.adapt_file(source.read(src_uri), path.parent)
            file = BorrowedFile.generated(config, src_uri, content=content, inclusion=InclusionLevel.EXCLUDED)
            file.generated_by = "apiglot"
            store_generated_files([file], folders, config)
            files.append(file)


class _Adapter:
    """Adapts the files of one plugin to the pages of one language."""

    def __init__(self, plugin: str, folders: SiteFolders, nav: Navigation, files: Files) -> None:
        self._is_awesome_nav = plugin == AWESOME_NAV
        # awesome-nav starts from the files, and awesome-pages from MkDocs' navigation.
        if self._is_awesome_nav:
            pages = {file.src_uri for file in files.documentation_pages(inclusion=InclusionLevel.is_in_nav)}
        else:
            pages = {page.file.src_uri for page in nav.pages}
        self._listable = _add_folders(pages)
        self._published = _add_folders(file.src_uri for file in files if file.inclusion.is_included())
        own, source = folders.folder(folders.locale), folders.folder(folders.lender)
        self._in_source = _add_folders(source.names)
        self._replaced = folders.listing(folders.locale).replaced
        # A build of one language does not generate the reference of the source language.
        own_only = {
            name for name in (pages & own.published) - source.published if not is_generated_page(own.read(name))
        }
        shared = (pages - own_only) | set(filter(is_page, source.published))
        self._own_only = _add_folders(own_only) - _add_folders(shared)
        """The pages and folders that only this language has."""
        self._additions = sorted(self._own_only - _add_folders(self._replaced.values()))
        """Those of them that do not take the place of a page of the source language."""

    def adapt_file(self, content: bytes, folder: PurePosixPath) -> bytes:
        """Return the content for this language. An invalid file stays as it is, for the plugin to report."""
        values = parse_nav_file(content)
        key = next((key for key in LIST_KEYS if isinstance(values.get(key), list)), "")
        if not key:
            return content
        entries = self._adapt_list(values[key], folder)
        if key == "nav" and not _has_rest(entries):
            entries += self._list_additions(folder, folder)
        return yaml.safe_dump(values | {key: _separate_rests(entries) if key == "nav" else entries}).encode()

    def _adapt_list(self, entries: list[object], folder: PurePosixPath) -> list[object]:
        adapted: list[object] = []
        subfolders = set()
        for entry in entries:
            title, target = split_entry(entry)
            if isinstance(target, list):
                target = self._adapt_list(target, folder)
            elif isinstance(target, str):
                subfolders.add((folder / target).parent)
                target = self._adapt_target(target, folder, has_title=bool(title))
            elif isinstance(target, dict) and "glob" in target:
                target = target | {"ignore_no_matches": True}
            if target:
                adapted.append({title: target} if title else target)
        # In awesome-nav, `Ports: [ports/dover.md]` can be the only place for the pages of ports/.
        if self._is_awesome_nav:
            for subfolder in sorted(subfolders - {folder}):
                adapted += self._list_additions(subfolder, folder)
        return adapted

    def _adapt_target(self, target: str, folder: PurePosixPath, *, has_title: bool) -> object:
        """Return the target of an entry in this language, or None to drop the entry."""
        path = folder / target
        if path in self._listable or _is_rest(target):
            return target
        if str(path) in self._replaced:
            return self._name_replacement(path, folder)
        if not has_title:
            return _format_optional_glob(target) if self._is_awesome_nav else None
        # Both plugins make a link of a titled entry that they cannot find. Only awesome-nav lets MkDocs resolve it.
        is_url = ":" in target or target.startswith("/")
        is_published = PurePosixPath(target) in self._published
        is_working_link = is_published and (self._is_awesome_nav or not is_page(target))
        names_file = is_page(target) or path in self._in_source
        return target if is_url or is_working_link or not names_file else None

    def _name_replacement(self, path: PurePosixPath, folder: PurePosixPath) -> str | None:
        """Return the language's own name for a page, such as index.md for README.md, or ports for ports.md."""
        page = PurePosixPath(self._replaced[str(path)])
        sibling = next((each for each in (page, *page.parents) if each.parent == path.parent), None)
        # A page that both languages have has its own entry.
        return str(sibling.relative_to(folder)) if sibling and sibling in self._own_only else None

    def _list_additions(self, parent: PurePosixPath, folder: PurePosixPath) -> list[object]:
        """Return entries for the additions in `parent`. They are patterns, which skip a page that is listed already."""
        paths = [path for path in self._additions if path.parent == parent]
        if self._is_awesome_nav:
            return [_format_optional_glob(glob.escape(str(path.relative_to(folder)))) for path in paths]
        names = "|".join(re.escape(path.name) for path in paths)
        return [f"{_REST} | regex=^({names})$"] if names else []


def _format_optional_glob(pattern: str) -> dict[str, object]:
    return {"glob": pattern, "ignore_no_matches": True}


def _has_rest(entries: list[object]) -> bool:
    """Return whether a list has `...` at any depth. A filtered `...` would take pages away from it."""
    targets = [split_entry(entry)[1] for entry in entries]
    return _REST in targets or any(_has_rest(target) for target in targets if isinstance(target, list))


def _separate_rests(entries: list[object]) -> list[object]:
    """Put an empty group, which layout.py removes, between a `...` and a following `...` or group.

    In this language, a `...` may match nothing. awesome-pages 2.10 then fails to expand the next entry.
    """
    separated: list[object] = []
    for entry in entries:
        title, target = split_entry(entry)
        if separated and _is_rest(separated[-1]) and (_is_rest(entry) or isinstance(target, list)):
            separated.append({"": []})
        separated.append({title: _separate_rests(target)} if isinstance(target, list) else entry)
    return separated


def _is_rest(entry: object) -> bool:
    return isinstance(entry, str) and entry.startswith(_REST)


def _add_folders(src_uris: Iterable[str]) -> set[PurePosixPath]:
    """Return some files together with all the folders above them."""
    paths = set(map(PurePosixPath, src_uris))
    return paths.union(*(path.parents for path in paths))
