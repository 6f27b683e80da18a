"""The `apiglot templates` command."""

import click

from apiglot.cli.context import Run, warn_of_no_effect


@click.command()
@click.option("--copy", "name", metavar="NAME", default="", help="Copy a built-in template into the project.")
@click.pass_obj
def templates(run: Run, name: str) -> None:
    """List the built-in templates, or copy one to override it.

    \b
    Example:
      apiglot templates
      apiglot templates --copy parts/example.md.j2
    """
    from apiglot.commands.checking.templates import list_builtin_templates

    if not name:
        if run.options["project"]:
            warn_of_no_effect("--project", "without --copy: the built-in templates are the same in every project")
        click.echo("\n".join(list_builtin_templates()))
        return
    project = run.project()
    project.copy_template(name)
    run.info(f"added {project.config.paths.templates}/{name}; delete it to use the built-in template again")
