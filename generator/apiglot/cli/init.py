"""The `apiglot init` command."""

from __future__ import annotations

import os
import shlex
from pathlib import Path

import click

from apiglot.cli.context import Run
from apiglot.errors import ConfigError
from apiglot.output import format_count


@click.command()
@click.argument("folder", metavar="DIR", type=click.Path(path_type=Path, file_okay=False))
@click.option("--locales", default="en,uk,ko", show_default=True, help="Comma-separated locale codes, English first.")
@click.option("--title", default="", help="The title of the site.")
@click.pass_obj
def init(run: Run, folder: Path, locales: str, title: str) -> None:
    """Create a project. Existing files are never overwritten.

    \b
    Example:
      apiglot init docs-site --locales en,uk --title "Widget API"
    """
    codes = tuple(dict.fromkeys(code.strip() for code in locales.split(",") if code.strip()))
    _check_locales(codes)
    from apiglot.pipeline.starting import create_project, list_setup_steps
    from apiglot.site.scaffold import NewProject

    written = create_project(folder, NewProject(locales=codes, title=_decode_title(title)))
    for line in (*(f"added {path}" for path in written), *list_setup_steps(folder, written)):
        run.info(line)
    option = f"--project {shlex.quote(str(folder))}"
    run.info(f"{format_count(len(written), 'file')} in {folder}; next: apiglot {option} import DOCUMENT")


def _decode_title(title: str) -> str:
    """Decode a title as UTF-8 if the system's locale could not."""
    try:
        return title if title.isprintable() else os.fsencode(title).decode()
    except UnicodeError:
        raise click.BadParameter("is not UTF-8; write it into apiglot.yml instead", param_hint="--title") from None


def _check_locales(codes: tuple[str, ...]) -> None:
    from apiglot.config import parse_config

    text = f"locales: [{', '.join(codes)}]"
    try:
        parse_config(text)
    except ConfigError as error:
        raise click.BadParameter(error.message, param_hint="--locales") from None
