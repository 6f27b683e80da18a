"""Folds in samples, the Accept header, the author's code and the paths of fields in a browser."""

import json

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.browser.rest_controls import choose, read
from tests.browser.rest_sites import serving_document
from tests.rest.bodies import STRING, requiring
from tests.rest.pages import describe_api, json_body, ref

POTTER = {"name": "Ada", "town": "Leeds"}
FIRINGS = {"content": [{"potter": POTTER, **{f"reading{number}": number for number in range(24)}}], "size": 1}


def describe_kilns():
    formats = {"application/json": {"example": FIRINGS}, "text/csv": {"example": "peak"}, 'text/x; v="1"': {}}
    operation = {
        "tags": ["Kilns"],
        "description": "> [!NOTE]\n> Pages start at zero.",
        "deprecated": True,
        "x-codeSamples": [{"lang": "Python", "source": "kilns.search()"}],
        "requestBody": json_body(requiring(price={"oneOf": [ref("FlatPrice"), ref("TieredPrice")]})),
        "responses": {"200": {"content": formats}, "404": {"content": {"text/plain": {"example": "Gone"}}}},
    }
    schemas = {
        "FlatPrice": requiring(type={"const": "flat"}, amount=STRING),
        "TieredPrice": requiring(type={"const": "tiered"}, tiers=STRING),
    }
    return describe_api({"/firings": {"post": operation}}, schemas)


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    with serving_document(describe_kilns(), tmp_path_factory.mktemp("kilns")) as served:
        yield served


@pytest.fixture
def page(opened, address):
    tab = opened()
    tab.page.goto(address + "en/reference/operations/kilns/")
    expect(tab.page.locator(".body-fields > dl")).to_have_count(0)
    yield tab.page
    assert tab.troubles == []


def test_a_deep_part_starts_folded_and_is_copied_whole(page):
    code = page.locator(".response-panel .sample.default pre > code").first
    code.scroll_into_view_if_needed()
    button = code.get_by_role("button", name='"potter": {')

    expect(button).to_have_attribute("aria-expanded", "false")
    assert '"potter": {}, "reading0": 0' in read(code)
    assert json.dumps(FIRINGS, indent=2) == code.text_content().strip()
    assert [] == barriers(page)

    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    page.locator(".response-panel .sample.default [data-clipboard-target]").first.click()
    assert FIRINGS == json.loads(page.evaluate("navigator.clipboard.readText()"))

    button.press("Enter")
    assert '"town": "Leeds"' in read(code)


def test_accept_follows_the_chosen_format_but_not_an_error(page):
    command, menu = page.locator(".command"), page.locator(".response-panel").get_by_label("Media type")
    assert '-H "Accept: application/json"' in read(command)

    menu.select_option('text/x; v="1"')
    assert """-H 'Accept: text/x; v="1"'""" in read(command)

    menu.select_option("text/csv")
    choose(page.locator(".rail"), "404")
    assert '-H "Accept: text/csv"' in read(command)


def test_the_authors_code_comes_first_in_its_language(page):
    panel = page.locator(".request-panel")
    assert "kilns.search()" not in read(panel)

    choose(panel, "Python")
    assert "curl Python Python (generated) JavaScript " in read(panel)
    assert read(panel).endswith(" Body kilns.search()")

    choose(panel, "Python (generated)")
    assert "requests.post(" in read(panel)

    choose(panel, "Python")
    page.reload()
    assert read(panel).endswith("kilns.search()")

    choose(panel, "curl")
    assert "curl -X POST" in read(panel)


@pytest.mark.parametrize("query", ["tiers", "price.tiers"])
def test_the_path_of_a_field_has_a_condition_in_place_of_a_type_name(page, query):
    page.locator(".request .body-tree input").fill(query)

    expect(page.locator(".request .found .term")).to_have_text("price.tiers string required type: tiered")
