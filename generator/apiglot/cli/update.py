"""The `apiglot update` command."""

from __future__ import annotations

import click

from apiglot.cli.context import Run
from apiglot.cli.printing import summarize_plan


@click.command()
@click.option("--fix", is_flag=True, help="Mend what is certain in translations.")
@click.option(
    "--proposals",
    is_flag=False,
    flag_value="",
    default=None,
    metavar="[PROJECT]",
    help="Take translations of the same texts from another project, as fuzzy proposals; default: those that ship.",
)
@click.option(
    "--accept",
    multiple=True,
    metavar="FILE|DOMAIN",
    help="Confirm the proposals of a PO file, of a domain, or from a page, where their English has not changed.",
)
@click.pass_obj
def update(run: Run, proposals: str | None, accept: tuple[str, ...], *, fix: bool) -> None:
    """Bring pots and PO files up to date with the model, in canonical form; model files too.

    \b
    Example:
      apiglot update
      apiglot update --fix
      apiglot update --accept locales/uk/LC_MESSAGES/storage.po
    """
    from apiglot.pipeline.updating import update_lines

    project = run.project()
    found = project.update_catalogs(fix=fix, proposals=proposals, accept=accept)
    for line in update_lines(found):
        run.info(line)
    run.info(summarize_plan(found.plan))
