"""The names that `apiglot` exported in 0.1.0, before `Project` had a method for each command."""

from __future__ import annotations

from pkgutil import resolve_name
from types import ModuleType
from typing import Any

ALIASES = {
    "ImportRequest": "apiglot.pipeline.importing:ImportRequest",
    "NewProject": "apiglot.site.scaffold:NewProject",
    "answer": "apiglot.pages.answers:answer",
    "apply": "apiglot.tree:apply",
    "build_site": "apiglot.site.build:build_site",
    "compared": "apiglot.pipeline.comparing:compared",
    "covered": "apiglot.pipeline.coverage:covered",
    "find_project": "apiglot.config:find_project",
    "findings": "apiglot.pipeline.checks:findings",
    "import_documents": "apiglot.sources:import_documents",
    "load_config": "apiglot.config:load_config",
    "locked": "apiglot.tree:locked",
    "new_project": "apiglot.pipeline.starting:new_project",
    "pages_plan": "apiglot.pipeline.generating:pages_plan",
    "planned_harvest": "apiglot.pipeline.harvesting:planned_harvest",
    "planned_import": "apiglot.pipeline.importing:planned_import",
    "planned_update": "apiglot.pipeline.updating:planned_update",
    "progress_plan": "apiglot.pipeline.coverage:progress_plan",
    "reference": "apiglot.pipeline.explaining:reference",
    "schemas_plan": "apiglot.pipeline.generating:schemas_plan",
    "serve_site": "apiglot.site.serve:serve_site",
    "sides": "apiglot.pipeline.comparing:sides",
    "site": "apiglot.pipeline.building:site",
    "template_plan": "apiglot.pipeline.starting:template_plan",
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
