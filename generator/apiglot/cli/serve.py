"""The `apiglot serve` command."""

from __future__ import annotations

import click

from apiglot.cli.context import Run


@click.command()
@click.option("--locale", "locales", multiple=True, metavar="L", help="Only this locale; may be repeated.")
@click.option(
    "--port", type=click.IntRange(0, 65535), default=8000, show_default=True, help="The port; 0 selects a free one."
)
@click.option("--host", default="127.0.0.1", show_default=True, help="The address to listen on.")
@click.pass_obj
def serve(run: Run, locales: tuple[str, ...], port: int, host: str) -> None:
    """Preview the site with live reload.

    The browser updates when you save a PO, model, template or Markdown file.

    \b
    Example:
      apiglot serve --locale uk
    """
    from apiglot.pipeline.building import describe_site
    from apiglot.pipeline.previewing import Regeneration
    from apiglot.site.serve import Settings, serve_site

    project = run.project()
    regeneration = Regeneration(project, project.config.select_locales(locales))
    settings = Settings(host=host, port=port, locales=locales)
    serve_site(describe_site(project), regeneration, settings, say=run.info)
