"""A site that follows the guide's recipe for Zensical keeps the page across languages, and contacts no other host."""

import pytest

from tests.browser.chromium import serving
from tests.guest.hosts import run
from tests.guest.zensical_recipe import LAMP, follow_recipe


@pytest.mark.slow
def test_the_language_switch_keeps_the_page_and_nothing_is_loaded_from_outside(root, tmp_path, tabs):
    (tmp_path / "site").mkdir()
    with serving(tmp_path / "site") as address, tabs.lent(address) as tab:
        run(tmp_path, "sh", "-ec", follow_recipe(root, tmp_path, site_url=address))
        outside = []
        tab.page.route(
            lambda url: not url.startswith(address), lambda route: outside.append(route.request.url) or route.abort()
        )
        page = tab.open(f"uk/{LAMP}/")
        page.wait_for_load_state("networkidle")

        page.locator("header .md-select button").hover()
        page.locator("header a[hreflang=en]").click()

        page.wait_for_url(f"{address}en/{LAMP}/")
        assert [] == outside
