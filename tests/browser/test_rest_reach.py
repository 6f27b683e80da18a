"""What a reader finds first in a large REST operation, and the choice of its server and credential."""

import pytest
from playwright.sync_api import expect

from tests.browser.accessibility import barriers
from tests.browser.rest_controls import PHONE, choose, read
from tests.browser.rest_sites import serving_document
from tests.browser.screens import resize
from tests.browser.tickets import describe_tickets
from tests.rest.pages import render, text_of

PAGE = "en/reference/operations/tickets/"


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    with serving_document(describe_tickets(), tmp_path_factory.mktemp("tickets")) as served:
        yield served


@pytest.fixture
def page(opened, address):
    tab = opened()
    tab.page.goto(address + PAGE)
    expect(tab.page.locator(".body-fields > dl")).to_have_count(0)
    yield tab.page
    assert tab.troubles == []


def test_without_the_tree_a_wide_choice_lists_its_titles():
    page = render(describe_tickets(), "operations/tickets")
    term = page.find_class("body-fields")[0].find("dl/dt")

    assert text_of(term) in {"method one of 5 required", "method required one of 5"}
    assert text_of(term.getnext()) == "Alternatives: Wallet A, Wallet B, Wallet C, Wallet D, Wallet E"


def test_required_fields_lead_at_every_level_and_alternatives_have_titles(page):
    expect(page.locator(".request .term").first).to_have_text("method one of 5 required")
    page.goto(f"{page.url}#path=method.Method1&tree=post-tickets-body-fields")

    expect(page.locator("[data-path='method.Method1'] .term")).to_have_text("Wallet B Method1")
    expect(page.locator("[aria-level='3'] .term > a")).to_have_text(["id", "a"])
    expect(page.locator(".one-of")).to_be_hidden()


def test_the_statuses_stay_in_view_under_the_command(page):
    page.locator("[data-path=note20]").scroll_into_view_if_needed()
    panel = page.locator(".response-panel")
    expect(panel.get_by_role("tab", name="409")).to_be_in_viewport()

    choose(panel, "409")

    assert "409 Conflict Sold out." in read(panel)
    assert read(page.locator("dt.answer:not(.other) + dd")) == "Sold out."
    expect(page.locator(".command")).to_be_in_viewport()
    assert barriers(page) == []


def test_on_a_phone_links_to_the_statuses_precede_the_command(page):
    resize(page, PHONE)

    page.locator(".request .status-links:has(+ .panel)").get_by_text("409").click()

    expect(page.locator("dt.answer:not(.other) + dd").get_by_text("Sold out.")).to_be_in_viewport()


def test_the_server_and_credential_change_the_command_and_are_remembered(page, address):
    command = page.locator(".command code")
    body = command.text_content().partition("--data")[2]
    expect(page.get_by_label("Server").locator("option").first).to_have_text("Production · https://ferry.example")

    page.get_by_label("Media type").locator("visible=true").select_option("text/csv")
    page.get_by_label("Server").select_option("https://rehearsal.ferry.example")
    page.get_by_label("Authentication").select_option("key")

    assert command.text_content() == (
        'curl -X POST "https://rehearsal.ferry.example/tickets?key=${KEY:?}" \\\n'
        f'  -H "Accept: text/csv" \\\n  -H "Content-Type: application/json" \\\n  --data{body}'
    )
    page.goto(address + "en/reference/operations/ports/")
    assert (
        read(page.locator(".cmd code"))
        == 'curl "https://rehearsal.ferry.example/ports" \\ -G --data-urlencode "key=$KEY"'
    )
    page.get_by_label("Authentication").select_option("None")
    assert read(page.locator(".cmd code")) == 'curl "https://rehearsal.ferry.example/ports"'


def test_on_a_phone_one_parameter_is_enough_for_links_to_the_statuses(page, address):
    page.set_viewport_size(PHONE)
    page.goto(address + "en/reference/operations/piers/")

    expect(page.locator(".status-links").get_by_text("200")).to_be_in_viewport()


def test_the_menu_of_servers_leads_to_a_field_and_back(page):
    page.get_by_label("Server").select_option("Another server…")
    page.keyboard.type("localhost:9000")
    page.reload()
    assert '"http://localhost:9000/tickets"' in read(page.locator(".command"))

    page.get_by_label("Server").select_option(index=0)

    assert '"https://ferry.example/tickets"' in read(page.locator(".command"))
    expect(page.get_by_label("URL", exact=True)).to_be_hidden()


def test_the_overview_folds_variables_under_their_server(page, address):
    page.goto(address + "en/reference/operations/about-shop/")
    page.locator("dl:has(#server-2) + details[open] > summary").click()  # The first list of variables starts open.
    expect(page.locator("dl:has(#server-2) + details #server-2-stage")).to_be_hidden()

    page.goto(f"{page.url}#server-2-stage")

    expect(page.locator("dl:has(#server-2) + details #server-2-stage")).to_be_visible()
