"""The two Markdown parsers escape differently, so hostile text must give the same DOM through both."""

import pytest

from tests.fragments.conversion import assert_routes_agree, configured, inside


@pytest.mark.slow
@pytest.mark.parametrize("locale", ["en", "uk"])
def test_routes_agree_on_hostile_pages(hostile, locale):
    with inside(hostile):
        assert_routes_agree(configured(hostile, locale), "reference/")
