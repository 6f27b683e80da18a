"""The `apiglot build` command."""

from __future__ import annotations

import shlex
import sys
from pathlib import Path

import click

from apiglot.cli.context import Run
from apiglot.cli.exit_codes import FINDINGS
from apiglot.cli.printing import progress_bars, summarize_plan
from apiglot.output import format_count, sanitize_line


@click.command()
@click.option("--locale", "locales", multiple=True, metavar="L", help="Build only this locale and keep the others.")
@click.option(
    "--site", "site_dir", type=click.Path(path_type=Path, file_okay=False), help="The output directory. Default: site/."
)
@click.option(
    "--strict",
    is_flag=True,
    help="On any warning, keep the previous site and exit with 1. Translations are checked by `apiglot check`.",
)
@click.pass_obj
def build(run: Run, locales: tuple[str, ...], site_dir: Path | None, *, strict: bool) -> None:
    """Generate the pages and build the site.

    Each locale is a separate MkDocs build, and they run in parallel.

    \b
    Example:
      apiglot check
      apiglot build --strict
      python -m http.server -d site
    """
    project = run.project()
    with progress_bars(quiet=run.quiet) as progress:
        report = project.build(
            locales=locales,
            site_dir=site_dir,
            strict=strict,
            progress=progress,
            on_generated=lambda plan: run.info(summarize_plan(plan)),
        )
    for warning in report.warnings:
        click.echo(sanitize_line(f"warning: {warning}"))
    for notice in report.notices:
        run.info(f"notice: {notice}")
    if not report.published:
        run.info("The previous site was kept. Fix the warnings, or build without --strict.")
        sys.exit(FINDINGS)
    folder = site_dir or project.root / project.config.paths.site
    server = f"python -m http.server --bind 127.0.0.1 -d {shlex.quote(str(folder))}"
    run.info(f"{format_count(report.pages, 'page')} in {folder}; look at them with `{server}`, or with `apiglot serve`")
