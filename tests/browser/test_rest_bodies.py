"""The field trees of REST operations in a browser."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.browser.rest_sites import serving_document
from tests.browser.screens import resize
from tests.rest.pages import describe_api, json_body, ref
from tests.rest.subtypes import describe_tools

PAGE = "en/reference/operations/pets/"
SCHEMAS = {
    "Pet": {
        "properties": {
            "name": {"type": "string", "description": "Its name.\n\nKeep it short.", "example": "Rex"},
            "owner": ref("Owner"),
        }
    },
    "Owner": {
        "properties": {
            "since": {"type": "string", "readOnly": True},
            "pin": {"type": "string", "writeOnly": True, "description": "Four digits. Keep them secret."},
            "home": {"oneOf": [ref("Flat"), {"type": "string"}]},
        }
    },
    "Flat": {"properties": {"floor": {"type": "integer"}}},
}


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    operation = {"requestBody": json_body(ref("Pet")), "responses": {"201": json_body(ref("Pet"))}}
    document = describe_api({"/pets": {"post": operation}}, SCHEMAS)
    with serving_document(document, tmp_path_factory.mktemp("rest")) as served:
        yield served


@pytest.fixture
def page(opened, address):
    tab = opened()
    tab.page.goto(address + PAGE)
    expect(tab.page.get_by_role("tree")).to_have_count(2)
    yield tab.page
    assert tab.troubles == []


def expand(page, side, path):
    page.locator(f".{side} [data-path='{path}'] .term > a").click()


@pytest.mark.parametrize(("side", "names"), [("request", ["pin", "home"]), ("response", ["since", "home"])])
def test_a_nested_field_is_only_on_its_own_side(page, side, names):
    expand(page, side, "owner")

    expect(page.locator(f".{side} [aria-level='2'] .term > a")).to_have_text(names)


def test_a_nested_field_shows_its_whole_description(page):
    expand(page, "request", "owner")

    expect(page.locator(".request [data-path='owner.pin'] > .text")).to_contain_text("Keep them secret.")


@pytest.mark.parametrize("side", ["request", "response"])
def test_a_row_has_all_its_text_as_its_accessible_name(page, side):
    expand(page, side, "name")
    expand(page, "request", "owner")

    expect(page.locator(f".{side} [data-path=name]")).to_have_accessible_name(re.compile(r"^name .*it short\..*Rex"))
    expect(page.locator("[data-path='owner.pin']")).to_have_accessible_name(re.compile("^pin .*Keep them secret"))


def test_the_filter_finds_a_field_of_an_alternative_and_its_link_opens_it(page, address):
    page.locator(".request").get_by_role("searchbox").fill("floor")
    expand(page, "request", "owner.home.Flat.floor")
    url = page.url.replace("&filter=floor", "")

    page.goto(address)
    page.goto(url)

    expect(page.locator(".request li[aria-selected]")).to_have_attribute("data-path", "owner.home.Flat.floor")


def test_the_first_level_keeps_its_anchors_and_is_printed(page):
    page.emulate_media(media="print")

    expect(page.locator("#post-pets-body-fields-name").get_by_text("Its name.").last).to_be_visible()


def test_the_fields_are_there_without_javascript(opened, address):
    page = opened(java_script_enabled=False).page
    page.goto(address + PAGE)

    expect(page.locator(".request").get_by_text("Its name.")).to_be_visible()


@pytest.mark.parametrize(("width", "is_beside"), [(360, False), (1280, True), (1920, True)])
def test_the_samples_are_beside_the_fields_on_a_wide_screen(page, width, is_beside):
    resize(page, {"width": width, "height": 800})

    fields, samples = (page.locator(name).bounding_box() for name in (".request .part", ".request-panel"))

    assert (samples["x"] >= fields["x"] + fields["width"]) == is_beside
    assert page.evaluate("document.documentElement.scrollWidth") <= width


@pytest.mark.parametrize(("scheme", "width"), [("dark", 1280), ("light", 1280), ("light", 360)])
@pytest.mark.ci_each_value
def test_an_operation_has_no_barrier(opened, address, scheme, width):
    page = opened(color_scheme=scheme, viewport={"width": width, "height": 800}).page
    page.goto(address + PAGE)
    expand(page, "request", "owner")
    expand(page, "request", "owner.home")
    expect(page.locator(".choice")).to_have_count(2)

    assert barriers(page) == []


def test_a_nested_parent_type_opens_on_its_subtypes(browser, tmp_path):
    document = describe_tools({"properties": {"tools": {"type": "array", "items": ref("Tool")}}})
    with serving_document(document, tmp_path) as address, browser.new_page() as page:
        page.goto(f"{address}en/reference/operations/tools/")
        expand(page, "request", "tools")
        expect(page.locator("[aria-level='2']")).to_contain_text(["kind", "Hose", "Rake"])
        page.locator("[data-path$='Rake']").press("ArrowRight")
        expect(page.locator("[aria-level='3'] .term > a")).to_have_text(["kind", "tines"])
