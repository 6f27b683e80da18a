"""The `apiglot schemas` command."""

from pathlib import Path

import click

from apiglot.cli.context import Run, print_to_stderr, settings_option, source_locale_option
from apiglot.cli.printing import summarize_plan


@click.command()
@click.argument("folder", metavar="DIR", type=click.Path(path_type=Path, file_okay=False))
@click.argument("sources", metavar="[SOURCE]...", nargs=-1)
@click.option("--locale", "locales", multiple=True, metavar="CODE", help="Write only this locale. Can be repeated.")
@settings_option
@source_locale_option
@click.pass_obj
def schemas(
    run: Run,
    *,
    folder: Path,
    sources: tuple[str, ...],
    locales: tuple[str, ...],
    settings_file: Path | None,
    source_locale: str,
) -> None:
    """Write translated JSON Schemas for editors and validators.

    Creates one directory per locale in DIR. SOURCE is a file, directory or glob of CRDs or Kubernetes OpenAPI
    documents. With it, no project is needed. To publish the schemas with a project's site, set `schemas: true`
    in apiglot.yml.

    \b
    Example:
      apiglot schemas schemas crds/
      apiglot schemas schemas --locale uk
      check-jsonschema --schemafile schemas/uk/all.json manifests/*.yaml
    """
    project = run.project_or_sources(sources, locales, source_locale=source_locale, settings_file=settings_file)
    plan = project.write_schemas(folder, locales=locales)
    if sources and not project.api.resources:
        print_to_stderr("warning: SOURCE has no Kubernetes kinds, so there are no schemas for manifests; give it CRDs")
    run.info(summarize_plan(plan, folder))
