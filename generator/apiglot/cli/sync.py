"""The `apiglot sync` command."""

import click

from apiglot.cli.context import Run
from apiglot.cli.importing import print_intake, refuse_unwritten_exports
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
    from apiglot.commands.checking.sync_warnings import list_sync_warnings
    from apiglot.commands.translating.translated_pages import describe_pending_pages

    project = run.project()
    intake = project.import_and_update(if_present=True)
    print_intake(run, project, intake)
    for line in describe_pending_pages(project):
        run.info(sanitize_line(line))
    for warning in list_sync_warnings(project, has_imported=bool(intake.imported), has_changes=intake.has_changes):
        click.echo(sanitize_line(f"warning: {warning}"), err=True)
    refuse_unwritten_exports(intake)
