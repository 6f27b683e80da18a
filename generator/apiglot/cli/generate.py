"""The `apiglot generate` command."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import TYPE_CHECKING

import click

from apiglot.cli.context import Run
from apiglot.cli.printing import print_plan, summarize_plan
from apiglot.output import sanitize_line

if TYPE_CHECKING:
    from apiglot.config import By, FormatName, Output
    from apiglot.project import Project


@click.command()
@click.argument("sources", metavar="[SOURCE]...", nargs=-1)
@click.option("--locale", "locales", multiple=True, metavar="L", help="Generate only this locale. Can be repeated.")
@click.option("--format", "form", type=click.Choice(("markdown", "hugo")), help="Export in this format.")
@click.option("--output", "folder", metavar="DIR", help="The export folder. {locale} is replaced by the locale.")
@click.option(
    "--by",
    type=click.Choice(("kind", "group", "all")),
    default="kind",
    help="How to split a Markdown export into files.",
)
@click.option("--single-file", "by", flag_value="all", help="The same as --by all.")
@click.pass_obj
def generate(
    run: Run, sources: tuple[str, ...], locales: tuple[str, ...], form: FormatName | None, folder: str | None, by: By
) -> None:
    """Generate Markdown pages from the model and translations.

    Pages are written to docs/. With --format, they are exported for another docs site instead. With SOURCE, no
    project is needed, and only the export is written.

    \b
    Example:
      apiglot generate
      apiglot generate --locale uk
      apiglot generate crds/ --format markdown --output docs/api
      apiglot generate --format markdown --output ../docs/api.{locale} --single-file
    """
    from apiglot.config import FILE_NAME, Output
    from apiglot.file_plan import relative_path

    if bool(form) != bool(folder):
        raise click.UsageError("--format and --output must be used together")
    if sources and not folder:
        raise click.UsageError("SOURCE needs an export, such as --format markdown --output docs/api")
    project = run.project_or_sources(sources, locales)
    chosen = project.config.select_locales(locales)
    if folder and "{locale}" not in folder and len(chosen) > 1:
        advice = f"use --output {shlex.quote(folder + '/{locale}')}, or choose one with --locale"
        raise click.UsageError(f"each language needs its own folder; {advice}")
    output = Output(format=form, folder=folder, by=by) if form and folder else None
    plans = project.generate(locales=chosen, output=output).items()
    for place, plan in () if run.quiet else plans:
        print_plan(plan, relative_path(place) if sources else place, limit=20)
    if not plans:
        run.info(f"Nothing to generate: {FILE_NAME} has `site: false` and no `outputs`.")
    outputs = (output,) if output else project.config.outputs
    print_generation_notices(run, project, Path() if sources else project.root, outputs)
    for _, plan in plans:
        run.info(summarize_plan(plan))


def print_generation_notices(run: Run, project: Project, root: Path, outputs: tuple[Output, ...]) -> None:
    """Print the warnings about exports and examples, and what the settings hide. `outputs` are relative to `root`."""
    from apiglot.commands.checking.examples import check_examples
    from apiglot.commands.checking.settings import find_unused_hide_rules
    from apiglot.commands.publishing.generating import find_misplaced_exports
    from apiglot.config import FILE_NAME

    for warning in find_misplaced_exports(root, outputs):
        click.echo(sanitize_line(f"warning: {warning}"), err=True)
    if hidden := project.visible.hidden:
        run.info(f"hidden by {FILE_NAME}: {len(hidden)} of the model's types and fields")
        for name in hidden:
            run.info(f"  {name}")
    for line in find_unused_hide_rules(project) if project.config.hide else ():
        run.info(line)
    for found in check_examples(project):
        click.echo(sanitize_line(f"warning: {found.file}:{found.line}: {found.advice}"))
