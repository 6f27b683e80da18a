"""Stop before anything is written. Most projects pass without loading the model or importing a source."""
# ruff: noqa: PLC0415 - a build in which nothing changed needs none of these modules

from __future__ import annotations

from typing import TYPE_CHECKING

from apiglot.commands.checking.source_status import SourceStatus, find_source_status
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
) -> None:
    """Raise a ConfigError if the model could publish a private part. A build passes what it has already loaded."""

    def list_idle_selectors() -> list[str]:
        from apiglot.commands.checking.settings import find_idle_selectors

        return list(find_idle_selectors(project))

    status = status or find_source_status(project)
    idle = generated.check_model("idle-selectors", list_idle_selectors) if generated else list_idle_selectors()
    reasons: list[str] = []
    if idle:
        from apiglot.commands.privacy.selectors import list_failing_selectors

        reasons += list_failing_selectors(project, is_behind=bool(status.warning))
    if status.warning and project.model_texts and project.config.show_internal is not True:
        from apiglot.commands.privacy.new_marks import describe_new_marks

        reasons += describe_new_marks(project, has_unknown_files=not status.key)
    if status.warning and copies_sources:  # A `source` export is made from today's documents, not from the model.
        from apiglot.commands.privacy.selectors import list_outrun_patterns

        outrun = list_outrun_patterns(project)
        # The copy of a CRD keeps its hidden fields anyway.
        if outrun and any(document.root.kind == "document" for document in project.languages.source_prose.documents):
            reasons += outrun
    if reasons:
        raise ConfigError(f"nothing was published, because it could include private parts: {'. '.join(reasons)}")
