"""Count the hand-written pages that each language has left to translate, for `apiglot sync`."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from functools import partial

from apiglot.errors import ConfigError
from apiglot.listing.copies import compare_copies
from apiglot.output import format_count
from apiglot.workspace.locale_files import read_folder
from apiglot.workspace.state import ProjectState


def describe_pending_copies(project: ProjectState) -> Iterator[str]:
    """Yield a line for each language with pages that are untranslated or known to be behind, with `page_fallback`."""
    root, config = project.root, project.config
    if not config.page_fallback:
        return
    try:
        copies = compare_copies(root, config, partial(read_folder, root, config))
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
