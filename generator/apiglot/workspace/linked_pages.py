"""Find the project's own pages that its descriptions link to, in the reader's language or else the source language."""

import posixpath
from collections.abc import Collection
from pathlib import Path

from apiglot.config import ConfigFile
from apiglot.document.linked_pages import LinkedPages, iter_link_names, list_page_names
from apiglot.errors import ConfigError
from apiglot.files.ownership import is_generated_page
from apiglot.listing.files import scan_folder
from apiglot.listing.settings import SiteSettings
from apiglot.workspace.site_settings import read_site_settings


def find_linked_pages(root: Path, config: ConfigFile, paths: Collection[str], locale: str) -> LinkedPages:
    """Return the published pages among the `paths` that descriptions link to, as they are on disk now.

    Other pages are left out, so adding one of them changes neither a Document nor the build cache.
    """
    if not paths or not config.site:
        return LinkedPages()
    docs = posixpath.normpath(config.paths.docs)
    prefixes = tuple(prefix for code in config.locale_codes for prefix in (f"{docs}/{code}/", f"{code}/"))
    names = {name for path in paths for name in iter_link_names(path, prefixes)}

    files: dict[str, str] = {}
    # The reader's language comes last, so that its page replaces that of the source language.
    for code in dict.fromkeys((config.source_locale, locale)):
        if code in config.locale_codes:
            for src_uri in _list_published_pages(root, root / docs / code, names):
                files |= dict.fromkeys(list_page_names(src_uri), f"{code}/{src_uri}")
    return LinkedPages(prefixes=prefixes, files=files) if files else LinkedPages()


def _list_published_pages(root: Path, path: Path, names: set[str]) -> list[str]:
    """Return the hand-written pages in the folder of a locale that have one of the names."""
    try:
        settings = read_site_settings(root, path.name)
    except ConfigError:
        settings = SiteSettings({})  # `check` and the build report it.
    folder = scan_folder(path, settings)
    named = (uri for uri in folder.published if uri.endswith(".md") and names.intersection(list_page_names(uri)))
    return [src_uri for src_uri in sorted(named) if not is_generated_page(folder.read(src_uri))]
