"""Measure the coverage of a project's reference, and beside it that of the pages in `translations.pages`."""

from collections.abc import Iterable

from msgspec.structs import replace

from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.review.coverage import LocaleStats, PagesCoverage, measure_locales, measure_own_pages
from apiglot.workspace.state import ProjectState


def measure_project(project: ProjectState, locales: Iterable[str], shown: Iterable[Message]) -> tuple[LocaleStats, ...]:
    """Return the coverage of some locales. `shown` has the messages that count for the reference."""
    reference = measure_locales(project.visible.api, shown, map(project.languages.translations, locales))
    return tuple(replace(stats, own_pages=measure_pages(project, stats.locale)) for stats in reference)


def measure_pages(project: ProjectState, locale: str) -> PagesCoverage | None:
    """Return the coverage of the pages that a locale translates in a PO file, or None if it has none."""
    languages = project.languages
    return measure_own_pages(languages.page_texts, languages.translations(locale), languages.page_uris)
