"""In this repository's site, the manual shares the search with the reference, and must not bury it."""

import pytest

from tests.browser.chromium import Tab, serving
from tests.browser.search_worker import ask_worker
from tests.support.delivered_site import load_delivered_site

pytestmark = pytest.mark.maintainer


@pytest.fixture(scope="module")
def ask(browser, once):
    with serving(load_delivered_site(once).root / "site") as address, browser.new_page() as page:
        yield lambda locale, *queries: ask_worker(Tab(page, address).open(f"{locale}/"), list(queries))


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
@pytest.mark.ci_cases(locale=["en", "uk"])
def test_the_name_of_a_badge_finds_its_meaning_and_then_the_reference(ask, locale):
    for answer in ask(locale, "deprecated", "required", "read-only", "immutable", "alpha"):
        assert answer.url.startswith("guides/reading/#")
        assert answer.groups[1][0].url.startswith("reference/")


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
@pytest.mark.ci_cases(locale=["en"])
def test_a_field_comes_before_the_change_that_mentions_its_value(ask, locale):
    value, release = ask(locale, "StorageHealthy", "1.38")

    assert [group[0].url.partition("#")[0] for group in value.groups] == [
        "reference/storage/csi-node-v1/",
        "reference/changes/",
    ]
    assert release.url == "reference/changes/#release-1.38"


@pytest.mark.parametrize("locale", ["uk", "ko"])
@pytest.mark.ci_cases(locale=["uk"])
def test_an_english_topic_finds_translated_descriptions(ask, locale):
    pagination, *others = ask(locale, "pagination", "encryption", "ownership", "username", "latency")

    assert pagination.url.endswith("limit")
    assert [answer.url for answer in others if not answer.url.startswith("reference/")] == []
