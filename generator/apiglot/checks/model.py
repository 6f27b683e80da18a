"""Checks of the YAML model."""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.checks.drift import report_drift
from apiglot.i18n.checks.finding import Finding, finding_of
from apiglot.pipeline.importing import ImportRequest, model_plan, planned_import, sources_present
from apiglot.pipeline.project import Project


def check_model(project: Project) -> Iterator[Finding]:
    """Report model files that `apiglot update` would rewrite."""
    yield from report_drift(model_plan(project, project.imported), project, project.config.paths.model, "model")


def check_sources(project: Project) -> Iterator[Finding]:
    """Report model files that an import would change. Skipped unless every source is present."""
    if sources_present(project):
        found = planned_import(project, ImportRequest())
        for path in (*(file.path for file in (*found.plan.added, *found.plan.changed)), *found.plan.removed):
            yield finding_of("source-changed", f"{project.config.paths.model}/{path}")
