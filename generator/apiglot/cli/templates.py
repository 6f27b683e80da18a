"""The `apiglot templates` command."""

from __future__ import annotations

import click

from apiglot.cli.context import Run
from apiglot.tree import apply


@click.command()
@click.option("--copy", "name", metavar="NAME", default="", help="Put this one into the project, to be changed there.")
@click.pass_obj
def templates(run: Run, name: str) -> None:
    """List the templates that make the pages, or copy one into the project, where it wins.

    \b
    Example:
      apiglot templates
      apiglot templates --copy parts/example.md.j2
    """
    from apiglot.checks.templates import list_builtin_templates
    from apiglot.pipeline.starting import template_plan

    if not name:
        click.echo("\n".join(list_builtin_templates()))
        return
    project = run.project()
    with project.lock():
        apply(template_plan(project, name), project.root)
    run.info(f"added {project.config.paths.templates}/{name}; delete it to have the template that ships again")
