"""Report imported pages that come from another Kubernetes release than the `release` setting names."""

from __future__ import annotations

from collections.abc import Iterator

from apiglot.config import FILE_NAME
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.kubernetes.stages.release import MIXED, fits_release, list_contradicting_sources, read_release_setting
from apiglot.output import format_list
from apiglot.workspace.state import ProjectState

_NAMED_PAGES = 10


def check_release(project: ProjectState) -> Iterator[Finding]:
    """Yield an error for each source that contradicts the setting."""
    api, setting = project.api, project.config.release
    release = read_release_setting(api, setting)
    if release is None:
        return
    for source in list_contradicting_sources(api, setting):
        pages = [page for page in api.pages() if page.source == source.name]
        origin = f"is {source.version}"
        if source.version == MIXED:
            origin = "mixes releases"
            # The model does not record the release of each page, so those whose fields give them away come first.
            pages.sort(key=lambda page: fits_release(page.definitions, release))
        names = format_list([page.definitions[0].short_name for page in pages], _NAMED_PAGES)
        advice = (
            f"`release` says {setting}, but the source {source.name} {origin}: {names}; "
            "list all its kinds under `only` and import that release, or correct the setting"
        )
        yield create_finding("release-wrong", FILE_NAME, advice, path=source.name)
