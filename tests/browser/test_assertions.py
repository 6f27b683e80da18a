"""The tests' `expect` waits for an element first, and otherwise passes and fails as Playwright's does."""

import pytest
from playwright.sync_api import expect

from tests.browser import assertions


@pytest.fixture
def page(browser):
    with browser.new_page() as opened:
        opened.set_content("<p>One</p><p hidden>Two</p>")
        yield opened


def test_an_element_that_comes_late_passes_and_so_does_an_expected_absence(page):
    page.evaluate("setTimeout(() => document.body.insertAdjacentHTML('beforeend', '<b>Late</b>'), 100)")

    expect(page.locator("b")).to_have_text("Late")
    expect(page.locator("p")).to_have_text(["One", "Two"])
    expect(page.locator("i")).to_have_text([])
    expect(page.locator("i")).to_be_visible(visible=False)


def test_a_hidden_element_fails_with_the_message_of_the_test(page, monkeypatch):
    monkeypatch.setattr(assertions, "TIMEOUT", 50)

    assert expect is assertions.expect_after_waiting
    with pytest.raises(AssertionError, match="no second paragraph"):
        expect(page.locator("p").last, "no second paragraph").to_be_visible()
