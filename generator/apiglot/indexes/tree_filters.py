"""Find the filters of a field tree that match no field. The browser would have to load all fields to know them."""

from collections.abc import Iterator

from apiglot.document.nodes import Entry, Outline, ResourcePage, Section

_FILTERED_BADGES = ("deprecated", "since")


class TreeFilters:
    """Follows the types of a kind across the pages of an outline."""

    def __init__(self, outline: Outline) -> None:
        self._sections: dict[tuple[str, str], Section] = {}
        for page in outline.pages:
            for section in getattr(page, "sections", ()):
                self._sections[page.src_uri, section.anchor] = section

    def list_absent_badges(self, page: ResourcePage) -> tuple[str, ...]:
        """Return the ids of the badges in the menu that no field of a kind has, at any depth."""
        present = {badge.id for entry in self._iter_fields(page) for badge in entry.details.badges}
        present |= {badge.id for at_path in page.path_facts for badge in at_path.badges}
        return tuple(name for name in _FILTERED_BADGES if name not in present)

    def varies_by_release(self, page: ResourcePage) -> bool:
        """Return whether some Kubernetes release cannot use a field of a kind, at any depth."""
        return any(entry.unusable_in for entry in self._iter_fields(page))

    def _iter_fields(self, page: ResourcePage) -> Iterator[Entry]:
        """Yield the fields of a kind, and of every type that it leads to."""
        pending = list(page.sections[:1])
        seen: set[tuple[str, str]] = set()
        while pending:
            section = pending.pop()
            yield from section.fields

            links = [link for entry in section.fields for link in entry.type.targets]
            if section.type:
                links += section.type.targets
            for link in links:
                key = (link.src_uri, link.anchor)
                if key not in seen and key in self._sections:
                    seen.add(key)
                    pending.append(self._sections[key])
