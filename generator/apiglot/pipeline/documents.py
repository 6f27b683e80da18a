"""Build a project's Document for one locale."""

from __future__ import annotations

from apiglot.document.localize import Document, Locale, localize
from apiglot.pipeline.project import Project


def build_document(project: Project, locale: str) -> Document:
    """Return a project's reference in one locale.

    Raises:
        CatalogError: A catalog cannot be read.
    """
    return localize(project.outline, create_locale(project, locale))


def create_locale(project: Project, locale: str) -> Locale:
    """Return a project's translations and link settings for one locale.

    Raises:
        CatalogError: a catalog cannot be read.
    """
    return Locale(project.languages.translations(locale), locale, project.config.address_links)
