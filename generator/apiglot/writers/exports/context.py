"""The state that the pages of one export share: their titles, and the links between their files."""

from __future__ import annotations

from functools import cached_property

from apiglot.document.nodes import DefinitionPage, Outline, Page
from apiglot.document.website.outline import GroupVersionsPage
from apiglot.writers.exports.heading_links import HeadingLinks
from apiglot.writers.exports.titles import find_ambiguous_kinds, title_page


class ExportContext:
    """What the `md` of one page needs to know about the others."""

    def __init__(self, outline: Outline) -> None:
        self.links = HeadingLinks()
        self._outline = outline
        self.is_website = any(isinstance(page, GroupVersionsPage) for page in outline.pages)
        """Whether these are the pages of kubernetes.io, which has its own titles and styles."""
        self._groups = {} if self.is_website else find_ambiguous_kinds(outline.pages)

    def title_page(self, page: Page, version: str = "") -> str:
        """Return a page's title and a version, followed by the group of a kind whose name is ambiguous."""
        group = self._groups.get(page.src_uri)
        return " ".join(filter(None, (title_page(page), version, group and f"({group})")))

    @cached_property
    def owners(self) -> dict[tuple[str, str], str]:
        """The anchor of the heading that stands for a field or type, by `src_uri` and anchor; "" for the page's."""
        owners: dict[tuple[str, str], str] = {}
        for page in self._outline.pages:
            for section in getattr(page, "sections", ()):
                owners |= {(page.src_uri, entry.anchor): section.anchor for entry in section.fields}
            if isinstance(page, DefinitionPage) and page.sections[0].title == page.title:
                owners[page.src_uri, page.sections[0].anchor] = ""
        return owners
