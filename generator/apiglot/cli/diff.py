"""The `apiglot diff` command."""

import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Literal

import click

from apiglot.cli.context import Run, print_to_stderr, report_format_option, source_locale_option
from apiglot.cli.exit_codes import FINDINGS
from apiglot.cli.printing import colorize
from apiglot.output import format_count, sanitize_json

if TYPE_CHECKING:
    from apiglot.changes.reports.content import Caller, FailOn, Report
    from apiglot.project import Project

_FILE_FORMATS = ("text", "markdown", "json", "html")


def _parse_outputs(_context: click.Context, _option: click.Parameter, values: tuple[str, ...]) -> dict[Path, str]:
    """Return the format of each file."""
    formats = {}
    for value in values:
        form, _, file = value.partition("=")
        if form not in _FILE_FORMATS or not file.strip():
            message = (
                f"{value!r} is not FORMAT=FILE, such as html=diff.html. The formats are {', '.join(_FILE_FORMATS)}."
            )
            raise click.BadParameter(message)
        if Path(file) in formats or Path(file).is_dir():
            raise click.BadParameter(f"{file} is a directory or is named twice. Give each format a file of its own.")
        formats[Path(file)] = form
    return formats


@click.command()
@click.argument("base")
@click.argument("revision", required=False)
@click.argument("sources", nargs=-1, metavar="[SOURCE]...")
@report_format_option("text", "markdown", "github", "json", "html")
@click.option(
    "--output",
    "outputs",
    metavar="FORMAT=FILE",
    multiple=True,
    callback=_parse_outputs,
    help="Also write the report to a file, as text, markdown, json or html. Can be repeated.",
)
@click.option("--api-only", is_flag=True, help="Compare only the API, without pages and translations. This is faster.")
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
@click.option(
    "--settings",
    type=click.Path(path_type=Path, dir_okay=False),
    help="A file with settings of apiglot.yml, such as the `diff` policy, for sources without a project.",
)
@source_locale_option
@click.option(
    "--released",
    metavar="RELEASE",
    help="The last release, as a git revision or a path. Default: search all tags.",
)
@click.option(
    "--render",
    metavar="COMMAND",
    help="A shell command that makes the sources, such as `helm template`. It runs for each side.",
)
@click.pass_obj
def diff(
    run: Run,
    *,
    base: str,
    revision: str | None,
    sources: tuple[str, ...],
    form: str,
    outputs: dict[Path, str],
    api_only: bool,
    fail_on: FailOn | None,
    stability: Literal["by-version", "stable"] | None,
    record: str | None,
    ack: Path | None,
    settings: Path | None,
    source_locale: str,
    released: str | None,
    render: str | None,
) -> None:
    """Report breaking changes, changed pages and translations.

    BASE and REVISION can be a git revision, a source document, a model directory or a project. REVISION defaults to
    the project's current model. With three dots, BASE...REVISION compares from the merge base.

    Without a project, name each SOURCE to read at the git revisions. In a site that has the MkDocs plugin, the sources
    come from mkdocs.yml.

    \b
    Example:
      apiglot diff main...
      apiglot diff main... config/crd/bases
      apiglot diff main... crds.yaml --render 'helm template chart --include-crds > crds.yaml'
      apiglot diff main... --output html=diff.html --output markdown=comment.md
      apiglot diff swagger-1.35.json swagger-1.36.json --format markdown
      apiglot diff v1.35 --record 1.36
    """
    from apiglot.changes.reports.content import reaches_threshold
    from apiglot.commands.comparing.api.locations import create_locator
    from apiglot.commands.comparing.output import render_report, write_report
    from apiglot.commands.comparing.request import DiffRequest
    from apiglot.project import Project

    for name, value in (
        ("BASE", base),
        ("REVISION", revision),
        ("--record", record),
        ("--released", released),
        ("--render", render),
        *(("SOURCE", source) for source in sources),
    ):
        if value is not None and not value.strip():
            # An unset shell variable must not pass for "no changes".
            raise click.UsageError(f"{name} is empty. If it comes from a variable, check that the variable is set.")
    project = run.project_if_any()
    if record and (project is None or revision is not None):
        raise click.UsageError("--record writes to the project's model. Run it in a project and give BASE alone.")
    threshold = fail_on or ("none" if record else "error")
    request = DiffRequest(
        base=base,
        revision=revision,
        sources=sources,
        settings=settings,
        source_locale=source_locale,
        ack=ack,
        stability=stability,
        fail_on=threshold,
        api_only=api_only,
        released=released or "",
        render=render or "",
        caller=_find_caller(),
    )
    compare = project.compare if project else Project.compare_without_project
    report, before, after, compared = compare(request, log=run.info, warn=print_to_stderr)
    written = _record(project, report, record) if project and record else ""
    if project and revision is None and form in {"github", "markdown"}:
        report = _point_at_commit(project, report)
    locator = create_locator(compared, after, before, from_top=form == "github")
    for file, file_format in outputs.items():
        write_report(report, file_format, locator, file)
    for line in render_report(report, form, locator, colorize):
        _print_report_line(line, form)
    if written:
        run.info(written)
    if reaches_threshold(report, report.fail_on):
        sys.exit(FINDINGS)


def _print_report_line(line: str, form: str) -> None:
    if form == "html":
        # The HTML file declares UTF-8, whatever the encoding of the terminal.
        click.echo(line.encode())
    elif form == "json":
        click.echo(sanitize_json(line))
    else:
        click.echo(line)


def _point_at_commit(project: Project, report: Report) -> Report:
    """Give a report for a pull request the lines of the committed PO files, which a workflow may have regenerated."""
    from msgspec.structs import replace

    from apiglot.commands.checking.committed_catalogs import point_at_committed_lines

    if report.pages is None:
        return report
    translations = point_at_committed_lines(project.root, report.pages.translations)
    return replace(report, pages=replace(report.pages, translations=translations))


def _find_caller() -> Caller:
    """Return what started the command. The action says so, and every generated workflow defines APIGLOT_ACK."""
    if os.environ.get("APIGLOT_CALLER") == "action":
        return "action"
    return "generated-workflow" if "APIGLOT_ACK" in os.environ else "command"


def _record(project: Project, report: Report, name: str) -> str:
    """Save the release in the model, and return the message for the user."""
    changes = format_count(len(project.record_release(name, report).changes), "change")
    return f"recorded {changes} as {name} in {project.config.paths.model}/changes.yaml; next: apiglot sync"
