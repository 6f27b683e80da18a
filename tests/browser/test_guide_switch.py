"""The manual's language switch for a site with a configuration for each language."""

import pytest

from tests.browser.chromium import serving
from tests.guest.guide_hosts import build_site


@pytest.mark.slow
@pytest.mark.parametrize("way", ["per-language", "zensical"])
def test_the_language_switch_keeps_the_page_and_the_section(once, tabs, way):
    root, _ = build_site(once, way)
    with serving(root / "site") as address, tabs.lent(address) as tab:
        page = tab.open("guides/fees/#late-returns")

        for language, folder in (("uk", "uk/"), ("en", "")):
            page.locator("header .md-select button").hover()
            page.locator(f"header a[hreflang={language}]").click()
            page.wait_for_url(f"{address}{folder}guides/fees/#late-returns")

        assert "Late returns" in page.locator("#late-returns").inner_text()
