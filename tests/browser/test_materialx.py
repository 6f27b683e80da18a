"""Apiglot's search and colours in MaterialX."""

import pytest
from playwright.sync_api import expect

from tests.browser.chromium import serving
from tests.browser.screens import PHONE, list_unseen_drawer_stops
from tests.guest.hosts import find_with_materialx, run, write_files
from tests.support.pottery import describe_object, describe_text, write_crd

pytestmark = pytest.mark.materialx
KILN = "en/reference/pottery/kiln-v1/"
SPEC = describe_object(
    door=describe_object(hinge=describe_text("The side on which the door swings.")),
    damper=describe_text("Deprecated: use the vent."),
    **{"a&b<i>": describe_text("An awkward name.")},
)


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    root = tmp_path_factory.mktemp("materialx")
    write_files(root, {"kiln.json": write_crd("Kiln", SPEC)})
    run(root, find_with_materialx("apiglot"), "build", "kiln.json", "--strict", "--site", "site")
    with serving(root / "site") as served:
        yield served


def search(tab, query):
    tab.open("en/").locator(".md-search__input").fill(query)
    return tab.page.locator(".md-search-result--lunr .md-search-result__item").first


def test_a_field_path_is_found_and_opens_the_tree(opened):
    tab = opened()

    expect(search(tab, "kiln.spec.door.hinge").locator("h2 mark").last).to_have_text("hinge")
    tab.page.keyboard.press("Enter")

    expect(tab.page.locator("[role=treeitem][data-path='spec.door.hinge']")).to_be_visible()
    assert tab.path.startswith(KILN)
    assert [] == tab.troubles


def test_a_sentence_gets_the_answer_from_all_texts(opened):
    expect(search(opened(), "which side swings").locator("h2").first).to_have_text("Kiln.spec.door.hinge")


@pytest.mark.parametrize(
    ("query", "title"), [("damper", "Kiln.spec.damper deprecated"), ("awkward", "Kiln.spec.a&b<i>")]
)
def test_a_title_shows_its_badge_and_characters_but_no_markup(opened, query, title):
    expect(search(opened(), query).locator("h2").first).to_have_text(title)


def test_the_filter_of_the_tree_reaches_the_search(opened):
    page = opened().open(KILN)

    found = page.evaluate("apiglotTree.searchFields('which side swings')")

    assert found[0].endswith("hinge")


def test_the_current_page_is_readable_in_the_dark_sidebar(opened):
    page = opened(color_scheme="dark").open(KILN)

    link_colour = page.locator("article a[href$='#Badges']").first.evaluate("link => getComputedStyle(link).color")

    expect(page.locator(".md-nav--primary a.md-nav__link--active").first).to_have_css("color", link_colour)


def test_the_drawer_is_shown_while_it_has_the_keyboard_focus(opened):
    assert [] == list_unseen_drawer_stops(opened(viewport=PHONE, reduced_motion="reduce").open(KILN))
