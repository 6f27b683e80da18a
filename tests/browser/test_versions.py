"""A site that mike publishes: both switchers keep the page."""

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.places import expect_at, point_at, scroll_to, switch_language, switch_version
from tests.compat.archives import NEWEST, read_folder
from tests.site.projects import write_files
from tests.support.git_commands import git
from tests.support.installed_commands import create_lanterns
from tests.support.programs import run_program

PAGE = "reference/light/lantern-v1/"


@pytest.fixture(scope="module")
def published(tmp_path_factory):
    folder = tmp_path_factory.mktemp("mike")
    project = create_lanterns(folder / "project")
    settings = (project / "mkdocs.yml").read_text(
        encoding="utf-8"
    ) + "strict: true\nsite_url: https://example.org/api/\n"
    write_files(project, {"mkdocs.yml": settings})
    run_program("mike", "deploy", "1.0", cwd=project)
    settings = settings.replace("extra:\n", "extra:\n  version: {provider: mike, alias: true}\n")
    write_files(project, {"mkdocs.yml": settings, "docs/uk/new.md": "# New\n"})
    run_program("mike", "deploy", "1.1", "latest", cwd=project)
    git(folder, "clone", "--branch", "gh-pages", "project", "www")
    (folder / "www/404.html").touch()
    return folder / "www"


@pytest.fixture
def visit(published, browser):
    with serving(published) as url, browser.new_context(base_url=url) as context:
        yield context.new_page()


def test_urls_have_the_version_before_the_locale(published):
    url = f"https://example.org/api/1.0/uk/{PAGE}"

    assert f'rel="canonical" href="{url}"' in (published / "1.0/uk" / PAGE / "index.html").read_text("utf-8")
    assert url in (published / "1.0/sitemap.xml").read_text()


def test_both_switchers_keep_the_page(visit):
    failed = []
    visit.on("response", lambda response: response.status >= 400 and failed.append(response.url))
    visit.goto(f"latest/uk/{PAGE}")
    assert "1.1latest" == visit.locator(".md-version__current").text_content()

    switch_version(visit, "1.0")
    visit.wait_for_url(f"**/1.0/uk/{PAGE}")
    switch_language(visit, "en")
    visit.wait_for_url(f"**/1.0/en/{PAGE}*")
    switch_version(visit, "1.1")
    visit.wait_for_url(f"**/1.1/en/{PAGE}*")

    assert [] == failed


def test_the_header_does_not_break_the_name_of_a_kind(visit):
    visit.set_viewport_size({"width": 390, "height": 300})
    visit.goto(f"latest/uk/{PAGE}")
    expect(visit.locator(".md-version__current")).to_be_visible()
    title = visit.locator("[data-md-component=header-topic] .md-ellipsis")
    short = title.bounding_box()["height"]

    title.evaluate("title => title.textContent = 'CertificateSigningRequest'")

    assert short == title.bounding_box()["height"]


@pytest.mark.parametrize("width", [320, 390, 1280])
@pytest.mark.ci_cases(width=[320, 1280])
def test_the_version_switcher_keeps_the_place(visit, width):
    visit.set_viewport_size({"width": width, "height": 300})
    visit.goto(f"1.1/uk/{PAGE}")
    term = visit.locator("dt[id]:visible").nth(2)
    top = scroll_to(term, 20)

    expect(visit.locator(".md-header__title--active")).to_be_attached()
    switch_version(visit, "1.0")
    visit.wait_for_url(f"**/1.0/uk/{PAGE}#{term.get_attribute('id')}")

    expect_at(term, top)


def test_a_long_title_leaves_the_menu_and_the_search_on_a_phone(visit):
    releases = [
        {"version": version, "title": f"{version}.0-rc.1 (in development)", "aliases": []} for version in ("1.1", "1.0")
    ]
    visit.route("**/versions.json", lambda route: route.fulfill(json=releases))
    visit.set_viewport_size({"width": 320, "height": 600})
    visit.goto(f"1.1/uk/{PAGE}")

    point_at(visit.locator(".md-version__current"))

    expect(visit.locator(".md-version__link").last).to_be_in_viewport(ratio=0.99)
    expect(visit.locator(".md-header__button[for=__search]")).to_be_in_viewport(ratio=1)


def test_the_switcher_is_in_line_under_a_copy_of_the_last_style_sheet(visit):
    copy = read_folder(f"{NEWEST}/templates/theme")["assets/reference.css"]
    visit.route("**/assets/reference.css*", lambda route: route.fulfill(body=copy, content_type="text/css"))
    visit.goto(f"1.1/uk/{PAGE}")

    version, language = (visit.locator(name).bounding_box() for name in (".md-version__current", ".md-select button"))

    assert version["y"] + version["height"] / 2 == pytest.approx(language["y"] + language["height"] / 2, abs=3)


def test_page_that_a_version_lacks_leads_to_its_home_page(visit):
    visit.goto("1.1/uk/new/")

    with visit.expect_navigation():
        switch_version(visit, "1.0")

    assert visit.url.endswith("/1.0/uk/#missing=new/")
    expect(visit.locator(".not-found")).to_have_text("Не знайдено: new/", use_inner_text=True)
    expect(visit.locator(".not-found")).to_be_in_viewport()
