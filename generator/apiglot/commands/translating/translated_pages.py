"""Count the hand-written pages that each language has left to translate, for `apiglot sync`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from functools import cache, partial

from apiglot.errors import ConfigError
from apiglot.files.ownership.signatures import is_generated_page
from apiglot.listing.files import Folder, is_page
from apiglot.listing.translated_pages import CHECKSUM_KEY, compare_translations
from apiglot.output import format_count
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.state import ProjectState
from apiglot.writers.pages.snippets import is_partial


def describe_pending_pages(project: ProjectState) -> Iterator[str]:
    """Yield a line for each language with pages that are untranslated or known to be behind, with `page_fallback`."""
    root, config = project.root, project.config
    if not config.page_fallback:
        return
    open_folder = cache(partial(read_folder, root, config))
    try:
        if all(_has_only_home_page(open_folder(locale)) for locale in config.locale_codes):
            return  # Most projects end here, and so `sync` does not have to load MkDocs.
        copies = compare_translations(root, config, open_folder)
    except ConfigError:
        return  # Nothing tells which pages are published. `check` and the build report the settings.
    for locale, pages in copies.items():
        states = Counter(page.state for page in pages)
        parts = []
        if states["untranslated"]:
            parts.append(f"{format_count(states['untranslated'], 'page')} to translate")
        if states["behind"]:
            parts.append(f"{format_count(states['behind'], 'page')} behind the original")
        if parts:
            yield f"{locale}: {', '.join(parts)}; see the translation status page"


def _has_only_home_page(folder: Folder) -> bool:
    """Return whether the only hand-written page is a home page without a checksum, which is never counted."""
    pages = (name for name in folder.names if is_page(name) and not is_partial(name))
    written = [name for name in pages if not is_generated_page(folder.read(name))]
    return written == ["index.md"] and CHECKSUM_KEY.encode() not in folder.read("index.md")
