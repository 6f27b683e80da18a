"""List the translated entries of guides."""

from collections.abc import Iterator

from apiglot.i18n.extraction.texts import GUIDES_DOMAIN
from apiglot.i18n.po.entries import PoEntry, is_guide_text
from apiglot.workspace.state import ProjectState


def iter_published_blocks(project: ProjectState, locale: str) -> Iterator[tuple[str, PoEntry]]:
    """Yield each approved or model-written translation of a locale, after the path of its PO file."""
    if not project.config.translations.pages or locale not in project.languages.targets:
        return
    for catalog in project.languages.catalogs.of(locale):
        if catalog.domain == GUIDES_DOMAIN:
            for key, entry in catalog.by_key.items():
                if entry.is_published and is_guide_text(key):
                    yield catalog.where, entry
