"""Find the translations that readers see although `check` rejects them. Nothing publishes a locale that has one."""

from __future__ import annotations

from collections.abc import Sequence

from msgspec.structs import replace

from apiglot.commands.checking.settings import apply_check_settings
from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.registry import CATEGORIES, IDS_BY_NAME
from apiglot.errors import RejectedTranslationError
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.po.entries import PoEntry
from apiglot.workspace.state import ProjectState

_NOT_ABOUT_TEXTS = {
    id_ for name in ("Model", "Catalogs", "Pages", "Links and site settings") for id_ in CATEGORIES[name]
}


def list_rejected_translations(project: ProjectState, locale: str) -> list[str]:
    """Return a line for each error in a published translation, with the ignores and levels of the settings.

    The drafts that `publish_drafts` shows are not among them, because pages omit a draft that has an error.
    """
    stored = project.languages.catalogs.of(locale) if locale in project.languages.targets else ()
    catalogs = [catalog for catalog in stored if catalog.domain != ARCHIVE]
    published = [(catalog.where, entry) for catalog in catalogs for entry in catalog.entries if entry.is_published]
    if not published:
        return []
    from apiglot.i18n.checks.locale import check_selected_translations  # noqa: PLC0415 - slow to load
    from apiglot.i18n.checks.text_checks import SEPARATE_CHECKS  # noqa: PLC0415

    context = project.languages.check_context(locale)
    raised = _list_raised_text_checks(project)
    if raised <= SEPARATE_CHECKS.keys():
        context = replace(context, errors_only=True, raised=tuple(sorted(raised)))
    # An old release shows no later message, and lacks the context in which `check` accepts it.
    places = {(where, entry.lineno): entry for where, entry in published if entry.key in context.paths}
    findings = apply_check_settings(project, check_selected_translations(catalogs, places, context))
    errors = (finding for finding in findings if finding.severity == "error" and (finding.file, finding.line) in places)
    return [_describe(error, places[error.file, error.line]) for error in errors]


def _describe(error: Finding, entry: PoEntry) -> str:
    # A model-written draft is published although it is fuzzy.
    withdraw = "add the comment `# Doubtful:`" if entry.fuzzy else "flag it `fuzzy`"
    ways_out = f"Correct it, or {withdraw} to leave it out. If it is right, add `# apiglot-ignore: {error.check}`"
    return f"{error.file}:{error.line}: {error.check}: {error.advice.rstrip('.')}. {ways_out}"


def refuse_rejected(lines: Sequence[str]) -> None:
    """Raise a RejectedTranslationError if `list_rejected_translations` has returned any lines."""
    if lines:
        count = f" (1 of {len(lines)}; `apiglot check` lists all)" if len(lines) > 1 else ""
        raise RejectedTranslationError(f"nothing was published, because a translation has an error{count}: {lines[0]}")


def _list_raised_text_checks(project: ProjectState) -> set[str]:
    """Return the checks of translations that `checks.levels` turns into errors."""
    raised = (name for name, level in project.config.checks.levels.items() if level == "error")
    return {id_ for name in raised for id_ in IDS_BY_NAME.get(name, ())} - _NOT_ABOUT_TEXTS
