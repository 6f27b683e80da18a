"""The `apiglot init` command."""

from __future__ import annotations

import os
import shlex
from collections.abc import Sequence
from pathlib import Path

import click

from apiglot.cli.context import Run, check_locales, warn_of_no_effect
from apiglot.output import format_count


@click.command()
@click.argument("folder", metavar="DIR", required=False, type=click.Path(path_type=Path, file_okay=False))
@click.option("--locales", default="en,uk,ko", show_default=True, help="Comma-separated locale codes, English first.")
@click.option("--title", default="", help="The title of the site.")
@click.option("--no-site", is_flag=True, help="Create no site: the project feeds exports or an existing site.")
@click.option("--no-commit-pages", is_flag=True, help="Keep the generated pages out of git.")
@click.pass_obj
def init(run: Run, folder: Path | None, locales: str, title: str, *, no_site: bool, no_commit_pages: bool) -> None:
    """Create a project. Existing files are never overwritten.

    DIR is the new project's directory. You can also name it with --project.

    \b
    Example:
      apiglot init docs-site --locales en,uk --title "Widget API"
    """
    folder = _choose_folder(folder, run.options["project"])
    codes = tuple(dict.fromkeys(code.strip() for code in locales.split(",") if code.strip()))
    check_locales(codes, "--locales")
    if no_site and no_commit_pages:
        warn_of_no_effect("--no-commit-pages", "with --no-site: it applies only to the pages of a site")
    from apiglot.project import Project

    def print_files(written: Sequence[str], steps: Sequence[str]) -> None:
        for line in (*(f"added {path}" for path in written), *steps):
            run.info(line)
        option = f"--project {shlex.quote(str(folder))}"
        run.info(f"{format_count(len(written), 'file')} in {folder}; next: apiglot {option} import DOCUMENT")

    Project.create(
        folder,
        locales=codes,
        title=_decode_title(title),
        site=not no_site,
        commit_pages=not no_commit_pages,
        on_created=print_files,
    )


def _choose_folder(argument: Path | None, option: Path | None) -> Path:
    if argument and option and argument.resolve() != option.resolve():
        warn_of_no_effect("--project", f"beside DIR: the project is created in {argument}")
    if folder := argument or option:
        return folder
    raise click.UsageError("Missing argument 'DIR'.")


def _decode_title(title: str) -> str:
    """Decode a title as UTF-8 if the system's locale could not."""
    try:
        return title if title.isprintable() else os.fsencode(title).decode()
    except UnicodeError:
        raise click.BadParameter("is not UTF-8; set it in apiglot.yml instead", param_hint="--title") from None
