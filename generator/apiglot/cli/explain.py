"""The `apiglot explain` command."""

import os

import click

from apiglot.cli.context import Run, choose_last_locale, warn_of_no_effect
from apiglot.cli.printing import print_with_pager, terminal_width
from apiglot.output import sanitize_json, sanitize_text


@click.command()
@click.argument("words", metavar="[KIND[.FIELD]...]", nargs=-1)
@click.option(
    "--locale",
    multiple=True,
    callback=choose_last_locale,
    metavar="CODE",
    help="The language of the answer. Default: the terminal's, if the project has it.",
)
@click.option("--api-version", default="", metavar="GROUP/VERSION", help="Select a version of the kind.")
@click.option("--recursive", is_flag=True, help="List all nested fields with their types.")
@click.option(
    "--format",
    "form",
    type=click.Choice(("text", "markdown", "json")),
    help="The format of the answer. As in kubectl, -o and --output work too. Default: text.",
)
@click.option("-o", "--output", "kubectl_form", type=click.Choice(("plaintext", "markdown", "json")), hidden=True)
@click.pass_obj
def explain(
    run: Run,
    *,
    words: tuple[str, ...],
    locale: str,
    api_version: str,
    recursive: bool,
    form: str | None,
    kubectl_form: str | None,
) -> None:
    """Show the documentation of a kind or field.

    Give a kind by its name, plural or short name. Without arguments, the command lists all kinds. Outside a project, it
    uses the built-in sample model.

    \b
    Example:
      apiglot explain storageclass
      apiglot explain sc.reclaimPolicy --locale uk
      apiglot explain csidrivers.storage.k8s.io --recursive
    """
    from apiglot.bundled import bundled_path
    from apiglot.commands.publishing.explaining import choose_terminal_locale
    from apiglot.document.query import resolve_query
    from apiglot.project import Project
    from apiglot.writers.terminal.explain import format_json, format_markdown
    from apiglot.writers.terminal.styling import format_answer, format_kinds

    format_option = "--output" if kubectl_form else "--format"
    form = _choose_format(form, kubectl_form)
    project = run.project_if_any()
    if project is None:
        run.info("No project found. Using the built-in sample model.")
        project = Project.load(bundled_path())
    reference = project.load_reference(locale or choose_terminal_locale(project.config.locale_codes, os.environ))
    if not words:
        given = {"--api-version": api_version, "--recursive": recursive, format_option: form != "text"}
        for option, value in given.items():
            if value:
                warn_of_no_effect(option, "on the list of kinds; name a KIND")
        print_with_pager(format_kinds(reference))
        return
    found = resolve_query(reference, " ".join(words), api_version)
    if form == "text":
        print_with_pager(format_answer(reference, found, width=terminal_width(), recursive=recursive))
    elif form == "json":
        click.echo(sanitize_json(format_json(reference, found, recursive=recursive)))
    else:
        click.echo(sanitize_text(format_markdown(reference, found, recursive=recursive)))


def _choose_format(form: str | None, kubectl_form: str | None) -> str:
    alias = "text" if kubectl_form == "plaintext" else kubectl_form
    if form and alias and form != alias:
        raise click.UsageError("-o is another spelling of --format. Give only one of them.")
    return form or alias or "text"
