"""Give MkDocs the files that a language borrows from the source language, and the settings that they need.

listing/files.py decides which files those are. borrowed_pages.py finishes the pages among them.
"""

import os
from pathlib import Path
from typing import Any

from mkdocs.config.defaults import MkDocsConfig
from mkdocs.structure.files import File, Files, InclusionLevel

from apiglot.listing.files import LocaleListing
from apiglot.mkdocs_helpers import ConfigDirPlaceholder, DocsDirPlaceholder, file_sort_key, set_exclusions
from apiglot.site.locale.adapters.private_api import add_blog_authors
from apiglot.site.locale.folders import BorrowedFile, SiteFolders
from apiglot.site.locale.inputs import loads_other_code
from apiglot.writers.pages.snippets import is_partial

ABOVE_LOCALE = "__apiglot_above__/"
"""Stands for `../` at the start of a file's URL, which MkDocs would drop. The plugin replaces it in the HTML."""


def add_borrowed_files(folders: SiteFolders, files: Files, config: MkDocsConfig) -> None:
    """Add the files before any other plugin runs, so that it treats them like the language's own."""
    listing = folders.listing(folders.locale)
    source = str(folders.docs / folders.lender)
    borrowed = []
    for src_uri in sorted(listing.borrowed | listing.meta_files):
        file = BorrowedFile(src_uri, source, config.site_dir, config.use_directory_urls)
        file.edit_uri = f"../{folders.lender}/{src_uri}"
        # As in the source language, the file replaces one of the theme.
        if of_theme := files.get_file_from_path(src_uri):
            files.remove(of_theme)
        files.append(file)
        borrowed.append(file)
    if loads_other_code(config):
        # The wildcards of literate-nav follow this list, and would put translated pages before borrowed ones.
        for page in sorted(files.documentation_pages(), key=file_sort_key):
            files.remove(page)
            files.append(page)
    # A hook may have excluded more than the configuration files do.
    set_exclusions(borrowed, config)
    for file in borrowed:
        if file.src_uri in listing.meta_files:
            file.inclusion = InclusionLevel.EXCLUDED
        # A language's own `nav` need not list what it has not translated.
        elif file.inclusion.is_in_nav() and (config.nav or file.src_uri in listing.unlisted):
            file.inclusion = InclusionLevel.NOT_IN_NAV
    add_blog_authors(config, source)
    if config.nav:
        config.nav = _adapt_nav(config.nav, listing)


def add_link_targets(folders: SiteFolders, files: Files, config: MkDocsConfig) -> None:
    """Let links resolve to the source language's files that are not borrowed, as they do in that language.

    These are excluded files without content, and are added after all other plugins have run, so none is published.
    """
    listing = folders.listing(folders.locale)
    for src_uri in sorted({*listing.excluded, *listing.left_in_source, *listing.replaced}):
        if is_partial(src_uri):
            continue  # No language knows a partial as a file.
        target = files.get_file_from_path(src_uri)
        if target is None:
            target = File.generated(config, src_uri, content="", inclusion=InclusionLevel.EXCLUDED)
            target.src_dir = str(folders.docs / folders.lender)
            target.abs_src_path = str(Path(target.src_dir, src_uri))
            files.append(target)
        if not target.inclusion.is_excluded():
            continue  # A plugin has published something there.
        if src_uri in listing.left_in_source:
            target.url = f"{ABOVE_LOCALE}{folders.lender}/{target.url}"
        elif replacement := files.get_file_from_path(listing.replaced.get(src_uri, "")):
            target.url = replacement.url


def _adapt_nav(item: Any, listing: LocaleListing) -> Any:
    """Return a part of `nav` with the language's own names for pages, and without those that it does not publish."""
    if isinstance(item, str):
        is_unpublished = item in listing.excluded or item in listing.left_in_source
        return None if is_unpublished else listing.replaced.get(item, item)
    if isinstance(item, list):
        return [adapted for child in item if (adapted := _adapt_nav(child, listing))]
    if isinstance(item, dict):
        return {title: adapted for title, child in item.items() if (adapted := _adapt_nav(child, listing))}
    return item


def add_source_snippets(folders: SiteFolders, config: MkDocsConfig) -> None:
    """Look for included files where the source language does, after the language's own `base_path`."""
    source_bases = folders.settings(folders.lender).list_snippet_folders()
    if not source_bases:
        return
    options = config.mdx_configs.setdefault("pymdownx.snippets", {"check_paths": True})
    own_bases = options.get("base_path", [])
    bases = list(own_bases) if isinstance(own_bases, list) else [own_bases]
    for base in source_bases:
        if isinstance(base, str | ConfigDirPlaceholder):
            folder: object = str(Path(config.config_file_path).absolute().parent / base)
        else:
            moved = _InSourceFolder(base, Path(config.docs_dir), folders.lender)
            folder = os.fspath(moved) if isinstance(base, DocsDirPlaceholder) else moved
        if folder not in bases:
            bases.append(folder)
    options["base_path"] = bases


class _InSourceFolder(os.PathLike[str]):
    """The folder of a `!relative` tag, moved to the source language. A bare tag means another folder on each page."""

    def __init__(self, base: os.PathLike[str], docs_dir: Path, source: str) -> None:
        self._base = base
        self._docs_dir = docs_dir
        self._source = source

    def __fspath__(self) -> str:
        return str(self._docs_dir.with_name(self._source) / os.path.relpath(self._base, self._docs_dir))
