"""Report imported pages that come from another Kubernetes release than the `release` setting names."""

from collections.abc import Iterator

from apiglot.config import FILE_NAME
from apiglot.diagnostics.finding import Finding, create_finding
from apiglot.kubernetes.stages.release import (
    MIXED,
    fits_release,
    iter_definitions,
    list_contradicting_sources,
    read_release_setting,
)
from apiglot.output import format_list
from apiglot.workspace.state import ProjectState

_NAMED_PAGES = 10


def check_release(project: ProjectState) -> Iterator[Finding]:
    """Yield a finding for each source that contradicts the setting."""
    api, setting = project.api, project.config.release
    release = read_release_setting(api, setting)
    if release is None:
        return
    for source in list_contradicting_sources(api, setting):
        pages = [page for page in api.pages() if page.source == source.name]
        # The model does not record the release of each page, so those whose fields give them away come first.
        pages.sort(key=lambda page: fits_release(page.definitions, release))
        if source.version != MIXED:
            origin, severity = f"is {source.version}", "error"
        elif fits_release(iter_definitions(api, [source.name]), release):
            origin, severity = "may mix releases", "warning"
        else:
            origin, severity = "mixes releases", "error"
        names = [f"{page.definitions[0].short_name} {page.version}".strip() for page in pages]
        advice = (
            f"`release` says {setting}, but the source {source.name} {origin}: {format_list(names, _NAMED_PAGES)}; "
            "correct the setting, or list the kinds under `only`, import that release and delete any that it lacks"
        )
        yield create_finding("release-wrong", FILE_NAME, advice, severity=severity, path=source.name)
