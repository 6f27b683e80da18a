"""The `apiglot harvest` command."""

from __future__ import annotations

import sys
from pathlib import Path

import click

from apiglot.cli.context import Run
from apiglot.cli.exit_codes import FINDINGS
from apiglot.cli.printing import summarize_plan
from apiglot.output import harmless_json, harmless_line
from apiglot.tree import apply


@click.command()
@click.argument("pages", metavar="PAGE...", nargs=-1, required=True, type=click.Path(path_type=Path))
@click.option("--locale", required=True, metavar="L", help="The language of the pages.")
@click.option("--format", "form", type=click.Choice(("text", "json")), default="text", show_default=True)
@click.option(
    "--fail-under",
    type=click.IntRange(0, 100),
    default=0,
    metavar="PERCENT",
    help="Exit 1 when less of the translated texts was taken.",
)
@click.option("-v", "--verbose", is_flag=True, help="Every page and text, not the first ones; json has them all.")
@click.pass_obj
def harvest(run: Run, pages: tuple[Path, ...], locale: str, form: str, fail_under: int, *, verbose: bool) -> None:
    """Take the translations of pages that exist into the catalogs, as proposals to be confirmed.

    PAGE: a page or print view of kubernetes.io, the translated twin of a custom resource definition, or a folder of
    them. No translation of the catalogs is ever touched.

    \b
    Example:
      apiglot harvest --locale uk website/content/uk/docs/reference/kubernetes-api
      apiglot update --accept lease-v1.md
    """
    from apiglot.harvest.report import harvest_json, harvest_lines
    from apiglot.pipeline.harvesting import planned_harvest

    project = run.project()
    with project.lock():
        plan, found = planned_harvest(project, locale, pages)
        apply(plan, project.root)
    if form == "json":
        click.echo(harmless_json(harvest_json(found)))
    else:
        for line in harvest_lines(found, verbose=verbose):
            click.echo(harmless_line(line))
    run.info(summarize_plan(plan))
    if found.percent < fail_under:
        run.info(f"{found.percent} % taken, less than the {fail_under} % of --fail-under")
        sys.exit(FINDINGS)
