"""Stop before anything is written. Most projects pass without loading the model or importing a source."""
# ruff: noqa: PLC0415 - a build in which nothing changed needs none of these modules

import os
from collections.abc import Iterable, Iterator, Sequence
from typing import TYPE_CHECKING

from apiglot.commands.checking.source_status import SourceStatus, find_source_status
from apiglot.config import load_current_settings
from apiglot.errors import ConfigError, RejectedTranslationError
from apiglot.git_process import list_changed_files
from apiglot.site.records import MIKE_VERSION
from apiglot.workspace.state import ProjectState

if TYPE_CHECKING:
    from apiglot.commands.publishing.cache.site_data import GeneratedSite

_STAGED_MODEL = (
    "the model has staged changes, and a model from another commit lacks that commit's `hide`. "
    "To publish an older release, follow guides/releasing.md#older in the manual. Otherwise commit the changes"
)


def require_publishable(  # noqa: PLR0913 - the last four are what only some outputs know
    project: ProjectState,
    locales: Iterable[str],
    status: SourceStatus | None = None,
    generated: GeneratedSite | None = None,
    *,
    copies_sources: bool = False,
    is_preview: bool = False,
) -> None:
    """Decide whether an output may be published.

    Args:
        project: The project.
        locales: The languages that the output has.
        status: How the model compares with its sources, if the caller knows that already.
        generated: The cache of a build.
        copies_sources: Whether the output is a `source` export.
        is_preview: A preview shows a wrong translation, so that its translator can see it.

    Raises:
        ConfigError: The output could include a private part.
        RejectedTranslationError: It would include a translation that harms readers.
    """

    def list_rejected(locale: str) -> list[str]:
        from apiglot.commands.checking.rejected_translations import list_rejected_translations

        return list_rejected_translations(project, locale)

    status = status or find_source_status(project)
    if risks := list(_describe_risks(project, status, generated, copies_sources=copies_sources)):
        raise ConfigError(f"nothing was published, because it could include private parts: {'. '.join(risks)}")
    if is_preview:
        return
    rejected: dict[str, Sequence[str]] = {}
    for locale in locales:
        lines = generated.check_catalogs("rejected", locale, list_rejected) if generated else list_rejected(locale)
        if lines:
            rejected[locale] = lines
    if rejected:
        raise RejectedTranslationError(rejected)


def _describe_risks(
    project: ProjectState, status: SourceStatus, generated: GeneratedSite | None, *, copies_sources: bool
) -> Iterator[str]:
    """Yield each way in which the output could include a private part, with its remedy."""

    def list_idle_selectors() -> list[str]:
        from apiglot.commands.checking.settings import find_idle_selectors

        return [finding.advice for finding in find_idle_selectors(project)]

    if os.environ.get(MIKE_VERSION) and list_changed_files(project.root / project.config.paths.model, "--cached"):
        yield _STAGED_MODEL
        return
    idle = generated.check_model("idle-selectors", list_idle_selectors) if generated else list_idle_selectors()
    if idle:
        from apiglot.commands.privacy.selectors import list_failing_selectors

        failing = list_failing_selectors(project, is_behind=bool(status.warning))
        yield from failing
        if failing and status.warning:
            yield "If it is new in the sources, run `apiglot sync`"
    if current := load_current_settings(project.root):
        from apiglot.commands.privacy.new_marks import describe_copied_sources

        yield from describe_copied_sources(project, today=current[0])
    if project.config.show_internal is not True:
        if status.difference and project.model_texts:
            from apiglot.commands.privacy.new_marks import describe_new_marks

            yield from describe_new_marks(project, has_unknown_files=not status.key)
        if current:
            from apiglot.commands.privacy.new_marks import describe_later_marks

            yield from describe_later_marks(project, today=ProjectState(*current))
    # Like a download, a `source` export is made from today's documents. That of a CRD keeps its hidden fields anyway.
    is_unverified_copy = copies_sources and status.warning and project.config.hide
    if is_unverified_copy and any(each.root.kind == "document" for each in project.languages.source_prose.documents):
        yield f"a `source` export with `hide` needs a current model, but {status.warning}"
