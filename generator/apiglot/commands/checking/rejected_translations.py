"""Find the translations that readers see although `check` rejects them. A strict build stops at these."""

from __future__ import annotations

from msgspec.structs import replace

from apiglot.commands.checking.settings import apply_check_settings
from apiglot.diagnostics.registry import CATEGORIES, IDS_BY_NAME
from apiglot.i18n.checks.locale import check_selected_translations
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.workspace.state import ProjectState

_NOT_ABOUT_TEXTS = {*CATEGORIES["Model"], *CATEGORIES["Pages"], *CATEGORIES["Links and site settings"]}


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
    context = replace(project.languages.check_context(locale), errors_only=not _raises_text_checks(project))
    findings = apply_check_settings(project, check_selected_translations(catalogs, places, context))
    errors = (finding for finding in findings if finding.severity == "error" and (finding.file, finding.line) in places)
    return [f"{error.file}:{error.line}: {error.check}: {error.advice}" for error in errors]


def _raises_text_checks(project: ProjectState) -> bool:
    """Return whether `checks.levels` may turn a warning about a translation into an error."""
    raised = (name for name, level in project.config.checks.levels.items() if level == "error")
    return not all(_NOT_ABOUT_TEXTS.issuperset(IDS_BY_NAME.get(name, ())) for name in raised)
