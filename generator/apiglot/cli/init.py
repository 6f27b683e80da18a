"""The `apiglot init` command."""

import os
import shlex
from collections.abc import Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import click

from apiglot.cli.context import Run, check_locales, question_locales, warn_of_no_effect

if TYPE_CHECKING:
    from apiglot.commands.intake import Intake
    from apiglot.commands.starting.scaffold import NewProject


@click.command()
@click.argument("folder", metavar="DIR", required=False, type=click.Path(path_type=Path))
@click.argument("sources", metavar="[SOURCE]...", nargs=-1)
@click.option(
    "--locales", default="en,uk,ko", show_default=True, help="Comma-separated locale codes, the source language first."
)
@click.option("--title", default="", help="The title of the site. Default: the API's own.")
@click.option("--no-site", is_flag=True, help="Create no site: the project feeds exports or an existing site.")
@click.option(
    "--commit-pages/--no-commit-pages",
    default=None,
    help="Whether git tracks the generated pages. Default: only without SOURCE.",
)
@click.pass_obj
def init(
    run: Run,
    folder: Path | None,
    sources: tuple[str, ...],
    locales: str,
    title: str,
    *,
    no_site: bool,
    commit_pages: bool | None,
) -> None:
    """Create a project, import its sources and write the catalogs.

    DIR is the new project's directory. SOURCE is a file, directory or glob of CRDs or OpenAPI documents, which
    apiglot.yml will list. Without SOURCE, the project is empty, and --project can name DIR. Existing files are never
    overwritten.

    \b
    Example:
      apiglot init api crds/ --locales en,de
      apiglot init api openapi.yaml --locales en,uk --title "Widget API"
    """
    folder = _choose_folder(folder, run.options["project"])
    codes = tuple(dict.fromkeys(code.strip() for code in locales.split(",") if code.strip()))
    check_locales(codes, "--locales")
    if no_site and commit_pages is not None:
        flag = "--commit-pages" if commit_pages else "--no-commit-pages"
        warn_of_no_effect(flag, "with --no-site: it applies only to the pages of a site")
    from apiglot.commands.starting.scaffold import NewProject
    from apiglot.project import Project

    _require_folder(folder, sources, NewProject(locales=codes, title=_decode_title(title), site=not no_site))

    def print_files(written: Sequence[str], steps: Sequence[str]) -> None:
        place = "this folder" if folder == Path() else folder
        run.info(f"created a project in {place}; the files to edit:")
        rows = dict(_describe_editable_files(written, has_sources=bool(sources), is_translated=len(codes) > 1))
        width = max(map(len, rows))
        for path, purpose in rows.items():
            run.info(f"  {path:{width}}  {purpose}")
        for line in steps:
            run.info(line)
        change_folder = "" if folder.resolve() == Path.cwd() else f"cd {shlex.quote(str(folder))} && "
        if not sources:
            step = f"write files in model/ or list `sources` in apiglot.yml, then {change_folder}apiglot sync"
            run.info(f"next: {step}")
            if no_site:
                run.info("to translate only a site's guides, follow guides/translating-guides.md in the manual")
        elif no_site:
            run.info(f"next: list an export under `outputs` in {folder / 'apiglot.yml'}, or add the plugin to a site")
        else:
            run.info(f"next: {change_folder}apiglot build")

    Project.create(
        folder,
        *sources,
        locales=codes,
        title=_decode_title(title),
        site=not no_site,
        commit_pages=commit_pages,
        layout="compact",
        on_created=print_files,
        on_imported=partial(_print_intake, run),
        editor_schemas=True,
    )
    question_locales(codes)


def _describe_editable_files(
    written: Sequence[str], *, has_sources: bool, is_translated: bool
) -> Iterator[tuple[str, str]]:
    """Yield the path and purpose of the files that people edit, including those that they have yet to write."""
    yield "apiglot.yml", "languages, sources and other settings"
    if has_sources:
        yield "model/overlay/", "your corrections, if the imported model needs any"
    else:
        yield "model/", "the API, in YAML files that you write or import"
    if is_translated:
        yield "locales/*/LC_MESSAGES/*.po", "the translations"
    if any(path.startswith("docs/") for path in written):
        yield "docs/*/index.md", "the home page of each language"
    purposes = {
        "mkdocs.yml": "the site's URL and theme",
        "workflows/apiglot.yml": "the checks in CI",
        ".pre-commit-config.yaml": "the checks before a commit",
    }
    for name, purpose in purposes.items():
        yield from ((path, purpose) for path in written if path.endswith(name))


def _require_folder(folder: Path, sources: Sequence[str], new: NewProject) -> None:
    """Refuse a URL or a source in place of DIR."""
    from apiglot.commands.starting import occupied_folders

    suggested = occupied_folders.suggest_folder(Path())
    if download := occupied_folders.find_download_command(folder):
        command = occupied_folders.format_command(suggested, ("SOURCE", *sources), new)
        raise click.UsageError(
            "the first argument is the project's folder, and URLs are not fetched; "
            f"run `{download}`, then `{command}` with the path of the downloaded API as SOURCE"
        )
    if not (folder / "apiglot.yml").exists() and occupied_folders.is_source(folder, sources):
        command = occupied_folders.format_command(suggested, (str(folder), *sources), new)
        raise click.UsageError(f"{folder} is a source, but the first argument is the project's folder; run `{command}`")


def _print_intake(run: Run, intake: Intake) -> None:
    from apiglot.commands.importing.summary import format_counts
    from apiglot.commands.translating.backlog import describe_backlog

    assert intake.imported
    run.info(format_counts(intake.imported.api))
    run.print_status(intake.imported.status_lines)
    for backlog in intake.backlogs:
        run.info(describe_backlog(backlog))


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
