"""The commands that report: `check`, `diff`, `stats`, `explain`; cli.py has those that write files.

In: arguments. Out: reports on stdout. Nothing is written but what `diff --record` keeps of a release.
"""
# ruff: noqa: D301, PLC0415 - see cli.py

from __future__ import annotations

import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING

import click

from apiglot.output import counted, harmless, harmless_json, harmless_line, visible
from apiglot.run import FAILED, FINDINGS, PATIENCE, Run, chosen_locales, columns, paged, painted
from apiglot.tree import apply, locked

if TYPE_CHECKING:
    from apiglot.changes.report import FailOn, Report
    from apiglot.i18n.checks.finding import Finding
    from apiglot.pipeline.checks import CheckPart
    from apiglot.pipeline.project import Project


@click.command()
@click.option(
    "--only",
    type=click.Choice(("model", "pages", "catalogs", "links")),
    multiple=True,
    help="Only this part; may be repeated.",
)
@click.option("--format", "form", type=click.Choice(("text", "github", "json")), default="text", show_default=True)
@click.option(
    "-v", "--verbose", is_flag=True, help="Every finding as text, not the first of each check; json has them all."
)
@click.pass_obj
def check(run: Run, only: tuple[CheckPart, ...], form: str, *, verbose: bool) -> None:
    """Say what is committed but not what would be generated, and what is wrong in catalogs and links.

    Nothing is written. Exit code 1 when there is an error, 3 when a catalog cannot be read.

    \b
    Example:
      apiglot check
      apiglot check --only catalogs --format github
    """
    from apiglot.pipeline.checks import PARTS, findings, is_worth_a_process
    from apiglot.pipeline.project import below_repository

    project = run.project()
    found = findings(project, only or PARTS, parallel=is_worth_a_process(project))
    if text := _check_report(found, form, verbose=verbose, below=below_repository(project.root)):
        click.echo(text)
    errors = [finding for finding in found if finding.severity == "error"]
    if any(finding.check == "catalog-broken" for finding in errors):
        sys.exit(FAILED)
    if errors:
        sys.exit(FINDINGS)
    run.tell("no errors")


def _check_report(found: tuple[Finding, ...], form: str, *, verbose: bool, below: str) -> str:
    """The report of `check` in a format, as it may be printed; empty when there is nothing to say.

    below: where the project is in its repository, as GitHub wants to know.
    """
    from apiglot.i18n.checks.report import github_report, json_report, text_report

    if form == "json":
        return harmless_json(json_report(found).rstrip("\n"))
    if form == "github":
        # The commands for GitHub's runner are ours; `annotation` escapes what stands in them.
        return visible(github_report(found, below).rstrip("\n"))
    return harmless(text_report(found, verbose=verbose).rstrip("\n"))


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
        run.tell(note)
    report = compared(before, after, project, acknowledgements(ack))
    written = _record(project, revision, report, record) if record else ""
    below = below_repository(project.root) if project and form == "github" else ""
    for line in reported(report, form, lines(project, after, before, below), painted):
        click.echo(harmless_json(line) if form == "json" else line)
    if written:
        run.tell(written)
    if fails(report, fail_on or ("none" if record else "error")):
        sys.exit(FINDINGS)


def _record(project: Project | None, revision: str | None, report: Report, release: str) -> str:
    """Keeps what a release changed in the project's model; says what was written and what comes next."""
    if project is None or revision is not None:
        raise click.UsageError("--record keeps changes of the project's own model: give BASE alone, in a project")
    from apiglot.pipeline.comparing import base_name, recorded
    from apiglot.pipeline.importing import model_plan

    with locked(project.root, PATIENCE):
        api = recorded(project.imported, report.changes, release, base_name(report.base))
        apply(model_plan(project, api), project.root, project.config.paths.model)
    changes = counted(len(api.releases[0].changes), "change")
    return f"recorded {changes} as {release} in {project.config.paths.model}/changes.yaml; next: apiglot generate"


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


@click.command()
@click.argument("words", metavar="[KIND[.FIELD]...]", nargs=-1)
@click.option("--locale", default="", metavar="L", help="Default: the terminal's language, where the project has it.")
@click.option("--api-version", default="", metavar="GROUP/VERSION", help="Of a kind that has several.")
@click.option("--recursive", is_flag=True, help="All fields below, with their types.")
@click.option(
    "-o",
    "--output",
    "form",
    type=click.Choice(("plaintext", "markdown", "json")),
    default="plaintext",
    show_default=True,
)
@click.pass_obj
def explain(run: Run, words: tuple[str, ...], locale: str, api_version: str, form: str, *, recursive: bool) -> None:
    """Say what the reference says of a kind or a field, in the terminal.

    A kind goes by its name, plural or short name; alone, the command lists them. Outside of a project it answers from
    the model that ships with Apiglot.

    \b
    Example:
      apiglot explain storageclass
      apiglot explain sc.reclaimPolicy --locale uk
      apiglot explain csidrivers.storage.k8s.io --recursive
    """
    from apiglot.bundled import bundled_path
    from apiglot.config import load_config
    from apiglot.pages.answers import Speaker, answer
    from apiglot.pipeline.explaining import reference, terminal_locale

    root = run.folder_if_any()
    if root is None:
        run.tell("no project here; this is the model that ships with Apiglot")
        root = bundled_path()
    config = load_config(root)
    chosen = chosen_locales(config, (locale,)) if locale else (terminal_locale(config.locale_codes, os.environ),)
    known = reference(root, config, chosen[0])
    speaker = Speaker(known, width=columns(), recursive=recursive)
    if not words:
        paged(speaker.kinds())
        return
    found = answer(known, " ".join(words), api_version)
    if form == "plaintext":
        paged(speaker.lines(found))
    else:
        click.echo(harmless_json(speaker.json(found)) if form == "json" else harmless(speaker.markdown(found)))
