"""Type into the theme's search box, and read its results."""

from playwright.sync_api import Locator, Page


class Results:
    """The list of results that the theme shows for a query."""

    def __init__(self, shown: Page) -> None:
        self.shown = shown
        self.groups = shown.locator(".md-search-result__item")

    def hrefs(self, group: int) -> list[str]:
        """Where the rows of a page lead: the page first, then its places."""
        return self._hrefs(self.groups.nth(group).locator("a"))

    def all_hrefs(self) -> set[str]:
        return set(self._hrefs(self.groups.locator("a")))

    def best(self) -> str:
        """Where the best row of the first page leads, by the score that the theme's Enter key reads."""
        rows = self.groups.first.locator("a")
        scores = rows.evaluate_all("rows => rows.map(row => Number(row.querySelector('article').dataset.mdScore ?? 0))")
        return self._hrefs(rows)[scores.index(max(scores))]

    def _hrefs(self, links: Locator) -> list[str]:
        base = self.shown.evaluate(
            "new URL(JSON.parse(document.querySelector('#__config').textContent).base, location).href"
        )
        return [href.removeprefix(base) for href in links.evaluate_all("links => links.map(link => link.href)")]


def results(shown: Page, query: str) -> Results:
    """Types a query and waits until the theme has shown what it leads to."""
    meta = ".md-search-result__meta"
    box = shown.locator(".md-search__input")
    box.focus()
    shown.evaluate(f"document.querySelector('{meta}').textContent = ''")
    box.fill(query)
    box.press("End")  # The theme reads the query when a key is released.
    shown.wait_for_function(f"document.querySelector('{meta}').textContent.trim() !== ''")
    return Results(shown)


def ready(shown: Page) -> None:
    """Waits until the theme has heard from the worker: then it asks for the empty query and shows its own words."""
    shown.wait_for_function(
        "document.querySelector('.md-search-result__meta').textContent.trim() === "
        "JSON.parse(document.querySelector('#__config').textContent).translations['search.result.placeholder']"
    )
