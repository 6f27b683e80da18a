"""The `apiglot stats` command."""

from __future__ import annotations

import click

from apiglot.cli.context import Run
from apiglot.output import harmless_json, harmless_line


@click.command()
@click.option("--format", "form", type=click.Choice(("text", "json")), default="text", show_default=True)
@click.option(
    "-v", "--verbose", is_flag=True, help="Every domain and kind, not those with most left to do; json has them all."
)
@click.pass_obj
def stats(run: Run, form: str, *, verbose: bool) -> None:
    """Say how much is translated: by locale, domain and kind, in messages and words.

    \b
    Example:
      apiglot stats
      apiglot stats --format json
    """
    from apiglot.pipeline.coverage import coverage_json, coverage_lines, covered

    project = run.project()
    found = covered(project)
    if form == "json":
        click.echo(harmless_json(coverage_json(found)))
        return
    for line in coverage_lines(found, verbose=verbose):
        click.echo(harmless_line(line))
