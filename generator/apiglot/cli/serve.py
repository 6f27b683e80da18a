"""The `apiglot serve` command."""

import signal
import threading

import click

from apiglot.cli.context import Run, print_to_stderr, source_locale_option


@click.command()
@click.argument("sources", metavar="[SOURCE]...", nargs=-1)
@click.option(
    "--locale",
    "locales",
    multiple=True,
    metavar="CODE",
    help="Serve only this locale. Can be repeated. With SOURCE: add this language.",
)
@click.option(
    "--port", type=click.IntRange(0, 65535), default=8000, show_default=True, help="The port; 0 selects a free one."
)
@click.option("--host", default="127.0.0.1", show_default=True, help="The address to listen on.")
@click.option("--title", default="", help="With SOURCE: the title of the site. Default: the API's own.")
@source_locale_option
@click.pass_obj
def serve(
    run: Run, sources: tuple[str, ...], locales: tuple[str, ...], port: int, host: str, title: str, source_locale: str
) -> None:
    """Preview the site with live reload.

    The browser updates when you save a PO, model, template or Markdown file. With SOURCE, no project is needed, and the
    preview follows the source files.

    \b
    Example:
      apiglot serve crds/
      apiglot serve --locale uk
    """
    _interrupt_on_sigterm()
    project = run.project_or_sources(sources, locales, title, source_locale=source_locale)
    # Only the status lines tell which free port was chosen.
    log = print_to_stderr if port == 0 else run.info
    project.serve(locales=() if sources else locales, host=host, port=port, log=log, warn=print_to_stderr)


def _interrupt_on_sigterm() -> None:
    """Treat `kill` like Ctrl+C until the command ends, so that the preview stops its workers and removes its files."""
    if threading.current_thread() is threading.main_thread():
        former = signal.signal(signal.SIGTERM, signal.default_int_handler)
        click.get_current_context().call_on_close(lambda: signal.signal(signal.SIGTERM, former))
