"""The `apiglot` command: arguments and printing only, with one module per command.

`Project` and commands/ write the files. `adopt` and `update` hold the lock across their steps with `project.writing()`.
Each command imports its dependencies when it runs, so that `--help` is fast.

List a new command under its task below. An option that several commands share also goes into `SHARED_OPTIONS` in
tools/reference_pages.py and `USERS` in tests/cli/test_options.py.
"""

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
    sync,
    templates,
    translate,
    update,
)
from apiglot.cli.context import Run
from apiglot.cli.group import Commands
from apiglot.output import configure_streams


def _print_version(ctx: click.Context, _option: click.Parameter, is_requested: bool) -> None:  # noqa: FBT001
    """Print the version. A missing library goes to stderr, because scripts read the version from stdout."""
    if not is_requested or ctx.resilient_parsing:
        return
    from importlib.metadata import version

    from apiglot.schema.cel_support import explain_library_fault, find_library_fault
    from apiglot.schema.patterns import load_re2

    click.echo(f"apiglot {version('apiglot')}")
    if find_library_fault():
        unchecked = "CEL rules" if load_re2() else "CEL rules and patterns"
        click.echo(f"{unchecked} cannot be checked: {explain_library_fault()}", err=True)
    ctx.exit()


@click.group(cls=Commands, context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100})
@click.option(
    "--version",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_print_version,
    help="Show the version and exit.",
)
@click.option(
    "--project",
    type=click.Path(path_type=Path, file_okay=False),
    help="The project directory. Default: the nearest one with an apiglot.yml.",
)
@click.option("-q", "--quiet", is_flag=True, help="Print only reports, warnings and errors.")
@click.pass_context
def main(ctx: click.Context, project: Path | None, *, quiet: bool) -> None:
    """Build multilingual API reference sites from a YAML model and PO catalogs.

    Write the model by hand, or import it from OpenAPI documents and CRDs.

    \b
    Example:
      apiglot init api crds/ --locales en,de
      cd api
      apiglot serve
      apiglot sync   # after any edit
    """
    configure_streams(sys.stdout, sys.stderr)
    ctx.obj = Run(project=project, quiet=quiet)
    if os.environ.get("NO_COLOR"):
        ctx.color = False


main.add_section("Everyday commands", init.init, sync.sync, serve.serve, build.build, check.check, diff.diff)
main.add_section("Translate and review", stats.stats, update.update, translate.translate, harvest.harvest)
main.add_section("Export and use elsewhere", generate.generate, explain.explain, schemas.schemas, stubs.stubs)
main.add_section("Import and customize", importing.import_, history.history, adopt.adopt, templates.templates)
