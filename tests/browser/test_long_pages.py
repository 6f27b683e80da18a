"""Pod's page appears in batches. Anchors, find-in-page, printing and reading without JavaScript are not affected."""

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.support.real_sites import built

POD = "en/reference/core/pod-v1/"
HIDDEN = ".batch:not(.shown)"


@pytest.fixture(scope="module")
def workloads(data, once):
    with serving(built(once, data, "workloads") / "site") as address:
        yield address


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
