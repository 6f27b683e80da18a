"""The `apiglot import` command."""

from __future__ import annotations

import sys
from typing import TYPE_CHECKING

import click

from apiglot.cli.context import Run
from apiglot.cli.exit_codes import FINDINGS
from apiglot.cli.printing import print_plan, summarize_plan

if TYPE_CHECKING:
    from apiglot.sources import Selector


@click.command(name="import")
@click.argument("sources", metavar="[SOURCE]...", nargs=-1)
@click.option("--only", multiple=True, metavar="GROUP[/VERSION[/KIND]]", help="Only these pages; may be repeated.")
@click.option(
    "--source",
    default="",
    metavar="NAME",
    help="The name of a source that apiglot.yml does not name, under which its next version replaces it; "
    "default: the name of the file or folder.",
)
@click.option(
    "--strict",
    is_flag=True,
    help="Refuse what is otherwise left out and named: references that lead nowhere, fields without a type, files of a "
    "folder that cannot be read.",
)
@click.option("--check", is_flag=True, help="Write nothing; exit 1 when model/ would change.")
@click.option(
    "--if-present",
    is_flag=True,
    help="Import nothing, and succeed, where apiglot.yml names no sources or not all are there; for hooks and CI.",
)
@click.pass_obj
def import_(
    run: Run,
    sources: tuple[str, ...],
    only: tuple[str, ...],
    source: str,
    *,
    check: bool,
    strict: bool,
    if_present: bool,
) -> None:
    """Read OpenAPI documents or CRDs (a file, a folder, a glob, or - for stdin) into model/.

    A folder is one source: what leaves it leaves the model. Without SOURCE, the sources that apiglot.yml names are
    imported again.

    \b
    Example:
      apiglot import kubernetes/api/openapi-spec/swagger.json --only storage.k8s.io/v1
      kubectl get crd widgets.example.com -o yaml | apiglot import -
    """
    from apiglot.pipeline.importing import counts_line, sources_present

    project = run.project()
    if if_present and not sources and not sources_present(project):
        run.info("nothing imported: apiglot.yml names no sources, or not all of them are here")
        return
    found = project.import_sources(
        *sources, only=tuple(map(_parse_selector, only)), name=source, strict=strict, dry_run=check
    )
    for line in (counts_line(found.result.api), summarize_plan(found.plan), *found.notices):
        run.info(line)
    if check and found.plan:
        print_plan(found.plan, project.config.paths.model)
        sys.exit(FINDINGS)


def _parse_selector(text: str) -> Selector:
    from apiglot.sources import parse_selector

    try:
        return parse_selector(text)
    except ValueError as error:
        raise click.BadParameter(str(error), param_hint="--only") from None
