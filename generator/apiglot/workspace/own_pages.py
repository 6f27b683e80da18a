"""Find the project's own pages that its descriptions link to, in the reader's language or else the source language."""

from __future__ import annotations

import os
import posixpath
from collections.abc import Collection, Iterator
from pathlib import Path

from apiglot.config import ConfigFile
from apiglot.document.own_pages import OwnPages, iter_link_names, list_page_names
from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page
from apiglot.listing.settings import SiteSettings
from apiglot.workspace.site_settings import read_site_settings
from apiglot.writers.pages.snippets import is_partial


def find_own_pages(root: Path, config: ConfigFile, paths: Collection[str], locale: str) -> OwnPages:
    """Return the published pages among the `paths` that descriptions link to, as they are on disk now.

    Other pages are left out, so adding one of them changes neither a Document nor the build cache.
    """
    if not paths or not config.site:
        return OwnPages()
    docs = posixpath.normpath(config.paths.docs)
    prefixes = tuple(prefix for code in config.locale_codes for prefix in (f"{docs}/{code}/", f"{code}/"))
    names = {name for path in paths for name in iter_link_names(path, prefixes)}

    files: dict[str, str] = {}
    # The reader's language comes last, so that its page replaces that of the source language.
    for code in dict.fromkeys((config.source_locale, locale)):
        if code in config.locale_codes:
            for src_uri in _list_published_pages(root, root / docs / code, names):
                files |= dict.fromkeys(list_page_names(src_uri), f"{code}/{src_uri}")
    return OwnPages(prefixes=prefixes, files=files) if files else OwnPages()


def _list_published_pages(root: Path, folder: Path, names: set[str]) -> list[str]:
    """Return the hand-written pages in the folder of a locale that have one of the names."""
    named = (src_uri for src_uri in _iter_pages(folder) if names.intersection(list_page_names(src_uri)))
    written = [src_uri for src_uri in sorted(named) if _is_handwritten(folder / src_uri)]
    if not written:
        return []
    try:
        settings = read_site_settings(root, folder.name)
    except ConfigError:
        settings = SiteSettings({})  # `check` and the build report it.
    return list(filter(settings.is_published, written))


def _iter_pages(folder: Path) -> Iterator[str]:
    """Yield the pages as MkDocs finds them. A path that is spelled in another case must not exist on any system."""
    for parent, _, names in os.walk(folder, followlinks=True):
        prefix = "".join(f"{part}/" for part in Path(parent).relative_to(folder).parts)
        for name in names:
            is_shadowed = name == "README.md" and "index.md" in names
            if name.endswith(".md") and not is_shadowed and not is_partial(prefix + name):
                yield prefix + name


def _is_handwritten(file: Path) -> bool:
    try:
        return not is_generated_page(file.read_bytes())
    except OSError:
        return False  # Such as a symbolic link whose target is gone.
