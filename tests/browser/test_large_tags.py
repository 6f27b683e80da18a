"""A tag whose operations have their own pages, in a browser."""

import json

import pytest
from apiglot import Project
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.search_worker import ask_worker
from tests.i18n.projects import edit_entry
from tests.rest.large import OPERATIONS, describe_kilns

KILNS = "reference/operations/kilns/"


@pytest.fixture(scope="module")
def address(apiglot, tmp_path_factory):
    folder = tmp_path_factory.mktemp("kilns")
    assert apiglot("init", folder, "--locales", "en,uk").exit_code == 0
    (folder / "api.json").write_text(json.dumps(describe_kilns()))
    project = Project.load(folder)
    project.import_sources(folder / "api.json")
    project.update_catalogs()
    # The second build reuses pages, although the title of one is in the sidebar of the others.
    assert apiglot("--project", folder, "build").exit_code == 0
    edit_entry(folder, "uk", "Fire a kiln", domain="common", msgstr="Розпалити піч")
    result = apiglot("--project", folder, "build", "--strict")
    assert result.exit_code == 0, result.output
    with serving(folder / "site") as served:
        yield served


@pytest.mark.parametrize(
    ("fragment", "page"),
    [
        ("get-part1", "get-part1"),
        ("get-part12-response-200-body-fields-reading3", "get-part12"),
        ("path=door.latch&tree=post-fire-body-fields", "post-fire"),
    ],
)
def test_an_old_link_opens_the_page_of_its_operation(opened, address, fragment, page):
    tab = opened()
    tab.page.goto(f"{address}en/{KILNS}#{fragment}", wait_until="commit")

    tab.page.wait_for_selector(f"h1#{page}")
    assert tab.page.url == f"{address}en/{KILNS}{page}/#{fragment}"


def test_a_missing_page_proposes_the_page_of_an_operation(tabs, address):
    with tabs.lent(address) as tab:
        link = tab.open_missing(f"uk/{KILNS}post-frie/").locator("[data-nearest] a:visible").first

        expect(link).to_have_text("Розпалити піч")
        expect(link).to_have_js_property("href", f"{address}uk/{KILNS}post-fire/")


def test_the_sidebar_lists_the_operations_and_marks_the_current_one(opened, address):
    tab = opened()
    sidebar = tab.page.locator(".md-sidebar--primary")
    tab.page.goto(f"{address}uk/{KILNS}get-part5/")

    for title in ("Read part 0", "Розпалити піч"):
        sidebar.get_by_role("link", name=title).click()
        expect(tab.page.locator("h1")).to_contain_text(title)
        expect(sidebar.locator("[aria-current=page]")).to_contain_text(title)
    expect(sidebar.locator("[aria-current=page] b")).to_have_text("POST")
    expect(tab.page.locator(".md-sidebar--secondary")).to_have_css("display", "none")
    assert tab.troubles == []


@pytest.mark.parametrize(
    ("query", "url"),
    [
        ("fire a kiln", "post-fire/#post-fire"),
        ("latch", "post-fire/#path=door.latch&tree=post-fire-body-fields"),
        ("kilns", ""),
    ],
)
def test_search_leads_straight_to_an_operation(opened, address, query, url):
    page = opened().page
    page.goto(f"{address}en/")

    assert ask_worker(page, [query])[0].url == KILNS + url


def test_the_print_view_has_the_whole_tag(opened, address):
    page = opened().page
    page.goto(f"{address}uk/{KILNS}get-part5/")

    page.locator(".page-links a[href$='print/']").click()

    expect(page.locator(".printed")).to_have_count(OPERATIONS + 2)
    expect(page.locator(".printed > h2", has_text="Розпалити піч")).to_have_count(1)
