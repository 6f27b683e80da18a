"""Work out what each locale of a project should translate first."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from apiglot.commands.publishing.labels import find_labels, find_shown_messages
from apiglot.i18n.coverage import LocaleStats, measure_locales
from apiglot.i18n.priorities import Step, group_into_steps
from apiglot.workspace.state import ProjectState


class Stats(NamedTuple):
    """The result of `apiglot stats`."""

    coverage: tuple[LocaleStats, ...]
    steps: dict[str, tuple[Step, ...]]
    """The remaining work of each locale, most visible first."""


def collect_stats(project: ProjectState, locales: Sequence[str]) -> Stats:
    """Return the coverage and the remaining work of some locales, by default of all that have catalogs.

    Raises:
        ConfigError: A locale has no catalogs.
    """
    languages = project.languages
    for locale in locales:
        languages.require_target(locale)
    selected = locales or languages.targets
    coverage = measure_locales(project.visible.api, find_shown_messages(project), map(languages.translations, selected))
    return Stats(coverage, plan_translation_work(project, selected))


def plan_translation_work(project: ProjectState, locales: Iterable[str]) -> dict[str, tuple[Step, ...]]:
    """Return the remaining work of each locale, most visible first."""
    languages = project.languages
    steps = {}
    for locale in locales:
        translations = languages.translations(locale)
        pending = [each for each in languages.messages if each.concerns(locale) and not translations.origin(each.key)]
        steps[locale] = group_into_steps(
            pending, project.visible.api, find_labels(project), translations, languages.layout
        )
    return steps
