"""The `apiglot` command: arguments and printing only.

Each command imports its dependencies when it runs, so that `--help` is fast and only `build` and `serve` load MkDocs.
"""

from __future__ import annotations

import os
import sys
from pathlib import Path

import click

from apiglot.cli import (
    adopt,
    build,
    check,
    diff,
    explain,
    generate,
    harvest,
    history,
    importing,
    init,
    schemas,
    serve,
    stats,
    stubs,
    templates,
    translate,
    update,
)
from apiglot.cli.context import Run
from apiglot.cli.group import Commands
from apiglot.output import escape_unencodable_output


@click.group(cls=Commands, context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100})
@click.version_option(package_name="apiglot", message="apiglot %(version)s")
@click.option(
    "--project",
    type=click.Path(path_type=Path, file_okay=False),
    help="The project directory. Default: the nearest one with an apiglot.yml.",
)
@click.option("-q", "--quiet", is_flag=True, help="Print only reports and errors.")
@click.pass_context
def main(ctx: click.Context, project: Path | None, *, quiet: bool) -> None:
    """Build multilingual API reference sites from OpenAPI documents and CRDs.

    \b
    Example:
      apiglot build crds/
      apiglot init docs-site --locales en,uk,ko
      cd docs-site
      apiglot import swagger.json
      apiglot update
      apiglot build
    """
    escape_unencodable_output(sys.stdout, sys.stderr)
    ctx.obj = Run(project=project, quiet=quiet)
    if os.environ.get("NO_COLOR"):
        ctx.color = False


for command in (
    adopt.adopt,
    build.build,
    check.check,
    diff.diff,
    explain.explain,
    generate.generate,
    harvest.harvest,
    history.history,
    importing.import_,
    init.init,
    schemas.schemas,
    serve.serve,
    stats.stats,
    stubs.stubs,
    templates.templates,
    translate.translate,
    update.update,
):
    main.add_command(command)
