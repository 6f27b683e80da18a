"""Find the UI strings that a project's site shows. Apiglot has many more, for APIs with other features.

A label is a UI string, such as "Fields". A site without the console never shows "Try it", so nobody has to translate
it. A label is "listed" if a locale's `ui.po` has an entry for it.

label_recording.py finds the labels of an output by rendering it. That is slow, so `FoundLabels` keeps the results.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from weakref import WeakKeyDictionary

from apiglot.document.commonmark import find_unseen_texts
from apiglot.document.phrases import DRAFT, DRAFT_ORIGINAL, DRAFT_SOURCE
from apiglot.fragments.theme_strings import ADAPTED_FROM, DRAFTS_IN_FILE, load_attributions
from apiglot.i18n.extraction.messages import Message
from apiglot.i18n.extraction.texts import UI
from apiglot.i18n.extraction.urls import URL
from apiglot.i18n.po.entries import MessageKey
from apiglot.i18n.review.priorities import is_theme_string
from apiglot.listing import copy_labels
from apiglot.workspace.languages import ProjectLanguages
from apiglot.workspace.state import ProjectState

_AROUND_REWORDED_TEXTS = (
    "Changed descriptions are shown in their original language.",
    "Change in the original",
    "Only in the original language",
)
"""The labels that `parts/release.md.j2` prints only in a translation."""


@dataclass
class FoundLabels:
    """The labels that a project is known to show. Each attribute is None until something needs it."""

    on_pages: tuple[MessageKey, ...] | None = None
    """Those that the pages look up. The build cache supplies them if it has the English pages."""
    with_titles: tuple[MessageKey, ...] | None = None
    """The result of `find_labels`."""
    outside_pages: set[MessageKey] | None = None
    """Those in menus, search, editor hovers and exports."""


_found_labels: WeakKeyDictionary[ProjectLanguages, FoundLabels] = WeakKeyDictionary()


def get_found_labels(project: ProjectState) -> FoundLabels:
    """Return the labels found so far. They outlast an edit of a catalog, but not a reload of the model."""
    return _found_labels.setdefault(project.languages, FoundLabels())


def find_labels(project: ProjectState) -> tuple[MessageKey, ...]:
    """Return the titles of groups and links, and the labels on the project's pages, in reading order.

    If no locale lists a label, the titles are returned alone, and no page is rendered.
    """
    if project.config.exports_only_sources:
        return _find_source_labels(project)
    found = get_found_labels(project)
    if found.with_titles is None:
        labels = [title.key for title in project.languages.titles]
        if has_listed_labels(project.languages):
            labels += _list_page_labels(project)
        found.with_titles = tuple(labels)
    return found.with_titles


def has_listed_labels(languages: ProjectLanguages) -> bool:
    """Return whether any locale has UI strings to translate, so that it matters which of them the pages show."""
    if not languages.targets:
        return False
    titles = {message.key for message in languages.titles}
    for message in languages.messages:
        is_label = message.domain == UI and message.is_counted and message.key not in titles
        if is_label and any(message.concerns(locale) for locale in languages.targets):
            return True
    return False


def find_shown_messages(project: ProjectState) -> list[Message]:
    """Return the messages that coverage counts: not those that are only markup, nor labels that no page shows."""
    labels = frozenset(find_labels(project))
    has_theme = not project.config.exports_only_sources

    def is_shown(message: Message) -> bool:
        if message.domain != UI or message.msgctxt == URL or message.key in labels:
            return True
        return has_theme and is_theme_string(message)

    return [message for message in list_worded_messages(project) if message.is_counted and is_shown(message)]


def list_worded_messages(project: ProjectState) -> list[Message]:
    """Return the project's messages without those that are only markup, and so need no translation."""
    messages = project.languages.messages
    unseen = find_unseen_texts(project.visible.api, (message.msgid for message in messages))
    return [message for message in messages if message.msgid not in unseen]


def find_unused_labels(project: ProjectState) -> set[MessageKey]:
    """Return the UI strings that none of the project's outputs shows, so that they need no translation."""
    shown = {message.key for message in find_shown_messages(project)}
    unused = {message.key for message in list_worded_messages(project) if message.is_counted} - shown
    if not unused:
        return unused
    return unused - _find_other_labels(project) - set(_list_status_labels(project))


def find_unlisted_labels(project: ProjectState, locale: str) -> set[MessageKey]:
    """Return the built-in labels that the site shows, but for which a locale's `ui.po` has no entry."""
    languages = project.languages
    listed = {message.key for message in languages.messages if message.concerns(locale)}
    unlisted = languages.shipped_labels(locale).by_key.keys() - listed
    if not unlisted or project.config.exports_only_sources:
        return set()
    shown = set(find_labels(project))
    if shown <= {title.key for title in languages.titles}:
        # No locale lists a label, so the pages have not been rendered yet.
        shown.update(_list_page_labels(project))
    shown.update(_find_other_labels(project), _list_status_labels(project))
    # Only a label's message tells whether it is in the theme, and only listed labels have messages.
    messages_once_listed = languages.list_messages({locale: unlisted})
    shown.update(message.key for message in messages_once_listed if is_theme_string(message))
    return unlisted & shown


def _find_other_labels(project: ProjectState) -> set[MessageKey]:
    """Return the labels in the site's menus and search, in editor hovers, and in exports."""
    if project.config.exports_only_sources:
        return set()
    found = get_found_labels(project)
    if found.outside_pages is None:
        from apiglot.commands.publishing import label_recording  # noqa: PLC0415 - it loads the whole renderer

        found.outside_pages = label_recording.record_other_labels(project)
    return found.outside_pages


def _list_status_labels(project: ProjectState) -> Iterator[MessageKey]:
    """Yield the UI strings that say where a translation comes from. The source text, which is rendered, has none."""
    if project.config.translations.publish_drafts:
        yield "", DRAFTS_IN_FILE
        if not project.config.exports_only_sources:
            yield from ((phrase.context, phrase.msgid) for phrase in (DRAFT, DRAFT_SOURCE, DRAFT_ORIGINAL))
    if any(load_attributions(locale, project.root) for locale in project.languages.targets):
        yield "", ADAPTED_FROM
    if _lists_reworded_texts(project):
        yield from (("", msgid) for msgid in _AROUND_REWORDED_TEXTS)
    if project.config.site:
        yield "", copy_labels.ORIGINAL_CHANGED
        if project.config.page_fallback:
            yield from copy_labels.ON_STATUS_PAGE
        if project.config.translations.pages:
            yield from copy_labels.WITH_GUIDES


def _lists_reworded_texts(project: ProjectState) -> bool:
    """Return whether *What changed* has an entry about a description."""
    releases = project.visible.api.releases
    if not releases or project.config.exports_only_sources:
        return False
    from apiglot.changes.rules import TEXT_RULES  # noqa: PLC0415 - it reads all rules of `diff`

    return any(change.rule in TEXT_RULES for release in releases for change in release.changes)


def _find_source_labels(project: ProjectState) -> tuple[MessageKey, ...]:
    """Return the texts of the sources that are translated as UI strings, because they equal one."""
    languages = project.languages
    required = (message for message in languages.api_messages if not message.is_optional)
    return _select_equal_labels(languages, (*required, *languages.source_messages))


def _list_page_labels(project: ProjectState) -> list[MessageKey]:
    """Return the labels on the pages. They are rendered here only if no earlier step has supplied their labels."""
    found = get_found_labels(project)
    if found.on_pages is None:
        from apiglot.commands.publishing import label_recording  # noqa: PLC0415 - it loads the whole renderer

        _, found.on_pages = label_recording.render_with_labels(project, label_recording.create_recorder())
    languages = project.languages
    texts = (*languages.texts(project.api), *languages.source_messages)
    return [*found.on_pages, *_select_equal_labels(languages, texts)]


def _select_equal_labels(languages: ProjectLanguages, texts: Iterable[Message]) -> tuple[MessageKey, ...]:
    """Return the labels that equal a text of the API, such as "Accepted". That text is translated as the label."""
    text_keys = {text.key for text in texts}
    return tuple(message.key for message in languages.messages if message.domain == UI and message.key in text_keys)
