"""The `apiglot explain` command."""

from __future__ import annotations

import os

import click

from apiglot.cli.context import Run
from apiglot.cli.printing import print_with_pager, terminal_width
from apiglot.output import harmless, harmless_json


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
        run.info("no project here; this is the model that ships with Apiglot")
        root = bundled_path()
    config = load_config(root)
    chosen = config.select_locales((locale,)) if locale else (terminal_locale(config.locale_codes, os.environ),)
    known = reference(root, config, chosen[0])
    speaker = Speaker(known, width=terminal_width(), recursive=recursive)
    if not words:
        print_with_pager(speaker.kinds())
        return
    found = answer(known, " ".join(words), api_version)
    if form == "plaintext":
        print_with_pager(speaker.lines(found))
    else:
        click.echo(harmless_json(speaker.json(found)) if form == "json" else harmless(speaker.markdown(found)))
