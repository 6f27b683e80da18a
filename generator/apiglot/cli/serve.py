"""The `apiglot serve` command."""

from __future__ import annotations

import click

from apiglot.cli.context import Run


@click.command()
@click.option("--locale", "locales", multiple=True, metavar="L", help="Only this locale; may be repeated.")
@click.option("--port", type=click.IntRange(0, 65535), default=8000, show_default=True, help="0 takes a free one.")
@click.option("--host", default="127.0.0.1", show_default=True, help="Where to listen.")
@click.pass_obj
def serve(run: Run, locales: tuple[str, ...], port: int, host: str) -> None:
    """Show the site in the browser, up to date with every saved PO, model or template file.

    \b
    Example:
      apiglot serve --locale uk
    """
    from apiglot.pipeline.building import Regeneration, site
    from apiglot.site.serve import Settings, serve_site

    project = run.project()
    regeneration = Regeneration(project, project.config.select_locales(locales))
    settings = Settings(host=host, port=port, locales=locales)
    serve_site(site(project), regeneration, settings, say=run.info)
