"""The `apiglot update` command."""

from typing import Any

import click

from apiglot.cli.context import Run
from apiglot.cli.printing import print_plan, summarize_plan
from apiglot.output import sanitize_line


@click.command()
@click.option(
    "--locale",
    "locales",
    multiple=True,
    metavar="CODE",
    help="Limit --review, --accept, --proposals and --fix to this locale. Can be repeated.",
)
@click.option("--fix", is_flag=True, help="Apply safe automatic fixes to translations.")
@click.option(
    "--proposals",
    is_flag=False,
    flag_value="",
    default=None,
    metavar="[PROJECT]",
    help="Copy another project's translations into empty entries, for review. Default: those of Apiglot's sample.",
)
@click.option(
    "--review",
    multiple=True,
    metavar="PATTERN",
    help="List the drafts to review, and copy built-in translations in as drafts. Can be repeated.",
)
@click.option(
    "--accept",
    multiple=True,
    metavar="PATTERN",
    help="Mark drafts as reviewed. A sentence that you corrected keeps its outdated translations. Can be repeated.",
)
@click.option("--unverified", is_flag=True, help="With --accept: include proposals whose source text is unknown.")
@click.option(
    "--doubtful", is_flag=True, help="With --accept: include drafts whose content may differ from the source text."
)
@click.option("--export-glossary", is_flag=True, help="Also write each glossary as glossary.tbx, for Weblate.")
@click.option("--if-translated", is_flag=True, help="Do nothing in an English-only project without catalogs.")
@click.pass_obj
def update(run: Run, /, *, export_glossary: bool, if_translated: bool, **options: Any) -> None:
    """Update the catalogs, and review or accept translations.

    A PATTERN is a sentence from a page, a kind, a shared type, `parameters`, a page's URL, term:WORD, or a locale,
    domain, PO file or harvested page, in which wildcards work.

    \b
    Example:
      apiglot update
      apiglot update --fix
      apiglot update --locale uk --review Deployment
      apiglot update --locale uk --accept Deployment
      apiglot update --review 'The type of the provisioner.'
    """
    from apiglot.commands.translating.update_report import update_lines

    for flag in ("unverified", "doubtful"):
        if options[flag] and not options["accept"]:
            raise click.UsageError(f"--{flag} needs --accept.")
    has_step = options["review"] or options["accept"] or options["fix"] or options["proposals"] is not None
    if options["locales"] and not has_step:
        raise click.UsageError(
            "--locale needs --review, --accept, --proposals or --fix. New messages reach every locale."
        )
    project = run.project()
    if if_translated and not project.languages.uses_catalogs:
        run.info("The project is English only, so it needs no catalogs.")
        return
    with project.writing():
        result = project.update_catalogs(**options)
        glossaries = project.export_glossaries() if export_glossary else None
    for line in update_lines(result):
        run.info(line)
    run.info(summarize_plan(result.plan, project.config.paths.locales))
    for warning in result.warnings:
        click.echo(sanitize_line(f"warning: {warning}"), err=True)
    if glossaries is not None:
        print_plan(glossaries, "")
