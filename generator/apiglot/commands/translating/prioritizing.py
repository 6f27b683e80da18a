"""Work out what each locale of a project should translate first."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable

from apiglot.commands.publishing.generating import create_writer
from apiglot.config import SOURCE_LANGUAGE
from apiglot.document.localize import Locale, localize
from apiglot.document.nodes import ResourcePage
from apiglot.i18n.entries import MessageKey
from apiglot.i18n.priorities import LabelRecorder, Step, group_into_steps
from apiglot.i18n.texts import UI
from apiglot.workspace.state import ProjectState


def plan_translation_work(project: ProjectState, locales: Iterable[str]) -> dict[str, tuple[Step, ...]]:
    """Return the remaining work of each locale, most visible first."""
    languages = project.languages
    titles = [message.key for message in languages.group_titles]
    labels: list[MessageKey] = []
    steps = {}
    for locale in locales:
        translations = languages.translations(locale)
        pending = [each for each in languages.messages if each.concerns(locale) and not translations.origin(each.key)]
        if not labels and any(message.domain == UI and message.key not in titles for message in pending):
            labels = _find_labels(project)
        steps[locale] = group_into_steps(pending, project.visible.api, titles + labels, translations, languages.layout)
    return steps


def _find_labels(project: ProjectState) -> list[MessageKey]:
    """Render every page, since the labels in use depend on the API and on template overrides."""
    recorder = LabelRecorder()
    writer = create_writer(project, localize(project.outline, Locale(recorder, SOURCE_LANGUAGE)))
    for page in sorted(project.outline.pages, key=lambda page: not isinstance(page, ResourcePage)):
        writer.render_page(page.src_uri)
    deque(writer.render_partials(), maxlen=0)
    return list(recorder.keys)
