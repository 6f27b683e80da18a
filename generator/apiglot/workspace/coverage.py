"""Measure the coverage of a project's reference, and beside it that of the pages in `translations.pages`."""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from apiglot.errors import ConfigError
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.site_texts import map_guide_uris
from apiglot.i18n.review.coverage import GuidesCoverage, LocaleStats, measure_guides, measure_locales
from apiglot.workspace.state import ProjectState


def measure_project(
    project: ProjectState, locales: Iterable[str], shown: Iterable[Message], guide_messages: Sequence[Message]
) -> tuple[LocaleStats, ...]:
    """Return the coverage of some locales. `shown` has the messages that count for the reference."""
    reference = measure_locales(project.visible.api, shown, map(project.languages.translations, locales))
    return tuple(
        replace(stats, own_pages=measure_locale_guides(project, stats.locale, guide_messages)) for stats in reference
    )


def measure_locale_guides(
    project: ProjectState, locale: str, guide_messages: Sequence[Message]
) -> GuidesCoverage | None:
    """Return the coverage of the pages that a locale translates in a PO file, or None if it has none."""
    return measure_guides(guide_messages, project.languages.translations(locale), map_guide_uris(guide_messages))


def read_published_texts(project: ProjectState) -> tuple[Message, ...]:
    """Return the blocks that a build translates: those that the pages have now, whether or not `sync` has run."""
    try:
        return project.languages.read_guide_messages()
    except ConfigError:  # `check` and the build report the settings of MkDocs.
        return project.languages.guide_messages
