"""Find the translations that `check` rejects and that would harm readers. Nothing publishes a locale that has one."""

from msgspec.structs import replace

from apiglot.commands.checking.settings import apply_check_settings
from apiglot.diagnostics.finding import Finding
from apiglot.diagnostics.registry import CATEGORIES, IDS_BY_NAME
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.workspace.state import ProjectState

_NOT_ABOUT_TEXTS = {
    id_ for name in ("Model", "Catalogs", "Pages", "Links and site settings") for id_ in CATEGORIES[name]
}
_HARMLESS = {"newline-different", "modifier-unknown"}
"""Pages ignore such a line break or modifier, so it stops a build only if `checks.levels` asks for that."""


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
    places = {(where, entry.lineno) for where, entry in published if entry.key in context.paths}
    findings = apply_check_settings(project, check_selected_translations(catalogs, places, context))
    errors = (finding for finding in findings if finding.severity == "error" and (finding.file, finding.line) in places)
    return [_describe(error) for error in errors if error.check not in _HARMLESS - raised]


def _describe(error: Finding) -> str:
    # The flag alone does not withdraw a model-written entry: pages show that as a draft.
    withdraw = "flag it `fuzzy` and add the comment `# Doubtful:`"
    ways_out = f"Correct it, or {withdraw} to leave it out. If it is right, add `# apiglot-ignore: {error.check}`"
    return f"{error.file}:{error.line}: {error.check}: {error.advice.rstrip('.')}. {ways_out}"


def _list_raised_text_checks(project: ProjectState) -> set[str]:
    """Return the checks of translations that `checks.levels` turns into errors."""
    raised = (name for name, level in project.config.checks.levels.items() if level == "error")
    return {id_ for name in raised for id_ in IDS_BY_NAME.get(name, ())} - _NOT_ABOUT_TEXTS
