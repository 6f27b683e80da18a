"""The names that `apiglot` exported in 0.1.0, before `Project` had a method for each command."""

from __future__ import annotations

from pkgutil import resolve_name
from types import ModuleType
from typing import Any

ALIASES = {
    "ImportRequest": "apiglot.commands.importing.planning:ImportRequest",
    "NewProject": "apiglot.commands.starting.scaffold:NewProject",
    "answer": "apiglot.document.query:resolve_query",
    "apply": "apiglot.files.writing:apply_plan",
    "build_site": "apiglot.site.assembly.build:build_site",
    "compared": "apiglot.commands.comparing.api.compare:compare_sides",
    "covered": "apiglot.commands.publishing.coverage:measure_coverage",
    "find_project": "apiglot.config:find_project",
    "findings": "apiglot.commands.checking.runner:run_checks",
    "import_documents": "apiglot.sources:import_documents",
    "load_config": "apiglot.config:load_config",
    "locked": "apiglot.files.locking:lock_project",
    "new_project": "apiglot.commands.starting.planning:create_project",
    "pages_plan": "apiglot.commands.publishing.generating:plan_pages",
    "planned_harvest": "apiglot.commands.translating.harvesting:plan_harvest",
    "planned_import": "apiglot.commands.importing.planning:plan_import",
    "planned_update": "apiglot.commands.translating.updating:plan_update",
    "progress_plan": "apiglot.commands.publishing.coverage:plan_progress",
    "reference": "apiglot.commands.publishing.explaining:load_reference",
    "schemas_plan": "apiglot.commands.publishing.schema_files:plan_schemas",
    "serve_site": "apiglot.site.assembly.serve:serve_site",
    "sides": "apiglot.commands.comparing.sides.arguments:load_sides",
    "site": "apiglot.commands.publishing.building:describe_site",
    "template_plan": "apiglot.commands.starting.planning:plan_template_override",
}
"""Released name -> current location."""


def resolve_alias(name: str) -> Any:
    """Import and return the object behind a released name."""
    return resolve_name(ALIASES[name])


class CallableSitePackage(ModuleType):
    """The class of `apiglot.site`, which was released both as a package and as a function."""

    def __call__(self, *args: Any, **kwargs: Any) -> Any:
        """Describe the site of a project, for `build_site` and `serve_site`."""
        return resolve_alias("site")(*args, **kwargs)
