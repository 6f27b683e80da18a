"""Build a project's Document for one locale."""

from weakref import WeakKeyDictionary

from apiglot.document.locale_translations import LocaleTranslations
from apiglot.document.localize import Document, localize
from apiglot.workspace.state import ProjectState

_documents: WeakKeyDictionary[ProjectState, dict[str, Document]] = WeakKeyDictionary()
"""The pages, indexes and schemas of a build share one Document per locale."""


def build_document(project: ProjectState, locale: str) -> Document:
    """Return a project's reference in one locale.

    Raises:
        CatalogError: A catalog cannot be read.
    """
    current = create_locale(project, locale)
    documents = _documents.setdefault(project, {})
    cached = documents.get(locale)
    linked_pages = project.find_linked_pages(locale)
    has_same_pages = cached and cached.outline is project.outline and cached.linked_pages == linked_pages
    if cached and has_same_pages and cached.locale.translations.same_as(current.translations):
        return cached
    documents[locale] = localize(project.outline, current, linked_pages)
    return documents[locale]


def create_locale(project: ProjectState, locale: str) -> LocaleTranslations:
    """Return a project's translations and link settings for one locale.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    return LocaleTranslations(
        project.languages.translations(locale),
        locale,
        project.config.address_links,
        shows_images=project.config.texts.images,
    )
