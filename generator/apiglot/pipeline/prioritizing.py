"""Work out what each locale of a project should translate first."""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Iterable

from apiglot.config import SOURCE_LANGUAGE
from apiglot.document.localize import Locale, localize
from apiglot.i18n.entries import MessageKey
from apiglot.i18n.priorities import LabelCounter, Step, group_into_steps
from apiglot.i18n.texts import UI
from apiglot.pipeline.generating import create_writer
from apiglot.pipeline.project import Project


def plan_translation_work(project: Project, locales: Iterable[str]) -> dict[str, tuple[Step, ...]]:
    """Return the remaining work of each locale, most visible first."""
    languages = project.languages
    titles = Counter(message.key for message in languages.group_titles)
    labels: Counter[MessageKey] = Counter()
    steps = {}
    for locale in locales:
        translations = languages.translations(locale)
        pending = [each for each in languages.messages if each.concerns(locale) and not translations.origin(each.key)]
        if not labels and any(message.domain == UI and message.key not in titles for message in pending):
            labels = _count_labels(project)
        steps[locale] = group_into_steps(pending, project.visible.api, labels + titles, translations, languages.layout)
    return steps


def _count_labels(project: Project) -> Counter[MessageKey]:
    """Render every page, since the labels in use depend on the API and on template overrides."""
    counter = LabelCounter()
    writer = create_writer(project, localize(project.outline, Locale(counter, SOURCE_LANGUAGE)))
    deque(writer.render_all(), maxlen=0)
    return counter.uses
