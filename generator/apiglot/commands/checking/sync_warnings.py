"""The warnings that `apiglot sync` prints: mistakes in hand-written files, and sources that it could not import."""

from apiglot.commands.checking.model.handwritten import check_handwritten_files
from apiglot.commands.checking.model.stored import check_types, report_unchecked_source
from apiglot.commands.checking.model.written_files import list_written_files
from apiglot.commands.checking.site.description_links import check_description_links
from apiglot.commands.checking.source_status import list_release_warnings
from apiglot.commands.importing.tracking import iter_unchecked_sources, list_missing_sources
from apiglot.diagnostics.suppression import apply_ignores, apply_levels
from apiglot.workspace.state import ProjectState


def list_sync_warnings(project: ProjectState, *, has_imported: bool, has_changes: bool) -> list[str]:
    """Return each warning as a line, without `warning: `."""
    contents = {file.stem: file.content for file in list_written_files(project)}
    written = (*check_types(project, contents), *check_handwritten_files(project), *check_description_links(project))
    findings = apply_ignores(written, project.config.checks.ignore, {}, ())
    mistakes = [finding for finding in findings if finding.line and finding.severity != "notice"]
    warnings = [f"{finding.file}:{finding.line}: {finding.advice}" for finding in mistakes]
    if has_changes and project.config.translations.pages:
        from apiglot.workspace.guides.files import find_guide_files  # noqa: PLC0415 - few projects need it
        from apiglot.workspace.guides.messages import describe_unlisted_prose  # noqa: PLC0415 - few projects need it

        warnings += find_guide_files(project.root, project.config).describe_withheld_guides()
        warnings += describe_unlisted_prose(project.root, project.languages.guide_messages)
    missing = list_missing_sources(project)
    # "Up to date" says nothing about an untracked source, which `sync` does not read.
    sources = () if has_changes else iter_unchecked_sources(project)
    checks = project.config.checks
    unchecked = [report_unchecked_source(project, name, reason) for name, reason in sources if name not in missing]
    for finding in apply_levels(apply_ignores(unchecked, checks.ignore, {}, ()), checks.levels):
        if finding.check == "source-unchecked" and finding.severity != "notice":  # Faulty settings add other findings.
            warnings.append(finding.advice)
    if not has_imported:
        if missing_paths := missing.values():
            advice = "restore it, or correct its path"
            warnings.append(f"nothing was imported, because {min(missing_paths)} does not exist; {advice}")
        # An import reports the release itself.
        warnings += list_release_warnings(project)
    return warnings
