"""The `apiglot stats` command."""

import click

from apiglot.cli.context import Run, report_format_option, warn_of_no_effect
from apiglot.output import sanitize_json, sanitize_line


@click.command()
@report_format_option("text", "json")
@click.option("--locale", "locales", multiple=True, metavar="CODE", help="Report only this locale. Can be repeated.")
@click.option(
    "--next",
    "limit",
    type=click.IntRange(1),
    metavar="N",
    help="List the N messages to translate first or, if all are translated, to review first.",
)
@click.option("-v", "--verbose", is_flag=True, help="Show every domain and kind. JSON always has them all.")
@click.pass_obj
def stats(run: Run, form: str, locales: tuple[str, ...], limit: int | None, *, verbose: bool) -> None:
    """Show how much is translated and reviewed, and what to do next.

    \b
    Example:
      apiglot stats
      apiglot stats --locale uk --next 20
      apiglot stats --format json
    """
    from apiglot.commands.translating.translated_pages import list_untranslated_pages
    from apiglot.i18n.review.priorities import UNCOUNTED_STEPS
    from apiglot.i18n.review.stats_report import choose_work, format_next, format_stats, format_stats_json

    if verbose and limit and form == "text":
        warn_of_no_effect("--verbose", "with --next")

    project = run.project()
    report = project.stats(locales=locales)
    if form == "json":
        click.echo(sanitize_json(format_stats_json(report.coverage, report.steps, report.review_steps, limit or 0)))
        return
    if not limit:
        lines = format_stats(
            report.coverage,
            report.steps,
            report.review_steps,
            untranslated_pages=list_untranslated_pages(project),
            verbose=verbose,
            has_pages=not project.config.exports_only_sources,
            has_api=not project.has_only_guides,
        )
        for line in lines:
            click.echo(sanitize_line(line))
        return

    for locale in report.steps:
        job, steps = choose_work(report.steps[locale], report.review_steps[locale])
        if job == "Review":
            command = f"apiglot update --locale {locale} --review FILE"
            has_titles = any(step.name == "site" for step in report.steps[locale])
            state = "all translated except titles or overrides, which come last" if has_titles else "all translated"
            run.info(f"{locale}: {state}; review these first. `{command}` fills the empty entries.")
        elif steps and steps[0].name in UNCOUNTED_STEPS:
            run.info(f"{locale}: all translated and reviewed, except these messages, which are not counted.")
        for line in format_next(locale, steps, limit):
            click.echo(sanitize_line(line))
