"""The HTML report of `apiglot diff`, opened from disk."""

import pytest

from tests.commands.comparing.pages.lamps import (
    BRIGHTNESS,
    OFFSET,
    create_repository,
    override,
    run,
    substitute,
    translate,
)

pytestmark = pytest.mark.browser


@pytest.fixture(scope="module")
def report(root, tmp_path_factory):
    project = create_repository(tmp_path_factory.mktemp("report"), root / "tests/guest/lights.yaml")
    substitute(project, "mkdocs.yml", "# site_url", "site_url")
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
        assert ["뒤"] == page.locator("#pages ins:visible").all_inner_texts()
        assert 3 == page.locator("#pages > .fold:visible").count()

        page.locator("label", has=page.locator("#cause-translation")).click()
        assert ["후"] == page.locator("#pages del:visible").all_inner_texts()
        link = page.locator("#pages a[href^=https]:visible").get_attribute("href")
        assert "https://example.org/ko/reference/lights/sunset-timer-v1/#SunsetTimer.spec-offset" == link


def test_two_filters_leave_no_card_without_an_edit(browser, report):
    with browser.new_page() as page:
        page.goto(report.as_uri())

        page.locator("label", has=page.locator("#locale-en")).click()
        assert page.locator("#pages > .fold:visible").count() > 0
        page.locator("label", has=page.locator("#cause-translation")).click()
        assert 0 == page.locator("#pages > .fold:visible").count()


def test_the_counts_of_translations_fit_a_phone(browser, report):
    with browser.new_page(viewport={"width": 320, "height": 600}) as page:
        page.goto(report.as_uri())

        assert page.locator("div:has(> .counts)").evaluate("box => box.scrollWidth <= box.clientWidth")


def test_links_inside_the_report_have_a_target(browser, report):
    with browser.new_page() as page:
        page.goto(report.as_uri())

        targets = [link.get_attribute("href") for link in page.locator("a:not([href^=https])").all()]

        assert targets
        assert [] == [target for target in targets if page.locator(target).count() != 1]


def test_errors_are_on_the_first_screen_and_languages_share_a_card(browser, root, tmp_path):
    project = create_repository(tmp_path, root / "tests/guest/lights.yaml")
    substitute(project, "model/lights/sunset-timer-v1.yaml", "name: offset", "name: delay")
    run(project, "diff", "HEAD", f"--output=html={tmp_path / 'diff.html'}")
    with browser.new_page(viewport={"width": 1280, "height": 720}) as page:
        page.goto((tmp_path / "diff.html").as_uri())

        assert "Failed: 1 API error" == page.locator("h1").inner_text()
        assert 400 > page.locator("#errors li").bounding_box()["y"]
        assert ["en", "uk", "ko"] == page.locator("#pages article").first.locator(".language").all_inner_texts()
        assert 0 == page.locator("a:not([href^='#'])").count()


def test_fits_a_phone_and_loads_nothing_else(browser, report):
    with browser.new_page(viewport={"width": 320, "height": 640}) as page:
        requests = []
        page.on("request", lambda request: requests.append(request.url))

        page.goto(report.as_uri())

        assert [report.as_uri()] == requests
        assert 320 == page.evaluate("document.documentElement.scrollWidth")
