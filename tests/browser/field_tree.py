"""Find and operate the rows of a field tree."""

from playwright.sync_api import Locator, Page, expect


def row(shown: Page, path: str) -> Locator:
    return shown.locator(f"[role=treeitem][data-path='{path}']")


def click_name(shown: Page, path: str) -> None:
    row(shown, path).locator(".term > a").click()


def arrived(shown: Page, path: str) -> Locator:
    """The row of a path, once the tree is open there."""
    found = row(shown, path)
    expect(found).to_have_attribute("aria-selected", "true")
    expect(found).to_be_focused()
    return found
