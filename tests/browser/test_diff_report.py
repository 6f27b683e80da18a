"""The HTML report of `apiglot diff`, opened from disk."""

from __future__ import annotations

import pytest

from tests.commands.comparing.pages.lamps import BRIGHTNESS, OFFSET, create_repository, override, run, translate

pytestmark = pytest.mark.browser


@pytest.fixture(scope="module")
def report(root, tmp_path_factory):
    project = create_repository(tmp_path_factory.mktemp("report"), root / "tests/guest/lights.yaml")
    translate(project, "uk", BRIGHTNESS, "Сила світла у відсотках.")
    translate(project, "ko", OFFSET, "일몰 뒤 경과한 시간(분)이다.")
    override(project, "resource.md.j2", "{% if page.example %}", "{% if false %}")
    (project / "diff.html").write_bytes(run(project, "diff", "HEAD", "--format", "html").stdout_bytes)
    return project / "diff.html"


def test_filters_select_by_language_and_cause(browser, report):
    with browser.new_page() as page:
        page.goto(report.as_uri())
        assert ["Сила", "뒤"] == page.locator("#translations ins:visible").all_inner_texts()

        page.locator("label", has=page.locator("#locale-ko")).click()
        assert ["뒤"] == page.locator("#passages ins:visible").all_inner_texts()
        assert 3 == page.locator("#pages li:visible").count()

        page.locator("label", has=page.locator("#cause-translation")).click()
        assert ["후"] == page.locator("#passages del:visible").all_inner_texts()
        link = page.locator("#passages a:visible").get_attribute("href")
        assert "./site/ko/reference/lights/sunset-timer-v1/index.html#SunsetTimer.spec-offset" == link


def test_fits_a_phone_and_loads_nothing_else(browser, report):
    with browser.new_page(viewport={"width": 320, "height": 640}) as page:
        requests = []
        page.on("request", lambda request: requests.append(request.url))

        page.goto(report.as_uri())

        assert [report.as_uri()] == requests
        assert 320 == page.evaluate("document.documentElement.scrollWidth")
