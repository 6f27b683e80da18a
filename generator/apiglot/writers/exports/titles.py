"""The titles of exported pages and sections. A host's sidebar and table of contents have little room for them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from apiglot.document.nodes import Page, ResourcePage, Section, SplitPage

_MAX_PATH = 30
"""On a kind's page in the full layout, a path up to this length is shown whole."""
_RANGE = " … "


def shorten_section_titles(page: Page, *, is_compact: bool) -> dict[str, str]:
    """Return a short title for each section that is named after a long path, by its anchor.

    It is the last two fields of the path, or as many as tell it from other sections. The line below it has the path.
    """
    sections: tuple[Section, ...] = getattr(page, "sections", ())
    paths = {each.anchor: each.title.split(".") for each in sections if each.paths and " " not in each.title}
    endings = Counter(".".join(path[start:]) for path in paths.values() for start in range(len(path)))
    titles = {}
    for anchor, path in paths.items():
        is_long = path[2:] if is_compact or isinstance(page, SplitPage) else len(".".join(path)) > _MAX_PATH
        for start in reversed(range(len(path) - 1)) if is_long else ():
            ending = ".".join(path[start:])
            if endings[ending] == 1:
                titles[anchor] = ending
                break
    return titles


def shorten_paths(title: str) -> str:
    """Reduce the paths in the title of a subpage to their last field: `volumes` for `spec.template.spec.volumes`."""
    shortened = []
    for path in title.split(_RANGE):
        parent, _, name = path.rpartition(".")
        is_generic = name in {"spec", "status", "template"}
        shortened.append(f"{parent.rpartition('.')[2]}.{name}" if is_generic and parent else name)
    return _RANGE.join(shortened)


def title_page(page: Page) -> str:
    """Return the title of a page without the group."""
    if isinstance(page, SplitPage):
        return f"{page.kind.text} {shorten_paths(page.title.removeprefix(f'{page.kind.text} '))}"
    return page.title


def find_ambiguous_kinds(pages: Iterable[Page]) -> dict[str, str]:
    """Return the group of each kind whose name another group has too, by the `src_uri` of its page."""
    kinds = [page for page in pages if isinstance(page, ResourcePage)]
    groups = Counter(kind for kind, _ in {(page.gvk.kind, page.gvk.group) for page in kinds})
    return {page.src_uri: page.gvk.group or "core" for page in kinds if groups[page.gvk.kind] > 1}
