"""The `apiglot diff` command."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING, Literal

import click
from msgspec.structs import replace

from apiglot.cli.context import Run
from apiglot.cli.exit_codes import FINDINGS
from apiglot.cli.printing import colorize
from apiglot.file_plan import apply_plan
from apiglot.output import format_count, sanitize_json

if TYPE_CHECKING:
    from apiglot.changes.report import FailOn, Report
    from apiglot.project import Project


@click.command()
@click.argument("base")
@click.argument("revision", required=False)
@click.option(
    "--format", "form", type=click.Choice(("text", "markdown", "github", "json")), default="text", show_default=True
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
    """Report breaking changes and affected translations.

    BASE and REVISION can be a git revision, a source document, a model directory or a project. REVISION defaults to
    the project's current model.

    \b
    Example:
      apiglot diff main
      apiglot diff swagger-1.35.json swagger-1.36.json --format markdown
      apiglot diff v1.35 --record 1.36
    """
    from apiglot.changes.report import reaches_threshold
    from apiglot.commands.comparing.compare import compare_sides, read_acknowledgements
    from apiglot.commands.comparing.loading import check_model_is_current, load_sides
    from apiglot.commands.comparing.locations import create_locator
    from apiglot.commands.comparing.output import render_report
    from apiglot.workspace.state import path_in_repository

    for name, value in (("BASE", base), ("REVISION", revision), ("--record", record)):
        if value is not None and not value.strip():
            # An unset shell variable must not pass for "no changes".
            raise click.UsageError(f"{name} is empty. If it comes from a variable, check that the variable is set.")
    project = run.project_if_any()
    before, after = load_sides(project, base, revision)
    warning = check_model_is_current(project) if project and revision is None else ""
    for note in filter(None, (before.note, after.note, warning)):
        run.info(note)
    report = compare_sides(before, after, project, read_acknowledgements(ack), stability=stability)
    report = replace(report, fail_on=fail_on or ("none" if record else "error"))
    written = _record(project, revision, report, record) if record else ""
    below = path_in_repository(project.root) if project and form == "github" else ""
    for line in render_report(report, form, create_locator(project, after, before, below), colorize):
        click.echo(sanitize_json(line) if form == "json" else line)
    if written:
        run.info(written)
    if reaches_threshold(report, report.fail_on):
        sys.exit(FINDINGS)


def _record(project: Project | None, revision: str | None, report: Report, release: str) -> str:
    """Save the release in the model, and return the message for the user."""
    if project is None or revision is not None:
        raise click.UsageError("--record writes to the project's model. Run it in a project and give BASE alone.")
    from apiglot.commands.comparing.releases import record_release, shorten_base_name
    from apiglot.workspace.model_writing import plan_model

    # Readers need to know about an acknowledged change as much as about any other.
    found = (*report.changes, *(each.change for each in report.acknowledged))
    with project.lock():
        api = record_release(project.imported, found, release, shorten_base_name(report.base))
        apply_plan(plan_model(project, api), project.root, project.config.paths.model)
    changes = format_count(len(api.releases[0].changes), "change")
    return f"recorded {changes} as {release} in {project.config.paths.model}/changes.yaml; next: apiglot generate"
