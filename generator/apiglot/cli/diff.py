"""The `apiglot diff` command."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Literal

import click

from apiglot.cli.context import Run
from apiglot.cli.exit_codes import FINDINGS
from apiglot.cli.printing import colorize
from apiglot.output import format_count, sanitize_json

if TYPE_CHECKING:
    from apiglot.changes.report import FailOn, Report
    from apiglot.project import Project


@click.command()
@click.argument("base")
@click.argument("revision", required=False)
@click.option(
    "--format",
    "form",
    type=click.Choice(("text", "markdown", "github", "json", "html")),
    default="text",
    show_default=True,
)
@click.option(
    "--fail-on",
    type=click.Choice(("error", "warning", "info", "none")),
    help="Exit with 1 if a change has at least this level. Default: error, or none with --record.",
)
@click.option(
    "--stability",
    type=click.Choice(("by-version", "stable")),
    help="With `stable`, judge alpha and beta versions like stable ones. Default: the diff.stability setting.",
)
@click.option("--record", metavar="RELEASE", help="Save the changes in the model, for the 'What changed' page.")
@click.option("--ack", type=click.Path(path_type=Path, dir_okay=False), help="A file of accepted changes.")
@click.pass_obj
def diff(
    run: Run,
    base: str,
    revision: str | None,
    form: str,
    fail_on: FailOn | None,
    stability: Literal["by-version", "stable"] | None,
    record: str | None,
    ack: Path | None,
) -> None:
    """Report breaking changes, changed pages and translations.

    BASE and REVISION can be a git revision, a source document, a model directory or a project. REVISION defaults to
    the project's current model. With three dots, BASE...REVISION compares from the merge base.

    \b
    Example:
      apiglot diff main...
      apiglot diff main... --format html > diff.html
      apiglot diff swagger-1.35.json swagger-1.36.json --format markdown
      apiglot diff v1.35 --record 1.36
    """
    from apiglot.changes.report import reaches_threshold
    from apiglot.commands.comparing.comparison import DiffRequest, run_comparison
    from apiglot.commands.comparing.locations import create_locator
    from apiglot.commands.comparing.output import render_report
    from apiglot.workspace.state import path_in_repository

    for name, value in (("BASE", base), ("REVISION", revision), ("--record", record)):
        if value is not None and not value.strip():
            # An unset shell variable must not pass for "no changes".
            raise click.UsageError(f"{name} is empty. If it comes from a variable, check that the variable is set.")
    project = run.project_if_any()
    if record and (project is None or revision is not None):
        raise click.UsageError("--record writes to the project's model. Run it in a project and give BASE alone.")
    threshold = fail_on or ("none" if record else "error")
    request = DiffRequest(base=base, revision=revision, ack=ack, stability=stability, fail_on=threshold)
    report, before, after = run_comparison(project, request, run.info)
    written = _record(project, report, record) if project and record else ""
    below = path_in_repository(project.root) if project and form == "github" else ""
    for line in render_report(report, form, create_locator(project, after, before, below), colorize):
        # The HTML file declares UTF-8, whatever the encoding of the terminal.
        click.echo(line.encode() if form == "html" else sanitize_json(line) if form == "json" else line)
    if written:
        run.info(written)
    if reaches_threshold(report, report.fail_on):
        sys.exit(FINDINGS)


def _record(project: Project, report: Report, name: str) -> str:
    """Save the release in the model, and return the message for the user."""
    changes = format_count(len(project.record_release(name, report).changes), "change")
    return f"recorded {changes} as {name} in {project.config.paths.model}/changes.yaml; next: apiglot generate"
