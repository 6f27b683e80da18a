"""The fields of a kind are a tree: opened, filtered, copied and addressed by path, with the pointer or by keyboard."""

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.browser.chromium import Opener, Tab, serving
from tests.browser.field_tree import arrived, click_name, row
from tests.browser.page_types import RESOURCE
from tests.browser.places import switch_language
from tests.support.real_sites import built

AUDIENCE = "spec.tokenRequests[].audience"
OWNER = "metadata.ownerReferences[].controller"
"""A field of a type that another page has."""


def test_spec_is_open_and_the_rest_is_closed(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")

    assert "true" == row(shown, "spec").get_attribute("aria-expanded")
    assert "false" == row(shown, "metadata").get_attribute("aria-expanded")
    assert "attachRequired boolean immutable" in " ".join(row(shown, "spec.attachRequired").inner_text().split())


def test_types_open_below_their_rows_whichever_page_has_them(opened: Opener):
    tab = opened()
    shown = tab.open(f"en/{RESOURCE}")
    row(shown, "metadata").locator("div").first.click(position={"x": 5, "y": 10})
    row(shown, "metadata.ownerReferences").wait_for()
    row(shown, "metadata.ownerReferences").locator("div").first.click(position={"x": 5, "y": 10})
    row(shown, OWNER).wait_for()
    type_link = row(shown, "metadata.ownerReferences").locator(".text").get_by_role("link", name="OwnerReference array")

    assert "/meta-owner-reference-v1/#OwnerReference" in type_link.get_attribute("href")
    row(shown, "metadata").locator("div").first.click(position={"x": 5, "y": 10})
    assert 0 == row(shown, OWNER).count()
    assert [] == tab.troubles


def test_a_row_shows_its_whole_text_in_place(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    click_name(shown, "spec.fsGroupPolicy")
    text = row(shown, "spec.fsGroupPolicy").locator(".text")

    expect(text).to_contain_text("ReadWriteOnceWithFSType")
    assert text.locator("li").count()
    assert shown.url.endswith(f"{RESOURCE}#path=spec.fsGroupPolicy")
    click_name(shown, "spec.fsGroupPolicy")
    expect(text).to_have_count(0)


@pytest.mark.parametrize("path", [AUDIENCE, "spec.tokenRequests.audience", OWNER])
def test_an_address_opens_the_tree_at_its_path(opened: Opener, path: str):
    tab = opened()
    shown = tab.open(f"uk/{RESOURCE}#path={path}")
    found = arrived(shown, AUDIENCE if "audience" in path else OWNER)

    expect(found.locator(".text")).not_to_be_empty()
    expect(found).to_be_in_viewport()
    assert found.get_attribute("data-path") == shown.locator(".fields-path code").inner_text()
    assert [] == tab.troubles


def test_a_path_that_leads_nowhere_opens_the_tree_as_far_as_it_goes(opened: Opener):
    arrived(opened().open(f"en/{RESOURCE}#path=spec.tokenRequests.nothing"), "spec.tokenRequests")


def test_each_part_of_the_path_leads_there_and_back(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}#path={AUDIENCE}")
    arrived(shown, AUDIENCE)
    shown.locator(".fields-path a").first.click()
    arrived(shown, "spec")
    shown.go_back()

    arrived(shown, AUDIENCE)


def test_the_path_stays_in_view_and_follows(opened: Opener):
    shown = opened(viewport={"width": 1280, "height": 500}).open(f"en/{RESOURCE}")
    row(shown, "spec.volumeLifecycleModes").evaluate("item => item.scrollIntoView()")

    expect(shown.locator(".fields-path code")).to_be_in_viewport()
    expect(shown.locator(".fields-path code")).to_have_text("spec.volumeLifecycleModes")


def test_path_and_link_are_copied(opened: Opener):
    tab = opened(permissions=["clipboard-read", "clipboard-write"])
    shown = tab.open(f"en/{RESOURCE}#path={AUDIENCE}")
    arrived(shown, AUDIENCE)
    shown.get_by_role("button", name="Copy path").click()
    assert AUDIENCE == shown.evaluate("navigator.clipboard.readText()")
    shown.get_by_role("button", name="Copy link").click()

    assert f"{tab.host}en/{RESOURCE}#path={AUDIENCE}" == shown.evaluate("navigator.clipboard.readText()")


def test_another_language_opens_the_tree_at_the_same_path(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}#path={AUDIENCE}")
    arrived(shown, AUDIENCE)
    switch_language(shown, "ko")

    arrived(shown, AUDIENCE)


def test_letters_find_fields_at_any_depth(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    shown.get_by_label("Filter fields").fill("audience")
    expect(shown.locator(".fields output")).to_have_text("1")
    row(shown, AUDIENCE).locator(".says").click()

    arrived(shown, AUDIENCE)
    shown.get_by_label("Filter fields").fill("")
    expect(row(shown, AUDIENCE)).to_have_attribute("aria-level", "3")


def test_back_and_the_language_switch_keep_the_filter_and_the_row_chosen_by_keyboard(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    shown.get_by_label("Fields to show").select_option("Required only")
    shown.get_by_label("Filter fields").fill("audi")
    expect(shown.locator(".fields output")).to_have_text("1")
    shown.keyboard.press("ArrowDown")
    shown.wait_for_url(lambda url: url.endswith(f"#path={AUDIENCE}&filter=audi&only=required"))

    shown.locator(".fields-path a").first.click()
    arrived(shown, "spec")
    shown.go_back()
    arrived(shown, AUDIENCE)
    shown.locator(".md-select button").focus()
    shown.locator(".md-select__link[hreflang=ko]").press("Enter")
    shown.wait_for_url("**/ko/**")

    arrived(shown, AUDIENCE)
    expect(shown.locator(".fields input")).to_have_value("audi")
    expect(shown.locator(".fields select")).to_have_value("strong")


def test_typing_finds_a_row_and_slash_opens_search(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    row(shown, "spec").focus()
    shown.keyboard.type("sto")
    arrived(shown, "spec.storageCapacity")
    shown.keyboard.press("/")

    expect(shown.locator(".md-search__input")).to_be_focused()


def test_fields_are_filtered_by_their_marks(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    shown.get_by_label("Fields to show").select_option("Required only")
    row(shown, "metadata.ownerReferences[].uid").wait_for()

    optional = shown.locator("[role=treeitem]:not(:has(.term > strong)) .term > a")
    assert ["apiVersion", "kind", "metadata", "metadata.name"] == optional.all_inner_texts()
    shown.get_by_label("Fields to show").select_option("All fields")
    expect(row(shown, "spec.attachRequired")).to_be_visible()


def test_keys_move_through_the_tree(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    row(shown, "spec").focus()
    for key, path in (
        ("ArrowRight", "spec.attachRequired"),
        ("ArrowDown", "spec.fsGroupPolicy"),
        ("t", "spec.tokenRequests"),
        ("ArrowLeft", "spec"),
        ("Home", "apiVersion"),
        ("End", "spec.volumeLifecycleModes"),
        ("ArrowUp", "spec.tokenRequests"),
    ):
        shown.keyboard.press(key)
        assert path == shown.evaluate("document.activeElement.dataset.path")
    shown.keyboard.press("ArrowRight")
    row(shown, AUDIENCE).wait_for()
    shown.keyboard.press("ArrowRight")
    shown.keyboard.press("Enter")

    expect(row(shown, AUDIENCE).locator(".text")).not_to_be_empty()
    shown.keyboard.press("ArrowLeft")
    shown.keyboard.press("ArrowLeft")
    assert 0 == row(shown, AUDIENCE).count()


@pytest.mark.parametrize(("locale", "scheme"), [("en", "light"), ("uk", "dark"), ("ko", "light")])
@pytest.mark.ci_cases(locale=["uk", "ko"])
def test_open_tree_has_no_barrier_on_a_phone(opened: Opener, locale: str, scheme: str):
    shown = opened(viewport={"width": 360, "height": 760}, color_scheme=scheme).open(
        f"{locale}/{RESOURCE}#path={AUDIENCE}"
    )
    arrived(shown, AUDIENCE)

    assert [] == barriers(shown, ".fields")
    assert 360 == shown.evaluate("document.documentElement.scrollWidth")


@pytest.mark.parametrize("locale", ["en", "uk", "ko"])
@pytest.mark.ci_cases(locale=["uk"])
def test_a_row_on_a_phone_shows_every_badge(opened: Opener, locale: str):
    shown = opened(viewport={"width": 360, "height": 760}).open(f"{locale}/{RESOURCE}#path={AUDIENCE}")
    arrived(shown, AUDIENCE)
    cut = shown.evaluate("""[...document.querySelectorAll("[role=treeitem] > div:first-child")].flatMap((line) => {
        const { right, bottom } = line.getBoundingClientRect()
        return [...line.querySelectorAll(".term > *")].filter((each) => {
            const box = each.getBoundingClientRect()
            const isClipped = each.clientWidth < each.scrollWidth
            return !box.width || box.right > right + 1 || box.bottom > bottom + 1 || isClipped
        }).map((each) => each.textContent)
    })""")

    assert [] == cut


def test_a_text_deep_in_the_tree_has_the_width_of_a_phone(opened: Opener):
    shown = opened(viewport={"width": 360, "height": 760}).open(f"en/{RESOURCE}#path={OWNER}")
    text = arrived(shown, OWNER).locator(".text")

    assert text.evaluate("text => text.clientWidth - parseFloat(getComputedStyle(text).paddingLeft)") >= 300


def test_tree_moves_nothing_while_the_page_loads(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}", "networkidle")
    moved = shown.evaluate(
        "new Promise((done) => new PerformanceObserver((list) =>"
        " done(list.getEntries().reduce((sum, each) => sum + each.value, 0))).observe("
        "{type: 'layout-shift', buffered: true}) ?? setTimeout(done, 300, 0))"
    )

    assert moved < 0.01


def test_tree_has_its_width_before_the_example_arrives(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    width = shown.evaluate("document.querySelector('.fields-main').offsetWidth")

    shown.evaluate("document.querySelector('.fields-side').remove()")

    assert width == shown.evaluate("document.querySelector('.fields-main').offsetWidth")


def test_without_script_and_on_paper_the_paths_stand_under_the_titles(opened: Opener):
    shown = opened(java_script_enabled=False).open(f"en/{RESOURCE}")

    assert not shown.locator(".fields").is_visible()
    line = shown.locator("[id='TokenRequest'] + .paths")
    expect(line).to_have_text("In CSIDriver: spec.tokenRequests")
    line.locator("a").click()
    shown.wait_for_url(f"**/en/{RESOURCE}#CSIDriverSpec-tokenRequests")


def test_badges_are_those_of_the_path(data, once, browser):
    with serving(built(once, data, "workloads") / "site") as address:
        tab = Tab(browser.new_page(), address)

        def badges(url, path):
            shown = tab.open(f"en/reference/{url}/#path={path}")
            return arrived(shown, path).locator(".term > em").all_inner_texts()

        assert ["immutable"] == badges("core/pod-v1", "spec.containers[].env")
        assert [] == badges("apps/deployment-v1", "spec.template.spec.containers[].env")
        expect(tab.page.locator(".path-note")).to_contain_text("is about Pod, not this path")
        assert ["immutable"] == badges("apps/deployment-v1", "spec.selector")
        tab.page.close()


@pytest.mark.parametrize("width", [390, 1280])
@pytest.mark.ci_cases(width=[390])
def test_the_path_bar_breaks_no_name(opened, width):
    tab = opened(viewport={"width": width, "height": 720})
    page = tab.open("uk/reference/storage/storage-class-v1/#path=allowVolumeExpansion")
    arrived(page, "allowVolumeExpansion")
    count_lines = (
        "name => { const range = new Range(); range.selectNodeContents(name); return range.getClientRects().length }"
    )

    assert page.locator(".fields-path code a").evaluate(count_lines) == 1
