"""The text of added pages, for the reports that have a size limit. They show it in one language."""

from typing import NamedTuple

from apiglot.changes.pages import PageChange, PageDiff, join_runs
from apiglot.changes.reports.page_summary import index_pages


class NewPage(NamedTuple):
    """An added page and its lines."""

    page: PageChange
    lines: list[str]
    """One for each heading, term, paragraph or table row, and for each line of a code block."""


def list_new_pages(diff: PageDiff) -> list[NewPage]:
    """Return each added page in its first language, abridged and without the lists of the places that use a type.

    The pages of shared types come last, after those of the kinds and operations that use them.
    """
    pages = index_pages(diff)
    new_pages: dict[str, NewPage] = {}
    for added in diff.added:
        if added.src_uri not in new_pages:
            lines = []
            for passage in added.abridged or added.passages:
                if not passage.is_back_reference:
                    lines += [line for line in join_runs(passage.runs).splitlines() if line.strip()]
            new_pages[added.src_uri] = NewPage(pages[added.locale, added.src_uri], lines)
    return sorted(new_pages.values(), key=lambda new_page: "/definitions/" in f"/{new_page.page.src_uri}")


def share_room(sizes: list[int], room: int) -> list[int]:
    """Divide space by max-min fairness: the sizes 10, 80 and 90 get 10, 45 and 45 of 100."""
    shares = [0] * len(sizes)
    smallest_first = sorted(range(len(sizes)), key=lambda position: sizes[position])
    for served, position in enumerate(smallest_first):
        equal_share = max(room, 0) // (len(sizes) - served)
        shares[position] = min(sizes[position], equal_share)
        room -= shares[position]
    return shares
