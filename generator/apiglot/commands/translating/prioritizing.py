"""Work out what each locale of a project should translate first."""

from __future__ import annotations

from collections.abc import Iterable

from apiglot.commands.publishing.labels import find_labels
from apiglot.i18n.priorities import Step, group_into_steps
from apiglot.workspace.state import ProjectState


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
