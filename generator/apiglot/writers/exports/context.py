"""The state that the pages of one export share: their titles, and the links between their files.

The titles of pages and sections are shortened, because a host's sidebar and table of contents have little room.
"""

from collections import Counter
from collections.abc import Iterable
from functools import cached_property

from apiglot.document.nodes import DefinitionPage, Outline, Page, ResourcePage, Section, SplitPage
from apiglot.document.website.outline import GroupVersionsPage
from apiglot.writers.exports.heading_links import HeadingLinks

_MAX_PATH = 30
"""On a kind's page in the full layout, a path up to this length is shown whole."""
_RANGE = " … "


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
        words = [title_page(page), version]
        if group := self._groups.get(page.src_uri):
            words.append(f"({group})")
        return " ".join(filter(None, words))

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

    @cached_property
    def row_operations(self) -> dict[tuple[str, str], str]:
        """The anchor of the operation that has a row, such as a parameter or a field, by `src_uri` and anchor."""
        operations = {}
        for page in self._outline.pages:
            for operation in getattr(page, "operations", ()):
                entries = [entry for group in operation.groups for entry in group.entries]
                for group in operation.groups:
                    entries += [entry for fields in group.fields for entry in fields.entries]
                for row in (*entries, *operation.responses):
                    operations[page.src_uri, row.anchor] = operation.anchor
        return operations


def shorten_section_titles(page: Page, *, is_compact: bool) -> dict[str, str]:
    """Return a short title for each section that is named after a long path, by its anchor.

    The title is the shortest unique ending of at least two fields. The line below the heading has the whole path.

    So `spec.template.spec.volumes.secret` becomes `volumes.secret`.
    """
    sections: tuple[Section, ...] = getattr(page, "sections", ())
    path_sections = {section.anchor: section for section in sections if section.paths and " " not in section.title}
    ending_counts = Counter(ending for section in path_sections.values() for ending in _list_endings(section.title))
    titles = {}
    for anchor, section in path_sections.items():
        if is_compact or isinstance(page, SplitPage):
            is_long = section.title.count(".") > 1
        else:
            is_long = len(section.title) > _MAX_PATH
        unique_endings = [ending for ending in _list_endings(section.title) if ending_counts[ending] == 1]
        if is_long and unique_endings:
            titles[anchor] = unique_endings[0]
    return titles


def _list_endings(path: str) -> list[str]:
    """Return the endings of a path that have two fields or more: `b.c` and `a.b.c` for `a.b.c`."""
    fields = path.split(".")
    return [".".join(fields[-length:]) for length in range(2, len(fields) + 1)]


def shorten_paths(title: str) -> str:
    """Reduce the paths in the title of a subpage to their last field: `volumes` for `spec.template.spec.volumes`."""
    shortened = []
    for path in title.split(_RANGE):
        parent, _, name = path.rpartition(".")
        # These names say too little alone, so they keep the field before them: `template.spec`.
        if parent and name in {"spec", "status", "template"}:
            _, _, parent_name = parent.rpartition(".")
            name = f"{parent_name}.{name}"
        shortened.append(name)
    return _RANGE.join(shortened)


def title_page(page: Page) -> str:
    """Return the title of a page without the group."""
    if isinstance(page, SplitPage):
        prefix = f"{page.kind.text} "
        return prefix + shorten_paths(page.title.removeprefix(prefix))
    return page.title


def find_ambiguous_kinds(pages: Iterable[Page]) -> dict[str, str]:
    """Return the group of each kind whose name another group has too, by the `src_uri` of its page."""
    kinds = [page for page in pages if isinstance(page, ResourcePage)]
    groups_by_kind: dict[str, set[str]] = {}
    for page in kinds:
        groups_by_kind.setdefault(page.gvk.kind, set()).add(page.gvk.group)
    ambiguous = [page for page in kinds if len(groups_by_kind[page.gvk.kind]) > 1]
    return {page.src_uri: page.gvk.group or "core" for page in ambiguous}
