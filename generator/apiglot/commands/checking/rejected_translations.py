"""Find the translations that readers see although `check` rejects them. A strict build stops at these."""

from __future__ import annotations

from apiglot.commands.checking.cached_results import CachedResults
from apiglot.commands.checking.settings import apply_check_settings
from apiglot.i18n.checks.locale import check_selected_translations
from apiglot.i18n.checks.reuse import Hits, select_shared_inputs
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.workspace.state import ProjectState


def list_rejected_translations(project: ProjectState, locale: str) -> list[str]:
    """Return a line for each error in a published translation, with the ignores and levels of the settings.

    The drafts that `publish_drafts` shows are not among them, because pages omit a draft that has an error.
    """
    stored = project.languages.catalogs.of(locale) if locale in project.languages.targets else ()
    catalogs = [catalog for catalog in stored if catalog.domain != ARCHIVE]
    places: set[tuple[str, int]] = set()
    for catalog in catalogs:
        places.update((catalog.where, entry.lineno) for entry in catalog.entries if entry.is_published)
    if not places:
        return []
    context = project.languages.check_context(locale)
    # These are the results of `check`. Saving them here would drop those of its other texts.
    hits = CachedResults(project.root, f"hits-{locale}", Hits, select_shared_inputs(context))
    findings = apply_check_settings(project, check_selected_translations(catalogs, places, context, hits.recall))
    errors = (finding for finding in findings if finding.severity == "error" and (finding.file, finding.line) in places)
    return [f"{error.file}:{error.line}: {error.check}: {error.advice}" for error in errors]
