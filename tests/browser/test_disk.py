"""The site can be read from disk, as a person opens it who unpacked it: links lead to pages, not to lists of files."""

from pathlib import Path

import pytest
from apiglot.site.records import BuildReport
from playwright.sync_api import expect

from tests.browser.chromium import Opener

KIND = "reference/storage/csi-driver-v1/"
FIELD = "CSIDriverSpec-attachRequired"


@pytest.fixture
def folder(report: BuildReport, project: Path) -> str:
    """The address of the built site on disk."""
    assert report.published
    return f"{(project / 'site').as_uri()}/"


def test_root_page_opens_a_page(opened: Opener, folder: str):
    shown = opened(locale="uk-UA").page
    shown.goto(f"{folder}index.html", wait_until="commit")
    shown.wait_for_url("**/uk/index.html")

    assert "Довідник" in shown.title()


def test_links_lead_to_pages_and_keep_the_anchor(opened: Opener, folder: str):
    shown = opened().page
    shown.goto(f"{folder}uk/index.html")
    shown.locator(f"article a[href*='{KIND}']").first.click()
    shown.wait_for_url(f"**/uk/{KIND}index.html")

    assert "CSIDriver" in shown.title()
    shown.goto(f"{shown.url}#{FIELD}")
    shown.locator(".md-select button").focus()
    shown.locator(".md-select__link[hreflang=ko]").click()
    shown.wait_for_url(f"**/ko/{KIND}index.html#{FIELD}")


def test_former_address_leads_to_a_page(opened: Opener, folder: str):
    shown = opened().page
    shown.goto(f"{folder}en/reference/storage/csi-driver/index.html", wait_until="commit")
    shown.wait_for_url(f"**/en/{KIND}index.html")

    assert "CSIDriver" in shown.title()


def test_link_of_the_tree_leads_to_a_page(opened: Opener, folder: str):
    tab = opened()
    tab.expect_errors("/tree.json")  # A page on disk cannot fetch files.
    shown = tab.page
    shown.goto(f"{folder}en/{KIND}index.html")
    shown.locator("[data-path=metadata] .term a").first.click()
    shown.locator("[data-path=metadata] .facts a").last.click()

    expect(shown.locator("h1")).to_contain_text("ObjectMeta")


def test_only_a_page_on_disk_says_how_to_get_search(opened: Opener, folder: str):
    shown = opened().open("uk/")
    line = shown.get_by_text("Для пошуку потрібен сервер")
    expect(line).to_be_hidden()

    shown.goto(f"{folder}uk/index.html")
    expect(line).to_be_visible()
