"""Find the translations that `check` rejects and that would harm readers. Nothing publishes a locale that has one."""

from apiglot.commands.checking.settings import apply_check_settings
from apiglot.diagnostics.finding import Finding
from apiglot.i18n.extraction.texts import ARCHIVE
from apiglot.i18n.po.entries import is_guide_text
from apiglot.workspace.state import ProjectState


def list_rejected_translations(project: ProjectState, locale: str) -> list[str]:
    """Return a line for each error in a published translation, with the ignores and levels of the settings.

    The drafts that `publish_drafts` shows are not among them, because pages omit a draft that has an error.
    Nor are the blocks of hand-written pages, for the same reason; see guides/refusals.py.
    """
    stored = project.languages.catalogs.of(locale) if locale in project.languages.targets else ()
    catalogs = [catalog for catalog in stored if catalog.domain != ARCHIVE]
    published = [(catalog.where, entry) for catalog in catalogs for entry in catalog.entries if entry.is_published]
    if not published:
        return []
    from apiglot.i18n.checks.guide_refusals import (  # noqa: PLC0415 - slow to load
        HARMLESS_ERRORS,
        list_raised_text_checks,
        narrow_to_errors,
        needs_every_check,
    )

    raised = list_raised_text_checks(project.config)
    # The context is slow to collect, and a language may have translated only its guides.
    if not needs_every_check(raised) and all(is_guide_text(entry.key) for _, entry in published):
        return []
    from apiglot.i18n.checks.locale import check_selected_translations  # noqa: PLC0415

    context = narrow_to_errors(project.languages.check_context(locale), raised)
    places = set()
    for where, entry in published:
        # An old release shows no later message, and lacks the context in which `check` accepts it.
        if entry.key not in context.paths:
            continue
        # A page checks one block at a time, so it misses a raised check that needs the API or other translations.
        if is_guide_text(entry.key) and (
            context.errors_only or project.languages.guide_checks(locale).find_refusal(entry)
        ):
            continue
        places.add((where, entry.lineno))
    if context.errors_only:  # No check of one translation against another gives an error then.
        files = {where for where, _ in places}
        catalogs = [catalog for catalog in catalogs if catalog.where in files]
    findings = apply_check_settings(project, check_selected_translations(catalogs, places, context))
    errors = (finding for finding in findings if finding.severity == "error" and (finding.file, finding.line) in places)
    return [_describe(error) for error in errors if error.check not in HARMLESS_ERRORS - raised]


def _describe(error: Finding) -> str:
    # The flag alone does not withdraw a model-written entry: pages show that as a draft.
    withdraw = "flag it `fuzzy` and add the comment `# Doubtful:`"
    ways_out = f"Correct it, or {withdraw} to leave it out. If it is right, add `# apiglot-ignore: {error.check}`"
    return f"{error.file}:{error.line}: {error.check}: {error.advice.rstrip('.')}. {ways_out}"
