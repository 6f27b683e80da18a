"""The `apiglot sync` command."""

from __future__ import annotations

import click

from apiglot.cli.context import Run
from apiglot.cli.importing import print_intake
from apiglot.output import sanitize_line


@click.command()
@click.pass_obj
def sync(run: Run) -> None:
    """Bring the project up to date after any edit.

    Imports the sources if there are any, updates the catalogs, generates the pages and other outputs, and says what
    each language has left to translate. Run it after you change a source, the model, a template, a PO file or
    apiglot.yml.

    After a merge conflict, resolve the files that people wrote and run it: it resolves the pages, the catalogs and the
    imported model. It stops if two people translated one message differently, and stages nothing.

    \b
    Example:
      apiglot sync
    """
    from apiglot.commands.checking.model.handwritten import check_handwritten_files
    from apiglot.commands.checking.site.description_links import check_description_links
    from apiglot.commands.checking.source_status import list_release_warnings
    from apiglot.commands.importing.tracking import list_missing_sources
    from apiglot.commands.translating.translated_pages import describe_pending_pages
    from apiglot.diagnostics.suppression import apply_ignores

    project = run.project()
    intake = project.import_and_update(if_present=True)
    print_intake(run, project, intake)
    for line in describe_pending_pages(project):
        run.info(sanitize_line(line))
    written = (*check_handwritten_files(project), *check_description_links(project))
    findings = apply_ignores(written, project.config.checks.ignore, {}, ())
    mistakes = [finding for finding in findings if finding.line and finding.severity != "notice"]
    warnings = [f"{finding.file}:{finding.line}: {finding.advice}" for finding in mistakes]
    if not intake.imported:
        if missing_paths := list_missing_sources(project).values():
            advice = "restore it, or correct its path"
            warnings.append(f"nothing was imported, because {min(missing_paths)} does not exist; {advice}")
        # An import reports the release itself.
        warnings += list_release_warnings(project)
    for warning in warnings:
        click.echo(sanitize_line(f"warning: {warning}"), err=True)
