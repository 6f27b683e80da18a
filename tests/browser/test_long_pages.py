"""A long page appears in batches. Anchors, find-in-page, printing and reading without JavaScript are not affected."""

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.rest_sites import serving_document
from tests.sources.build import crd_data
from tests.support.real_sites import built

POD = "en/reference/core/pod-v1/"
HIDDEN = ".batch:not(.shown)"
MEASURE_LANDING = """async () => {
  for (let frame = 0; frame < 8; frame += 1) await new Promise(requestAnimationFrame);
  const heading = document.querySelector(":target");
  return Math.round(heading.getBoundingClientRect().top - parseFloat(getComputedStyle(heading).scrollMarginTop));
}"""
"""Returns how far below its place the heading lands."""


@pytest.fixture(scope="module")
def workloads(data, once):
    with serving(built(once, data, "workloads") / "site") as address:
        yield address


def test_links_land_on_their_heading_without_scroll_anchoring(tabs, tmp_path):
    text = {"type": "string", "description": "It is pruned in winter and picked in autumn. " * 6}
    rows = {f"row{row}": {"properties": {f"tree{row}x{tree}": text for tree in range(12)}} for row in range(30)}
    crd = crd_data({"type": "object", "properties": {"spec": {"properties": rows}}})

    with serving_document(crd, tmp_path) as address, tabs.lent(address) as tab:
        page = tab.open("en/reference/example/widget-v1/")
        expect(page.locator(".batch.shown").nth(2)).to_be_attached()
        expect(page.locator(HIDDEN)).to_have_count(0)
        # Chromium makes up for text that changes its height above the heading. WebKit does not.
        page.add_style_tag(content="* { overflow-anchor: none }")
        page.locator(".md-sidebar--secondary .toc-fold:has(a[href$=row20]):not([open]) > summary").click()
        page.locator(".md-sidebar--secondary a[href$=row20]").click()

        assert page.evaluate(MEASURE_LANDING) == pytest.approx(0, abs=1)


@pytest.mark.parametrize("anchor", ["Container-restartPolicy", "SecretVolumeSource", "read-log-query-follow"])
@pytest.mark.ci_cases(anchor=["SecretVolumeSource"])
def test_an_anchor_stays_in_view_while_the_rest_appears(tabs, workloads, anchor):
    with tabs.lent(workloads) as tab:
        page = tab.open(f"{POD}#{anchor}")
        expect(page.locator(HIDDEN)).to_have_count(0, timeout=30_000)

        expect(page.locator(f"[id='{anchor}']")).to_be_in_viewport()
        assert tab.troubles == []


def test_the_whole_text_can_be_found(tabs, workloads):
    with tabs.lent(workloads) as tab:
        page = tab.open(POD)
        expect(page.locator(HIDDEN)).to_have_count(0, timeout=30_000)

        assert page.locator(".batch").count() > 10
        assert page.evaluate("find('insecureSkipTLSVerifyBackend')")


def test_paper_has_the_batches_that_the_screen_does_not_have_yet(tabs, workloads):
    with tabs.lent(workloads) as tab:
        page = tab.open(POD)
        expect(page.locator(HIDDEN)).to_have_count(0, timeout=30_000)
        page.locator(".batch").last.evaluate("batch => batch.classList.remove('shown')")
        expect(page.locator(".batch").last).to_be_hidden()
        page.emulate_media(media="print")

        expect(page.locator(".batch").last).to_be_visible()


def test_nothing_is_hidden_without_javascript(tabs, workloads):
    with tabs.lent(workloads, java_script_enabled=False) as tab:
        assert tab.open(POD).locator("#read-log").is_visible()


def test_filter_finds_a_field_by_a_translated_term(tabs, workloads):
    with tabs.lent(workloads) as tab:
        page = tab.open("ko/reference/apps/deployment-v1/#filter=환경 변수")

        expect(page.locator(".found .term > a").first).to_contain_text("containers[].env", timeout=30_000)
