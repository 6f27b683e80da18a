"""The `apiglot explain` command."""

from __future__ import annotations

import os

import click

from apiglot.cli.context import Run
from apiglot.cli.printing import print_with_pager, terminal_width
from apiglot.output import sanitize_json, sanitize_text


@click.command()
@click.argument("words", metavar="[KIND[.FIELD]...]", nargs=-1)
@click.option("--locale", default="", metavar="L", help="Default: the terminal's language, if the project has it.")
@click.option("--api-version", default="", metavar="GROUP/VERSION", help="Select a version of the kind.")
@click.option("--recursive", is_flag=True, help="List all nested fields with their types.")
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
    from apiglot.commands.publishing.explaining import choose_terminal_locale, load_reference
    from apiglot.config import load_config
    from apiglot.document.query import resolve_query
    from apiglot.writers.explain import format_json, format_markdown
    from apiglot.writers.terminal import format_answer, format_kinds

    root = run.folder_if_any()
    if root is None:
        run.info("No project found. Using the built-in sample model.")
        root = bundled_path()
    config = load_config(root)
    chosen = config.select_locales((locale,)) if locale else (choose_terminal_locale(config.locale_codes, os.environ),)
    reference = load_reference(root, config, chosen[0])
    if not words:
        print_with_pager(format_kinds(reference))
        return
    found = resolve_query(reference, " ".join(words), api_version)
    if form == "plaintext":
        print_with_pager(format_answer(reference, found, width=terminal_width(), recursive=recursive))
    elif form == "json":
        click.echo(sanitize_json(format_json(reference, found, recursive=recursive)))
    else:
        click.echo(sanitize_text(format_markdown(reference, found, recursive=recursive)))
