"""Stop before anything is written. Most projects pass without loading the model or importing a source."""
# ruff: noqa: PLC0415 - a build in which nothing changed needs none of these modules

from __future__ import annotations

from typing import TYPE_CHECKING

from apiglot.commands.checking.source_status import SourceStatus, find_source_status
from apiglot.commands.privacy.releases import hide_as_released
from apiglot.errors import ConfigError
from apiglot.workspace.state import ProjectState

if TYPE_CHECKING:
    from apiglot.commands.publishing.cache.site_data import GeneratedSite


def require_privacy(
    project: ProjectState,
    status: SourceStatus | None = None,
    generated: GeneratedSite | None = None,
    *,
    copies_sources: bool = False,
    may_be_restored: bool = True,
) -> None:
    """Raise a ConfigError if the model could publish a private part. A build passes what it has already loaded."""

    def list_idle_selectors() -> list[str]:
        from apiglot.commands.checking.settings import find_idle_selectors

        return [finding.advice for finding in find_idle_selectors(project)]

    if may_be_restored:
        hide_as_released(project)
    status = status or find_source_status(project)
    idle = generated.check_model("idle-selectors", list_idle_selectors) if generated else list_idle_selectors()
    reasons: list[str] = []
    if idle:
        from apiglot.commands.privacy.selectors import list_failing_selectors

        reasons += list_failing_selectors(project, is_behind=bool(status.warning))
        if reasons and status.warning:
            reasons.append("If it is new in the sources, run `apiglot sync`")
    if status.warning and project.model_texts and project.config.show_internal is not True:
        from apiglot.commands.privacy.new_marks import describe_new_marks

        reasons += describe_new_marks(project, has_unknown_files=not status.key)
    # Like a download, a `source` export is made from today's documents. That of a CRD keeps its hidden fields anyway.
    is_unverified_copy = copies_sources and status.warning and project.config.hide
    if is_unverified_copy and any(each.root.kind == "document" for each in project.languages.source_prose.documents):
        reasons.append(f"a `source` export with `hide` needs a current model, but {status.warning}")
    if reasons:
        raise ConfigError(f"nothing was published, because it could include private parts: {'. '.join(reasons)}")
