"""The `apiglot adopt` command."""

from pathlib import Path
from typing import TYPE_CHECKING

import click

from apiglot.cli.context import Run, layout_option, warn_of_no_effect
from apiglot.cli.printing import print_plan
from apiglot.output import format_count, format_list, sanitize_line

if TYPE_CHECKING:
    from apiglot.commands.importing.adopting import Adopted
    from apiglot.commands.importing.old_pages import Unmatched
    from apiglot.config import LayoutName

_ANCHORS_NAMED = 5


@click.command()
@click.argument("page", type=click.Path(path_type=Path, dir_okay=False))
@click.argument("sources", metavar="[PAGE]... [SOURCE]...", nargs=-1)
@click.option(
    "--path",
    default="",
    metavar="PATH",
    help="The page's path in the old site, such as api/spec.md. Default: its path in the docs folder.",
)
@click.option(
    "-f",
    "--config-file",
    type=click.Path(path_type=Path, dir_okay=False, exists=True),
    help="The configuration of a site that embeds the reference. Default: zensical.toml or mkdocs.yml.",
)
@layout_option
@click.pass_obj
def adopt(
    run: Run, page: Path, sources: tuple[str, ...], path: str, config_file: Path | None, layout: LayoutName | None
) -> None:
    """Keep the links, type names and texts of an old API page.

    PAGE is the output of crd-ref-docs, gen-crd-api-reference-docs, genref or crdoc. Its types are matched with the
    project's model, with the CRDs of a site that embeds the reference, or with SOURCE. The result is one YAML file for
    you to edit and commit. Builds and exports then forward each anchor of the old page to its new place.

    Any other page is forwarded to the kind in its headings or path, or else to the index. You can name several pages.

    \b
    Example:
      apiglot adopt docs/api/spec.md
      apiglot adopt old.md crds/ --path api/spec.md
    """
    from apiglot.commands.importing.missing_descriptions import warn_of_missing_descriptions
    from apiglot.commands.importing.old_pages import PAGE_SUFFIXES
    from apiglot.guest.reference import load_reference
    from apiglot.guest.site_config import SiteConfig, find_site_config

    # The arguments after the first page can be pages or sources, which only their extensions tell apart.
    more_pages = [Path(name) for name in sources if Path(name).suffix.lower() in PAGE_SUFFIXES]
    sources = tuple(name for name in sources if Path(name) not in more_pages)
    pages = [page, *more_pages]
    if path and len(pages) > 1:
        raise click.UsageError("--path names one page. Leave it out, or adopt each page separately.")
    if config_file and (sources or run.options["project"]):
        raise click.UsageError("Give only one of SOURCE, --project and --config-file.")
    if not (config_file or sources or run.options["project"]):
        config_file = find_site_config()
    if config_file:
        if layout:
            warn_of_no_effect("--layout", "in a site that embeds the reference: its settings choose the layout")
        site = SiteConfig(config_file, with_plugin=True)
        project = load_reference(site.settings, site.root).project
        run.print_status(warn_of_missing_descriptions(project.api))
        paths = {file: path or site.locate_page(file) for file in pages}
    else:
        project = run.project_or_sources(sources, (), layout=layout)
        paths = dict.fromkeys(pages, path)
    with project.writing():
        results = [project.adopt(file, path=old_path) for file, old_path in paths.items()]
    for old_page, result in zip(paths, results, strict=True):
        _print_result(run, old_page, result)


def _print_result(run: Run, page: Path, result: Adopted) -> None:
    from apiglot.files.plan import relative_path

    _print_unmatched(result.unmatched)
    if not run.quiet:
        folder = relative_path(result.file.parent)
        print_plan(result.plan, "" if folder == "." else folder)
    if result.matched or result.superseded:
        _print_matches(run, result)
    else:
        advice = f"to keep the page, remove {result.path} from {relative_path(result.file)}"
        click.echo(sanitize_line(f"warning: {page} names no kind, so it is forwarded to the index; {advice}"), err=True)
        _print_anchors(run, result)
    for file in result.blocking:
        run.info(f"next: move or delete {relative_path(file)}, which the forwarding page replaces")
    run.info(f"next: build or export the reference, and {result.path} will forward the old anchors")


def _print_matches(run: Run, result: Adopted) -> None:
    total = result.matched + result.superseded + len(result.unmatched)
    descriptions = format_count(result.descriptions, "enum description")
    run.info(f"matched {result.matched} of {format_count(total, 'type')}, with {descriptions}")
    if result.superseded:
        types = format_count(result.superseded, "type")
        run.info(f"{types} of versions that the model lacks: their anchors lead to the preferred version")
    _print_anchors(run, result)
    if result.lost_descriptions:
        lost = f"{result.lost_descriptions} of {format_count(result.field_descriptions, 'field description')}"
        click.echo(f"{lost} of the old page would be lost, because the CRDs lack them")
    if result.kept_comments:
        types = format_count(len(result.kept_comments), "type")
        run.info(f"kept the comments on {types}, which the CRDs lack; the copies will not follow later edits in Go")
    if result.lost_comments:
        types = f"{format_count(len(result.lost_comments), 'type')}: {', '.join(result.lost_comments)}"
        run.info(f"the reference has no place for the comments on {types}")


def _print_unmatched(unmatched: tuple[Unmatched, ...]) -> None:
    """Print a line for each type. Nested ones, such as `Lamp.spec` after `Lamp`, are only counted."""
    nested_counts: dict[Unmatched, int] = {}
    for type_ in unmatched:
        last_parent = next(reversed(nested_counts), None)
        if last_parent and type_.name.startswith(f"{last_parent.name}."):
            nested_counts[last_parent] += 1
        else:
            nested_counts[type_] = 0
    for type_, nested_count in nested_counts.items():
        subject = type_.name
        if type_.descriptions:
            subject += f", with {format_count(type_.descriptions, 'enum description')}"
        if nested_count:
            subject += f", with {format_count(nested_count, 'nested type')}"
        click.echo(sanitize_line(f"not matched: {subject}: {type_.reason}"))


def _print_anchors(run: Run, result: Adopted) -> None:
    placed = result.anchors - len(result.approximate_anchors) - len(result.lost_anchors)
    run.info(f"placed {placed} of {format_count(result.anchors, 'anchor')}")
    if result.external_anchors:
        run.info(f"{len(result.external_anchors)} of them on another site, which documents their Kubernetes type")
    for anchors, outcome in ((result.approximate_anchors, "only to a parent"), (result.lost_anchors, "nowhere")):
        if anchors:
            run.info(
                f"{format_count(len(anchors), 'anchor')} leading {outcome}: {format_list(anchors, _ANCHORS_NAMED)}"
            )
