"""The `apiglot diff` command."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import TYPE_CHECKING

import click

from apiglot.cli.context import Run
from apiglot.cli.exit_codes import FINDINGS
from apiglot.cli.printing import colorize
from apiglot.output import counted, harmless_json
from apiglot.tree import apply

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
    help="Exit 1 when a change of this level or a graver one is found; default: error, with --record none.",
)
@click.option("--record", metavar="RELEASE", help="Keep the changes in the model, for the page that lists them.")
@click.option("--ack", type=click.Path(path_type=Path, dir_okay=False), help="Changes that are known and accepted.")
@click.pass_obj
def diff(
    run: Run,
    base: str,
    revision: str | None,
    form: str,
    fail_on: FailOn | None,
    record: str | None,
    ack: Path | None,
) -> None:
    """Say what a change of the API means, and what it costs in translations.

    BASE and REVISION: a model folder, a project, a source document, or a git revision of this project. Without
    REVISION, the model as it stands.

    \b
    Example:
      apiglot diff main
      apiglot diff swagger-1.35.json swagger-1.36.json --format markdown
      apiglot diff v1.35 --record 1.36
    """
    from apiglot.changes.report import fails
    from apiglot.pipeline.comparing import acknowledgements, compared, lines, reported, sides
    from apiglot.pipeline.project import below_repository

    for name, value in (("BASE", base), ("REVISION", revision), ("--record", record)):
        if value is not None and not value.strip():
            # An unset variable of a script, which must not pass for "no changes".
            raise click.UsageError(f"{name} is empty; is the variable set that should hold it?")
    project = run.project_if_any()
    before, after = sides(project, base, revision)
    for note in filter(None, (before.note, after.note)):
        run.info(note)
    report = compared(before, after, project, acknowledgements(ack))
    written = _record(project, revision, report, record) if record else ""
    below = below_repository(project.root) if project and form == "github" else ""
    for line in reported(report, form, lines(project, after, before, below), colorize):
        click.echo(harmless_json(line) if form == "json" else line)
    if written:
        run.info(written)
    if fails(report, fail_on or ("none" if record else "error")):
        sys.exit(FINDINGS)


def _record(project: Project | None, revision: str | None, report: Report, release: str) -> str:
    """Keeps what a release changed in the project's model; says what was written and what comes next."""
    if project is None or revision is not None:
        raise click.UsageError("--record keeps changes of the project's own model: give BASE alone, in a project")
    from apiglot.pipeline.comparing import base_name, recorded
    from apiglot.pipeline.importing import model_plan

    with project.lock():
        api = recorded(project.imported, report.changes, release, base_name(report.base))
        apply(model_plan(project, api), project.root, project.config.paths.model)
    changes = counted(len(api.releases[0].changes), "change")
    return f"recorded {changes} as {release} in {project.config.paths.model}/changes.yaml; next: apiglot generate"
