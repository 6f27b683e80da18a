"""The `apiglot history` command."""

import click

from apiglot.cli.context import Run, print_to_stderr
from apiglot.output import format_count


def _show_rewording(run: Run, old: str, new: str) -> None:
    """Print the sentences that differ, as the report of `diff` does."""
    from apiglot.changes.passages import trim_to_sentences
    from apiglot.changes.reports.excerpts import excerpt_edits

    for sign, text in zip("-+", excerpt_edits(*trim_to_sentences(old, new)), strict=True):
        if text:
            run.info(f"    {sign} {text}")


@click.command()
@click.argument("tags", metavar="[TAG|DOCUMENT]...", nargs=-1)
@click.option("--match", metavar="GLOB", help="Use only the version tags that match, such as 'v*.0'.")
@click.pass_obj
def history(run: Run, tags: tuple[str, ...], match: str | None) -> None:
    """Record the changes of past releases from tags or documents.

    Each tag is compared with the one before it, for the 'What changed' page. By default, all version tags except
    pre-releases are used. For a tag without a model, the `sources` of apiglot.yml are read at that tag.

    Without git, give the source documents of the releases, oldest first.

    \b
    Example:
      apiglot history
      apiglot history --match 'v*.0'
      apiglot history v1.0 v1.1 v2.0
      apiglot history swagger-1.35.json swagger-1.36.json swagger-1.37.json
    """
    if tags and match:
        raise click.UsageError("Give tags or --match, not both.")
    project = run.project()
    result = project.record_history(*tags, match=match or "*")
    for tag in result.skipped:
        run.info(f"{tag}: skipped, because it has neither the model nor the sources")
    for release in result.releases:
        run.info(f"{release.name}: {format_count(len(release.changes), 'change')} since {release.base}")
        if labels := result.made_optional.get(release.name):
            run.info(f"review: {release.name} made these fields optional, but your hand-written files require them:")
            for label in labels:
                run.info(f"  {label}")
        if rewordings := result.reworded.get(release.name):
            run.info(f"review: {release.name} changed the source descriptions of these hand-written parts:")
            for label, texts in rewordings.items():
                run.info(f"  {label}")
                _show_rewording(run, *texts)
    if result.unchecked:
        names = ", ".join(result.unchecked)
        print_to_stderr(f"warning: breaking changes of {names} may not be marked; `apiglot diff` says why")
    count = format_count(len(result.releases), "release")
    run.info(f"recorded {count} in {project.config.paths.model}/changes.yaml; next: apiglot sync")
