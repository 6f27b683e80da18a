"""Find the barriers of a page with axe."""

from typing import Any, Literal

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

from tests.browser.screens import finish_animations

SCHEMES: tuple[Literal["light", "dark"], ...] = ("light", "dark")
TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]


def barriers(page: Page, within: str = "html", rules: tuple[str, ...] = ()) -> list[str]:
    """What axe-core finds on the page once it is at rest, or in a part of it; by all rules unless some are named."""
    page.evaluate(AXE_SCRIPT)
    finish_animations(page)
    options = {"runOnly": rules or TAGS, "resultTypes": ["violations"]}
    # The whole result also lists what passed, which is slow to transfer.
    script = "async ([within, options]) => (await axe.run(within, options)).violations"
    violations: list[dict[str, Any]] = page.evaluate(script, [within, options])
    return [
        f"{rule['id']}: {node['html'][:160]} {node['failureSummary'][:300]}"
        for rule in violations
        for node in rule["nodes"]
    ]
