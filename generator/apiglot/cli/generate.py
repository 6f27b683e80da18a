"""The `apiglot generate` command."""

from __future__ import annotations

import shlex
from typing import TYPE_CHECKING

import click

from apiglot.cli.context import Run
from apiglot.cli.printing import print_plan, summarize_plan
from apiglot.output import harmless_line

if TYPE_CHECKING:
    from apiglot.config import By, FormatName


@click.command()
@click.option("--locale", "locales", multiple=True, metavar="L", help="Only this locale; may be repeated.")
@click.option("--format", "form", type=click.Choice(("markdown", "hugo")), help="For another docs site than ours.")
@click.option("--output", "folder", metavar="DIR", help="Where those pages go; {locale} stands for the language.")
@click.option("--by", type=click.Choice(("kind", "group", "all")), default="kind", help="What one file holds.")
@click.option("--single-file", "by", flag_value="all", help="The same as --by all.")
@click.pass_obj
def generate(run: Run, locales: tuple[str, ...], form: FormatName | None, folder: str | None, by: By) -> None:
    """Write the pages of docs/ from the model and the translations.

    With --format, pages for another docs site, as plain Markdown or as Hugo's, and nothing else.

    \b
    Example:
      apiglot generate
      apiglot generate --locale uk
      apiglot generate --format markdown --output ../docs/api.{locale} --single-file
    """
    from apiglot.checks.examples import check_examples
    from apiglot.checks.settings import find_unused_hide_rules
    from apiglot.config import Output
    from apiglot.pipeline.generating import hidden_lines

    if bool(form) != bool(folder):
        raise click.UsageError("--format and --output go together")
    project = run.project()
    chosen = project.config.select_locales(locales)
    if folder and "{locale}" not in folder and len(chosen) > 1:
        advice = f"write --output {shlex.quote(folder + '/{locale}')}, or choose one with --locale"
        raise click.UsageError(f"each language needs a folder of its own; {advice}")
    output = Output(format=form, folder=folder, by=by) if form and folder else None
    plans = project.generate(locales=chosen, output=output).items()
    for place, plan in () if run.quiet else plans:
        print_plan(plan, place, limit=20)
    for line in (
        (*hidden_lines(project.visible.hidden), *find_unused_hide_rules(project)) if project.config.hide else ()
    ):
        run.info(line)
    for found in check_examples(project):
        click.echo(harmless_line(f"warning: {found.file}:{found.line}: {found.advice}"))
    for _, plan in plans:
        run.info(summarize_plan(plan))
