"""The `apiglot check` command."""

import sys
from typing import TYPE_CHECKING

import click

from apiglot.cli.context import Run, report_format_option, warn_of_no_effect
from apiglot.cli.exit_codes import FAILED, FINDINGS
from apiglot.output import escape_control_codes, sanitize_json, sanitize_text

if TYPE_CHECKING:
    from apiglot.commands.checking.runner import CheckPart
    from apiglot.diagnostics.finding import Finding


@click.command()
@click.option(
    "--only",
    type=click.Choice(("model", "pages", "catalogs", "links")),
    multiple=True,
    help="Run only these checks. Can be repeated.",
)
@report_format_option("text", "github", "json")
@click.option("-v", "--verbose", is_flag=True, help="List every finding. JSON output always does.")
@click.pass_obj
def check(run: Run, only: tuple[CheckPart, ...], form: str, *, verbose: bool) -> None:
    """Check for stale files, bad translations and broken links.

    Changes none of your files. Exits with 1 if it finds an error, and with 3 if a catalog cannot be read.

    \b
    Example:
      apiglot check
      apiglot check --only catalogs --format github
    """
    from apiglot.commands.checking.committed_catalogs import point_at_committed_lines
    from apiglot.workspace.state import path_in_repository

    if verbose and form == "github":
        warn_of_no_effect("--verbose", "with --format github; the text and JSON formats can list every finding")

    project = run.project()
    findings = project.check(only=only)
    if form == "github":
        findings = point_at_committed_lines(project.root, findings)
    if text := _format_report(findings, form, verbose=verbose, below=path_in_repository(project.root)):
        click.echo(text)
    errors = [finding for finding in findings if finding.severity == "error"]
    if any(finding.check == "catalog-broken" for finding in errors):
        sys.exit(FAILED)
    if errors:
        sys.exit(FINDINGS)
    run.info("no errors")


def _format_report(findings: tuple[Finding, ...], form: str, *, verbose: bool, below: str) -> str:
    """Format the findings for printing. `below` is the project's path in its repository, for GitHub."""
    from apiglot.diagnostics.report import format_github, format_json, format_text

    if form == "json":
        return sanitize_json(format_json(findings).rstrip("\n"))
    if form == "github":
        # These workflow commands are safe to print, because `annotation` escapes their values.
        return escape_control_codes(format_github(findings, below).rstrip("\n"))
    return sanitize_text(format_text(findings, verbose=verbose).rstrip("\n"))
