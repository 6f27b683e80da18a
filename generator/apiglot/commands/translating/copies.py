"""Count the hand-written pages that each language has left to translate, for `apiglot sync`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from apiglot.errors import ConfigError
from apiglot.listing.copies import compare_copies, list_copy_locales
from apiglot.output import format_count
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.state import ProjectState


def describe_pending_copies(project: ProjectState) -> Iterator[str]:
    """Yield a line for each language with pages that are untranslated or known to be behind, with `page_fallback`."""
    root, config = project.root, project.config
    locales = list_copy_locales(config) if config.page_fallback else []
    if not locales:
        return
    try:
        source, *folders = (read_folder(root, config, code) for code in (config.source_locale, *locales))
    except ConfigError:
        return  # Nothing tells which pages are published. `check` and the build report the settings.
    for locale, folder in zip(locales, folders, strict=True):
        states = Counter(copy.state for copy in compare_copies(root, config, locale, folder, source))
        parts = []
        if states["untranslated"]:
            parts.append(f"{format_count(states['untranslated'], 'page')} to translate")
        if states["behind"]:
            parts.append(f"{format_count(states['behind'], 'page')} behind the original")
        if parts:
            yield f"{locale}: {', '.join(parts)}; see the translation status page"
