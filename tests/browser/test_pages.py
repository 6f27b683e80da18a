"""Every locale's pages open whole, from a sub-path, without a request that fails or leaves the host."""

import re

import pytest
from apiglot.site.records import BuildReport

from tests.browser.chromium import Opener
from tests.browser.page_types import MISSING, PAGE_TYPES
from tests.browser.sample_site import LOCALES

KIND = "reference/storage/csi-driver-v1/"
FIELD = "CSIDriverSpec-attachRequired"


def test_bundled_site_has_no_warning(report: BuildReport):
    assert () == report.warnings


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.parametrize("page", PAGE_TYPES.values(), ids=PAGE_TYPES)
@pytest.mark.ci_each_value
def test_page_opens_without_trouble(opened: Opener, locale: str, page: str):
    tab = opened()
    shown = tab.open(f"{locale}/{page}", "networkidle")

    assert locale == shown.locator("html").get_attribute("lang")
    assert 1 == shown.locator("h1").count()
    assert [] == tab.troubles


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_missing_page_asks_for_nothing_else_that_is_missing(opened: Opener, locale: str):
    tab = opened()
    tab.open_missing(f"{locale}/{MISSING}", "networkidle")

    assert [f"404: {tab.host}{locale}/{MISSING}"] == [each for each in tab.troubles if each.startswith("404")]


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_kind_stands_under_its_heading(opened: Opener, locale: str):
    shown = opened().open(f"{locale}/{KIND}")

    assert "CSIDriver" in shown.locator("h1").inner_text()


@pytest.mark.parametrize("locale", LOCALES)
@pytest.mark.ci_cases(locale=["uk"])
def test_field_anchor_is_scrolled_to(opened: Opener, locale: str):
    shown = opened().open(f"{locale}/{KIND}#{FIELD}")
    term = shown.locator(f"[id='{FIELD}']")

    assert "DT" == term.evaluate("term => term.tagName")
    assert term.evaluate("term => term.matches(':target')")
    assert 0 < term.bounding_box()["y"] < 300


def test_a_shell_session_is_copied_without_prompts_and_output(opened: Opener):
    shown = opened(permissions=["clipboard-read", "clipboard-write"]).open("en/guides/tutorial/")

    shown.locator(".highlight", has_text="$ apiglot build").locator("[data-clipboard-target]").click()

    assert "apiglot build" == shown.evaluate("navigator.clipboard.readText()")


def test_navigation_lists_groups_then_definitions_then_guides(opened: Opener):
    shown = opened(viewport={"width": 1400, "height": 900}).open("en/")
    titles = [
        re.sub(r"\s+", " ", text).strip()
        for text in shown.locator(
            ".md-nav--primary > .md-nav__list > .md-nav__item > :is(a, div) .md-ellipsis, "
            ".md-nav--primary > .md-nav__list > .md-nav__item > label .md-ellipsis"
        ).all_inner_texts()
    ]

    expected = [
        "Home",
        "API groups",
        "Flow control",
        "Storage",
        "Common definitions",
        "Common query parameters",
        "What changed",
        "Apiglot manual",
    ]
    assert expected == list(dict.fromkeys(titles))


def test_contents_fold_types_under_the_spec_and_the_status(opened: Opener):
    shown = opened(viewport={"width": 1280, "height": 900}).open("en/reference/flowcontrol/flow-schema-v1/")
    spec = shown.locator(".md-sidebar--secondary li", has=shown.locator("> a[href='#FlowSchemaSpec']"))
    subject = spec.locator("a[href='#Subject']")

    assert subject.is_visible()
    spec.locator("> details > summary").click()
    assert not subject.is_visible()
    assert 1 == shown.locator(".md-sidebar--secondary li li a[href='#FlowSchemaCondition']").count()
