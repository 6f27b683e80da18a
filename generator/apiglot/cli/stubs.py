"""The `apiglot stubs` command."""

from pathlib import Path

import click

from apiglot.cli import exit_codes
from apiglot.cli.context import Run, warn_of_no_effect
from apiglot.cli.printing import print_plan, summarize_plan
from apiglot.output import sanitize_line


@click.command()
@click.option(
    "-f",
    "--config-file",
    type=click.Path(path_type=Path, dir_okay=False, exists=True),
    help="The site's configuration. Default: zensical.toml or mkdocs.yml.",
)
@click.option("--check", is_flag=True, help="Write nothing; exit with 1 if a file is out of date.")
@click.pass_obj
def stubs(run: Run, config_file: Path | None, *, check: bool) -> None:
    """Write stub pages and assets into a Zensical site.

    The site must enable the Markdown extension apiglot.guest, which fills in the pages during the build. Run this
    command again after you add or remove a kind, or upgrade Apiglot.

    \b
    Example:
      apiglot stubs
      apiglot stubs --config-file website/zensical.toml --check
    """
    from apiglot.guest.reference import load_reference
    from apiglot.guest.site_config import SiteConfig
    from apiglot.guest.stubs import update_stubs

    if run.options["project"]:
        warn_of_no_effect("--project", "here: the site's configuration names the project; choose it with --config-file")
    site = SiteConfig(config_file)
    reference = load_reference(site.settings, site.root)
    site.settings = reference.effective_settings
    plan = update_stubs(site, reference.select_renderer(site.language), dry_run=check)
    if check and plan:
        written = [file.path for file in (*plan.added, *plan.changed)]
        for path in sorted((*written, *plan.removed)):
            click.echo(sanitize_line(f"{site.docs_dir}/{path}: out of date; run `apiglot stubs`"))
        click.get_current_context().exit(exit_codes.FINDINGS)
    if not run.quiet:
        print_plan(plan, site.docs_dir, limit=20)
    run.info(summarize_plan(plan, site.docs_dir))
    for name, entries in site.find_missing_entries(reference.watch_paths, has_api=reference.has_api).items():
        click.echo(sanitize_line(f"warning: {site.path}: add {', '.join(entries)} to `{name}`"), err=True)
