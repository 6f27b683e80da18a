"""Find the filters of a field tree that match no field. The browser would have to load all fields to know them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from apiglot.document.nodes import Outline, ResourcePage, Section

_FILTERED_BADGES = ("deprecated", "since")


class TreeFilters:
    """Follows the types of a kind across the pages of an outline."""

    def __init__(self, outline: Outline) -> None:
        self._sections: dict[tuple[str, str], Section] = {
            (page.src_uri, section.anchor): section
            for page in outline.pages
            for section in getattr(page, "sections", ())
        }

    def list_absent_badges(self, page: ResourcePage) -> tuple[str, ...]:
        """Return the ids of the badges in the menu that no field of a kind has, at any depth."""
        details = (entry.details for section in self._iter_sections(page.sections[:1]) for entry in section.fields)
        present = {badge.id for each in details for badge in each.badges}
        present |= {badge.id for each in page.path_facts for badge in each.badges}
        return tuple(name for name in _FILTERED_BADGES if name not in present)

    def varies_by_release(self, page: ResourcePage) -> bool:
        """Return whether some Kubernetes release cannot use a field of a kind, at any depth."""
        return any(entry.unusable_in for section in self._iter_sections(page.sections[:1]) for entry in section.fields)

    def _iter_sections(self, roots: Iterable[Section]) -> Iterator[Section]:
        pending = list(roots)
        seen: set[tuple[str, str]] = set()
        while pending:
            yield (section := pending.pop())
            types = filter(None, (section.type, *(entry.type for entry in section.fields)))
            reached = {(link.src_uri, link.anchor) for each in types for link in each.targets} - seen
            seen |= reached
            pending += (self._sections[key] for key in reached if key in self._sections)
