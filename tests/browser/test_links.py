"""Every type, field, operation and parameter can be linked to, and a link to a type shows what the type is."""

import pytest
from playwright.sync_api import Page, expect

from tests.browser.chromium import Opener
from tests.browser.page_types import RESOURCE

PREVIEW = "#preview"
SPEC = "[id='CSIDriver-spec'] > a[href='#CSIDriverSpec']"
AGAIN = "[id='replace-query-dryRun'] + dd > a.again"
META = "[id='CSIDriver-metadata'] > a:nth-of-type(2)"


def tabbed_from(shown: Page, link: str) -> None:
    """Moves the focus on from a link as the keyboard does."""
    shown.locator(link).focus()
    shown.keyboard.press("Tab")


def test_every_anchor_has_a_link_that_can_be_copied(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    without = shown.evaluate(
        "() => [...document.querySelectorAll('article :is(h1, h2, h3, dt, td)[id]')].filter((each) =>"
        " !each.querySelector(`:scope > a[href='#${CSS.escape(each.id)}']`)).map((each) => each.id)"
    )

    assert [] == without


def test_name_of_a_field_leads_to_the_field(opened: Opener):
    shown = opened().open(f"uk/{RESOURCE}")
    shown.locator("[id='CSIDriverSpec-attachRequired'] > a").first.click()

    shown.wait_for_url(f"**/uk/{RESOURCE}#CSIDriverSpec-attachRequired")


def test_link_into_a_fold_opens_it(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}#list-query-continue")
    fold = shown.locator("[id='list-query-continue'] + dd > details")

    assert fold.evaluate("fold => fold.open")
    assert shown.locator("[id='list-query-continue']").bounding_box()["y"] < 400


def test_link_to_another_fold_opens_that_too(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    shown.evaluate("location.hash = 'patch-query-force'")
    fold = shown.locator("[id='patch-query-force'] + dd > details[open]")
    fold.wait_for()

    assert fold.is_visible()


def test_anchor_that_means_nothing_does_no_harm(opened: Opener):
    tab = opened()
    tab.open(f"en/{RESOURCE}#%E0%A4%A", "networkidle")

    assert [] == tab.troubles


def test_pointer_on_a_type_shows_its_fields(opened: Opener):
    tab = opened()
    shown = tab.open(f"en/{RESOURCE}")
    shown.locator(SPEC).hover()
    shown.locator(PREVIEW).wait_for()
    said = shown.locator(PREVIEW).inner_text()

    assert "CSIDriverSpec" in said
    assert "attachRequired boolean" in said.replace(" immutable", "")
    assert [] == tab.troubles


def test_type_on_another_page_is_shown_in_its_language(opened: Opener):
    tab = opened()
    shown = tab.open(f"uk/{RESOURCE}")
    shown.locator(META).hover()
    shown.locator(PREVIEW).wait_for()
    said = shown.locator(PREVIEW).inner_text()

    assert "Метадані, обовʼязкові" in said
    assert "annotations map[string]string" in said
    assert [] == tab.troubles


def test_keyboard_opens_the_box_and_escape_closes_it(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    tabbed_from(shown, "[id='CSIDriver-spec'] > a:first-child")
    shown.locator(PREVIEW).wait_for()

    assert "preview" == shown.locator(SPEC).get_attribute("aria-describedby")
    shown.keyboard.press("Escape")
    shown.locator(PREVIEW).wait_for(state="detached")
    assert shown.locator(SPEC).get_attribute("aria-describedby") is None


def test_pointer_may_move_into_the_box(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    shown.locator(SPEC).hover()
    shown.locator(PREVIEW).wait_for()
    shown.locator(PREVIEW).hover()
    shown.wait_for_timeout(500)

    assert shown.locator(PREVIEW).is_visible()
    shown.mouse.move(5, 5)
    shown.locator(PREVIEW).wait_for(state="detached")


def test_box_stays_on_the_screen(opened: Opener):
    shown = opened(viewport={"width": 900, "height": 400}).open(f"en/{RESOURCE}")
    shown.locator(META).scroll_into_view_if_needed()
    shown.locator(META).hover()
    shown.locator(PREVIEW).wait_for()
    box = shown.locator(PREVIEW).bounding_box()

    assert 0 <= box["x"] <= box["x"] + box["width"] <= 900
    assert 0 <= box["y"] <= box["y"] + box["height"] <= 400


def test_link_of_a_field_to_itself_shows_no_box(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    shown.locator("[id='CSIDriver-spec'] > a").first.hover()
    shown.wait_for_timeout(500)

    assert 0 == shown.locator(PREVIEW).count()


def _read(shown: Page, link: str) -> None:
    """Goes to what leads to a whole text: what is far below has no text for the browser yet."""
    shown.locator(AGAIN).scroll_into_view_if_needed()
    expect(shown.locator(AGAIN)).to_have_text(link, use_inner_text=True)


def test_text_that_is_said_elsewhere_is_a_link_there_without_script(opened: Opener):
    shown = opened(java_script_enabled=False).open(f"en/{RESOURCE}")
    _read(shown, "More: Create")
    assert "If present, modifications are not persisted." in shown.locator(AGAIN).locator("..").inner_text()
    shown.locator(AGAIN).click()

    shown.wait_for_url(f"**/en/{RESOURCE}#create-query-dryRun")


@pytest.mark.parametrize(("locale", "text"), [("en", "error response"), ("uk", "помилкою"), ("ko", "오류")])
@pytest.mark.ci_cases(locale=["uk"])
def test_repeated_parameter_expands_like_any_other(opened: Opener, locale: str, text: str):
    tab = opened()
    shown = tab.open(f"{locale}/{RESOURCE}")
    details = shown.locator("[id='replace-query-dryRun'] + dd > details.more")
    details.locator("summary").press("Enter")
    expect(details).to_contain_text(text, use_inner_text=True)
    ids = shown.evaluate("[...document.querySelectorAll('[id]')].map((each) => each.id)")

    assert len(ids) == len(set(ids))
    assert shown.url.endswith(RESOURCE)
    assert [] == tab.troubles


def test_a_link_to_a_deprecated_operation_unfolds_it(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}#watch")

    shown.locator("[id='watch']:visible").wait_for()
    assert "Deprecated: Watch, Watch List" == shown.locator("details.avoided > summary").inner_text()


def test_table_of_operations_leads_to_each(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    links = shown.locator("[id='Operations'] ~ .md-typeset__scrollwrap").first.locator("a")
    titles = shown.locator("article > h3").evaluate_all("all => all.map(each => each.firstChild.data.trim())")

    assert titles == links.all_inner_texts()


def test_every_link_to_a_text_leads_to_a_fold(opened: Opener):
    shown = opened().open(f"en/{RESOURCE}")
    lost = shown.evaluate(
        "() => [...document.querySelectorAll('a.again')].filter((link) => { const term = document.getElementById("
        "link.hash.slice(1)); return !term?.nextElementSibling.querySelector('details'); }).map((link) => link.hash)"
    )

    assert shown.locator("a.again").count() > 10
    assert [] == lost


def test_an_address_of_a_type_that_moved_leads_on_with_its_anchor(opened: Opener):
    shown = opened().open("en/reference/storage/csi-driver-v1/")
    link = (
        '<details class="moved"><p><a id="CSINodeSpec" href="../csi-node-v1/#CSINodeSpec">CSINodeSpec</a></p></details>'
    )
    shown.evaluate("link => document.querySelector('article').insertAdjacentHTML('beforeend', link)", link)

    shown.evaluate("location.hash = '#CSINodeSpec-drivers'")

    shown.wait_for_url("**/en/reference/storage/csi-node-v1/#CSINodeSpec-drivers")
