"""The properties below a title fit the article of Apiglot's own site, also with long labels."""

from apiglot import Project

from tests.browser.chromium import serving
from tests.browser.screens import BROKEN_WORDS, resize


def test_the_words_of_the_header_stay_whole(root, tmp_path, tabs):
    project = Project.from_sources(root / "docs/en/guides/greenhouse.yaml", settings={"locales": ["uk"]})
    project.build(site_dir=tmp_path)

    with serving(tmp_path) as address, tabs.lent(address) as tab:
        page = tab.open("uk/reference/garden/greenhouse-v1/")
        # The properties take two columns from 1220 pixels on.
        for width in (360, 1219, 1220, 1280, 1920):
            resize(page, {"width": width, "height": 800})

            assert page.locator(".apiglot > dl").first.evaluate(BROKEN_WORDS) == [], width
